// A table model of the Paxos votes at the cursor, with one row per acceptor and one column per ballot. A cell shows the
// value that the acceptor accepted in that ballot, or "promised" if the acceptor only made a promise.
#pragma once

#include <QAbstractTableModel>
#include <vector>

#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/style/value_mark.h"
#include "app/model/index/trace_index.h"

namespace qs::views {

class BallotTable : public QAbstractTableModel {
    Q_OBJECT
public:
    explicit BallotTable(const model::TraceIndex& index, QObject* parent = nullptr);

    void setTheme(const Theme& theme);
    /// Reloads the model from the state at the cursor.
    void refresh();
    /// Returns the sequence number of the record in which the acceptor accepted the cell's ballot or, failing that,
    /// promised it. Returns 0 if it did neither.
    std::uint64_t recordSeqOf(const QModelIndex& cell) const;

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& cell, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

private:
    struct Column {
        Ballot ballot;
        model::BallotState votes;
        bool isChosen = false;
        bool operator==(const Column&) const = default;
    };
    std::vector<Column> currentColumns() const;
    NodeId acceptorOf(int row) const { return m_acceptors[static_cast<std::size_t>(row)]; }
    const Column& at(int column) const { return m_columns[static_cast<std::size_t>(column)]; }
    ui::IndexedPaxosValue valueOf(const Column& column) const;
    QVariant valueIcon(const Column& column) const;
    QString cellText(const Column& column, NodeId acceptor) const;
    QString toolTipFor(const Column& column) const;

    const model::TraceIndex& m_index;
    const std::vector<NodeId> m_acceptors;
    std::vector<Column> m_columns;  ///< Sorted by ballot, ascending.
    Theme m_theme = lightTheme();
};

}  // namespace qs::views
