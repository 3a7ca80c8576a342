// Tests the plan and the steps of a fault test, with handwritten histories.
#include <QRegularExpression>
#include <QTest>

#include "app/testing/fault_test/fault_report.h"
#include "app/testing/fault_test/footprint.h"
#include "app/testing/fault_test/trial_steps.h"
#include "engine/base/rng.h"
#include "engine/simulation/scenario/scenario.h"

namespace tst_fault_plan {

using namespace qs;
using namespace qs::testing;
using namespace Qt::StringLiterals;

class TestFaultPlan : public QObject {
    Q_OBJECT

    static ProgramEvent request(const std::string& operation, const std::string& path) {
        return {ProgramEvent::Kind::Request, {}, "program", {operation, path}, tree::ErrorCode::Ok};
    }
    static ProgramEvent write(const std::string& path) {
        ProgramEvent out = request("setData", path);
        out.write = std::make_shared<tree::Txn>(tree::Txn{{}, 1, {}, 0, tree::SetDataTxn{path, {}, 1}});
        return out;
    }
    static QStringList planOf(const std::vector<ProgramHistory>& runs, const FaultTestOptions& options,
                              const ProgramTraits& traits = {}) {
        QStringList out;
        for (const PlannedRun& run :
             planRuns(findInjectionPoints(Baseline(runs, {}), options, traits), options, traits))
            if (run.isSelected())
                out << QString::fromUtf8(toString(run.inject.fault)) + u' ' + requestTitle(run.inject);
        return out;
    }
    static FaultTestOptions onlyFault(RequestFault fault) {
        FaultTestOptions out;
        out.faults = {fault};
        return out;
    }
    static FaultTestOptions serviceOptions() {
        FaultTestOptions out;
        out.probes = {{Probe::Ready, u"ready"_s}, {Probe::Workload, u"work"_s}, {Probe::Check, u"check"_s}};
        return out;
    }
    /// Returns the first two words of each step.
    static QStringList outlineOf(const std::string& steps) {
        QStringList out;
        for (const QString& line : QString::fromStdString(steps).split(u'\n', Qt::SkipEmptyParts))
            out << line.section(u' ', 0, 1);
        return out;
    }

private slots:
    void globAgreesWithRegularExpression() {
        Rng rng(1);
        const auto draw = [&rng](std::string_view letters) {
            std::string out(rng.next() % 7, ' ');
            for (char& each : out)
                each = letters[rng.next() % letters.size()];
            return out;
        };
        for (int i = 0; i < 20'000; ++i) {
            const std::string path = "/x" + draw("ab1/");
            const std::string pattern = "/x" + draw("a1/**#");
            const QRegularExpression twin(QRegularExpression::anchoredPattern(
                QString::fromStdString(pattern).replace(u'*', u"[^/]*"_s).replace(u'#', u"\\d++"_s)));
            QVERIFY2(matchesPathGlob(path, pattern) == QString::fromStdString(path).contains(twin),
                     (path + ' ' + pattern).c_str());
        }
    }

    void takesFirstTwoAndLastOfLoop() {
        ProgramHistory run{{request("getData", "/zookeeper/config"), request("auth", "/")}};
        for (int i = 0; i < 50; ++i)
            run.events.push_back(request("create", "/item-" + std::to_string(i)));
        QCOMPARE(planOf({run}, onlyFault(RequestFault::Outage)),
                 QStringList({u"outage create /item-#"_s, u"outage create /item-# (occurrence 2)"_s,
                              u"outage create /item-# (occurrence 50)"_s}));
    }

    void countsOccurrencesAsServersDo() {
        const auto run = [](const char* random) {
            return ProgramHistory{{request("create", "/fixed"), request("create", random)}};
        };
        QCOMPARE(planOf({run("/abc"), run("/xyz")}, onlyFault(RequestFault::Outage)),
                 QStringList({u"outage create /fixed"_s, u"outage create /* (occurrence 2)"_s}));
    }

    void disconnectsOnlyWhereEventArrives() {
        ProgramHistory run{std::vector(9, request("exists", "/a"))};
        run.events[0].watch = ProgramEvent::Watch::Waiting;
        run.events[4].watch = ProgramEvent::Watch::Fired;
        QCOMPARE(planOf({run}, onlyFault(RequestFault::Disconnect)),
                 QStringList{u"disconnect exists /a (occurrence 5)"_s});
    }

