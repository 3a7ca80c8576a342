// Uses handcrafted packets to test which ACKs the leader needs before it acts, and which disk operations (zab::Persist)
// its messages wait for.
#include <QTest>

#include "engine/protocols/zab/leader.h"
#include "tests/support/durations.h"

namespace tst_leader {

using namespace qs;
using namespace qs::zab;

namespace {

const NodeId F1{1};
const NodeId F2{2};

/// Server 3 as the leader, with connections from both followers.
struct LeadingServer {
    Config config;
    Core core;
    Leader leader;
    Effects out;

    static Config configOf(std::uint64_t newId = 0) {
        Config c;
        c.newEnsembleId = newId;
        c.self = NodeId{3};
        c.membership = Membership::ofSize(3, 0);
        return c;
    }
    explicit LeadingServer(DurableState durable = {}, const Config& c = configOf()) : config(c), core(config, durable) {
        leader.start(core, out);
        leader.onConnection(core, {F1, 11}, {}, out);
        leader.onConnection(core, {F2, 12}, {}, out);
    }
    void from(NodeId node, const QuorumPacket& packet, test::Time now = {}) {
        leader.onPacket(core, node, node == F1 ? 11 : 12, packet, now, out);
    }
    void syncDisk() {
        core.onPersisted(core.lastPersistId());
        leader.onPersisted(core, {}, out);
    }
    /// Takes F1 through discovery and synchronization.
    void establishWithF1(std::optional<EnsembleId> id = {}) {
        join(F1, id);
        syncDisk();
        from(F1, Ack{Zxid::of(leader.epoch(), 0)});
    }
    /// Sends FOLLOWERINFO and ACKEPOCH from a follower.
    void join(NodeId node, std::optional<EnsembleId> id = {}) {
        LearnerInfo info{Epoch{0}, false, 0, Epoch{0}};
        info.ensembleId = id;
        from(node, info);
        from(node, AckEpoch{{}, Epoch{0}});
    }
    template <class Packet>
    int sent(NodeId to) const {
        int n = 0;
        for (const Effect& e : out) {
            const auto* send = std::get_if<Send>(&e);
            const auto* packet = send ? std::get_if<QuorumPacket>(&send->message) : nullptr;
            if (packet && send->to == to && std::holds_alternative<Packet>(*packet)) ++n;
        }
        return n;
    }
    /// Returns the last packet of this type sent to the node, or a default packet if there is none.
    template <class Packet>
    Packet last(NodeId to) const {
        Packet found;
        for (const Effect& e : out) {
            const auto* send = std::get_if<Send>(&e);
            const auto* packet = send && send->to == to ? std::get_if<QuorumPacket>(&send->message) : nullptr;
            if (packet && std::holds_alternative<Packet>(*packet)) found = std::get<Packet>(*packet);
        }
        return found;
    }
    template <class Packet>
    std::uint64_t waitsFor(NodeId to) const {
        for (const Effect& e : out) {
            const auto* send = std::get_if<Send>(&e);
            const auto* packet = send ? std::get_if<QuorumPacket>(&send->message) : nullptr;
            if (packet && send->to == to && std::holds_alternative<Packet>(*packet)) return send->afterPersistId;
        }
        return 0;
    }
    tree::TxnPtr propose() {
        tree::Txn t;
        t.zxid = leader.nextZxid();
        t.body = tree::CreateSessionTxn{1000};
        auto txn = std::make_shared<const tree::Txn>(t);
        leader.propose(core, txn, {}, out);
        return txn;
    }
};

}  // namespace

class TestLeader : public QObject {
    Q_OBJECT
private slots:
    void waitsForAckBehindRequestsButNotBehindPings() {
        const auto isDropped = [](const QuorumPacket& packet) {
            LeadingServer server;
            server.establishWithF1();
            server.propose();
            for (auto now = 250ms; now < 4s; now += 250ms) {
                server.from(F1, packet, now);
                server.leader.onTimer(server.core, trace::TimerKind::LeaderTick, test::Time(now), server.out);
            }
            return !server.leader.syncedLearners().contains(F1);
        };
        QVERIFY(!isDropped(Request{SessionId{1}, 1, SyncRequest{}, {}}));
        QVERIFY(isDropped(Ping{}));
    }

    void persistsEpochBeforeAnnouncingIt() {
        LeadingServer server;
        QCOMPARE(server.sent<LeaderInfo>(F1), 0);
        server.from(F1, LearnerInfo{Epoch{7}, false});
        QCOMPARE(server.leader.epoch().value, 8U);
        QCOMPARE(server.sent<LeaderInfo>(F1), 1);
        QVERIFY(server.waitsFor<LeaderInfo>(F1) > 0);
    }

