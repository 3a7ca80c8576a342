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
    core.send(m_lagging, NoDiskWait, Chosen{m_chosen}, out);
    ++m_attempts;
    updateTimer(core, out);
}

void ChosenAnnouncer::updateTimer(const Core& core, Effects& out) const {
    if (m_lagging.empty()) return out.push_back(CancelTimer{m_timer});

    // The delay doubles with each attempt up to a limit, because an unresponsive node may be down for a long time.
    constexpr unsigned MaxDoublings = 6;
    const unsigned doublings = std::min(m_attempts, MaxDoublings);
    const VirtualTime delay{core.config().retryInterval.us << doublings};
    out.push_back(SetTimer{m_timer, delay});
}

}  // namespace qs::paxos
