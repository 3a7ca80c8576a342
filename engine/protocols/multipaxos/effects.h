// The durable state, the inputs and the effects of a Multi-Paxos peer.
#pragma once

#include "engine/protocols/multipaxos/messages.h"

namespace qs::multipaxos {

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
    /// Returns those of operations() that add a promise or a vote to `earlier`. The simulator uses this to find the
    /// writes that survived a crash without having been reported as durable.
    std::vector<DurableOp> operationsSince(const DurableState& earlier) const;
    /// Whether a promise, a vote or a boot number of `earlier` is missing.
    bool hasLost(const DurableState& earlier) const;

private:
    /// Returns the ballot of the vote in the slot, or no ballot if there is no vote.
    Ballot ballotIn(Slot slot) const;
};

/// Returns the entry that the operation saves, or null if there is none.
const Entry* entryOf(const DurableOp& op);
/// Returns the event that reports the operation as durable, or nullopt if it is not traced.
std::optional<trace::EmittedEvent> describeDurable(const DurableOp& op);

// --- Inputs and effects --------------------------------------------------------------------------------------------

using Send = protocols::Send<Message>;
using Persist = protocols::Persist<DurableOp>;

using Received = protocols::Received<Message>;
using Input = InputOf<Message>;
using Effect = EffectOf<Message, DurableOp>;
using Effects = std::vector<Effect>;
using Step = StepOf<Message, DurableOp>;

}  // namespace qs::multipaxos
