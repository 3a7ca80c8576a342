// Tests the model checker on the ZAB state machines. Three search methods must find the same states, the simulator must
// replay an event sequence with the same result, and a sequence must round-trip through a scenario.
#include <QTest>
#include <algorithm>

#include "engine/base/rng.h"
#include "engine/simulation/model_check/runner/model_checker.h"
#include "engine/simulation/scenario/scenario_runner.h"
#include "tests/engine/simulation/model_check/plain_ensemble.h"

namespace tst_zab_model {

using namespace qs;
using namespace qs::model_check;

namespace {

scenario::Scenario parsed(const std::string& text) {
    auto out = scenario::parse(text, "x.scenario");
    if (!out) qFatal("%s", out.error().message().c_str());
    return std::move(out).value();
}

ModelCheckPlan plan(const std::string& text) {
    auto out = planModelCheck(parsed(text));
    if (!out) qFatal("%s", out.error().message().c_str());
    return std::move(out).value();
}

constexpr std::uint32_t Depth = 8;

/// Iterative deepening search that stores and compares complete states.
class DeepeningWalk {
public:
    explicit DeepeningWalk(const ModelBounds& bounds) : m_bounds(bounds) {}

    void run(const PlainEnsemble& start) {
        for (int limit = 0; limit <= static_cast<int>(Depth); ++limit) {
            m_left.clear();
            walk(start, limit);
        }
    }
    const std::set<Fingerprint>& fingerprints() const { return m_fingerprints; }
    std::size_t states() const { return m_left.size(); }

private:
    void walk(const PlainEnsemble& at, int left) {
        const auto [known, isNew] = m_left.try_emplace(at.encode(), left);
        if (isNew) m_fingerprints.insert(at.fingerprint());
        if (!isNew && known->second >= left) return;
        known->second = left;
        if (left == 0) return;
        for (const ModelEvent& event : at.events(m_bounds)) {
            PlainEnsemble next = at;
            next.perform(event);
            walk(next, left - 1);
        }
    }

    ModelBounds m_bounds;
    std::map<PlainEnsemble::Encoding, int> m_left;  ///< greatest remaining depth at which each state was visited
    std::set<Fingerprint> m_fingerprints;
};

std::set<Fingerprint> explored(const ModelCheckPlan& plan, const ModelBounds& bounds, CachingMode caching) {
    ZabModel model(plan.voterCount, caching);
    model.setInitialState(replayEvents(model, plan.setupEvents), bounds);
    Search<ZabModel> search(model, {Depth, 10'000'000});
    const auto result = search.run();
    if (result.violation) qWarning("%s: %s", result.violation->checkId.c_str(), result.violation->description.c_str());
    return {search.fingerprints().begin(), search.fingerprints().end()};
}

ModelBounds total(const ModelCheckPlan& plan) {
    ZabModel model(plan.voterCount);
    ModelBounds out = replayEvents(model, plan.setupEvents).eventCounts;
    out.crashCount = static_cast<std::uint8_t>(out.crashCount + plan.bounds.crashCount);
    out.resetCount = static_cast<std::uint8_t>(out.resetCount + plan.bounds.resetCount);
    out.txnCount = static_cast<std::uint8_t>(out.txnCount + plan.bounds.txnCount);
    out.timeoutCount = static_cast<std::uint8_t>(out.timeoutCount + plan.bounds.timeoutCount);
    out.resendCount = static_cast<std::uint8_t>(out.resendCount + plan.bounds.resendCount);
    return out;
}

/// Returns a random sequence of at most `length` events within the bounds.
std::vector<ModelEvent> randomWalk(ZabModel& model, const ModelBounds& bounds, std::uint64_t seed, int length) {
    Rng rng(seed);
    ZabModel::State state = model.initial();
    model.setInitialState(state, bounds);
    std::vector<ModelEvent> out;
    for (int i = 0; i < length; ++i) {
        std::vector<ModelEvent> events;
        model.enabled(state, events);
        if (events.empty()) break;
        // Faults are enabled in every state. Without a bias, the walk would use them all before a leader is elected.
        const auto isNotFault = [](const ModelEvent& e) { return e.kind <= ModelEvent::Kind::Sync; };
        const auto end = std::stable_partition(events.begin(), events.end(), isNotFault);
        if (end != events.begin() && rng.withProbability(9, 10)) events.erase(end, events.end());
        out.push_back(events[rng.uniformBelow(events.size())]);
        state = model.apply(state, out.back());
    }
    return out;
}

}  // namespace

class TestZabModel : public QObject {
    Q_OBJECT
private slots:
    void allSearchMethodsFindSameStates_data() {
        QTest::addColumn<QString>("scenario");
        QTest::newRow("from the start") << "param crashes=1\nparam resets=1\nensemble zab replicas=3\nwait 1ms\n";
        QTest::newRow("from a leader with a proposal")
            << "param crashes=1\nparam resets=1\nparam transactions=1\nparam timeouts=1\nensemble zab replicas=3\n"
               "expect leader as A\nclient x at A\n";
        QTest::newRow("from a crashed leader") << "param crashes=1\nparam resends=1\nensemble zab replicas=3\n"
                                                  "expect leader as A\nclient x at A\nkill A\n";
    }
    void allSearchMethodsFindSameStates() {
        QFETCH(QString, scenario);
        const ModelCheckPlan p = plan(scenario.toStdString());
        const auto withCaches = explored(p, p.bounds, CachingMode::On);
        const auto without = explored(p, p.bounds, CachingMode::Off);
        QVERIFY(withCaches.size() > 1000);
        QVERIFY(withCaches == without);

        HistoryGraph histories;
        PlainEnsemble start(p.voterCount, histories);
        for (const ModelEvent& event : p.setupEvents)
            start.perform(event);
        DeepeningWalk walk(total(p));
        walk.run(start);
        QCOMPARE(walk.states(), withCaches.size());
        QVERIFY(walk.fingerprints() == withCaches);
    }

