// Tests tasks with a goal in a live window: solving, undoing, hints, the solution, replays and switching rules.
#include <QAbstractButton>
#include <QAction>
#include <QLabel>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QTextDocument>

#include "app/gui/tabs/learn/lesson_progress.h"
#include "app/gui/tabs/learn/worksheet.h"
#include "app/gui/window/run_files.h"
#include "app/model/clients/placed_clients.h"
#include "tests/support/windows.h"

namespace tst_exercises {

using namespace qs;
using namespace qs::window;
using namespace Qt::StringLiterals;
using Attempt = LessonPosition::Attempt;
using Stage = LessonPosition::Stage;

namespace {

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

/// A live window with the student's own scenario file.
class Student : public test::LiveWindow {
public:
    /// Opens an ensemble with the default settings if `text` is empty.
    explicit Student(const char* text, double speed = 10) : LiveWindow({.pace = Pace::Fixed, .factor = speed}) {
        if (*text != 0) {
            QS_CHECK(backend::writeScenario(file(), QString::fromUtf8(text)).ok());
            options = withScenario(options, {backend::readScenario(file()).value()});
        }
        start();
    }

    QString file() const { return m_directory.filePath(u"own.scenario"_s); }
    const LessonPosition& position() { return window().lesson()->position(); }
    QString tab() { return frame().currentTab().name; }
    bool isAlive(int node) { return index().liveState().node(test::nodeId(node)).isAlive; }

    /// Returns a widget of the current tab. Other tabs have widgets with the same names.
    template <class Widget = QWidget>
    Widget& inTab(const char* name) {
        return test::child<Widget>(*frame().currentView(), name);
    }
    QString text(const char* name) { return inTab<QLabel>(name).text(); }
    void clickInTab(const char* name) { inTab<QAbstractButton>(name).click(); }

    bool reaches(Attempt attempt) {
        return test::eventually([&] { return position().attempt == attempt; });
    }
    /// Submits the command, and waits until it has been counted.
    bool move(const char* line) {
        const std::size_t before = countMoves(position().moves);
        submit(line);
        return test::eventually([&] { return countMoves(position().moves) > before; });
    }
    bool restartsByButton(const char* name) {
        return inTab(name).isVisibleTo(&window()) && isReplacedBy([&] { clickInTab(name); });
    }
    bool switchesRule(Rule rule, bool isOn) {
        return isReplacedBy([&] { emit live().ruleSwitchRequested(rule, isOn); });
    }

private:
    QTemporaryDir m_directory;
};

}  // namespace

class TestExercises : public QObject {
    Q_OBJECT
private slots:
    void placementNamesCriticalSite() {
        Student student(PlaceVoters);
        QVERIFY(student.reaches(Attempt::Open));
        QVERIFY(student.move("sites East=1,2,3 West=4 North=5"));
        EVENTUALLY_COMPARE(student.text("exerciseStatus"),
                           u"Moves so far: 1. If East fails, it leaves 2 of 5 voters, which is not a quorum."_s);
    }

    void ownSolutionCompletesExercise() {
        Student student(TwoCrashes);
        QVERIFY(student.reaches(Attempt::Open));
        QCOMPARE(student.tab(), u"explore"_s);
        QVERIFY(student.text("exerciseGoal").contains(u"crash two nodes"));
        QVERIFY(!student.inTab("exerciseNext").isVisible());
        QVERIFY(student.inTab("exerciseSummary").isHidden());

        QVERIFY(student.move("kill 3"));
        QCOMPARE(tabs::completedPageCount(student.file()), 0);
        QVERIFY(student.move("kill 2"));
        QVERIFY(student.reaches(Attempt::Reached));
        QCOMPARE(student.text("exerciseDetails"), u"explanation"_s);
        QCOMPARE(student.text("exerciseSummary"), u"summary"_s);
        QCOMPARE(student.text("exerciseTerms"), u"Term: definition"_s);
        QCOMPARE(tabs::completedPageCount(student.file()), 1);

        QVERIFY(student.live().speedSetting().paused);
        student.trigger("transportPause");
        EVENTUALLY_VERIFY(student.position().stage == Stage::Finished);

        student.clickInTab("exerciseNext");
        QCOMPARE(student.tab(), u"learn"_s);
        QVERIFY(student.inTab("lessonList").isVisibleTo(&student.window()));
    }

