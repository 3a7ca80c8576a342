// The faults that are active in an ensemble. The simulator, local clusters, the checkers and the GUI all use this
// class.
#pragma once

#include <set>
#include <span>
#include <vector>

#include "engine/trace/record/emitted_event.h"
#include "engine/trace/record/tables.h"

namespace qs::trace {

EmittedEvent toEvent(const Fault& fault);
Fault toFault(const FaultChanged& event, const Tables& tables);

struct ActiveFault : Fault {
    bool isFromScenario = false;  ///< Whether a scenario's command injected the fault.
};

class ActiveFaults {
public:
    using Link = std::pair<NodeId, NodeId>;

    /// Starts, replaces or ends a fault. A group is stored as its parts.
    void apply(const Fault& fault, bool isFromScenario = false);
    /// Applies any record of a trace. A crash ends a freeze, and the removal of a server ends all of its faults.
    void apply(const Record& record, const Tables& tables);
    /// Removes the faults that have ended by themselves at `now`.
    void advance(VirtualTime now);
    void removeNode(NodeId node);

    /// Returns the faults in the order of their kinds and targets. Holds are in the order of injection.
    const std::vector<ActiveFault>& all() const { return m_faults; }
    std::span<const ActiveFault> of(FaultKind kind) const;
    /// Returns the fault of this kind on a node or link, or null. For a group, returns its first active part.
    const ActiveFault* find(FaultKind kind, NodeId from, NodeId to = {}) const;
    /// Returns the active fault that apply(`fault`) would replace or end, or null.
    const ActiveFault* find(const Fault& fault) const;
    bool has(FaultKind kind, NodeId from, NodeId to = {}) const { return find(kind, from, to) != nullptr; }
    /// Returns the amount of a fault on a node, which is the neutral one if the fault is not active.
    std::int64_t amountOf(FaultKind kind, NodeId node) const;
    /// Returns the greatest impact of the faults on a node or link.
    FaultImpact impactOn(NodeId from, NodeId to = {}) const;
    const std::set<Link>& cutLinks() const { return m_cuts; }
    ClientFault ofClient(std::string_view name) const;

private:
    std::vector<ActiveFault> m_faults;
    std::set<Link> m_cuts;                ///< Repeats of(FaultKind::Cut), because every message needs it.
    std::uint64_t m_scenarioCommand = 0;  ///< The seq of the last command if a scenario issued it, or 0.
};

}  // namespace qs::trace
