// The log grid of a Paxos ensemble: the acceptors and their votes, with a column for each ballot (ballot_table.h).
// Enter or a double click shows the moment of a vote.
#pragma once

#include <QWidget>

#include "app/model/store/view_state.h"
#include "app/views/history/txn_log/ballot_table.h"

class QTableView;

namespace qs::app {

class WrappedLabel;

class BallotGrid : public QWidget {
    Q_OBJECT
public:
    BallotGrid(const TraceIndex& index, ViewState& state, QWidget* parent = nullptr);

    void setTheme(const Theme& theme) { m_table.setTheme(theme); }

protected:
    void showEvent(QShowEvent* event) override;

private:
    void refresh();

    BallotTable m_table;
    WrappedLabel* m_description;
    QTableView* m_view;
};

}  // namespace qs::app
