#include "app/views/messages/inbox_model.h"

#include <algorithm>

#include "app/model/store/text.h"
#include "app/model/store/txn_text.h"
#include "app/model/text/paxos_text.h"
#include "app/model/text/protocol_presenter.h"
#include "app/views/common/message_style.h"

namespace qs::views {

InboxModel::InboxModel(const model::TraceIndex& index, const model::ViewState& view, Grouping grouping)
    : m_index(index), m_view(view), m_grouping(grouping) {
    refresh();
}

InboxModel::Rows InboxModel::currentRows() const {
    const auto keyOf = [](const auto& row) { return row->key; };
    // Returns the child row with the given key, inserting one for the item if necessary.
    const auto child = [&](Row& parent, const Key& key, const InboxItem& item) -> Row& {
        auto row = std::ranges::lower_bound(parent.children, key, {}, keyOf);
        if (row == parent.children.end() || (*row)->key != key)
            row = parent.children.insert(row, std::make_unique<Row>(Row{key, item, &parent}));
        return **row;
    };
    const bool byNode = m_grouping == Grouping::ByNode;
    Row root;
    for (const auto& [id, node] : m_index.nodes()) {
        InboxItem heading;
        heading.node = id;
        Row& group = byNode ? child(root, {Kind::Node, 0, id, {}}, heading) : root;
        for (const InboxItem& item : inboxOf(m_index, id, m_view)) {
            const Key key{item.isTimer() ? Kind::Timer : Kind::Message, item.sentSeq, id, item.timerKind};
            const bool folds = byNode && !item.isTimer() && trace::isHeartbeat(item.message.kind);
            Row& row = child(group, folds ? Key{Kind::Heartbeats, item.sender.value, id, {}} : key, item);
            if (row.item.sentSeq != item.sentSeq) child(row, key, item);
        }
    }
    return std::move(root.children);
}

/// Replaces the children of `parent` with `current`, and reports only the rows that were removed or inserted.
void InboxModel::merge(Row& parent, const QModelIndex& parentIndex, Rows current) {
    Rows& rows = parent.children;
    const auto isGone = [&](int row) {
        return !std::ranges::binary_search(current, rows.begin()[row]->key, {}, [](auto& each) { return each->key; });
    };
    for (int last = static_cast<int>(rows.size()) - 1; last >= 0; --last) {
        if (!isGone(last)) continue;
        int first = last;
        while (first > 0 && isGone(first - 1))
            --first;
        beginRemoveRows(parentIndex, first, last);
        rows.erase(rows.begin() + first, rows.begin() + last + 1);
        endRemoveRows();
        last = first;
    }
    int row = 0;
    for (std::unique_ptr<Row>& next : current) {
        const auto position = rows.begin() + row;
        if (position != rows.end() && (*position)->key == next->key) {
            (*position)->item = next->item;
            merge(**position, index(row, 0, parentIndex), std::move(next->children));
        } else {
            next->parent = &parent;
            beginInsertRows(parentIndex, row, row);
            rows.insert(position, std::move(next));
            endInsertRows();
        }
        ++row;
    }
    if (row > 0) emit dataChanged(index(0, 0, parentIndex), index(row - 1, columnCount() - 1, parentIndex));
}

const InboxModel::Row& InboxModel::rowAt(const QModelIndex& index) const {
    return index.isValid() ? *static_cast<const Row*>(index.constInternalPointer()) : m_root;
}

const InboxItem* InboxModel::itemAt(const QModelIndex& index) const {
    const Row& row = rowAt(index);
    return std::get<Kind>(row.key) == Kind::Node ? nullptr : &row.item;
}

QModelIndex InboxModel::indexOf(std::uint64_t sent, const QModelIndex& parent) const {
    for (int row = 0; sent != 0 && row < rowCount(parent); ++row) {
        const QModelIndex child = index(row, 0, parent);
        const QModelIndex found = rowAt(child).item.sentSeq == sent ? child : indexOf(sent, child);
        if (found.isValid()) return found;
    }
    return {};
}

int InboxModel::messageCount(const QModelIndex& parent) const {
    int count = 0;
    for (int row = 0; row < rowCount(parent); ++row) {
        const QModelIndex child = index(row, 0, parent);
        count += (rowAt(child).item.sentSeq != 0 ? 1 : 0) + messageCount(child);
    }
    return count;
}

QModelIndex InboxModel::index(int row, int column, const QModelIndex& parent) const {
    if (!hasIndex(row, column, parent)) return {};
    return createIndex(row, column, rowAt(parent).children.begin()[row].get());
}

QModelIndex InboxModel::parent(const QModelIndex& index) const {
    const Row* parent = rowAt(index).parent;
    if (!parent || parent == &m_root) return {};
    const Rows& siblings = parent->parent->children;
    const auto row = std::ranges::lower_bound(siblings, parent->key, {}, [](auto& each) { return each->key; });
    return createIndex(static_cast<int>(row - siblings.begin()), 0, parent);
}

int InboxModel::rowCount(const QModelIndex& parent) const {
    return parent.column() > 0 ? 0 : static_cast<int>(rowAt(parent).children.size());
}

QString InboxModel::nodeSummary(const QModelIndex& index) const {
    const QString node = model::nodeDisplayName(nodeAt(index), m_index.tables());
    if (!m_index.node(nodeAt(index)).isAlive) return tr("Node %1: down").arg(node);
    const int messages = messageCount(index);
    const auto timers =
        static_cast<int>(std::ranges::count_if(rowAt(index).children, [](auto& row) { return row->item.isTimer(); }));
    //: %1 is a count such as "3 messages", %2 is a count such as "2 timers", and %3 is the node ID
    return tr("Node %3: %1, %2").arg(tr("%n message(s)", nullptr, messages), tr("%n timer(s)", nullptr, timers), node);
}

QVariant InboxModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || (role != Qt::DisplayRole && role != Qt::ToolTipRole)) return {};
    const InboxItem* item = itemAt(index);
    if (!item) return index.column() == TypeColumn ? nodeSummary(index) : QString();
    if (m_grouping == Grouping::None)
        return tr("%1, %2", "a message and its route")
            .arg(inboxItemText(*item, m_index), inboxRouteText(*item, m_index));
    if (index.column() == StateColumn) return inboxStateText(*item, m_index.now());
    if (item->isTimer()) {
        if (index.column() == TypeColumn) return tr("timer");
        return index.column() == DetailColumn ? model::toQString(item->timerKind) : QString();
    }
    const trace::MessageSent& message = item->message;
    switch (index.column()) {
        case TypeColumn:
            return role == Qt::ToolTipRole ? model::toQString(message.kind) : messageName(message);
        case FromColumn:
            return model::nodeDisplayName(item->sender, m_index.tables());
        case ZxidColumn:
            return message.zxid() == Zxid{}
                       ? QString()
                       : model::toQString(formatPosition(m_index.settings().protocol, message.zxid()));
        default:
            break;
    }
    if (rowCount(index.siblingAtColumn(0)) > 0)
        return tr("%n message(s)", nullptr, rowCount(index.siblingAtColumn(0)) + 1);
    if (message.txn()) return model::TxnText::describe(m_index.tables().txn(message.txn())->body);
    return message.vote() ? inboxItemText(*item, m_index) : QString();
}

QVariant InboxModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) return {};
    const QString position = model::txnIdTitle(model::presenterOf(m_index).txnNotation());
    return QStringList{tr("Type"), tr("From"), position, tr("Time"), tr("Detail")}.value(section);
}

}  // namespace qs::views

#include "moc_inbox_model.cpp"
