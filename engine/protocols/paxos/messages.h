// Messages between proposers, acceptors and learners, as values.
// Source: Lamport, "Paxos Made Simple" (2001), sections 2.2 and 2.3. REJECT is the hint to the proposer that
// section 2.2 recommends. ASK and CHOSEN bring nodes up to date that missed messages.
#pragma once

#include <optional>
#include <string>
#include <variant>

#include "engine/base/ballot.h"
#include "engine/base/state_encoding.h"
#include "engine/trace/record/emitted_event.h"

namespace qs::paxos {

using Value = std::string;
inline constexpr std::size_t MaxValueBytes = 100;  ///< in bytes

/// A value with its number. All proposals with the same ballot have the same value.
struct Proposal {
    Ballot ballot;
    Value value;
    bool operator==(const Proposal&) const = default;
};

/// Proposer to acceptors: asks for the promise to accept nothing below `ballot`.
struct Prepare {
    Ballot ballot;
};
/// Acceptor to proposer: answers PREPARE.
struct Promise {
    Ballot ballot;
    std::optional<Proposal> accepted;  ///< accepted proposal with the highest ballot; nullopt: none
    /// The acceptor cannot read what it has accepted. Such a promise does not count for a quorum.
    bool isFaulty = false;
};
/// Acceptor to proposer: the message with `ballot` comes too late, because the acceptor has promised a higher one.
struct Reject {
    Ballot ballot;
    Ballot promised;
};
/// Proposer to acceptors: asks them to accept the proposal.
struct Accept {
    Proposal proposal;
};
/// Acceptor to all learners and to the proposer: the acceptor has accepted the proposal.
struct Accepted {
    std::optional<Proposal> proposal;  ///< nullopt, in an answer to ASK: the acceptor has accepted none
};
/// To nodes that may have missed it: the proposal is chosen. They answer with the same message.
struct Chosen {
    Proposal proposal;
    bool isResponse = false;  ///< the receiver has asked, or has told the sender: it does not answer again
};
/// Learner to acceptors: asks what they have accepted.
struct Ask {
    bool newBallot = false;  ///< to a proposer: asks for a ballot, whose ACCEPTED will tell what is chosen
};

using Message = std::variant<Prepare, Promise, Reject, Accept, Accepted, Chosen, Ask>;

/// The MessageSent event of `message`, without receiver and time, which the driver adds. Its text is the value.
trace::EmittedEvent describe(const Message& message);

/// The message that a MessageSent event tells of: the inverse of describe(). `value`: the text of the event. The event
/// lacks Chosen::isResponse. Requires: the event tells of a message of Paxos.
Message messageOf(const trace::MessageSent& sent, const Value& value);

/// Appends the content of `message`, for tools that compare states.
void appendState(const Message& message, StateEncoding& out);
void appendState(const Proposal& proposal, StateEncoding& out);
void appendState(const std::optional<Proposal>& proposal, StateEncoding& out);

}  // namespace qs::paxos
