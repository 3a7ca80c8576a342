// An acceptor: promises to ignore old ballots, and accepts proposals. A value is chosen when a quorum of acceptors has
// accepted the same proposal.
// Source: Lamport, "Paxos Made Simple" (2001), section 2.2, phases 1 (b) and 2 (b). Departs: an acceptance is also the
// promise to accept nothing lower, as in Lamport's TLA+ specification of Paxos. Without that rule an acceptor could
// promise a ballot below one in which it has voted, and two values could be chosen.
#pragma once

#include "engine/protocols/paxos/core.h"

namespace qs::paxos {

class Acceptor {
public:
    explicit Acceptor(const Durable& disk);

    /// Tells the trace what this node knows to be chosen.
    void start(Core& core, Effects& out) const;
    void onPrepare(Core& core, NodeId proposer, const Prepare& m, Effects& out);
    void onAccept(Core& core, NodeId proposer, const Accept& m, Effects& out);
    void onAsk(Core& core, NodeId learner, Effects& out);
    void onChosen(Core& core, const Chosen& m, Effects& out);

    Ballot promised() const { return m_promised; }
    const std::optional<Proposal>& accepted() const { return m_accepted; }

    /// Appends the state to `out`, for tools that compare states. Requires: all persists are durable.
    void appendState(StateEncoding& out) const;

private:
    void sendAccepted(Core& core, NodeId proposer, Effects& out);

    Ballot m_promised;                   ///< accepts nothing below. Invariant: never decreases
    std::optional<Proposal> m_accepted;  ///< accepted proposal with the highest ballot
    bool m_isFaulty;                     ///< the disk lost the accepted proposal; its ballot was at most m_promised
    std::optional<Proposal> m_chosen;    ///< what a learner has told; the rules above do not depend on it
    std::uint64_t m_saved = 0;           ///< persist that the answers wait for
};

}  // namespace qs::paxos
