// Tests the built-in exercises, and the table of rules. The directory "solutions" has the steps of a second solution
// for each exercise.
#include <QDir>
#include <QTest>

#include "engine/base/format.h"
#include "engine/base/rng.h"
#include "engine/simulation/scenario/ensemble_line.h"
#include "engine/simulation/scenario/scenario_runner.h"
#include "engine/trace/text/describe.h"
#include "tests/support/durations.h"
#include "tests/support/simulated_ensemble.h"

using namespace qs;
using scenario::Scenario;
using scenario::ScenarioRunner;
using test::Time;
using Attempt = LessonPosition::Attempt;
using Stage = LessonPosition::Stage;

namespace {

const QString Source = QStringLiteral(QS_SOURCE_DIR);

std::string readText(const QString& path) {
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) qFatal("cannot read %s", qPrintable(path));
    return file.readAll().toStdString();
}

Scenario parsed(const std::string& text) {
    auto out = scenario::parse(text, "test");
    if (!out) qFatal("%s", out.error().message().c_str());
    return std::move(out).value();
}

QFileInfoList scenarioFiles(const QString& directory, const QString& pattern = QStringLiteral("*")) {
    return QDir(Source + directory).entryInfoList({pattern + ".scenario"}, QDir::Files, QDir::Name);
}

QFileInfoList exerciseFiles() {
    return scenarioFiles("/resources/scenarios", "exercise_*");
}

std::vector<Rule> allRules() {
    std::vector<Rule> out;
    while (toString(static_cast<Rule>(out.size())) != "?")
        out.push_back(static_cast<Rule>(out.size()));
    return out;
}

/// Returns the exercise with the steps of its second solution in place of the first.
Scenario withSecondSolution(Scenario exercise, const QString& name) {
    const std::string text = readText(Source + "/tests/scenarios/solutions/" + name + ".steps");
    Scenario second = parsed(scenario::formatEnsembleLine(exercise.config) + "\n" + text);
    for (scenario::ScenarioStep& step : second.steps.detach())
        ++step.nestingDepth;

    auto& steps = exercise.steps.detach();
    const auto task =
        std::ranges::find_if(steps, [](auto& step) { return isOneOf<scenario::AssignTask>(step.action); });
    const auto count = std::ssize(scenario::solutionOf({task, steps.end()}));
    steps.insert(steps.erase(task + 1, task + 1 + count), second.steps.begin(), second.steps.end());
    return exercise;
}

ScenarioRunner startExercise(const Scenario& exercise) {
    ScenarioRunner runner(exercise, ScenarioRunner::TranscriptMode::Narration);
    runner.startLesson(1);
    return runner;
}

/// Plays the solution as Show solution does, and returns its moves.
std::vector<LessonMove> movesOfSolution(const Scenario& exercise) {
    ScenarioRunner runner = startExercise(exercise);
    runner.completeTaskForStudent();
    runner.run();
    if (runner.failure()) qFatal("%s", runner.failure()->message().c_str());
    return runner.lessonPosition().moves;
}

std::set<std::string> violatedChecks(const ScenarioRunner& runner) {
    std::set<std::string> out;
    for (const trace::CheckerStatus& check : runner.checkers().statuses())
        if (check.violationCount > 0) out.emplace(check.id);
    return out;
}

std::vector<std::string> commandsOf(const std::vector<LessonMove>& moves) {
    std::vector<std::string> out;
    for (const LessonMove& move : moves)
        if (move.isCounted) out.push_back(move.command);
    return out;
}

/// Returns a command that a student could click in an ensemble of these nodes. It may well be rejected.
std::string randomCommand(Protocol protocol, const std::vector<NodeId>& nodes, Rng& rng) {
    const NodeId a = nodes[rng.uniformBelow(nodes.size())];
    const NodeId b = nodes[rng.uniformBelow(nodes.size())];
    const std::uint64_t n = rng.uniformBelow(3);
    const std::vector<std::string> faults{fmt::format("kill {}", a),
                                          fmt::format("poweroff {}", a),
                                          fmt::format("restart {}", a),
                                          "restart all",
                                          fmt::format("cut {}<->{}", a, b),
                                          fmt::format("cut {}<->all", a),
                                          fmt::format("hold {}->{}", a, b),
                                          fmt::format("drop {}->{}", a, b),
                                          fmt::format("fire election {}", a),
                                          fmt::format("freeze {}", a),
                                          "thaw all",
                                          "heal all",
                                          "heal all"};
    if (rng.withProbability(1, 2)) return faults[rng.uniformBelow(faults.size())];
    if (traitsOf(protocol).hasRoles) return fmt::format("propose {} v{}", a, n);

    const std::vector<std::string> requests{fmt::format("client c{} at {}", a, a),
                                            fmt::format("client c{}: create /z{} {}", a, n, b),
                                            fmt::format("client c{}: create -e -s /z{}/e {}", a, n, b),
                                            fmt::format("client c{}: set /z{} {}", a, n, b),
                                            fmt::format("client c{}: delete /z{}", a, n),
                                            fmt::format("client c{}: get -w /z{}", a, n)};
    return requests[rng.uniformBelow(requests.size())];
}

}  // namespace

