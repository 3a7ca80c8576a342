// Tests fuzz campaigns: seeds are reproducible and independent, the scenario written for a seed reproduces its run, and
// reports identify the violations.
#include <fmt/format.h>

#include <QTest>
#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "engine/simulation/cli/report.h"
#include "engine/simulation/cli/trace_json.h"
#include "engine/simulation/fuzz/fuzz_campaign.h"
#include "engine/simulation/scenario/scenario_runner.h"
#include "tests/support/results.h"

namespace tst_fuzz_campaign {

using namespace qs;
using namespace qs::cli;
using namespace qs::fuzz;

namespace {

/// See SeedResult::hasTooLittleActivity().
constexpr std::uint64_t MinAcknowledgedWrites = 50;

constexpr const char* DeterminismCheck = "M-01";
constexpr const char* ShrinkingCheck = "M-05";

trace::CheckerStatus statusOf(const FuzzerSelfChecks& checks, const std::string& id) {
    const auto found = std::ranges::find(checks.statuses(), id, &trace::CheckerStatus::id);
    QS_CHECK(found != checks.statuses().end());
    return *found;
}

}  // namespace

class TestFuzzCampaign : public QObject {
    Q_OBJECT
private slots:
    void seedIsReproducible() {
        const SeedResult first = fuzzWithSeed({.seed = 7});
        const SeedResult again = fuzzWithSeed({.seed = 7});
        QCOMPARE(first.reproducingScenario, again.reproducingScenario);
        QCOMPARE(first.totals.traceRecordCount, again.totals.traceRecordCount);
        QVERIFY(fuzzWithSeed({.seed = 8}).reproducingScenario != first.reproducingScenario);
    }

    /// A campaign of two seeds does the same as two campaigns of one seed each.
    void seedsAreIndependent() {
        const FuzzResult both = runFuzzCampaign({.firstSeed = 11, .lastSeed = 12});
        const FuzzResult first = runFuzzCampaign({.firstSeed = 11, .lastSeed = 11});
        const FuzzResult second = runFuzzCampaign({.firstSeed = 12, .lastSeed = 12});
        QCOMPARE(both.totals.traceRecordCount, first.totals.traceRecordCount + second.totals.traceRecordCount);
        QCOMPARE(both.totals.committedOperations, first.totals.committedOperations + second.totals.committedOperations);
    }

    /// The checkers of a store differ from seed to seed.
    void addsCountsOfTheSameChecker() {
        FuzzTotals first;
        first.checkerStatuses = {{.id = "A-06", .name = {}, .description = {}, .exercisedCount = 1},
                                 {.id = "A-09", .name = {}, .description = {}, .exercisedCount = 2}};
        FuzzTotals second;
        second.checkerStatuses = {{.id = "A-06", .name = {}, .description = {}, .exercisedCount = 10},
                                  {.id = "A-07", .name = {}, .description = {}, .exercisedCount = 20},
                                  {.id = "A-09", .name = {}, .description = {}, .exercisedCount = 30}};
        first.add(second);

        std::string counts;
        for (const trace::CheckerStatus& check : first.checkerStatuses)
            counts += fmt::format("{}={} ", check.id, check.exercisedCount);
        QCOMPARE(counts, "A-06=11 A-07=20 A-09=32 ");
    }

    /// Each self-check runs once, with the first seed. Only the determinism check needs a trace hash.
    void rerunsFirstSeedAndShrinksOneFailure() {
        const FuzzResult result = runFuzzCampaign({.firstSeed = 31, .lastSeed = 33});
        QCOMPARE(result.traceHashes.size(), 1U);
        QCOMPARE(result.traceHashes.begin()->first, 31U);
        for (const trace::CheckerStatus& status : result.metaChecks.statuses()) {
            QCOMPARE(status.exercisedCount, 1U);
            QCOMPARE(status.violationCount, 0U);
        }
    }

    void traceHashesAreStableAndDistinct() {
        FuzzOptions options{.firstSeed = 41, .lastSeed = 43, .hashAllTraces = true};
        const auto first = runFuzzCampaign(options).traceHashes;
        QCOMPARE(first.size(), 3U);
        QVERIFY(first == runFuzzCampaign(options).traceHashes);

        // A seed's hash does not depend on the seeds that ran before it.
        options.firstSeed = 42;
        const auto fewer = runFuzzCampaign(options).traceHashes;
        QCOMPARE(fewer.at(42), first.at(42));
        QVERIFY(first.at(41) != first.at(42));
        QVERIFY(first.at(42) != first.at(43));
    }

    void flagsNondeterministicTrace() {
        constexpr std::uint64_t Hash = 7;
        FuzzerSelfChecks checks;
        QVERIFY(!checks.checkDeterminism(Hash, Hash));
        QVERIFY(checks.checkDeterminism(Hash, Hash + 1));

        QCOMPARE(statusOf(checks, DeterminismCheck).evaluationCount, 2U);
        QCOMPARE(statusOf(checks, DeterminismCheck).violationCount, 1U);
    }