    void rejectsImpossibleEpoch() {
        const LearnerInfo bogus{Epoch{0xfffffffe}, false, 0, Epoch{1}};
        LeadingServer server;
        server.from(F2, bogus);
        QCOMPARE(server.leader.epoch().value, 0U);

        server.establishWithF1();
        server.leader.onConnection(server.core, {F2, 12}, {}, server.out);
        server.from(F2, bogus);
        QVERIFY(!server.leader.failureReason());
        QCOMPARE(server.leader.epoch().value, 1U);
        QCOMPARE(server.sent<LeaderInfo>(F2), 0);
    }

    void observersDoNotMakeAQuorum() {
        LeadingServer server;
        server.from(F1, LearnerInfo{Epoch{7}, true});
        QCOMPARE(server.sent<LeaderInfo>(F1), 0);
    }

    void servesOnlyAfterAQuorumOfNewLeaderAcks() {
        LeadingServer server;
        server.from(F1, LearnerInfo{Epoch{0}, false});
        server.from(F1, AckEpoch{{}, Epoch{0}});
        QCOMPARE(server.sent<NewLeader>(F1), 1);
        QVERIFY(server.waitsFor<NewLeader>(F1) > 0);

        server.from(F1, Ack{Zxid::of(server.leader.epoch(), 0)});
        // The leader's own write is not durable yet, so there is only one ACK of three.
        QVERIFY(!server.leader.serving());
        server.syncDisk();
        QVERIFY(server.leader.serving());
        QCOMPARE(server.sent<UpToDate>(F1), 1);
    }

    void stepsDownIfFollowerIsAhead() {
        LeadingServer server;
        server.from(F1, LearnerInfo{Epoch{0}, false});
        server.from(F1, AckEpoch{Zxid::of(Epoch{1}, 5), Epoch{0}});
        QVERIFY(server.leader.failureReason());
    }

    /// F1 is a former voter that logged uncommitted transactions. The voters elect a leader without it.
    void nonVotingLearnerMayBeAhead() {
        Config config = LeadingServer::configOf();
        config.membership.voters.erase(F1);
        LeadingServer server({}, config);
        server.from(F1, LearnerInfo{Epoch{0}, false});
        server.from(F2, LearnerInfo{Epoch{0}, false});
        server.from(F1, AckEpoch{Zxid::of(Epoch{1}, 5), Epoch{0}});
        QVERIFY(!server.leader.failureReason());

        server.from(F2, AckEpoch{{}, Epoch{0}});
        QCOMPARE(server.sent<NewLeader>(F1), 1);
    }

    /// The leader, server 3, is the only voter in the active configuration. It has logged a three-voter configuration
    /// as 1:1, and servers 1 and 2 may have continued to 1:2. If both did, they may have committed it.
    void stepsDownIfNextConfigQuorumIsAhead_data() {
        QTest::addColumn<quint32>("first");
        QTest::addColumn<quint32>("second");
        QTest::addColumn<bool>("leads");
        QTest::newRow("neither is ahead") << 1U << 0U << true;
        QTest::newRow("one is ahead") << 1U << 2U << true;
        QTest::newRow("both are ahead") << 2U << 2U << false;
    }
    void stepsDownIfNextConfigQuorumIsAhead() {
        QFETCH(const quint32, first);
        QFETCH(const quint32, second);
        QFETCH(const bool, leads);
        Config config = LeadingServer::configOf();
        config.reconfigEnabled = true;
        config.ensemble = parseEnsemble("server.3=c:1:2:participant\nversion=1");
        config.membership = config.ensemble->membership;
        const std::string next = "server.1=a:1:2:participant\nserver.2=b:1:2:participant\nserver.3=c:1:2:participant\n";
        auto txn = std::make_shared<tree::Txn>();
        txn->zxid = Zxid::of(Epoch{1}, 1);
        txn->body = tree::ReconfigTxn{tree::Data(next + "version=100000001")};
        DurableState disk;
        disk.acceptedEpoch = disk.currentEpoch = Epoch{1};
        disk.history.append(txn);
        LeadingServer server(disk, config);
        for (const NodeId node : {F1, F2})
            server.from(node, LearnerInfo{Epoch{1}, false, 1, Epoch{1}});
        server.from(F1, AckEpoch{Zxid::of(Epoch{1}, first), Epoch{1}});
        server.from(F2, AckEpoch{Zxid::of(Epoch{1}, second), Epoch{1}});
        QCOMPARE(!server.leader.failureReason(), leads);
        QCOMPARE(server.sent<NewLeader>(F2), leads ? 1 : 0);
        QCOMPARE(server.leader.successorVote().has_value(), !leads);
        if (!leads) QVERIFY(server.leader.successorVote()->zxid == Zxid::of(Epoch{1}, 2));
    }