class TestExerciseFiles : public QObject {
    Q_OBJECT
    static void rows() {
        QTest::addColumn<QString>("file");
        for (const QFileInfo& file : exerciseFiles())
            QTest::newRow(qPrintable(file.completeBaseName())) << file.filePath();
    }
    /// Returns the exercise of the current row with each of its solutions.
    static std::vector<Scenario> bothSolutions() {
        QFETCH(const QString, file);
        const Scenario exercise = parsed(readText(file));
        return {exercise, withSecondSolution(exercise, QFileInfo(file).completeBaseName())};
    }

private slots:
    void acceptsTwoSolutions_data() { rows(); }
    void acceptsTwoSolutions() {
        const std::vector<Scenario> both = bothSolutions();
        const std::vector<MoveKind> allowed = scenario::lessonPages(both[0]).front().goalOptions->allowedMoves;
        QVERIFY(commandsOf(movesOfSolution(both[0])) != commandsOf(movesOfSolution(both[1])));

        for (const Scenario& solved : both) {
            const std::vector<LessonMove> moves = movesOfSolution(solved);
            for (const std::string& text : commandsOf(moves))
                QVERIFY2(std::ranges::count(allowed, scenario::moveKindOf(command::parse(text).value())), text.c_str());

            ScenarioRunner student = startExercise(both[0]);
            student.restoreMoves(moves);
            QVERIFY(student.lessonPosition().attempt == Attempt::Reached);
            QVERIFY(student.lessonPosition().stage == Stage::Explanation);
        }
    }

    void isNotSolvedByWaiting_data() { rows(); }
    void isNotSolvedByWaiting() {
        ScenarioRunner student = startExercise(bothSolutions()[0]);
        const VirtualTime end = student.simulator().now() + Time(300s);
        student.runUntil(end);
        QVERIFY(student.simulator().now() == end);
        QVERIFY(student.lessonPosition().attempt == Attempt::Open);

        // A student who takes that long to think can still use the solution.
        student.completeTaskForStudent();
        student.run();
        QVERIFY2(!student.failure(), student.transcript().c_str());
    }

    void violatesNothingWithRuleOn_data() { rows(); }
    void violatesNothingWithRuleOn() {
        for (Scenario exercise : bothSolutions()) {
            const std::vector<LessonMove> moves = movesOfSolution(exercise);
            ScenarioRunner broken = startExercise(exercise);
            broken.restoreMoves(moves);
            QCOMPARE(!violatedChecks(broken).empty(), exercise.config.variant.isUnsafe());

            for (const Rule rule : exercise.config.variant.disabledRules()) {
                QVERIFY2(violatedChecks(broken).contains(std::string(typeOf(rule).invariant)),
                         fmt::format("{}", fmt::join(violatedChecks(broken), " ")).c_str());

                ProtocolVariant variant = exercise.config.variant;
                variant.setOff(rule, false);
                exercise.config = scenario::withProtocol(exercise.config, {exercise.config.protocol, variant});
                ScenarioRunner restored = startExercise(exercise);
                restored.restoreMoves(moves);
                restored.runUntil(restored.simulator().now() + Time(30s));
                QVERIFY(restored.lessonPosition().stage == Stage::Task);
                QVERIFY2(violatedChecks(restored).empty(),
                         fmt::format("{}", fmt::join(violatedChecks(restored), " ")).c_str());
            }
        }
    }

