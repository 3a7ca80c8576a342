// Encodes and decodes peer messages: quorum packets and election notifications. A zab::Snap is sent as a SNAP packet
// followed by the whole tree. Once the tree has arrived, QuorumPacketDecoder returns the Snap and a single SnapData.
#pragma once

#include <deque>
#include <optional>
#include <string>

#include "engine/protocols/zab/messages.h"
#include "engine/zookeeper/codec/election_message.h"
#include "engine/zookeeper/codec/quorum_packet.h"

namespace qs::wire {

/// Information about the sender that is encoded along with its messages.
struct SenderInfo {
    NodeId self;
    std::string configText;  ///< configuration text for a NewLeader or Notification whose `ensemble` is null
};

/// Encodes a packet. `fromLeader` is true if the sender is the leader. Returns no bytes for SnapData, because the
/// encoded Snap includes the whole tree.
std::string encodeQuorumPacket(const zab::QuorumPacket& packet, bool fromLeader, const SenderInfo& sender);

/// Encodes packets without allocating memory for each.
class QuorumPacketEncoder {
public:
    /// Like encodeQuorumPacket(), but leaves out the tree of a Snap, which follows as a codec::SnapshotStream. The
    /// result is valid until the next call.
    std::string_view encode(const zab::QuorumPacket& packet, bool fromLeader, const SenderInfo& sender);

private:
    codec::JuteWriter m_data;
    codec::JuteWriter m_packet;
    tree::TxnPtr m_proposed;  ///< Set if m_packet is a PROPOSAL, which goes to all followers in a row.
};

std::string encodeVote(const zab::Notification& notification, const SenderInfo& sender);
/// Decodes an election notification. Returns nullopt if the sid, round or epoch is out of range.
std::optional<zab::Notification> decodeVote(const codec::ElectionNotification& n);

/// Decodes the bytes that arrive at one end of a quorum connection.
class QuorumPacketDecoder {
public:
    /// `fromLeader` is true if the peer is the leader. `maxBytes` limits the data of a packet or znode. A learner's
    /// first packet is limited to 1 KB, so that an unidentified peer cannot exhaust memory. For `extendedTypes`, see
    /// tree::kindOf().
    QuorumPacketDecoder(bool fromLeader, std::size_t maxBytes, bool extendedTypes = true);

    /// Lifts the first-packet size limit once the learner has identified itself.
    void liftFirstPacketLimit() { m_reader.setMaxDataBytes(m_maxBytes); }
    void feed(std::string_view bytes) { m_reader.feed(bytes); }
    /// Returns the next message, or nullopt if more bytes are needed or an error has occurred.
    std::optional<zab::QuorumPacket> next();
    /// See codec::PacketReader::isAtPacketBoundary().
    bool isAtPacketBoundary() const { return m_errorMessage.empty() && m_reader.isAtPacketBoundary(); }
    /// Returns the learner's sid, which is unset until its FOLLOWERINFO or OBSERVERINFO has been read.
    NodeId learnerId() const { return m_learner; }
    /// Returns the first error message, or an empty string if there is none.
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
    /// Last zxid of the snapshot that the decoder expects next, or nullopt if it expects a regular packet.
    std::optional<Zxid> m_snapshot;
    zab::EnsembleId m_snapshotId;  ///< ensemble ID from the last SNAP
    std::deque<zab::QuorumPacket> m_ready;
    std::string m_errorMessage;
};

}  // namespace qs::wire
