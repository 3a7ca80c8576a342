// Tests fuzz campaigns: seeds are reproducible and independent, the scenario written for a seed reproduces its run, and
// reports identify the violations.
#include <QTest>
#include <nlohmann/json.hpp>
#include <set>

#include "engine/simulation/cli/report.h"
#include "engine/simulation/cli/trace_json.h"
#include "engine/simulation/fuzz/fuzz_campaign.h"
#include "engine/simulation/scenario/scenario_runner.h"

namespace tst_fuzz_campaign {

using namespace qs;
using namespace qs::cli;
using namespace qs::fuzz;

class TestFuzzCampaign : public QObject {
    Q_OBJECT
private slots:
    void seedIsReproducible() {
        const SeedResult a = fuzzWithSeed({7, 3});
        const SeedResult b = fuzzWithSeed({7, 3});
        QCOMPARE(a.reproducingScenario, b.reproducingScenario);
        QCOMPARE(a.totals.traceRecordCount, b.totals.traceRecordCount);
        QVERIFY(fuzzWithSeed({8, 3}).reproducingScenario != a.reproducingScenario);
    }

    void seedsAreIndependent() {
        const FuzzResult both = runFuzzCampaign({11, 12, 3, {}});
        const FuzzResult first = runFuzzCampaign({11, 11, 3, {}});
        const FuzzResult second = runFuzzCampaign({12, 12, 3, {}});
        QCOMPARE(both.totals.traceRecordCount, first.totals.traceRecordCount + second.totals.traceRecordCount);
        QCOMPARE(both.totals.committedOperations, first.totals.committedOperations + second.totals.committedOperations);
    }

    void rerunsFirstSeedAndShrinksOneFailure() {
        const FuzzResult r = runFuzzCampaign({31, 33, 3, {}});
        QCOMPARE(r.traceHashes.size(), std::size_t{1});
        QCOMPARE(r.traceHashes.begin()->first, std::uint64_t{31});
        for (const trace::CheckerStatus& c : r.metaChecks.statuses()) {
            QCOMPARE(c.exercisedCount, std::uint64_t{1});
            QCOMPARE(c.violationCount, std::uint64_t{0});
        }
    }

    void traceHashesAreStableAndDistinct() {
        FuzzOptions options{41, 43, 3, {}};
        options.hashAllTraces = true;
        const auto first = runFuzzCampaign(options).traceHashes;
        QCOMPARE(first.size(), std::size_t{3});
        QVERIFY(first == runFuzzCampaign(options).traceHashes);
        options.firstSeed = 42;
        const auto fewer = runFuzzCampaign(options).traceHashes;
        QCOMPARE(fewer.at(42), first.at(42));
        QVERIFY(first.at(41) != first.at(42));
        QVERIFY(first.at(42) != first.at(43));
    }

    void flagsNondeterministicTrace() {
        FuzzerSelfChecks meta;
        QVERIFY(!meta.checkDeterminism(7, 7));
        QVERIFY(meta.checkDeterminism(7, 8));
        QCOMPARE(meta.statuses()[0].id, std::string("M-01"));
        QCOMPARE(meta.statuses()[0].evaluationCount, std::uint64_t{2});
        QCOMPARE(meta.statuses()[0].violationCount, std::uint64_t{1});
    }

    void flagsShrinkThatLosesViolation() {
        const auto failing = scenario::parse(
            "at 3s client d at leader\nat 4s hold PROPOSAL leader->2\n"
            "client d: create /paid yes\nat 5s kill all\ndisk 1 wipe\n"
            "restart 1,2\nat 11s verify\n",
            "f");
        QVERIFY2(failing.ok(), failing.ok() ? "" : failing.error().message().c_str());
        scenario::Scenario less = *failing;
        std::vector<scenario::ScenarioStep>& steps = less.steps.detach();
        steps.erase(steps.end() - 4);  // the step `disk 1 wipe`
        FuzzerSelfChecks meta;
        QVERIFY(!meta.checkShrinking(*failing, *failing, "Z-08"));
        QVERIFY(meta.checkShrinking(*failing, less, "Z-08"));
        QVERIFY(!meta.checkShrinking(less, less, "Z-08"));  // the run to be shrunk does not violate Z-08
        QCOMPARE(meta.statuses()[1].evaluationCount, std::uint64_t{3});
        QCOMPARE(meta.statuses()[1].exercisedCount, std::uint64_t{2});
        QCOMPARE(meta.statuses()[1].violationCount, std::uint64_t{1});
    }

