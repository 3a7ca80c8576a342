// Follows the membership changes in a trace: which servers exist, which configuration is committed, and which
// configurations each server uses. Source: Shraer et al., Dynamic Reconfiguration of Primary/Backup Clusters, USENIX
// ATC'12.
#pragma once

#include <map>
#include <optional>

#include "engine/base/membership.h"
#include "engine/trace/record/event_type_set.h"

namespace qs::trace {

/// The configurations of one server. See ConfigurationChanged.
struct ServerConfiguration {
    Membership active;
    Zxid version = {};
    std::optional<Membership> proposed = {};
    Zxid proposedVersion = {};

    const Membership& latest() const { return proposed ? *proposed : active; }
    /// Returns the voters of both configurations.
    NodeSet voters() const { return active.voters.unite(latest().voters); }
    /// Whether `nodes` contains a quorum of both configurations.
    bool isQuorum(NodeSet nodes) const { return active.isQuorum(nodes) && (!proposed || proposed->isQuorum(nodes)); }
};

class MembershipTracker {
public:
    explicit MembershipTracker(const Membership& initial);

    static EventTypeSet eventTypes() { return EventTypeSet::of<ServerAdded, ServerRemoved, ConfigurationChanged>(); }
    static bool isRelevant(const Record& r);
    /// Applies one record, and returns isRelevant().
    bool apply(const Record& record) { return isRelevant(record) && (apply(record.node, record.event), true); }
    void apply(NodeId node, const Event& event);

    /// Returns the newest configuration that any server has activated.
    const Membership& committed() const { return m_committed; }
    Zxid committedVersion() const { return m_committedVersion; }
    /// Returns the servers that exist. One that is not a member counts as an observer, because it does not vote. The
    /// result always has a voter.
    const Membership& servers() const { return m_servers; }
    /// Returns the servers that exist or have existed.
    NodeSet allServers() const { return m_all; }
    /// Returns the servers that have been added and have never been members.
    NodeSet joining() const { return m_joining; }
    const ServerConfiguration& configurationOf(NodeId node) const;

private:
    void setConfiguration(NodeId node, const ConfigurationChanged& changed);

    ServerConfiguration m_initial;
    Membership m_committed;
    Zxid m_committedVersion;
    Membership m_servers;
    NodeSet m_all;
    NodeSet m_joining;
    std::map<NodeId, ServerConfiguration> m_configurations;
};

}  // namespace qs::trace
