// Carries out the commands add-server and remove-server in the order that ZooKeeper's reconfiguration guide gives. A
// new server is started first, and becomes a member once it has synchronized. A leaving server is stopped only after
// the configuration without it has taken effect. The manager does no I/O. Its driver reports the servers'
// configurations, sends nextConfiguration() to the leader, and deletes the servers that takeRemovedServers() returns.
#pragma once

#include "engine/trace/record/membership_tracker.h"

namespace qs::executor {

class MembershipManager {
public:
    static constexpr int MinVoters = 2;  ///< ZooKeeper's limit unless standaloneEnabled is false
    static constexpr int MaxVoters = 9;
    static constexpr int MaxObservers = 9;

    MembershipManager(const Membership& initial, Zxid version);

    const trace::MembershipTracker& tracker() const { return m_tracker; }
    /// Returns the lowest ID above those of all present and former servers.
    NodeId nextId() const;
    /// Each returns why the change is not possible, or an empty text if it is. `running` contains the servers that are
    /// neither down nor frozen.
    Text checkAdd(bool isObserver) const;
    Text checkRemove(NodeId server, NodeSet running) const;

    /// Registers a server that is not a member. add() also requests its membership.
    void addNonMember(NodeId server) { m_tracker.apply(server, trace::ServerAdded{}); }
    void add(NodeId server, bool isObserver);
    void remove(NodeId server);
    void observe(NodeId server, const trace::ConfigurationChanged& changed);

    bool isBusy() const { return !m_joining.empty() || !m_leaving.empty(); }
    /// Returns the configuration that should replace the committed one, or nullopt if there is nothing to propose now.
    /// The leader must ignore it unless its active configuration has the version tracker().committedVersion().
    std::optional<Membership> nextConfiguration(NodeSet running) const;
    /// Returns the servers that can now be deleted, and forgets them.
    std::vector<NodeId> takeRemovedServers();

private:
    Membership withoutLeavingServers() const;
    bool hasLeft(NodeId server) const;

    trace::MembershipTracker m_tracker;
    std::map<NodeId, bool> m_joining;  ///< whether each server will be an observer
    std::map<NodeId, Zxid> m_leaving;  ///< the committed version at the time of the command
};

}  // namespace qs::executor
