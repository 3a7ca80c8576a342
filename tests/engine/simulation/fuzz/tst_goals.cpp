// Tests how GoalTracker detects reachability goals (verification.md 4c) that span several records. The traces are
// handwritten, and some narrowly miss a goal.
#include <QTest>

#include "engine/simulation/fuzz/goal_tracker.h"
#include "tests/engine/invariants/history.h"

namespace tst_goals {

using namespace qs;
using namespace qs::fuzz;
using invariants::History;
using invariants::node;

namespace {

std::uint64_t reached(const History& h, int number, int voters = 3) {
    GoalTracker watch(Membership::ofSize(voters, 0));
    for (const trace::Record& r : h.records())
        watch.observe(r, h.tables());
    watch.finish();
    return watch.counts()[static_cast<std::size_t>(number - 1)];
}
void role(History& h, int n, trace::Role role, trace::Phase phase = trace::Phase::None) {
    h.add(n, trace::RoleChanged{role, phase, {}, {}, {}});
}
void start(History& h, int voters) {
    for (int n = 1; n <= voters; ++n)
        h.add(n, trace::NodeStarted{1});
}
void vote(History& h, int n, int whom, std::uint32_t epoch, std::uint32_t counter) {
    h.add(n, trace::VoteChanged{node(whom), Zxid::of(Epoch{1}, counter), Epoch{epoch}, 1});
}
void cut(History& h, int a, int b) {
    h.add(0, trace::FaultChanged{FaultKind::Cut, true, node(a), node(b)});
}
void epochOnDisk(History& h, int n) {
    h.add(n, trace::Persisted{trace::PersistedKind::CurrentEpoch, Epoch{2}, {}, {}});
}
void call(History& h, int xid, std::int32_t opcode) {
    h.add(1, trace::ClientCall{ConnectionId{7}, SessionId{9}, xid, opcode, {}});
}

}  // namespace

class TestGoals : public QObject {
    Q_OBJECT

private slots:
    void goalsAreNumberedConsecutively() {
        QCOMPARE(allCoverageGoals().size(), std::size_t{45});
        for (std::size_t i = 0; i < allCoverageGoals().size(); ++i)
            QCOMPARE(allCoverageGoals()[i].number, static_cast<int>(i) + 1);
        QCOMPARE(idOf(allCoverageGoals()[6]), std::string("W-07"));
    }

    void detectsOnlyCompleteThreeTwoPartition() {
        History h;
        for (const int a : {1, 2})
            for (const int b : {3, 4, 5})
                cut(h, a, b);
        QCOMPARE(reached(h, 2, 5), std::uint64_t{1});
        QCOMPARE(reached(h, 2, 3), std::uint64_t{0});
        History leaky;
        for (const int b : {3, 4, 5})
            cut(leaky, 1, b);
        for (const int b : {3, 4})
            cut(leaky, 2, b);
        QCOMPARE(reached(leaky, 2, 5), std::uint64_t{0});
    }

    void detectsDuelingProposers() {
        const auto duel = [](std::initializer_list<int> rejected, bool isChosenBetween) {
            History h;
            for (const int proposer : rejected) {
                h.add(proposer, trace::BallotAbandoned{Ballot::of(1, node(proposer)), Ballot::of(2, node(1)), node(3)});
                if (isChosenBetween) h.add(3, trace::ValueChosen{});
            }
            return reached(h, 41);
        };
        QCOMPARE(duel({1, 2, 1}, false), std::uint64_t{1});
        QCOMPARE(duel({1, 2, 2}, false), std::uint64_t{0});
        QCOMPARE(duel({1, 2, 1}, true), std::uint64_t{0});
    }

    void attributesEachVoteChangeToOneReason() {
        History h;
        vote(h, 1, 1, 1, 5);
        vote(h, 1, 2, 1, 5);
        vote(h, 1, 3, 1, 6);
        vote(h, 1, 2, 2, 1);
        QCOMPARE(reached(h, 6), std::uint64_t{1});
        QCOMPARE(reached(h, 8), std::uint64_t{1});
        QCOMPARE(reached(h, 7), std::uint64_t{1});
    }

