#include "app/gui/views/txn_log/log_snapshot.h"

#include "app/common/strings/to_qstring.h"
#include "app/gui/views/common/message_style.h"
#include "app/model/text/protocol_presenter.h"
#include "engine/base/containers.h"

namespace qs::views {

LogSnapshot::LogSnapshot(const model::TraceIndex& index, const TxnLogIndex& logIndex)
    : m_index(index), m_logIndex(logIndex), m_cursor(logIndex.stateAt(index.shownState().seq())) {
    using enum MessageKind;
    for (const auto& [sent, flight] : index.inFlightMessages()) {
        const trace::MessageSent& message = flight.message;
        const MessageKind kind = message.kind;
        const NodeId follower = kind == Ack ? flight.from : message.to;
        const model::NodeState& replica = index.node(follower);
        if (!replica.isAlive) continue;
        if ((kind == Proposal || kind == Inform) && !flight.isBlocked) m_inFlight.emplace(follower, message.txn());
        Traffic& traffic = m_traffic[follower];
        const bool isAwaited = replica.leader == flight.from && !replica.isServing;
        if (!traffic.synchronization && isAwaited && (kind == Diff || kind == Trunc || kind == Snap))
            traffic.synchronization = &flight;
        // A message may stay blocked after the follower has left that leader or caught up by other means.
        const bool isObsolete = replica.leader != (kind == Ack ? message.to : flight.from) ||
                                (kind != Ack && message.zxid() <= index.tables().zxid(replica.lastCommittedTxn));
        const bool isBroadcast = kind == Proposal || kind == Inform || kind == Ack || kind == Commit;
        if (isBroadcast && !isObsolete && !traffic.broadcast) traffic.broadcast = &flight;
    }
}

QString LogSnapshot::stateName(CellState state) {
    switch (state) {
        case CellState::Absent:
        case CellState::Gap:
            break;
        case CellState::InFlight:
            return tr("In flight");
        case CellState::Unsynced:
            return tr("Awaiting fsync");
        case CellState::Logged:
            return tr("Logged");
        case CellState::Committed:
            return tr("Committed");
        case CellState::Overwritten:
            return tr("Overwritten");
        case CellState::Truncated:
            return tr("Truncated");
    }
    return {};
}

CellState LogSnapshot::cellState(std::size_t row, trace::TxnRef txn) const {
    // The index reads records in time slices, so it may not know the newest transactions yet.
    if (!m_logIndex.columnOf(txn)) return CellState::Absent;
    const model::NodeState& replica = node(row);
    const EntryStatus status = m_logIndex.entryStatus(m_cursor, row, txn);
    if (status.stage == EntryStage::Absent || status.stage == EntryStage::Removed) {
        if (m_inFlight.contains({replica.id, txn})) return CellState::InFlight;
        // An entry that a crash or a disk failure destroyed is simply absent.
        const std::uint64_t removal =
            status.stage == EntryStage::Removed ? m_logIndex.entryHistory(m_cursor.seq, row, txn).removedSeq : 0;
        return removal != 0 && trace::as<trace::Persisted>(m_index.records().at(removal)) ? CellState::Truncated
                                                                                          : CellState::Absent;
    }
    if (m_index.tables().zxid(txn) <= m_index.tables().zxid(model::knownCommitPoint(replica, m_index.tables())))
        return CellState::Committed;
    return status.isDurable ? CellState::Logged : CellState::Unsynced;
}

QString LogSnapshot::statusText(std::size_t row) const {
    const model::NodeState& replica = node(row);
    const auto describe = [](const model::InFlightMessage& flight) {
        return (flight.isBlocked ? tr("%1 is blocked") : tr("%1 in flight")).arg(messageLabel(flight.message));
    };
    const Traffic traffic = valueOr(m_traffic, replica.id);
    if (traffic.synchronization) return describe(*traffic.synchronization);
    const QString last = toQString(m_index.tables().zxid(replica.lastLoggedTxn));
    const CellState tail = cellState(row, replica.lastLoggedTxn);
    if (replica.isAlive && tail == CellState::Unsynced) return tr("Syncing %1 to disk").arg(last);
    if (traffic.broadcast) return describe(*traffic.broadcast);
    if (m_index.shownState().uncommittedProposalCount(replica.id) > 0) return tr("Waiting for a quorum of ACKs");
    // If the transaction was proposed before the trace began, it is unknown whether it was committed.
    const bool isUncommitted = tail == CellState::Logged &&
                               m_index.records().proposalSeqOf(replica.lastLoggedTxn) != 0 &&
                               m_logIndex.commitRecordSeqOf(replica.lastLoggedTxn, m_cursor.seq) == 0;
    return isUncommitted ? tr("%1 is not committed").arg(last) : QString();
}

}  // namespace qs::views
