// Tests Add caption, Add question and Add goal in a live session with a real simulator.
#include <QClipboard>
#include <QInputDialog>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QTemporaryDir>
#include <QTest>

#include "app/shell/host_window.h"
#include "app/shell/live_session.h"
#include "app/shell/main_window.h"
#include "app/shell/run_files.h"
#include "app/shell/run_link.h"
#include "app/views/playback/playback_controller.h"
#include "tests/support/dialogs.h"
#include "tests/support/temporary_settings.h"

namespace tst_authoring {

using namespace qs;
using namespace qs::backend;
using namespace qs::model;
using namespace qs::shell;
using namespace Qt::StringLiterals;

class TestAuthoring : public QObject {
    Q_OBJECT
    using Stage = LessonPosition::Stage;

    void open(const ScenarioFile& file) {
        SimulatorBackendOptions options;
        options.clientPort = 0;
        options.speed.autoSlowMotion = false;
        options.speed.factor = 10;
        m_session.emplace(withScenario(options, file), m_host, m_theme, m_language,
                          [this](const OpenRequest& request) { m_requested = std::get<ScenarioFile>(request); });
    }
    /// Opens the steps as a saved run, which is paused at its end.
    void openRun(const std::string& steps) {
        open({scenario::parse("ensemble zab replicas=5\nby user\n" + steps, {}).value(), true});
        QTRY_VERIFY_WITH_TIMEOUT(isReady(), TimeoutMs);
    }
    ViewContext context() { return m_session->window().context(); }
    const TraceIndex& index() { return m_session->run().index; }
    LessonState& lesson() { return *m_session->window().lesson(); }
    bool isReady() { return context().live.branches().mode() == BranchState::Mode::Ready; }
    bool isAt(std::size_t page, Stage stage) {
        return lesson().position().pageNumber == page && lesson().position().stage == stage;
    }
    void seek(int ms) { context().run.viewState.setCursor(Cursor{VirtualTime::ofMs(ms)}); }
    void act(const char* text) { context().sink.submit(command::parse(text).value()); }

    /// Finds a widget of the topmost dialog.
    template <class T>
    static T* field(const QString& name) {
        return QApplication::activeModalWidget()->findChild<T*>(name);
    }
    static void click(const QString& name) { field<QAbstractButton>(name)->click(); }
    void trigger(const QString& name) { m_host.findChild<QAction*>(name)->trigger(); }
    static void submitPage() {
        const QPointer dialog = QApplication::activeModalWidget();
        click(u"submitPage"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!dialog || !dialog->isVisible(), TimeoutMs);
    }
    static QString status() { return field<QLabel>(u"pageStatus"_s)->text(); }

    void enterQuestion() {
        trigger(u"addQuestion"_s);
        field<QPlainTextEdit>(u"questionText"_s)->setPlainText(u"Does node 2 rejoin?"_s);
        field<QLineEdit>(u"choice1"_s)->setText(u"No"_s);
        field<QLineEdit>(u"choice2"_s)->setText(u"Yes"_s);
        click(u"right2"_s);
        field<QPlainTextEdit>(u"pageExplanation"_s)->setPlainText(u"It syncs with the leader."_s);
    }
    void addGoal() {
        trigger(u"addGoal"_s);
        QTRY_VERIFY_WITH_TIMEOUT(field<QWidget>(u"submitPage"_s)->isEnabled(), TimeoutMs);
        QCOMPARE(field<QLineEdit>(u"goalTask"_s)->text(), u"reach a state in which at least 2 nodes are down"_s);
        field<QPlainTextEdit>(u"goalHints"_s)->setPlainText(u"Click a node.\nClick another."_s);
        field<QPlainTextEdit>(u"pageExplanation"_s)->setPlainText(u"Three nodes are a quorum."_s);
        submitPage();
    }
    QStringList listedPages() {
        QStringList out;
        for (const QListWidgetItem* item : field<QListWidget>(u"lessonPages"_s)->findItems({}, Qt::MatchContains))
            out << item->text();
        return out;
    }

private slots:
    void cleanup() { m_session.reset(); }

    void studentFinishesLessonWithAnotherSolution() {
        openRun("at 2s kill 1\nat 3s kill 2\nat 5s restart 2\nat 8s\n");
        seek(4500);
        enterQuestion();
        submitPage();
        seek(4000);
        addGoal();
        QVERIFY(m_session->window().runFiles().hasUnsavedEdits());

        const QTemporaryDir folder;
        const QString file = folder.filePath(u"mine.scenario"_s);
        emit m_session->window().runFiles().scenarioTextRequested();
        field<QLineEdit>(u"lessonTitle"_s)->setText(u"Two of five"_s);
        field<QLineEdit>(u"lessonRecapText"_s)->setText(u"Five tolerate two."_s);
        click(u"saveLesson"_s);
        QTRY_VERIFY_WITH_TIMEOUT(QApplication::activeModalWidget() && field<QLineEdit>(u"fileNameEdit"_s), TimeoutMs);
        test::answerFileDialog(file);
        QTRY_VERIFY(!m_session->window().runFiles().hasUnsavedEdits());

        open({readScenario(file).value()});
        QCOMPARE(lesson().lesson().name.text, "Two of five");
        QCOMPARE(lesson().lesson().recap.summary.text, "Five tolerate two.");
        QTRY_VERIFY_WITH_TIMEOUT(isAt(1, Stage::Task), TimeoutMs);
        QVERIFY(lesson().page()->goalOptions->allowedMoves == std::vector{MoveKind::Crash});
        QCOMPARE(lesson().page()->goalOptions->hints.size(), 2U);
        QVERIFY(!m_host.findChild<QAction*>(u"addGoal"_s)->isEnabled());
        act("kill 3");
        act("kill 4");
        QTRY_VERIFY_WITH_TIMEOUT(isAt(1, Stage::Explanation), TimeoutMs);

        // The question is about node 2, which this student has not crashed.
        lesson().advance();
        QTRY_VERIFY_WITH_TIMEOUT(m_requested.has_value(), TimeoutMs);
        open(*m_requested);
        QTRY_VERIFY_WITH_TIMEOUT(isAt(2, Stage::Question), TimeoutMs);
        QTRY_VERIFY(!index().node(NodeId{2}).isAlive && index().node(NodeId{3}).isAlive);
        QVERIFY(lesson().page()->choices.at(1).isCorrect());

        lesson().selectChoice(1);
        lesson().advance();
        QTRY_VERIFY_WITH_TIMEOUT(isAt(2, Stage::Explanation), TimeoutMs);
        QTRY_VERIFY(index().node(NodeId{2}).isAlive);
        lesson().advance();
        QTRY_VERIFY_WITH_TIMEOUT(isAt(2, Stage::Finished), TimeoutMs);
    }

