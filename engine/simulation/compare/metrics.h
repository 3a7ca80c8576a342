// Client-side metrics of a system, computed from the client history and the write lineage. Availability follows Gilbert
// and Lynch, "Brewer's conjecture" (2002), with an added deadline.
#pragma once

#include <map>
#include <set>

#include "engine/simulation/compare/history.h"
#include "engine/simulation/compare/lineage.h"

namespace qs::compare {

/// The number of requests that were due, and how many succeeded in time. A request is not due if its server crashed or
/// froze before the deadline.
struct SuccessRate {
    std::size_t due = 0;
    std::size_t succeeded = 0;
    std::size_t excluded = 0;  ///< Requests to a crashed or frozen server.
    int percent() const { return due == 0 ? 100 : static_cast<int>(succeeded * 100 / due); }
};
struct Availability {
    SuccessRate overall;
    std::map<NodeId, SuccessRate> byServer;
    std::map<NodeId, SuccessRate> writes;  ///< Writes only. Servers that received no writes may be missing.
    NodeSet stopped;                       ///< Servers with excluded requests. Only `overall` counts those requests.
};
/// Computes availability over the requests issued since `from` whose deadline has passed. `now` is the end of the
/// history.
Availability availabilityOf(const History& history, VirtualTime deadline, VirtualTime from, VirtualTime now);

/// Latency statistics for the successful requests issued since `from`.
struct Latency {
    std::size_t count = 0;
    VirtualTime median;
    VirtualTime p99;
};
Latency latencyOf(const History& history, bool forWrites, VirtualTime from = {});

/// A read is stale if another write to its register began after the returned value was known to some client, and was
/// acknowledged before the read began. A value becomes known when its write is acknowledged or when a read returns it,
/// which can also happen for an unacknowledged write. A missing register counts as older than every write. A read that
/// returns siblings is stale only if all of them are.
struct StaleReads {
    std::size_t count = 0;
    VirtualTime maxStaleness;  ///< Measured from the acknowledgment of the first missed write.
};
StaleReads countStaleReads(const History& history);
/// Returns the staleness of each operation, indexed like `history`. It is 0 for everything except stale reads.
std::vector<VirtualTime> readStaleness(const History& history);

/// The strongest consistency level that a history satisfies.
enum class Consistency : std::uint8_t {
    None,
    PerSession,    ///< No client reads an older version than one it has already read or written.
    Undecided,     ///< At least PerSession. The check for sequential consistency was inconclusive.
    Sequential,    ///< One total order explains all reads and respects each client's order.
    Linearizable,  ///< Sequential, and the order also respects real time.
};
std::string_view toString(Consistency v);  ///< For example, "per session".
Consistency classifyConsistency(const History& history, const Lineage& lineage);

/// A set of (register number, value) pairs.
using Writes = std::set<std::pair<std::uint32_t, std::string>>;
/// Returns the acknowledged writes that will be overwritten from another side when the partition heals. For each
/// register, these are the newest writes of all sides except the winning one. With clock skew, they also include every
/// write on a losing side that began after the winner was acknowledged.
Writes atRisk(const History& history, const Lineage& lineage, const std::vector<NodeSet>& sides);

/// A period during which the network was partitioned.
struct Partition {
    std::vector<NodeSet> sides;
    VirtualTime since;
    VirtualTime until = VirtualTime::never();
};

/// An acknowledged write that disappeared without another write being applied on top of it, or that a server overwrote
/// with a write acknowledged before this one began.
struct LostWrite {
    Operation write;
    std::string replacedBy;    ///< The value that replaced it, or empty if none did (for example, after a disk loss).
    VirtualTime at;            ///< When the loss first appeared on a disk, or 0 if unknown.
    bool toOtherSide = false;  ///< A partition separated the two writes until after the acknowledgment.
    /// The replacing write was never acknowledged: its server stored it, but too few replicas did.
    bool toUnacknowledged = false;
    bool toEarlier = false;  ///< The replacing write was acknowledged before this write began.
    /// Whether a concurrent write overwrote it without a partition between the two. Such a write is not reported as
    /// lost, because clients cannot tell this from an ordinary overwrite.
    bool isConcurrentOverwrite() const { return !replacedBy.empty() && !toOtherSide && !toEarlier; }
};
/// Returns the lost writes in invocation order.
std::vector<LostWrite> lostWrites(const History& history, const Lineage& lineage,
                                  const std::vector<Partition>& partitions);

/// The number of lost writes, by cause.
struct LostWriteCounts {
    std::size_t toOtherSide = 0;
    std::size_t toEarlier = 0;  ///< See LostWrite::toEarlier. Excludes those in `toOtherSide`.
    std::size_t toOwnSide = 0;  ///< see LostWrite::isConcurrentOverwrite()
    std::size_t toNothing = 0;  ///< No other write replaced them, for example after a disk loss.
    std::size_t count() const { return countExcludingConcurrent() + toOwnSide; }
    std::size_t countExcludingConcurrent() const { return toOtherSide + toEarlier + toNothing; }
};
LostWriteCounts countLostWrites(const History& history, const Lineage& lineage,
                                const std::vector<Partition>& partitions);

}  // namespace qs::compare