    void shardsCoverPlanExactlyOnce() {
        const ProgramHistory run{{request("exists", "/a"), request("create", "/a"), write("/a")}};
        const ProgramHistory reordered{{run.events.rbegin(), run.events.rend()}};
        FaultTestOptions options;
        QStringList all = planOf({run}, options);
        for (options.shardCount = 3; options.shard <= 3; ++options.shard)
            for (const QString& each : planOf({options.shard == 2 ? reordered : run}, options))
                QVERIFY(all.removeOne(each));
        QVERIFY(all.isEmpty());
    }

    void shardsAgreeOnEveryMachine() {
        FaultTestOptions options;
        for (options.shardCount = 2; options.shard <= 2; ++options.shard) {
            QStringList onAlpha = planOf({{{write("/hosts/alpha"), request("exists", "/alpha")}}}, options);
            QCOMPARE(onAlpha.replaceInStrings(u"alpha"_s, u"beta.example"_s),
                     planOf({{{write("/hosts/beta.example"), request("exists", "/beta.example")}}}, options));
            QVERIFY(onAlpha.size() == 5 || onAlpha.size() == 6);  // Of 11 runs.
        }
    }

    void limitPrefersLostResponseToWrite() {
        FaultTestOptions options;
        options.maxRuns = 1;
        QCOMPARE(planOf({{{request("exists", "/a"), write("/a")}}}, options),
                 QStringList{u"response-lost setData /a"_s});
    }

    void limitKeepsEachFaultAndIdleService() {
        FaultTestOptions options = serviceOptions();
        options.maxRuns = 10;
        const ProgramHistory run{
            {{ProgramEvent::Kind::NewSession, {}, "program"}, write("/a"), write("/b"), write("/c")}};
        QCOMPARE(
            planOf({run}, options),
            QStringList({u"request-lost setData /a"_s, u"response-lost setData /a"_s, u"response-lost setData /b"_s,
                         u"response-lost setData /c"_s, u"disconnect ready"_s, u"session-expired ready"_s,
                         u"leader-crash ready"_s, u"outage ready"_s, u"crash ready"_s, u"isolate ready"_s}));
    }

    void setupOfServiceComesLast() {
        FaultTestOptions options = serviceOptions();
        options.faults = {RequestFault::ResponseLost};
        options.maxRuns = 2;
        ProgramHistory run{.events = {write("/schema"), request("exists", "/leader"), request("getData", "/job")},
                           .readyTime = VirtualTime::ofMs(100)};
        run.events[1].watch = ProgramEvent::Watch::Waiting;
        run.events[2].time = run.readyTime;
        QCOMPARE(planOf({run}, options),
                 QStringList({u"response-lost exists /leader"_s, u"response-lost getData /job"_s}));
    }

    void restartsAtOnceOnlyWithEphemeralZnodes() {
        const FaultTestOptions options = onlyFault(RequestFault::Restart);
        QCOMPARE(planOf({{{write("/a")}}}, options), QStringList());
        QCOMPARE(planOf({{{write("/a")}}}, options, {.usesEphemerals = true}), QStringList{u"restart setData /a"_s});
    }

    void footprintLimitsOnlyWhatHasSettled() {
        const FaultTestOptions options = serviceOptions();
        ProgramHistory run{
            .events = {request("create", "/services/a"), request("getData", "/config"), request("exists", "/go")},
            .endTime = options.observationTime,
            .connectedSessionCount = 1,
            .ephemerals = {{"/services/a", "program"}},
            .watchers = {{{"/config"}, {"program"}},
                         {{"/config", tree::WatcherType::ChildWatches}, {"program"}},
                         {{"/go"}, {"program"}}}};
        const tree::CreateTxn create{.path = "/services/a", .data = {}, .acl = {}, .kind = tree::ZnodeKind::Ephemeral};
        run.events[0].write = std::make_shared<tree::Txn>(tree::Txn{{}, 1, {}, 0, create});
        run.events[1].watch = run.events[2].watch = ProgramEvent::Watch::Waiting;
        const auto stepsOf = [&options](const ProgramHistory& history) {
            QStringList out;
            const Baseline baseline({history}, {});
            for (const scenario::ExpectProgram& step :
                 footprintOf(baseline, {}, findDoubtfulWatches(baseline), options))
                out << QString::fromStdString(scenario::format(step)).section(u" within"_s, 0, 0);
            return out;
        };
        QCOMPARE(stepsOf(run),
                 QStringList({u"expect sessions count=1 max=1"_s, u"expect ephemerals path=/services/* count=1 max=1"_s,
                              u"expect watchers child path=/config count=1"_s,
                              u"expect watchers data path=/config count=1"_s}));

        run.events[0].time = run.endTime;
        QCOMPARE(stepsOf(run).at(1), u"expect ephemerals path=/services/* count=1");
    }

