// Aggregates a run's activity over time for the charts. Each record is processed once. To bound memory, the last few
// minutes are stored in 250 ms buckets and older data in progressively wider ones.
#pragma once

#include <deque>
#include <map>
#include <vector>

#include "app/model/history/band_list.h"
#include "app/model/history/latency_histogram.h"
#include "app/model/state/cluster_state.h"
#include "app/model/state/interval_index.h"
#include "engine/analysis/client_index.h"

namespace qs::model {

inline constexpr VirtualTime BucketWidth = VirtualTime::ofMs(250);

/// A node's availability to clients. Serving means leading, following or observing in an established epoch. A node is
/// Absent before it is added and after it is deleted.
enum class ServiceState : std::uint8_t { Serving, ReadOnly, NotServing, Frozen, Down, Absent };

struct NodeActivity {
    std::int32_t lagTxnCount = 0;           ///< The number of committed transactions that the node has not applied.
    std::int32_t inFlightMessageCount = 0;  ///< The number of messages in flight to the node, excluding heartbeats.
};

/// The activity in one interval of virtual time. Lag, in-flight messages and outstanding proposals are peak values.
struct ActivityBucket {
    VirtualTime begin;
    VirtualTime width;
    std::int64_t commitCount = 0;               ///< number of Committed records
    std::int32_t electionCount = 0;             ///< number of leaders established
    LatencyHistogram writeLatency;              ///< Write latency, from arrival at a replica to the response.
    std::int32_t outstandingProposalCount = 0;  ///< The number of uncommitted proposals.
    std::vector<NodeActivity> nodes;            ///< Per-node values, in the order of ActivityHistory::nodes().

    VirtualTime end() const { return begin + width; }
    /// Merges the bucket `later` into this one. Requires: `later` begins where this bucket ends.
    void merge(const ActivityBucket& later);
};

class ActivityHistory final : public analysis::Projection {
public:
    /// Requires: `intervals` must apply each trace record before this object does. `clients` and `stateBefore` must
    /// apply it after this object does. The history begins at the checkpoint of `records`.
    ActivityHistory(const Membership& membership, const RecordStore& records, const IntervalIndex& intervals,
                    const analysis::ClientIndex& clients, const ClusterState& stateBefore);

    void apply(const trace::Record& r) override;
    void restore(const trace::Checkpoint& checkpoint) override;
    /// Extends the time range to `time` when there are no new records.
    void advance(VirtualTime time);

    const std::vector<NodeId>& nodes() const { return m_nodes; }
    const BandList<FaultKind>& faults() const { return m_faults; }
    /// Returns the intervals in which a node was in any state but Serving. A node is Down until it first starts.
    const BandList<ServiceState>& outages() const { return m_outages; }
    VirtualTime begin() const { return m_begin; }
    /// Returns the end of the newest bucket, which is the only one that can still change.
    VirtualTime end() const;
    /// Returns the buckets that overlap the time range. Adjacent buckets are merged so that at most `maxCount` + 1
    /// remain. Every bucket except the last is at least `minWidth` wide. Buckets are aligned to multiples of their
    /// width so that charts do not flicker while scrolling. Requires: maxCount > 0.
    std::vector<ActivityBucket> bucketsBetween(VirtualTime from, VirtualTime to, VirtualTime minWidth,
                                               int maxCount) const;
    /// Returns the number of leaders established before `time`, at bucket granularity.
    std::int64_t electionCountBefore(VirtualTime time) const;

    static constexpr std::size_t MaxRecentBuckets = 1200;
    static constexpr std::size_t MaxOldBuckets = 1200;

private:
    void applyToNodes(const trace::Record& r);
    ActivityBucket& ensureBucket(VirtualTime at);
    void archiveOldestBucket();
    void applyToBands(const trace::Record& r);
    void applyToQueues(const trace::Record& r);
    void applyToLags(const trace::Record& r);
    void adjustInFlight(VirtualTime at, NodeId to, int delta);
    void setOutstanding(VirtualTime at, NodeId leader, int open);
    void setLags(VirtualTime at);

    const RecordStore* m_records;
    VirtualTime m_begin;  ///< The start of the first bucket.
    const IntervalIndex* m_intervals;
    const analysis::ClientIndex* m_clients;
    const ClusterState* m_before;
    std::vector<NodeId> m_nodes;
    std::map<NodeId, std::size_t> m_indexOf;  ///< The positions in m_nodes of the nodes that still exist.
    BandList<FaultKind> m_faults;
    BandList<ServiceState> m_outages;
    /// The position of each node's last applied transaction in the history, in the order of m_nodes.
    std::vector<std::int64_t> m_applied;
    std::int64_t m_decided = 0;  ///< The position of the last committed transaction.
    std::map<NodeId, int> m_outstandingByLeader;
    std::vector<NodeActivity> m_levels;  ///< The current values for each node, in the order of m_nodes.
    std::int32_t m_outstanding = 0;

    std::vector<ActivityBucket> m_old;  ///< Buckets older than m_recent. All but the last are m_oldWidth wide.
    std::deque<ActivityBucket> m_recent;
    VirtualTime m_oldWidth = BucketWidth;
};

}  // namespace qs::model