    void questionPausesPlayingRunAndTravelsAsLink() {
        openRun("at 2s\n");
        m_session->window().playbackController().setPaused(false);
        enterQuestion();
        QVERIFY(context().live.speedSetting().paused);
        submitPage();
        QVERIFY(!context().live.speedSetting().paused);
        m_session->window().playbackController().setPaused(true);

        QApplication::clipboard()->clear();
        trigger(u"copyLink"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!QApplication::clipboard()->text().isEmpty(), TimeoutMs);
        const QTemporaryDir folder;
        open(decodeLink(QApplication::clipboard()->text().section(u'#', 1), folder.path()).value());
        QTRY_VERIFY_WITH_TIMEOUT(isAt(1, Stage::Question), TimeoutMs);
    }

    void rejectedPageKeepsItsText() {
        openRun("at 2s kill 1\nat 3s kill 2\nat 4s\n");
        addGoal();
        seek(2500);
        enterQuestion();
        click(u"submitPage"_s);
        QTRY_VERIFY_WITH_TIMEOUT(field<QWidget>(u"submitPage"_s)->isEnabled(), TimeoutMs);
        QVERIFY2(status().contains(u"2.000 s") && status().contains(u"4.000 s"), qPrintable(status()));
        QCOMPARE(field<QLineEdit>(u"choice2"_s)->text(), u"Yes"_s);
    }

    void pageAfterForkStaysInItsBranchUntilMoved() {
        openRun("at 4s\n");
        seek(3000);
        enterQuestion();
        submitPage();
        seek(2000);
        act("kill 1");
        QTRY_VERIFY_WITH_TIMEOUT(isReady() && !index().node(NodeId{1}).isAlive, TimeoutMs);

        trigger(u"editLesson"_s);
        QCOMPARE(listedPages(), QStringList{u"(In branch A) Question at 3.000 s: Does node 2 rejoin?"_s});
        QVERIFY(!field<QWidget>(u"saveLesson"_s)->isEnabled());
        click(u"movePage"_s);
        field<QPlainTextEdit>(u"questionText"_s)->setPlainText(u"And now?"_s);
        submitPage();
        QCOMPARE(listedPages(), QStringList{u"1. Question at 2.000 s: And now?"_s});

        click(u"removePage"_s);
        QVERIFY(listedPages().isEmpty());
        QVERIFY(!m_session->window().runFiles().hasUnsavedEdits());
    }

    void leavingAsksAboutUnsavedPages() {
        openRun("at 2s\n");
        enterQuestion();
        submitPage();

        bool hasLeft = false;
        m_session->window().runFiles().confirmEndRun([&hasLeft] { hasLeft = true; });
        QVERIFY(!hasLeft);
        test::answerMessageBox(QMessageBox::DestructiveRole);
        QTRY_VERIFY(hasLeft);
    }

    void captionInHistoryKeepsLaterActions() {
        openRun("at 2s kill 1\nat 3s\n");
        const std::uint64_t recordCount = index().records().lastSeq();
        seek(1500);
        trigger(u"addCaption"_s);
        auto* dialog = qobject_cast<QInputDialog*>(QApplication::activeModalWidget());
        dialog->setTextValue(u"Watch node 1"_s);
        dialog->accept();
        QTRY_VERIFY_WITH_TIMEOUT(isReady(), TimeoutMs);

        const trace::Narration* shown = index().captions().narrationAt(index().shownState().seq());
        QVERIFY(shown && shown->message.text == "Watch node 1");
        QCOMPARE(shown->at.ms(), 1500);
        QCOMPARE(index().now().ms(), 1500);
        QCOMPARE(index().records().lastSeq(), recordCount);
        QCOMPARE(context().live.branches().all().size(), 1U);
        QVERIFY(m_session->run().hasUnsavedChanges());
    }

private:
    static constexpr int TimeoutMs = 60'000;

    test::TemporarySettings m_settings;
    ThemeManager m_theme;
    LanguageManager m_language{u"en"_s};
    HostWindow m_host;
    std::optional<ScenarioFile> m_requested;  ///< What the session last asked to open in its place.
    std::optional<LiveSession> m_session;
};

QTEST_MAIN(TestAuthoring)

}  // namespace tst_authoring

#include "tst_authoring.moc"
