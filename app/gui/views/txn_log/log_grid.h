// Shows the logs of all nodes at the cursor, with one column per transaction or slot. Each node has one row, in the
// order of the IDs, and the rows share the height of the view. Only visible cells are painted, so painting does not
// slow down as the logs grow.
#pragma once

#include <QAbstractScrollArea>
#include <memory>

#include "app/gui/ui/widgets/single_shot_timer.h"
#include "app/gui/views/txn_log/log_grid_layout.h"
#include "app/gui/views/txn_log/log_header.h"
#include "app/model/index/trace_index.h"
#include "app/model/store/view_state.h"

class QMenu;

namespace qs::views {

class LogGrid : public QAbstractScrollArea {
    Q_OBJECT
public:
    LogGrid(const model::TraceIndex& index, model::ViewState& state, QWidget* parent = nullptr);

    const LogContent& content() const { return *m_content; }
    bool isCatchingUp() const { return m_catchUpTimer.isActive(); }
    GridGeometry gridGeometry() const { return m_layout.geometry(); }
    /// Returns true if the grid scrolls automatically to the latest transaction at the cursor.
    bool isFollowing() const { return m_follow; }
    /// Makes the cells wider (+1) or narrower (-1), keeping the content at viewport coordinate `x` in place. If
    /// isFollowing() is true, keeps the latest transaction in view instead.
    void zoomBy(int steps, int x);
    /// Returns the line above the visible columns. A hidden grid has only a title.
    LogHeader header() const;
    /// Returns the cell with keyboard focus, or nullopt if none has been selected.
    std::optional<GridCell> currentCell() const;
    /// Returns the column that the caption discusses, if any. The grid frames it and keeps it in view.
    std::optional<std::size_t> subjectColumn() const;

signals:
    /// Emitted when the grid has painted columns that have a different header().
    void headerChanged();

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

private:
    void onUpdated();
    void onCursorMoved();
    void syncSelection();
    void updateMetrics();
    /// Returns the scroll position that shows the latest transactions, but does not hide the subject.
    int followedScrollX() const;
    void followLatest();
    void setCurrent(GridCell cell);
    void moveCurrent(int rows, int columns);
    void selectCurrent();
    void goTo(std::uint64_t seq);
    void fillMenu(QMenu& menu, GridCell cell);
    QString title() const;
    QString toolTipAt(QPoint point) const;
    bool isFarBehind() const;

    const model::TraceIndex& m_index;
    model::ViewState& m_state;
    std::unique_ptr<LogContent> m_content;
    /// Calls onUpdated() again while there are records left to index.
    ui::SingleShotTimer m_catchUpTimer{this, &LogGrid::onUpdated};
    LogGridLayout m_layout{m_index, *m_content, *this};
    LogHeader m_paintedHeader;
    bool m_follow = true;
    bool m_showsPlaceholder = false;  ///< Whether the last frame said "Catching up".
    std::size_t m_row = 0;
    std::uint64_t m_columnKey = 0;  ///< The current cell's LogContent::keyOf(), or 0. m_row is its row.
};

}  // namespace qs::views
