// Tests how GoalTracker detects reachability goals (verification.md 4c) that span several records. The traces are
// handwritten, and some narrowly miss a goal.
#include <QTest>

#include "engine/simulation/fuzz/goal_tracker.h"
#include "engine/zookeeper/codec/client_protocol.h"
#include "tests/engine/invariants/checked_trace.h"

namespace tst_goals {

using namespace qs;
using namespace qs::fuzz;
using namespace qs::test;

namespace {

/// The goals under test, with their numbers in allCoverageGoals().
enum class Goal {
    ThreeTwoPartition = 2,
    QuorumLostInFlight = 3,
    VoteForHigherId = 6,
    VoteForHigherEpoch = 7,
    VoteForHigherZxid = 8,
    SnapInterrupted = 14,
    CrashBeforeEpoch = 16,
    CrashBeforeAck = 17,
    ProposalLost = 21,
    ProposalAdopted = 22,
    CommittedDespiteLoss = 37,
    UncommittedAfterLoss = 38,
    MinimalQuorumAfterOutage = 40,
    Duel = 41,
};

std::uint64_t timesReached(const CheckedTrace& trace, Goal goal, int voters = 3) {
    GoalTracker tracker(Membership::ofSize(voters, 0));
    for (const trace::Record& record : trace.records())
        tracker.observe(record, trace.tables());
    tracker.finish();
    return tracker.counts()[static_cast<std::size_t>(goal) - 1];
}

void changeRole(CheckedTrace& trace, int node, trace::Role role) {
    trace.add(node, trace::RoleChanged{role, trace::Phase::None, {}, {}, {}});
}

/// Cuts the link from each node in `from` to each node in `to`.
void cut(CheckedTrace& trace, std::initializer_list<int> from, std::initializer_list<int> to) {
    for (const int a : from)
        for (const int b : to)
            trace.add(0, trace::FaultChanged{FaultKind::Cut, true, nodeId(a), nodeId(b)});
}

struct Vote {
    int candidate;
    std::uint32_t epoch;
    std::uint32_t zxidCounter;
};

void voteAtNode1(CheckedTrace& trace, const Vote& vote) {
    trace.add(1, trace::VoteChanged{.voteFor = nodeId(vote.candidate),
                                    .zxid = Zxid::of(Epoch{1}, vote.zxidCounter),
                                    .peerEpoch = Epoch{vote.epoch},
                                    .round = 1});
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
        cut(trace, {1, 2}, {3, 4, 5});
        QCOMPARE(timesReached(trace, Goal::ThreeTwoPartition, /*voters=*/5), 1U);
        QCOMPARE(timesReached(trace, Goal::ThreeTwoPartition, /*voters=*/3), 0U);

        // Node 2 can still reach node 5.
        CheckedTrace leaky;
        cut(leaky, {1}, {3, 4, 5});
        cut(leaky, {2}, {3, 4});
        QCOMPARE(timesReached(leaky, Goal::ThreeTwoPartition, /*voters=*/5), 0U);
    }

    /// A duel is three rejected ballots in a row from alternating proposers, with no value chosen between them.
    void detectsDuelingProposers() {
        const auto duel = [](std::initializer_list<int> rejected, bool isChosenBetween) {
            CheckedTrace trace;
            for (const int proposer : rejected) {
                trace.add(proposer,
                          trace::BallotAbandoned{Ballot::of(1, nodeId(proposer)), Ballot::of(2, nodeId(1)), nodeId(3)});
                if (isChosenBetween) trace.add(3, trace::ValueChosen{});
            }
            return timesReached(trace, Goal::Duel);
        };

        QCOMPARE(duel({1, 2, 1}, /*isChosenBetween=*/false), 1U);
        QCOMPARE(duel({1, 2, 2}, /*isChosenBetween=*/false), 0U);
        QCOMPARE(duel({1, 2, 1}, /*isChosenBetween=*/true), 0U);
    }

    /// Votes are ordered by epoch, then by zxid, and then by server ID.
    void attributesEachVoteChangeToOneReason() {
        CheckedTrace trace;
        voteAtNode1(trace, {.candidate = 1, .epoch = 1, .zxidCounter = 5});
        voteAtNode1(trace, {.candidate = 2, .epoch = 1, .zxidCounter = 5});
        voteAtNode1(trace, {.candidate = 3, .epoch = 1, .zxidCounter = 6});
        voteAtNode1(trace, {.candidate = 2, .epoch = 2, .zxidCounter = 1});

        QCOMPARE(timesReached(trace, Goal::VoteForHigherId), 1U);
        QCOMPARE(timesReached(trace, Goal::VoteForHigherZxid), 1U);
        QCOMPARE(timesReached(trace, Goal::VoteForHigherEpoch), 1U);
    }

