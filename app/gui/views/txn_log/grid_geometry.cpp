#include "app/gui/views/txn_log/grid_geometry.h"

#include <algorithm>

namespace qs::views {

QRect GridGeometry::bodyRect() const {
    return {metrics.rowHeaderWidth, metrics.headerHeight,
            std::max(0, viewport.width() - metrics.rowHeaderWidth - metrics.statusWidth),
            std::max(0, viewport.height() - metrics.headerHeight)};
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

int GridGeometry::maxScrollY() const {
    return std::max(0, contentHeight() - bodyRect().height());
}

QRect GridGeometry::cellRect(GridCell cell) const {
    return {metrics.rowHeaderWidth + offsetOf(cell.column) - scrollX,
            metrics.headerHeight + static_cast<int>(cell.row) * metrics.rowHeight - scrollY,
            offsetOf(cell.column + 1) - offsetOf(cell.column), metrics.rowHeight};
}

std::optional<GridCell> GridGeometry::cellAt(QPoint point) const {
    if (!bodyRect().contains(point)) return std::nullopt;
    const GridCell cell{static_cast<std::size_t>((point.y() - metrics.headerHeight + scrollY) / metrics.rowHeight),
                        columnAt(point.x() - metrics.rowHeaderWidth + scrollX)};
    if (cell.row >= rowCount || cell.column >= columnCount) return std::nullopt;
    return cell;
}

std::pair<std::size_t, std::size_t> GridGeometry::visibleColumns() const {
    return {columnAt(scrollX), std::min(columnCount, columnAt(scrollX + bodyRect().width() - 1) + 1)};
}

QRect GridGeometry::headerRect(std::size_t first, std::size_t last) const {
    const int left = std::max(cellRect({0, first}).x(), bodyRect().x());
    const int right = std::min(cellRect({0, last}).x(), bodyRect().x() + bodyRect().width());
    return {left, 0, std::max(0, right - left), metrics.headerHeight};
}

QPoint GridGeometry::scrollPositionFor(GridCell cell) const {
    const QRect rect = cellRect(cell);
    const QRect area = bodyRect();
    int x = scrollX + std::max(0, rect.x() + rect.width() - area.x() - area.width());
    int y = scrollY + std::max(0, rect.y() + rect.height() - area.y() - area.height());
    x -= std::max(0, area.x() - (rect.x() - (x - scrollX)));
    y -= std::max(0, area.y() - (rect.y() - (y - scrollY)));
    return {std::clamp(x, 0, maxScrollX()), std::clamp(y, 0, maxScrollY())};
}

int scrollAfterZoom(const GridGeometry& before, const GridGeometry& after, int x) {
    const int inside = x - before.metrics.rowHeaderWidth;
    const std::size_t column = before.columnAt(before.scrollX + inside);
    const QRect cell = before.cellRect({0, column});
    return std::max(
        0, after.offsetOf(column) + (x - cell.x()) * after.cellRect({0, column}).width() / cell.width() - inside);
}

}  // namespace qs::views
