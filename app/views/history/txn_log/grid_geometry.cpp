#include "app/views/history/txn_log/grid_geometry.h"

#include <algorithm>

namespace qs::app {

QRect GridGeometry::bodyRect() const {
    return {metrics.rowHeaderWidth, metrics.headerHeight,
            std::max(0, viewport.width() - metrics.rowHeaderWidth - metrics.statusWidth),
            std::max(0, viewport.height() - metrics.headerHeight)};
}

int GridGeometry::maxScrollX() const {
    return std::max(0, contentWidth() - bodyRect().width());
}

int GridGeometry::maxScrollY() const {
    return std::max(0, contentHeight() - bodyRect().height());
}

QRect GridGeometry::cellRect(GridCell cell) const {
    return {metrics.rowHeaderWidth + static_cast<int>(cell.column) * metrics.cellWidth - scrollX,
            metrics.headerHeight + static_cast<int>(cell.row) * metrics.rowHeight - scrollY, metrics.cellWidth,
            metrics.rowHeight};
}

std::optional<GridCell> GridGeometry::cellAt(QPoint point) const {
    if (!bodyRect().contains(point)) return std::nullopt;
    const GridCell cell{static_cast<std::size_t>((point.y() - metrics.headerHeight + scrollY) / metrics.rowHeight),
                        static_cast<std::size_t>((point.x() - metrics.rowHeaderWidth + scrollX) / metrics.cellWidth)};
    if (cell.row >= rowCount || cell.column >= columnCount) return std::nullopt;
    return cell;
}

std::pair<std::size_t, std::size_t> GridGeometry::visibleColumns() const {
    const int width = metrics.cellWidth;
    const auto first = std::min(columnCount, static_cast<std::size_t>(scrollX / width));
    const auto last =
        std::min(columnCount, static_cast<std::size_t>((scrollX + bodyRect().width() + width - 1) / width));
    return {first, last};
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

int scrollAfterZoom(const GridGeometry& before, int cellWidth, int x) {
    const qint64 inside = x - before.metrics.rowHeaderWidth;
    const qint64 at = (before.scrollX + inside) * cellWidth / before.metrics.cellWidth;
    return static_cast<int>(std::max<qint64>(0, at - inside));
}

}  // namespace qs::app