    /// The simulator runs each walk as a scenario. Every node must end in the state that the model predicts.
    void simulatorMatchesModel_data() {
        QTest::addColumn<int>("voters");
        for (const int voters : {3, 4, 5})
            QTest::addRow("%d voters", voters) << voters;
    }
    void simulatorMatchesModel() {
        QFETCH(int, voters);
        ZabModel model(voters);
        const ZabModel::State start = model.initial();
        int served = 0;
        for (std::uint64_t seed = 1; seed <= 40; ++seed) {
            const auto walk = randomWalk(model, {2, 2, 3, 6, 2}, seed, 40 * voters);
            model.setInitialState(start, {});
            const ZabModel::State end = replayEvents(model, walk);
            const scenario::Scenario schedule = buildReplayScenario(model, walk, "walk");
            scenario::ScenarioRunner runner(schedule);
            runner.run();
            const std::string seedText = "seed " + std::to_string(seed) + ": ";
            QVERIFY2(!runner.failure(), runner.failure() ? (seedText + runner.failure()->message()).c_str() : "");
            QCOMPARE(QString::fromStdString(seedText + runner.simulator().status()),
                     QString::fromStdString(seedText + model.status(end)));
            QCOMPARE(runner.report().unexpectedViolationCount, 0U);
            served += model.status(end).contains("serving") ? 1 : 0;
        }
        QVERIFY(served > 5);
    }

    void scheduleRoundTripsThroughScenario() {
        ZabModel model(3);
        const ZabModel::State start = model.initial();
        const auto walk = randomWalk(model, {1, 1, 2, 3, 1}, 7, 100);
        model.setInitialState(start, {});
        const scenario::Scenario schedule = buildReplayScenario(model, walk, "a \"walk\"");
        const auto again = planModelCheck(parsed(scenario::format(schedule)));
        QVERIFY2(again.ok(), again.ok() ? "" : again.error().message().c_str());
        QVERIFY(again->setupEvents == walk);
    }

    void findsNoViolationInEngine() {
        const auto e = modelCheck(parsed("param crashes=1\nparam transactions=1\nensemble zab replicas=3\n"
                                         "expect leader as A\n"),
                                  {10, 1'000'000});
        QVERIFY(e.ok());
        QVERIFY(!e->searchStats.violation);
        QVERIFY(!e->counterexample);
        QVERIFY(e->searchStats.stateCount > 1000);
        QCOMPARE(e->searchStats.maxDepthReached, 10U);
    }

    void stateSpaceIsFinite() {
        const auto e = modelCheck(parsed("ensemble zab replicas=3\nwait 1ms\n"), {1000, 1'000'000});
        QVERIFY(e.ok());
        QVERIFY(e->searchStats.isComplete);
        QVERIFY(e->searchStats.maxDepthReached > 20);
    }

    void rejectsUnsupportedScenario_data() {
        QTest::addColumn<QString>("scenario");
        QTest::addColumn<QString>("error");
        const QString ensemble = QStringLiteral("ensemble zab replicas=3\n");
        QTest::newRow("too large") << "ensemble zab replicas=7\nkill 1\n"
                                   << "x.scenario: the model checker supports 1 to 5 replicas and no observers";
        QTest::newRow("unknown bound")
            << "param crahses=1\nkill 1\n"
            << "x.scenario: unknown bound crahses; expected crashes, resets, transactions, timeouts or resends";
        QTest::newRow("bound too high") << "param crashes=101\nkill 1\n"
                                        << "x.scenario: param crashes: expected a number up to 100, found 101";
        QTest::newRow("unsupported step")
            << ensemble + "kill 1\ncut 1->2\n"
            << "x.scenario:3: unsupported step: the model checker accepts only commands for a single message, disk, "
               "timer or process, `expect leader` and `expect converged`";
        QTest::newRow("impossible") << ensemble + "restart 1\n"
                                    << "x.scenario:2: this event is not possible in the current state: 1 looking epoch "
                                       "0 zxid 0:0; 2 looking epoch 0 zxid 0:0; 3 looking epoch 0 zxid 0:0";
        QTest::newRow("no kind") << ensemble + "deliver 1->2\n"
                                 << "x.scenario:2: expected deliver KIND A->B, with a message kind and one direction";
        QTest::newRow("another message is first")
            << ensemble + "expect converged\nclient x at leader\ndeliver COMMIT leader->1\n"
            << "x.scenario:4: the next message from 3 to 1 is PROPOSAL";
        QTest::newRow("no such node") << ensemble + "kill 4\n"
                                      << "x.scenario:2: expected a node number, or `leader` while a leader is serving";
        QTest::newRow("no leader is elected")
            << ensemble + "kill 1,2\nexpect leader\n"
            << "x.scenario:3: no leader was elected: 1 down; 2 down; 3 looking epoch 0 zxid 0:0";
    }
    void rejectsUnsupportedScenario() {
        QFETCH(QString, scenario);
        const auto refused = planModelCheck(parsed(scenario.toStdString()));
        QVERIFY(!refused.ok());
        QTEST(QString::fromStdString(refused.error().message()), "error");
    }
};

QTEST_APPLESS_MAIN(TestZabModel)

}  // namespace tst_zab_model

#include "tst_zab_model.moc"
