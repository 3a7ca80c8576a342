// The Paxos learner, which determines the chosen value. It counts votes per ballot and never adds up equal values from
// different ballots, because those acceptors may later accept something else.
// Source: Lamport, "Paxos Made Simple" (2001), section 2.3.
#pragma once

#include <map>

#include "engine/protocols/paxos/chosen_announcer.h"

namespace qs::paxos {

class Learner {
public:
    /// `isRestart` is true if the node has run before, in which case it asks for the votes that it may have lost. A new
    /// learner waits for votes or an announcement instead.
    void start(Core& core, bool isRestart, Effects& out);
    void onAccepted(Core& core, NodeId acceptor, const Accepted& m, Effects& out);
    void onChosen(Core& core, NodeId from, const Chosen& m, Effects& out);
    /// Queries the acceptors if the chosen value is unknown. Otherwise, announces the value to lagging nodes.
    void onAskTimer(Core& core, Effects& out);

    /// Returns the chosen proposal, or nullopt if it is not known yet.
    const std::optional<Proposal>& learnedProposal() const { return m_learned; }

private:
    void countVote(Core& core, NodeId acceptor, const Proposal& vote, Effects& out);
    void onNoVote(const Core& core, NodeId acceptor, Effects& out);
    void onVoteAfterLearning(const Core& core, NodeId acceptor, const Accepted& m, Effects& out);
    void askForChosenValue(Core& core, Effects& out);
    /// Records `proposal` as chosen, and starts to announce it. `informed` lists the nodes that already know the value
    /// and need no announcement.
    void learn(Core& core, const Proposal& proposal, const NodeSet& informed, Effects& out);

    std::map<Ballot, NodeSet> m_tallies;  ///< the voters of each ballot; empty once the chosen value is known
    NodeSet m_withoutVote;                ///< acceptors that replied to ASK with no accepted proposal
    std::uint32_t m_askCount = 0;         ///< number of times the acceptors were queried
    std::optional<Proposal> m_learned;
    /// Announces the chosen value to all learners and to the acceptors that may not have it. An acceptor has the value
    /// if it accepted m_learned or a later proposal.
    ChosenAnnouncer m_announcer{TimerKind::Ask};
};

}  // namespace qs::paxos
