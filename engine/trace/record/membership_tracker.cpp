#include "engine/trace/record/membership_tracker.h"

#include "engine/base/containers.h"
#include "engine/base/overload.h"

namespace qs::trace {

MembershipTracker::MembershipTracker(const Membership& initial)
    : m_initial{initial}, m_committed(initial), m_servers(initial), m_all(initial.allMembers()) {}

void MembershipTracker::apply(NodeId node, const Event& event) {
    if (const auto* changed = std::get_if<ConfigurationChanged>(&event)) {
        setConfiguration(node, *changed);
    } else if (std::holds_alternative<ServerAdded>(event)) {
        if (m_all.contains(node)) return;
        m_all.insert(node);
        m_joining.insert(node);
        m_servers.observers.insert(node);
    } else if (std::holds_alternative<ServerRemoved>(event)) {
        m_joining.erase(node);
        m_servers.observers.erase(node);
    }
}

void MembershipTracker::setConfiguration(NodeId node, const ConfigurationChanged& changed) {
    // An ensemble with weights or groups is never reconfigured, so they are always the initial ones.
    const auto membershipOf = [this](std::uint64_t voters, std::uint64_t observers) {
        return Membership{NodeSet{voters}, NodeSet{observers}, m_initial.active.weights, m_initial.active.groups};
    };
    ServerConfiguration& own = m_configurations[node];
    own = {membershipOf(changed.voters, changed.observers), changed.version, {}, changed.proposedVersion};
    if (changed.proposedVersion != Zxid{})
        own.proposed = membershipOf(changed.proposedVoters, changed.proposedObservers);
    const NodeSet existing = m_servers.allMembers();
    if (changed.version <= m_committedVersion || own.active.voters.intersect(existing).empty()) return;
    m_committed = own.active;
    m_committedVersion = changed.version;
    m_servers.voters = m_committed.voters.intersect(existing);
    m_servers.observers = existing.without(m_servers.voters);
    m_joining = m_joining.without(m_committed.allMembers());
}

const ServerConfiguration& MembershipTracker::configurationOf(NodeId node) const {
    auto* found = findValue(m_configurations, node);
    return found ? *found : m_initial;
}

bool MembershipTracker::isRelevant(const Record& r) {
    return isOneOf<ConfigurationChanged, ServerAdded, ServerRemoved>(r.event);
}

}  // namespace qs::trace
