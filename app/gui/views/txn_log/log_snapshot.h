// What the transaction log shows at the cursor: the state of each cell, and a status line for each node. The commit
// point comes from the same NodeState as the node cards.
#pragma once

#include <QCoreApplication>
#include <set>

#include "app/gui/views/txn_log/txn_log_index.h"
#include "app/model/index/trace_index.h"

namespace qs::views {

enum class CellState : std::uint8_t {
    Absent,
    InFlight,     ///< A PROPOSAL or INFORM is carrying the transaction to the node.
    Unsynced,     ///< Appended to the log, but not on disk yet.
    Logged,       ///< On disk. The node has not seen the transaction committed.
    Committed,    ///< At or before the node's commit point.
    Overwritten,  ///< AP store: replaced by a later write, as its client intended.
    Truncated,    ///< Removed by TRUNC or SNAP, or lost.
    Gap,          ///< Multi-Paxos: the node has no vote in this slot, but has one in a later slot.
};

class LogSnapshot {
    Q_DECLARE_TR_FUNCTIONS(LogSnapshot)
public:
    /// The snapshot is valid until the next batch or seek.
    LogSnapshot(const model::TraceIndex& index, const TxnLogIndex& logIndex);

    /// Returns the name of a state in the legend, or an empty string for Absent.
    static QString stateName(CellState state);

    const model::NodeState& node(std::size_t row) const { return m_index.node(m_logIndex.replicas()[row]); }
    CellState cellState(std::size_t row, trace::TxnRef txn) const;
    /// Describes what the node's log is waiting for, such as "PROPOSAL 1:3 in flight". May be empty.
    QString statusText(std::size_t row) const;

private:
    /// The oldest messages in flight that concern one node's log. Each may be null.
    struct Traffic {
        const model::InFlightMessage* synchronization = nullptr;
        const model::InFlightMessage* broadcast = nullptr;
    };

    const model::TraceIndex& m_index;
    const TxnLogIndex& m_logIndex;
    const TxnLogIndex::CursorState m_cursor;
    std::set<std::pair<NodeId, trace::TxnRef>> m_inFlight;
    std::map<NodeId, Traffic> m_traffic;
};

}  // namespace qs::views
