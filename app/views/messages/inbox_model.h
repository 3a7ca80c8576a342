// Item model of the inboxes of all nodes: a row for each node, and below it a row for each message and timer in
// its inbox. Heartbeats from one sender share a row with the first of them; the others stand below it. An update keeps
// the rows of messages and timers that remain, so that selection and keyboard focus stay.
#pragma once

#include <QAbstractItemModel>

#include "app/views/messages/inbox.h"

namespace qs::app {

class InboxModel : public QAbstractItemModel {
    Q_OBJECT
public:
    enum Column { What, From, State, ColumnCount };

    InboxModel(const TraceIndex& index, const ViewState& view, QObject* parent = nullptr);

    /// Updates all rows to the moment that the index shows.
    void refresh();
    /// The message or timer in that row; null: the row is a node, or `index` is invalid.
    const InboxItem* itemAt(const QModelIndex& index) const;
    NodeId nodeAt(const QModelIndex& index) const;

    QModelIndex index(int row, int column, const QModelIndex& parent = {}) const override;
    QModelIndex parent(const QModelIndex& index) const override;
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

private:
    struct Row {
        InboxItem item;
        std::vector<InboxItem> more;  ///< further heartbeats from the same sender; empty unless `item` is a heartbeat
    };
    struct Group {
        NodeId node;
        std::vector<Row> rows;
    };

    static std::vector<Row> folded(const std::vector<InboxItem>& items);
    void bringUpToDate(int group, std::vector<Row> now);
    template <class T, class Place, class Update>
    void replaceRows(const QModelIndex& parent, std::vector<T>& rows, std::vector<T> now, Place place, Update update);
    const Row* rowAt(const QModelIndex& index) const;
    QString groupWords(const Group& group) const;

    const TraceIndex& m_index;
    const ViewState& m_view;
    std::vector<Group> m_groups;
};

}  // namespace qs::app
