// A teller: tells the chosen proposal to the nodes that may have missed it, until each has shown that it knows.
#pragma once

#include "engine/protocols/paxos/core.h"

namespace qs::paxos {

class ChosenAnnouncer {
public:
    /// `timer`: the timer that runs while a node lags.
    explicit ChosenAnnouncer(TimerKind timer) : m_timer(timer) {}

    /// Most nodes find out by themselves, so the first CHOSEN leaves after Config::retry.
    void startAnnouncing(const Core& core, Proposal chosen, const NodeSet& lagging, Effects& out);
    /// The node has shown that it knows what is chosen.
    void onInformed(NodeId node, Effects& out);
    /// To be called when the timer is over.
    void onTimer(Core& core, Effects& out);
    /// Sets the timer, or cancels it if no node lags.
    void updateTimer(const Core& core, Effects& out) const;

private:
    TimerKind m_timer;
    Proposal m_chosen;
    NodeSet m_lagging;
    unsigned m_attempts = 0;  ///< number of times that the nodes were told
};

}  // namespace qs::paxos
