#include "engine/simulation/compare/linearizable.h"

#include <algorithm>
#include <map>

namespace qs::compare {

namespace {

constexpr VirtualTime BeforeStart{-1};

/// A write and the reads that returned its value.
struct Cluster {
    const std::string* value = nullptr;  ///< Stored as a pointer to keep clusters cheap to sort.
    /// Remains never() if no write of this value can have taken effect.
    VirtualTime writeBegan = VirtualTime::never();
    VirtualTime firstEnd = VirtualTime::never();
    VirtualTime lastBegin = BeforeStart;
    bool isRead = false;
    bool isAcknowledged = false;  ///< The write was acknowledged.

    void add(VirtualTime begin, VirtualTime end) {
        firstEnd = std::min(firstEnd, end);
        lastBegin = std::max(lastBegin, begin);
    }
};

std::map<std::string, Cluster> clustersOf(const OperationHistory& history) {
    std::map<std::string, Cluster> out;
    Cluster& first = out[InitialRegisterValue];
    first.writeBegan = BeforeStart;
    first.isAcknowledged = true;
    first.add(BeforeStart, BeforeStart);
    for (const Operation& op : history) {
        const bool mayTakeEffect = op.outcome == OperationOutcome::Ok || op.outcome == OperationOutcome::Pending ||
                                   op.outcome == OperationOutcome::Unknown;
        if (!mayTakeEffect || (!op.isWrite && op.outcome != OperationOutcome::Ok)) continue;
        Cluster& cluster = out[op.value];
        const bool isComplete = op.outcome == OperationOutcome::Ok;
        cluster.add(op.invokedAt, isComplete ? op.completedAt : VirtualTime::never());
        if (op.isWrite) {
            cluster.writeBegan = op.invokedAt;
            cluster.isAcknowledged = isComplete;
        } else {
            cluster.isRead = true;
        }
    }
    return out;
}

}  // namespace

/// Value A must precede value B if any operation on A completed before an operation on B began. It is enough to look
/// for two values that must each precede the other, because every longer cycle contains such a pair.
std::optional<OrderingContradiction> findContradiction(const OperationHistory& registerHistory) {
    std::vector<Cluster> clusters;
    const std::map<std::string, Cluster> byValue = clustersOf(registerHistory);
    for (const auto& [value, cluster] : byValue) {
        // An unacknowledged write that was never read can be ignored.
        if (!cluster.isAcknowledged && !cluster.isRead) continue;
        if (cluster.firstEnd < cluster.writeBegan) return OrderingContradiction{value, value};
        clusters.push_back(cluster);
        clusters.back().value = &value;
    }
    std::ranges::sort(clusters, {}, &Cluster::firstEnd);
    // Among the clusters visited so far, the one with the latest `lastBegin`.
    const Cluster* latest = nullptr;
    for (const Cluster& cluster : clusters) {
        if (latest && latest->firstEnd < cluster.lastBegin && cluster.firstEnd < latest->lastBegin)
            return OrderingContradiction{*latest->value, *cluster.value};
        if (!latest || cluster.lastBegin > latest->lastBegin) latest = &cluster;
    }
    return std::nullopt;
}

std::optional<OrderingContradiction> findContradictionInAnyRegister(const OperationHistory& history) {
    std::map<std::uint32_t, OperationHistory> registers;
    for (const Operation& op : history)
        registers[op.key].push_back(op);
    for (const auto& [key, operations] : registers)
        if (auto found = findContradiction(operations)) return found;
    return std::nullopt;
}

}  // namespace qs::compare