    void watchIsNeededIfServiceReactsToItsEvent() {
        const ProgramEvent event{ProgramEvent::Kind::WatchEvent, {}, "program", {{}, "/flag"}};
        const Baseline baseline({{{request("exists", "/flag"), write("/heartbeat")}}}, {});
        const auto reacts = [&baseline](const ProgramHistory& run) { return reactsToEvent(run, "/flag", baseline); };

        QVERIFY(!reacts({.events = {write("/other")}, .connectedSessionCount = 0}));
        QVERIFY(!reacts({.events = {event, write("/heartbeat")}, .connectedSessionCount = 1}));
        QVERIFY(reacts({.events = {event, write("/other")}, .connectedSessionCount = 1}));
        QVERIFY(reacts({.events = {event}, .connectedSessionCount = 0}));
        QVERIFY(reacts({.events = {event}, .connectedSessionCount = 1, .watchers = {{{"/flag"}, {"program"}}}}));
    }

    void eachInstanceLeadsAtTheEnd() {
        FaultTestOptions options;
        options.instanceCount = 3;
        options.probes = {{Probe::IsLeader, u"true"_s}};
        const std::string text =
            TrialSteps(options, {.canHandOver = true}).forFault({0, {RequestFault::Disconnect, "program@standby"}});
        const QStringList round{u"expect leadership"_s, u"kill client"_s, u"expire client"_s, u"expect takeover"_s};
        QCOMPARE(outlineOf(text).last(8), round + round);
    }

