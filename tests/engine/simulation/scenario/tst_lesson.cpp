// Tests lessons: their syntax, where they wait for the student, and how task completion is detected.
#include <QTest>

#include "engine/simulation/scenario/scenario_runner.h"
#include "tests/support/durations.h"

namespace tst_lesson {

using namespace qs;
using namespace qs::scenario;
using test::Time;
using Stage = LessonPosition::Stage;

namespace {

const std::string Preamble = "expect leader as L\nexpect role 1,2 following\n";
const std::string Question = "ask \"Q\"\n  right \"R\"\n  wrong \"W\" because \"B\"\n";

std::string taskOf(const std::string& commands) {
    return Preamble + Question + "task \"T\"\n" + commands + "expect leader\nexplain \"E\"\nverify\n";
}

QString parseError(const std::string& text) {
    const auto parsed = parse(text, "f");
    return parsed ? QString() : QString::fromStdString(parsed.error().message());
}

ScenarioRunner startLesson(const std::string& text, std::size_t page = 1) {
    const auto parsed = parse(text, "f");
    if (!parsed) qFatal("%s", parsed.error().message().c_str());
    ScenarioRunner runner(*parsed);
    runner.startLesson(page);
    return runner;
}

/// Executes a command the way the GUI does.
void execute(ScenarioRunner& runner, const std::string& text) {
    const auto command = command::parse(text);
    const command::Command resolved = resolveSelectors(*command, runner.simulator());
    const auto response = runner.simulator().execute(*command, trace::CommandSource::User);
    if (!response) qFatal("%s", response.error().message().c_str());
    runner.collectTrace();
    runner.onUserCommand(resolved);
}

bool isUnplanned(const ScenarioRunner& runner, const std::string& text) {
    return runner.isUnplanned(resolveSelectors(command::parse(text).value(), runner.simulator()));
}

ScenarioRunner startTask(const std::string& commands) {
    ScenarioRunner runner = startLesson(taskOf(commands));
    runner.continueLesson();
    runner.step();
    return runner;
}

}  // namespace

class TestLesson : public QObject {
    Q_OBJECT
private slots:
    void reportsSyntaxErrors_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("problem");
        const auto add = [](const char* name, const std::string& text, const char* problem) {
            QTest::newRow(name) << QString::fromStdString(text) << problem;
        };
        const std::string end = "expect leader\nexplain \"E\"\n";
        add("no right choice", "ask \"Q\"\n  wrong \"A\" because \"B\"\n  wrong \"C\" because \"D\"\n" + end,
            "f:1:1: expected 2 to 4 choices indented below the question, exactly one of them `right`");
        add("one choice", "ask \"Q\"\n  right \"A\"\n" + end,
            "f:1:1: expected 2 to 4 choices indented below the question, exactly one of them `right`");
        add("no reason", "ask \"Q\"\n  right \"A\"\n  wrong \"B\"\n" + end,
            "f:3:12: expected `because` and an explanation, found the end of the line");
        add("an empty reason", "ask \"Q\"\n  right \"A\"\n  wrong \"B\" because \"\"\n" + end,
            "f:3:21: expected a reason in quotes, found an empty string");
        add("another line below a question", "ask \"Q\"\n  kill 1\n",
            "f:2:3: expected a choice: right TEXT, or wrong "
            "TEXT because TEXT, found \"kill\"");
        add("choice without indentation", "ask \"Q\"\nright \"A\"\n", "f:2:1: indent a choice below its `ask`");
        add("hint after a command", "task \"T\"\n  kill 1\n  hint \"H\"\n", "f:3:3: indent this line directly below");
        add("forbidden solution", "task \"T\"\n  allow crash\n  cut 3<->all\ngoal leader not 3\nexplain \"E\"\n",
            "f:3:1: the student may not make this move; its task needs `allow cut`");
        add("no explanation", Question + "expect leader\n", "f:1:1: this page has no `explain`");
        add("two questions", Question + Question + end, "f:4:1: the previous page has no `explain`");
        add("no question", end, "f:2:1: `explain` must follow an `ask`");
        add("task before its question", "task \"T\"\n  kill 1\n" + Question + end,
            "f:1:1: a `task` without an `ask` needs a `goal` after its block");
        add("two tasks", Question + "task \"T\"\n  kill 1\ntask \"T\"\n  kill 2\n" + end,
            "f:6:1: a page can have only one `task`");
        add("task without a command", Question + "task \"T\"\n" + end,
            "f:4:1: expected the task's commands, indented below it");
        add("invalid command", Question + "task \"T\"\n  kil 1\n" + end, "f:5:3: ");
        add("term without a definition", "term \"Quorum\"\n", "f:1:14: expected `means` and a definition");
        add("two recaps", "recap \"A\"\nrecap \"B\"\n", "f:2:1: a lesson can have only one `recap`");
        add("unknown diagram", Question + "expect leader\nexplain \"E\" with logs\n", "f:5:18: expected quorums");
        add("branches", Question + end + "branch \"B\"\n  kill 1\n",
            "f:1:1: if a lesson has branches, its pages must be in the first one");
    }
    void reportsSyntaxErrors() {
        QFETCH(QString, text);
        QFETCH(QString, problem);
        const QString found = parseError(text.toStdString());
        QVERIFY2(found.startsWith(problem), qPrintable(found));
        QVERIFY2(!problem.isEmpty(), qPrintable(found));
    }

