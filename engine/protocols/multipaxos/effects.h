// The configuration, inputs, effects and durable state of a Multi-Paxos peer. The driver executes the effects defined
// in engine/protocols/common, and the replica handles the upcalls.
#pragma once

#include <algorithm>

#include "engine/base/membership.h"
#include "engine/protocols/common/step.h"
#include "engine/protocols/multipaxos/messages.h"

namespace qs::multipaxos {

struct Config {
    NodeId self;
    Membership membership;
    VirtualTime tickTime;
    /// How long a candidate waits for a quorum of promises.
    VirtualTime initTimeout;
    /// How long a leader continues without a quorum, and a replica serves clients without a leader.
    VirtualTime syncTimeout;
    /// The number of executed entries that stay in memory for replicas that have fallen behind.
    std::size_t retainedEntryCount = 0;
    tree::ValidationOptions rules;    ///< The settings for the entries that this peer creates.
    bool putsResultsInSlots = false;  ///< See ProtocolVariant::ResultsInSlots.
    /// A leader stops proposing while its unchosen entries have this size, and a replica stops forwarding while its
    /// unexecuted requests have it. This bounds the data that a heartbeat or an ACCEPTED can be queued behind.
    std::size_t windowBytes = std::size_t{1} << 20U;

    /// How long a replica waits for a silent leader before it looks for another. This is shorter than `syncTimeout`, so
    /// that clients stay connected while the leader is replaced.
    VirtualTime electionTimeout() const { return VirtualTime{syncTimeout.us / 2}; }
    VirtualTime heartbeatInterval() const { return VirtualTime{std::min(tickTime.us / 2, syncTimeout.us / 8)}; }
    /// How much later a heartbeat must have been sent for a message that it has overtaken to count as lost.
    VirtualTime reorderingMargin() const { return VirtualTime{heartbeatInterval().us / 2}; }
    bool isVoter() const { return membership.voters.contains(self); }
};

using Received = protocols::Received<Message>;
/// ConnectionDown reports that a peer is probably down, until the next ConnectionUp. Both only speed up recovery.
using Input = std::variant<Received, protocols::TimerFired, protocols::Persisted, protocols::ConnectionUp,
                           protocols::ConnectionDown>;

// --- Durable state -------------------------------------------------------------------------------------------------

struct SaveBootNumber {
    std::uint32_t boot = 0;
};
struct SavePromise {
    Ballot ballot;
};
/// The slots from `first` to `last`, in which a peer's own votes are the chosen entries. Recovery executes those votes,
/// which a new leader would otherwise have to propose again. The range may be empty.
struct ChosenVotes {
    Slot first = 1;
    Slot last = 0;
};
/// A vote also promises its ballot.
struct SaveVote {
    Slot slot = 0;
    Vote vote;
    /// What is known about the earlier votes. Saving this is optional, so a store saves it only once per batch.
    ChosenVotes chosen = {};
};
using DurableOp = std::variant<SaveBootNumber, SavePromise, SaveVote>;

/// A vote may not be chosen, so a restarted replica continues from its snapshot.
struct DurableState {
    ReplicatedState snapshot;
    std::uint32_t boot = 0;
    Ballot promised = {};
    std::map<Slot, Vote> votes = {};  ///< The latest vote in each slot after the snapshot.

    /// The last slot that has a vote or is in the snapshot.
    Slot lastSlot() const { return votes.empty() ? snapshot.firstOpenSlot() - 1 : votes.rbegin()->first; }
    void apply(const DurableOp& op);
    /// Replaces the snapshot with a later one, and drops the votes that it covers.
    void compact(const ReplicatedState& later);
    /// Returns the operations that restore everything except the snapshot, in order of their ballots.
    std::vector<DurableOp> operations() const;
};

/// Returns the event that reports the operation as durable, or nullopt if it is not traced.
std::optional<trace::EmittedEvent> describeDurable(const DurableOp& op);

// --- Effects -------------------------------------------------------------------------------------------------------

using Send = protocols::Send<Message>;
using Persist = protocols::Persist<DurableOp>;

/// Reports an executed slot while the peer is serving. One step can execute several slots, so the replica must respond
/// to clients from `tree`, which is the state right after this one.
struct Executed {
    EntryPtr entry;
    Execution execution;
    tree::Tree tree;
};
/// The replica may now accept clients, or must close their connections.
struct ServingChanged {
    bool isServing = false;
};
/// This peer has executed its Leads entry and accepts requests, or it has stepped down.
struct LeadershipChanged {
    bool isLeader = false;
};

using Effect = std::variant<Send, Persist, protocols::SetTimer, protocols::CancelTimer, protocols::Emit, Executed,
                            ServingChanged, LeadershipChanged>;
using Effects = std::vector<Effect>;

/// The time of one step, and the list that receives its effects.
struct Step {
    VirtualTime now;
    std::int64_t wallMs = 0;  ///< The wall clock, in ms since 1970.
    Effects& out;

    /// Sends a message once the disk write with the ID `afterPersistId` is durable.
    void send(NodeId to, Message message, std::uint64_t afterPersistId = 0) const {
        out.push_back(Send{to, 0, afterPersistId, std::move(message)});
    }
    void emitEvent(trace::Event event, tree::TxnPtr txn = nullptr, std::optional<Text> text = {}) const {
        out.push_back(protocols::Emit{{event, std::move(txn), std::move(text)}});
    }
};

}  // namespace qs::multipaxos