    void detectsCrashBeforeAndAfterEpochIsPersisted() {
        const auto dying = [](bool withEpoch, bool acked) {
            History h;
            start(h, 3);
            h.add(3, trace::SyncChosen{node(1), trace::SyncMode::Diff, {}, 1});
            h.durable(1, h.txn(1, 1, {}));
            if (withEpoch) epochOnDisk(h, 1);
            if (acked) h.add(3, trace::MessageReceived{1, node(1), trace::MessageKind::Ack, trace::Channel::Quorum});
            h.add(1, trace::NodeKilled{1});
            return h;
        };
        QCOMPARE(reached(dying(false, false), 16), std::uint64_t{1});
        QCOMPARE(reached(dying(true, false), 16), std::uint64_t{0});
        QCOMPARE(reached(dying(true, false), 17), std::uint64_t{1});
        QCOMPARE(reached(dying(true, true), 17), std::uint64_t{0});
    }

    void detectsSyncInterruptedBeforeServing() {
        History h;
        start(h, 3);
        h.add(3, trace::SyncChosen{node(1), trace::SyncMode::Snap, {}, 0});
        h.serving(1);
        h.add(1, trace::NodeKilled{1});
        QCOMPARE(reached(h, 14), std::uint64_t{0});
        h.add(3, trace::SyncChosen{node(2), trace::SyncMode::Snap, {}, 0});
        h.add(2, trace::MessageReceived{0, node(3), trace::MessageKind::SnapData, trace::Channel::Quorum});
        role(h, 2, trace::Role::Looking);
        QCOMPARE(reached(h, 14), std::uint64_t{1});
    }

    void detectsAdoptedAndDiscardedProposals() {
        History h;
        start(h, 3);
        role(h, 3, trace::Role::Leading);
        const auto kept = h.txn(1, 1, {});
        const auto lost = h.txn(1, 2, kept);
        h.add(3, trace::Proposed{kept, h.zxid(kept)});
        h.add(3, trace::Proposed{lost, h.zxid(lost)});
        h.add(3, trace::NodeKilled{1});
        QCOMPARE(reached(h, 3), std::uint64_t{1});
        h.established(1, 2, kept);
        QCOMPARE(reached(h, 22), std::uint64_t{1});
        QCOMPARE(reached(h, 21), std::uint64_t{1});
    }

    void detectsLostResponsesOnlyForWrites() {
        const auto lost = [](std::int32_t opcode, bool committed) {
            History h;
            start(h, 3);
            h.add(1, trace::SessionOpened{ConnectionId{7}, SessionId{9}, 4000, false});
            call(h, 5, opcode);
            h.add(1, trace::ClientDisconnected{ConnectionId{7}, SessionId{9}, {}});
            tree::Txn txn;
            txn.session = SessionId{9};
            txn.cxid = 5;
            txn.zxid = Zxid::of(Epoch{1}, 1);
            txn.body = tree::DeleteTxn{"/x"};
            if (committed) h.committed(3, h.intern(txn, {}));
            return h;
        };
        constexpr std::int32_t Create = 1;
        constexpr std::int32_t GetData = 4;
        QCOMPARE(reached(lost(Create, true), 37), std::uint64_t{1});
        QCOMPARE(reached(lost(Create, true), 38), std::uint64_t{0});
        QCOMPARE(reached(lost(Create, false), 38), std::uint64_t{1});
        QCOMPARE(reached(lost(GetData, false), 38), std::uint64_t{0});
    }

    void detectsBareQuorumAfterFullOutage() {
        History h;
        start(h, 3);
        for (int n = 1; n <= 3; ++n)
            h.add(n, trace::NodeKilled{1});
        h.add(1, trace::NodeStarted{2});
        h.add(2, trace::NodeStarted{2});
        h.established(2, 2);
        QCOMPARE(reached(h, 40), std::uint64_t{1});
        h.established(2, 3);
        QCOMPARE(reached(h, 40), std::uint64_t{1});
    }
};

QTEST_APPLESS_MAIN(TestGoals)

}  // namespace tst_goals

#include "tst_goals.moc"
