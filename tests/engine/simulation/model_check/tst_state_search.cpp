// Tests the state search, using the Paxos model as an example.
#include <QTest>

#include "engine/simulation/model_check/paxos_model.h"

namespace tst_state_search {

using namespace qs;
using namespace qs::model_check;

namespace {

PaxosRules twoProposers() {
    return PaxosRules::withSeparateRoles(/*proposers=*/2, /*acceptors=*/3, /*learners=*/0);
}

/// Searches the states in which both proposers propose the same value.
SearchStats searchWithin(const SearchLimits& limits) {
    PaxosModel model(twoProposers(), /*values=*/1);
    return Search<PaxosModel>(model, limits).run();
}

}  // namespace

class TestStateSearch : public QObject {
    Q_OBJECT
private slots:
    void stopsAtDepthLimit() {
        constexpr std::uint32_t MaxDepth = 3;
        const SearchStats stats = searchWithin({.maxDepth = MaxDepth});
        QCOMPARE(stats.maxDepthReached, MaxDepth);
        QVERIFY(!stats.isComplete);
    }

    /// The search visits all successors of a state before it checks the limit, so it overshoots a little.
    void stopsAtStateLimit() {
        constexpr std::uint32_t MaxStates = 50;
        const SearchStats stats = searchWithin({.maxStates = MaxStates});
        QVERIFY(stats.stateCount > MaxStates);
        QVERIFY(stats.stateCount < 2 * MaxStates);
        QVERIFY(!stats.isComplete);
    }

    /// Both numbers come from TLC. See stateCountsMatchTlc() in tst_paxos_model.cpp.
    void countsStatesAtTheDepthLimit() {
        constexpr std::uint32_t EventsToDeepestState = 16;
        constexpr std::uint64_t StatesPerBallot = 41;
        QCOMPARE(searchWithin({.maxDepth = EventsToDeepestState}).stateCount, StatesPerBallot * StatesPerBallot);
    }

    /// If acceptors do not report their votes, two different values can be chosen.
    void pathLeadsToViolation() {
        PaxosRules rules = twoProposers();
        rules.variant = ProtocolVariant::without({Rule::PaxosReportVote});
        PaxosModel model(rules, /*values=*/2);
        const auto result = Search<PaxosModel>(model, {}).run();
        QVERIFY(result.violation);

        // Only the last state of the path violates an invariant.
        PaxosModel::State state = model.initial();
        for (const auto& event : result.path) {
            QVERIFY(!model.violated(state));
            state = model.apply(state, event);
        }
        QVERIFY(model.violated(state));
    }
};

QTEST_APPLESS_MAIN(TestStateSearch)

}  // namespace tst_state_search

#include "tst_state_search.moc"
