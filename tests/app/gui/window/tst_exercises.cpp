// Tests tasks with a goal in a live window: solving, undoing, hints, the solution, replays and switching rules.
#include <QAbstractButton>
#include <QAction>
#include <QLabel>
#include <QSettings>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QTextDocument>

#include "app/gui/tabs/learn/lesson_progress.h"
#include "app/gui/tabs/learn/worksheet.h"
#include "app/gui/ui/frame/window_frame.h"
#include "app/gui/window/main_window.h"
#include "app/gui/window/presenter_mode.h"
#include "app/gui/window/run_files.h"
#include "app/gui/window/session_switcher.h"
#include "app/model/clients/placed_clients.h"
#include "tests/support/temporary_settings.h"

namespace tst_exercises {

using namespace qs;
using namespace qs::window;
using namespace Qt::StringLiterals;
using Attempt = LessonPosition::Attempt;
using Stage = LessonPosition::Stage;

namespace {

constexpr int TimeoutMs = 60'000;

constexpr auto TwoCrashes = R"(ensemble zab replicas=3 seed=1
expect converged
task "crash two nodes"
  allow crash
  hint "first hint"
  hint "second hint"
  kill 1
  kill 2
goal role all down count=2
explain "explanation"
recap "summary"
term "Term" means "definition"
)";

constexpr auto PlaceVoters = R"(ensemble zab replicas=5 seed=1
sites East=1,2,3,4,5 West=none North=none
expect converged
task "place the voters"
  allow place
  sites East=1,2 West=3,4 North=5
goal tolerates site failure
explain "explanation"
)";

constexpr auto TwoValues =
    R"(scenario "Paxos without a rule"
question "Why adopt a value?"
ensemble paxos proposers=2 acceptors=3 learners=1 backoff=none retry=60s without=adopt-value
hold all<->all
task "get two values chosen"
  manual
  propose P1 tea
  wait 20ms
  deliver PREPARE P1->A1,A2
  wait 20ms
  deliver PROMISE A1,A2->P1
  wait 20ms
  deliver ACCEPT P1->A1,A2
  wait 20ms
  propose P2 coffee
  wait 20ms
  deliver PREPARE P2->A2,A3
  wait 20ms
  deliver PROMISE A2,A3->P2
  wait 20ms
  deliver ACCEPT P2->A2,A3
  wait 20ms
goal violation P-01
explain "explanation"
)";

constexpr auto QuestionThenExercise = R"(ensemble zab replicas=3 seed=1
expect converged
ask "Which?"
  right "right"
  wrong "wrong" because "feedback"
task "crash a node"
  kill 1
goal role all down count=1
explain "first explanation"
task "crash another node"
  kill 2
goal role all down count=2
explain "second explanation"
)";

/// A window in which the student's requests replace the session, as in the program.
class Student {
public:
    /// Opens an ensemble with the default settings if `text` is empty.
    explicit Student(const char* text, double speed = 10) : m_sessions(m_ui, optionsAt(speed)) {
        backend::SimulatorBackendOptions options = optionsAt(speed);
        if (*text != 0) {
            QS_CHECK(backend::writeScenario(file(), QString::fromUtf8(text)).ok());
            options = withScenario(options, {backend::readScenario(file()).value()});
        }
        m_sessions.start(options, LiveSession::StartMode::Immediately);
    }

    QString file() const { return m_directory.filePath(u"own.scenario"_s); }
    MainWindow& window() { return m_sessions.session().window(); }
    model::LiveStatus& live() { return window().context().live; }
    const model::TraceIndex& index() { return m_sessions.session().run().index; }
    const LessonPosition& position() { return window().lesson()->position(); }
    QString tab() { return window().frame().currentTab().name; }
    bool isAlive(std::uint8_t node) { return index().liveState().node(NodeId::fromByte(node)).isAlive; }

    template <class Widget>
    Widget& find(const char* name) {
        return *window().frame().currentView()->findChild<Widget*>(QLatin1String(name));
    }
    QString text(const char* name) { return find<QLabel>(name).text(); }
    void submit(const char* line) { window().context().sink.submit(command::parse(line).value()); }