    void undoKeepsEarlierMovesAndHints() {
        Student student(TwoCrashes);
        QVERIFY(student.reaches(Attempt::Open));
        QVERIFY(!student.inTab("exerciseUndo").isEnabled());

        student.clickInTab("exerciseHint");
        QVERIFY(student.text("exerciseDetails").endsWith(u"first hint"));
        QVERIFY(student.move("kill 1"));
        QVERIFY(student.move("restart 1"));

        QVERIFY(student.isReplacedBy([&] { student.trigger("undoMove"); }));
        QVERIFY(student.reaches(Attempt::Open));
        QCOMPARE(countMoves(student.position().moves), 1UZ);
        EVENTUALLY_VERIFY(student.isAlive(2) && !student.isAlive(1));

        student.clickInTab("exerciseHint");
        QVERIFY(student.text("exerciseDetails").endsWith(u"second hint"));
        student.clickInTab("exerciseHint");
        QVERIFY(student.text("exerciseDetails").endsWith(u"first hint"));
        student.clickInTab("exerciseHint");

        QVERIFY(student.restartsByButton("exerciseStartOver"));
        QVERIFY(student.reaches(Attempt::Open));
        QVERIFY(student.position().moves.empty());
        EVENTUALLY_VERIFY(student.isAlive(1));
    }

    void staleReadEndsAfterItsResponseHasArrived() {
        QFile file(u":/scenarios/exercise_zab_stale_read.scenario"_s);
        QVERIFY(file.open(QIODevice::ReadOnly));
        Student student(file.readAll().constData());
        QVERIFY(student.reaches(Attempt::Open));
        QVERIFY(student.restartsByButton("exerciseSolution"));
        EVENTUALLY_VERIFY(student.position().stage == Stage::Explanation);

        const analysis::RequestTracker& requests = student.run().clients.requests;
        const auto hasStaleResult = [](const model::PlacedClient& client) {
            const bool hasResult = client.lastRequest && client.lastRequest->getResult && !client.hasResponseInFlight;
            return hasResult && client.lastRequest->getResult->unappliedWriteCount > 0;
        };
        EVENTUALLY_VERIFY(std::ranges::any_of(model::clientsAt(student.index().liveState(), requests), hasStaleResult));
    }

    void refusalNamesAllowedMoves() {
        Student student(TwoCrashes);
        QVERIFY(student.reaches(Attempt::Open));
        QSignalSpy notices(&student.live(), &model::LiveStatus::noticePosted);
        student.submit("cut 1<->2");
        EVENTUALLY_VERIFY(!notices.isEmpty());
        QVERIFY(notices.last().first().toString().endsWith(u"Allowed: crash, freeze or restart nodes."));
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
        EVENTUALLY_VERIFY(student.isAlive(3) && !student.isAlive(2));
        QCOMPARE(tabs::completedPageCount(student.file()), 0);
    }

    void presenterModeKeepsOnlyTheRulesOpen() {
        Student student("");
        student.openTab("explore");
        ui::PanelColumn& column = student.panels();
        for (const QString& panel : {u"rules"_s, u"events"_s}) {
            column.open(panel);
            student.setPresenting(true);
            QCOMPARE(column.openPanel(), panel == u"rules" ? panel : QString());

            student.setPresenting(false);
            QCOMPARE(column.openPanel(), panel);
        }
    }

    void basicRaftOffersNoWatch() {
        Student student("ensemble raft basic=on\nfire election 1\nexpect converged\n");
        student.openTab("explore");
        const auto& button = test::child(*student.panels().panel(u"znodes"_s), "addWatch");
        EVENTUALLY_VERIFY(button.toolTip().startsWith(u"Basic Raft has no watches"));
        QVERIFY(!button.isEnabled());
    }

