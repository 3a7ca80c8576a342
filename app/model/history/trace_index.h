// The trace of a run in the window: all records, and the picture at the moment that the window shows, which is the
// newest moment or one of the past. Lives on the GUI thread, and learns of the engine only through batches.
#pragma once

#include <QObject>
#include <deque>
#include <optional>
#include <vector>

#include "app/model/history/activity.h"
#include "app/model/history/caption_log.h"
#include "app/model/state/client_index.h"
#include "app/model/state/cluster_state.h"
#include "app/model/state/interval_index.h"
#include "app/model/store/record_store.h"

namespace qs::app {

class TraceIndex : public QObject {
    Q_OBJECT
public:
    explicit TraceIndex(const trace::EnsembleSettings& setting, QObject* parent = nullptr);

    /// Applies all further records to `projection`, each after the projections of this index have received it.
    /// Requires: `projection` exists whenever applyBatch() is called.
    void attach(Projection& projection) { m_projections.push_back(&projection); }
    /// Takes in a batch. If the window shows a moment of the past, it stays there. To be followed by notifyUpdated().
    void applyBatch(const trace::Batch& batch);
    /// Emits updated().
    void notifyUpdated() { emit updated(); }
    /// Both, for an index that no other model goes with.
    void append(const trace::Batch& batch) {
        applyBatch(batch);
        notifyUpdated();
    }

    /// Shows the past: everything up to `moment`. A moment at or after the newest one shows the newest.
    void seekToTime(VirtualTime time);
    /// Shows the moment right after the record `seq`. Requires: records().contains(seq).
    void seekToRecord(std::uint64_t seq);
    /// Shows the newest moment, and follows it.
    void goLive();
    /// True: the newest moment is shown.
    bool isLive() const { return !m_past; }

    const trace::EnsembleSettings& setting() const { return m_setting; }
    const Membership& membership() const { return m_setting.membership; }
    const RecordStore& records() const { return m_records; }
    const trace::Tables& tables() const { return m_records.tables(); }
    /// The picture at the moment shown; valid until the next call of append() or a show function.
    const ClusterState& shown() const { return m_past ? *m_past : m_live; }
    const ClusterState& live() const { return m_live; }

    VirtualTime now() const { return shown().now(); }
    const std::map<NodeId, NodeState>& nodes() const { return shown().nodes(); }
    const NodeState& node(NodeId id) const { return shown().node(id); }
    bool linkCut(NodeId from, NodeId to) const { return shown().cuts().contains({from, to}); }
    const std::set<std::pair<NodeId, NodeId>>& cuts() const { return shown().cuts(); }
    const std::vector<ActiveHold>& holds() const { return shown().holds(); }
    const std::map<std::pair<NodeId, NodeId>, trace::LinkDelayed>& delays() const { return shown().delays(); }
    const std::map<std::pair<NodeId, NodeId>, VirtualTime>& clogs() const { return shown().clogs(); }
    const std::map<std::uint64_t, InFlightMessage>& inFlightMessages() const { return shown().inFlightMessages(); }
    const std::deque<ProposalState>& proposals() const { return shown().zab().proposals(); }
    const std::map<ConnectionId, ClientConnectionState>& clients() const { return shown().clients(); }
    NodeId leader() const { return shown().leader(); }
    /// The tree at the end of that history.
    tree::Tree treeAfter(trace::TxnRef txn) const { return m_histories.at(txn, tables()); }

    /// Checks and findings at the newest moment, even while the past is shown.
    const std::vector<trace::CheckerStatus>& checks() const { return m_checks; }
    const std::vector<trace::Violation>& violations() const { return m_violations; }
    const IntervalIndex& intervals() const { return m_intervals; }
    const ClientIndex& clientIndex() const { return m_clients; }
    const Activity& activity() const { return m_activity; }
    const CaptionLog& captions() const { return m_captions; }

signals:
    /// A batch was taken in.
    void updated();
    /// Another moment is shown. Views must replace everything that they show.
    void cursorChanged();

private:
    /// Shows `moment`, whose last record is `seq`. Folds from the nearest keyframe, or on from the picture shown.
    void seek(std::uint64_t seq, VirtualTime time);

    trace::EnsembleSettings m_setting;
    RecordStore m_records;
    mutable TreeHistories m_histories;  ///< a cache: asking it changes nothing that can be seen
    ClusterState m_live;
    std::deque<ClusterState> m_keyframes;  ///< Copies of earlier states, ordered by seq().
    std::optional<ClusterState> m_past;
    IntervalIndex m_intervals;
    ClientIndex m_clients;
    Activity m_activity;
    CaptionLog m_captions;
    /// The projections in the order in which they receive a record. A projection sees those before it in the state
    /// after the record, and those after it in the state before the record.
    std::vector<Projection*> m_projections{&m_intervals, &m_activity, &m_captions, &m_clients, &m_live};
    std::vector<trace::CheckerStatus> m_checks;
    std::vector<trace::Violation> m_violations;
};

}  // namespace qs::app
