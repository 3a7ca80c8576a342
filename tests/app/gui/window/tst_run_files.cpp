// Tests the File menu: new ensembles, recent files, clusters, exports, and what happens to an unsaved run when it
// ends.
#include <QApplication>
#include <QDir>
#include <QFile>
#include <QFileDialog>
#include <QLineEdit>
#include <QMenu>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QProgressDialog>
#include <QPushButton>
#include <QSettings>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTcpServer>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>
#include <algorithm>

#include "app/backend/simulator/scenario_file.h"
#include "app/common/built_in_scenarios.h"
#include "app/gui/tabs/start/new_ensemble_dialog.h"
#include "app/gui/ui/widgets/page_button.h"
#include "app/gui/window/cluster_launcher_linux.h"
#include "app/gui/window/run_files.h"
#include "tests/support/dialogs.h"
#include "tests/support/ports.h"
#include "tests/support/temporary_settings.h"

namespace tst_run_files {

using namespace qs;
using namespace qs::backend;
using namespace qs::cluster;
using namespace qs::model;
using namespace qs::window;
using namespace qs::ui;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

class TestRunFiles : public QObject {
    Q_OBJECT
private slots:
    void init() {
        m_folder = std::make_unique<QTemporaryDir>();
        m_settings.emplace();
        m_run = std::make_unique<Run>(simulator::Simulator(simulator::SimulatorConfig{}).ensembleSettings());
        build();
    }
    void cleanup() {
        m_window.reset();
        m_preferences.reset();
    }

    void aNewEnsembleIsOpenedAndRemembered() {
        for (const int voters : {5, 7}) {
            auto* dialog = newEnsemble();
            auto* box = dialog->findChild<QWidget*>(u"newVoters"_s);
            QTest::keyClick(box, Qt::Key_A, Qt::ControlModifier);
            QTest::keyClicks(box, QString::number(voters));
            QSignalSpy opened(m_files, &RunFiles::openRequested);
            QTest::keyClick(dialog, Qt::Key_Return);
            QCOMPARE(opened.count(), 1);
            const auto what = opened.takeFirst().at(0).value<OpenRequest>();
            QCOMPARE(std::get<EnsembleOptions>(what).simulatorConfig.voterCount, voters);
            build();
            dialog = newEnsemble();
            QVERIFY(dialog->findChild<QPlainTextEdit*>(u"newScenarioLine"_s)
                        ->toPlainText()
                        .contains(u"replicas=%1 "_s.arg(voters)));
            dialog->close();
        }
    }

    /// Each branch replays from the start, so the user selects which one to play.
    void scenarioWithBranchesAsksWhichToPlay() {
        const QString file = m_folder->filePath(u"two.scenario"_s);
        QVERIFY(writeScenario(file, u"scenario \"End\"\nbranch \"killed\"\n  kill 1\nbranch \"frozen\"\n  freeze 1\n"_s)
                    .ok());
        QSignalSpy opened(m_files, &RunFiles::openRequested);
        m_files->openScenarioFile(file, false);
        QCOMPARE(opened.count(), 0);
        const auto offered = m_window->findChild<QDialog*>(u"chooseFuture"_s)->findChildren<PageButton*>();
        QCOMPARE(offered.size(), 2);
        QCOMPARE(offered[1]->plainText(), u"frozen"_s);
        offered[1]->click();
        QCOMPARE(opened.count(), 1);
        const auto what = opened.takeFirst().at(0).value<OpenRequest>();
        const SimulatorBackendOptions played = withScenario({}, std::get<ScenarioFile>(what));
        QCOMPARE(scenario::format(played.scenario->steps.front().action), std::string("freeze 1"));
        QCOMPARE(played.branches.headers().size(), std::size_t{2});
    }

    /// The dialog restores the last settings, but preselects the protocol of the current run.
    void newEnsembleDialogPreselectsCurrentProtocol() {
        for (const Protocol protocol : {Protocol::Paxos, Protocol::Eventual, Protocol::Zab}) {
            EnsembleOptions open;
            open.simulatorConfig.protocol = protocol;
            m_files->setInitialOptions(open);
            auto* dialog = newEnsemble();
            QVERIFY(dialog->options().simulatorConfig.protocol == protocol);
            dialog->close();
        }
    }

    void dialogSharesClientPortWithSettings() {
        m_preferences->setClientPort(4100);
        auto* dialog = newEnsemble();
        QCOMPARE(dialog->options().clientPort, quint16(4100));
        auto* port = dialog->findChild<QWidget*>(u"newPort"_s);
        QTest::keyClick(port, Qt::Key_Up);
        QTest::keyClick(dialog, Qt::Key_Return);
        QCOMPARE(m_preferences->clientPort(), quint16(4101));
        QCOMPARE(Preferences().clientPort(), quint16(4101));
    }