    /// Only nodes 1 and 3 have the committed write, and node 1 then loses its disk. Without that step, the write
    /// survives.
    void flagsShrinkThatLosesViolation() {
        const auto failing = scenario::parse(
            "at 3s client d at leader\nat 4s hold PROPOSAL leader->2\n"
            "client d: create /paid yes\nat 5s kill all\ndisk 1 wipe\n"
            "restart 1,2\nat 11s verify\n",
            "f");
        QCOMPARE(test::messageOf(failing), std::string());

        scenario::Scenario harmless = *failing;
        std::vector<scenario::ScenarioStep>& steps = harmless.steps.detach();
        steps.erase(steps.end() - 4);  // The step `disk 1 wipe`.

        // Only the second shrink is flagged. The third does not exercise the check, because its original run has no
        // violation.
        FuzzerSelfChecks checks;
        QVERIFY(!checks.checkShrinking(*failing, *failing, "Z-08"));
        QVERIFY(checks.checkShrinking(*failing, harmless, "Z-08"));
        QVERIFY(!checks.checkShrinking(harmless, harmless, "Z-08"));
        QCOMPARE(statusOf(checks, ShrinkingCheck).evaluationCount, 3U);
        QCOMPARE(statusOf(checks, ShrinkingCheck).exercisedCount, 2U);
        QCOMPARE(statusOf(checks, ShrinkingCheck).violationCount, 1U);
    }

    /// The simulator fails an assertion if it has no voters.
    void ignoresShrinkOfAssertionFailure() {
        scenario::Scenario broken;
        broken.config.voterCount = 0;
        FuzzerSelfChecks checks;
        QVERIFY(!checks.checkShrinking(broken, broken, "internal"));
        QCOMPARE(statusOf(checks, ShrinkingCheck).exercisedCount, 0U);
    }

    /// The scenario of a seed has only the `inject` commands, so its replay must repeat their steps.
    void everyInjectedFaultFiresAndReplays() {
        std::set<RequestFault> fired;
        for (std::uint64_t seed = 1; seed <= 20; ++seed) {
            const SeedResult result = fuzzWithSeed({.seed = seed, .injectsAtRequests = true});
            QCOMPARE(result.violationText, std::string());

            scenario::ScenarioRunner runner(scenario::parse(result.reproducingScenario, "seed").value());
            runner.runUntil(result.totals.simulatedTime);
            const trace::Batch batch = runner.takeBatch();
            QCOMPARE(batch.records.size(), result.totals.traceRecordCount);

            trace::Tables tables;
            tables.append(batch);
            for (const trace::Record& record : batch.records) {
                const auto* issued = trace::as<trace::CommandIssued>(record);
                if (!issued || issued->source != trace::CommandSource::ExternalClient) continue;
                fired.insert(std::get<command::Inject>(command::parse(tables.text(issued->text)).value()).fault);
            }
        }

        // The other faults test a program. For the servers, they are only cuts and delays.
        using enum RequestFault;
        QVERIFY(fired == (std::set{RequestLost, ResponseLost, Disconnect, SessionExpired, LeaderCrash, Outage}));
    }

    void scenarioReproducesSeed_data() {
        QTest::addColumn<int>("seed");
        QTest::addColumn<int>("replicas");
        QTest::newRow("three") << 4 << 3;
        QTest::newRow("three, other seed") << 23 << 3;
        QTest::newRow("five") << 5 << 5;
    }
    void scenarioReproducesSeed() {
        QFETCH(int, seed);
        QFETCH(int, replicas);
        const SeedResult result = fuzzWithSeed({.seed = static_cast<std::uint64_t>(seed), .replicaCount = replicas});
        const auto parsed = scenario::parse(result.reproducingScenario, "seed");
        QCOMPARE(test::messageOf(parsed), std::string());

        scenario::ScenarioRunner runner(*parsed);
        runner.runUntil(result.totals.simulatedTime);
        runner.run();
        QVERIFY2(!runner.failure(), runner.failure() ? runner.failure()->message().c_str() : "");
        QCOMPARE(runner.takeBatch().records.size(), result.totals.traceRecordCount);
    }

    void seedProducesEnoughActivity() {
        const SeedResult result = fuzzWithSeed({.seed = 3});
        QCOMPARE(result.violatedCheckId, std::string());
        QVERIFY(!result.hasTooLittleActivity());
        QVERIFY(result.totals.acknowledgedOperations >= MinAcknowledgedWrites);
        QVERIFY(result.totals.leaderChanges >= 1);
        QVERIFY(result.totals.faultCommandCount > 0);
    }

