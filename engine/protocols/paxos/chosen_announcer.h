// Announces the chosen proposal to nodes that may have missed it, until each one acknowledges.
#pragma once

#include "engine/protocols/paxos/core.h"

namespace qs::paxos {

class ChosenAnnouncer {
public:
    /// `timer` runs as long as any node has not acknowledged the chosen value.
    explicit ChosenAnnouncer(TimerKind timer) : m_timer(timer) {}

    /// Starts announcing `chosen` to the nodes in `lagging`. Most nodes learn the value on their own, so the first
    /// CHOSEN message is delayed by Config::retryInterval.
    void startAnnouncing(const Core& core, Proposal chosen, const NodeSet& lagging, Effects& out);
    /// Stops announcing to `node`, which knows the chosen value. Cancels the timer if no other node is lagging.
    void onNodeInformed(NodeId node, Effects& out);
    /// Resends CHOSEN to the nodes that have not acknowledged it. Call this when the timer fires.
    void onTimer(Core& core, Effects& out);
    /// Starts the announcement timer, or cancels it if every node has acknowledged the chosen value.
    void updateTimer(const Core& core, Effects& out) const;

private:
    TimerKind m_timer;
    Proposal m_chosen;
    NodeSet m_lagging;
    unsigned m_attempts = 0;  ///< number of announcements sent
};

}  // namespace qs::paxos