    void faultRunBeginsWithStepsOfLearning() {
        const FaultTestOptions options = serviceOptions();
        const TrialSteps steps(options, {.duration = VirtualTime::ofMs(13'000), .sessionCount = 1});
        const QStringList learning = outlineOf(steps.forLearning());
        QCOMPARE(learning, QStringList({u"expect ready"_s, u"expect workload"_s, u"expect check"_s, u"wait 12s"_s}));

        const QStringList fault =
            outlineOf(steps.forFault({0, {RequestFault::ResponseLost, "program", {"exists", "/a"}}}));
        QCOMPARE(fault.mid(1, 4), learning.first(3) << u"expect injected"_s);
    }

    void serviceIsWatchedAfterItHasRecovered() {
        const FaultTestOptions options = serviceOptions();
        const TrialSteps steps(options, {.duration = VirtualTime::ofMs(13'000), .sessionCount = 1});
        for (const RequestPattern& moment : {RequestPattern{}, RequestPattern{"exists", "/a"}}) {
            const std::string text = steps.forFault({0, {RequestFault::SessionExpired, "program", moment}});
            QVERIFY(scenario::parse(text, "test").ok());
            QCOMPARE(outlineOf(text).count(u"expect workload"_s), 1);
            QCOMPARE(outlineOf(text).last(4),
                     QStringList({u"wait 12s"_s, u"expect ready"_s, u"expect sessions"_s, u"expect check"_s}));
        }
    }

    void serviceMustRegainAllItsZnodes() {
        FaultTestOptions options;
        options.requiredZnodes = {"/workers/*"};
        const TrialSteps steps(options, {.duration = VirtualTime::ofMs(13'000), .znodeCounts = {{"/workers/*", 2}}});
        const auto parsed = scenario::parse(steps.forFault({0, {RequestFault::SessionExpired, "program"}}), "test");

        std::vector<std::uint64_t> counts;
        for (const scenario::ScenarioStep& step : parsed->steps)
            if (const auto* znode = std::get_if<scenario::ExpectZnode>(&step.action)) counts.push_back(znode->minCount);
        QVERIFY(counts == (std::vector<std::uint64_t>{1, 1, 2}));
    }

    void doesNotDependOnOrderOfConnecting() {
        std::vector<ProgramHistory> runs(2, {{request("exists", "/a")}});
        runs[1].events[0].client = "program#2";
        const auto points = findInjectionPoints(Baseline(runs, {}), {}, {});
        QCOMPARE(points.size(), 1U);
        QCOMPARE(points[0].client, "program#*");
    }

    void disablesIdleInstanceOnlyIfItHasRival() {
        ProgramHistory run{{request("getChildren", "/lock"), request("exists", "/done")}};
        run.events[1].time = VirtualTime::ofMs(500);
        const FaultTestOptions options = onlyFault(RequestFault::Isolate);
        QCOMPARE(planOf({run, run}, options, {.hasRivals = true}),
                 QStringList{u"isolate getChildren /lock (idle afterward)"_s});
        QCOMPARE(planOf({run, run}, options), QStringList());

        ProgramHistory busy = run;
        busy.events[1].time = {};
        QCOMPARE(planOf({run, busy}, options, {.hasRivals = true}), QStringList());
    }

    void crashesAfterWritesOfProgramThatCanRunAgain() {
        const ProgramHistory run{{request("exists", "/a"), write("/a")}};
        const FaultTestOptions options = onlyFault(RequestFault::Crash);
        QCOMPARE(planOf({run}, options), QStringList{u"crash setData /a"_s});
        QCOMPARE(planOf({run}, options, {.acceptsSignals = false}), QStringList());
        QCOMPARE(planOf({run}, options, {.unrepeatableInstances = {0}}), QStringList());
    }

    void delaysOnlyReadsOfWhatOthersWrite() {
        ProgramHistory run{{write("/a"), request("getData", "/a"), request("getData", "/b")}};
        FaultTestOptions options;
        options.faults = {RequestFault::SlowResponse, RequestFault::StaleRead};
        QCOMPARE(planOf({run}, options), QStringList());

        run.events[0].client = "program#2";
        QCOMPARE(planOf({run}, options), (QStringList{u"stale-read start"_s, u"slow-response getData /a"_s}));
    }

    void crashesEachStandby() {
        FaultTestOptions options = onlyFault(RequestFault::Crash);
        options.instanceCount = 3;
        options.probes = {{Probe::IsLeader, u"true"_s}};
        QCOMPARE(planOf({{}}, options, {.hasRivals = true}),
                 (QStringList{u"crash leader"_s, u"crash standby"_s, u"crash standby (2)"_s}));
    }

    void faultOfLeaderLastsUntilTakeover() {
        FaultTestOptions options;
        options.instanceCount = 2;
        options.probes = {{Probe::IsLeader, u"true"_s}};
        const QString steps =
            outlineOf(TrialSteps(options, {}).forFault({0, {RequestFault::Pause, "program@leader"}})).join(u", ");
        QVERIFY2(steps.contains(
                     u"expect leadership, inject pause, expect takeover, wait 1s, thaw client, wait 500ms, heal all"),
                 qPrintable(steps));
    }

    void scenarioSeparatesBrokenFromCorrect() {
        const FinalData correct{{"/a b", {std::string("\0\xff\"\n", 4)}}};
        const FinalData broken{{"/a b", {"other"}}, {"/x y", {}}};
        const command::Inject inject{RequestFault::Outage, "program#2", {"create", "/a b#"}, 7};
        QVERIFY(*command::parse(command::format(inject)) == inject);
        const FaultTestOptions options;
        const Differences differences = Baseline({{{}, correct}}, {}).compare({{}, broken});
        const auto parsed = scenario::parse(TrialSteps(options, {}).forFault({0, inject}, differences), "test");
        QVERIFY(parsed.ok());
        int checked = 0;
        for (const scenario::ScenarioStep& step : parsed->steps) {
            const auto* expect = std::get_if<scenario::ExpectProgram>(&step.action);
            if (!expect || expect->path.empty()) continue;
            ++checked;
            QVERIFY(checkZnodeCount(correct, {expect->path, expect->data, expect->count}).ok());
            QVERIFY(!checkZnodeCount(broken, {expect->path, expect->data, expect->count}).ok());
        }
        QCOMPARE(checked, 2);
    }
};

QTEST_GUILESS_MAIN(TestFaultPlan)

}  // namespace tst_fault_plan

#include "tst_fault_plan.moc"