    void plainRunAnswersAndPerformsTask() {
        const auto parsed = parse(taskOf("  kill 3\n"), "f");
        const ScenarioOutcome outcome = run(*parsed);
        QVERIFY2(outcome.exitCode == 0, outcome.transcript.c_str());
        for (const char* line : {"question: Q", "answer: R", "task: T", "explanation: E"})
            QVERIFY2(outcome.transcript.contains(line), line);
    }

    void recapSurvivesFormatting() {
        const auto parsed = parse(Question + "expect leader\nexplain \"E\" with quorums\n" +
                                      "recap \"S\"\nterm \"Quorum\" means \"A majority.\"\nsource \"A paper\"\n",
                                  "f");
        const auto again = parse(format(parsed.value()), "f");
        QVERIFY(again->recap == (LessonRecap{{"S"}, {{{"Quorum"}, {"A majority."}}}, {"A paper"}}));
        QVERIFY(lessonPages(*again).front().showsQuorums);
    }

    void onlyMovesOfTheTaskArePlanned_data() {
        QTest::addColumn<QString>("task");
        QTest::addColumn<QString>("move");
        QTest::addColumn<bool>("isPlanned");
        const char* write = "  client amy at 1\n  client amy: create /hello \"a\"\n";
        QTest::newRow("client at the task's node") << write << "client eve at 1" << true;
        QTest::newRow("client at another node") << write << "client eve at 2" << false;
        QTest::newRow("the task's client at another node") << write << "client amy at 2" << false;
        QTest::newRow("client for a crash") << "  kill 3\n"
                                            << "client eve at 3" << false;
        QTest::newRow("one link of a partition") << "  cut 1<->all\n"
                                                 << "cut 1<->2" << true;
        QTest::newRow("another link") << "  cut 1<->all\n"
                                      << "cut 2<->3" << false;
        QTest::newRow("a delay") << "  kill 3\n"
                                 << "delay 1->2 1s" << false;
        QTest::newRow("any node") << "  kill any\n"
                                  << "kill 2" << true;
        QTest::newRow("two nodes for any") << "  kill any\n"
                                           << "kill 1,2" << false;
    }
    void onlyMovesOfTheTaskArePlanned() {
        QFETCH(QString, task);
        QFETCH(QString, move);
        QFETCH(bool, isPlanned);
        QCOMPARE(!isUnplanned(startTask(task.toStdString()), move.toStdString()), isPlanned);
    }

    /// The lesson has cut the link 1<->2 and crashed node 3 before the task.
    void moveIsJudgedByItsEffect_data() {
        QTest::addColumn<QString>("task");
        QTest::addColumn<QString>("move");
        QTest::addColumn<bool>("isPlanned");
        const auto add = [](const char* task, const char* move, bool isPlanned) {
            QTest::addRow("%s for %s", move, task) << task << move << isPlanned;
        };
        add("restart 3", "restart all", true);
        add("kill 1", "kill 1,3", true);
        add("kill 1", "stop 1", true);
        add("kill 1", "kill all", false);
        add("cut 1<->3", "cut 1<->all", true);
        add("cut 1<->3", "cut 3<->all", false);
        add("heal 1<->2", "heal all", true);
        add("heal 1->2", "heal all", false);
        add("heal all", "heal all", true);
    }
    void moveIsJudgedByItsEffect() {
        QFETCH(QString, task);
        QFETCH(QString, move);
        QFETCH(bool, isPlanned);
        ScenarioRunner runner = startLesson(Preamble + "cut 1<->2\nkill 3\n" + Question + "task \"T\"\n  " +
                                            task.toStdString() + "\nwait 1s\nexplain \"E\"\n");
        runner.continueLesson();
        runner.step();
        QCOMPARE(!isUnplanned(runner, move.toStdString()), isPlanned);
    }

