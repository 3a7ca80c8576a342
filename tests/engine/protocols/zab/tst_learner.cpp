// Tests the learner with handcrafted packets from its leader.
#include <QTest>

#include "engine/protocols/zab/learner.h"

namespace tst_learner {

using namespace qs;
using namespace qs::zab;

namespace {

const NodeId TheLeader{3};
constexpr std::uint32_t Connection = 11;
constexpr Epoch First{1};

/// Server 1 as a learner, with a connection to its leader.
struct FollowingServer {
    Core core;
    Learner learner{TheLeader};
    Effects out;

    static Config configOf() {
        Config c;
        c.self = NodeId{1};
        c.newEnsembleId = 78;
        c.membership = Membership::ofSize(3, 0);
        return c;
    }
    explicit FollowingServer(const DurableState& disk = {}) : core(configOf(), disk) {
        learner.start(core, out);
        learner.onConnection(core, {TheLeader, Connection}, out);
    }
    void receive(const QuorumPacket& packet) { learner.onPacket(core, Connection, packet, out); }
    /// Reconnects to the same leader or a new one.
    void reconnect() {
        learner = Learner(TheLeader);
        out.clear();
        learner.start(core, out);
        learner.onConnection(core, {TheLeader, Connection}, out);
    }
    /// Returns the last sent packet of this type.
    template <class Packet>
    Packet sent() const {
        Packet found;
        for (const Effect& e : out) {
            const auto* send = std::get_if<Send>(&e);
            const auto* packet = send ? std::get_if<QuorumPacket>(&send->message) : nullptr;
            if (packet && std::holds_alternative<Packet>(*packet)) found = std::get<Packet>(*packet);
        }
        return found;
    }
    template <class E>
    int count() const {
        return static_cast<int>(
            std::count_if(out.begin(), out.end(), [](const Effect& e) { return std::holds_alternative<E>(e); }));
    }
};

tree::TxnPtr session(Zxid zxid, std::uint64_t digest = 0) {
    auto out = std::make_shared<tree::Txn>();
    out->zxid = zxid;
    out->session = SessionId{static_cast<std::int64_t>(zxid.value)};
    out->body = tree::CreateSessionTxn{1000};
    out->treeDigest = digest;
    return out;
}

SnapshotPtr snapshotAt(Zxid zxid) {
    Snapshot out;
    out.lastTxn = session(zxid);
    out.tree.apply(*out.lastTxn);
    return std::make_shared<const Snapshot>(out);
}

}  // namespace

class TestLearner : public QObject {
    Q_OBJECT
private slots:
    /// Apache ZooKeeper's leader sends PINGs right after NEWLEADER. A learner that is saving a large snapshot receives
    /// them before it has acknowledged NEWLEADER. A reply would make the leader drop the learner.
    void ignoresPingBeforeUpToDate() {
        FollowingServer server;
        server.receive(LeaderInfo{First});
        server.receive(Diff{});
        server.receive(NewLeader{First});
        server.receive(Ping{{}, {}});
        QVERIFY(!server.learner.failureReason());
        QCOMPARE(server.count<PacketForReplica>(), 0);

        server.receive(UpToDate{});
        QVERIFY(server.learner.serving());

        server.receive(Ping{{}, {}});
        QVERIFY(!server.learner.failureReason());
        QCOMPARE(server.count<PacketForReplica>(), 1);
    }

    /// The leader learned its ensemble ID only after this learner had sent FOLLOWERINFO.
    void foreignLeaderCannotModifyDisk() {
        DurableState disk;
        disk.ensembleId = {77, Epoch{0}, true};
        disk.history.append(session(Zxid{1}));
        FollowingServer server(disk);
        server.receive(LeaderInfo{First});
        const std::uint64_t persists = server.core.lastPersistId();
        server.receive(Trunc{{}, {55, First, true}});
        QVERIFY(server.learner.failureReason());
        QCOMPARE(server.core.lastPersistId(), persists);
    }

    /// A crash between the two operations must not leave one ensemble's data with another ensemble's ID.
    void emptyDiskSavesIdBeforeData() {
        DurableState disk;
        disk.ensembleId = {77, Epoch{0}, true};
        FollowingServer server(disk);
        server.receive(LeaderInfo{First});
        const std::uint64_t before = server.core.lastPersistId();
        server.receive(Snap{snapshotAt(Zxid::of(First, 5)), 1, {55, First, true}});
        server.receive(SnapData{Zxid::of(First, 5), 1});
        QVERIFY(!server.learner.failureReason());

        std::vector<std::size_t> kinds;
        for (const Effect& e : server.out)
            if (const auto* persist = std::get_if<Persist>(&e); persist && persist->id > before)
                kinds.push_back(persist->op.index());
        QCOMPARE(kinds, (std::vector{DurableOp(SaveEnsembleId{}).index(), DurableOp(SaveSnapshot{}).index()}));
        QVERIFY((server.core.ensembleId() == EnsembleId{55, First, true}));
    }

