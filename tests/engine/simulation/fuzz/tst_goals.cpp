// Tests how GoalTracker detects reachability goals (verification.md 4c) that span several records. The traces are
// handwritten, and some narrowly miss a goal.
#include <QTest>

#include "engine/simulation/fuzz/goal_tracker.h"
#include "tests/engine/invariants/checked_trace.h"

namespace tst_goals {

using namespace qs;
using namespace qs::fuzz;
using namespace qs::test;

namespace {

std::uint64_t reached(const CheckedTrace& trace, int number, int voters = 3) {
    GoalTracker watch(Membership::ofSize(voters, 0));
    for (const trace::Record& r : trace.records())
        watch.observe(r, trace.tables());
    watch.finish();
    return watch.counts()[static_cast<std::size_t>(number - 1)];
}
void role(CheckedTrace& trace, int n, trace::Role role, trace::Phase phase = trace::Phase::None) {
    trace.add(n, trace::RoleChanged{role, phase, {}, {}, {}});
}
void vote(CheckedTrace& trace, int n, int whom, std::uint32_t epoch, std::uint32_t counter) {
    trace.add(n, trace::VoteChanged{nodeId(whom), Zxid::of(Epoch{1}, counter), Epoch{epoch}, 1});
}
void cut(CheckedTrace& trace, int a, int b) {
    trace.add(0, trace::FaultChanged{FaultKind::Cut, true, nodeId(a), nodeId(b)});
}
void call(CheckedTrace& trace, int xid, std::int32_t opcode) {
    trace.add(1, trace::ClientCall{ConnectionId{7}, SessionId{9}, xid, opcode, {}});
}

}  // namespace

class TestGoals : public QObject {
    Q_OBJECT

private slots:
    void goalsAreNumberedConsecutively() {
        QCOMPARE(allCoverageGoals().size(), 45U);
        for (std::size_t i = 0; i < allCoverageGoals().size(); ++i)
            QCOMPARE(allCoverageGoals()[i].number, static_cast<int>(i) + 1);
        QCOMPARE(idOf(allCoverageGoals()[6]), std::string("W-07"));
    }

    void detectsOnlyCompleteThreeTwoPartition() {
        CheckedTrace trace;
        for (const int a : {1, 2})
            for (const int b : {3, 4, 5})
                cut(trace, a, b);
        QCOMPARE(reached(trace, 2, 5), 1U);
        QCOMPARE(reached(trace, 2, 3), 0U);

        CheckedTrace leaky;
        for (const int b : {3, 4, 5})
            cut(leaky, 1, b);
        for (const int b : {3, 4})
            cut(leaky, 2, b);
        QCOMPARE(reached(leaky, 2, 5), 0U);
    }

    void detectsDuelingProposers() {
        const auto duel = [](std::initializer_list<int> rejected, bool isChosenBetween) {
            CheckedTrace trace;
            for (const int proposer : rejected) {
                trace.add(proposer,
                          trace::BallotAbandoned{Ballot::of(1, nodeId(proposer)), Ballot::of(2, nodeId(1)), nodeId(3)});
                if (isChosenBetween) trace.add(3, trace::ValueChosen{});
            }
            return reached(trace, 41);
        };
        QCOMPARE(duel({1, 2, 1}, false), 1U);
        QCOMPARE(duel({1, 2, 2}, false), 0U);
        QCOMPARE(duel({1, 2, 1}, true), 0U);
    }

    void attributesEachVoteChangeToOneReason() {
        CheckedTrace trace;
        vote(trace, 1, 1, 1, 5);
        vote(trace, 1, 2, 1, 5);
        vote(trace, 1, 3, 1, 6);
        vote(trace, 1, 2, 2, 1);
        QCOMPARE(reached(trace, 6), 1U);
        QCOMPARE(reached(trace, 8), 1U);
        QCOMPARE(reached(trace, 7), 1U);
    }

