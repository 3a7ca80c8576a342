#include "app/model/run/event_log_model.h"

#include <algorithm>

#include "app/model/state/interval_index.h"
#include "app/model/store/slice.h"
#include "app/model/text/record_text.h"
#include "engine/trace/text/transcript.h"

namespace qs::app {

EventLogModel::EventLogModel(const RecordStore& records, QObject* parent)
    : QAbstractTableModel(parent), m_records(records) {
    m_more.setSingleShot(true);
    connect(&m_more, &QTimer::timeout, this, &EventLogModel::follow);
}

bool EventLogModel::passes(const trace::Record& record) const {
    const bool movesFault = trace::as<trace::ClientLinkChanged>(record) && isOfRenaming(record, m_records);
    if (!m_showAll && (movesFault || !trace::isNotable(record))) return false;
    if (m_filter.isEmpty()) return true;
    return RecordText::line(record, m_records.tables(), m_clients).contains(m_filter, Qt::CaseInsensitive);
}

/// Lets the row of the record `first` stand for another one, too. False: there is no such row yet, and the record
/// begins it.
bool EventLogModel::joins(std::uint32_t& first, const trace::Record& record) {
    if (first == 0) {
        first = static_cast<std::uint32_t>(record.seq);
        return false;
    }
    ++m_standsFor[first];
    const int row = rowOf(first);
    if (row >= 0) emit dataChanged(index(row, What), index(row, What));
    return true;
}

/// Whether the record is told by the row of an earlier one. Such is one more link that the same command cuts or heals.
/// Such is one more end of a client connection that got no session, for the same reason at the same node; a session
/// that opens at the node begins a new row.
bool EventLogModel::repeats(const trace::Record& record) {
    if (trace::as<trace::SessionOpened>(record)) {
        std::erase_if(m_vain, [&](const auto& each) { return each.first.first == record.node; });
        return false;
    }
    if (m_showAll || !m_filter.isEmpty()) return false;
    const auto* link = trace::as<trace::LinkChanged>(record);
    if (link && record.cause != 0) return joins(m_links[{record.cause, link->state}], record);
    const auto* ended = trace::as<trace::ClientDisconnected>(record);
    return ended && !ended->session && joins(m_vain[{record.node, ended->reason.index}], record);
}

void EventLogModel::follow() {
    const Slice slice;
    readWhile([&] { return !slice.isOver(); });
}

void EventLogModel::readTo(quint64 seq) {
    readWhile([&] { return m_read < seq; });
}

template <class GoesOn>
void EventLogModel::readWhile(GoesOn goesOn) {
    std::vector<std::uint32_t> fresh;
    while (m_read < m_records.size() && goesOn()) {
        const trace::Record& record = m_records.at(++m_read);
        if (!repeats(record) && passes(record)) fresh.push_back(static_cast<std::uint32_t>(m_read));
    }
    if (m_read < m_records.size()) m_more.start();
    if (fresh.empty()) return;
    const int first = static_cast<int>(m_rows.size());
    beginInsertRows({}, first, first + static_cast<int>(fresh.size()) - 1);
    m_rows.insert(m_rows.end(), fresh.begin(), fresh.end());
    endInsertRows();
}

void EventLogModel::rebuild() {
    beginResetModel();
    m_rows.clear();
    m_read = 0;
    m_vain.clear();
    m_links.clear();
    m_standsFor.clear();
    endResetModel();
    follow();
}

void EventLogModel::setShowAll(bool all) {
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
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

int EventLogModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant EventLogModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= rowCount()) return {};
    const trace::Record& r = m_records.at(m_rows[static_cast<std::size_t>(index.row())]);
    if (role == SeqRole) return QVariant::fromValue<quint64>(r.seq);
    if (role == Qt::TextAlignmentRole && index.column() == Time) return int(Qt::AlignRight | Qt::AlignVCenter);
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole) return {};
    if (index.column() == Time) return QString::fromStdString(toString(r.at));
    const QString event = RecordText::describe(r, m_records.tables(), m_clients);
    const QString text = r.node ? tr("node %1: %2").arg(r.node.value).arg(event) : event;
    const auto more = m_standsFor.find(static_cast<std::uint32_t>(r.seq));
    return more == m_standsFor.end() ? text : tr("%1 (and %n more)", nullptr, more->second).arg(text);
}

QVariant EventLogModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal) return {};
    if (role == Qt::TextAlignmentRole && section == Time) return int(Qt::AlignRight | Qt::AlignVCenter);
    if (role != Qt::DisplayRole) return {};
    if (section == Time) return tr("Time");
    return section == What ? tr("Event") : QVariant();
}

int EventLogModel::rowOf(quint64 seq) const {
    const auto it = std::lower_bound(m_rows.begin(), m_rows.end(), seq);
    return it == m_rows.end() ? -1 : static_cast<int>(it - m_rows.begin());
}

}  // namespace qs::app

#include "moc_event_log_model.cpp"
