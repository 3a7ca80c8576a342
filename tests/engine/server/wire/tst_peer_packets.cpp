// Tests that every server-to-server message round-trips and that invalid packets are rejected.
#include <QTest>

#include "engine/server/wire/peer_packets.h"
#include "tests/engine/zookeeper/codec/captured.h"

namespace tst_peer_packets {

using namespace qs;
using namespace qs::wire;
using captured::bytes;
using captured::hex;

namespace {

const SenderInfo Two{NodeId{2}, "server.1=a:1:2:participant\nversion=0"};
constexpr std::size_t MaxPacketBytes = 1U << 20U;

/// Returns everything that a receiver sees in a packet as 64-bit words, so that packets can be compared.
std::vector<std::uint64_t> stateOf(const zab::QuorumPacket& packet) {
    StateEncoding words;
    zab::appendState(zab::PeerMessage{packet}, words);
    return words.words();
}

struct Receiver {
    QuorumPacketDecoder packets;
    explicit Receiver(bool fromLeader, const std::string& all) : packets(fromLeader, MaxPacketBytes) {
        packets.feed(all);
    }
};

tree::TxnPtr txn(std::uint32_t counter) {
    tree::Txn out;
    out.session = SessionId{7};
    out.cxid = 3;
    out.zxid = Zxid::of(Epoch{2}, counter);
    out.timeMs = 99;
    out.body = tree::CreateTxn{"/a", tree::Data("1"), tree::openAcl(), tree::ZnodeKind::Persistent, 1, 0};
    out.treeDigest = 5;
    return std::make_shared<const tree::Txn>(std::move(out));
}

}  // namespace

class TestPeerPackets : public QObject {
    Q_OBJECT

private slots:
    void leaderPacketsRoundTrip() {
        const std::vector<zab::QuorumPacket> all{zab::LeaderInfo{Epoch{4}},
                                                 zab::Diff{Zxid{77}},
                                                 zab::Trunc{Zxid{78}},
                                                 zab::NewLeader{Epoch{4}},
                                                 zab::UpToDate{},
                                                 zab::Proposal{txn(1)},
                                                 zab::Commit{Zxid{5}},
                                                 zab::Inform{txn(2)},
                                                 zab::Ping{Zxid{9}, {}},
                                                 zab::Revalidate{SessionId{8}, 0, true},
                                                 zab::Sync{}};
        std::string stream;
        for (const auto& each : all)
            stream += encodeQuorumPacket(each, true, Two);
        Receiver receiver(true, stream);
        for (const auto& each : all) {
            const auto read = receiver.packets.next();
            QVERIFY2(read, receiver.packets.errorMessage().c_str());
            QCOMPARE(read->index(), each.index());
            QVERIFY(stateOf(*read) == stateOf(each));
        }
        QVERIFY(!receiver.packets.next());
        QVERIFY(receiver.packets.errorMessage().empty());
    }

    void learnerPacketsRoundTrip() {
        const zab::Request create{
            SessionId{8}, 5, tree::WriteRequest{tree::CreateRequest{"/a", tree::Data("x"), {}}}, {{"ip", "127.0.0.1"}}};
        const std::vector<zab::QuorumPacket> all{
            zab::LearnerInfo{Epoch{3}, false},
            zab::LearnerInfo{Epoch{3}, true, 7, Epoch{2}},
            zab::AckEpoch{Zxid{9}, Epoch{2}},
            zab::AckEpoch{Zxid{9}, std::nullopt},
            zab::Ack{Zxid{11}},
            create,
            zab::Request{SessionId{8}, 6, zab::SyncRequest{}, {}},
            zab::Request{SessionId{8}, 0, tree::WriteRequest{tree::CreateSessionRequest{4000}}, {}},
            zab::Request{SessionId{8}, 7, tree::WriteRequest{tree::CloseSessionRequest{}}, {}},
            zab::Ping{Zxid{9}, {{SessionId{8}, 4000}, {SessionId{9}, 5000}}},
            zab::Revalidate{SessionId{8}, 4000, std::nullopt}};
        std::string stream;
        for (const auto& each : all)
            stream += encodeQuorumPacket(each, false, Two);
        Receiver receiver(false, stream);
        for (const auto& each : all) {
            const auto read = receiver.packets.next();
            QVERIFY2(read, receiver.packets.errorMessage().c_str());
            QCOMPARE(read->index(), each.index());
            QVERIFY(stateOf(*read) == stateOf(each));
            if (const auto* request = std::get_if<zab::Request>(&*read)) {
                const auto& sent = std::get<zab::Request>(each);
                QCOMPARE(request->op.index(), sent.op.index());
                QVERIFY(request->identities == sent.identities);
            }
        }
        QVERIFY(receiver.packets.learnerId() == NodeId{2});
    }

