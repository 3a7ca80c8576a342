// The cost of distance while nothing fails. A system that asks a quorum before it answers a write cannot be faster than
// the way there and back; one that asks nobody shows old values for as long as news travel. Source: Abadi, "Consistency
// Tradeoffs in Modern Distributed Database System Design" (IEEE Computer, 2012), the second half of PACELC.
#pragma once

#include <map>
#include <vector>

#include "engine/base/membership.h"
#include "engine/simulation/compare/metrics.h"
#include "engine/trace/record/batch.h"

namespace qs::compare {

/// From some moment on: for each server, the mean time for a message to the farthest server of its nearest quorum and
/// back.
struct QuorumDistances {
    VirtualTime since;
    std::map<NodeId, VirtualTime> toQuorum;
};

/// Folds the delays of links from the trace.
class DistanceTracker {
public:
    /// `latency`: mean time of a message on a link without a delay, one way.
    DistanceTracker(const Membership& membership, VirtualTime latency);

    void observe(const trace::Batch& batch);
    /// In the order of their times.
    const std::vector<QuorumDistances>& all() const { return m_all; }

private:
    void recompute(VirtualTime at);

    Membership m_membership;
    VirtualTime m_latency;
    std::map<std::pair<NodeId, NodeId>, VirtualTime> m_delays;
    std::vector<QuorumDistances> m_all;
};

/// How a server served its clients while it was that far from a quorum, and no cut divided the servers.
struct DistanceMetrics {
    NodeId node;
    VirtualTime distance;
    Latency writes;
    StaleReads staleReads;
};
/// In the order of servers, then of distances. Leaves out servers and distances without an answered write.
std::vector<DistanceMetrics> metricsByDistance(const History& history, const std::vector<QuorumDistances>& distances,
                                               const std::vector<Partition>& partitions);

}  // namespace qs::compare
