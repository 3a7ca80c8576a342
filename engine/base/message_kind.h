// The kinds of messages that nodes exchange: ZAB packets, named as in ZooKeeper 3.8 (Leader.java,
// FastLeaderElection.java), and the messages of the other protocols in engine/protocols. They are defined in base
// because both commands and traces refer to them.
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
    SnapData,  ///< A chunk of the stream that follows a SNAP packet. ZooKeeper has no packet type for it.
    Prepare,
    Promise,
    Reject,
    Accept,
    Accepted,
    Chosen,
    Ask,
    /// A pseudo-message that marks the close of a connection. It arrives after all data sent on that connection.
    End,
    Write,
    Kept,
    Read,
    Digest,
    List,
    // Multi-Paxos also uses the Paxos messages.
    PreVote,
    Forward,
    Heartbeat,
    Entries,
    Snapshot,
    // Raft also uses PreVote and Forward. Heartbeat is its periodic AppendEntries, and the reply to any empty one.
    PreVoted,
    RequestVote,
    Voted,
    Denied,  ///< Refuses a vote or a pre-vote.
    AppendEntries,
    Appended,
    Rejected,  ///< Refuses an AppendEntries or InstallSnapshot.
    InstallSnapshot,
};
inline constexpr MessageKind LastMessageKind = MessageKind::InstallSnapshot;

/// Whether messages of this kind carry a transaction, and therefore a znode path.
constexpr bool carriesPath(MessageKind kind) {
    return kind == MessageKind::Proposal || kind == MessageKind::Inform || kind == MessageKind::Write;
}
/// Returns the uppercase name, such as "PROPOSAL" (zookeeper-protocol.md 3.1).
std::string_view toString(MessageKind v);
/// The inverse of toString(). Returns nullopt unless `text` is an uppercase message name.
std::optional<MessageKind> parseMessageKind(std::string_view text);

}  // namespace qs