    void ensembleIdRoundTrips() {
        const zab::EnsembleId id{~std::uint64_t{5}, Epoch{3}, true};
        zab::LearnerInfo info{Epoch{3}, false, 7, Epoch{2}};
        info.ensembleId = id;
        Receiver learner(false, encodeQuorumPacket(info, false, Two));
        QVERIFY(std::get<zab::LearnerInfo>(*learner.packets.next()).ensembleId == id);
        const auto snapshot = std::make_shared<const zab::Snapshot>();
        Receiver leader(true, encodeQuorumPacket(zab::Diff{Zxid{77}, id}, true, Two) +
                                  encodeQuorumPacket(zab::Trunc{Zxid{77}, id}, true, Two) +
                                  encodeQuorumPacket(zab::Snap{snapshot, 1, id}, true, Two));
        QVERIFY(std::get<zab::Diff>(*leader.packets.next()).ensembleId == id);
        QVERIFY(std::get<zab::Trunc>(*leader.packets.next()).ensembleId == id);
        QVERIFY(std::get<zab::Snap>(*leader.packets.next()).ensembleId == id);
        Receiver done(true, encodeQuorumPacket(zab::UpToDate{true}, true, Two));
        QVERIFY(std::get<zab::UpToDate>(*done.packets.next()).isEnsembleIdAgreed);
        zab::Notification vote;
        vote.vote = {NodeId{2}, Zxid{5}, Epoch{0}};
        vote.agreedEnsembleId = id.value;
        const std::string bytes = encodeVote(vote, Two);
        const auto read = codec::decodeNotification(std::string_view(bytes).substr(4));
        QVERIFY(read.ok());
        QCOMPARE(read->configText, Two.configText);
        QCOMPARE(wire::decodeVote(*read)->agreedEnsembleId, id.value);
    }

    /// The leader must reject a request with the same error as the learner.
    void rejectedRequestKeepsErrorCode() {
        for (const tree::ErrorCode code : {tree::ErrorCode::MarshallingError, tree::ErrorCode::BadArguments}) {
            const zab::Request refused{SessionId{8}, 5, tree::WriteRequest{tree::RejectedRequest{code}}, {}};
            Receiver receiver(false, encodeQuorumPacket(refused, false, Two));
            const auto read = receiver.packets.next();
            QVERIFY2(read, receiver.packets.errorMessage().c_str());
            const auto& op = std::get<tree::WriteRequest>(std::get<zab::Request>(*read).op);
            QVERIFY(std::get<tree::RejectedRequest>(op).code == code);
        }
    }

    /// A request that an Apache follower forwarded (zookeeper-protocol.md 12).
    void capturedRequest() {
        const std::string data = bytes(
            "01000016bc2d0000 00000001 00000001 000000022f74 0000000164 00000001 0000001f 00000005776f726c64 "
            "00000006616e796f6e65 00000000");
        codec::RawPacket raw{codec::PacketType::ForwardedRequest, Zxid{~std::uint64_t{0}}, data, {}};
        Receiver receiver(false, codec::encodePacket(raw));
        const auto read = receiver.packets.next();
        QVERIFY2(read, receiver.packets.errorMessage().c_str());
        const auto& request = std::get<zab::Request>(*read);
        QCOMPARE(request.session.value, std::int64_t{0x01000016bc2d0000});
        const auto& create = std::get<tree::CreateRequest>(std::get<tree::WriteRequest>(request.op));
        QCOMPARE(create.path, std::string("/t"));
        QCOMPARE(hex(encodeQuorumPacket(*read, false, Two)), hex(codec::encodePacket(raw)));
    }