    void moveOfTheTaskSkipsTheQuestion() {
        ScenarioRunner runner = startLesson(taskOf("  kill 3\n"));
        for (const char* other : {"kill 1", "restart 3", "client eve at 3"}) {
            runner.skipQuestionFor(command::parse(other).value());
            QVERIFY2(runner.lessonPosition().stage == Stage::Question, other);
        }

        runner.skipQuestionFor(command::parse("kill leader").value());
        QVERIFY(runner.lessonPosition().stage == Stage::Task);
        QVERIFY(runner.simulator().isAlive(NodeId{3}));
    }

    void clientOfTheTaskMayOnlyWrite() {
        ScenarioRunner runner = startTask("  client amy at 1\n  client amy: create /hello \"a\"\n");
        execute(runner, "client amy at 1");
        QVERIFY(isUnplanned(runner, "client amy: get /hello"));
        QVERIFY(!isUnplanned(runner, "client amy: create /hello \"z\""));

        runner.completeTaskForStudent();  // It must not start the client again.
        QVERIFY(!runner.failure());
    }

    void waitsForStudent() {
        ScenarioRunner runner = startLesson(taskOf("  kill L\n"));
        const VirtualTime askedAt = runner.simulator().now();
        QVERIFY(runner.lessonPosition().stage == Stage::Question);

        runner.runUntil(askedAt + Time(5s));
        QVERIFY(runner.simulator().now() == askedAt);

        runner.continueLesson();
        runner.runUntil(askedAt + Time(5s));
        QVERIFY(runner.lessonPosition().stage == Stage::Task);
        QVERIFY(runner.lessonPosition().taskCommands == std::vector<std::string>{"kill 3"});

        runner.continueLesson();  // a second click on Next does nothing here
        QVERIFY(runner.lessonPosition().stage == Stage::Task);
        QVERIFY(runner.simulator().now() == askedAt);

        runner.completeTaskForStudent();
        QVERIFY(!runner.simulator().isAlive(NodeId{3}));

        runner.runUntil(askedAt + Time(5s));
        QVERIFY(runner.lessonPosition().stage == Stage::Explanation);

        runner.continueLesson();
        QVERIFY(runner.lessonPosition().stage == Stage::Finished);
        QVERIFY(runner.finished());
    }

    void detectsEquivalentCommandsAsTaskCompletion_data() {
        QTest::addColumn<QString>("task");
        QTest::addColumn<QString>("given");
        QTest::addColumn<bool>("done");
        const auto add = [](const char* name, const char* task, const char* given, bool done) {
            QTest::newRow(name) << task << given << done;
        };
        add("by role", "  kill L\n", "kill leader", true);
        add("poweroff counts as a crash", "  kill 1\n", "poweroff 1", true);
        add("another node", "  kill 1\n", "kill 2", false);
        add("partition link by link", "  cut 1<->all\n", "cut 1<->2|cut 1<->3", true);
        add("one-way partition", "  cut 1<->all\n", "cut 1->all", false);
        add("frozen", "  freeze 1\n", "freeze 1", true);
        add("different client name", "  client amy at 1\n  client amy: create /hello \"a\"\n",
            "client eve at 1|client eve: create /hello \"z\"", true);
        add("write on another node", "  client amy at 1\n  client amy: create /hello \"a\"\n",
            "client eve at 2|client eve: create /hello \"z\"", false);
        add("client that may use another node", "  client amy at 1\n  client amy: create /hello \"a\"\n",
            "client eve at 1,2|client eve: create /hello \"z\"", false);
        add("another path", "  client amy at 1\n  client amy: create /hello \"a\"\n",
            "client eve at 1|client eve: create /other \"z\"", false);
        add("read instead of write", "  client amy at 1\n  client amy: create /hello \"a\"\n",
            "client eve at 1|client eve: get /hello", false);
        add("a delay", "  delay 3->1 1s\n", "delay 3->1 1s", true);
        add("poweroff of the leader", "  poweroff leader\n", "poweroff leader", true);
        add("any follower", "  kill any followers\n", "kill 2", true);
    }
    void detectsEquivalentCommandsAsTaskCompletion() {
        QFETCH(QString, task);
        QFETCH(QString, given);
        QFETCH(bool, done);
        ScenarioRunner runner = startLesson(taskOf(task.toStdString()));
        runner.continueLesson();
        runner.step();
        QVERIFY(runner.lessonPosition().stage == Stage::Task);

        for (const QString& command : given.split('|'))
            execute(runner, command.toStdString());
        QCOMPARE(runner.lessonPosition().stage == Stage::Playing, done);
    }

