#include "app/views/history/txn_log/log_grid_text.h"

#include <algorithm>

#include "app/model/state/cluster_state.h"
#include "app/model/store/text.h"
#include "app/model/store/txn_text.h"

namespace qs::app {

QString LogGridText::title(trace::TxnRef txn) const {
    const tree::Txn& content = *m_records.tables().txn(txn);
    return tr("%1: %2").arg(toQString(content.zxid), TxnText::describe(content.body));
}

/// Formats the time from the proposal of `txn` to record `seq`. Uses the time since the start of the run if the trace
/// has no earlier proposal.
QString LogGridText::timeSinceProposal(std::uint64_t seq, trace::TxnRef txn) const {
    const VirtualTime at = m_records.at(seq).at;
    if (seq == m_records.checkpoint().lastSeq) return tr("before %1").arg(toQString(m_records.checkpoint().time));
    const std::uint64_t proposed = m_records.proposalSeqOf(txn);
    if (proposed == 0 || proposed > seq) return tr("at %1").arg(toQString(at));
    const double ms = static_cast<double>((at - m_records.at(proposed).at).us) / 1000.0;
    return tr("+%1 ms").arg(QString::number(ms, 'f', ms < 10 ? 1 : 0));
}

QString LogGridText::removalReason(std::uint64_t seq) const {
    const trace::Record& r = m_records.at(seq);
    if (const auto* e = trace::as<trace::Persisted>(r)) {
        return e->what == trace::PersistedKind::Truncation ? tr("truncated (not in the leader's history)")
                                                           : tr("discarded when a snapshot was installed");
    }
    if (trace::as<trace::DiskLost>(r)) return tr("lost in a disk failure");
    return tr("lost in a crash before it was synced");
}

QList<LogGridText::HistoryLine> LogGridText::history(std::uint64_t seq, std::size_t row, trace::TxnRef txn) const {
    const EntryHistory seqs = m_logIndex.entryHistory(seq, row, txn);
    QList<HistoryLine> lines;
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
    std::stable_sort(lines.begin(), lines.end(),
                     [](const HistoryLine& a, const HistoryLine& b) { return a.seq < b.seq; });
    return lines;
}

QString LogGridText::toolTip(std::uint64_t seq, std::size_t row, trace::TxnRef txn) const {
    const auto node = m_logIndex.replicas()[row].value;
    QStringList lines{title(txn)};
    if (opensSession(txn, m_records.tables()))
        lines << tr("A client opened a session. This is logged as a transaction but does not change any znode.");
    const QList<HistoryLine> events = history(seq, row, txn);
    const bool here = std::any_of(events.begin(), events.end(), [&](const HistoryLine& line) {
        return line.seq != m_logIndex.commitRecordSeqOf(txn, seq);
    });
    lines << (here ? tr("On node %1:").arg(node) : tr("Node %1 does not have this transaction.").arg(node));
    for (const HistoryLine& line : events)
        lines << line.text;
    return lines.join(QLatin1Char('\n'));
}

}  // namespace qs::app
