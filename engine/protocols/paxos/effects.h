// Inputs and effects of a Paxos node, and its state on disk. Node::step appends the effects of an input to one list, in
// the order of their emission; the driver carries them out.
#pragma once

#include <cstdint>
#include <optional>
#include <variant>
#include <vector>

#include "engine/protocols/common/step.h"
#include "engine/protocols/paxos/messages.h"

namespace qs::paxos {

// --- Inputs --------------------------------------------------------------------------------------------------------

using machine::Persisted;
using machine::TimerFired;
/// Messages come on no connection. They may be lost, repeated, and overtake each other.
using Received = machine::Received<Message>;
/// A client hands a value to the proposer of this node.
struct Propose {
    Value value;
};
using Input = std::variant<Received, TimerFired, Persisted, Propose>;

// --- Effects -------------------------------------------------------------------------------------------------------

using machine::CancelTimer;
using machine::Emit;
using machine::SetTimer;
using Send = machine::Send<Message>;

struct SaveRound {
    std::uint32_t round = 0;
};
struct SavePromise {
    Ballot ballot;
};
/// The acceptance is a promise, too: SaveAccepted raises Durable::promised to its ballot.
struct SaveAccepted {
    Proposal proposal;
};
struct SaveChosen {
    Proposal proposal;
};
using DurableOp = std::variant<SaveRound, SavePromise, SaveAccepted, SaveChosen>;
using Persist = machine::Persist<DurableOp>;

using Effect = std::variant<Send, Persist, SetTimer, CancelTimer, Emit>;
using Effects = std::vector<Effect>;

// --- Disk ----------------------------------------------------------------------------------------------------------

/// State of a node that survives a crash.
struct Durable {
    std::uint32_t round = 0;           ///< last round that the proposer has begun
    Ballot promised;                   ///< the acceptor accepts nothing below this ballot
    std::optional<Proposal> accepted;  ///< accepted proposal with the highest ballot
    bool isFaulty = false;             ///< the disk holds an accepted proposal that cannot be read
    std::optional<Proposal> chosen;    ///< the acceptor was told that this proposal is chosen
};
/// The state after one more operation.
void apply(const DurableOp& op, Durable& state);

}  // namespace qs::paxos