    /// A forwarded request to remove server 3 from the ensemble, and the commit that names server 3 as the leader
    /// (zookeeper-protocol.md 12).
    void capturedReconfiguration() {
        const std::string data =
            bytes("01000016bc2d0000 00000032 00000010 ffffffff 0000000133 ffffffff ffffffffffffffff");
        codec::RawPacket raw{codec::PacketType::ForwardedRequest, Zxid{~std::uint64_t{0}}, data, {}};
        Receiver receiver(false, codec::encodePacket(raw));
        const auto read = receiver.packets.next();
        QVERIFY2(read, receiver.packets.errorMessage().c_str());
        const auto& request = std::get<zab::Request>(*read);
        const auto& reconfig = std::get<tree::ReconfigRequest>(std::get<tree::WriteRequest>(request.op));
        QVERIFY(!reconfig.joining);
        QVERIFY(!reconfig.newMembers);
        QCOMPARE(std::string(*reconfig.leaving), std::string("3"));
        QCOMPARE(reconfig.fromVersion, std::int64_t{-1});
        QCOMPARE(hex(encodeQuorumPacket(*read, false, Two)), hex(codec::encodePacket(raw)));
        QCOMPARE(hex(encodeQuorumPacket(zab::Commit{Zxid{9}, NodeId{3}}, true, Two)),
                 hex(bytes("00000009 0000000000000009 00000008 0000000000000003 ffffffff")));
    }

    void reconfigPacketsRoundTrip() {
        const zab::EnsemblePtr ensemble = zab::parseEnsemble("server.2=h:1:2:participant;h:3\nversion=10000000a");
        QVERIFY(ensemble);
        const std::vector<zab::QuorumPacket> all{zab::NewLeader{Epoch{2}, ensemble}, zab::Commit{Zxid{9}, NodeId{3}},
                                                 zab::Inform{txn(1), NodeId{3}}, zab::Inform{txn(1)}};
        std::string stream;
        for (const auto& each : all)
            stream += encodeQuorumPacket(each, true, Two);
        Receiver receiver(true, stream);
        QCOMPARE(std::get<zab::NewLeader>(*receiver.packets.next()).ensemble->text, ensemble->text);
        const auto commit = std::get<zab::Commit>(*receiver.packets.next());
        QVERIFY(commit.zxid == Zxid{9});
        QVERIFY(commit.designatedLeader == NodeId{3});
        const auto inform = std::get<zab::Inform>(*receiver.packets.next());
        QVERIFY(inform.txn->zxid == txn(1)->zxid);
        QVERIFY(inform.designatedLeader == NodeId{3});
        QVERIFY(!std::get<zab::Inform>(*receiver.packets.next()).designatedLeader);
        const zab::Notification vote{trace::Role::Leading, {NodeId{3}, Zxid{9}, Epoch{1}}, 4, ensemble};
        const auto frame = encodeVote(vote, Two);
        const auto read = decodeVote(codec::decodeNotification(std::string_view(frame).substr(4)).value());
        QVERIFY(read);
        QCOMPARE(read->ensemble->version(), std::uint64_t{0x10000000a});
    }

    /// Learners before ZooKeeper 3.5 send fewer fields in FOLLOWERINFO.
    void acceptsLegacyFollowerInfo() {
        for (const auto& [payload, version] :
             {std::pair{"00000008 0000000000000002", 0}, std::pair{"0000000c 0000000000000002 00010000", 0},
              std::pair{"00000014 0000000000000002 00010000 0000000000000007", 7}}) {
            Receiver receiver(false, bytes(std::string("0000000b 0000000300000000 ") + payload + " ffffffff"));
            const auto read = receiver.packets.next();
            QVERIFY2(read, receiver.packets.errorMessage().c_str());
            QCOMPARE(std::get<zab::LearnerInfo>(*read).configVersion, static_cast<std::uint64_t>(version));
        }
    }

    void encodesPingsInBothDirections() {
        QCOMPARE(hex(encodeQuorumPacket(zab::Ping{Zxid::of(Epoch{1}, 0), {}}, false, Two)),
                 hex(bytes("00000005 0000000100000000 00000000 ffffffff")));
        QCOMPARE(hex(encodeQuorumPacket(zab::Ping{Zxid::of(Epoch{1}, 0), {}}, true, Two)),
                 hex(bytes("00000005 0000000100000000 ffffffff ffffffff")));
    }