    void replayWithRuleOnMissesGoal() {
        Student student(TwoValues);
        QVERIFY(student.reaches(Attempt::Open));
        QVERIFY(student.live().speedSetting().manualDelivery);
        QVERIFY(student.text("exerciseRules").endsWith(u"is off."));

        for (const char* line : {"propose P1 tea", "deliver PREPARE P1->A2,A3", "deliver PROMISE A2,A3->P1",
                                 "deliver ACCEPT P1->A2,A3", "propose P2 coffee", "deliver PREPARE P2->A1,A2",
                                 "deliver PROMISE A1,A2->P2", "deliver ACCEPT P2->A1,A2"})
            QVERIFY2(student.move(line), line);
        QVERIFY(student.reaches(Attempt::Reached));

        QVERIFY(student.restartsByButton("exerciseReplay"));
        QVERIFY(student.reaches(Attempt::Missed));
        QVERIFY(student.index().settings().variant.isComplete());
        QCOMPARE(countMoves(student.position().moves), 8UZ);
        QVERIFY(student.text("exerciseRules").endsWith(u"is on."));
        QCOMPARE(student.window().windowTitle(), u"Why adopt a value? - Quorumscope"_s);
        QCOMPARE(student.text("exerciseDetails"), u"No invariant has been violated in this run."_s);
        QVERIFY(student.inTab("exerciseNext").isVisibleTo(&student.window()));

        QVERIFY(student.live().speedSetting().manualDelivery);
        QVERIFY(student.move("kill A1"));

        QVERIFY(student.restartsByButton("exerciseStartOver"));
        QVERIFY(student.index().settings().variant.isOff(Rule::PaxosAdoptValue));
    }

    void turningRuleOnReplaysMovesSoFar() {
        Student student(TwoValues);
        QVERIFY(student.reaches(Attempt::Open));
        QVERIFY(student.move("propose P1 tea"));

        auto& deliver = student.child<QAbstractButton>("largeDeliver");
        EVENTUALLY_VERIFY(deliver.isEnabled());
        deliver.click();
        EVENTUALLY_COMPARE(countMoves(student.position().moves), 2UZ);

        QVERIFY(student.switchesRule(Rule::PaxosAdoptValue, true));
        QVERIFY(student.reaches(Attempt::Missed));
        QVERIFY(student.index().settings().variant.isComplete());
        QCOMPARE(countMoves(student.position().moves), 2UZ);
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
        EVENTUALLY_VERIFY(student.position().stage == Stage::Question);
        student.clickInTab("lessonChoice2");
        QVERIFY(student.reaches(Attempt::Open));
        QVERIFY(student.restartsByButton("exerciseStartOver"));
        QVERIFY(student.reaches(Attempt::Open));
        QCOMPARE(student.tab(), u"learn"_s);

        QVERIFY(student.move("kill 3"));
        EVENTUALLY_VERIFY(student.position().stage == Stage::Explanation);
        QVERIFY(student.text("lessonWords").startsWith(u"feedback"));

        QVERIFY(student.restartsByButton("lessonNext"));
        QVERIFY(student.reaches(Attempt::Open));
        QCOMPARE(student.tab(), u"explore"_s);
        EVENTUALLY_VERIFY(student.isAlive(3) && !student.isAlive(1));

        QVERIFY(student.move("kill 3"));
        EVENTUALLY_VERIFY(student.position().stage == Stage::Explanation);
        student.clickInTab("exerciseNext");
        EVENTUALLY_COMPARE(student.tab(), u"learn"_s);
    }

    void worksheetCoversPagesWithoutQuestion() {
        const test::TemporarySettings settings;
        const scenario::Scenario lesson = scenario::parse(QuestionThenExercise, "own").value();
        QTextDocument worksheet;
        QVERIFY(tabs::buildWorksheet(lesson, worksheet).ok());
        QCOMPARE(worksheet.toPlainText().count(u"2. Exercise: crash another node"_s), 2);
    }
};

QTEST_MAIN(TestExercises)

}  // namespace tst_exercises

#include "tst_exercises.moc"
