// The Paxos acceptor, which promises to ignore lower ballots and accepts proposals. A value is chosen when a quorum of
// acceptors has accepted the same proposal.
// Source: Lamport, "Paxos Made Simple" (2001), section 2.2, phases 1(b) and 2(b). As in Lamport's TLA+ specification,
// accepting a proposal also promises to accept nothing lower.
#pragma once

#include "engine/protocols/paxos/core.h"

namespace qs::paxos {

class Acceptor {
public:
    explicit Acceptor(const PaxosDurableState& disk);

    /// Emits ValueLearned if the acceptor has stored the chosen value, unless this node is also a learner.
    void traceChosenValue(Core& core, Effects& out) const;
    void onPrepare(Core& core, NodeId proposer, const Prepare& m, Effects& out);
    void onAccept(Core& core, NodeId proposer, const Accept& m, Effects& out);
    void onAsk(Core& core, NodeId learner, Effects& out);
    void onChosen(Core& core, const Chosen& m, Effects& out);

    Ballot promisedBallot() const { return m_promised; }
    const std::optional<Proposal>& acceptedProposal() const { return m_accepted; }

    /// Appends the state to `out` for state comparison. All disk writes must be durable.
    void appendState(StateEncoding& out) const;

private:
    void promise(Core& core, Ballot ballot, Effects& out);
    void sendPromise(Core& core, NodeId proposer, Effects& out) const;
    void vote(Core& core, const Proposal& proposal, Effects& out);
    void sendAccepted(Core& core, NodeId proposer, Effects& out) const;

    Ballot m_promised;                   ///< highest promised ballot; never decreases
    std::optional<Proposal> m_accepted;  ///< accepted proposal with the highest ballot
    /// The accepted proposal was lost to disk corruption. Its ballot was at most m_promised.
    bool m_isVoteCorrupt;
    /// The chosen proposal, as announced by a learner; does not affect promises or votes.
    std::optional<Proposal> m_chosen;
    std::uint64_t m_saved = 0;  ///< ID of the disk write that responses must wait for
};

}  // namespace qs::paxos