    void undoReturnsToMomentBeforeLastMove_data() { rows(); }
    void undoReturnsToMomentBeforeLastMove() {
        const Scenario exercise = bothSolutions()[0];
        const std::vector<LessonMove> moves = movesOfSolution(exercise);
        const auto last = std::ranges::find(moves.rbegin(), moves.rend(), true, &LessonMove::isCounted);

        ScenarioRunner student = startExercise(exercise);
        student.restoreMoves(withoutLastMove(moves));
        QVERIFY(student.lessonPosition().attempt == Attempt::Open);
        QCOMPARE(countMoves(student.lessonPosition().moves), countMoves(moves) - 1);
        QCOMPARE(student.simulator().handledEventCount(), last->eventCount);
    }

    void everySafetyRuleHasOneExercise() {
        std::map<Rule, int> counts;
        for (const QFileInfo& file : exerciseFiles())
            for (const Rule rule : parsed(readText(file.filePath())).config.variant.disabledRules())
                ++counts[rule];

        for (const Protocol protocol : AllProtocols)
            for (const Rule rule : optionalRules(protocol))
                QVERIFY2(counts[rule] == (typeOf(rule).kind == RuleKind::Safety ? 1 : 0), typeOf(rule).text);
    }

    void everyRuleProtectsAnInvariantOfItsProtocol() {
        for (const Rule rule : allRules()) {
            const auto checks = invariants::initialStatuses(typeOf(rule).protocol);
            const auto isProtected = [&](const trace::CheckerStatus& c) { return c.id == typeOf(rule).invariant; };
            QVERIFY2(std::ranges::any_of(checks, isProtected), typeOf(rule).text);

            const std::string row = fmt::format("{{\"{}\",", typeOf(rule).mutant);
            const bool isMutantKnown = readText(Source + "/engine/base/mutant.cpp").contains(row);
            QVERIFY2(typeOf(rule).mutant.empty() || isMutantKnown, row.c_str());
        }
    }

    void everyRuleIsAppliedInSomeScenario() {
        std::set<Rule> applied;
        for (const QFileInfo& file : scenarioFiles("/resources/scenarios") + scenarioFiles("/tests/scenarios")) {
            ScenarioRunner runner(parsed(readText(file.filePath())), ScenarioRunner::TranscriptMode::Narration);
            runner.run();
            for (const trace::Record& record : runner.takeBatch().records) {
                const auto* event = trace::as<trace::RuleApplied>(record);
                if (!event) continue;

                applied.insert(event->rule());
                QVERIFY(typeOf(event->rule()).protocol == runner.scenario().config.protocol);
                const std::string text = trace::describe(record, runner.simulator().tables()).english();
                QVERIFY2(!text.contains('%'), text.c_str());
            }
        }

        std::string missing;
        for (const Rule rule : allRules())
            if (!applied.contains(rule)) missing += typeOf(rule).text;
        QCOMPARE(missing, "");
    }

    /// A student may go on for as long as they like after an invariant has been violated.
    void nothingAbortsWhileRulesAreOff_data() {
        QTest::addColumn<QString>("ensembleLine");
        for (const Protocol protocol : AllProtocols) {
            const std::vector<Rule> rules = optionalRules(protocol);
            const std::string size = traitsOf(protocol).hasRoles ? " acceptors=4" : " tick=100ms";
            std::vector<std::string> starts{fmt::format("ensemble {}{}", protocol, size)};
            if (hasBasicVariant(protocol)) starts.push_back(starts[0] + " basic=on");

            for (const std::string& start : starts) {
                std::vector<std::string> lines;
                for (const Rule rule : rules)
                    lines.push_back(fmt::format("{} without={}", start, rule));
                if (!rules.empty()) lines.push_back(fmt::format("{} without={}", start, fmt::join(rules, ",")));
                for (const std::string& line : lines)
                    QTest::newRow(line.c_str()) << QString::fromStdString(line);
            }
        }
    }
    void nothingAbortsWhileRulesAreOff() {
        QFETCH(const QString, ensembleLine);
        constexpr int CommandsPerRun = 150;
        const int seeds = std::max(10, qEnvironmentVariableIntValue("QS_SEEDS"));
        for (int seed = 1; seed <= seeds; ++seed) {
            const std::string line = fmt::format("{} seed={}", ensembleLine.toStdString(), seed);
            test::SimulatedEnsemble ensemble(scenario::parseEnsembleLine(line).value(), 0s);
            simulator::Simulator& simulator = ensemble.simulator;
            invariants::CheckerSuite checkers(simulator.ensembleSettings());
            const std::vector<NodeId> nodes = simulator.membership().allMembers().nodes();
            Rng rng(static_cast<std::uint64_t>(seed));
            int executedCount = 0;
            try {
                for (int i = 0; i < CommandsPerRun; ++i) {
                    const std::string text = randomCommand(simulator.config().protocol, nodes, rng);
                    const auto command = command::parse(text);
                    if (command && ensemble.tryExecute(*command)) ++executedCount;

                    ensemble.pass(rng.uniformBetween(0, 400) * 1ms);
                    trace::Batch batch = simulator.takeBatch();
                    checkers.observe(batch, simulator.tables());
                }
            } catch (const std::exception& failure) {
                QFAIL(fmt::format("{}: {}", line, failure.what()).c_str());
            }
            QVERIFY2(executedCount > CommandsPerRun / 4, line.c_str());
        }
    }

