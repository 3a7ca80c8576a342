#include "app/gui/views/txn_log/log_grid_layout.h"

#include <QAbstractScrollArea>
#include <QScrollBar>
#include <algorithm>
#include <array>
#include <tuple>
#include <utility>

#include "app/gui/ui/style/fonts.h"
#include "app/model/text/role_text.h"

namespace qs::views {

namespace {

/// Cell width for each zoom level, in unscaled pixels: a bar, the zxid, and the zxid with short or long content.
constexpr std::array<int, 4> CellWidths{6, 64, 150, 280};
constexpr int TermCellWidth = 90;     ///< Replaces the third width if LogContent::isColoredByTerm().
constexpr int MinTermCellWidth = 44;  ///< It fits a term and the marks.
constexpr int MaxRowHeight = 20;
constexpr int MinRowHeight = 16;
constexpr int RowStatusWidth = 210;
constexpr int ShortRowStatusWidth = 84;
constexpr int MinWidthForRowStatus = 900;
constexpr int MinWidthForRoles = 560;
constexpr int MinContentCellWidth = 112;

int widthOfRoleHeaders() {
    const QFontMetrics metrics(ui::uiFont(ui::FontSize::Small, true));
    int out = 0;
    for (const QString& role : model::allRoleLabels())
        out = std::max(out, metrics.horizontalAdvance(role) + ui::scaled(46));
    return out;
}

}  // namespace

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
            .rowCount = m_rows.size(),
            .columnCount = m_content->columnCount(),
            .scrollX = m_area.horizontalScrollBar()->value(),
            .scrollY = m_area.verticalScrollBar()->value(),
            .narrowColumns = m_sessionColumns};
}

// --- Sizes ---------------------------------------------------------------------------------------------------------

void LogGridLayout::updateMetrics() {
    m_metrics.cellWidth = cellWidth();
    const bool isWidest = m_zoom == Zoom::LongContent;
    m_metrics.narrowCellWidth =
        isWidest ? m_metrics.cellWidth : std::min(m_metrics.cellWidth, ui::scaled(CellWidths[1]));
    m_metrics.headerHeight = ui::scaled(19);
    m_metrics.statusWidth = statusWidth();
    m_metrics.rowHeaderWidth = widthOfRoleHeaders();

    // Side by side, three entries say more than the roles, which the topology shows too.
    const bool isNarrow = m_area.width() < ui::scaled(MinWidthForRoles);
    const bool fitsAllRows =
        heightFor(0) + std::ssize(m_content->replicas()) * ui::scaled(MinRowHeight) <= m_area.height();
    if (m_zoom == Zoom::ShortContent && isNarrow && fitsAllRows) {
        m_metrics.rowHeaderWidth = ui::scaled(BadgeOnlyHeaderWidth);
        const int third = geometry().bodyRect().width() / 3;
        m_metrics.cellWidth = std::min(m_metrics.cellWidth, std::max(third, ui::scaled(MinContentCellWidth)));
    }

    // The figures of Raft's paper show whole logs, in which the terms matter more than the contents.
    if (m_zoom == Zoom::ShortContent && m_index.settings().variant.isBasic() && m_content->columnCount() > 0) {
        const int fitting = geometry().bodyRect().width() / static_cast<int>(m_content->columnCount());
        m_metrics.cellWidth = std::min(m_metrics.cellWidth, std::max(fitting, ui::scaled(MinTermCellWidth)));
    }
}

int LogGridLayout::cellWidth() const {
    if (m_zoom == Zoom::ShortContent && m_content->isColoredByTerm()) return ui::scaled(TermCellWidth);
    return ui::scaled(CellWidths[static_cast<std::size_t>(m_zoom)]);
}

int LogGridLayout::statusWidth() const {
    const int fullWidth = ui::scaled(MinWidthForRowStatus);
    if (m_area.width() >= fullWidth) return ui::scaled(RowStatusWidth);
    if (m_content->isColoredByTerm() && m_area.width() >= fullWidth * 2 / 3) return ui::scaled(ShortRowStatusWidth);
    return ui::scaled(12);
}

