#include "engine/simulation/compare/distance.h"

#include <algorithm>

namespace qs::compare {

DistanceTracker::DistanceTracker(const Membership& membership, VirtualTime latency)
    : m_membership(membership), m_latency(latency) {
    recompute({});
}

void DistanceTracker::observe(const trace::Batch& batch) {
    for (const trace::Record& r : batch.records) {
        const auto* delayed = trace::asFault(r, FaultKind::Delay);
        if (!delayed) continue;
        m_delays[{delayed->from, delayed->to}] = VirtualTime{delayed->amount};
        recompute(r.at);
    }
}

/// Recomputes the quorum round-trip times. Several changes at the same instant produce a single history entry.
void DistanceTracker::recompute(VirtualTime at) {
    QuorumDistances out{at, {}};
    for (const NodeId node : m_membership.allMembers().nodes()) {
        std::vector<std::pair<VirtualTime, NodeId>> others;
        for (const NodeId other : m_membership.voters.nodes())
            if (other != node)
                others.emplace_back(m_latency + m_latency + m_delays[{node, other}] + m_delays[{other, node}], other);
        std::ranges::sort(others);
        NodeSet reached = NodeSet::of(node);
        VirtualTime& distance = out.roundTripByServer[node];
        for (const auto& [roundTrip, other] : others) {
            if (m_membership.isQuorum(reached)) break;
            reached.insert(other);
            distance = roundTrip;
        }
    }
    if (!m_history.empty() && m_history.back().startTime == at) m_history.pop_back();
    if (m_history.empty() || m_history.back().roundTripByServer != out.roundTripByServer)
        m_history.push_back(std::move(out));
}

std::vector<DistanceMetrics> metricsByDistance(const OperationHistory& history,
                                               const std::vector<QuorumDistances>& distances,
                                               const std::vector<PartitionPeriod>& partitions) {
    const std::vector<VirtualTime> ages = readStaleness(history);
    /// The requests that one server received while its quorum round-trip time had one value.
    struct Group {
        OperationHistory writes;
        StaleReadStats staleReads;
    };
    std::map<std::pair<NodeId, VirtualTime>, Group> groups;
    auto now = distances.begin();
    for (std::size_t i = 0; i < history.size(); ++i) {
        const Operation& op = history[i];
        while (now + 1 != distances.end() && (now + 1)->startTime <= op.invokedAt)
            ++now;
        const bool isWithinPeriod = now + 1 == distances.end() || op.completedAt < (now + 1)->startTime;
        const bool overlapsPartition = std::ranges::any_of(partitions, [&](const PartitionPeriod& cut) {
            return cut.startTime <= op.completedAt && op.invokedAt <= cut.endTime;
        });
        if (op.outcome != OperationOutcome::Ok || !isWithinPeriod || overlapsPartition) continue;
        Group& group = groups[{op.node, now->roundTripByServer.at(op.node)}];
        if (op.isWrite) group.writes.push_back(op);
        if (ages[i] > VirtualTime{}) ++group.staleReads.count;
        group.staleReads.maxStaleness = std::max(group.staleReads.maxStaleness, ages[i]);
    }
    std::vector<DistanceMetrics> out;
    for (const auto& [key, group] : groups)
        if (!group.writes.empty())
            out.push_back({key.first, key.second, latencyOf(group.writes, true), group.staleReads});
    return out;
}

}  // namespace qs::compare
