#include "engine/analysis/client_fault_history.h"

#include <algorithm>

#include "engine/base/containers.h"

namespace qs::analysis {

void ClientFaultHistory::apply(const trace::Record& record, const trace::Tables& tables) {
    if (const auto* link = trace::asFault(record, FaultKind::ClientLink))
        m_changes[tables.text(link->text)].push_back({record.seq, record.at, link->clientFault()});
}

ClientFault ClientFaultHistory::faultAt(const std::string& client, std::uint64_t seq) const {
    auto* changes = findValue(m_changes, client);
    if (!changes) return {};

    const auto later = std::ranges::upper_bound(*changes, seq, {}, &Change::seq);
    return later == changes->begin() ? ClientFault{} : std::prev(later)->fault;
}

VirtualTime ClientFaultHistory::cutTime(const std::string& client, NodeId node, VirtualTime t) const {
    auto* changes = findValue(m_changes, client);
    if (!changes) return VirtualTime::never();

    VirtualTime cutSince = VirtualTime::never();
    for (const Change& change : *changes) {
        if (change.at > t) break;
        const bool isCut = change.fault.unreachableNodes.contains(node);
        cutSince = isCut ? std::min(cutSince, change.at) : VirtualTime::never();
    }
    return cutSince;
}

}  // namespace qs::analysis
