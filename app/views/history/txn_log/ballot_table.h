// Item model of the votes of a Paxos ensemble at the moment shown: a row for each acceptor, a column for each ballot. A
// cell holds the value that the acceptor has accepted in the ballot, or says that it has promised it.
#pragma once

#include <QAbstractTableModel>
#include <vector>

#include "app/model/history/trace_index.h"
#include "app/ui/style/theme.h"
#include "app/ui/style/value_mark.h"

namespace qs::app {

class BallotTable : public QAbstractTableModel {
    Q_OBJECT
public:
    explicit BallotTable(const TraceIndex& index, QObject* parent = nullptr);

    void setTheme(const Theme& theme);
    /// Takes over the moment that the index shows.
    void refresh();
    /// Seq of the record by which the acceptor accepted in the ballot of the cell or, if it has not, promised it; 0: it
    /// has done neither.
    std::uint64_t recordOf(const QModelIndex& cell) const;

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& cell, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

private:
    struct Column {
        Ballot ballot;
        BallotState votes;
        bool isChosen = false;
        bool operator==(const Column&) const = default;
    };
    std::vector<Column> currentColumns() const;
    NodeId acceptorOf(int row) const { return m_acceptors[static_cast<std::size_t>(row)]; }
    const Column& at(int column) const { return m_columns[static_cast<std::size_t>(column)]; }
    ValueItem valueOf(const Column& column) const;
    QVariant valueIcon(const Column& column) const;
    QString cellText(const Column& column, NodeId acceptor) const;
    QString toolTipFor(const Column& column) const;

    const TraceIndex& m_index;
    const std::vector<NodeId> m_acceptors;
    std::vector<Column> m_columns;  ///< lowest ballot first
    Theme m_theme = lightTheme();
};

}  // namespace qs::app
