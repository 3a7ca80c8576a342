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
#include "app/gui/window/run_files.h"
#include "tests/support/dialogs.h"
#include "tests/support/file_menu.h"
#include "tests/support/ports.h"
#include "tests/support/simulated_ensemble.h"

namespace tst_run_files {

using namespace qs;
using namespace qs::backend;
using namespace qs::cluster;
using namespace qs::model;
using namespace qs::window;
using namespace qs::ui;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

/// The File menu, and a directory for the files that it opens and saves.
struct MenuWithDirectory : test::FileMenu {
    QString path(const QString& name) { return directory.filePath(name); }
    QString write(const QString& name, const QByteArray& text) {
        QFile out(path(name));
        if (!out.open(QIODevice::WriteOnly) || out.write(text) != text.size())
            qFatal("%s", qPrintable(out.errorString()));
        return path(name);
    }

    NewEnsembleDialog* newEnsemble() {
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);  // deletes the previous dialog
        items->actions().first()->trigger();
        return window->findChild<NewEnsembleDialog*>();
    }

    QAction* entry(const QString& keys) {
        QList<QAction*> entries = items->actions();
        for (const QMenu* menu : items->findChildren<QMenu*>())
            entries += menu->actions();
        return *std::ranges::find_if(entries,
                                     [&](const QAction* each) { return each->shortcut() == QKeySequence(keys); });
    }
    /// Returns the port that the local cluster dialog suggests.
    int offeredPort() {
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);  // deletes the previous dialog
        entry(u"Ctrl+Alt+N"_s)->trigger();
        const auto& port = test::child<QSpinBox>(*window, "clusterPort");
        const int offered = port.value();
        port.window()->close();
        return offered;
    }
    /// Returns the initial folder of the file dialog that the shortcut `keys` opens.
    QString folderOf(const QString& keys) {
        entry(keys)->trigger();
        auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
        QString folder = dialog->directory().path();
        dialog->reject();
        return folder;
    }

    QList<QAction*> recent() {
        QList<QAction*> out;
        for (QAction* each : test::child<QMenu>(*items, "recentFiles").actions()) {
            if (!each->toolTip().isEmpty() && each->text().startsWith(u'&')) out.append(each);
        }
        return out;
    }

    /// Starts a new run with one unsaved user command, which kills a node.
    void startUnsavedRun() {
        restart();
        test::SimulatedEnsemble ensemble({}, 0s);
        ensemble.execute("kill 1");
        run->append(ensemble.simulator.takeBatch());
        QVERIFY(run->hasUnsavedChanges());
    }
    /// Returns whether the run can end immediately.
    bool endsWithoutConfirmation() {
        const auto hasEnded = std::make_shared<bool>();
        files->confirmEndRun([hasEnded] { *hasEnded = true; });
        return *hasEnded;
    }

    QTemporaryDir directory;
};

/// Calls `action` with the next modal dialog, from the event loop of that dialog.
template <class Action>
void whenModal(Action action) {
    QTimer::singleShot(0, [action] {
        if (!QApplication::activeModalWidget()) return whenModal(action);
        action(QApplication::activeModalWidget());
    });
}

class TestRunFiles : public QObject {
    Q_OBJECT
private slots:
    void aNewEnsembleIsOpenedAndRemembered() {
        MenuWithDirectory menu;
        for (const int voters : {5, 7}) {
            auto* dialog = menu.newEnsemble();
            auto& box = test::child(*dialog, "newVoters");
            QTest::keyClick(&box, Qt::Key_A, Qt::ControlModifier);
            QTest::keyClicks(&box, QString::number(voters));
            QTest::keyClick(dialog, Qt::Key_Return);
            QCOMPARE(menu.takeRequest<EnsembleOptions>().simulatorConfig.voterCount, voters);
            menu.restart();
            dialog = menu.newEnsemble();
            QVERIFY(dialog->findChild<QPlainTextEdit*>(u"newScenarioLine"_s)
                        ->toPlainText()
                        .contains(u"replicas=%1 "_s.arg(voters)));
            dialog->close();
        }
    }

