// The state of a comparison at one point in time. It is a plain value that the comparison thread produces and the GUI
// thread reads.
#pragma once

#include <QString>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "app/model/history/trace_index.h"
#include "app/views/faults/fault_panel.h"
#include "app/views/topology/fault_actions.h"
#include "app/views/topology/scene.h"
#include "engine/simulation/compare/anomaly.h"
#include "engine/simulation/compare/comparison.h"

namespace qs::app {

inline constexpr std::uint32_t DefaultRegister = 0;  ///< The register shown in the topology views by default.

/// A point in history to display, and the register to show in the topology views.
struct HistoryCursor {
    VirtualTime at;
    std::uint32_t key = DefaultRegister;
};

/// An interval during which the set of active faults did not change.
struct FaultPeriod {
    VirtualTime from;
    VirtualTime until = VirtualTime::never();
    QString text;
    bool operator==(const FaultPeriod&) const = default;
};

/// The impact of one partition on one system.
struct PartitionCost {
    compare::SuccessRate requests;  ///< Requests that were sent and reached their deadline during the partition.
    NodeSet stopped;                ///< Crashed or frozen servers, whose requests are excluded from `requests`.
    bool isConclusive = false;      ///< Every server with counted requests received at least one read and one write.
    NodeSet noWrite;                ///< Servers that acknowledged none of the counted writes.
    bool hasDiverged = false;       ///< Servers on two sides acknowledged writes to the same register.
    std::size_t staleReads = 0;     ///< Stale reads that started and completed during the partition.
    std::size_t lost = 0;           ///< Acknowledged writes that were overwritten by another side.
    std::size_t atRisk = 0;         ///< Zero once the partition has healed.
};

/// The metrics of one system. The engine's compare module defines each of them.
struct SystemMetrics {
    /// Availability of the requests that were sent after the last fault change and had their deadline in the last two
    /// seconds. Empty until every running server has received a few requests.
    compare::Availability recent;
    bool isSinceFaultChange = false;  ///< `recent` starts at the last fault change instead of two seconds ago.
    compare::Availability overall;
    compare::Consistency consistency = compare::Consistency::Linearizable;
    compare::StaleReads staleReads;
    std::size_t atRisk = 0;  ///< Zero if there is no partition.
    compare::LostWriteCounts lost;
    std::vector<PartitionCost>
        partitionCosts;             ///< One entry per partition so far, in the order of ComparisonState::partitions.
    std::size_t siblingMerges = 0;  ///< Number of writes that replaced a set of siblings.
    std::vector<std::string> siblings;  ///< The siblings that the most recent such write replaced.
    /// Latencies since a fault was last injected or cleared.
    compare::Latency writes;
    compare::Latency reads;
    NodeSet slowServers;           ///< Servers whose write latency is more than twice the overall write latency.
    VirtualTime maxMedianLatency;  ///< The highest median write latency among `slowServers`.
    compare::Latency allWrites;
    compare::Latency allReads;
};
/// `deadline` is the workload's request deadline.
SystemMetrics metricsOf(const compare::System& system, VirtualTime deadline);

/// An interval during which the set of available servers did not change.
struct AvailabilitySpan {
    VirtualTime from;
    VirtualTime until;
    NodeSet unavailable;  ///< Running servers that served no request in time.
    NodeSet readOnly;     ///< Servers that served reads but no writes.
    NodeSet stopped;      ///< Crashed or frozen servers.
    bool operator==(const AvailabilitySpan&) const = default;
};
/// Returns the spans up to `now` in chronological order. They end before the first request that has not reached its
/// deadline. A response that was delayed until a partition healed counts as a failure.
std::vector<AvailabilitySpan> availabilitySpans(const compare::History& history,
                                                const std::vector<compare::Partition>& cuts, VirtualTime deadline,
                                                VirtualTime now);

struct SystemState {
    compare::SystemPlan plan;
    Scene scene;                          ///< Nodes, links and partition sides, without messages or clients.
    QString status;                       ///< A sentence that describes which nodes accept writes.
    std::uint32_t key = DefaultRegister;  ///< The register shown in the topology view.
    /// The result of the last read of that register on each partition side, or in the whole ensemble. Each entry holds
    /// the value or its siblings, or is empty if there was no response. It is nullopt if there has been no read yet or
    /// no node is running.
    std::vector<std::optional<QStringList>> values;
    std::map<NodeId, std::vector<FaultAction>> faultActions;  ///< The fault actions available for each node.
    SystemMetrics metrics;
    std::vector<AvailabilitySpan> availability;  ///< Covers the whole run, even when viewing history.
    /// The operations that rule out a stronger consistency model than the reported one. May be empty.
    compare::History counterexample;
    std::vector<compare::DistanceMetrics> served;  ///< Results by node and distance over the whole run.
    /// Writes lost up to the displayed time. The size equals LostWriteCounts::countExcludingConcurrent().
    std::vector<compare::LostWrite> lost;
};

struct ComparisonState {
    VirtualTime now;                             ///< The displayed time.
    VirtualTime liveTime;                        ///< The time up to which the systems have run.
    bool isFinished = false;                     ///< The plan has reached its end.
    compare::Plan plan;                          ///< Includes all commands executed so far.
    std::vector<compare::Partition> partitions;  ///< All partitions so far, in chronological order.
    std::vector<compare::QuorumDistances> distances;
    QList<ActiveFault> faults;              ///< Identical in all systems.
    std::vector<FaultPeriod> faultHistory;  ///< The faults of the whole run, in chronological order.
    std::vector<SystemState> systems;

    bool isViewingHistory() const { return now < liveTime; }
    /// Returns the most recent partition, which may have healed, or null if there has been none.
    const compare::Partition* lastPartition() const;
    /// Returns the active partition, or null if there is none.
    const compare::Partition* activePartition() const;
    /// Returns the time of the next scheduled command, such as the next failure of a flapping link, or never() if there
    /// is none.
    VirtualTime nextCommandTime() const;
    /// Returns the distances in effect at the displayed time.
    const compare::QuorumDistances& currentDistances() const;
};
using ComparisonStatePtr = std::shared_ptr<const ComparisonState>;

/// Returns the state of the system at the cursor of `index`, with its current metrics. `key` is the register to
/// display.
SystemState systemStateOf(const compare::System& system, const TraceIndex& index, VirtualTime deadline,
                          std::uint32_t key);

}  // namespace qs::app
