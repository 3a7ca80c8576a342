// Kinds of messages that nodes send each other: those of ZAB with ZooKeeper's packet names (Leader.java and
// FastLeaderElection.java of 3.8), those of Paxos (engine/protocols/paxos/messages.h) and those of the AP store
// (engine/protocols/eventual/messages.h). They are defined in base because commands select messages by kind and traces
// name them.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace qs {

enum class MessageKind : std::uint8_t {
    Notification,
    FollowerInfo,
    ObserverInfo,
    LeaderInfo,
    AckEpoch,
    Diff,
    Trunc,
    Snap,
    NewLeader,
    Ack,
    UpToDate,
    Proposal,
    Commit,
    Inform,
    Request,
    Ping,
    Revalidate,
    Sync,
    SnapData,  ///< a piece of the stream after a SNAP packet; ZooKeeper has no packet type for it
    Prepare,
    Promise,
    Reject,
    Accept,
    Accepted,
    Chosen,
    Ask,
    End,  ///< not a packet: the end of a connection, which arrives after everything sent on it
    Write,
    Kept,
    Read,
    Digest,
    List,
};
inline constexpr MessageKind LastMessageKind = MessageKind::List;

/// Whether a message of the kind carries a transaction, and thereby tells its paths.
constexpr bool carriesPath(MessageKind kind) {
    return kind == MessageKind::Proposal || kind == MessageKind::Inform || kind == MessageKind::Write;
}
std::string_view toString(MessageKind v);  ///< "PROPOSAL", "ACK" ...; packets as in zookeeper-protocol.md 3.1
/// Inverse of toString(), in capitals only; nullopt for any other text.
std::optional<MessageKind> parseMessageKind(std::string_view text);

}  // namespace qs
