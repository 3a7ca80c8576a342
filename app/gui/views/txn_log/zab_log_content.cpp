#include "app/gui/views/txn_log/zab_log_content.h"

#include <algorithm>

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/state/cluster_state.h"
#include "app/model/store/txn_text.h"

namespace qs::views {

std::optional<std::size_t> ZabLogContent::columnOf(std::uint64_t key) const {
    return m_logIndex.columnOf({static_cast<std::uint32_t>(key)});
}

std::uint64_t ZabLogContent::subjectOf(const model::Caption& caption) const {
    const auto* sync = trace::as<trace::SyncChosen>(caption.record);
    if (!sync) return keyOf(caption.record);
    if (sync->mode == trace::SyncMode::Diff && sync->replayed == 0) return 0;

    for (std::size_t end = shownColumnCount(); end > 0; --end) {
        const Zxid zxid = m_index.tables().zxid(txnAt(end - 1));
        if (zxid == sync->zxid) return keyOf(end - 1);
        if (zxid < sync->zxid) break;
    }
    return 0;
}

std::vector<LogFrame::Heading> ZabLogContent::epochHeadings(std::size_t first, std::size_t last) const {
    const auto epochAt = [this](std::size_t column) { return m_index.tables().zxid(txnAt(column)).epoch().value; };
    std::vector<LogFrame::Heading> out;
    for (std::size_t begin = first, end = first; begin < last; begin = end) {
        const std::uint32_t epoch = epochAt(begin);
        while (end < last && epochAt(end) == epoch)
            ++end;
        if (m_logIndex.isKnownAt(txnAt(begin), shownSeq()))
            out.push_back({begin, end, tr("Epoch %1").arg(epoch), QString::number(epoch)});
    }
    return out;
}

LogFrame ZabLogContent::frame(std::size_t first, std::size_t last, bool hasText) const {
    const trace::Tables& tables = m_index.tables();
    const LogSnapshot snapshot(m_index, m_logIndex);
    std::vector<LogFrame::Cell> cells(last - first);
    for (std::size_t column = first; hasText && column < last; ++column) {
        const tree::Txn& txn = *tables.txn(txnAt(column));
        cells[column - first] = {{}, toQString(txn.zxid), model::TxnText::summarize(txn.body)};
    }

    LogFrame out{
        .headings = epochHeadings(first, std::min(last, shownColumnCount())), .rows = {}, .arePositionsInCells = true};
    for (std::size_t row = 0; row < replicas().size(); ++row) {
        for (std::size_t column = first; column < last; ++column)
            cells[column - first].state = snapshot.cellState(row, txnAt(column));

        LogFrame::Row& shown = out.rows.emplace_back(LogFrame::Row{cells});
        if (shownColumnCount() > 0) shown.status = snapshot.statusText(row);

        const trace::TxnRef lastLogged = snapshot.node(row).lastLoggedTxn;
        if (const auto end = m_logIndex.columnOf(lastLogged); end && *end < first)
            shown.endNote = tr("\u2190 Log ends at %1").arg(toQString(tables.zxid(lastLogged)));
    }
    return out;
}

/// Formats the time from the proposal of `txn` to record `seq`. Uses the time since the start of the run if the trace
/// has no earlier proposal.
QString ZabLogContent::timeSinceProposal(std::uint64_t seq, trace::TxnRef txn) const {
    const VirtualTime at = m_records.at(seq).at;
    if (seq == m_records.checkpoint().lastSeq) return tr("before %1").arg(toQString(m_records.checkpoint().time));
    const std::uint64_t proposed = m_records.proposalSeqOf(txn);
    if (proposed == 0 || proposed > seq) return tr("at %1").arg(toQString(at));
    return u'+' + durationText(at - m_records.at(proposed).at);
}

QString ZabLogContent::removalReason(std::uint64_t seq) const {
    const trace::Record& r = m_records.at(seq);
    if (const auto* e = trace::as<trace::Persisted>(r)) {
        return e->what == trace::PersistedKind::Truncation ? tr("truncated (not in the leader's history)")
                                                           : tr("discarded when a snapshot was installed");
    }
    if (trace::as<trace::DiskLost>(r)) return tr("lost in a disk failure");
    return tr("lost in a crash before it was synced");
}

/// Each line includes the time since the proposal, as in "synced to disk +12 ms".
QList<LogHistoryLine> ZabLogContent::history(const EntryHistory& seqs, trace::TxnRef txn) const {
    QList<LogHistoryLine> lines;
    const auto add = [&](std::uint64_t recordSeq, const QString& what) {
        if (recordSeq != 0) lines.append({tr("%1 %2").arg(what, timeSinceProposal(recordSeq, txn)), recordSeq});
    };
    add(seqs.loggedSeq, tr("appended to the log"));
    const auto* durable = seqs.durableSeq == 0 ? nullptr : trace::as<trace::Persisted>(m_records.at(seqs.durableSeq));
    const bool snapshot = durable && durable->what == trace::PersistedKind::Snapshot;
    add(seqs.durableSeq, snapshot ? tr("persisted in a snapshot") : tr("synced to disk"));
    add(seqs.ackedSeq, tr("ACK received by the leader"));
    add(seqs.committedSeq, tr("committed by the leader"));
    add(seqs.appliedSeq, tr("applied to the data tree"));
    if (seqs.removedSeq != 0) add(seqs.removedSeq, removalReason(seqs.removedSeq));
    std::ranges::stable_sort(lines, {}, &LogHistoryLine::seq);
    return lines;
}

LogCellDetails ZabLogContent::details(GridCell cell) const {
    const trace::TxnRef txn = txnAt(cell.column);
    const tree::Txn& content = *m_records.tables().txn(txn);
    const EntryHistory seqs = m_logIndex.entryHistory(shownSeq(), cell.row, txn);
    const auto node = replicas()[cell.row].value;
    QStringList lines{tr("%1: %2").arg(toQString(content.zxid), model::TxnText::describe(content.body))};
    if (model::opensSession(txn, m_records.tables()))
        lines << tr("A client opened a session. This is logged as a transaction but does not change any znode.");
    const QList<LogHistoryLine> events = history(seqs, txn);
    const bool here =
        std::ranges::any_of(events, [&](const LogHistoryLine& line) { return line.seq != seqs.committedSeq; });
    if (here) {
        lines << tr("On node %1:").arg(node);
    } else if (m_logIndex.entryStatus(m_logIndex.stateAt(shownSeq()), cell.row, txn).stage == EntryStage::Applied) {
        lines << tr("Node %1 received this transaction during a gap in the recording.").arg(node);
    } else {
        lines << tr("Node %1 does not have this transaction.").arg(node);
    }
    for (const LogHistoryLine& line : events)
        lines << line.text;
    // The commit record is ignored, because it is not specific to one replica.
    const std::uint64_t own =
        std::max({seqs.loggedSeq, seqs.durableSeq, seqs.ackedSeq, seqs.appliedSeq, seqs.removedSeq});
    return {lines.first(), lines.join(u'\n'), events,
            seqs.appliedSeq > seqs.removedSeq || seqs.removedSeq == 0 ? own : seqs.removedSeq};
}

}  // namespace qs::views