    bool reaches(Attempt attempt) {
        return QTest::qWaitFor([&] { return position().attempt == attempt; }, TimeoutMs);
    }
    /// Submits the command, and waits until it has been counted.
    bool move(const char* line) {
        const std::size_t before = countMoves(position().moves);
        submit(line);
        return QTest::qWaitFor([&] { return countMoves(position().moves) > before; }, TimeoutMs);
    }
    /// Returns whether `action` has replaced the session.
    bool restartsBy(const std::function<void()>& action) {
        const QPointer<MainWindow> before = &window();
        action();
        return QTest::qWaitFor([&] { return before.isNull(); }, TimeoutMs);
    }
    bool restartsByButton(const char* name) {
        QAbstractButton& button = find<QAbstractButton>(name);
        return button.isVisibleTo(&window()) && restartsBy([&] { button.click(); });
    }
    bool switchesRule(Rule rule, bool isOn) {
        return restartsBy([&] { emit live().ruleSwitchRequested(rule, isOn); });
    }

private:
    static backend::SimulatorBackendOptions optionsAt(double speed) {
        backend::SimulatorBackendOptions out;
        out.clientPort = 0;
        out.speed = {.autoSlowMotion = false, .factor = speed};
        return out;
    }

    QTemporaryDir m_directory;
    UiSettings m_ui{u"en"_s};
    SessionSwitcher m_sessions;
};

}  // namespace

class TestExercises : public QObject {
    Q_OBJECT
    const test::TemporarySettings m_settings;

private slots:
    void init() { QSettings().clear(); }

    void placementNamesCriticalSite() {
        Student student(PlaceVoters);
        QVERIFY(student.reaches(Attempt::Open));
        QVERIFY(student.move("sites East=1,2,3 West=4 North=5"));
        QTRY_COMPARE_WITH_TIMEOUT(student.text("exerciseStatus"),
                                  u"Moves so far: 1. If East fails, it leaves 2 of 5 voters, which is not a quorum."_s,
                                  TimeoutMs);
    }

    void ownSolutionCompletesExercise() {
        Student student(TwoCrashes);
        QVERIFY(student.reaches(Attempt::Open));
        QCOMPARE(student.tab(), u"explore"_s);
        QVERIFY(student.text("exerciseGoal").contains(u"crash two nodes"));
        QVERIFY(!student.find<QWidget>("exerciseNext").isVisible());
        QVERIFY(student.find<QWidget>("exerciseSummary").isHidden());

        QVERIFY(student.move("kill 3"));
        QCOMPARE(tabs::completedPageCount(student.file()), 0);
        QVERIFY(student.move("kill 2"));
        QVERIFY(student.reaches(Attempt::Reached));
        QCOMPARE(student.text("exerciseDetails"), u"explanation"_s);
        QCOMPARE(student.text("exerciseSummary"), u"summary"_s);
        QCOMPARE(student.text("exerciseTerms"), u"Term: definition"_s);
        QCOMPARE(tabs::completedPageCount(student.file()), 1);

        QVERIFY(student.live().speedSetting().paused);
        student.window().findChild<QAction*>(u"transportPause"_s)->trigger();
        QTRY_VERIFY(student.position().stage == Stage::Finished);

        student.find<QAbstractButton>("exerciseNext").click();
        QCOMPARE(student.tab(), u"learn"_s);
        QVERIFY(student.find<QWidget>("lessonList").isVisibleTo(&student.window()));
    }

    void undoKeepsEarlierMovesAndHints() {
        Student student(TwoCrashes);
        QVERIFY(student.reaches(Attempt::Open));
        QVERIFY(!student.find<QWidget>("exerciseUndo").isEnabled());
        student.find<QAbstractButton>("exerciseHint").click();
        QVERIFY(student.text("exerciseDetails").endsWith(u"first hint"));
        QVERIFY(student.move("kill 1"));
        QVERIFY(student.move("restart 1"));

        QVERIFY(student.restartsBy([&] { student.window().findChild<QAction*>(u"undoMove"_s)->trigger(); }));
        QVERIFY(student.reaches(Attempt::Open));
        QCOMPARE(countMoves(student.position().moves), std::size_t{1});
        QTRY_VERIFY(student.isAlive(2) && !student.isAlive(1));
        student.find<QAbstractButton>("exerciseHint").click();
        QVERIFY(student.text("exerciseDetails").endsWith(u"second hint"));
        student.find<QAbstractButton>("exerciseHint").click();
        QVERIFY(student.text("exerciseDetails").endsWith(u"first hint"));
        student.find<QAbstractButton>("exerciseHint").click();

        QVERIFY(student.restartsByButton("exerciseStartOver"));
        QVERIFY(student.reaches(Attempt::Open));
        QVERIFY(student.position().moves.empty());
        QTRY_VERIFY(student.isAlive(1));
    }

