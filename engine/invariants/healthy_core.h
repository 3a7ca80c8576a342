// Computes the healthy core, which is the part of an ensemble that no active fault affects. It uses only the fault
// records. The liveness checker considers only this core. Source: verification.md Z-23.
#pragma once

#include "engine/base/sites.h"
#include "engine/trace/record/active_faults.h"
#include "engine/trace/record/membership_tracker.h"

namespace qs::invariants {

class HealthyCore {
public:
    explicit HealthyCore(const Membership& membership) : m_membership(membership) {}

    /// Applies one record, and returns true if it injects or clears a fault or changes a configuration. The liveness
    /// deadlines are measured from the last such record.
    bool observe(const trace::Record& record, const trace::Tables& tables);
    /// Returns the time of the last fault. For a stalled link, this is the scheduled end of the stall, even if a
    /// command clears the stall earlier.
    VirtualTime lastFaultTime() const { return m_quietSince; }

    /// Returns the core, or an empty set if there is none. The core contains a quorum of every configuration that
    /// its nodes use. They are healthy, reach each other without delay, and receive no messages from any other node.
    NodeSet nodes() const;
    /// Returns true if the node runs at full speed with a working disk, clock and timers.
    bool isHealthy(NodeId node) const { return m_alive.contains(node) && m_faults.impactOn(node) == FaultImpact::None; }
    /// Returns the longest time that a message between these nodes needs to get from one site to another, or 0.
    /// Distance is not a fault, but the deadlines must allow for it.
    VirtualTime longestOneWayTime(NodeSet among) const;

private:
    bool onCommand(const trace::CommandIssued& issued, const trace::Tables& tables);
    bool isLinkHealthy(NodeId a, NodeId b) const;
    NodeSet reachableFrom(NodeId node) const;
    bool isClosed(NodeSet core) const;

    trace::MembershipTracker m_membership;
    NodeSet m_alive;
    trace::ActiveFaults m_faults;
    Sites m_sites;
    VirtualTime m_quietSince;
};

}  // namespace qs::invariants
