// The item model of the inbox: the messages in flight and the running timers at the displayed time.
#pragma once

#include <QAbstractItemModel>
#include <memory>
#include <tuple>

#include "app/views/messages/inbox.h"

namespace qs::views {

class InboxModel : public QAbstractItemModel {
    Q_OBJECT
public:
    enum Column { TypeColumn, FromColumn, ZxidColumn, StateColumn, DetailColumn, ColumnCount };
    enum class Grouping {
        /// A tree with one branch per receiver. Heartbeats from the same sender are grouped under the oldest one.
        ByNode,
        None,  ///< A flat list with one column: all messages in the order they were sent, then all timers.
    };

    InboxModel(const model::TraceIndex& index, const model::ViewState& view, Grouping grouping = Grouping::ByNode);

    /// Updates the rows to the displayed time. Rows that still exist keep their selection and focus.
    void refresh() { merge(m_root, {}, currentRows()); }
    /// Returns the message or timer in a row, or null for a node's row and for an invalid index.
    const InboxItem* itemAt(const QModelIndex& index) const;
    NodeId nodeAt(const QModelIndex& index) const { return rowAt(index).item.node; }
    /// Searches the descendants of `parent` for the message whose MessageSent record has the sequence number `sent`.
    /// Returns an invalid index if there is no such message.
    QModelIndex indexOf(std::uint64_t sent, const QModelIndex& parent = {}) const;
    /// Returns the number of messages below `parent`, at any depth.
    int messageCount(const QModelIndex& parent = {}) const;

    QModelIndex index(int row, int column, const QModelIndex& parent = {}) const override;
    QModelIndex parent(const QModelIndex& index) const override;
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& = {}) const override { return m_grouping == Grouping::None ? 1 : ColumnCount; }
    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

private:
    enum class Kind { Node, Message, Heartbeats, Timer };
    /// The sort key of sibling rows. The integer is the sequence number of a message, or the sender's ID for a group of
    /// heartbeats.
    using Key = std::tuple<Kind, std::uint64_t, NodeId, TimerKind>;
    struct Row;
    using Rows = std::vector<std::unique_ptr<Row>>;
    struct Row {
        Key key = {};
        /// The message or timer in this row. If the row represents a node, only `item.node` is set.
        InboxItem item = {};
        Row* parent = nullptr;
        Rows children = {};  ///< Sorted by key.
    };

    Rows currentRows() const;
    void merge(Row& parent, const QModelIndex& parentIndex, Rows current);
    const Row& rowAt(const QModelIndex& index) const;
    QString nodeSummary(const QModelIndex& index) const;

    const model::TraceIndex& m_index;
    const model::ViewState& m_view;
    const Grouping m_grouping;
    Row m_root;
};

}  // namespace qs::views