    void commitsOnAQuorumOnly() {
        LeadingServer server;
        server.establishWithF1();
        const auto txn = server.propose();
        QCOMPARE(server.sent<Proposal>(F1), 1);
        QCOMPARE(server.sent<Proposal>(F2), 0);

        server.from(F1, Ack{txn->zxid});
        QCOMPARE(server.sent<Commit>(F1), 0);  // the leader's own log is not durable yet

        server.syncDisk();
        QCOMPARE(server.sent<Commit>(F1), 1);
        QVERIFY(server.core.tree().lastZxid() == txn->zxid);
    }

    void lateJoinerGetsOutstandingProposals() {
        LeadingServer server;
        server.establishWithF1();
        server.propose();
        server.from(F2, LearnerInfo{Epoch{0}, false});
        server.from(F2, AckEpoch{{}, Epoch{0}});
        QCOMPARE(server.sent<Proposal>(F2), 1);
        QCOMPARE(server.sent<Commit>(F2), 0);

        server.from(F2, Ack{Zxid::of(server.leader.epoch(), 0)});
        QCOMPARE(server.sent<UpToDate>(F2), 1);
    }

    /// F1 acknowledges a proposal and then loses it from its disk. The DIFF resends it.
    void discardsAckWhenFollowerLosesProposal() {
        LeadingServer server;
        server.establishWithF1();
        const auto first = server.propose();
        server.from(F1, Ack{first->zxid});
        server.syncDisk();
        const auto second = server.propose();
        server.from(F1, Ack{second->zxid});
        server.leader.onConnectionDown({F1, 11});
        server.leader.onConnection(server.core, {F1, 11}, {}, server.out);
        server.from(F1, LearnerInfo{server.leader.epoch(), false});
        server.from(F1, AckEpoch{first->zxid, std::nullopt});
        QCOMPARE(server.sent<Diff>(F1), 2);
        const int before = server.sent<Commit>(F1);
        server.syncDisk();
        QCOMPARE(server.sent<Commit>(F1), before);  // the leader's copy is the only one
    }

    /// F2 has a disk from another ensemble. F1 and the leader keep serving.
    void doesNotStepDownForForeignPeer() {
        LeadingServer server;
        server.establishWithF1();
        server.from(F2, LearnerInfo{Epoch{9}, false, 0, Epoch{9}});
        QVERIFY(!server.leader.failureReason());
    }

    /// F1 and the leader started with empty disks. A TRUNC would delete F2's data, which predates their ensemble.
    void emptyLeaderDoesNotTruncateData() {
        LeadingServer server;
        server.establishWithF1();
        QVERIFY(server.leader.epoch() == Epoch{1});
        server.from(F2, LearnerInfo{Epoch{1}, false, 0, Epoch{1}});
        server.from(F2, AckEpoch{Zxid::of(Epoch{1}, 5), std::nullopt});
        QVERIFY(server.leader.failureReason());
        QCOMPARE(server.sent<Trunc>(F2), 0);
    }
    /// F2 has accepted epoch 9 from a leader that was never established.
    void stepsDownForHigherAcceptedEpoch() {
        LeadingServer server;
        server.establishWithF1();
        server.from(F2, LearnerInfo{Epoch{9}, false, 0, Epoch{0}});
        QVERIFY(server.leader.failureReason());
    }

