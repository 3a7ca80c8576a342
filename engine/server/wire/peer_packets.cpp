#include "engine/server/wire/peer_packets.h"

#include <limits>
#include <utility>

#include "engine/base/overload.h"
#include "engine/zookeeper/codec/jute.h"
#include "engine/zookeeper/codec/txn_record.h"
#include "engine/zookeeper/tree/placeholder_txn.h"

namespace qs::wire {

using codec::JuteReader;
using codec::JuteWriter;
using codec::PacketType;
using codec::RawPacket;

namespace {

constexpr std::int32_t ProtocolVersion = 0x10000;
constexpr std::int64_t NoCandidate = std::numeric_limits<std::int64_t>::min();
constexpr std::uint64_t NoZxid = ~std::uint64_t{0};

/// Encodes an ensemble ID as i64 value, i32 proposalEpoch and bool agreed.
void writeEnsembleId(JuteWriter& w, const zab::EnsembleId& id) {
    w.write(id.value, id.proposalEpoch, id.agreed);
}

zab::EnsembleId readEnsembleId(JuteReader& r) {
    zab::EnsembleId out;
    out.value = r.readUint64();
    out.proposalEpoch = Epoch{r.readUint32()};
    out.agreed = r.readBool();
    return out;
}

/// Returns the payload of a DIFF, TRUNC or SNAP: the ensemble ID, or null if there is none, as with Apache ZooKeeper.
std::optional<std::string_view> dataOf(const zab::EnsembleId& id, JuteWriter& w) {
    if (id.value == 0) return std::nullopt;
    writeEnsembleId(w, id);
    return w.bytes();
}

/// The data of the result refers to the arguments. `w` must be empty.
RawPacket rawOf(const zab::QuorumPacket& packet, const SenderInfo& sender, JuteWriter& w) {
    const overload toRaw{
        [&](const zab::LearnerInfo& m) {
            w.writeInt64(sender.self.value);
            w.write(ProtocolVersion, m.configVersion);
            // A Quorumscope extension. Apache ZooKeeper leaders ignore anything after the version.
            if (m.currentEpoch) w.writeInt32(static_cast<std::int32_t>(m.currentEpoch->value));
            if (m.currentEpoch && m.ensembleId) writeEnsembleId(w, *m.ensembleId);
            const PacketType type = m.isObserver ? PacketType::ObserverInfo : PacketType::FollowerInfo;
            return RawPacket{type, Zxid::of(m.acceptedEpoch, 0), w.bytes()};
        },
        [&](const zab::LeaderInfo& m) {
            w.write(ProtocolVersion);
            return RawPacket{PacketType::LeaderInfo, Zxid::of(m.newEpoch, 0), w.bytes()};
        },
        [&](const zab::AckEpoch& m) {
            w.writeInt32(m.currentEpoch ? static_cast<std::int32_t>(m.currentEpoch->value) : -1);
            return RawPacket{PacketType::AckEpoch, m.lastZxid, w.bytes()};
        },
        [&](const zab::Diff& m) {
            return RawPacket{PacketType::Diff, m.zxid, dataOf(m.ensembleId, w)};
        },
        [&](const zab::Trunc& m) {
            return RawPacket{PacketType::Trunc, m.zxid, dataOf(m.ensembleId, w)};
        },
        [&](const zab::Snap& m) {
            return RawPacket{PacketType::Snap, m.snapshot->zxid(), dataOf(m.ensembleId, w)};
        },
        [](const zab::SnapData&) { return RawPacket{}; },
        [&](const zab::NewLeader& m) {
            const std::string& config = m.ensemble ? m.ensemble->text : sender.configText;
            return RawPacket{PacketType::NewLeader, Zxid::of(m.epoch, 0), config};
        },
        [](const zab::Ack& m) {
            return RawPacket{PacketType::Ack, m.zxid};
        },
        [&](const zab::UpToDate& m) {
            if (!m.isEnsembleIdAgreed) return RawPacket{PacketType::UpToDate, Zxid{NoZxid}};
            w.write(true);
            return RawPacket{PacketType::UpToDate, Zxid{NoZxid}, w.bytes()};
        },
        [&](const zab::Proposal& m) {
            codec::writeTxn(w, *m.txn);
            return RawPacket{PacketType::Proposal, m.txn->zxid, w.bytes()};
        },
        [&](const zab::Commit& m) {
            if (!m.designatedLeader) return RawPacket{PacketType::Commit, m.zxid};
            w.writeInt64(m.designatedLeader.value);
            return RawPacket{PacketType::CommitAndActivate, m.zxid, w.bytes()};
        },
        [&](const zab::Inform& m) {
            if (m.designatedLeader) w.writeInt64(m.designatedLeader.value);
            codec::writeTxn(w, *m.txn);
            return RawPacket{m.designatedLeader ? PacketType::InformAndActivate : PacketType::Inform, m.txn->zxid,
                             w.bytes()};
        },
        [&](const zab::Request& m) {
            w.write(m.session, m.cxid);
            protocols::writeForwardedOp(w, m.op);
            return RawPacket{PacketType::ForwardedRequest, Zxid{NoZxid}, w.bytes(), m.identities};
        },
        [&](const zab::Ping& m) {
            for (const zab::SessionTouch& t : m.touchedSessions) {
                w.write(t.session, t.timeoutMs);
            }
            return RawPacket{PacketType::Ping, m.zxid, w.bytes()};
        },
        [&](const zab::Revalidate& m) {
            w.write(m.session);
            if (m.isSessionValid) {
                w.write(*m.isSessionValid);
            } else {
                w.write(m.timeoutMs);
            }
            return RawPacket{PacketType::Revalidate, Zxid{NoZxid}, w.bytes()};
        },
        [](const zab::Sync&) {
            return RawPacket{PacketType::Sync, Zxid{}};
        },
    };
    return std::visit(toRaw, packet);
}

std::optional<NodeId> nodeOf(std::int64_t sid) {
    if (sid < 0 || sid > NodeId::Max) return std::nullopt;
    return NodeId{static_cast<std::uint8_t>(sid)};
}

/// Maps the leader, follower and observer roles to their wire states. Any other role is sent as LOOKING.
constexpr std::pair<trace::Role, codec::ServerState> ServingStates[] = {
    {trace::Role::Following, codec::ServerState::Following},
    {trace::Role::Leading, codec::ServerState::Leading},
    {trace::Role::Observing, codec::ServerState::Observing},
};

codec::ServerState stateOf(trace::Role role) {
    for (const auto& [each, state] : ServingStates)
        if (each == role) return state;
    return codec::ServerState::Looking;
}

trace::Role roleOf(codec::ServerState state) {
    for (const auto& [role, each] : ServingStates)
        if (each == state) return role;
    return trace::Role::Looking;
}

}  // namespace

std::string_view QuorumPacketEncoder::encode(const zab::QuorumPacket& packet, bool fromLeader,
                                             const SenderInfo& sender) {
    // The snapshot data was already sent with the SNAP packet.
    if (std::holds_alternative<zab::SnapData>(packet)) return {};
    const auto* proposal = std::get_if<zab::Proposal>(&packet);
    if (proposal && proposal->txn == m_proposed) return m_packet.bytes();
    m_proposed = proposal ? proposal->txn : nullptr;
    m_data.clear();
    m_packet.clear();
    RawPacket raw = rawOf(packet, sender, m_data);
    // On the wire, only a learner's PING has a data buffer.
    if (raw.type == PacketType::Ping && fromLeader) raw.data.reset();
    codec::writePacket(m_packet, raw);
    return m_packet.bytes();
}

std::string encodeQuorumPacket(const zab::QuorumPacket& packet, bool fromLeader, const SenderInfo& sender) {
    std::string out(QuorumPacketEncoder().encode(packet, fromLeader, sender));
    if (const auto* snap = std::get_if<zab::Snap>(&packet)) out += codec::encodeSnapshotStream(snap->snapshot->tree);
    return out;
}

std::string encodeVote(const zab::Notification& n, const SenderInfo& sender) {
    codec::ElectionNotification out;
    out.state = stateOf(n.state);
    out.leader = n.vote.leader ? n.vote.leader.value : NoCandidate;
    out.zxid = n.vote.leader ? static_cast<std::int64_t>(n.vote.zxid.value) : NoCandidate;
    out.peerEpoch = n.vote.leader ? std::int64_t{n.vote.peerEpoch.value} : NoCandidate;
    out.round = n.round;
    out.configText = n.ensemble ? n.ensemble->text : sender.configText;
    out.ensembleId = n.agreedEnsembleId;
    return codec::encodeNotification(out);
}

std::optional<zab::Notification> decodeVote(const codec::ElectionNotification& n) {
    zab::Notification out;
    out.state = roleOf(n.state);
    if (n.round < 0 || n.round > std::numeric_limits<std::uint32_t>::max()) return std::nullopt;
    out.round = static_cast<std::uint32_t>(n.round);
    out.ensemble = zab::parseEnsemble(n.configText);
    out.agreedEnsembleId = n.ensembleId;
    if (n.leader == NoCandidate) return out;
    const auto leader = nodeOf(n.leader);
    const bool isEpoch = n.peerEpoch >= 0 && n.peerEpoch <= std::numeric_limits<std::uint32_t>::max();
    if (!leader || !isEpoch) return std::nullopt;
    out.vote = {*leader, Zxid{static_cast<std::uint64_t>(n.zxid)}, Epoch{static_cast<std::uint32_t>(n.peerEpoch)}};
    return out;
}

// --- Incoming ------------------------------------------------------------------------------------------------------

std::nullopt_t QuorumPacketDecoder::fail(std::string text) {
    if (m_errorMessage.empty()) m_errorMessage = std::move(text);
    return std::nullopt;
}

std::optional<zab::QuorumPacket> QuorumPacketDecoder::next() {
    if (!m_ready.empty()) {
        auto out = std::move(m_ready.front());
        m_ready.pop_front();
        return out;
    }
    std::optional<zab::QuorumPacket> out;
    if (m_snapshot) {
        auto tree = m_reader.nextSnapshot();
        if (tree) {
            const Zxid zxid = *std::exchange(m_snapshot, std::nullopt);
            auto snapshot = std::make_shared<zab::Snapshot>();
            snapshot->tree = std::move(*tree);
            // A snapshot stream does not include its last transaction.
            if (zxid != Zxid{}) snapshot->lastTxn = tree::placeholderTxn(zxid);
            m_ready.emplace_back(zab::SnapData{zxid, 1});
            out = zab::Snap{std::move(snapshot), 1, m_snapshotId};
        }
    } else if (const auto raw = m_reader.next()) {
        if (raw->type == PacketType::Snap && m_fromLeader) {
            const auto id = idOf(*raw);
            if (!id) return std::nullopt;
            m_snapshot = raw->zxid;
            m_snapshotId = *id;
            m_reader.expectSnapshot(raw->zxid);
            return next();
        }
        out = decode(*raw);
    }
    if (const auto& broken = m_reader.error()) fail(broken->message());
    return out;
}

std::optional<zab::QuorumPacket> QuorumPacketDecoder::decode(const RawPacket& raw) {
    switch (raw.type) {
        case PacketType::FollowerInfo:
        case PacketType::ObserverInfo:
            return learnerInfo(raw);
        case PacketType::LeaderInfo:
            return zab::LeaderInfo{raw.zxid.epoch()};
        case PacketType::AckEpoch:
            return ackEpoch(raw);
        case PacketType::Diff:
        case PacketType::Trunc: {
            const auto id = idOf(raw);
            if (!id) return std::nullopt;
            if (raw.type == PacketType::Diff) return zab::Diff{raw.zxid, *id};
            return zab::Trunc{raw.zxid, *id};
        }
        case PacketType::NewLeader:
            return zab::NewLeader{raw.zxid.epoch(), raw.data ? zab::parseEnsemble(*raw.data) : nullptr};
        case PacketType::Ack:
            return zab::Ack{raw.zxid};
        case PacketType::UpToDate:
            return zab::UpToDate{static_cast<bool>(raw.data)};
        case PacketType::Proposal:
        case PacketType::Inform:
        case PacketType::InformAndActivate:
            return txn(raw);
        case PacketType::Commit:
            return zab::Commit{raw.zxid};
        case PacketType::CommitAndActivate:
            return commitAndActivate(raw);
        case PacketType::ForwardedRequest:
            return request(raw);
        case PacketType::Ping:
            return ping(raw);
        case PacketType::Revalidate:
            return revalidate(raw);
        case PacketType::Sync:
            return zab::Sync{};
        case PacketType::Snap:
            return fail("unexpected SNAP from a learner");
    }
    return fail("unknown packet type");
}

/// Returns the ensemble ID in a DIFF, TRUNC or SNAP, with value 0 if there is no payload. Returns nullopt if the
/// payload is malformed.
std::optional<zab::EnsembleId> QuorumPacketDecoder::idOf(const RawPacket& raw) {
    if (!raw.data) return zab::EnsembleId{};
    JuteReader r(*raw.data);
    const zab::EnsembleId out = readEnsembleId(r);
    if (!r.ok()) return fail(r.error("ensemble ID").message());
    return out;
}

std::optional<zab::QuorumPacket> QuorumPacketDecoder::learnerInfo(const RawPacket& raw) {
    if (m_fromLeader) return fail("unexpected FOLLOWERINFO from a leader");
    if (!raw.data) return fail("the learner sent no server ID");
    JuteReader r(*raw.data);
    const auto learner = nodeOf(r.readInt64());
    if (!r.ok() || !learner) return fail("the learner sent an invalid server ID");
    m_learner = *learner;
    liftFirstPacketLimit();
    if (r.remaining() > 0) r.readInt32();  // protocol version
    const std::int64_t configVersion = r.remaining() > 0 ? r.readInt64() : 0;
    zab::LearnerInfo out{raw.zxid.epoch(), raw.type == PacketType::ObserverInfo,
                         static_cast<std::uint64_t>(configVersion)};
    if (r.remaining() > 0) out.currentEpoch = Epoch{r.readUint32()};
    if (r.remaining() > 0) out.ensembleId = readEnsembleId(r);
    if (!r.ok()) return fail(r.error("learner info").message());
    return out;
}

std::optional<zab::QuorumPacket> QuorumPacketDecoder::ackEpoch(const RawPacket& raw) {
    if (!raw.data) return fail("ACKEPOCH without an epoch");
    JuteReader r(*raw.data);
    const std::int32_t epoch = r.readInt32();
    if (!r.ok()) return fail(r.error("ACKEPOCH").message());
    zab::AckEpoch out{raw.zxid, std::nullopt};
    if (epoch != -1) out.currentEpoch = Epoch{static_cast<std::uint32_t>(epoch)};
    return out;
}

std::optional<zab::QuorumPacket> QuorumPacketDecoder::commitAndActivate(const RawPacket& raw) {
    if (!raw.data) return fail("COMMITANDACTIVATE without a leader");
    JuteReader r(*raw.data);
    const auto leader = nodeOf(r.readInt64());
    if (!r.ok() || !leader) return fail("COMMITANDACTIVATE without a leader");
    return zab::Commit{raw.zxid, *leader};
}

std::optional<zab::QuorumPacket> QuorumPacketDecoder::txn(const RawPacket& raw) {
    if (!raw.data) return fail("PROPOSAL without a transaction");
    NodeId designated;
    std::string_view record = *raw.data;
    if (raw.type == PacketType::InformAndActivate) {
        JuteReader r(record);
        const auto leader = nodeOf(r.readInt64());
        if (!r.ok() || !leader) return fail("INFORMANDACTIVATE without a leader");
        designated = *leader;
        record.remove_prefix(r.offset());
    }
    auto decoded = codec::decodeTxn(record);
    if (!decoded) return fail("malformed PROPOSAL: " + decoded.error().message());
    if (decoded->zxid != raw.zxid) return fail("PROPOSAL zxid does not match its transaction");
    auto shared = std::make_shared<const tree::Txn>(std::move(decoded).value());
    if (raw.type == PacketType::Proposal) return zab::Proposal{std::move(shared)};
    return zab::Inform{std::move(shared), designated};
}

std::optional<zab::QuorumPacket> QuorumPacketDecoder::request(const RawPacket& raw) {
    if (!raw.data) return fail("REQUEST without data");
    JuteReader r(*raw.data);
    zab::Request out;
    out.session = SessionId{r.readInt64()};
    out.cxid = r.readInt32();
    out.identities = raw.authInfo;
    if (!r.ok()) return fail(r.error("REQUEST").message());
    auto op = protocols::decodeForwardedOp(std::string_view(*raw.data).substr(r.offset()));
    if (!op) return fail("malformed REQUEST: " + op.error().message());
    out.op = std::move(op).value();
    return out;
}

std::optional<zab::QuorumPacket> QuorumPacketDecoder::ping(const RawPacket& raw) {
    zab::Ping out{raw.zxid, {}};
    if (raw.data) {
        JuteReader r(*raw.data);
        while (r.ok() && r.remaining() > 0) {
            const SessionId session{r.readInt64()};
            out.touchedSessions.push_back({session, r.readInt32()});
        }
        if (!r.ok()) return fail(r.error("PING").message());
    }
    return out;
}

std::optional<zab::QuorumPacket> QuorumPacketDecoder::revalidate(const RawPacket& raw) {
    if (!raw.data) return fail("REVALIDATE without a session");
    JuteReader r(*raw.data);
    zab::Revalidate out;
    out.session = SessionId{r.readInt64()};
    if (m_fromLeader) {
        out.isSessionValid = r.readBool();
    } else {
        out.timeoutMs = r.readInt32();
    }
    if (!r.ok()) return fail(r.error("REVALIDATE").message());
    return out;
}

QuorumPacketDecoder::QuorumPacketDecoder(bool fromLeader, std::size_t maxBytes, bool extendedTypes)
    : m_fromLeader(fromLeader),
      m_maxBytes(maxBytes),
      m_reader(fromLeader ? maxBytes : MaxFirstPacketBytes, extendedTypes) {}

}  // namespace qs::wire