    /// The port from the command line is prefilled. The saved port changes only if the user edits the field.
    void prefillsCommandLinePort() {
        m_preferences->setClientPort(4100);
        m_files->setClientPortOverride(4200);
        auto* dialog = newEnsemble();
        QCOMPARE(dialog->options().clientPort, quint16(4200));
        QTest::keyClick(dialog, Qt::Key_Return);
        QCOMPARE(m_preferences->clientPort(), quint16(4100));
        build();
        m_files->setClientPortOverride(4200);
        dialog = newEnsemble();
        QTest::keyClick(dialog->findChild<QWidget*>(u"newPort"_s), Qt::Key_Up);
        QTest::keyClick(dialog, Qt::Key_Return);
        QCOMPARE(m_preferences->clientPort(), quint16(4201));
    }

    /// The dialog suggests ports that are free, or that will be free once the current run ends.
    void suggestsFreePortsForLocalCluster() {
        const quint16 busy = test::firstOwnPort();
        QTcpServer other;
        QVERIFY(other.listen(QHostAddress::LocalHost, busy));
        m_preferences->setClientPort(busy);
        QVERIFY(offeredPort() > busy);
        QCOMPARE(m_preferences->clientPort(), busy);
        m_files->setEndpoints({{NodeId{1}, busy}});
        QVERIFY(offeredPort() > busy);  // A named cluster keeps its ports.
        m_files->setInitialOptions(EnsembleOptions{});
        QCOMPARE(offeredPort(), int{busy});
    }

    void openingClusterKeepsUnsavedRun() {
        startUnsavedRun();
        QSignalSpy opened(m_files, &RunFiles::openRequested);
        QSignalSpy asked(m_files, &RunFiles::scenarioTextRequested);
        emit m_files->clusterRequested(u"a"_s, {});
        QCOMPARE(asked.count(), 0);  // The cluster does not exist.
        QVERIFY(Cluster::create(u"a"_s, {}).ok());
        emit m_files->clusterRequested(u"a"_s, {});
        QCOMPARE(asked.count(), 1);
        QCOMPARE(opened.count(), 0);
        m_files->save(u"kill 1\n"_s);
        QCOMPARE(opened.count(), 1);
    }

    void fileDialogsOpenInLastUsedFolder() {
        const QString builtIn = builtInScenarioDirectory();
        QVERIFY(QFile::exists(builtIn + u"/zab_overview.scenario"_s));
        for (const bool repeat : {false, true}) {
            QVERIFY(QDir(m_folder->path()).mkpath(QString::number(repeat)));
            m_files->addRecentFile(path(u"%1/a.scenario"_s.arg(repeat)), repeat);
            m_files->addRecentFile(builtIn + u"/zab_overview.scenario"_s, false);
            QCOMPARE(QDir(folderOf(u"Ctrl+O"_s)), QDir(path(QString::number(repeat))));
        }
        m_files->save(u"kill leader\n"_s);
        test::answerFileDialog(u"mine"_s);
        QVERIFY(QFile::exists(path(u"1/mine.scenario"_s)));
    }

    void remembersDurationOfSavedRun() {
        m_files->addRecentFile(path(u"a.scenario"_s), true, 90);
        m_files->addRecentFile(path(u"a.scenario"_s), true);
        QCOMPARE(RecentFiles().files(), (QList<RecentFile>{{path(u"a.scenario"_s), true, 90}}));
    }

    void rejectsInvalidScenarioBeforeEndingRun() {
        startUnsavedRun();
        const QString bad = write(u"bad.scenario"_s, "ensemble zab replicas=99\n");
        m_files->addRecentFile(bad, false);
        QString message;
        whenModal([&](QWidget* box) {
            message = qobject_cast<QMessageBox*>(box)->text();
            QTest::keyClick(box, Qt::Key_Return);
        });
        QSignalSpy opened(m_files, &RunFiles::openRequested);
        recent().first()->trigger();
        QTRY_VERIFY(message.contains(u"bad.scenario:1:14: replicas must be a number from 1 to 9"_s));
        QCOMPARE(opened.count(), 0);
        QVERIFY(m_run->hasUnsavedChanges());
    }

