// Client-side metrics of a system, computed from the client history and the write lineage. Availability follows Gilbert
// and Lynch, "Brewer's conjecture" (2002), with an added deadline.
#pragma once

#include <map>
#include <set>

#include "engine/simulation/compare/history.h"
#include "engine/simulation/compare/lineage.h"

namespace qs::compare {

/// The number of requests that were due, and how many of them succeeded before their deadline. A request does not count
/// as due if its server crashed or froze before the deadline.
struct SuccessRate {
    std::size_t eligibleRequestCount = 0;
    std::size_t succeeded = 0;
    std::size_t excludedCount = 0;  ///< Requests to a crashed or frozen server.
    int percent() const {
        return eligibleRequestCount == 0 ? 100 : static_cast<int>(succeeded * 100 / eligibleRequestCount);
    }
};
struct Availability {
    SuccessRate overall;
    std::map<NodeId, SuccessRate> byServer;
    std::map<NodeId, SuccessRate> writesByServer;  ///< Writes only. Servers that received no writes may be missing.
    NodeSet stoppedServers;  ///< Servers with excluded requests. Only `overall` counts those requests.
};
/// Computes availability over the requests issued since `from` whose deadline has passed. `now` is the end of the
/// history.
Availability availabilityOf(const History& history, VirtualTime deadline, VirtualTime from, VirtualTime now);

/// Latency statistics for the successful requests issued since `from`.
struct LatencySummary {
    std::size_t count = 0;
    VirtualTime median;
    VirtualTime p99;
};
LatencySummary latencyOf(const History& history, bool forWrites, VirtualTime from = {});

/// Statistics on stale reads. A read is stale if it missed a newer write: one that began after the returned value was
/// known to some client and was acknowledged before the read began.
///
/// A value becomes known when its write is acknowledged or when a read returns it. A missing register counts as older
/// than every write. A read that returns siblings is stale only if all the siblings are stale.
struct StaleReadStats {
    std::size_t count = 0;
    VirtualTime maxStaleness;  ///< Measured from the acknowledgment of the first missed write.
};
StaleReadStats countStaleReads(const History& history);
/// Returns the staleness of each operation, indexed like `history`. The staleness is 0 for everything except stale
/// reads.
std::vector<VirtualTime> readStaleness(const History& history);

/// The strongest consistency level that a history satisfies.
enum class ConsistencyLevel : std::uint8_t {
    None,
    PerSession,    ///< No client reads an older version than one it has already read or written.
    Undecided,     ///< At least PerSession. The check for sequential consistency was inconclusive.
    Sequential,    ///< One total order is consistent with all reads and with each client's program order.
    Linearizable,  ///< Sequential, and the order also respects real time.
};
std::string_view toString(ConsistencyLevel v);  ///< For example, "per session".
ConsistencyLevel classifyConsistency(const History& history, const Lineage& lineage);

/// A set of (register number, value) pairs.
using WriteSet = std::set<std::pair<std::uint32_t, std::string>>;
/// Returns the acknowledged writes that another partition side will overwrite when the partition heals. For each
/// register, these are the newest writes of all sides except the side with the highest-ranked write. With clock skew,
/// they also include every write on those sides that began after the highest-ranked write was acknowledged.
WriteSet writesAtRisk(const History& history, const Lineage& lineage, const std::vector<NodeSet>& sides);

/// A period during which the network was partitioned.
struct Partition {
    std::vector<NodeSet> sides;
    VirtualTime since;
    VirtualTime until = VirtualTime::never();
};

/// An acknowledged write that was lost. Either it disappeared with no later write applied on top of it, or a server
/// overwrote it with an older write that had been acknowledged before the lost write began.
struct LostWrite {
    Operation write;
    /// The value that replaced the write, or empty if there is none (for example, after a disk loss).
    std::string replacedBy;
    VirtualTime lostAt;  ///< When the loss first appeared on a disk, or 0 if unknown.
    /// The lost write and the replacing write were on different sides of a partition until after the acknowledgment.
    bool lostAcrossPartition = false;
    /// The replacing write was never acknowledged: its server stored it, but too few replicas did.
    bool lostToUnacknowledgedWrite = false;
    bool lostToEarlierWrite = false;  ///< The replacing write was acknowledged before this write began.
    /// Returns true if the write was overwritten by a concurrent write on the same partition side. This is not reported
    /// as a lost write, because clients cannot distinguish it from an ordinary overwrite.
    bool isConcurrentOverwrite() const { return !replacedBy.empty() && !lostAcrossPartition && !lostToEarlierWrite; }
};
/// Returns the lost writes in invocation order.
std::vector<LostWrite> lostWrites(const History& history, const Lineage& lineage,
                                  const std::vector<Partition>& partitions);

/// The number of lost writes, by cause.
struct LostWriteCounts {
    std::size_t lostAcrossPartition = 0;
    /// See LostWrite::lostToEarlierWrite. Excludes the writes counted in `lostToOtherSide`.
    std::size_t lostToEarlierWrite = 0;
    std::size_t lostToConcurrentWrite = 0;  ///< See LostWrite::isConcurrentOverwrite().
    /// Writes that disappeared without being overwritten, for example after a disk loss.
    std::size_t lostWithoutOverwrite = 0;
    std::size_t count() const { return countExcludingConcurrent() + lostToConcurrentWrite; }
    std::size_t countExcludingConcurrent() const {
        return lostAcrossPartition + lostToEarlierWrite + lostWithoutOverwrite;
    }
};
LostWriteCounts countLostWrites(const History& history, const Lineage& lineage,
                                const std::vector<Partition>& partitions);

}  // namespace qs::compare
