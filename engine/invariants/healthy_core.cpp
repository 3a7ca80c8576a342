#include "engine/invariants/healthy_core.h"

#include <algorithm>

#include "engine/base/overload.h"
#include "engine/trace/command/command.h"

namespace qs::invariants {

bool HealthyCore::observe(const trace::Record& r, const trace::Tables& tables) {
    bool isFault = false;
    if (const auto* command = trace::as<trace::CommandIssued>(r)) {
        isFault = onCommand(*command, tables);
    } else if (const auto* fault = trace::as<trace::FaultChanged>(r)) {
        m_faults.apply(r, tables);
        isFault = typeOf(fault->kind).scope != FaultScope::Client;
        const VirtualTime end = trace::toFault(*fault, tables).endTime();
        if (!end.isNever()) m_quietSince = std::max(m_quietSince, end);
    } else if (isOneOf<trace::NodeStarted, trace::NodeKilled>(r.event)) {
        m_faults.apply(r, tables);
        isFault = true;
        if (trace::as<trace::NodeStarted>(r)) {
            m_alive.insert(r.node);
        } else {
            m_alive.erase(r.node);
        }
    } else if (const auto* sites = trace::as<trace::SitesChanged>(r)) {
        m_sites = tables.sites(*sites);
    } else {
        isFault = m_membership.apply(r);
    }
    if (isFault) m_quietSince = std::max(m_quietSince, r.at);
    return isFault;
}

/// Returns true if the command counts as a fault. This applies to every command except those of built-in clients and
/// those from external clients.
bool HealthyCore::onCommand(const trace::CommandIssued& issued, const trace::Tables& tables) {
    if (issued.source == trace::CommandSource::ExternalClient) return false;

    const command::Command* command = tables.command(issued);
    return !command || !command::drivesBuiltInClient(*command);
}

VirtualTime HealthyCore::longestOneWayTime(NodeSet among) const {
    VirtualTime out;
    if (m_sites.empty()) return out;

    for (const NodeId from : among.nodes())
        for (const NodeId to : among.nodes())
            out = std::max(out, m_sites.oneWayTime(from, to));
    return out;
}

bool HealthyCore::isLinkHealthy(NodeId a, NodeId b) const {
    return m_faults.impactOn(a, b) == FaultImpact::None && m_faults.impactOn(b, a) == FaultImpact::None;
}

NodeSet HealthyCore::reachableFrom(NodeId node) const {
    NodeSet out;
    for (const NodeId other : m_membership.servers().allMembers().nodes())
        if (isHealthy(other) && (other == node || isLinkHealthy(node, other))) out.insert(other);
    return out;
}

/// Returns true if all nodes in `core` can reach each other and no other node can send to them.
bool HealthyCore::isClosed(NodeSet core) const {
    for (const NodeId inside : core.nodes()) {
        if (core.intersect(reachableFrom(inside)) != core) return false;
        for (const NodeId other : m_membership.servers().allMembers().nodes()) {
            if (core.contains(other) || !m_alive.contains(other)) continue;
            if (std::max(m_faults.impactOn(other), m_faults.impactOn(other, inside)) != FaultImpact::Silences)
                return false;
        }
    }
    return true;
}

NodeSet HealthyCore::nodes() const {
    for (const NodeId voter : m_membership.servers().voters.nodes()) {
        if (!isHealthy(voter)) continue;
        const NodeSet core = reachableFrom(voter);
        const auto hasQuorum = [&](NodeId n) { return m_membership.configurationOf(n).isQuorum(core); };
        if (m_membership.committed().isQuorum(core) && std::ranges::all_of(core.nodes(), hasQuorum) && isClosed(core))
            return core;
    }
    return {};
}

}  // namespace qs::invariants
