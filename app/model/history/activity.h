// The activity of a run over time, from its start to the present, for the charts. Every record is folded once.
// Memory is bounded: the last minutes are kept in buckets of 250 ms, and earlier times in buckets that grow wider.
#pragma once

#include <deque>
#include <map>
#include <vector>

#include "app/model/history/band_list.h"
#include "app/model/history/latency_histogram.h"
#include "app/model/state/client_index.h"
#include "app/model/state/cluster_state.h"
#include "app/model/state/interval_index.h"
#include "app/model/store/history_positions.h"

namespace qs::app {

inline constexpr VirtualTime BucketWidth = VirtualTime::ofMs(250);

/// The service that a node provides to clients. Serving means leading, following or observing in an established epoch.
enum class Service : std::uint8_t { Serving, ReadOnly, NotServing, Frozen, Down };

struct NodeActivity {
    std::int32_t lag = 0;       ///< number of transactions that a leader has committed and the node has not applied
    std::int32_t inFlight = 0;  ///< number of messages on their way to the node, without heartbeats
};

/// The activity within one span of virtual time. Lag, messages and open proposals are the highest values within the
/// span.
struct Bucket {
    VirtualTime begin;
    VirtualTime width;
    std::int64_t committed = 0;       ///< number of Committed records
    std::int32_t elections = 0;       ///< number of epochs established
    LatencyHistogram writes;          ///< latency of writes, from the call at a replica to its answer
    std::int32_t outstanding = 0;     ///< number of proposals that are not committed yet
    std::vector<NodeActivity> nodes;  ///< values of each node, in the order of Activity::nodes()

    VirtualTime end() const { return begin + width; }
    /// Extends this bucket by `later`. Requires: `later` begins where this bucket ends.
    void merge(const Bucket& later);
};

class Activity final : public Projection {
public:
    /// Requires: `intervals` receives each record before this projection, and `clients` and `before` receive it
    /// afterwards.
    Activity(const Membership& membership, const trace::Tables& tables, const IntervalIndex& intervals,
             const ClientIndex& clients, const ClusterState& before);

    void apply(const trace::Record& r) override;
    /// Extends the activity up to `moment`, without further records.
    void advance(VirtualTime time);

    const std::vector<NodeId>& nodes() const { return m_nodes; }
    const BandList<FaultKind>& faults() const { return m_faults; }
    /// Returns the intervals in which a node was in any state but Serving. A node is Down until it first starts.
    const BandList<Service>& outages() const { return m_outages; }
    /// The end of the newest bucket, which is the only one that may still change.
    VirtualTime end() const;
    /// The buckets that overlap the span, merged until each but the last is at least `narrowest` wide and there are no
    /// more than `most` + 1. They begin at whole multiples of their width, so that a moving span does not make them
    /// flicker. Requires: most > 0.
    std::vector<Bucket> between(VirtualTime from, VirtualTime to, VirtualTime minWidth, int maxCount) const;
    /// Number of epochs established before `moment`, with the precision of a bucket.
    std::int64_t electionsBefore(VirtualTime time) const;

    static constexpr std::size_t MaxRecent = 1200;
    static constexpr std::size_t MaxOld = 1200;

private:
    Bucket& ensureBucket(VirtualTime at);
    void archiveOldestBucket();
    void applyToBands(const trace::Record& r);
    void applyToQueues(const trace::Record& r);
    void applyToLags(const trace::Record& r);
    void adjustInFlight(VirtualTime at, NodeId to, int delta);
    void setOutstanding(VirtualTime at, NodeId leader, int open);
    void setLags(VirtualTime at);

    const trace::Tables& m_tables;
    const IntervalIndex& m_intervals;
    const ClientIndex& m_clients;
    const ClusterState& m_before;
    std::vector<NodeId> m_nodes;
    std::map<NodeId, std::size_t> m_indexOf;
    BandList<FaultKind> m_faults;
    BandList<Service> m_outages;
    HistoryPositions m_positions;
    std::vector<HistoryPosition> m_applied;       ///< last transaction applied by each node, in the order of m_nodes
    HistoryPosition m_decided;                    ///< last transaction that a leader has committed
    std::map<NodeId, int> m_outstandingByLeader;  ///< number of undecided proposals, by leader
    std::vector<NodeActivity> m_levels;           ///< present values of each node, in the order of m_nodes
    std::int32_t m_outstanding = 0;

    std::vector<Bucket> m_old;  ///< buckets before m_recent, each m_oldWidth wide; the last one may be narrower
    std::deque<Bucket> m_recent;
    VirtualTime m_oldWidth = BucketWidth;
};

}  // namespace qs::app