    void firstLeaderGeneratesId() {
        LeadingServer server({}, LeadingServer::configOf(77));
        server.establishWithF1(EnsembleId{});
        QVERIFY((server.last<Diff>(F1).ensembleId == EnsembleId{77, server.leader.epoch(), false}));
        QVERIFY(server.last<UpToDate>(F1).isEnsembleIdAgreed);
        QVERIFY((server.core.ensembleId() == EnsembleId{77, server.leader.epoch(), true}));
        server.join(F2, EnsembleId{});
        QVERIFY(server.last<Diff>(F2).ensembleId.agreed);
    }
    /// A leader that crashed may have proposed 55 to a quorum.
    void proposesLatestId() {
        DurableState disk;
        disk.acceptedEpoch = disk.currentEpoch = Epoch{3};
        disk.ensembleId = {44, Epoch{1}, false};
        LeadingServer server(disk, LeadingServer::configOf(77));
        server.establishWithF1(EnsembleId{55, Epoch{2}, false});
        QCOMPARE(server.core.ensembleId().value, std::uint64_t{55});
    }
    /// F1 is an Apache ZooKeeper server. It may have accepted the epoch instead of a server that knows an ID.
    void proposesNoIdUnlessQuorumReportsIds() {
        LeadingServer server({}, LeadingServer::configOf(77));
        server.establishWithF1();
        server.join(F2, EnsembleId{});
        QCOMPARE(server.last<Diff>(F2).ensembleId.value, std::uint64_t{0});
        QCOMPARE(server.core.ensembleId().value, std::uint64_t{0});
    }
    /// F2 reports its ID, but the epoch is established with F1, an Apache ZooKeeper server.
    void idAgreementCountsOnlyServersThatPersistIt() {
        LeadingServer server({}, LeadingServer::configOf(77));
        server.from(F1, LearnerInfo{Epoch{0}, false});
        server.join(F2, EnsembleId{});
        server.from(F1, AckEpoch{{}, Epoch{0}});
        server.syncDisk();
        server.from(F1, Ack{Zxid::of(server.leader.epoch(), 0)});
        QVERIFY(server.leader.serving());
        QVERIFY((server.core.ensembleId() == EnsembleId{77, server.leader.epoch(), false}));

        server.from(F2, Ack{Zxid::of(server.leader.epoch(), 0)});
        QVERIFY(server.last<UpToDate>(F2).isEnsembleIdAgreed);
        QVERIFY(server.core.ensembleId().agreed);
    }
    void rejectsLearnerFromAnotherEnsemble() {
        DurableState disk;
        disk.ensembleId = {77, Epoch{0}, true};
        LeadingServer server(disk, LeadingServer::configOf(78));
        server.join(F2, EnsembleId{55, Epoch{9}, true});
        QCOMPARE(server.sent<LeaderInfo>(F2), 0);
        server.establishWithF1(EnsembleId{55, Epoch{9}, false});
        QVERIFY(server.last<Diff>(F1).ensembleId == disk.ensembleId);
    }

    /// A standalone Apache ZooKeeper server writes in epoch 0.
    void sendsSnapshotInsteadOfTruncatingStandaloneWrites() {
        LeadingServer server;
        server.establishWithF1();
        server.from(F2, LearnerInfo{Epoch{0}, false, 0, Epoch{0}});
        server.from(F2, AckEpoch{Zxid::of(Epoch{0}, 9), Epoch{0}});
        QCOMPARE(server.sent<Trunc>(F2), 0);
        QCOMPARE(server.sent<Snap>(F2), 1);
    }

    /// The log is a backup of another ensemble, whose second transaction is a reconfiguration.
    void supersedesInheritedConfiguration() {
        const std::string own = "server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\n";
        Config config = LeadingServer::configOf();
        config.reconfigEnabled = true;
        config.ensemble = parseEnsemble(own + "version=100000000");
        DurableState disk;
        disk.acceptedEpoch = disk.currentEpoch = Epoch{1};
        disk.inheritedConfigVersion = 0x100000002;
        const tree::TxnBody session = tree::CreateSessionTxn{1000};
        const tree::TxnBody reconfig = tree::ReconfigTxn{tree::Data("server.3=production:1:2\nversion=100000002")};
        for (const std::uint32_t i : {1U, 2U})
            disk.history.append(std::make_shared<const tree::Txn>(
                tree::Txn{{}, 0, Zxid::of(Epoch{1}, i), 0, i == 1 ? session : reconfig}));
        LeadingServer server(disk, config);
        QVERIFY(!server.core.proposedEnsemble());

        server.from(F1, LearnerInfo{Epoch{1}, false, 0, Epoch{1}});
        server.from(F1, AckEpoch{Zxid::of(Epoch{1}, 1), Epoch{1}});
        QCOMPARE(server.sent<Snap>(F1), 1);
        const tree::Znode* sent = server.last<Snap>(F1).snapshot->tree.find(tree::ConfigZnodePath);
        QCOMPARE(std::string(*sent->data), config.ensemble->text);

        server.syncDisk();
        server.from(F1, Ack{Zxid::of(Epoch{2}, 0)});
        QCOMPARE(server.core.ensemble()->text, parseEnsemble(own + "version=200000000")->text);
    }

    void truncationRevokesAcks() {
        LeadingServer server;
        server.establishWithF1();
        const auto txn = server.propose();
        server.from(F1, Ack{txn->zxid});
        server.leader.onConnectionDown({F1, 11});
        server.leader.onConnection(server.core, {F1, 11}, {}, server.out);
        server.from(F1, LearnerInfo{server.leader.epoch(), false});
        server.from(F1, AckEpoch{txn->zxid, std::nullopt});
        QCOMPARE(server.sent<Trunc>(F1) + server.sent<Snap>(F1), 1);

        server.syncDisk();
        QCOMPARE(server.sent<Commit>(F1), 0);  // only one durable copy is left, regardless of earlier ACKs
    }
};

QTEST_APPLESS_MAIN(TestLeader)

}  // namespace tst_leader

#include "tst_leader.moc"
