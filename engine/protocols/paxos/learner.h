// The Paxos learner, which determines the chosen value. It counts votes per ballot and never adds up equal values from
// different ballots, because those acceptors may later accept something else.
// Source: Lamport, "Paxos Made Simple" (2001), section 2.3.
#pragma once

#include <map>

#include "engine/protocols/paxos/chosen_announcer.h"

namespace qs::paxos {

class Learner {
public:
    /// `isRestart` is true if the node has run before, in which case it may have lost earlier votes.
    void start(Core& core, bool isRestart, Effects& out);
    void onAccepted(Core& core, NodeId acceptor, const Accepted& m, Effects& out);
    void onChosen(Core& core, NodeId from, const Chosen& m, Effects& out);
    /// Queries the acceptors if the value is unknown, and otherwise announces it to lagging nodes. A learner that has
    /// received nothing since its node first started does not query, but waits for an announcement.
    void onAskTimer(Core& core, Effects& out);

    /// Returns the chosen proposal, or nullopt if it is not known yet.
    const std::optional<Proposal>& learned() const { return m_learned; }

private:
    struct Tally {
        Value value;
        NodeSet acceptors;
    };

    /// `informed` lists the nodes that need no announcement.
    void learn(Core& core, const Proposal& proposal, const NodeSet& informed, Effects& out);

    std::map<Ballot, Tally> m_tallies;  ///< empty once the value is known
    NodeSet m_withoutVote;              ///< acceptors that replied to ASK with no accepted proposal
    std::uint32_t m_askCount = 0;       ///< number of times the acceptors were queried
    std::optional<Proposal> m_learned;
    /// Announces the value to all learners, and to the acceptors that have accepted neither m_learned nor a later
    /// proposal (which would have the same value).
    ChosenAnnouncer m_announcer{TimerKind::Ask};
};

}  // namespace qs::paxos
