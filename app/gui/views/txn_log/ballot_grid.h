// The Paxos counterpart of the log grid. Shows the acceptors' votes, with one column per ballot (see ballot_table.h).
// Pressing Enter or double-clicking seeks to a vote.
#pragma once

#include <QWidget>

#include "app/gui/views/txn_log/ballot_table.h"
#include "app/model/store/view_state.h"

class QTableView;

namespace qs::ui {
class WrappedLabel;
}

namespace qs::views {

class BallotGrid : public QWidget {
    Q_OBJECT
public:
    BallotGrid(const model::TraceIndex& index, model::ViewState& state, QWidget* parent = nullptr);

private:
    void refresh();

    BallotTable m_table;
    ui::WrappedLabel* m_description;
    QTableView* m_view;
};

}  // namespace qs::views
