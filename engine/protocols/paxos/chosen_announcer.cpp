#include "engine/protocols/paxos/chosen_announcer.h"

#include <algorithm>

namespace qs::paxos {

void ChosenAnnouncer::startAnnouncing(const Core& core, Proposal chosen, const NodeSet& lagging, Effects& out) {
    m_chosen = std::move(chosen);
    m_lagging = lagging;
    m_attempts = 0;
    updateTimer(core, out);
}

void ChosenAnnouncer::onNodeInformed(NodeId node, Effects& out) {
    if (!m_lagging.contains(node)) return;
    m_lagging.erase(node);
    if (m_lagging.empty()) out.push_back(CancelTimer{m_timer});
}

void ChosenAnnouncer::onTimer(Core& core, Effects& out) {
    core.send(m_lagging, 0, Chosen{m_chosen}, out);
    ++m_attempts;
    updateTimer(core, out);
}

/// Uses capped exponential backoff, because an unresponsive node may be down for a long time.
void ChosenAnnouncer::updateTimer(const Core& core, Effects& out) const {
    constexpr unsigned MaxDoublings = 6;
    if (m_lagging.empty())
        out.push_back(CancelTimer{m_timer});
    else
        out.push_back(
            SetTimer{m_timer, VirtualTime{core.config().retryInterval.us << std::min(m_attempts, MaxDoublings)}});
}

}  // namespace qs::paxos
