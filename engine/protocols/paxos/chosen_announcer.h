// Announces the chosen proposal to nodes that may have missed it, until each one acknowledges.
#pragma once

#include "engine/protocols/paxos/core.h"

namespace qs::paxos {

class ChosenAnnouncer {
public:
    /// `timer` runs as long as any node has not acknowledged the chosen value.
    explicit ChosenAnnouncer(TimerKind timer) : m_timer(timer) {}

    /// Starts announcing. Most nodes learn the value on their own, so the first CHOSEN is delayed by
    /// Config::retryInterval.
    void startAnnouncing(const Core& core, Proposal chosen, const NodeSet& lagging, Effects& out);
    /// Records that `node` knows the chosen value.
    void onNodeInformed(NodeId node, Effects& out);
    /// Call this when the timer fires.
    void onTimer(Core& core, Effects& out);
    /// Starts the timer, or cancels it if no node is lagging.
    void updateTimer(const Core& core, Effects& out) const;

private:
    TimerKind m_timer;
    Proposal m_chosen;
    NodeSet m_lagging;
    unsigned m_attempts = 0;  ///< number of announcements sent
};

}  // namespace qs::paxos