    void keepsRunOnceAndRunsLatestRequest() {
        startUnsavedRun();
        QSignalSpy asked(m_files, &RunFiles::scenarioTextRequested);
        QStringList done;
        m_files->confirmEndRun([&] { done << u"first"_s; });
        m_files->confirmEndRun([&] { done << u"second"_s; });
        QCOMPARE(asked.count(), 1);
        QVERIFY(done.isEmpty());
        m_files->save(u"kill leader\n"_s);
        QCOMPARE(done, QStringList{u"second"_s});
        const RecentFile kept = RecentFiles().files().first();
        QVERIFY(kept.path.startsWith(keptRunsFolder()));
        QVERIFY(kept.path.contains(QStringLiteral("/zab-")));
        QCOMPARE(readScenario(kept.path)->steps.size(), std::size_t{1});
    }

    /// Runs that end within a minute have the same default name.
    void keptRunsAreDistinctAndBounded() {
        for (int i = 0; i < 3 * RecentFiles::MaxRecentFiles; ++i) {
            startUnsavedRun();
            m_files->confirmEndRun([] {});
            m_files->save(u"wait %1s\n"_s.arg(i + 1));
        }
        const QList<RecentFile> listed = RecentFiles().files();
        QCOMPARE(listed.size(), RecentFiles::MaxRecentFiles);
        QVERIFY(std::ranges::all_of(listed, [](const RecentFile& file) { return QFile::exists(file.path); }));
        QVERIFY(QDir(keptRunsFolder()).entryList(QDir::Files).size() < 3 * RecentFiles::MaxRecentFiles);
    }

    void recentFilesOfTwoWindowsAreMerged() {
        RecentFiles first;
        RecentFiles second;
        first.add(path(u"a.scenario"_s), true);
        second.add(path(u"b.scenario"_s), true);
        QCOMPARE(RecentFiles().files().size(), 2);
    }

    void keepsOnlyCommandsAfterALesson() {
        startUnsavedRun();
        QSignalSpy asked(m_files, &RunFiles::scenarioTextRequested);
        for (const bool isInProgress : {true, false}) {
            m_files->setLessonInProgress(isInProgress);
            m_files->confirmEndRun([] {});
        }
        QCOMPARE(asked.count(), 0);
        m_run->markModified();
        m_files->confirmEndRun([] {});
        QCOMPARE(asked.count(), 1);
    }

    void asksBeforeEndingRunThatCannotBeKept() {
        qputenv("XDG_DATA_HOME", write(u"not-a-folder"_s, "").toLocal8Bit());
        startUnsavedRun();
        bool ended = false;
        m_files->confirmEndRun([&] { ended = true; });
        m_files->save(u"kill leader\n"_s);
        auto* box = m_window->findChild<QMessageBox*>(u"loseRun"_s);
        QVERIFY(box && box->text().contains(u"not-a-folder"_s));
        QTest::keyClick(box, Qt::Key_Escape);
        QVERIFY(!ended);
        QVERIFY(m_run->hasUnsavedChanges());
    }

    void recentFilesAreUniqueAndNewestFirst() {
        for (int i = 0; i < 12; ++i)
            m_files->addRecentFile(path(u"%1.scenario"_s.arg(i)), false);
        m_files->addRecentFile(path(u"5.scenario"_s), true);
        QCOMPARE(recent().size(), RecentFiles::MaxRecentFiles);
        QCOMPARE(recent().at(0)->text(), u"&1  5.scenario (run)"_s);
        QCOMPARE(recent().at(0)->toolTip(), QDir::toNativeSeparators(path(u"5.scenario"_s)));
        QCOMPARE(recent().at(1)->text(), u"&2  11.scenario"_s);
        build();
        QCOMPARE(recent().size(), RecentFiles::MaxRecentFiles);
        QCOMPARE(recent().at(0)->text(), u"&1  5.scenario (run)"_s);
    }

    void recentFileReopensInSameMode() {
        const QString file = write(u"some.scenario"_s, "scenario \"Some\"\nkill 1\n");
        for (const bool repeat : {false, true}) {
            m_files->addRecentFile(file, repeat);
            QSignalSpy opened(m_files, &RunFiles::openRequested);
            recent().first()->trigger();
            QTRY_COMPARE(opened.count(), 1);
            const auto what = std::get<ScenarioFile>(opened.first().at(0).value<OpenRequest>());
            QCOMPARE(what.scenario.name.text, std::string("Some"));
            QCOMPARE(what.scenario.file, file.toStdString());
            QCOMPARE(what.shouldReplay, repeat);
        }
    }

    void recentRunThatHasBecomeLessonOpensAsLesson() {
        const QByteArray lesson = "task \"Crash node 1\"\n  kill 1\ngoal role 1 down\nexplain \"Done.\"\n";
        m_files->addRecentFile(write(u"edited.scenario"_s, lesson), true);

        QSignalSpy opened(m_files, &RunFiles::openRequested);
        recent().first()->trigger();
        QTRY_COMPARE(opened.count(), 1);
        QVERIFY(!std::get<ScenarioFile>(opened.first().at(0).value<OpenRequest>()).shouldReplay);
    }