    void ignoresShrinkOfAssertionFailure() {
        scenario::Scenario broken;
        broken.config.voterCount = 0;
        FuzzerSelfChecks meta;
        QVERIFY(!meta.checkShrinking(broken, broken, "internal"));
        QCOMPARE(meta.statuses()[1].exercisedCount, std::uint64_t{0});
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
        const SeedResult r = fuzzWithSeed({static_cast<std::uint64_t>(seed), replicas});
        const auto parsed = scenario::parse(r.reproducingScenario, "seed");
        QVERIFY2(parsed.ok(), parsed.ok() ? "" : parsed.error().message().c_str());
        scenario::ScenarioRunner runner(*parsed);
        runner.runUntil(r.totals.simulatedTime);
        runner.run();
        QVERIFY2(!runner.failure(), runner.failure() ? runner.failure()->message().c_str() : "");
        QCOMPARE(runner.takeBatch().records.size(), r.totals.traceRecordCount);
    }

    void seedProducesEnoughActivity() {
        const SeedResult r = fuzzWithSeed({3, 3});
        QCOMPARE(r.violatedCheckId, std::string());
        QVERIFY(!r.hasTooLittleActivity());
        QVERIFY(r.totals.acknowledgedOperations >= 50);
        QVERIFY(r.totals.leaderChanges >= 1);
        QVERIFY(r.totals.faultCommandCount > 0);
    }

    /// Without faults, the leader survives the whole fault phase, so the campaign must force a leader change.
    void forcesLeaderChangeIfFaultsCauseNone() {
        const SeedResult r = fuzzWithSeed({.seed = 1, .injectsRandomFaults = false});
        QCOMPARE(r.violatedCheckId, std::string());
        QVERIFY(r.totals.simulatedTime > VirtualTime::ofMs(120000));
        QVERIFY(r.totals.leaderChanges >= 1);
        QVERIFY(!r.hasTooLittleActivity());
    }

    /// With these seeds, the fault phase of the AP store would otherwise end after a few requests.
    void extendsShortFaultPhase() {
        for (const std::uint64_t seed : {660U, 3073U, 3868U}) {
            const SeedResult r = fuzzWithSeed({seed, 3, Protocol::Eventual});
            QCOMPARE(r.violatedCheckId, std::string());
            QVERIFY(!r.hasTooLittleActivity());
        }
    }

    void lowActivityIsInvalidUnlessViolated() {
        SeedResult r;
        QVERIFY(r.hasTooLittleActivity());
        r.totals.acknowledgedOperations = 50;
        r.totals.epochChanges = 2;
        r.totals.leaderChanges = 1;
        QVERIFY(!r.hasTooLittleActivity());
        r.totals.leaderChanges = 0;
        QVERIFY(r.hasTooLittleActivity());
        r.replicaCount = 2;
        QVERIFY(!r.hasTooLittleActivity());
        r.totals.acknowledgedOperations = 49;
        QVERIFY(r.hasTooLittleActivity());
        r.violatedCheckId = "Z-03";
        QVERIFY(!r.hasTooLittleActivity());
    }

    void runsWithSingleReplica() {
        const SeedResult r = fuzzWithSeed({1, 1});
        QCOMPARE(QString::fromStdString(r.violatedCheckId + r.violationText), QString());
        QVERIFY(!r.hasTooLittleActivity());
        QCOMPARE(r.totals.leaderChanges, 0U);  // no other node can become the leader
    }

    void reportIncludesSeedAndReplayCommand() {
        FuzzResult r;
        r.seedCount = 3;
        r.lowActivitySeeds = {2};
        SeedResult f;
        f.seed = 3;
        f.violatedCheckId = "Z-03";
        f.violationText = "what happened";
        r.failures.push_back(f);
        const std::string summary = describe(r, "sim fuzz --servers 3");
        QVERIFY(summary.find("3 seeds, 1 invalid, 1 with a violation") != std::string::npos);
        QVERIFY(summary.find("VIOLATION seed 3 Z-03: what happened\n  replay: sim fuzz --servers 3 --seeds 3..3\n") !=
                std::string::npos);
        QVERIFY(summary.find("INVALID seed 2") != std::string::npos);
        const auto json = nlohmann::json::parse(toJson(r, "sim fuzz --servers 3", 1.5, {}));
        QCOMPARE(json["violations"].get<int>(), 1);
        QCOMPARE(json["invalid"].get<int>(), 1);
        QCOMPARE(json["failures"][0]["replay"].get<std::string>(), std::string("sim fuzz --servers 3 --seeds 3..3"));
    }

    void jsonTraceHasOneLinePerRecord() {
        auto s = scenario::parse(
            "expect leader as A\n"
            "client x at A\n"
            "client x: create /x \"\\xff\\\"\"\n"
            "expect response x ok\n",
            "f");
        QVERIFY(s.ok());
        scenario::ScenarioRunner runner(*s);
        runner.run();
        const trace::Batch batch = runner.takeBatch();
        const QByteArray text = QByteArray::fromStdString(toJsonLines(batch, runner.simulator().tables()));
        const auto lines = text.trimmed().split('\n');
        QCOMPARE(lines.size(), static_cast<qsizetype>(batch.records.size()));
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
