// The RPCs of figures 2 and 13, as messages that may be lost, duplicated or reordered. The driver names the sender, so
// there is no candidateId or leaderId. A `reason` appears in the sender's trace, and is not transmitted.
#pragma once

#include <vector>

#include "engine/base/special_members.h"
#include "engine/protocols/raft/log.h"

namespace qs::raft {

struct RequestVote {
    Term term = 0;
    Index lastLogIndex = 0;
    Term lastLogTerm = 0;
    /// The sender only asks whether it would get the vote, and has not started `term` yet (dissertation 9.6).
    bool isPreVote = false;
};

struct RequestVoteReply {
    Term term = 0;  ///< The sender's currentTerm, except that a granted pre-vote repeats the term of the request.
    bool voteGranted = false;
    bool isPreVote = false;
    Text reason = {};
};

/// What a follower needs for serving its own clients. Raft's safety does not depend on it.
///
/// Each side sends its clock, which the other side echoes. An echo shows that the link has delivered what was sent
/// before that time, so whatever is still missing is lost and not just slow.
struct LeaderContact {
    VirtualTime sentAt;
    VirtualTime quorumAge;                 ///< The time since the leader last heard from a quorum.
    RequestId lastReceived;                ///< The leader has all requests of the follower up to this one.
    std::optional<VirtualTime> echo = {};  ///< The `sentAt` of the follower's latest reply on this connection.
};

struct AppendEntries {
    Term term = 0;
    Index prevLogIndex = 0;
    Term prevLogTerm = 0;
    Index leaderCommit = 0;
    bool isHeartbeat = false;  ///< The message is periodic and has no entries.
    LeaderContact contact = {};
    std::vector<EntryPtr> entries = {};  ///< All of them are from one term.
};

/// Also the reply to InstallSnapshot.
struct AppendEntriesReply {
    Term term = 0;
    bool success = false;
    /// On success, the last entry that is known to match. Otherwise the rejected prevLogIndex, or 0 for an old term.
    Index index = 0;
    Term conflictTerm = 0;     ///< The follower's term at prevLogIndex, or 0 if its log is shorter.
    Index conflictIndex = 0;   ///< Its first entry of that term, or else the index after its last entry.
    bool isHeartbeat = false;  ///< The request had no entries.
    VirtualTime sentAt = {};
    VirtualTime echo = {};  ///< The `sentAt` of the request.
    Text reason = {};
};

/// The driver sends it in chunks, between which other messages may pass.
using InstallSnapshot = Snapshot;

struct Message : std::variant<RequestVote, RequestVoteReply, AppendEntries, AppendEntriesReply, InstallSnapshot,
                              Forward, SessionReport> {
    using variant::variant;
    QS_DECLARE_SPECIAL_MEMBERS(Message);
};

/// Returns the MessageSent event for `message`. The driver adds the receiver and the time.
trace::EmittedEvent describe(const Message& message);
/// Returns the last entry that the message carries, or null if it carries none.
const Entry* entryOf(const Message& message);

}  // namespace qs::raft
