// Meters of a system: how it served its clients. Every figure follows from the history of the clients and from the
// lineage of their writes. Source: Gilbert and Lynch, "Brewer's conjecture" (2002), for `available`, without a deadline
// there.
#pragma once

#include <map>
#include <set>

#include "engine/simulation/compare/history.h"
#include "engine/simulation/compare/lineage.h"

namespace qs::compare {

/// The requests that were due, and those of them that were done in time. Not due are those whose server was crashed or
/// frozen before their deadline.
struct SuccessRate {
    std::size_t due = 0;
    std::size_t succeeded = 0;
    std::size_t excluded = 0;  ///< requests that were not due because their server was crashed or frozen
    int percent() const { return due == 0 ? 100 : static_cast<int>(succeeded * 100 / due); }
};
struct Availability {
    SuccessRate overall;
    std::map<NodeId, SuccessRate> byServer;
    std::map<NodeId, SuccessRate> writes;  ///< the writes alone, by server; servers without any may be missing
    NodeSet stopped;  ///< the servers that have excluded requests; `together` alone counts these requests
};
/// Availability over the requests since `from` whose deadline is over. `now`: time up to which the history goes.
Availability availabilityOf(const History& history, VirtualTime deadline, VirtualTime from, VirtualTime now);

/// Times between request and answer, of requests since `from` that were done.
struct Latency {
    std::size_t count = 0;
    VirtualTime median;
    VirtualTime p99;  ///< 99 of 100 took no longer
};
Latency latencyOf(const History& history, bool forWrites, VirtualTime from = {});

/// A read is old if another write of its register began after some client knew the value that it shows, and was itself
/// answered before the read began. A client knows a value from the answer to its write or to a read: a write that was
/// never answered may be shown, too. A read that finds no register is older than every write. A read that returns
/// siblings is old only if all of them are.
struct StaleReads {
    std::size_t count = 0;
    VirtualTime maxStaleness;  ///< greatest age of one, from the answer to the first such write
};
StaleReads countStaleReads(const History& history);
/// The age of each old read, at its place in the history; 0 for every other operation.
std::vector<VirtualTime> readStaleness(const History& history);

/// The strongest promise about the order of operations that the history keeps.
enum class Consistency : std::uint8_t {
    None,
    PerSession,    ///< no client reads an older version of a register than it has read or written
    Undecided,     ///< the same, and nobody knows whether the history is sequential
    Sequential,    ///< one order of the operations explains all reads, and agrees with that of each client
    Linearizable,  ///< the same, and the order agrees with real time
};
std::string_view toString(Consistency v);  ///< "none", "per session" ...
Consistency classifyConsistency(const History& history, const Lineage& lineage);

/// Number of the register, and value.
using Writes = std::set<std::pair<std::uint32_t, std::string>>;
/// Writes that were answered ok, and will be lost to one of another side once the servers can talk: of each register
/// the newest of each side, except for the newest of all. With clock skew, this also includes every write of a losing
/// side that began after the winner was acknowledged.
Writes atRisk(const History& history, const Lineage& lineage, const std::vector<NodeSet>& sides);

/// A time during which the servers were divided.
struct Partition {
    std::vector<NodeSet> sides;
    VirtualTime since;
    VirtualTime until = VirtualTime::never();
};

/// An acknowledged write that is gone although no other write was applied on top of it, or that a server overwrote with
/// a write that had been acknowledged before this one began.
struct LostWrite {
    Operation write;
    std::string replacedBy;    ///< value that took its place; empty: none did, as when a disk is lost
    VirtualTime at;            ///< time at which that was first seen on a disk; 0: unknown
    bool toOtherSide = false;  ///< a cut kept the two writes apart until after the answer
    /// The value that took its place was not confirmed to its client: its server kept it without enough others.
    bool toUnacknowledged = false;
    bool toEarlier = false;  ///< the value that took its place was acknowledged before this write began
    /// Whether a concurrent write overwrote it without a partition between the two. Such a write is not reported as
    /// lost, because clients cannot tell this from an ordinary overwrite.
    bool isConcurrentOverwrite() const { return !replacedBy.empty() && !toOtherSide && !toEarlier; }
};
/// In the order in which the writes were asked for.
std::vector<LostWrite> lostWrites(const History& history, const Lineage& lineage,
                                  const std::vector<Partition>& partitions);

/// Numbers of lost writes.
struct LostWriteCounts {
    std::size_t toOtherSide = 0;
    std::size_t toEarlier = 0;  ///< see LostWrite::toEarlier; without those in `toOtherSide`
    std::size_t toOwnSide = 0;  ///< see LostWrite::isConcurrentOverwrite()
    std::size_t toNothing = 0;  ///< no other write took their place, as when a disk is lost
    std::size_t count() const { return countExcludingConcurrent() + toOwnSide; }
    std::size_t countExcludingConcurrent() const { return toOtherSide + toEarlier + toNothing; }
};
LostWriteCounts countLostWrites(const History& history, const Lineage& lineage,
                                const std::vector<Partition>& partitions);

}  // namespace qs::compare
