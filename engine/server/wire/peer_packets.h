// Messages between peers as bytes, and back: quorum packets of one connection, and election notifications.
// A zab::Snap is sent as a SNAP packet with the whole tree after it. At the other end, QuorumPacketDecoder returns the
// Snap, and one SnapData after it, once the whole tree has arrived.
#pragma once

#include <deque>
#include <optional>
#include <string>

#include "engine/protocols/zab/messages.h"
#include "engine/zookeeper/codec/election_message.h"
#include "engine/zookeeper/codec/jute.h"
#include "engine/zookeeper/codec/quorum_packet.h"

namespace qs::wire {

/// Facts about the sender that the bytes contain besides the message.
struct SenderInfo {
    NodeId self;
    std::string config;  ///< configuration text for a NewLeader or Notification whose `ensemble` is null
};

/// The id of an ensemble in packets: i64 value, i32 proposedIn, bool agreed.
void writeEnsembleId(codec::Writer& w, const zab::EnsembleId& id);
zab::EnsembleId readEnsembleId(codec::Reader& r);

/// Encodes a packet. `fromLeader`: the sender is the leader. Returns no bytes for a SnapData, because those of the Snap
/// include the whole tree.
std::string encodeQuorumPacket(const zab::QuorumPacket& packet, bool fromLeader, const SenderInfo& sender);
/// The SNAP packet of a snapshot alone. Its tree follows as codec::SnapshotStream.
std::string encodeSnapHeader(const zab::Snap& snap);
std::string encodeVote(const zab::Notification& notification, const SenderInfo& sender);
/// Returns nullopt for an impossible vote: a sid, round or epoch out of range.
std::optional<zab::Notification> decodeVote(const codec::ElectionNotification& n);

/// Decodes the bytes that arrive at one end of a quorum connection.
class QuorumPacketDecoder {
public:
    /// `fromLeader`: the other end is the leader. `longest`: limit for the data of a packet or znode, in bytes. The
    /// first packet of a learner may have 1 KB, so that nobody fills the memory without saying who he is.
    /// `extendedTypes`: see tree::kindOf().
    QuorumPacketDecoder(bool fromLeader, std::size_t maxBytes, bool extendedTypes = true)
        : m_fromLeader(fromLeader),
          m_maxBytes(maxBytes),
          m_reader(fromLeader ? maxBytes : MaxFirstPacketBytes, extendedTypes) {}

    /// Lifts the limit for a learner's first packet: it has said who it is.
    void admit() { m_reader.setMaxDataBytes(m_maxBytes); }
    void feed(std::string_view bytes) { m_reader.feed(bytes); }
    /// The next message; nullopt when more bytes are needed or after an error.
    std::optional<zab::QuorumPacket> next();
    /// Sid of the learner at the other end; no node until its FOLLOWERINFO or OBSERVERINFO has been read.
    NodeId learner() const { return m_learner; }
    /// Describes the first error; empty: none.
    const std::string& errorMessage() const { return m_errorMessage; }

private:
    std::optional<zab::QuorumPacket> decode(const codec::RawPacket& raw);
    std::optional<zab::QuorumPacket> learnerInfo(const codec::RawPacket& raw);
    std::optional<zab::QuorumPacket> commitAndActivate(const codec::RawPacket& raw);
    std::optional<zab::QuorumPacket> txn(const codec::RawPacket& raw);
    std::optional<zab::QuorumPacket> request(const codec::RawPacket& raw);
    std::optional<zab::QuorumPacket> ping(const codec::RawPacket& raw);
    std::optional<zab::QuorumPacket> revalidate(const codec::RawPacket& raw);
    std::optional<zab::QuorumPacket> ackEpoch(const codec::RawPacket& raw);
    std::optional<zab::EnsembleId> idOf(const codec::RawPacket& raw);
    std::nullopt_t fail(std::string text);

    static constexpr std::size_t MaxFirstPacketBytes = 1024;

    bool m_fromLeader;
    std::size_t m_maxBytes;
    codec::PacketReader m_reader;
    NodeId m_learner;
    std::optional<Zxid> m_snapshot;  ///< last zxid of the tree that comes next; nullopt: a packet comes next
    zab::EnsembleId m_snapshotId;    ///< id that came with the last SNAP
    std::deque<zab::QuorumPacket> m_ready;
    std::string m_errorMessage;
};

}  // namespace qs::wire