    /// Another program has written to the disk, so the same zxids refer to different transactions.
    void replacesDivergedData_data() {
        QTest::addColumn<bool>("sameEpoch");
        QTest::newRow("the leader keeps serving") << true;
        QTest::newRow("the leader needed this server") << false;
    }
    void replacesDivergedData() {
        QFETCH(const bool, sameEpoch);
        FollowingServer server;
        server.receive(LeaderInfo{First});
        server.receive(Diff{});
        server.receive(NewLeader{First});
        server.receive(UpToDate{});
        std::uint32_t counter = 0;
        const auto write = [&](std::uint64_t digest) {
            const Zxid zxid = Zxid::of(server.learner.epoch(), ++counter);
            server.receive(Proposal{session(zxid, digest)});
            server.receive(Commit{zxid});
        };
        const std::uint64_t own = server.core.tree().digest();
        for (int i = 0; i < 9; ++i)
            write(own + 1);
        write(own);  // one match after several digest mismatches
        for (int i = 0; i < 9; ++i)
            write(own + 1);
        QVERIFY(!server.learner.failureReason());
        write(own + 1);
        QVERIFY(server.learner.failureReason());

        const Zxid last = server.core.history().lastZxid();
        const Epoch next{sameEpoch ? 1U : 2U};
        server.reconnect();
        server.receive(LeaderInfo{next});
        // An ACKEPOCH that counts toward the epoch's quorum must report the real log.
        QVERIFY(server.sent<AckEpoch>().currentEpoch.has_value() != sameEpoch);
        QVERIFY(server.sent<AckEpoch>().lastZxid == (sameEpoch ? Zxid{} : last));
        if (sameEpoch) {
            server.receive(Snap{snapshotAt(last), 1});
            server.receive(SnapData{last, 1});
            const auto isOther = [](const Effect& e) {
                const auto* persist = std::get_if<Persist>(&e);
                const auto* save = persist ? std::get_if<SaveSnapshot>(&persist->op) : nullptr;
                return save && save->hasDiverged;
            };
            QVERIFY(std::ranges::any_of(server.out, isOther));
        } else {
            server.receive(Diff{last});
            counter = 0;
        }
        server.receive(NewLeader{next});
        server.receive(UpToDate{});
        for (int i = 0; i < 30 && !sameEpoch; ++i)
            write(own + 1);
        QVERIFY(!server.learner.failureReason());  // the learner leaves only once
        QCOMPARE(server.core.historyMatchTracker.hasDiverged(), !sameEpoch);
    }

    /// A leader sent a snapshot up to 1:5 and crashed before serving. The next leader has a quorum but only has 1:3.
    void replacesSnapshotFromLeaderThatNeverServed() {
        const Epoch next{3};
        FollowingServer server;
        server.receive(LeaderInfo{Epoch{2}});
        server.receive(Snap{snapshotAt(Zxid::of(First, 5)), 1});
        server.receive(SnapData{Zxid::of(First, 5), 1});
        server.reconnect();
        server.receive(LeaderInfo{next});
        QVERIFY(server.sent<AckEpoch>().lastZxid == Zxid::of(First, 5));

        server.receive(Trunc{Zxid::of(First, 3)});
        QVERIFY(server.learner.failureReason());

        server.reconnect();
        server.receive(LeaderInfo{next});
        QVERIFY(server.sent<AckEpoch>().lastZxid == Zxid{});

        server.receive(Snap{snapshotAt(Zxid::of(First, 3)), 1});
        server.receive(SnapData{Zxid::of(First, 3), 1});
        server.receive(NewLeader{next});
        server.receive(UpToDate{});
        QVERIFY(server.learner.serving());
        QVERIFY(server.core.history().lastZxid() == Zxid::of(First, 3));

        // Now the snapshot is committed, and a leader without it has lost data.
        server.reconnect();
        server.receive(LeaderInfo{Epoch{4}});
        server.receive(Trunc{Zxid::of(First, 2)});
        QVERIFY(server.learner.failureReason());

        server.reconnect();
        server.receive(LeaderInfo{Epoch{4}});
        QVERIFY(server.sent<AckEpoch>().lastZxid == Zxid::of(First, 3));
    }

    /// A quorum must know the agreed ID before any write is acknowledged to a client.
    void savesAgreedIdBeforeFirstAck() {
        FollowingServer server;
        server.receive(LeaderInfo{First});
        server.receive(Diff{{}, {55, First, false}});
        server.receive(NewLeader{First});
        auto txn = std::make_shared<tree::Txn>();
        txn->zxid = Zxid::of(First, 1);
        txn->body = tree::CreateSessionTxn{1000};
        server.receive(Proposal{txn});
        server.receive(UpToDate{true});
        QVERIFY((server.core.ensembleId() == EnsembleId{55, First, true}));
        const auto& ack = std::get<Send>(*std::ranges::find_if(server.out, [&](const Effect& e) {
            const auto* send = std::get_if<Send>(&e);
            const auto* packet = send ? std::get_if<QuorumPacket>(&send->message) : nullptr;
            const auto* of = packet ? std::get_if<Ack>(packet) : nullptr;
            return of && of->zxid == txn->zxid;
        }));
        QCOMPARE(ack.afterPersistId, server.core.lastPersistId());
    }

    void failsOnPingBeforeSynchronization() {
        FollowingServer server;
        server.receive(Ping{{}, {}});
        QVERIFY(server.learner.failureReason());
    }
};

QTEST_APPLESS_MAIN(TestLearner)

}  // namespace tst_learner

#include "tst_learner.moc"