    void staleReadEndsAfterItsResponseHasArrived() {
        QFile file(u":/scenarios/exercise_zab_stale_read.scenario"_s);
        QVERIFY(file.open(QIODevice::ReadOnly));
        Student student(file.readAll().constData());
        QVERIFY(student.reaches(Attempt::Open));
        QVERIFY(student.restartsByButton("exerciseSolution"));
        QTRY_VERIFY_WITH_TIMEOUT(student.position().stage == Stage::Explanation, TimeoutMs);

        const analysis::RequestTracker& requests = student.window().context().run.clients.requests;
        const auto hasStaleResult = [](const model::PlacedClient& client) {
            const bool hasResult = client.lastRequest && client.lastRequest->getResult && !client.hasResponseInFlight;
            return hasResult && client.lastRequest->getResult->unappliedWriteCount > 0;
        };
        QTRY_VERIFY(std::ranges::any_of(model::clientsAt(student.index().liveState(), requests), hasStaleResult));
    }

    void refusalNamesAllowedMoves() {
        Student student(TwoCrashes);
        QVERIFY(student.reaches(Attempt::Open));
        QSignalSpy notices(&student.live(), &model::LiveStatus::noticePosted);
        student.submit("cut 1<->2");
        QTRY_VERIFY(!notices.isEmpty());
        QVERIFY(notices.last().first().toString().endsWith(u"Allowed: crash or freeze nodes."));
        QVERIFY(student.position().moves.empty());
    }

    /// No virtual time passes between the two moves.
    void solutionNamesEachMoveAndCompletesNothing() {
        Student student(TwoCrashes, 1);
        QVERIFY(student.reaches(Attempt::Open));
        QVERIFY(student.move("kill 3"));
        QVERIFY(student.restartsByButton("exerciseSolution"));

        QStringList shown;
        connect(student.window().lesson(), &LessonState::changed, &student.window(),
                [&] { shown << student.text("exerciseStatus"); });
        QVERIFY(student.reaches(Attempt::Reached));
        QVERIFY2(shown.contains(u"Solution, move 1: crash node 1"), qPrintable(shown.join(u'\n')));
        QTRY_VERIFY(student.isAlive(3) && !student.isAlive(2));
        QCOMPARE(tabs::completedPageCount(student.file()), 0);
    }

    void presenterModeKeepsOnlyTheRulesOpen() {
        Student student("");
        student.window().frame().open(u"explore"_s);
        ui::PanelColumn& column = student.window().frame().panelColumn();
        const QStringList panels{u"rules"_s, u"events"_s};
        column.setOpenPanels(panels);

        student.window().presenterMode().setPresenting(true);
        QCOMPARE(column.openPanels(), QStringList{u"rules"_s});
        student.window().presenterMode().setPresenting(false);
        QCOMPARE(column.openPanels(), panels);
    }

    void basicRaftOffersNoWatch() {
        Student student("ensemble raft basic=on\nfire election 1\nexpect converged\n");
        student.window().frame().open(u"explore"_s);
        const auto* button =
            student.window().frame().panelColumn().panel(u"znodes"_s)->findChild<QWidget*>(u"addWatch"_s);
        QTRY_VERIFY(button->toolTip().startsWith(u"Basic Raft has no watches"));
        QVERIFY(!button->isEnabled());
    }

    void replayWithRuleOnMissesGoal() {
        Student student(TwoValues);
        QVERIFY(student.reaches(Attempt::Open));
        QVERIFY(student.live().speedSetting().manualDelivery);
        QVERIFY(student.text("exerciseRules").endsWith(u"is off"));

        for (const char* line : {"propose P1 tea", "deliver PREPARE P1->A2,A3", "deliver PROMISE A2,A3->P1",
                                 "deliver ACCEPT P1->A2,A3", "propose P2 coffee", "deliver PREPARE P2->A1,A2",
                                 "deliver PROMISE A1,A2->P2", "deliver ACCEPT P2->A1,A2"})
            QVERIFY2(student.move(line), line);
        QVERIFY(student.reaches(Attempt::Reached));

        QVERIFY(student.restartsByButton("exerciseReplay"));
        QVERIFY(student.reaches(Attempt::Missed));
        QVERIFY(student.index().settings().variant.isComplete());
        QCOMPARE(countMoves(student.position().moves), std::size_t{8});
        QVERIFY(student.text("exerciseRules").endsWith(u"is on"));
        QCOMPARE(student.window().windowTitle(), u"Why adopt a value? - Quorumscope"_s);
        QCOMPARE(student.text("exerciseDetails"), u"No invariant has been violated in this run."_s);
        QVERIFY(student.find<QWidget>("exerciseNext").isVisibleTo(&student.window()));

        QVERIFY(student.live().speedSetting().manualDelivery);
        QVERIFY(student.move("kill A1"));

        QVERIFY(student.restartsByButton("exerciseStartOver"));
        QVERIFY(student.index().settings().variant.isOff(Rule::PaxosAdoptValue));
    }

