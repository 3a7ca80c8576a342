// The log below the topology: a header with the button that collapses the log, and the grid. Its height never depends
// on the content, so the topology keeps its size during a run.
#pragma once

#include <QWidget>

#include "app/gui/views/txn_log/log_grid.h"

class QToolButton;

namespace qs::views {

class LogPane : public QWidget {
    Q_OBJECT
public:
    /// Returns the height of an expanded pane that shares `sharedHeight` with the topology.
    static int heightFor(int nodeCount, int sharedHeight);

    LogPane(const model::TraceIndex& index, model::ViewState& state, QWidget* parent = nullptr);

    /// Sets the height of the topology and the log together, from which the pane derives its own.
    void setSharedHeight(int height);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void refresh();

    const model::TraceIndex& m_index;
    const model::ViewState& m_state;
    QToolButton* m_toggle;
    LogGrid* m_grid;
    int m_sharedHeight = 0;
};

}  // namespace qs::views
