// Measures how network latency affects a system when nothing fails. A system that waits for a quorum cannot acknowledge
// a write in less than one round trip. A system that does not wait serves stale reads until the update propagates.
// Source: Abadi, "Consistency Tradeoffs in Modern Distributed Database System Design" (IEEE Computer, 2012), the "else"
// half of PACELC.
#pragma once

#include <map>
#include <vector>

#include "engine/base/membership.h"
#include "engine/simulation/compare/metrics.h"
#include "engine/trace/record/batch.h"

namespace qs::compare {

/// The mean round-trip time from each server to the farthest member of its nearest quorum. The values apply from
/// `startTime` onward.
struct QuorumDistances {
    VirtualTime startTime;
    std::map<NodeId, VirtualTime> roundTripByServer;
};

/// Tracks each server's round-trip time to its nearest quorum, based on the link delays in the trace.
class DistanceTracker {
public:
    /// `latency` is the mean one-way latency of a link with no added delay.
    DistanceTracker(const Membership& membership, VirtualTime latency);

    void observe(const trace::Batch& batch);
    /// Returns the quorum distances after each change, in chronological order.
    const std::vector<QuorumDistances>& history() const { return m_history; }

private:
    void recompute(VirtualTime at);

    Membership m_membership;
    VirtualTime m_latency;
    std::map<std::pair<NodeId, NodeId>, VirtualTime> m_delays;
    std::vector<QuorumDistances> m_history;
};

/// The metrics of one server while its quorum round-trip time had one value. Periods with a network partition are
/// excluded.
struct DistanceMetrics {
    NodeId node;
    VirtualTime quorumRoundTrip;
    LatencySummary writeLatency;
    StaleReadStats staleReads;
};
/// Returns the metrics for each combination of server and quorum round-trip time, sorted in that order. Combinations
/// with no acknowledged write are omitted.
std::vector<DistanceMetrics> metricsByDistance(const OperationHistory& history,
                                               const std::vector<QuorumDistances>& distances,
                                               const std::vector<PartitionPeriod>& partitions);

}  // namespace qs::compare
