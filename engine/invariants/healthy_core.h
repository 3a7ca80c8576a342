// Finds the part of an ensemble that no current fault affects, from the records of the faults alone. The liveness check
// judges only this core. Source: verification.md Z-23.
#pragma once

#include <map>
#include <set>

#include "engine/base/membership.h"
#include "engine/trace/record/tables.h"

namespace qs::check {

class HealthyCore {
public:
    explicit HealthyCore(const Membership& membership) : m_membership(membership) {}

    /// Applies one record; returns true if it disturbs the ensemble. The time limits of the liveness check begin with
    /// the last disturbance.
    bool observe(const trace::Record& record, const trace::Tables& tables);
    /// Time of the last disturbance; a clog counts until its planned end, even if a command ends it earlier.
    VirtualTime quietSince() const { return m_quietSince; }

    /// The core: nodes, among them a quorum of voters, that run at full speed with working disks, clocks and timers,
    /// reach each other without delay, and receive no message from any other node. Empty: the ensemble has no such
    /// core.
    NodeSet nodes() const;
    /// Whether the node runs at full speed with a working disk, clock and timers.
    bool isHealthy(NodeId node) const { return of(node).isHealthy(); }

private:
    struct Node {
        bool alive = false;
        bool frozen = false;
        bool badDisk = false;
        bool slow = false;
        bool wrongClock = false;
        bool timersHeld = false;
        bool isHealthy() const { return alive && !frozen && !badDisk && !slow && !wrongClock && !timersHeld; }
        bool isSilent() const { return !alive || frozen; }
    };
    using Link = std::pair<NodeId, NodeId>;

    bool onCommand(const trace::CommandIssued& command, const trace::Tables& tables);
    bool onNode(const trace::Record& record);
    bool onLink(const trace::Record& record);
    bool isLinkHealthy(NodeId a, NodeId b) const;
    NodeSet reachableFrom(NodeId node) const;
    bool isClosed(NodeSet core) const;
    const Node& of(NodeId node) const;

    Membership m_membership;
    std::map<NodeId, Node> m_nodes;
    std::set<Link> m_cut;
    std::set<Link> m_delayed;
    std::map<Link, int> m_holds;
    VirtualTime m_quietSince;
};

}  // namespace qs::check
