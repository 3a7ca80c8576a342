#include "engine/protocols/paxos/chosen_announcer.h"

#include <algorithm>

namespace qs::paxos {

void ChosenAnnouncer::startAnnouncing(const Core& core, Proposal chosen, const NodeSet& lagging, Effects& out) {
    m_chosen = std::move(chosen);
    m_lagging = lagging;
    m_attempts = 0;
    updateTimer(core, out);
}

void ChosenAnnouncer::onInformed(NodeId node, Effects& out) {
    if (!m_lagging.contains(node)) return;
    m_lagging.erase(node);
    if (m_lagging.empty()) out.push_back(CancelTimer{m_timer});
}

void ChosenAnnouncer::onTimer(Core& core, Effects& out) {
    core.send(m_lagging, 0, Chosen{m_chosen}, out);
    ++m_attempts;
    updateTimer(core, out);
}

/// Each pause is twice as long as the one before, up to a limit: a node that does not answer may be dead for long.
void ChosenAnnouncer::updateTimer(const Core& core, Effects& out) const {
    constexpr unsigned MaxDoublings = 6;
    if (m_lagging.empty())
        out.push_back(CancelTimer{m_timer});
    else
        out.push_back(
            SetTimer{m_timer, VirtualTime{core.config().retryInterval.us << std::min(m_attempts, MaxDoublings)}});
}

}  // namespace qs::paxos