    void deliversSnapshotOnlyWhenComplete() {
        auto snapshot = std::make_shared<zab::Snapshot>();
        snapshot->tree.apply(*txn(1));
        snapshot->lastTxn = txn(1);
        std::string stream = encodeQuorumPacket(zab::Snap{snapshot, 3}, true, Two);
        for (std::uint32_t piece = 1; piece <= 3; ++piece)
            stream += encodeQuorumPacket(zab::SnapData{txn(1)->zxid, piece}, true, Two);
        stream += encodeQuorumPacket(zab::NewLeader{Epoch{2}}, true, Two);
        QuorumPacketDecoder packets(true, MaxPacketBytes);
        packets.feed(std::string_view(stream).substr(0, 100));
        QVERIFY(!packets.next());
        packets.feed(std::string_view(stream).substr(100));
        const auto snap = packets.next();
        QVERIFY2(snap, packets.errorMessage().c_str());
        const auto& read = std::get<zab::Snap>(*snap);
        QCOMPARE(read.pieceCount, 1U);
        QVERIFY(read.snapshot->zxid() == txn(1)->zxid);
        QCOMPARE(read.snapshot->tree.digest(), snapshot->tree.digest());
        QCOMPARE(std::get<zab::SnapData>(*packets.next()).pieceNumber, 1U);
        QVERIFY(std::holds_alternative<zab::NewLeader>(*packets.next()));
    }

    void rejectsInvalidPacket_data() {
        QTest::addColumn<bool>("fromLeader");
        QTest::addColumn<QString>("all");
        QTest::addColumn<QString>("problem");
        const auto row = [](bool fromLeader, const char* all, const char* problem) {
            QTest::newRow(problem) << fromLeader << all << problem;
        };
        row(true, "0000000b 0000000000000000 00000008 0000000000000002 ffffffff",
            "unexpected FOLLOWERINFO from a leader");
        row(false, "0000000b 0000000000000000 ffffffff ffffffff", "the learner sent no server ID");
        row(false, "0000000b 0000000000000000 00000008 0000000000000100 ffffffff",
            "the learner sent an invalid server ID");
        row(false, "0000000f 0000000000000000 ffffffff ffffffff", "unexpected SNAP from a learner");
        row(false, "00000012 0000000000000000 00000002 0000 ffffffff", "byte 0: ACKEPOCH: unexpected end of record");
        row(true, "00000002 0000000000000001 ffffffff ffffffff", "PROPOSAL without a transaction");
        row(true, "00000009 0000000000000001 ffffffff ffffffff", "COMMITANDACTIVATE without a leader");
        row(false, "00000001 ffffffffffffffff ffffffff ffffffff", "REQUEST without data");
        row(false, "00000001 ffffffffffffffff 00000017 0000000000000001 00000001 00000004 000000012f0000 ffffffff",
            "malformed REQUEST: a server must not forward requests of type 4");
    }
    void rejectsInvalidPacket() {
        QFETCH(bool, fromLeader);
        QFETCH(QString, all);
        QFETCH(QString, problem);
        Receiver receiver(fromLeader, bytes(all.toStdString()));
        QVERIFY(!receiver.packets.next());
        QCOMPARE(QString::fromStdString(receiver.packets.errorMessage()), problem);
    }

    void votesRoundTrip() {
        const zab::Notification ofZero{trace::Role::Leading, {NodeId{0}, Zxid{7}, Epoch{2}}, 9};
        const auto zero = decodeVote(*codec::decodeNotification(encodeVote(ofZero, Two).substr(4)));
        QVERIFY(zero);
        QVERIFY(zero->vote == ofZero.vote);
        const zab::Notification vote{trace::Role::Leading, {NodeId{3}, Zxid{7}, Epoch{2}}, 9};
        const auto payload = encodeVote(vote, Two).substr(4);
        const auto read = decodeVote(*codec::decodeNotification(payload));
        QVERIFY(read);
        QVERIFY(read->state == vote.state);
        QVERIFY(read->vote == vote.vote);
        QCOMPARE(read->round, 9U);
        // An observer votes for no server. Apache ZooKeeper encodes this as -2^63 in the leader and zxid fields.
        const auto query = *codec::decodeNotification(encodeVote({trace::Role::Looking, {}, 1}, Two).substr(4));
        QCOMPARE(query.leader, std::numeric_limits<std::int64_t>::min());
        QCOMPARE(query.zxid, std::numeric_limits<std::int64_t>::min());
        QVERIFY(decodeVote(query));
        QVERIFY(!decodeVote(query)->vote.leader);
        codec::ElectionNotification bad;
        bad.leader = 256;
        QVERIFY(!decodeVote(bad));
        bad.leader = 1;
        bad.peerEpoch = -5;
        QVERIFY(!decodeVote(bad));
    }
};

QTEST_APPLESS_MAIN(TestPeerPackets)

}  // namespace tst_peer_packets

#include "tst_peer_packets.moc"
