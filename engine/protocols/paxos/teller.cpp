#include "engine/protocols/paxos/teller.h"

#include <algorithm>

namespace qs::paxos {

void Teller::begin(const Core& core, Proposal chosen, const NodeSet& lagging, Effects& out) {
    m_chosen = std::move(chosen);
    m_lagging = lagging;
    m_told = 0;
    wait(core, out);
}

void Teller::onKnows(NodeId node, Effects& out) {
    if (!m_lagging.contains(node)) return;
    m_lagging.erase(node);
    if (m_lagging.empty()) out.push_back(CancelTimer{m_timer});
}

void Teller::onTimer(Core& core, Effects& out) {
    core.send(m_lagging, 0, Chosen{m_chosen}, out);
    ++m_told;
    wait(core, out);
}

/// Each pause is twice as long as the one before, up to a limit: a node that does not answer may be dead for long.
void Teller::wait(const Core& core, Effects& out) const {
    constexpr unsigned MaxDoublings = 6;
    if (m_lagging.empty())
        out.push_back(CancelTimer{m_timer});
    else
        out.push_back(SetTimer{m_timer, VirtualTime{core.config().retry.us << std::min(m_told, MaxDoublings)}});
}

}  // namespace qs::paxos