    /// Each branch replays from the start, so the user selects which one to play.
    void scenarioWithBranchesAsksWhichToPlay() {
        MenuWithDirectory menu;
        const QString file = menu.path(u"two.scenario"_s);
        QVERIFY(writeScenario(file, u"scenario \"End\"\nbranch \"killed\"\n  kill 1\nbranch \"frozen\"\n  freeze 1\n"_s)
                    .ok());

        menu.files->openScenarioFile(file, false);
        QCOMPARE(menu.requests.size(), 0);
        const auto offered = test::child<QDialog>(*menu.window, "branchDialog").findChildren<PageButton*>();
        QCOMPARE(offered.size(), 2);
        QCOMPARE(offered[1]->plainText(), u"frozen"_s);

        offered[1]->click();
        const SimulatorBackendOptions played = withScenario({}, menu.takeRequest<ScenarioFile>());
        QCOMPARE(scenario::format(played.scenario->steps.front().action), std::string("freeze 1"));
        QCOMPARE(played.branches.headers().size(), 2UZ);
    }

    /// The dialog restores the last settings, but preselects the protocol of the current run.
    void newEnsembleDialogPreselectsCurrentProtocol() {
        MenuWithDirectory menu;
        for (const Protocol protocol : {Protocol::Paxos, Protocol::Eventual, Protocol::Zab}) {
            EnsembleOptions open;
            open.simulatorConfig.protocol = protocol;
            menu.files->setInitialOptions(open);
            auto* dialog = menu.newEnsemble();
            QVERIFY(dialog->options().simulatorConfig.protocol == protocol);
            dialog->close();
        }
    }

    void dialogSharesClientPortWithSettings() {
        MenuWithDirectory menu;
        menu.preferences->setClientPort(4100);
        auto* dialog = menu.newEnsemble();
        QCOMPARE(dialog->options().clientPort, quint16(4100));
        auto& port = test::child(*dialog, "newPort");
        QTest::keyClick(&port, Qt::Key_Up);
        QTest::keyClick(dialog, Qt::Key_Return);
        QCOMPARE(menu.preferences->clientPort(), quint16(4101));
        QCOMPARE(Preferences().clientPort(), quint16(4101));
    }

    /// The port from the command line is prefilled. The saved port changes only if the user edits the field.
    void prefillsCommandLinePort() {
        MenuWithDirectory menu;
        menu.preferences->setClientPort(4100);
        menu.files->setClientPortOverride(4200);
        auto* dialog = menu.newEnsemble();
        QCOMPARE(dialog->options().clientPort, quint16(4200));

        QTest::keyClick(dialog, Qt::Key_Return);
        QCOMPARE(menu.preferences->clientPort(), quint16(4100));
        menu.restart();
        menu.files->setClientPortOverride(4200);
        dialog = menu.newEnsemble();
        QTest::keyClick(dialog->findChild<QWidget*>(u"newPort"_s), Qt::Key_Up);
        QTest::keyClick(dialog, Qt::Key_Return);
        QCOMPARE(menu.preferences->clientPort(), quint16(4201));
    }

    /// The dialog suggests ports that are free, or that will be free once the current run ends.
    void suggestsFreePortsForLocalCluster() {
        MenuWithDirectory menu;
        const quint16 busy = test::firstOwnPort();
        QTcpServer other;
        QVERIFY(other.listen(QHostAddress::LocalHost, busy));

        menu.preferences->setClientPort(busy);
        QVERIFY(menu.offeredPort() > busy);
        QCOMPARE(menu.preferences->clientPort(), busy);

        menu.files->setEndpoints({{NodeId{1}, busy}});
        QVERIFY(menu.offeredPort() > busy);  // A named cluster keeps its ports.
        menu.files->setInitialOptions(EnsembleOptions{});
        QCOMPARE(menu.offeredPort(), int{busy});
    }

    void openingClusterKeepsUnsavedRun() {
        MenuWithDirectory menu;
        menu.startUnsavedRun();
        QSignalSpy asked(menu.files, &RunFiles::scenarioTextRequested);
        emit menu.files->clusterRequested(u"a"_s, {});
        QCOMPARE(asked.count(), 0);  // The cluster does not exist.
        QVERIFY(Cluster::create(u"a"_s, {}).ok());

        emit menu.files->clusterRequested(u"a"_s, {});
        QCOMPARE(asked.count(), 1);
        QCOMPARE(menu.requests.size(), 0);

        menu.files->save(u"kill 1\n"_s);
        QCOMPARE(menu.requests.size(), 1);
    }

