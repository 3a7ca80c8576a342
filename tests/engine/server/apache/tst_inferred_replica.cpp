// Tests for InferredReplica. They cover the orders of messages that real servers produce only rarely. The
// interoperability tests in test_apache.py cover the usual ones.
#include <QTest>

#include "engine/server/apache/inferred_replica.h"
#include "engine/server/control/trace_collector.h"
#include "engine/zookeeper/tree/placeholder_txn.h"
#include "tests/support/process_trace.h"

namespace tst_inferred_replica {

using namespace qs;
using namespace qs::test;
using trace::Role;

namespace {

constexpr NodeId One{1};
constexpr NodeId Two{2};
constexpr Epoch First{1};
constexpr Epoch Second{2};

config::ZooConfig threeServers() {
    return config::parseZooConfig(
               "dataDir=/d\ninitLimit=5\nsyncLimit=2\nserver.1=zk1:1:2\nserver.2=zk2:3:4\nserver.3=zk3:5:6", {})
        .value();
}

/// A server whose messages the test supplies. It has one peer at a time.
struct Server {
    explicit Server(NodeId self)
        : id(self), recorder(self, {.membership = Membership::ofSize(3, 0), .coverage = trace::ProxyCoverage}) {
        const storage::RecoveryResult found = storage::recover(storage::FileContentMap{}).value();
        recorder.onRecovered(found);
        replica.emplace(recorder, id, threeServers(), found.state, [this](Zxid) { return onDisk; });
    }
    void send(const zab::QuorumPacket& packet) { replica->onPacketSent(peer, connection, packet); }
    void receive(const zab::QuorumPacket& packet) { replica->onPacketReceived(peer, connection, packet); }
    void connect(NodeId other) {
        peer = other;
        recorder.updateClock();
        ++connection;
        recorder.onConnectionOpened(peer, connection, {connection});
    }
    void voteForItself(Zxid zxid) { replica->onVoteSent(Two, {Role::Looking, {id, zxid, {}}, 1}); }
    void lead(Epoch epoch, const zab::QuorumPacket& sync) {
        replica->onQuorumPortChanged(true);
        connect(Two);
        receive(zab::LearnerInfo{});
        send(zab::LeaderInfo{epoch});
        receive(zab::AckEpoch{});
        send(sync);
        send(zab::NewLeader{epoch});
        receive(zab::Ack{Zxid::of(epoch, 0)});
        send(zab::UpToDate{});
    }
    void follow(Epoch epoch, Zxid last, const zab::QuorumPacket& sync) {
        replica->onConnectingTo(One);
        connect(One);
        send(zab::LearnerInfo{});
        receive(zab::LeaderInfo{epoch});
        send(zab::AckEpoch{last, {}});
        receive(sync);
        receive(zab::NewLeader{epoch});
        send(zab::Ack{Zxid::of(epoch, 0)});
        receive(zab::UpToDate{});
        send(zab::Ack{Zxid::of(epoch, 0)});
    }

    NodeId id;
    server::TraceRecorder recorder;
    std::optional<apache::InferredReplica> replica;
    std::vector<tree::TxnPtr> onDisk;
    NodeId peer;
    std::uint32_t connection = 0;
};

trace::Batch traceOf(std::initializer_list<Server*> servers) {
    control::TraceCollector collector({});
    for (Server* each : servers)
        if (const QString error = feed(collector, each->id, each->recorder.takeSections()); !error.isEmpty())
            qFatal("%s", qPrintable(error));
    return collector.takeRecords(VirtualTime::never());
}

}  // namespace

class TestInferredReplica : public QObject {
    Q_OBJECT
private slots:
    void responseProvesCommitOnlyAfterQuorum() {
        Server leader(One);
        leader.lead(First, zab::Diff{});
        leader.send(zab::Proposal{txn(1)});
        leader.send(zab::Proposal{txn(2)});
        leader.receive(zab::Ack{txn(1)->zxid});
        leader.replica->onResponse(txn(2)->zxid);
        leader.send(zab::Commit{txn(1)->zxid});
        const trace::Batch batch = traceOf({&leader});
        const auto commits = all<trace::Committed>(batch);
        QCOMPARE(commits.size(), 1UZ);
        QVERIFY(trace::as<trace::Committed>(*commits[0])->zxid == txn(1)->zxid);
    }

