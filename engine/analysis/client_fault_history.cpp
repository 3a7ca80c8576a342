#include "engine/analysis/client_fault_history.h"

#include <algorithm>

namespace qs::analysis {

void ClientFaultHistory::apply(const trace::Record& record, const trace::Tables& tables) {
    if (const auto* link = trace::asFault(record, FaultKind::ClientLink))
        m_changes[tables.text(link->text)].push_back({record.seq, record.at, link->clientFault()});
}

ClientFault ClientFaultHistory::faultAt(const std::string& client, std::uint64_t seq) const {
    const auto changes = m_changes.find(client);
    if (changes == m_changes.end()) return {};

    const auto later = std::ranges::upper_bound(changes->second, seq, {}, &Change::seq);
    return later == changes->second.begin() ? ClientFault{} : std::prev(later)->fault;
}

VirtualTime ClientFaultHistory::cutTime(const std::string& client, NodeId node, VirtualTime t) const {
    const auto changes = m_changes.find(client);
    if (changes == m_changes.end()) return VirtualTime::never();

    VirtualTime cutSince = VirtualTime::never();
    for (const Change& change : changes->second) {
        if (change.at > t) break;
        const bool isCut = change.fault.unreachableNodes.contains(node);
        cutSince = isCut ? std::min(cutSince, change.at) : VirtualTime::never();
    }
    return cutSince;
}

}  // namespace qs::analysis