    void fileDialogsOpenInLastUsedFolder() {
        MenuWithDirectory menu;
        const QString builtIn = builtInScenarioDirectory();
        QVERIFY(QFile::exists(builtIn + u"/zab_overview.scenario"_s));

        for (const bool repeat : {false, true}) {
            QVERIFY(QDir(menu.directory.path()).mkpath(QString::number(repeat)));
            menu.files->addRecentFile(menu.path(u"%1/a.scenario"_s.arg(repeat)), repeat);
            menu.files->addRecentFile(builtIn + u"/zab_overview.scenario"_s, false);
            QCOMPARE(QDir(menu.folderOf(u"Ctrl+O"_s)), QDir(menu.path(QString::number(repeat))));
        }

        menu.files->save(u"kill leader\n"_s);
        test::answerFileDialog(u"mine"_s);
        QVERIFY(QFile::exists(menu.path(u"1/mine.scenario"_s)));
    }

    void remembersDurationOfSavedRun() {
        MenuWithDirectory menu;
        menu.files->addRecentFile(menu.path(u"a.scenario"_s), true, 90);
        menu.files->addRecentFile(menu.path(u"a.scenario"_s), true);
        QCOMPARE(RecentFiles().files(), (QList<RecentFile>{{menu.path(u"a.scenario"_s), true, 90}}));
    }

    void rejectsInvalidScenarioBeforeEndingRun() {
        MenuWithDirectory menu;
        menu.startUnsavedRun();
        const QString bad = menu.write(u"bad.scenario"_s, "ensemble zab replicas=99\n");
        menu.files->addRecentFile(bad, false);
        QString message;
        whenModal([&](QWidget* box) {
            message = qobject_cast<QMessageBox*>(box)->text();
            QTest::keyClick(box, Qt::Key_Return);
        });
        menu.recent().first()->trigger();
        EVENTUALLY_VERIFY(message.contains(u"bad.scenario:1:14: replicas must be a number from 1 to 9"_s));
        QCOMPARE(menu.requests.size(), 0);
        QVERIFY(menu.run->hasUnsavedChanges());
    }

    void keepsRunOnceAndRunsLatestRequest() {
        MenuWithDirectory menu;
        menu.startUnsavedRun();
        QSignalSpy asked(menu.files, &RunFiles::scenarioTextRequested);
        QStringList done;
        menu.files->confirmEndRun([&] { done << u"first"_s; });
        menu.files->confirmEndRun([&] { done << u"second"_s; });
        QCOMPARE(asked.count(), 1);
        QVERIFY(done.isEmpty());

        menu.files->save(u"kill leader\n"_s);
        QCOMPARE(done, QStringList{u"second"_s});
        const RecentFile kept = RecentFiles().files().first();
        QVERIFY(kept.path.startsWith(keptRunsFolder()));
        QVERIFY(kept.path.contains(QStringLiteral("/zab-")));
        QCOMPARE(readScenario(kept.path)->steps.size(), 1UZ);
    }

    /// Runs that end within a minute have the same default name.
    void keptRunsAreDistinctAndBounded() {
        MenuWithDirectory menu;
        for (int i = 0; i < 3 * RecentFiles::MaxRecentFiles; ++i) {
            menu.startUnsavedRun();
            menu.files->confirmEndRun([] {});
            menu.files->save(u"wait %1s\n"_s.arg(i + 1));
        }
        const QList<RecentFile> listed = RecentFiles().files();
        QCOMPARE(listed.size(), RecentFiles::MaxRecentFiles);
        QVERIFY(std::ranges::all_of(listed, [](const RecentFile& file) { return QFile::exists(file.path); }));
        QVERIFY(QDir(keptRunsFolder()).entryList(QDir::Files).size() < 3 * RecentFiles::MaxRecentFiles);
    }

    void recentFilesOfTwoWindowsAreMerged() {
        MenuWithDirectory menu;
        RecentFiles first;
        RecentFiles second;
        first.add(menu.path(u"a.scenario"_s), true);
        second.add(menu.path(u"b.scenario"_s), true);
        QCOMPARE(RecentFiles().files().size(), 2);
    }

