// Inputs, effects and on-disk state of a Paxos node. Node::step appends the effects of an input to a list, and the
// driver executes them in order.
#pragma once

#include <cstdint>
#include <optional>
#include <variant>
#include <vector>

#include "engine/protocols/common/step.h"
#include "engine/protocols/paxos/messages.h"

namespace qs::paxos {

// --- Inputs --------------------------------------------------------------------------------------------------------

using protocols::Persisted;
using protocols::TimerFired;
/// Messages are connectionless. They may be lost, duplicated or reordered.
using Received = protocols::Received<Message>;
/// A client submits a value to this node's proposer.
struct Propose {
    Value value;
};
using Input = std::variant<Received, TimerFired, Persisted, Propose>;

// --- Effects -------------------------------------------------------------------------------------------------------

using protocols::CancelTimer;
using protocols::Emit;
using protocols::SetTimer;
using Send = protocols::Send<Message>;

struct SaveRound {
    std::uint32_t round = 0;
};
struct SavePromise {
    Ballot ballot;
};
/// Persists an accepted proposal. Accepting implies a promise, so this also raises PaxosDurableState::promisedBallot to
/// the proposal's ballot.
struct SaveAccepted {
    Proposal proposal;
};
struct SaveChosen {
    Proposal proposal;
};
using DurableOp = std::variant<SaveRound, SavePromise, SaveAccepted, SaveChosen>;
using Persist = protocols::Persist<DurableOp>;

using Effect = std::variant<Send, Persist, SetTimer, CancelTimer, Emit>;
using Effects = std::vector<Effect>;

// --- Disk ----------------------------------------------------------------------------------------------------------

/// The node state that survives a crash.
struct PaxosDurableState {
    std::uint32_t round = 0;                   ///< last round that the proposer started
    Ballot promisedBallot;                     ///< highest promised ballot; the acceptor rejects lower ballots
    std::optional<Proposal> acceptedProposal;  ///< accepted proposal with the highest ballot
    bool isAcceptedProposalCorrupt = false;    ///< the accepted proposal on disk is corrupt
    std::optional<Proposal> chosenProposal;    ///< the chosen proposal, if the acceptor has been notified
};
/// Applies an operation to `state`.
void apply(const DurableOp& op, PaxosDurableState& state);

}  // namespace qs::paxos
