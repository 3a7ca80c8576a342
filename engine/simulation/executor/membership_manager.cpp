#include "engine/simulation/executor/membership_manager.h"

#include <algorithm>

#include "engine/base/phrases.h"

namespace qs::executor {

MembershipManager::MembershipManager(const Membership& initial, Zxid version) : m_tracker(initial) {
    observe({}, {initial.voters.bits(), initial.observers.bits(), version});
}

NodeId MembershipManager::nextId() const {
    return NodeId{static_cast<std::uint8_t>(m_tracker.allServers().nodes().back().value + 1)};
}

Text MembershipManager::checkAdd(bool isObserver) const {
    const Membership staying = withoutLeavingServers();
    if (!staying.weights.empty() || !staying.groups.empty()) return makeText<Phrase::CannotChangeWeightedEnsemble>();
    const auto joining = std::ranges::count(m_joining, isObserver, &std::pair<const NodeId, bool>::second);
    if (isObserver && staying.observers.size() + joining >= MaxObservers)
        return makeText<Phrase::TooManyObservers>(MaxObservers);
    if (!isObserver && staying.voters.size() + joining >= MaxVoters) return makeText<Phrase::TooManyVoters>(MaxVoters);
    return nextId().canBeTraced() ? Text() : makeText<Phrase::NoServerIdLeft>(NodeId::MaxTraceableId);
}

Text MembershipManager::checkRemove(NodeId server, NodeSet running) const {
    Membership staying = withoutLeavingServers();
    if (!staying.weights.empty() || !staying.groups.empty()) return makeText<Phrase::CannotChangeWeightedEnsemble>();
    if (m_leaving.contains(server)) return makeText<Phrase::AlreadyBeingRemoved>(server);
    if (!staying.voters.contains(server)) return {};
    staying.voters.erase(server);
    if (staying.voters.size() < MinVoters) return makeText<Phrase::TooFewVotersLeft>(MinVoters);
    return staying.isQuorum(running) ? Text() : makeText<Phrase::RemovalLosesQuorum>(server);
}

void MembershipManager::add(NodeId server, bool isObserver) {
    addNonMember(server);
    m_joining[server] = isObserver;
}

void MembershipManager::remove(NodeId server) {
    m_joining.erase(server);
    m_leaving[server] = m_tracker.committedVersion();
}

void MembershipManager::observe(NodeId server, const trace::ConfigurationChanged& changed) {
    m_tracker.apply(server, changed);
    std::erase_if(m_joining, [this](const auto& each) { return !m_tracker.joining().contains(each.first); });
}

Membership MembershipManager::withoutLeavingServers() const {
    Membership out = m_tracker.committed();
    for (const auto& [server, version] : m_leaving) {
        out.voters.erase(server);
        out.observers.erase(server);
    }
    return out;
}

/// Even a server that is not a member needs a newer configuration, because an earlier request to add it may still take
/// effect until then.
bool MembershipManager::hasLeft(NodeId server) const {
    return m_tracker.committedVersion() > m_leaving.at(server) && !m_tracker.committed().allMembers().contains(server);
}

/// Removals come first, so that they do not wait for a new server that cannot synchronize.
std::optional<Membership> MembershipManager::nextConfiguration(NodeSet running) const {
    Membership out = withoutLeavingServers();
    if (std::ranges::any_of(m_leaving, [this](const auto& each) { return !hasLeft(each.first); })) return out;
    for (const auto& [server, isObserver] : m_joining)
        if (running.contains(server)) (isObserver ? out.observers : out.voters).insert(server);
    return out == m_tracker.committed() ? std::nullopt : std::optional(out);
}

/// Waits until a quorum has activated the new configuration. Until then, an election may need the leaving server.
std::vector<NodeId> MembershipManager::takeRemovedServers() {
    NodeSet informed;
    for (const NodeId voter : m_tracker.committed().voters.nodes())
        if (m_tracker.configurationOf(voter).version == m_tracker.committedVersion()) informed.insert(voter);
    std::vector<NodeId> out;
    for (const auto& [server, version] : m_leaving)
        if (hasLeft(server) && m_tracker.committed().isQuorum(informed)) out.push_back(server);
    for (const NodeId server : out) {
        m_leaving.erase(server);
        m_tracker.apply(server, trace::ServerRemoved{});
    }
    return out;
}

}  // namespace qs::executor
