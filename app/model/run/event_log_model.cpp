#include "app/model/run/event_log_model.h"

#include <QFont>
#include <algorithm>

#include "app/common/strings/to_qstring.h"
#include "app/model/state/interval_index.h"
#include "app/model/store/time_slice.h"
#include "app/model/text/paxos_text.h"
#include "app/model/text/record_text.h"
#include "engine/base/phrases.h"
#include "engine/trace/text/transcript.h"

namespace qs::model {

namespace {

/// Returns the name of the record's event in the trace format, such as "Committed".
QString typeText(const trace::Record& record) {
    return toQString(trace::eventName(record.event));
}

/// Returns the identifier of the transaction that the record is about, or an empty string if there is none.
QString txnIdOf(const trace::Record& record, TxnNotation notation) {
    const Zxid zxid = std::visit(
        [](const auto& event) {
            if constexpr (requires { event.zxid(); })
                return event.zxid();
            else if constexpr (requires { event.zxid.counter(); })
                return event.zxid;
            else
                return Zxid{};
        },
        record.event);
    return zxid == Zxid{} ? QString() : txnIdText(zxid, notation);
}

}  // namespace

EventLogModel::EventLogModel(const RecordStore& records) : m_records(records) {
    m_readTimer.setSingleShot(true);
    connect(&m_readTimer, &QTimer::timeout, this, &EventLogModel::readNewRecords);
}

bool EventLogModel::passesFilter(const trace::Record& record) const {
    const bool movesFault = trace::asFault(record, FaultKind::ClientLink) && isCausedByRename(record, m_records);
    if (!m_showAll && (movesFault || !trace::isShownByDefault(record))) return false;

    if (m_filter.isEmpty()) return true;
    return typeText(record).contains(m_filter, Qt::CaseInsensitive) || txnIdOf(record, m_notation) == m_filter ||
           RecordText::describeLine(record, m_records.tables(), m_clients).contains(m_filter, Qt::CaseInsensitive);
}

/// Collapses `record` into the row of record `firstSeq`. If there is no such row yet, starts one and returns false.
bool EventLogModel::collapseInto(std::uint64_t& firstSeq, const trace::Record& record) {
    if (firstSeq == 0) {
        firstSeq = record.seq;
        return false;
    }

    ++m_collapsedCounts[firstSeq];
    const int row = rowOf(firstSeq);
    if (row >= 0) emit dataChanged(index(row, Description), index(row, Description));
    return true;
}

/// Collapses the record into an earlier row if possible, and returns whether it did. This applies to links cut or
/// healed by the same command, and to connection attempts that fail at the same node for the same reason. Once a
/// session opens at that node, further failures start a new row.
bool EventLogModel::collapseIfRepeated(const trace::Record& record) {
    if (trace::as<trace::SessionOpened>(record)) {
        std::erase_if(m_firstFailedConnectSeqs, [&](const auto& each) { return each.first.first == record.node; });
        return false;
    }

    if (m_showAll || !m_filter.isEmpty()) return false;
    const auto* link = trace::asFault(record, FaultKind::Cut);
    if (link && record.cause != 0) return collapseInto(m_firstLinkSeqs[{record.cause, link->on}], record);

    const auto* ended = trace::as<trace::ClientDisconnected>(record);
    if (!ended) return false;

    const bool isExpired = m_records.tables().translatableText(ended->reason).phrase == Phrase::SessionExpired;
    const bool isFailedAttempt = !ended->session || isExpired;
    return isFailedAttempt && collapseInto(m_firstFailedConnectSeqs[{record.node, ended->reason.index}], record);
}

void EventLogModel::readNewRecords() {
    const TimeSlice slice;
    readWhile([&] { return !slice.hasExpired(); });
}

void EventLogModel::readUpTo(quint64 seq) {
    readWhile([&] { return m_lastReadSeq < seq; });
}

template <class Predicate>
void EventLogModel::readWhile(Predicate shouldContinue) {
    std::vector<std::uint64_t> newSeqs;
    while (m_lastReadSeq < m_records.lastSeq() && shouldContinue()) {
        const trace::Record& record = m_records.at(++m_lastReadSeq);
        if (!collapseIfRepeated(record) && passesFilter(record)) newSeqs.push_back(m_lastReadSeq);
    }
    if (m_lastReadSeq < m_records.lastSeq()) m_readTimer.start();
    if (newSeqs.empty()) return;

    const int firstRow = static_cast<int>(m_listedSeqs.size());
    beginInsertRows({}, firstRow, firstRow + static_cast<int>(newSeqs.size()) - 1);
    m_listedSeqs.append_range(newSeqs);
    endInsertRows();
}

void EventLogModel::rebuild() {
    beginResetModel();
    m_listedSeqs.clear();
    m_lastReadSeq = m_records.firstSeq() - 1;
    m_firstFailedConnectSeqs.clear();
    m_firstLinkSeqs.clear();
    m_collapsedCounts.clear();
    endResetModel();
    readNewRecords();
}

void EventLogModel::setShowAllRecords(bool all) {
    if (all == m_showAll) return;
    m_showAll = all;
    rebuild();
}

void EventLogModel::setFilter(const QString& text) {
    if (text == m_filter) return;
    m_filter = text;
    rebuild();
}

int EventLogModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_listedSeqs.size());
}

int EventLogModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant EventLogModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= rowCount()) return {};

    const trace::Record& record = m_records.at(m_listedSeqs[static_cast<std::size_t>(index.row())]);
    if (role == SeqRole) return QVariant::fromValue<quint64>(record.seq);
    if (role == Qt::TextAlignmentRole && index.column() == Time) return int(Qt::AlignRight | Qt::AlignVCenter);

    const bool isInferred = m_coverage.evidenceFor(record.event) == trace::Evidence::Inferred;
    if (role == Qt::FontRole && isInferred) {
        QFont italic;
        italic.setItalic(true);
        return italic;
    }

    if (role != Qt::DisplayRole && role != Qt::ToolTipRole) return {};
    if (index.column() == Time) return toQString(record.at);
    if (index.column() == Node) return record.node ? nodeDisplayName(record.node, m_records.tables()) : QString();
    if (index.column() == Type) return typeText(record);
    if (index.column() == TxnId) return txnIdOf(record, m_notation);

    QString text = RecordText::describe(record, m_records.tables(), m_clients);
    if (isInferred) text = tr("%1 (inferred)").arg(text);
    const auto more = m_collapsedCounts.find(record.seq);
    return more == m_collapsedCounts.end() ? text : tr("%1 (and %n more)", nullptr, more->second).arg(text);
}

QVariant EventLogModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal) return {};
    if (role == Qt::TextAlignmentRole && section == Time) return int(Qt::AlignRight | Qt::AlignVCenter);
    if (role != Qt::DisplayRole) return {};
    return QStringList{tr("Time"), tr("Node"), tr("Type"), txnIdTitle(m_notation), tr("Detail")}.value(section);
}

int EventLogModel::rowOf(quint64 seq) const {
    const auto it = std::ranges::lower_bound(m_listedSeqs, seq);
    return it == m_listedSeqs.end() ? -1 : static_cast<int>(it - m_listedSeqs.begin());
}

}  // namespace qs::model

#include "moc_event_log_model.cpp"
