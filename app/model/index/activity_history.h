// Measures a run's activity over time for the Charts panel. Each record is processed once.
#pragma once

#include <map>
#include <vector>

#include "app/model/index/band_list.h"
#include "app/model/index/time_series.h"
#include "app/model/state/cluster_state.h"
#include "app/model/state/interval_index.h"
#include "engine/analysis/client_directory.h"

namespace qs::model {

/// The resolution of the metrics that change faster than once per second.
inline constexpr VirtualTime LevelResolution = VirtualTime::ofMs(250);

/// A node's availability to clients. Serving means leading, following or observing in an established epoch. A node is
/// Absent before it is added and after it is deleted.
enum class ServiceState : std::uint8_t { Serving, ReadOnly, NotServing, Frozen, Down, Absent };

/// The series are unknown while the node is absent.
struct NodeActivity {
    /// The number of committed transactions that the node has not applied.
    TimeSeries lag{TimeSeries::Kind::Level, LevelResolution};
    /// The number of messages in flight to the node, excluding heartbeats.
    TimeSeries inFlightMessages{TimeSeries::Kind::Level, LevelResolution};
    std::int64_t appliedPosition = 0;  ///< The position of the node's last applied transaction in the history.
    bool isRemoved = false;
};

class ActivityHistory final : public analysis::Projection {
public:
    /// Requires: `intervals` must apply each trace record before this object does. `clients` and `stateBefore` must
    /// apply it after this object does. The history begins at the checkpoint of `records`.
    ActivityHistory(const Membership& membership, const RecordStore& records, const IntervalIndex& intervals,
                    const analysis::ClientDirectory& clients, const ClusterState& stateBefore);

    void apply(const trace::Record& r) override;
    void restore(const trace::Checkpoint& checkpoint) override;
    /// Adds the latencies of a second that has ended by `time`.
    void advance(VirtualTime time);

    VirtualTime begin() const { return m_begin; }
    const TimeSeries& commits() const { return m_commits; }
    /// Returns the number of leaders established so far.
    const TimeSeries& elections() const { return m_elections; }
    /// Returns the number of uncommitted proposals.
    const TimeSeries& pendingProposals() const { return m_pendingProposals; }
    /// Returns the time from the arrival of a write at a node to the response.
    const LatencySeries& writeLatency() const { return m_writeLatency; }
    const std::map<NodeId, NodeActivity>& nodes() const { return m_nodes; }
    const BandList<FaultKind>& faults() const { return m_faults; }
    /// Returns the intervals in which a node was in any state but Serving. A node is Down until it first starts.
    const BandList<ServiceState>& outages() const { return m_outages; }

private:
    /// Returns null if the node is absent.
    NodeActivity* findNode(NodeId node);
    void addNode(NodeId node, VirtualTime at);
    void applyToNodes(const trace::Record& r);
    void applyToBands(const trace::Record& r);
    void applyToQueues(const trace::Record& r);
    void applyToLags(const trace::Record& r);
    void adjustInFlight(VirtualTime at, NodeId to, int delta);
    void setPending(VirtualTime at, NodeId leader, int count);
    void setLags(VirtualTime at);

    const RecordStore* m_records;
    const IntervalIndex* m_intervals;
    const analysis::ClientDirectory* m_clients;
    const ClusterState* m_before;
    VirtualTime m_begin;

    TimeSeries m_commits{TimeSeries::Kind::Rate};
    TimeSeries m_elections{TimeSeries::Kind::Level, LevelResolution};
    TimeSeries m_pendingProposals{TimeSeries::Kind::Level, LevelResolution};
    LatencySeries m_writeLatency;
    std::map<NodeId, NodeActivity> m_nodes;
    BandList<FaultKind> m_faults;
    BandList<ServiceState> m_outages;

    std::int64_t m_committedPosition = 0;  ///< The position of the last committed transaction.
    std::map<NodeId, int> m_pendingByLeader;
    VirtualTime m_secondStart;             ///< The start of the current second.
    std::vector<VirtualTime> m_latencies;  ///< Those of the writes that have completed in the current second.
};

}  // namespace qs::model
