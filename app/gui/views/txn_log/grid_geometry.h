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

/// The width of row headers that show only the node IDs, at a font scale of 1.
inline constexpr int BadgeOnlyHeaderWidth = 40;

/// Lengths that depend on the font, the zoom and the width of the view.
struct GridMetrics {
    int rowHeaderWidth = 110;  ///< Width of the row headers, which show replica IDs and roles.
    int headerHeight = 40;     ///< Height of the column headers, which show epochs.
    int statusWidth = 0;       ///< Width reserved on the right for the status of each row.
    int rowHeight = 26;
    int cellWidth = 84;
    int narrowCellWidth = 84;  ///< Width of the columns that only open a session.
};

struct GridGeometry {
    GridMetrics metrics;
    QSize viewport;
    std::size_t rowCount = 0;
    std::size_t columnCount = 0;
    int scrollX = 0;
    int scrollY = 0;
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
    int maxScrollY() const;
    /// Returns the cell's rectangle in viewport coordinates. It may be outside bodyRect().
    QRect cellRect(GridCell cell) const;
    /// Returns the cell at a viewport position, or nullopt if the position is outside bodyRect() or past the last row
    /// or column.
    std::optional<GridCell> cellAt(QPoint point) const;
    /// Returns the half-open range of columns that are at least partly visible.
    std::pair<std::size_t, std::size_t> visibleColumns() const;
    /// Returns the visible part of the header above the columns [first, last). The range must not be empty.
    QRect headerRect(std::size_t first, std::size_t last) const;
    /// Returns the nearest scroll position at which the whole cell is visible.
    QPoint scrollPositionFor(GridCell cell) const;
};

/// Returns the horizontal scroll position that keeps the content at viewport coordinate `x` in place when the cell
/// width changes.
int scrollAfterZoom(const GridGeometry& before, const GridGeometry& after, int x);

}  // namespace qs::views
