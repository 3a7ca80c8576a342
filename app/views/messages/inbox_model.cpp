#include "app/views/messages/inbox_model.h"

#include <algorithm>

#include "app/model/text/paxos_words.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

bool isHeartbeat(const InboxItem& item) {
    return !item.isTimer() && trace::isHeartbeat(item.message.kind);
}

/// Order of rows: messages by their sending, then heartbeats by their sender, then timers by their kind.
auto placeOf(const InboxItem& item) {
    const int part = item.isTimer() ? 2 : isHeartbeat(item) ? 1 : 0;
    return std::tuple{part, part == 1 ? item.from.value : item.sent, item.timer};
}

// The internal id of an index is 0 for a node's row. For the rows below it, the lowest byte is the position of the
// node, counted from 1; the rows below a heartbeat have its sender in the second byte.
constexpr quintptr SenderShift = 8;
constexpr quintptr GroupMask = 0xff;

quintptr senderIn(quintptr id) {
    return id >> SenderShift;
}

}  // namespace

InboxModel::InboxModel(const TraceIndex& index, const ViewState& view, QObject* parent)
    : QAbstractItemModel(parent), m_index(index), m_view(view) {
    for (const auto& [id, node] : index.nodes())
        m_groups.push_back({id, folded(inboxOf(index, id, view))});
}

std::vector<InboxModel::Row> InboxModel::folded(const std::vector<InboxItem>& items) {
    std::vector<Row> out;
    for (const InboxItem& item : items) {
        const auto first = std::ranges::find_if(
            out, [&](const Row& row) { return isHeartbeat(item) && placeOf(row.item) == placeOf(item); });
        if (first == out.end()) {
            out.push_back({item, {}});
        } else {
            first->more.push_back(item);
        }
    }
    std::ranges::stable_sort(out, {}, [](const Row& row) { return placeOf(row.item); });
    return out;
}

void InboxModel::refresh() {
    for (int i = 0; i < static_cast<int>(m_groups.size()); ++i)
        bringUpToDate(i, folded(inboxOf(m_index, m_groups[static_cast<std::size_t>(i)].node, m_view)));
    if (m_groups.empty()) return;
    emit dataChanged(index(0, 0), index(static_cast<int>(m_groups.size()) - 1, ColumnCount - 1));
}

/// Replaces the rows below `parent` by `now`. Both lists are in the order of `place`, so one pass finds the rows to
/// remove and to insert. `update` takes an old row, its new content and its number.
template <class T, class Place, class Update>
void InboxModel::replaceRows(const QModelIndex& parent, std::vector<T>& rows, std::vector<T> now, Place place,
                             Update update) {
    const auto count = [&rows] { return static_cast<int>(rows.size()); };
    const auto remove = [&](int from, int to) {
        if (from == to) return;
        beginRemoveRows(parent, from, to - 1);
        rows.erase(rows.begin() + from, rows.begin() + to);
        endRemoveRows();
    };
    int row = 0;
    for (T& next : now) {
        int gone = row;
        while (gone < count() && place(rows[static_cast<std::size_t>(gone)]) < place(next))
            ++gone;
        remove(row, gone);
        if (row < count() && place(rows[static_cast<std::size_t>(row)]) == place(next)) {
            update(rows[static_cast<std::size_t>(row)], std::move(next), row);
        } else {
            beginInsertRows(parent, row, row);
            rows.insert(rows.begin() + row, std::move(next));
            endInsertRows();
        }
        ++row;
    }
    remove(row, count());
    if (row > 0) emit dataChanged(index(0, 0, parent), index(row - 1, ColumnCount - 1, parent));
}

void InboxModel::bringUpToDate(int group, std::vector<Row> now) {
    const QModelIndex parent = index(group, 0);
    const auto sent = [](const InboxItem& item) { return item.sent; };
    replaceRows(
        parent, m_groups[static_cast<std::size_t>(group)].rows, std::move(now),
        [](const Row& row) { return placeOf(row.item); },
        [&](Row& old, Row&& next, int at) {
            old.item = next.item;
            replaceRows(index(at, 0, parent), old.more, std::move(next.more), sent,
                        [](InboxItem& item, InboxItem&& newer, int) { item = newer; });
        });
}