    void resolvesLockHolderToClientName() {
        ScenarioRunner runner = startLesson("expect leader\nrecipe lock /l\nwait 2s\n" + Question +
                                            "task \"T\"\n  kill holder\nexpect leader\nexplain \"E\"\n");
        const std::string holder = runner.simulator().lockHolder();
        QVERIFY(!holder.empty());

        runner.continueLesson();
        runner.step();
        QVERIFY(runner.lessonPosition().taskCommands == std::vector<std::string>{"kill client " + holder});

        execute(runner, "kill client " + holder);
        QVERIFY(runner.lessonPosition().stage == Stage::Playing);
    }

    void doTaskPerformsOnlyRemainingCommands() {
        ScenarioRunner runner = startLesson("ensemble zab replicas=5\n" + taskOf("  kill 1\n  kill 2,3\n"));
        runner.continueLesson();
        runner.step();
        execute(runner, "kill 1");
        QVERIFY(runner.lessonPosition().taskCommands == std::vector<std::string>{"kill 2,3"});

        execute(runner, "kill 3");
        QVERIFY(runner.lessonPosition().taskCommands == std::vector<std::string>{"kill 2"});

        runner.completeTaskForStudent();
        QVERIFY(runner.lessonPosition().stage == Stage::Playing);
        QVERIFY(!runner.simulator().isAlive(NodeId{2}));
    }

    void everyMoveOutsideTheTaskIsUnplanned() {
        ScenarioRunner runner = startLesson(taskOf("  kill 3\n"));
        QVERIFY(isUnplanned(runner, "kill 3"));

        runner.continueLesson();
        runner.step();
        QVERIFY(isUnplanned(runner, "kill 1"));
        QVERIFY(!isUnplanned(runner, "kill 3"));

        execute(runner, "kill 3");
        QVERIFY(isUnplanned(runner, "restart 3"));

        runner.runUntil(Time(60s));
        QVERIFY(runner.lessonPosition().stage == Stage::Explanation);
        QVERIFY(isUnplanned(runner, "client eve at 1"));

        runner.continueLesson();
        QVERIFY(!isUnplanned(runner, "kill 1"));
    }

    /// A stored command that does not fit the task is skipped, and the lesson's own solution takes its place.
    void earlierTaskKeepsTheStudentsChoice() {
        const std::string lesson = taskOf("  kill any followers\n") + Question + "expect leader\nexplain \"F\"\n";
        const auto deadNodesAfter = [&lesson](const std::string& command) {
            ScenarioRunner runner(parse(lesson, "f").value());
            runner.startLesson(2, {{1, {command}}});

            std::string out;
            for (const NodeId node : {NodeId{1}, NodeId{2}, NodeId{3}})
                if (!runner.simulator().isAlive(node)) out += toString(node);
            return out;
        };
        QCOMPARE(deadNodesAfter("kill 1"), "1");
        QCOMPARE(deadNodesAfter("kill 2"), "2");
        QCOMPARE(deadNodesAfter("kill 3"), deadNodesAfter("no command"));
        QCOMPARE(deadNodesAfter("kill 3").size(), 1UZ);
    }

    void limitsTheStepsBeforeAQuestion() {
        const std::string page = Question + "expect leader\nexplain \"E\"\n";
        const std::string limit = "the run exceeds the limit of 1000000 trace records for the steps before a question";
        const ScenarioRunner first = startLesson("wait 36000s\n" + page);
        QVERIFY(first.lessonPosition().stage == Stage::Failed);
        QCOMPARE(first.failure()->message(), "f:1: " + limit);

        ScenarioRunner second = startLesson(page + "wait 36000s\n" + page);
        second.continueLesson();
        second.runUntil(Time(10s));
        second.continueLesson();
        QVERIFY(second.lessonPosition().stage == Stage::Failed);
        QCOMPARE(second.failure()->message(), "f:6: " + limit);
    }

    void limitAtLastExplanationOfGoalStaysOnItsPage() {
        ScenarioRunner runner = startLesson(Preamble + "task \"T\"\n  kill 1\ngoal role 1 down\nexplain \"E\"\n");
        execute(runner, "kill 1");
        QVERIFY(runner.lessonPosition().stage == Stage::Explanation);

        runner.setTraceLimit(0, "for a lesson");
        execute(runner, "kill 2");
        QVERIFY(runner.lessonPosition().stage == Stage::Failed);
        QCOMPARE(runner.lessonPosition().pageNumber, 1UZ);
    }

    void startsAtAnyPage() {
        const std::string two = taskOf("  kill 1\n") + "restart 1\n" + Question + "expect leader\nexplain \"F\"\n";
        const ScenarioRunner runner = startLesson(two, 2);
        QVERIFY(runner.lessonPosition() == (LessonPosition{2, Stage::Question}));
        QVERIFY(runner.simulator().isAlive(NodeId{1}));
    }
};

QTEST_GUILESS_MAIN(TestLesson)

}  // namespace tst_lesson

#include "tst_lesson.moc"
