// A comparison at one moment, as the window shows it: a plain value that the thread of the comparison makes, and the
// window reads.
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

inline constexpr std::uint32_t DefaultRegister = 0;  ///< the register whose values stand in the pictures

/// A moment of the past to be looked at, and the register whose values then stand in the pictures.
struct HistoryCursor {
    VirtualTime at;
    std::uint32_t key = DefaultRegister;
};

/// A time during which the same faults were active.
struct FaultPeriod {
    VirtualTime from;
    VirtualTime until = VirtualTime::never();
    QString text;
    bool operator==(const FaultPeriod&) const = default;
};

/// The price of one cut in one system.
struct PartitionCost {
    compare::SuccessRate requests;  ///< the requests that were both sent and due during the cut
    NodeSet stopped;                ///< servers whose requests `asked` excludes because they were crashed or frozen
    bool isConclusive = false;      ///< each server that had requests among them had a read and a write
    NodeSet noWrite;                ///< servers that confirmed none of the writes among them
    bool hasDiverged = false;       ///< servers on two sides confirmed writes of the same register
    std::size_t staleReads = 0;     ///< reads that were sent and answered during the cut
    std::size_t lost = 0;           ///< confirmed writes that gave way to another side
    std::size_t atRisk = 0;         ///< 0 once the cut has ended
};

/// The figures of one system. engine/simulation/compare/metrics.h defines each of them.
struct SystemMetrics {
    /// Availability of the requests whose deadline fell into the last two seconds, and that came after the last fault
    /// or healing. Without requests until each server that runs has had a few.
    compare::Availability recent;
    bool isSinceFaultChange = false;  ///< `lately` begins with a fault or a healing, and not two seconds ago
    compare::Availability overall;
    compare::Consistency consistency = compare::Consistency::Linearizable;
    compare::StaleReads staleReads;
    std::size_t atRisk = 0;  ///< 0 while there is no cut
    compare::LostWriteCounts lost;
    std::vector<PartitionCost> partitionCosts;  ///< one for each cut so far, in the order of ComparisonState::cuts
    std::size_t siblingMerges = 0;              ///< writes in the place of several that stood beside each other
    std::vector<std::string> siblings;          ///< the values that the last of these took the place of
    /// Since the last fault or healing.
    compare::Latency writes;
    compare::Latency reads;
    NodeSet slowServers;           ///< servers whose writes take more than twice as long as those of all
    VirtualTime maxMedianLatency;  ///< the longest median of one of them
    compare::Latency allWrites;
    compare::Latency allReads;
};
/// `deadline`: that of the workload.
SystemMetrics metricsOf(const compare::System& system, VirtualTime deadline);

/// A time during which the same servers answered.
struct AvailabilitySpan {
    VirtualTime from;
    VirtualTime until;
    NodeSet unavailable;  ///< running servers that answered no request in time
    NodeSet readOnly;     ///< servers that answered reads, and no write
    NodeSet stopped;      ///< servers that were crashed or frozen
    bool operator==(const AvailabilitySpan&) const = default;
};
/// The spans up to `now`, in the order of their times. They end before the first request whose answer is not due yet.
/// An answer that had to wait for a cut to heal counts as none.
std::vector<AvailabilitySpan> availabilitySpans(const compare::History& history,
                                                const std::vector<compare::Partition>& cuts, VirtualTime deadline,
                                                VirtualTime now);

struct SystemState {
    compare::SystemPlan plan;
    Scene scene;                          ///< nodes, links and islands, without messages and clients
    QString status;                       ///< sentence on the nodes that can write
    std::uint32_t key = DefaultRegister;  ///< number of the register in the picture
    /// For each island, or for the whole ensemble, the answer to its last read of that register: the value or the
    /// siblings, or nothing if there was no answer. nullopt: nobody has asked yet, or no node is running.
    std::vector<std::optional<QStringList>> values;
    std::map<NodeId, std::vector<FaultAction>> faultActions;  ///< what can be done to each node
    SystemMetrics metrics;
    std::vector<AvailabilitySpan> availability;  ///< of the whole run, also while the past is shown
    /// The operations because of which the run so far is no more consistent than the meter says; may be empty.
    compare::History counterexample;
    std::vector<compare::DistanceMetrics> served;  ///< how distance told, in the whole run
    std::vector<compare::LostWrite>
        lost;  ///< up to the moment shown; LostWriteCounts::countExcludingConcurrent() of them
};

struct ComparisonState {
    VirtualTime now;                             ///< the moment that is shown
    VirtualTime liveTime;                        ///< the moment up to which the systems have run
    bool isFinished = false;                     ///< the plan has come to its end
    compare::Plan plan;                          ///< with all commands so far
    std::vector<compare::Partition> partitions;  ///< all so far, in the order of their times
    std::vector<compare::QuorumDistances> distances;
    QList<ActiveFault> faults;              ///< the same in all systems
    std::vector<FaultPeriod> faultHistory;  ///< the faults of the whole run, in the order of their times
    std::vector<SystemState> systems;

    bool isViewingHistory() const { return now < liveTime; }
    /// The last cut that had begun, which may be healed; null: there was none.
    const compare::Partition* lastPartition() const;
    /// The cut that divides the servers; null: none does.
    const compare::Partition* activePartition() const;
    /// Time of the next command that is already planned, such as the next break of a link that flaps; never(): none is.
    VirtualTime nextCommandTime() const;
    /// The distances in force.
    const compare::QuorumDistances& currentDistances() const;
};
using ComparisonStatePtr = std::shared_ptr<const ComparisonState>;

/// The system at the moment that `index` shows, with its present figures. `key`: the register in the picture.
SystemState systemStateOf(const compare::System& system, const TraceIndex& index, VirtualTime deadline,
                          std::uint32_t key);

}  // namespace qs::app