const InboxModel::Row* InboxModel::rowAt(const QModelIndex& index) const {
    if (!index.isValid() || index.internalId() == 0) return nullptr;
    const auto& rows = m_groups[(index.internalId() & GroupMask) - 1].rows;
    const quintptr sender = senderIn(index.internalId());
    if (sender == 0) return &rows[static_cast<std::size_t>(index.row())];
    const auto fold = std::ranges::find_if(
        rows, [&](const Row& row) { return isHeartbeat(row.item) && row.item.from.value == sender; });
    return fold == rows.end() ? nullptr : &*fold;
}

const InboxItem* InboxModel::itemAt(const QModelIndex& index) const {
    const Row* row = rowAt(index);
    if (!row) return nullptr;
    return senderIn(index.internalId()) == 0 ? &row->item : &row->more[static_cast<std::size_t>(index.row())];
}

NodeId InboxModel::nodeAt(const QModelIndex& index) const {
    if (!index.isValid()) return {};
    const quintptr id = index.internalId();
    return m_groups[id == 0 ? static_cast<std::size_t>(index.row()) : (id & GroupMask) - 1].node;
}

QModelIndex InboxModel::index(int row, int column, const QModelIndex& parent) const {
    if (!hasIndex(row, column, parent)) return {};
    if (!parent.isValid()) return createIndex(row, column, quintptr{0});
    if (parent.internalId() == 0) return createIndex(row, column, static_cast<quintptr>(parent.row()) + 1);
    return createIndex(row, column, parent.internalId() | quintptr{itemAt(parent)->from.value} << SenderShift);
}

QModelIndex InboxModel::parent(const QModelIndex& index) const {
    if (!index.isValid() || index.internalId() == 0) return {};
    const quintptr group = index.internalId() & GroupMask;
    if (senderIn(index.internalId()) == 0) return createIndex(static_cast<int>(group) - 1, 0, quintptr{0});
    const Row* fold = rowAt(index);
    return fold ? createIndex(static_cast<int>(fold - m_groups[group - 1].rows.data()), 0, group) : QModelIndex();
}

int InboxModel::rowCount(const QModelIndex& parent) const {
    if (!parent.isValid()) return static_cast<int>(m_groups.size());
    if (parent.column() != 0 || senderIn(parent.internalId()) != 0) return 0;
    if (parent.internalId() == 0) return static_cast<int>(m_groups[static_cast<std::size_t>(parent.row())].rows.size());
    return static_cast<int>(rowAt(parent)->more.size());
}

int InboxModel::columnCount(const QModelIndex&) const {
    return ColumnCount;
}

QString InboxModel::groupWords(const Group& group) const {
    const QString node = nameOf(group.node, m_index.tables());
    if (!m_index.node(group.node).alive) return tr("Node %1: crashed").arg(node);
    int timers = 0;
    int messages = 0;
    for (const Row& row : group.rows) {
        if (row.item.isTimer()) {
            ++timers;
        } else {
            messages += 1 + static_cast<int>(row.more.size());
        }
    }
    //: %1: "3 messages", %2: "2 timers", %3: a number
    return tr("Node %3: %1, %2").arg(tr("%n message(s)", nullptr, messages), tr("%n timer(s)", nullptr, timers), node);
}

QVariant InboxModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || (role != Qt::DisplayRole && role != Qt::ToolTipRole)) return {};
    const InboxItem* item = itemAt(index);
    if (!item) {
        return index.column() == What ? groupWords(m_groups[static_cast<std::size_t>(index.row())]) : QString();
    }
    switch (index.column()) {
        case What: {
            const int alike = rowCount(index.siblingAtColumn(0)) + 1;
            return alike == 1
                       ? inboxWords(*item, m_index)
                       : tr("%1, %2 times", "a heartbeat").arg(inboxWords(*item, m_index), QString::number(alike));
        }
        case From:
            return item->isTimer() ? QString() : nameOf(item->from, m_index.tables());
        default:
            return inboxState(*item, m_index.now());
    }
}

QVariant InboxModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) return {};
    switch (section) {
        case What:
            return tr("Waits at");
        case From:
            return tr("From");
        default:
            return tr("State");
    }
}

}  // namespace qs::app

#include "moc_inbox_model.cpp"
