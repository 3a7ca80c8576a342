// Messages between Multi-Paxos replicas. Any of them may be lost, duplicated or reordered.
#pragma once

#include <map>
#include <vector>

#include "engine/base/special_members.h"
#include "engine/protocols/request_log/consensus.h"

namespace qs::multipaxos {

using namespace request_log;

/// An entry that an acceptor has accepted, and the ballot in which it did so.
struct Vote {
    Ballot ballot;
    EntryPtr entry;
};

// --- Phase 1, once for all slots -----------------------------------------------------------------------------------

/// The sender hears no leader. A replica raises the ballot only if a quorum says so, because an isolated replica would
/// otherwise depose a working leader when it returns.
struct PreVote {
    Ballot highest;  ///< The highest ballot that the sender has seen.
    Slot firstOpen = 0;
    /// The sender has recently had a pre-vote from the receiver. A candidate that cannot reach its supporters would
    /// start one ballot after another.
    bool hearsReceiver = false;
};
struct Prepare {
    Ballot ballot;
    Slot firstOpen = 0;       ///< The candidate knows the entries of all earlier slots.
    bool lacksVotes = false;  ///< The receiver's first PROMISE for this ballot was lost.
};
struct Promise {
    Ballot ballot;
    /// All earlier slots are chosen, and the sender no longer reports its votes in them. The candidate must fetch those
    /// that it lacks.
    Slot firstOpen = 0;
    std::map<Slot, Vote> votes;  ///< The sender's latest vote in each slot from `firstOpen` on.
};
/// Replaces a repeated PROMISE with votes, which may be large. It does not count toward a quorum.
struct PromiseKeepAlive {
    Ballot ballot;
    Slot firstOpen = 0;  ///< As in the PROMISE.
};
/// The sender has refused a message because it has seen a higher ballot.
struct Reject {
    Ballot highest;
};

// --- Phase 2, for each slot ----------------------------------------------------------------------------------------

struct Accept {
    Ballot ballot;
    Slot slot = 0;
    EntryPtr entry;
};
struct Accepted {
    Ballot ballot;
    Slot slot = 0;
};
/// All slots below `firstOpen` are chosen. Where the leader of `ballot` proposed an entry, that is the chosen one.
struct Chosen {
    Ballot ballot;
    Slot firstOpen = 0;
    VirtualTime contactAge = {};  ///< The time since the leader last heard from a quorum.
    /// The `sentAt` of the receiver's latest HeartbeatReply. Unset if none has arrived on the current connection.
    std::optional<VirtualTime> echo = {};
};

// --- Heartbeats ----------------------------------------------------------------------------------------------------
//
// Heartbeats also detect lost messages. Each carries the sender's clock, which the other side echoes. An echo shows
// that the link has delivered what was sent before that time, so whatever is still missing is lost and not just slow.

struct Heartbeat {
    Chosen progress;
    VirtualTime sentAt = {};
    RequestId lastReceived = {};  ///< The leader has all requests of the receiver up to this one.
};
struct HeartbeatReply {
    Ballot ballot;
    VirtualTime sentAt = {};
    VirtualTime echo = {};  ///< The `sentAt` of the latest Heartbeat.
};

// --- Catching up ---------------------------------------------------------------------------------------------------

/// Asks for the chosen entries from `firstOpen` on. The response is a Snapshot if the receiver no longer has them.
struct Ask {
    Slot firstOpen = 0;
};
/// The chosen entries of consecutive slots.
struct Entries {
    Slot first = 0;
    std::vector<EntryPtr> entries;
};

struct Message : std::variant<PreVote, Prepare, Promise, PromiseKeepAlive, Reject, Forward, Accept, Accepted, Chosen,
                              Heartbeat, HeartbeatReply, Ask, Entries, Snapshot, SessionReport> {
    using variant::variant;
    QS_DECLARE_SPECIAL_MEMBERS(Message);
};

/// Returns the MessageSent event for `message`. The driver adds the receiver and the time.
trace::EmittedEvent describe(const Message& message);
/// Returns the entry that the message proposes, or null if it proposes none.
const Entry* entryOf(const Message& message);

}  // namespace qs::multipaxos
