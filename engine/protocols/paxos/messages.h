// Messages between proposers, acceptors and learners.
// Source: Lamport, "Paxos Made Simple" (2001), sections 2.2 and 2.3. REJECT is the optimization recommended in section
// 2.2. ASK and CHOSEN let nodes catch up after missing messages.
#pragma once

#include <optional>
#include <string>
#include <variant>

#include "engine/base/ballot.h"
#include "engine/base/state_encoding.h"
#include "engine/trace/record/emitted_event.h"

namespace qs::paxos {

using Value = std::string;
inline constexpr std::size_t MaxValueBytes = 100;

/// A ballot and its value. All proposals with the same ballot have the same value.
struct Proposal {
    Ballot ballot;
    Value value;
    bool operator==(const Proposal&) const = default;
};

/// Proposer to acceptors: requests a promise to reject all ballots below `ballot`.
struct Prepare {
    Ballot ballot;
};
/// Acceptor to proposer: the response to PREPARE.
struct Promise {
    Ballot ballot;
    std::optional<Proposal> acceptedProposal;  ///< accepted proposal with the highest ballot, if any
    /// The acceptor's stored proposal is corrupt. Such a promise does not count toward a quorum.
    bool isAcceptedProposalCorrupt = false;
};
/// Acceptor to proposer: `ballot` is rejected because the acceptor has promised a higher one.
struct Reject {
    Ballot ballot;
    Ballot promisedBallot;
};
/// Proposer to acceptors: asks them to accept the proposal.
struct Accept {
    Proposal proposal;
};
/// Acceptor to all learners and to the proposer: the acceptor has accepted the proposal.
struct Accepted {
    std::optional<Proposal> proposal;  ///< nullopt in a response to ASK if nothing has been accepted
};
/// Announces the chosen proposal to nodes that may have missed it. They acknowledge with the same message.
struct Chosen {
    Proposal proposal;
    bool isResponse = false;  ///< this is a response to ASK or CHOSEN and must not be acknowledged
};
/// Learner to acceptors: asks what they have accepted.
struct Ask {
    bool isNewBallotRequested = false;  ///< asks a proposer to start a new ballot, which reveals the chosen value
};

using Message = std::variant<Prepare, Promise, Reject, Accept, Accepted, Chosen, Ask>;

/// Returns the MessageSent event for `message`, with the value as its text. The driver adds the receiver and the time.
trace::EmittedEvent describe(const Message& message);

/// The inverse of describe(), except that Chosen::isResponse is not restored. `value` is the event's text. The event
/// must describe a Paxos message.
Message messageOf(const trace::MessageSent& sent, const Value& value);

/// Appends the contents of `message` to `out` for state comparison.
void appendState(const Message& message, StateEncoding& out);
void appendState(const Proposal& proposal, StateEncoding& out);
void appendState(const std::optional<Proposal>& proposal, StateEncoding& out);

}  // namespace qs::paxos
