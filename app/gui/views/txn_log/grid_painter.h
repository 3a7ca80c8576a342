// Paints one frame of the log grid.
#pragma once

#include <QCoreApplication>
#include <QFont>

#include "app/gui/ui/style/theme.h"
#include "app/gui/views/txn_log/log_content.h"

class QPainter;

namespace qs::views {

/// The heading of an epoch or a slot.
struct ColumnHeader {
    QRect rect;
    /// The heading text, such as "Epoch 2, led by node 3". Shortened or left empty if space is tight. The last heading
    /// may extend past its columns.
    QString label;
};

/// Paints the fill and the outline that identify a cell's state, and returns the color for its text.
/// A valid `hue` replaces the color of the state.
QColor paintCellFrame(QPainter& p, CellState state, const QRectF& box, const Theme& theme, const QColor& hue = {});
/// Paints the mark of a commit point along the right edge of `cell`.
void paintCommitMark(QPainter& p, const QRectF& cell, const Theme& theme);

/// Returns the header of a row that several nodes share, such as "Nodes 1–3, 5".
QString mergedRowLabel(NodeSet nodes);

/// For each row of the grid, the indexes in LogContent::replicas() of the nodes that it shows.
using GridRows = std::vector<std::vector<std::size_t>>;

class GridPainter {
    Q_DECLARE_TR_FUNCTIONS(GridPainter)

public:
    GridPainter(const model::TraceIndex& index, const LogContent& content, const GridRows& rows,
                const GridGeometry& grid, const Theme& theme);

    /// Returns the headings of the visible columns that existed at the displayed time.
    std::vector<ColumnHeader> headers() const;
    /// Paints the background, the headings and the cells, and leaves the painter clipped to the cells.
    void paintColumns(QPainter& p) const;
    /// Frames the column that the caption discusses.
    void paintSubject(QPainter& p, std::size_t column) const;
    void paintCurrentCell(QPainter& p, GridCell current, bool hasFocus) const;
    /// Paints the ID and role of each replica to the left of its row, and its status to the right.
    void paintRowLabels(QPainter& p, NodeId selected) const;

private:
    void paintColumn(QPainter& p, std::size_t column) const;

    const model::TraceIndex& m_index;
    const LogContent& m_content;
    const GridRows& m_rows;
    const GridGeometry m_grid;
    const LogFrame m_frame;  ///< The visible columns.
    const Theme m_theme;
    const QFont m_font;
    const QFont m_boldFont;
};

}  // namespace qs::views