    /// Loading does not block the GUI. An invalid file or a canceled load leaves the current run untouched.
    void loadsLargeFileInBackground() {
        const QByteArray comments = (QByteArray("# ") + QByteArray(98, 'x') + '\n').repeated(40'000);
        const QString file = write(u"long.scenario"_s, "scenario \"Long\"\nkill 1\n" + comments);
        QSignalSpy opened(m_files, &RunFiles::openRequested);
        m_files->openScenarioFile(file, true);
        QCOMPARE(opened.count(), 0);
        QTRY_COMPARE(opened.count(), 1);
        QCOMPARE(std::get<ScenarioFile>(opened.takeFirst().at(0).value<OpenRequest>()).scenario.name.text,
                 std::string("Long"));

        m_files->openScenarioFile(file, true);
        m_window->findChild<QProgressDialog*>(u"readingFile"_s)->findChild<QPushButton*>()->click();
        QTRY_VERIFY(!m_window->findChild<QProgressDialog*>(u"readingFile"_s));
        QCOMPARE(opened.count(), 0);

        QString problem;
        whenModal([&](QWidget* box) {
            problem = qobject_cast<QMessageBox*>(box)->text();
            QTest::keyClick(box, Qt::Key_Return);
        });
        m_files->openScenarioFile(write(u"bad.scenario"_s, comments + "nonsense\n"), true);
        QTRY_VERIFY2(problem.contains(u"bad.scenario:40001:1: expected"_s), qPrintable(problem));
        QCOMPARE(opened.count(), 0);
    }

    void reportsAndRemovesMissingRecentFile() {
        m_files->addRecentFile(path(u"kept.scenario"_s), false);
        m_files->addRecentFile(path(u"gone.scenario"_s), false);
        recent().first()->trigger();
        QTRY_VERIFY(QApplication::activeModalWidget());
        auto* box = qobject_cast<QMessageBox*>(QApplication::activeModalWidget());
        QVERIFY(box->text().contains(path(u"gone.scenario"_s)));
        QTest::keyClick(box, Qt::Key_Return);
        QCOMPARE(recent().size(), 1);
        QCOMPARE(RecentFiles().files().first().path, path(u"kept.scenario"_s));
    }

    void clearsRecentFiles() {
        auto* menu = m_menu->findChild<QMenu*>(u"recentFiles"_s);
        QVERIFY(!menu->isEnabled());
        m_files->addRecentFile(path(u"a.scenario"_s), false);
        QVERIFY(menu->isEnabled());
        menu->actions().last()->trigger();
        QTRY_VERIFY(!menu->isEnabled());
        QVERIFY(RecentFiles().files().isEmpty());
    }

    void disambiguatesEqualNamesByFolder() {
        QCOMPARE(uniqueDisplayNames({u"/a/x/run.scenario"_s, u"/b/x/run.scenario"_s, u"/b/other.scenario"_s}),
                 QStringList({u"a/x/run.scenario"_s, u"b/x/run.scenario"_s, u"other.scenario"_s}));
        QCOMPARE(uniqueDisplayNames({u"/run.scenario"_s, u"/x/run.scenario"_s}),
                 QStringList({u"/run.scenario"_s, u"x/run.scenario"_s}));
        QCOMPARE(uniqueDisplayNames({}), QStringList());
    }

    void unmodifiedRunEndsWithoutConfirmation() {
        bool ended = false;
        m_files->confirmEndRun([&] { ended = true; });
        QVERIFY(ended);
    }

    void savedRunIsNotKeptAgain() {
        startUnsavedRun();
        m_files->save(u"kill leader\n"_s);
        test::answerFileDialog(path(u"mine.scenario"_s));
        bool ended = false;
        m_files->confirmEndRun([&] { ended = true; });
        QVERIFY(ended);
        QCOMPARE(RecentFiles().files(), (QList<RecentFile>{{path(u"mine.scenario"_s), true}}));
    }

    /// With a protocol that has znodes, Ctrl+S saves the znode's data instead.
    void ctrlSSavesARunWithoutZnodes() {
        const auto savesRun = [this] {
            return std::ranges::any_of(m_menu->actions(), [](const QAction* action) {
                return action->shortcuts().contains(QKeySequence(QKeySequence::Save));
            });
        };
        QVERIFY(!savesRun());
        simulator::SimulatorConfig paxos;
        paxos.protocol = Protocol::Paxos;
        m_window.reset();
        m_run = std::make_unique<Run>(simulator::Simulator(paxos).ensembleSettings());
        build();
        QVERIFY(savesRun());
    }

    void exportsEnsembleAsZooCfgFiles() {
        auto* exports = m_menu->findChild<QAction*>(u"exportConfigs"_s);
        QVERIFY(!exports->isEnabled());
        const QString folder = path(u"out"_s);
        QVERIFY(QDir().mkpath(folder));
        EnsembleOptions paxos;
        paxos.simulatorConfig.protocol = Protocol::Paxos;
        m_files->setInitialOptions(paxos);
        QVERIFY(!exports->isEnabled());
        m_files->setInitialOptions(EnsembleOptions{});
        QVERIFY(exports->isEnabled());
        QSignalSpy notices(m_files, &RunFiles::noticePosted);
        exports->trigger();
        test::answerFileDialog(folder);
        QCOMPARE(notices.count(), 1);
        QCOMPARE(findConfigFiles(folder).size(), 3);
    }

    void finishedRunEndsWithoutConfirmation() {
        startUnsavedRun();
        m_files->setSavingDisabled(true);
        bool ended = false;
        m_files->confirmEndRun([&] { ended = true; });
        QVERIFY(ended);
    }

private:
    void build() {
        m_window.reset();
        m_preferences = std::make_unique<Preferences>();
        m_window = std::make_unique<QWidget>();
        m_menu = new QMenu(m_window.get());
        m_files = new RunFiles(*m_run, *m_preferences, *m_window);
        new ClusterLauncher(*m_files, *m_run, *m_window);
        m_files->addOpenActionsTo(*m_menu);
        m_files->addSaveActionsTo(*m_menu);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_window.get()));
    }