    void turningRuleOnReplaysMovesSoFar() {
        Student student(TwoValues);
        QVERIFY(student.reaches(Attempt::Open));
        QVERIFY(student.move("propose P1 tea"));
        auto* deliver = student.window().findChild<QAbstractButton*>(u"largeDeliver"_s);
        QTRY_VERIFY(deliver->isEnabled());
        deliver->click();
        QTRY_COMPARE(countMoves(student.position().moves), std::size_t{2});

        QVERIFY(student.switchesRule(Rule::PaxosAdoptValue, true));
        QVERIFY(student.reaches(Attempt::Missed));
        QVERIFY(student.index().settings().variant.isComplete());
        QCOMPARE(countMoves(student.position().moves), std::size_t{2});
    }

    void turningSafetyRuleOffOpensItsExercise() {
        Student student("");
        QVERIFY(student.switchesRule(Rule::ZabCommitQuorum, false));
        QVERIFY(student.window().lesson());
        QCOMPARE(student.window().lesson()->lesson().file, backend::exerciseFileOf(Rule::ZabCommitQuorum));
        QVERIFY(student.reaches(Attempt::Open));

        QVERIFY(student.switchesRule(Rule::ZabTruncate, false));
        QCOMPARE(student.window().lesson()->lesson().file, backend::exerciseFileOf(Rule::ZabTruncate));
        QVERIFY(student.index().settings().variant.isOff(Rule::ZabTruncate));
    }

    void turningRuleOnOutsideExerciseRestartsEnsemble() {
        Student student("ensemble zab replicas=5 without=commit-quorum,truncate\nwait 1s\n");
        QVERIFY(student.switchesRule(Rule::ZabCommitQuorum, true));
        QVERIFY(!student.window().lesson());
        QVERIFY(student.index().settings().variant == ProtocolVariant::without({Rule::ZabTruncate}));
        QCOMPARE(student.index().settings().membership.allMembers().size(), 5);
    }

    void questionKeepsAnswerAndLeadsToExercise() {
        Student student(QuestionThenExercise);
        QTRY_VERIFY(student.position().stage == Stage::Question);
        student.find<QAbstractButton>("lessonChoice2").click();
        QVERIFY(student.reaches(Attempt::Open));
        QVERIFY(student.restartsByButton("exerciseStartOver"));
        QVERIFY(student.reaches(Attempt::Open));
        QCOMPARE(student.tab(), u"learn"_s);

        QVERIFY(student.move("kill 3"));
        QTRY_VERIFY(student.position().stage == Stage::Explanation);
        QVERIFY(student.text("lessonWords").startsWith(u"feedback"));

        QVERIFY(student.restartsByButton("lessonNext"));
        QVERIFY(student.reaches(Attempt::Open));
        QCOMPARE(student.tab(), u"explore"_s);
        QTRY_VERIFY(student.isAlive(3) && !student.isAlive(1));

        QVERIFY(student.move("kill 3"));
        QTRY_VERIFY(student.position().stage == Stage::Explanation);
        student.find<QAbstractButton>("exerciseNext").click();
        QTRY_COMPARE(student.tab(), u"learn"_s);
    }

    void worksheetCoversPagesWithoutQuestion() {
        const scenario::Scenario lesson = scenario::parse(QuestionThenExercise, "own").value();
        QTextDocument worksheet;
        QVERIFY(tabs::buildWorksheet(lesson, worksheet).ok());
        QCOMPARE(worksheet.toPlainText().count(u"2. Exercise: crash another node"_s), 2);
    }
};

QTEST_MAIN(TestExercises)

}  // namespace tst_exercises

#include "tst_exercises.moc"
