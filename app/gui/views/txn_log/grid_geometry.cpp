#include "app/gui/views/txn_log/grid_geometry.h"

#include <algorithm>

namespace qs::views {

QRect GridGeometry::bodyRect() const {
    const int width = std::max(0, viewport.width() - metrics.rowHeaderWidth - metrics.statusWidth);
    return {metrics.rowHeaderWidth, 0, width, viewport.height()};
}

int GridGeometry::offsetOf(std::size_t column) const {
    const auto narrow = static_cast<int>(std::ranges::lower_bound(narrowColumns, column) - narrowColumns.begin());
    return (static_cast<int>(column) - narrow) * metrics.cellWidth + narrow * metrics.narrowCellWidth;
}

std::size_t GridGeometry::columnAt(int offset) const {
    // No column is wider than `cellWidth`, so each estimate is a lower bound.
    std::size_t out = 0;
    while (offsetOf(out + 1) <= offset)
        out += static_cast<std::size_t>(std::max(1, (offset - offsetOf(out)) / metrics.cellWidth));
    return std::min(out, columnCount);
}

int GridGeometry::scrollToShowUpTo(std::size_t end) const {
    const int excess = offsetOf(end) - bodyRect().width();
    return excess <= 0 ? 0 : offsetOf(std::min(columnAt(excess - 1) + 1, end - 1));
}

QRect GridGeometry::cellRect(GridCell cell) const {
    return {metrics.rowHeaderWidth + offsetOf(cell.column) - scrollX, static_cast<int>(cell.row) * metrics.rowHeight,
            offsetOf(cell.column + 1) - offsetOf(cell.column), metrics.rowHeight};
}

std::optional<GridCell> GridGeometry::cellAt(QPoint point) const {
    if (!bodyRect().contains(point)) return std::nullopt;
    const GridCell cell{static_cast<std::size_t>(point.y() / metrics.rowHeight),
                        columnAt(point.x() - metrics.rowHeaderWidth + scrollX)};
    if (cell.row >= rowCount || cell.column >= columnCount) return std::nullopt;
    return cell;
}

std::pair<std::size_t, std::size_t> GridGeometry::visibleColumns() const {
    return {columnAt(scrollX), std::min(columnCount, columnAt(scrollX + bodyRect().width() - 1) + 1)};
}

int GridGeometry::scrollPositionFor(std::size_t column) const {
    const int atRightEdge = offsetOf(column + 1) - bodyRect().width();
    const int nearest = std::min(std::max(scrollX, atRightEdge), offsetOf(column));
    return std::clamp(nearest, 0, maxScrollX());
}

int scrollAfterZoom(const GridGeometry& before, const GridGeometry& after, int x) {
    const int inside = x - before.metrics.rowHeaderWidth;
    const std::size_t column = before.columnAt(before.scrollX + inside);
    const QRect cell = before.cellRect({0, column});
    return std::max(
        0, after.offsetOf(column) + (x - cell.x()) * after.cellRect({0, column}).width() / cell.width() - inside);
}

}  // namespace qs::views