    /// Node 1 syncs with node 3, and crashes after one of the steps of the sync.
    void detectsCrashBeforeAndAfterEpochIsPersisted() {
        enum Step { HistoryPersisted, EpochPersisted, AckReceived };
        const auto crashAfter = [](Step last) {
            CheckedTrace trace;
            trace.startNodes();
            trace.add(3, trace::SyncChosen{nodeId(1), trace::SyncMode::Diff, {}, 1});
            trace.durable(1, trace.txn(1, 1, {}));
            if (last >= EpochPersisted) trace.savedCurrentEpoch(1, 2);
            if (last >= AckReceived)
                trace.add(3, trace::MessageReceived{1, nodeId(1), trace::MessageKind::Ack, trace::Channel::Quorum});
            trace.add(1, trace::NodeKilled{1});
            return trace;
        };

        QCOMPARE(timesReached(crashAfter(HistoryPersisted), Goal::CrashBeforeEpoch), 1U);
        QCOMPARE(timesReached(crashAfter(EpochPersisted), Goal::CrashBeforeEpoch), 0U);
        QCOMPARE(timesReached(crashAfter(EpochPersisted), Goal::CrashBeforeAck), 1U);
        QCOMPARE(timesReached(crashAfter(AckReceived), Goal::CrashBeforeAck), 0U);
    }

    void detectsSyncInterruptedBeforeServing() {
        CheckedTrace trace;
        trace.startNodes();

        // Node 1 crashes only after its sync is complete.
        trace.add(3, trace::SyncChosen{nodeId(1), trace::SyncMode::Snap, {}, 0});
        trace.serving(1);
        trace.add(1, trace::NodeKilled{1});
        QCOMPARE(timesReached(trace, Goal::SnapInterrupted), 0U);

        // Node 2 gives up in the middle of the snapshot.
        trace.add(3, trace::SyncChosen{nodeId(2), trace::SyncMode::Snap, {}, 0});
        trace.add(2, trace::MessageReceived{0, nodeId(3), trace::MessageKind::SnapData, trace::Channel::Quorum});
        changeRole(trace, 2, trace::Role::Looking);
        QCOMPARE(timesReached(trace, Goal::SnapInterrupted), 1U);
    }

    void detectsAdoptedAndDiscardedProposals() {
        CheckedTrace trace;
        trace.startNodes();
        changeRole(trace, 3, trace::Role::Leading);
        const auto kept = trace.txn(1, 1, {});
        const auto lost = trace.txn(1, 2, kept);
        trace.proposed(3, kept);
        trace.proposed(3, lost);
        trace.add(3, trace::NodeKilled{1});
        QCOMPARE(timesReached(trace, Goal::QuorumLostInFlight), 1U);

        // The new leader's history has only the first of the two proposals.
        trace.established(1, 2, kept);
        QCOMPARE(timesReached(trace, Goal::ProposalAdopted), 1U);
        QCOMPARE(timesReached(trace, Goal::ProposalLost), 1U);
    }

    /// The client disconnects while its request is pending.
    void detectsLostResponsesOnlyForWrites() {
        const auto lost = [](codec::Opcode opcode, bool isCommitted) {
            const ConnectionId connection{7};
            const SessionId session{9};
            const std::int32_t xid = 5;
            CheckedTrace trace;
            trace.startNodes();
            trace.add(1, trace::SessionOpened{
                             .connection = connection, .session = session, .timeoutMs = 4000, .resumed = false});
            trace.add(1, trace::ClientCall{connection, session, xid, static_cast<std::int32_t>(opcode), {}});
            trace.add(1, trace::ClientDisconnected{connection, session, {}});

            tree::Txn txn;
            txn.session = session;
            txn.cxid = xid;
            txn.zxid = Zxid::of(Epoch{1}, 1);
            txn.body = tree::DeleteTxn{"/x"};
            if (isCommitted) trace.committed(3, trace.txn(txn, {}));
            return trace;
        };

        using enum codec::Opcode;
        QCOMPARE(timesReached(lost(Create, /*isCommitted=*/true), Goal::CommittedDespiteLoss), 1U);
        QCOMPARE(timesReached(lost(Create, /*isCommitted=*/true), Goal::UncommittedAfterLoss), 0U);
        QCOMPARE(timesReached(lost(Create, /*isCommitted=*/false), Goal::UncommittedAfterLoss), 1U);
        QCOMPARE(timesReached(lost(GetData, /*isCommitted=*/false), Goal::UncommittedAfterLoss), 0U);
    }

    void detectsBareQuorumAfterFullOutage() {
        CheckedTrace trace;
        trace.startNodes();
        for (int n = 1; n <= 3; ++n)
            trace.add(n, trace::NodeKilled{1});
        trace.add(1, trace::NodeStarted{2});
        trace.add(2, trace::NodeStarted{2});
        trace.established(2, 2);
        QCOMPARE(timesReached(trace, Goal::MinimalQuorumAfterOutage), 1U);

        // Only the first epoch after the outage counts.
        trace.established(2, 3);
        QCOMPARE(timesReached(trace, Goal::MinimalQuorumAfterOutage), 1U);
    }
};

QTEST_APPLESS_MAIN(TestGoals)

}  // namespace tst_goals

#include "tst_goals.moc"