    QString path(const QString& name) const { return m_folder->filePath(name); }
    QString write(const QString& name, const QByteArray& text) const {
        QFile out(path(name));
        if (!out.open(QIODevice::WriteOnly) || out.write(text) != text.size())
            qFatal("%s", qPrintable(out.errorString()));
        return path(name);
    }

    NewEnsembleDialog* newEnsemble() {
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);  // deletes the previous dialog
        m_menu->actions().first()->trigger();
        return m_window->findChild<NewEnsembleDialog*>();
    }

    QAction* entry(const QString& keys) const {
        QList<QAction*> entries = m_menu->actions();
        for (const QMenu* menu : m_menu->findChildren<QMenu*>())
            entries += menu->actions();
        return *std::ranges::find_if(entries, [&](const QAction* a) { return a->shortcut() == QKeySequence(keys); });
    }
    /// Returns the port that the local cluster dialog suggests.
    int offeredPort() {
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);  // deletes the previous dialog
        entry(u"Ctrl+Alt+N"_s)->trigger();
        const auto* port = m_window->findChild<QSpinBox*>(u"clusterPort"_s);
        const int offered = port->value();
        port->window()->close();
        return offered;
    }
    /// Returns the initial folder of the file dialog that the shortcut `keys` opens.
    QString folderOf(const QString& keys) const {
        entry(keys)->trigger();
        auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
        QString folder = dialog->directory().path();
        dialog->reject();
        return folder;
    }

    QList<QAction*> recent() const {
        QList<QAction*> out;
        for (QAction* each : m_menu->findChild<QMenu*>(u"recentFiles"_s)->actions()) {
            if (!each->toolTip().isEmpty() && each->text().startsWith(u'&')) out.append(each);
        }
        return out;
    }

    /// Starts a new run with one unsaved user command, which kills a node.
    void startUnsavedRun() {
        simulator::Simulator lab{simulator::SimulatorConfig{}};
        m_run = std::make_unique<Run>(lab.ensembleSettings());
        build();
        QVERIFY(lab.execute(command::Kill{{command::NodeSelector::of(NodeId{1})}}, trace::CommandSource::User).ok());
        m_run->append(lab.takeBatch());
        QVERIFY(m_run->hasUnsavedChanges());
    }

    template <class Action>
    static void whenModal(Action action) {
        QTimer::singleShot(0, [action] {
            if (!QApplication::activeModalWidget()) return whenModal(action);
            action(QApplication::activeModalWidget());
        });
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::optional<test::TemporarySettings> m_settings;
    std::unique_ptr<Run> m_run;
    std::unique_ptr<Preferences> m_preferences;
    std::unique_ptr<QWidget> m_window;
    QMenu* m_menu = nullptr;
    RunFiles* m_files = nullptr;
};

QTEST_MAIN(TestRunFiles)

}  // namespace tst_run_files

#include "tst_run_files.moc"