    void rejectsBadGoal_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("error");
        const QString task = "task \"T\"\n  kill 1\n";
        const auto row = [](const char* name, const QString& text, const char* error) {
            QTest::newRow(name) << text + "explain \"E\"\n" << error;
        };
        row("no condition", task + "goal\n", "test:3:5: expected a condition");
        row("unknown condition", task + "goal leader and victory\n", "test:3:17: expected leader, no leader,");
        row("unknown node", task + "goal role 7 down\n", "test:3:11: ");
        row("unknown check", task + "goal violation Z-99\n", "test:3:16: expected a check ID");
        row("other protocol", task + "goal chosen tea\n", "test:3:6: ");
        row("not a state", task + "goal response ada ok\n", "test:3:6: expected a condition on the ensemble");
        row("no task", "goal leader\n", "test:1:1: a `goal` must follow the block of its `task`");
        row("indented", "ask \"Q\"\n  right \"R\"\n  wrong \"W\" because \"B\"\n" + task + "  goal leader\n",
            "test:6:1: a `goal` must follow the block of its `task`, without indentation");
        row("missing", task, "test:1:1: a `task` without an `ask` needs a `goal`");
        row("unknown move", "task \"T\"\n  allow crash magic\n  kill 1\ngoal leader\n",
            "test:2:15: expected crash, cut");
    }
    void rejectsBadGoal() {
        QFETCH(const QString, text);
        QFETCH(const QString, error);
        const auto result = scenario::parse(text.toStdString(), "test");
        QVERIFY(!result.ok());
        QVERIFY2(result.error().message().starts_with(error.toStdString()), result.error().message().c_str());
    }

    void failsIfGoalHoldsAtStartOrIsNotReached() {
        const auto failureOf = [](const std::string& goal) {
            const auto outcome =
                scenario::run(parsed("expect converged\ntask \"T\"\n  kill 1\n" + goal + "\nexplain \"E\"\n"));
            return outcome.failure ? outcome.failure->message() : std::string();
        };
        QCOMPARE(failureOf("goal role all down count=1"), "");
        QCOMPARE(failureOf("goal leader"), "test:2: the goal already holds when the task begins");
        QVERIFY(failureOf("goal role all down count=2 within 1s")
                    .starts_with("test:4: the task's solution has not reached the goal after 1s"));
    }

    void violationGoalDoesNotMakeOtherViolationsTrue() {
        const std::string exercise = readText(Source + "/resources/scenarios/exercise_zab_commit_quorum.scenario");
        const auto outcome = scenario::run(parsed(exercise + "expect violation S-18 within 1s\n"));
        QVERIFY(outcome.failure);
        QVERIFY(outcome.failure->text.english.starts_with("S-18 was not violated"));
    }

    void movesThatAreNotAllowedAreUnplanned() {
        const ScenarioRunner student = startExercise(
            parsed("expect converged\ntask \"T\"\n  allow cut\n  cut 3<->all\ngoal no leader\nexplain \"E\"\n"));
        QVERIFY(!student.isUnplanned(command::parse("cut 1<->2").value()));
        QVERIFY(student.isUnplanned(command::parse("kill 3").value()));
        QVERIFY(student.isUnplanned(command::parse("disk 3 wipe").value()));
    }

    void reportsThatGoalIsImpossible() {
        ScenarioRunner student =
            startExercise(parsed(readText(Source + "/resources/scenarios/exercise_paxos_late_winner.scenario")));
        const VirtualTime now = student.simulator().now();
        student.restoreMoves({{.time = now, .command = "release all"}, {.time = now + Time(1s)}});
        QVERIFY(student.lessonPosition().attempt == Attempt::Impossible);
    }
};

QTEST_APPLESS_MAIN(TestExerciseFiles)
#include "tst_exercise_files.moc"
