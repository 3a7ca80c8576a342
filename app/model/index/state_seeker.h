// Provides the cluster's state at the cursor. It keeps copies of the live state as keyframes, and reaches a past
// position by replaying the records after the nearest one.
#pragma once

#include <deque>
#include <optional>

#include "app/common/history_extent.h"
#include "app/model/state/cluster_state.h"
#include "app/model/store/record_store.h"

namespace qs::model {

class StateSeeker {
public:
    /// `live` is the state after the last applied record of `records`. Both must outlive this object.
    StateSeeker(const RecordStore& records, const ClusterState& live)
        : m_records(records), m_live(live), m_keyframes{live} {}

    /// Call this after the live state has applied a record.
    void onRecordApplied();
    /// Call this after the live state has been rebuilt from a checkpoint. Call seekAgain() after the next records.
    void onRestarted();

    /// Moves the cursor. If the position is not in memory, the nearest state is shown.
    void seekTo(const Cursor& cursor);
    /// Moves to the same position again, because the records in memory have changed. Requires: !isLive().
    void seekAgain();
    void goLive() { m_past.reset(); }

    bool isLive() const { return !m_past; }
    /// Returns whether the shown state is only the nearest one to the cursor.
    bool isSeekPending() const { return m_past && m_isSeekPending; }
    const ClusterState& shownState() const { return m_past ? *m_past : m_live; }

private:
    void replayTo(std::uint64_t seq, VirtualTime time);

    const RecordStore& m_records;
    const ClusterState& m_live;
    std::deque<ClusterState> m_keyframes;  ///< Copies of earlier states, ordered by seq().
    std::optional<ClusterState> m_past;    ///< Unset while the cursor follows the end of the trace.
    Cursor m_cursor;                       ///< The requested position. Valid if m_past is set.
    bool m_isSeekPending = false;
};

}  // namespace qs::model
