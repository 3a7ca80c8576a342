// Counters for the four-letter words. `srst` resets the server's counters, and `crst` the per-connection ones. They
// never affect behavior. Source: ZooKeeper 3.8.0 ServerStats, ServerCnxn, BufferStats, ServerMetrics.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>

#include "engine/base/ids.h"
#include "engine/base/virtual_time.h"
#include "engine/zookeeper/tree/watch_table.h"

namespace qs::replica {

/// Summary statistics for a series of values, such as latencies. All fields are 0 before the first add().
struct MetricSummary {
    std::int64_t last = 0;
    std::int64_t min = 0;
    std::int64_t max = 0;
    std::int64_t sum = 0;
    std::int64_t count = 0;

    void add(std::int64_t number) {
        last = number;
        min = count == 0 ? number : std::min(min, number);
        max = std::max(max, number);
        sum += number;
        ++count;
    }
    /// The mean with at most four decimals, as ZooKeeper prints its doubles.
    std::string meanText() const;
};

/// Sizes in bytes. All fields are -1 before the first add().
struct SizeStatistics {
    std::int64_t last = -1;
    std::int64_t min = -1;
    std::int64_t max = -1;

    void add(std::size_t bytes) {
        last = static_cast<std::int64_t>(bytes);
        min = min < 0 ? last : std::min(min, last);
        max = std::max(max, last);
    }
};

inline constexpr const char* NoOperationName = "NA";
/// Returns ZooKeeper's abbreviation for the opcode, such as GETD, or NoOperationName if it has none.
const char* operationName(std::int32_t opcode);

struct ConnectionStatistics {
    std::uint64_t packetsReceived = 0;
    std::uint64_t packetsSent = 0;
    const char* lastOperation = NoOperationName;
    std::int32_t lastCxid = -1;
    Zxid lastZxid{UINT64_MAX};
    std::int64_t lastResponseTimeMs = 0;  ///< time of the last response, by the server's monotonic clock
    MetricSummary latencyMs;
};

struct ServerStatistics {
    std::uint64_t packetsReceived = 0;
    std::uint64_t packetsSent = 0;
    MetricSummary latencyMs;
    SizeStatistics responseSizes;
    SizeStatistics proposalSizes;  ///< sizes of the proposals since this server became leader
    MetricSummary readLatency;     ///< latencies in ms of requests that create no transaction
    MetricSummary updateLatency;   ///< latencies in ms of requests that create a transaction

    // Counters for mntr.
    std::uint64_t bytesReceived = 0;
    std::uint64_t connectionRequests = 0;
    std::uint64_t connectionRevalidations = 0;  ///< connect requests that name a session
    std::uint64_t revalidationCount = 0;        ///< REVALIDATE packets received from learners as leader
    std::uint64_t staleSessionsExpired = 0;
    std::uint64_t authenticationFailures = 0;
    std::uint64_t digestMismatches = 0;  ///< transactions after which the tree's digest differed from the leader's
    std::uint64_t lookingCount = 0;
    std::uint64_t proposalCount = 0;      ///< transactions proposed as leader
    std::uint64_t committedTxnCount = 0;  ///< transactions committed as leader
    std::uint64_t snapCount = 0;          ///< SNAP packets sent to learners
    std::uint64_t diffCount = 0;          ///< DIFF and TRUNC packets sent to learners
    std::uint64_t proposalsReceived = 0;  ///< PROPOSAL packets received from the leader
    std::uint64_t commitsReceived = 0;    ///< COMMIT and INFORM packets received from the leader
    std::uint64_t responseBytes = 0;
    std::uint64_t watchEventBytes = 0;
    MetricSummary electionTimes;       ///< duration of each election, in ms
    MetricSummary unavailableTimes;    ///< time from the start of an election until the server is serving, in ms
    MetricSummary propagationLatency;  ///< time from a transaction's creation on the leader to its delivery here, in ms
    /// Number of watchers notified per change, by event type. Changes without watchers are not counted.
    std::map<tree::WatchEventType, MetricSummary> watchersPerChange;

    // These functions update the counters of both the server and a connection.
    void countReceived(ConnectionStatistics& connection, std::size_t bytes);
    void countSent(ConnectionStatistics& connection);
    void countReply(ConnectionStatistics& connection, const char* operation, std::int32_t cxid, Zxid zxid,
                    VirtualTime receivedAt, VirtualTime now, bool isUpdate);
};

}  // namespace qs::replica