    void keepsOnlyCommandsAfterALesson() {
        MenuWithDirectory menu;
        menu.startUnsavedRun();
        QSignalSpy asked(menu.files, &RunFiles::scenarioTextRequested);
        for (const bool isInProgress : {true, false}) {
            menu.files->setLessonInProgress(isInProgress);
            menu.files->confirmEndRun([] {});
        }
        QCOMPARE(asked.count(), 0);

        menu.run->markModified();
        menu.files->confirmEndRun([] {});
        QCOMPARE(asked.count(), 1);
    }

    void asksBeforeEndingRunThatCannotBeKept() {
        MenuWithDirectory menu;
        qputenv("XDG_DATA_HOME", menu.write(u"not-a-folder"_s, "").toLocal8Bit());
        menu.startUnsavedRun();
        bool ended = false;
        menu.files->confirmEndRun([&] { ended = true; });
        menu.files->save(u"kill leader\n"_s);
        auto* box = menu.window->findChild<QMessageBox*>(u"loseRun"_s);
        QVERIFY(box);
        QVERIFY(box->text().contains(u"not-a-folder"_s));

        QTest::keyClick(box, Qt::Key_Escape);
        QVERIFY(!ended);
        QVERIFY(menu.run->hasUnsavedChanges());
    }

    void recentFilesAreUniqueAndNewestFirst() {
        MenuWithDirectory menu;
        for (int i = 0; i < 12; ++i)
            menu.files->addRecentFile(menu.path(u"%1.scenario"_s.arg(i)), false);
        menu.files->addRecentFile(menu.path(u"5.scenario"_s), true);
        QCOMPARE(menu.recent().size(), RecentFiles::MaxRecentFiles);
        QCOMPARE(menu.recent().at(0)->text(), u"&1  5.scenario (run)"_s);
        QCOMPARE(menu.recent().at(0)->toolTip(), QDir::toNativeSeparators(menu.path(u"5.scenario"_s)));
        QCOMPARE(menu.recent().at(1)->text(), u"&2  11.scenario"_s);

        menu.restart();
        QCOMPARE(menu.recent().size(), RecentFiles::MaxRecentFiles);
        QCOMPARE(menu.recent().at(0)->text(), u"&1  5.scenario (run)"_s);
    }

    void recentFileReopensInSameMode() {
        MenuWithDirectory menu;
        const QString file = menu.write(u"some.scenario"_s, "scenario \"Some\"\nkill 1\n");
        for (const bool repeat : {false, true}) {
            menu.files->addRecentFile(file, repeat);
            menu.recent().first()->trigger();
            EVENTUALLY_COMPARE(menu.requests.size(), 1);
            const auto what = menu.takeRequest<ScenarioFile>();
            QCOMPARE(what.scenario.name.text, std::string("Some"));
            QCOMPARE(what.scenario.file, file.toStdString());
            QCOMPARE(what.shouldReplay, repeat);
        }
    }

    void recentRunThatHasBecomeLessonOpensAsLesson() {
        MenuWithDirectory menu;
        const QByteArray lesson = "task \"Crash node 1\"\n  kill 1\ngoal role 1 down\nexplain \"Done.\"\n";
        menu.files->addRecentFile(menu.write(u"edited.scenario"_s, lesson), true);

        menu.recent().first()->trigger();
        EVENTUALLY_COMPARE(menu.requests.size(), 1);
        QVERIFY(!menu.takeRequest<ScenarioFile>().shouldReplay);
    }