    void detectsCrashBeforeAndAfterEpochIsPersisted() {
        const auto dying = [](bool withEpoch, bool acked) {
            CheckedTrace trace;
            trace.startNodes();
            trace.add(3, trace::SyncChosen{nodeId(1), trace::SyncMode::Diff, {}, 1});
            trace.durable(1, trace.txn(1, 1, {}));
            if (withEpoch) trace.savedCurrentEpoch(1, 2);
            if (acked)
                trace.add(3, trace::MessageReceived{1, nodeId(1), trace::MessageKind::Ack, trace::Channel::Quorum});
            trace.add(1, trace::NodeKilled{1});
            return trace;
        };
        QCOMPARE(reached(dying(false, false), 16), 1U);
        QCOMPARE(reached(dying(true, false), 16), 0U);
        QCOMPARE(reached(dying(true, false), 17), 1U);
        QCOMPARE(reached(dying(true, true), 17), 0U);
    }

    void detectsSyncInterruptedBeforeServing() {
        CheckedTrace trace;
        trace.startNodes();
        trace.add(3, trace::SyncChosen{nodeId(1), trace::SyncMode::Snap, {}, 0});
        trace.serving(1);
        trace.add(1, trace::NodeKilled{1});
        QCOMPARE(reached(trace, 14), 0U);

        trace.add(3, trace::SyncChosen{nodeId(2), trace::SyncMode::Snap, {}, 0});
        trace.add(2, trace::MessageReceived{0, nodeId(3), trace::MessageKind::SnapData, trace::Channel::Quorum});
        role(trace, 2, trace::Role::Looking);
        QCOMPARE(reached(trace, 14), 1U);
    }

    void detectsAdoptedAndDiscardedProposals() {
        CheckedTrace trace;
        trace.startNodes();
        role(trace, 3, trace::Role::Leading);
        const auto kept = trace.txn(1, 1, {});
        const auto lost = trace.txn(1, 2, kept);
        trace.proposed(3, kept);
        trace.proposed(3, lost);
        trace.add(3, trace::NodeKilled{1});
        QCOMPARE(reached(trace, 3), 1U);

        trace.established(1, 2, kept);
        QCOMPARE(reached(trace, 22), 1U);
        QCOMPARE(reached(trace, 21), 1U);
    }

    void detectsLostResponsesOnlyForWrites() {
        const auto lost = [](std::int32_t opcode, bool committed) {
            CheckedTrace trace;
            trace.startNodes();
            trace.add(1, trace::SessionOpened{ConnectionId{7}, SessionId{9}, 4000, false});
            call(trace, 5, opcode);
            trace.add(1, trace::ClientDisconnected{ConnectionId{7}, SessionId{9}, {}});
            tree::Txn txn;
            txn.session = SessionId{9};
            txn.cxid = 5;
            txn.zxid = Zxid::of(Epoch{1}, 1);
            txn.body = tree::DeleteTxn{"/x"};
            if (committed) trace.committed(3, trace.txn(txn, {}));
            return trace;
        };
        constexpr std::int32_t Create = 1;
        constexpr std::int32_t GetData = 4;
        QCOMPARE(reached(lost(Create, true), 37), 1U);
        QCOMPARE(reached(lost(Create, true), 38), 0U);
        QCOMPARE(reached(lost(Create, false), 38), 1U);
        QCOMPARE(reached(lost(GetData, false), 38), 0U);
    }

    void detectsBareQuorumAfterFullOutage() {
        CheckedTrace trace;
        trace.startNodes();
        for (int n = 1; n <= 3; ++n)
            trace.add(n, trace::NodeKilled{1});
        trace.add(1, trace::NodeStarted{2});
        trace.add(2, trace::NodeStarted{2});
        trace.established(2, 2);
        QCOMPARE(reached(trace, 40), 1U);

        trace.established(2, 3);
        QCOMPARE(reached(trace, 40), 1U);
    }
};

QTEST_APPLESS_MAIN(TestGoals)

}  // namespace tst_goals

#include "tst_goals.moc"
