// Fits the content of the log grid into a scroll area. It selects the sizes for the zoom level and the font, finds the
// narrow columns, and merges equal rows if not all of them fit.
#pragma once

#include "app/gui/views/txn_log/grid_painter.h"

class QAbstractScrollArea;

namespace qs::views {

class LogGridLayout {
public:
    /// Keeps references to all arguments. Reads the size and the scroll position of `area`, but never changes them.
    LogGridLayout(const model::TraceIndex& index, const LogContent& content, const QAbstractScrollArea& area)
        : m_index(index), m_content(&content), m_area(area) {}

    void setContent(const LogContent& content);
    /// Changes the zoom level by `steps`, within its limits. Returns false if the level stays the same.
    bool zoomBy(int steps);
    /// Recomputes all lengths except the height of a row.
    void updateMetrics();
    /// Examines the columns that are new since the last call.
    void findSessionColumns();
    /// Assigns the replicas to rows, and selects their height. Which rows are equal depends on the visible columns.
    void updateRows();

    GridGeometry geometry() const;
    const GridRows& rows() const { return m_rows; }
    /// Returns how many rows fit in the area, but at least one.
    int rowCapacity() const;
    /// Returns the height of an area that shows this many rows at their full height.
    int heightFor(std::size_t rows) const;
    /// The minimum height fits one row. Rows that are colored by term are rarely equal, so up to five of them fit.
    QSize minimumSize() const;

    /// These functions convert between the rows of the grid and those of the content.
    std::optional<GridCell> contentCellAt(QPoint point) const;
    GridCell gridCellOf(GridCell contentCell) const;

private:
    /// What a cell shows. Each level has wider cells than the previous one.
    enum class Zoom { Bar, Zxid, ShortContent, LongContent };

    int cellWidth() const;
    int statusWidth() const;
    /// Returns the rows with the leader first, and with one row for all replicas that look the same.
    GridRows mergedRows() const;

    const model::TraceIndex& m_index;
    const LogContent* m_content;
    const QAbstractScrollArea& m_area;
    Zoom m_zoom = Zoom::ShortContent;
    GridMetrics m_metrics;
    GridRows m_rows;
    std::vector<std::size_t> m_sessionColumns;
    std::size_t m_examinedColumns = 0;  ///< How many columns findSessionColumns() has examined.
};

}  // namespace qs::views