    void repeatedVoteDoesNotEndRole() {
        Server leader(One);
        leader.voteForItself({});
        leader.lead(First, zab::Diff{});
        leader.send(zab::Proposal{txn(1)});
        leader.voteForItself({});
        QVERIFY(leader.replica->status().serving);
        QVERIFY(leader.replica->status().lastZxid == txn(1)->zxid);
    }

    void proposalsThatNeverLeftTheLeaderComeFromItsLog() {
        Server leader(One);
        leader.lead(First, zab::Diff{});
        leader.replica->onQuorumPortChanged(false);
        leader.onDisk = {txn(1), txn(2)};
        leader.voteForItself(txn(2)->zxid);
        leader.lead(Second, zab::Diff{txn(2)->zxid});
        const trace::Batch batch = traceOf({&leader});
        QCOMPARE(all<trace::Applied>(batch).size(), 2UZ);
        QVERIFY(trace::as<trace::ServingStarted>(*all<trace::ServingStarted>(batch).back())->zxid == txn(2)->zxid);
    }

    void successorWithoutAVoteLeadsWithWhatItHasLogged() {
        Server successor(Two);
        successor.follow(First, {}, zab::Diff{});
        successor.receive(zab::Proposal{txn(1)});
        successor.receive(zab::Proposal{txn(2)});
        successor.onDisk = {txn(1)};
        successor.replica->onQuorumPortChanged(true);
        QVERIFY(successor.replica->status().lastZxid == txn(1)->zxid);
    }

    void learnerServesOnlyAfterItsNextPacket() {
        Server follower(Two);
        follower.follow(First, {}, zab::Diff{});
        QVERIFY(!follower.replica->status().serving);
        follower.send(zab::Ping{});
        QVERIFY(follower.replica->status().serving);
    }

    void learnerDropsProposalsThatItHasNotRead() {
        Server follower(Two);
        follower.follow(First, {}, zab::Diff{});
        follower.receive(zab::Proposal{txn(1)});
        follower.receive(zab::Proposal{txn(2)});
        follower.receive(zab::Commit{txn(2)->zxid});
        follower.replica->onLeaderLost();
        follower.follow(Second, txn(1)->zxid, zab::Diff{txn(1)->zxid});
        QVERIFY(follower.replica->status().lastZxid == txn(1)->zxid);
    }

    /// Apache ZooKeeper gives such a snapshot the zxid 2:0, which no transaction has.
    void snapshotAtStartOfEpochHasInitialHistory() {
        const zab::Snap snap{std::make_shared<const zab::Snapshot>(
            zab::Snapshot{tree::Tree(), tree::placeholderTxn(Zxid::of(Second, 0))})};
        Server leader(One);
        leader.lead(First, zab::Diff{});
        leader.send(zab::Proposal{txn(1)});
        leader.replica->onQuorumPortChanged(false);
        leader.onDisk = {txn(1)};
        leader.lead(Second, snap);
        Server follower(Two);
        follower.follow(Second, {}, snap);
        const trace::Batch batch = traceOf({&leader, &follower});
        const trace::Record& last = *all<trace::ServingStarted>(batch).back();
        QVERIFY(last.node == Two);
        QVERIFY(trace::as<trace::ServingStarted>(last)->txn ==
                trace::as<trace::Proposed>(*all<trace::Proposed>(batch)[0])->txn);
    }
};

QTEST_APPLESS_MAIN(TestInferredReplica)

}  // namespace tst_inferred_replica

#include "tst_inferred_replica.moc"
