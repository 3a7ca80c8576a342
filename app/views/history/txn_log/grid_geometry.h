// The geometry of the log grid: converts cells to rectangles of the viewport and back, for a given size, zoom and
// scroll position. All lengths are device-independent pixels.
#pragma once

#include <QPoint>
#include <QRect>
#include <QSize>
#include <optional>

namespace qs::app {

struct GridCell {
    std::size_t row = 0;
    std::size_t column = 0;
    bool operator==(const GridCell&) const = default;
};

/// Lengths that depend on the font, the zoom and the width of the view.
struct GridMetrics {
    int gutterWidth = 110;  ///< width of the ids and roles of the replicas, at the left
    int headerHeight = 40;  ///< height of the epochs and zxids, at the top
    int footerHeight = 24;  ///< height of the legend, at the bottom
    int rowHeight = 26;
    int cellWidth = 84;
};

struct GridGeometry {
    GridMetrics metrics;
    QSize viewport;
    std::size_t rows = 0;
    std::size_t columns = 0;
    int scrollX = 0;
    int scrollY = 0;

    /// The part of the viewport that shows cells.
    QRect body() const;
    int contentWidth() const { return static_cast<int>(columns) * metrics.cellWidth; }
    int contentHeight() const { return static_cast<int>(rows) * metrics.rowHeight; }
    int maxScrollX() const;
    int maxScrollY() const;
    /// Rectangle of the cell in the viewport; it may lie outside of body().
    QRect cellRect(GridCell cell) const;
    /// The cell at a point of the viewport; none outside of body(), or beyond the last row or column.
    std::optional<GridCell> cellAt(QPoint point) const;
    /// Half open range of the columns that touch the body.
    std::pair<std::size_t, std::size_t> visibleColumns() const;
    /// The visible part of the columns from `first` up to `last`, without it, in the head. Requires: first < last.
    QRect headerRect(std::size_t first, std::size_t last) const;
    /// The scroll position nearest to the present one at which the whole cell is visible.
    QPoint scrolledTo(GridCell cell) const;
};

/// The horizontal scroll position that keeps the content at pixel `x` of the viewport in place when the cells become
/// `cellWidth` wide.
int scrollAfterZoom(const GridGeometry& before, int cellWidth, int x);

}  // namespace qs::app
