// The log grid: the logs of all replicas at the shown moment, with a row for each replica and a column for each
// transaction. It paints only the visible cells, from cached pictures, so painting does not slow down as the logs grow.
#pragma once

#include <QAbstractScrollArea>
#include <QTimer>

#include "app/model/history/trace_index.h"
#include "app/model/store/view_state.h"
#include "app/ui/style/theme.h"
#include "app/views/history/txn_log/cell_glyphs.h"
#include "app/views/history/txn_log/grid_painter.h"
#include "app/views/history/txn_log/txn_log_index.h"

class QMenu;

namespace qs::app {

class LogGrid : public QAbstractScrollArea {
    Q_OBJECT
public:
    LogGrid(const TraceIndex& index, ViewState& state, QWidget* parent = nullptr);

    void setTheme(const Theme& theme);
    const TxnLogIndex& logIndex() const { return m_logIndex; }
    GridGeometry gridGeometry() const;
    /// True if the grid scrolls with the newest transaction of the shown moment.
    bool isFollowing() const { return m_follow; }
    /// Makes the cells wider (+1) or narrower (-1). The content at pixel `x` of the viewport keeps its place, unless
    /// isFollowing() is true: then the newest transaction stays in view.
    void zoomBy(int steps, int x);
    std::vector<EpochHeader> epochHeaders() const { return gridPainter().epochHeaders(); }
    /// The cell that the keyboard acts on; none until a cell is chosen.
    std::optional<GridCell> currentCell() const;

    QSize sizeHint() const override { return {700, 200}; }
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    bool viewportEvent(QEvent* event) override;
    void scrollContentsBy(int dx, int dy) override;
    void changeEvent(QEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    void onUpdated();
    void onCursorMoved();
    void syncSelection();
    void updateMetrics();
    void updateLegendLayout();
    void updateScrollBars();
    void followLatest();
    void setCurrent(GridCell cell);
    void moveCurrent(int rows, int columns);
    void selectCurrent();
    void goTo(std::uint64_t seq);
    void fillMenu(QMenu& menu, GridCell cell);
    /// Seq of the last record, up to the shown moment, that changed the cell's transaction on its replica; 0: none. The
    /// commit concerns all replicas and does not count.
    std::uint64_t recordOf(GridCell cell) const;
    trace::TxnRef txnAt(std::size_t column) const { return m_logIndex.columns()[column]; }
    std::uint64_t shownSeq() const { return m_index.shown().seq(); }
    GridPainter gridPainter() const { return {m_index, m_logIndex, gridGeometry(), m_theme, font()}; }

    const TraceIndex& m_index;
    ViewState& m_state;
    TxnLogIndex m_logIndex;
    QTimer m_catchUpTimer;  ///< calls onUpdated() again while m_logIndex has records left to read
    Theme m_theme = lightTheme();
    CellGlyphs m_glyphs;
    GridMetrics m_metrics;
    std::vector<QRect> m_legend;  ///< place of each step in the legend, from Written on, relative to the foot
    int m_zoom = 2;
    bool m_follow = true;
    std::size_t m_row = 0;
    trace::TxnRef m_txn;  ///< transaction of the current cell; m_row is the cell's row
};

}  // namespace qs::app
