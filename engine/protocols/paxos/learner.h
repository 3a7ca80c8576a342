// A learner: finds out which value is chosen. It counts the acceptors of each proposal, never equal values of different
// ballots: those may belong to acceptors that later accept something else.
// Source: Lamport, "Paxos Made Simple" (2001), section 2.3.
#pragma once

#include <map>

#include "engine/protocols/paxos/chosen_announcer.h"

namespace qs::paxos {

class Learner {
public:
    /// `again`: the node ran before, so acceptors may have told it things that it has forgotten.
    void start(Core& core, bool isRestart, Effects& out);
    void onAccepted(Core& core, NodeId acceptor, const Accepted& m, Effects& out);
    void onChosen(Core& core, NodeId from, const Chosen& m, Effects& out);
    /// Asks the acceptors if the value is unknown, and else tells it to the nodes that lag. A learner that has heard
    /// nothing since the first start of its node does not ask: others tell it.
    void onAskTimer(Core& core, Effects& out);

    /// The chosen proposal; nullopt: unknown.
    const std::optional<Proposal>& learned() const { return m_learned; }

private:
    struct Tally {
        Value value;
        NodeSet acceptors;
    };

    /// `informed`: nodes that need not be told.
    void learn(Core& core, const Proposal& proposal, const NodeSet& informed, Effects& out);

    std::map<Ballot, Tally> m_tallies;  ///< empty once the value is known
    NodeSet m_withoutVote;              ///< acceptors that have answered ASK and had accepted nothing
    std::uint32_t m_askCount = 0;       ///< number of times that the acceptors were asked
    std::optional<Proposal> m_learned;
    /// Tells all acceptors that have not accepted m_learned, nor a later proposal, which has the same value; and all
    /// learners.
    ChosenAnnouncer m_announcer{TimerKind::Ask};
};

}  // namespace qs::paxos