int LogGridLayout::heightFor(std::size_t rows) const {
    return m_metrics.headerHeight + static_cast<int>(rows) * ui::scaled(MaxRowHeight) +
           m_area.horizontalScrollBar()->sizeHint().height();
}

QSize LogGridLayout::minimumSize() const {
    const int maxRows = m_index.settings().variant.isBasic() ? 7 : 5;  // Figure 7 of Raft's paper has seven logs.
    const int rows =
        m_content->isColoredByTerm() ? std::min(maxRows, static_cast<int>(m_content->replicas().size())) : 0;
    return {m_metrics.rowHeaderWidth, std::max(heightFor(1), heightFor(0) + rows * ui::scaled(MinRowHeight))};
}

// --- Columns and rows ----------------------------------------------------------------------------------------------

void LogGridLayout::findSessionColumns() {
    // A new leader can still insert or replace entries near the end.
    constexpr std::size_t UnsettledColumns = 64;
    std::size_t column = m_examinedColumns - std::min(m_examinedColumns, UnsettledColumns);
    m_sessionColumns.erase(std::ranges::lower_bound(m_sessionColumns, column), m_sessionColumns.end());
    for (m_examinedColumns = m_content->columnCount(); column < m_examinedColumns; ++column)
        if (m_content->isSessionColumn(column)) m_sessionColumns.push_back(column);
}

int LogGridLayout::rowCapacity() const {
    return std::max(1, geometry().bodyRect().height() / ui::scaled(MinRowHeight));
}

void LogGridLayout::updateRows() {
    const int replicaCount = static_cast<int>(m_content->replicas().size());
    const int capacity = rowCapacity();
    if (replicaCount > capacity) {
        m_rows = mergedRows();
    } else {
        m_rows.clear();
        for (std::size_t replica = 0; replica < m_content->replicas().size(); ++replica)
            m_rows.push_back({replica});
    }

    const int evenHeight = geometry().bodyRect().height() / std::min(capacity, replicaCount);
    m_metrics.rowHeight = std::clamp(evenHeight, ui::scaled(MinRowHeight), ui::scaled(MaxRowHeight));
}

GridRows LogGridLayout::mergedRows() const {
    const std::vector<NodeId>& replicas = m_content->replicas();
    const auto [first, last] = geometry().visibleColumns();
    const LogFrame frame = m_content->frame(first, last, m_zoom != Zoom::Bar);
    const auto looksOf = [&](std::size_t replica) {
        const model::NodeState& node = m_index.node(replicas[replica]);
        const LogFrame::Row& row = frame.rows[replica];
        return std::tie(node.role, node.isFrozen, row.cells, row.commitColumn, row.endNote, row.matchColumn,
                        row.nextColumn);
    };

    GridRows out;
    for (std::size_t replica = 0; replica < replicas.size(); ++replica) {
        if (m_index.node(replicas[replica]).role == trace::Role::Leading) {
            out.emplace(out.begin())->push_back(replica);
            continue;
        }
        const auto looksTheSame = [&](const auto& row) { return looksOf(row.front()) == looksOf(replica); };
        auto row = std::ranges::find_if(out, looksTheSame);
        if (row == out.end()) row = out.emplace(row);
        row->push_back(replica);
    }
    return out;
}

std::optional<GridCell> LogGridLayout::contentCellAt(QPoint point) const {
    const auto cell = geometry().cellAt(point);
    return cell ? GridCell{m_rows[cell->row].front(), cell->column} : cell;
}

GridCell LogGridLayout::gridCellOf(GridCell contentCell) const {
    const auto row =
        std::ranges::find_if(m_rows, [&](const auto& each) { return std::ranges::count(each, contentCell.row) > 0; });
    return {static_cast<std::size_t>(row - m_rows.begin()), contentCell.column};
}

}  // namespace qs::views