    /// Loading does not block the GUI. An invalid file or a canceled load leaves the current run untouched.
    void loadsLargeFileInBackground() {
        MenuWithDirectory menu;
        const QByteArray comments = (QByteArray("# ") + QByteArray(98, 'x') + '\n').repeated(40'000);
        const QString file = menu.write(u"long.scenario"_s, "scenario \"Long\"\nkill 1\n" + comments);
        menu.files->openScenarioFile(file, true);
        QCOMPARE(menu.requests.size(), 0);
        EVENTUALLY_COMPARE(menu.requests.size(), 1);
        QCOMPARE(menu.takeRequest<ScenarioFile>().scenario.name.text, std::string("Long"));

        menu.files->openScenarioFile(file, true);
        test::child<QPushButton>(test::child<QProgressDialog>(*menu.window, "readingFile")).click();
        EVENTUALLY_VERIFY(!menu.window->findChild<QProgressDialog*>(u"readingFile"_s));
        QCOMPARE(menu.requests.size(), 0);

        QString problem;
        whenModal([&](QWidget* box) {
            problem = qobject_cast<QMessageBox*>(box)->text();
            QTest::keyClick(box, Qt::Key_Return);
        });
        menu.files->openScenarioFile(menu.write(u"bad.scenario"_s, comments + "nonsense\n"), true);
        EVENTUALLY_VERIFY2(problem.contains(u"bad.scenario:40001:1: expected"_s), qPrintable(problem));
        QCOMPARE(menu.requests.size(), 0);
    }

    void reportsAndRemovesMissingRecentFile() {
        MenuWithDirectory menu;
        menu.files->addRecentFile(menu.path(u"kept.scenario"_s), false);
        menu.files->addRecentFile(menu.path(u"gone.scenario"_s), false);
        menu.recent().first()->trigger();
        EVENTUALLY_VERIFY(QApplication::activeModalWidget());

        auto* box = qobject_cast<QMessageBox*>(QApplication::activeModalWidget());
        QVERIFY(box->text().contains(menu.path(u"gone.scenario"_s)));
        QTest::keyClick(box, Qt::Key_Return);
        QCOMPARE(menu.recent().size(), 1);
        QCOMPARE(RecentFiles().files().first().path, menu.path(u"kept.scenario"_s));
    }

    void clearsRecentFiles() {
        MenuWithDirectory menu;
        auto& recentMenu = test::child<QMenu>(*menu.items, "recentFiles");
        QVERIFY(!recentMenu.isEnabled());
        menu.files->addRecentFile(menu.path(u"a.scenario"_s), false);
        QVERIFY(recentMenu.isEnabled());
        recentMenu.actions().last()->trigger();
        EVENTUALLY_VERIFY(!recentMenu.isEnabled());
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
        MenuWithDirectory menu;
        QVERIFY(menu.endsWithoutConfirmation());
    }

    void savedRunIsNotKeptAgain() {
        MenuWithDirectory menu;
        menu.startUnsavedRun();
        menu.files->save(u"kill leader\n"_s);
        test::answerFileDialog(menu.path(u"mine.scenario"_s));
        QVERIFY(menu.endsWithoutConfirmation());
        QCOMPARE(RecentFiles().files(), (QList<RecentFile>{{menu.path(u"mine.scenario"_s), true}}));
    }

    /// With a protocol that has znodes, Ctrl+S saves the znode's data instead.
    void ctrlSSavesARunWithoutZnodes() {
        MenuWithDirectory menu;
        const auto savesRun = [&] {
            return std::ranges::any_of(menu.items->actions(), [](const QAction* action) {
                return action->shortcuts().contains(QKeySequence(QKeySequence::Save));
            });
        };
        QVERIFY(!savesRun());
        menu.restart({.protocol = Protocol::Paxos});
        QVERIFY(savesRun());
    }

    void exportsEnsembleAsZooCfgFiles() {
        MenuWithDirectory menu;
        auto& exports = test::child<QAction>(*menu.items, "exportConfigs");
        QVERIFY(!exports.isEnabled());
        const QString folder = menu.path(u"out"_s);
        QVERIFY(QDir().mkpath(folder));

        EnsembleOptions paxos;
        paxos.simulatorConfig.protocol = Protocol::Paxos;
        menu.files->setInitialOptions(paxos);
        QVERIFY(!exports.isEnabled());

        menu.files->setInitialOptions(EnsembleOptions{});
        QVERIFY(exports.isEnabled());
        QSignalSpy notices(menu.files, &RunFiles::noticePosted);
        exports.trigger();
        test::answerFileDialog(folder);
        QCOMPARE(notices.count(), 1);
        QCOMPARE(findConfigFiles(folder).size(), 3);
    }

    void finishedRunEndsWithoutConfirmation() {
        MenuWithDirectory menu;
        menu.startUnsavedRun();
        menu.files->setSavingDisabled(true);
        QVERIFY(menu.endsWithoutConfirmation());
    }
};

QTEST_MAIN(TestRunFiles)

}  // namespace tst_run_files

#include "tst_run_files.moc"