    /// Without faults, the leader survives the whole fault phase, so the campaign must force a leader change.
    void forcesLeaderChangeIfFaultsCauseNone() {
        constexpr VirtualTime MaxFaultPhase = VirtualTime::ofMs(120'000);  // See seed_run.cpp.
        const SeedResult result = fuzzWithSeed({.seed = 1, .injectsRandomFaults = false});
        QCOMPARE(result.violatedCheckId, std::string());
        QVERIFY(result.totals.simulatedTime > MaxFaultPhase);
        QVERIFY(result.totals.leaderChanges >= 1);
        QVERIFY(!result.hasTooLittleActivity());
    }

    /// With these seeds, the fault phase of the AP store would otherwise end after a few requests.
    void extendsShortFaultPhase() {
        for (const std::uint64_t seed : {660U, 3073U, 3868U}) {
            const SeedResult result = fuzzWithSeed({.seed = seed, .protocol = Protocol::Eventual});
            QCOMPARE(result.violatedCheckId, std::string());
            QVERIFY(!result.hasTooLittleActivity());
        }
    }

    void lowActivityIsInvalidUnlessViolated() {
        SeedResult result;
        QVERIFY(result.hasTooLittleActivity());

        // This is the minimum.
        result.totals.acknowledgedOperations = MinAcknowledgedWrites;
        result.totals.epochChanges = 2;
        result.totals.leaderChanges = 1;
        QVERIFY(!result.hasTooLittleActivity());

        // A leader change is required, except with two voters, which nearly always elect the same node.
        result.totals.leaderChanges = 0;
        QVERIFY(result.hasTooLittleActivity());
        result.replicaCount = 2;
        QVERIFY(!result.hasTooLittleActivity());

        // Too few writes make a run invalid, unless it has found a violation.
        result.totals.acknowledgedOperations = MinAcknowledgedWrites - 1;
        QVERIFY(result.hasTooLittleActivity());
        result.violatedCheckId = "Z-03";
        QVERIFY(!result.hasTooLittleActivity());
    }

    void runsWithSingleReplica() {
        const SeedResult result = fuzzWithSeed({.seed = 1, .replicaCount = 1});
        QCOMPARE(QString::fromStdString(result.violatedCheckId + result.violationText), QString());
        QVERIFY(!result.hasTooLittleActivity());
        QCOMPARE(result.totals.leaderChanges, 0U);  // no other node can become the leader
    }

    void reportIncludesSeedAndReplayCommand() {
        FuzzResult result;
        result.seedCount = 3;
        result.lowActivitySeeds = {2};
        SeedResult failure;
        failure.seed = 3;
        failure.violatedCheckId = "Z-03";
        failure.violationText = "what happened";
        result.failures.push_back(failure);

        const std::string summary = describe(result, "sim fuzz --servers 3");
        QVERIFY(summary.find("3 seeds, 1 invalid, 1 with a violation") != std::string::npos);
        QVERIFY(
            summary.contains("VIOLATION seed 3 Z-03: what happened\n  replay: sim fuzz --servers 3 --seeds 3..3\n"));
        QVERIFY(summary.contains("INVALID seed 2"));

        const auto json = nlohmann::json::parse(toJson(result, "sim fuzz --servers 3", 1.5, {}));
        QCOMPARE(json["violations"].get<int>(), 1);
        QCOMPARE(json["invalid"].get<int>(), 1);
        QCOMPARE(json["failures"][0]["replay"].get<std::string>(), std::string("sim fuzz --servers 3 --seeds 3..3"));
    }

    void jsonTraceHasOneLinePerRecord() {
        auto parsed = scenario::parse(
            "expect leader as A\n"
            "client x at A\n"
            "client x: create /x \"\\xff\\\"\"\n"
            "expect response x ok\n",
            "f");
        QVERIFY(parsed.ok());
        scenario::ScenarioRunner runner(*parsed);
        runner.run();

        const trace::Batch batch = runner.takeBatch();
        const QByteArray text = QByteArray::fromStdString(toJsonLines(batch, runner.simulator().tables()));
        const auto lines = text.trimmed().split('\n');
        QCOMPARE(lines.size(), static_cast<qsizetype>(batch.records.size()));

        // The lines are numbered from 1, and describe the transactions that they refer to.
        bool committed = false;
        for (qsizetype i = 0; i < lines.size(); ++i) {
            const auto json = nlohmann::json::parse(lines[i].toStdString());
            QCOMPARE(json["seq"].get<qsizetype>(), i + 1);
            committed = committed || (json["event"] == "Committed" && json["txn"]["what"] == "create /x (2 bytes)");
        }
        QVERIFY(committed);
    }
};

QTEST_APPLESS_MAIN(TestFuzzCampaign)

}  // namespace tst_fuzz_campaign

#include "tst_fuzz_campaign.moc"
