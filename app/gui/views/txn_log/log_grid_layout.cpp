#include "app/gui/views/txn_log/log_grid_layout.h"

#include <QAbstractScrollArea>
#include <QApplication>
#include <QScrollBar>
#include <QStyle>
#include <algorithm>
#include <utility>

#include "app/gui/ui/style/fonts.h"

namespace qs::views {

namespace {

// The following lengths are in pixels at a font scale of 1.
constexpr int BarCellWidth = 6;
constexpr int ZxidCellWidth = 64;
constexpr int LongContentCellWidth = 280;
constexpr int MinContentCellWidth = 64;
constexpr int MinTermCellWidth = 40;  ///< It fits a term and the marks.

constexpr int MaxRowHeight = 20;
constexpr int MinRowHeight = 6;  ///< It fits an outline with a fill.
constexpr int MinRowTextSize = 10;
constexpr int RowHeaderWidth = 46;

constexpr int RowStatusWidth = 210;
constexpr int ShortRowStatusWidth = 152;
constexpr int MinWidthForRowStatus = 900;
constexpr int MinWidthForShortRowStatus = 600;
constexpr int RowEndMargin = 10;

/// The space of the scroll bar is always reserved, so that the rows keep their height when the log outgrows the view.
int scrollBarHeight() {
    return QApplication::style()->pixelMetric(QStyle::PM_ScrollBarExtent);
}

int rowHeightFor(int rowCount, int areaHeight) {
    const int evenShare = (areaHeight - scrollBarHeight()) / std::max(1, rowCount);
    return std::clamp(evenShare, ui::scaled(MinRowHeight), ui::scaled(MaxRowHeight));
}

}  // namespace

int LogGridLayout::heightFor(int rowCount, int limit) {
    return rowCount * rowHeightFor(rowCount, limit) + scrollBarHeight();
}

void LogGridLayout::setContent(const LogContent& content) {
    m_content = &content;
    m_examinedColumns = 0;
}

bool LogGridLayout::zoomBy(int steps) {
    const int level = std::clamp(static_cast<int>(m_zoom) + steps, 0, static_cast<int>(Zoom::LongContent));
    const auto zoom = static_cast<Zoom>(level);
    return std::exchange(m_zoom, zoom) != zoom;
}

GridGeometry LogGridLayout::geometry() const {
    return {.metrics = m_metrics,
            .viewport = m_area.viewport()->size(),
            .rowCount = m_content->replicas().size(),
            .columnCount = m_content->columnCount(),
            .scrollX = m_area.horizontalScrollBar()->value(),
            .narrowColumns = m_sessionColumns};
}

void LogGridLayout::updateMetrics() {
    updateRowMetrics();
    m_metrics.statusWidth = statusWidth();
    m_metrics.cellWidth = cellWidth();

    const int narrowWidth = std::min(m_metrics.cellWidth, ui::scaled(ZxidCellWidth));
    m_metrics.narrowCellWidth = m_zoom == Zoom::LongContent ? m_metrics.cellWidth : narrowWidth;
}

void LogGridLayout::updateRowMetrics() {
    const int rowHeight = rowHeightFor(static_cast<int>(m_content->replicas().size()), m_area.height());
    const int fittingText = std::min(rowHeight * 2 / 3 + 2, ui::scaled(static_cast<int>(ui::FontSize::Small)));
    const bool hasText = fittingText >= ui::scaled(MinRowTextSize);

    m_metrics.rowHeight = rowHeight;
    m_metrics.textSize = hasText ? fittingText : 0;
    m_metrics.rowHeaderWidth = ui::scaled(RowHeaderWidth);
}

int LogGridLayout::cellWidth() const {
    if (m_zoom == Zoom::Bar) return ui::scaled(BarCellWidth);
    if (m_zoom == Zoom::Zxid) return ui::scaled(ZxidCellWidth);
    if (m_zoom == Zoom::LongContent) return ui::scaled(LongContentCellWidth);

    // A narrow view still shows three entries. The figures of Raft's paper show whole logs, in which the terms matter
    // more than the contents.
    const bool showsWholeLog = m_index.settings().variant.isBasic();
    const int wantedColumns = std::max(3, showsWholeLog ? static_cast<int>(m_content->columnCount()) : 0);
    const int minWidth = ui::scaled(showsWholeLog ? MinTermCellWidth : MinContentCellWidth);
    const int fitting = std::max(minWidth, geometry().bodyRect().width() / wantedColumns);
    return std::min(fitting, ui::scaled(m_content->preferredCellWidth()));
}

int LogGridLayout::statusWidth() const {
    const bool hasStatusColumn = m_content->hasPermanentStatus() && m_metrics.textSize > 0;
    if (!hasStatusColumn || m_area.width() < ui::scaled(MinWidthForShortRowStatus)) return ui::scaled(RowEndMargin);
    return ui::scaled(m_area.width() < ui::scaled(MinWidthForRowStatus) ? ShortRowStatusWidth : RowStatusWidth);
}

void LogGridLayout::findSessionColumns() {
    // A new leader can still insert or replace entries near the end.
    constexpr std::size_t UnsettledColumns = 64;
    std::size_t column = m_examinedColumns - std::min(m_examinedColumns, UnsettledColumns);
    m_sessionColumns.erase(std::ranges::lower_bound(m_sessionColumns, column), m_sessionColumns.end());
    for (m_examinedColumns = m_content->columnCount(); column < m_examinedColumns; ++column)
        if (m_content->isSessionColumn(column)) m_sessionColumns.push_back(column);
}

}  // namespace qs::views
