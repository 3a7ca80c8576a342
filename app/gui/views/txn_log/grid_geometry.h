// The geometry of the log grid. Maps cells to viewport rectangles and back for a given size, zoom level and scroll
// position. All lengths are in device-independent pixels.
#pragma once

#include <QPoint>
#include <QRect>
#include <QSize>
#include <optional>
#include <span>

namespace qs::views {

struct GridCell {
    std::size_t row = 0;
    std::size_t column = 0;
    bool operator==(const GridCell&) const = default;
};

/// Lengths that depend on the font, the zoom, the number of nodes and the size of the view.
struct GridMetrics {
    int rowHeaderWidth = 46;  ///< Width of the row headers, which show the badges of the nodes.
    int statusWidth = 0;      ///< Width on the right that never has cells.
    int rowHeight = 18;
    int cellWidth = 84;
    int narrowCellWidth = 84;  ///< Width of the columns that only open a session.
    int textSize = 0;          ///< The pixel size of the text in a row, or 0 if the rows are too thin for text.
};

struct GridGeometry {
    GridMetrics metrics;
    QSize viewport;
    std::size_t rowCount = 0;
    std::size_t columnCount = 0;
    int scrollX = 0;
    std::span<const std::size_t> narrowColumns = {};  ///< In ascending order.

    /// The part of the viewport that shows cells.
    QRect bodyRect() const;
    /// Returns the total width of the columns before `column`.
    int offsetOf(std::size_t column) const;
    /// Returns the column at this distance from the start of the log, or `columnCount`.
    std::size_t columnAt(int offset) const;
    int contentHeight() const { return static_cast<int>(rowCount) * metrics.rowHeight; }
    /// Returns the scroll position that shows the columns up to `end`, without a partial column on the left.
    int scrollToShowUpTo(std::size_t end) const;
    int maxScrollX() const { return scrollToShowUpTo(columnCount); }
    /// Returns the cell's rectangle in viewport coordinates. It may be outside bodyRect().
    QRect cellRect(GridCell cell) const;
    /// Returns the cell at a viewport position, or nullopt if the position is outside bodyRect() or past the last row
    /// or column.
    std::optional<GridCell> cellAt(QPoint point) const;
    /// Returns the half-open range of columns that are at least partly visible.
    std::pair<std::size_t, std::size_t> visibleColumns() const;
    /// Returns the nearest scroll position at which the whole column is visible.
    int scrollPositionFor(std::size_t column) const;
};

/// Returns the horizontal scroll position that keeps the content at viewport coordinate `x` in place when the cell
/// width changes.
int scrollAfterZoom(const GridGeometry& before, const GridGeometry& after, int x);

}  // namespace qs::views
