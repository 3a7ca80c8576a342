// Paints one frame of the log grid. The look of a cell depends only on its state, and never on the protocol.
#pragma once

#include <QCoreApplication>
#include <QFont>

#include "app/gui/ui/style/theme.h"
#include "app/gui/views/txn_log/log_content.h"

class QPainter;

namespace qs::views {

/// Paints the fill and the outline that identify a cell's state inside `box`, and returns the color for its text.
QColor paintCellFrame(QPainter& p, CellState state, const QRectF& box, const Theme& theme);

/// Fits the text of a cell, such as "/config=hello world", into `width`. The end of the value goes first, then the
/// middle of the path, and then all but its last name. A value of a few characters outlasts the path. Returns an
/// empty string if nothing legible fits.
QString shortenedContent(const QString& content, const QFont& font, int width);

/// Returns false if the cells are so narrow that they are plain bars.
bool hasLabeledCells(const GridGeometry& grid);
LogFrame visibleFrame(const model::TraceIndex& index, const LogContent& content, const GridGeometry& grid);

class GridPainter {
    Q_DECLARE_TR_FUNCTIONS(GridPainter)

public:
    static constexpr int CellMargin = 2;  ///< The space between a cell and each side of its column.

    /// Keeps references to all arguments. `frame` is the result of visibleFrame().
    GridPainter(const model::TraceIndex& index, const LogContent& content, const LogFrame& frame,
                const GridGeometry& grid, const Theme& theme);

    /// Paints the background and the cells, and leaves the painter clipped to the cells.
    void paintColumns(QPainter& p) const;
    /// Frames the column that the caption discusses.
    void paintSubject(QPainter& p, std::size_t column) const;
    void paintCurrentCell(QPainter& p, GridCell current, bool hasFocus) const;
    /// Paints the badge of each node to the left of its row, and its status to the right.
    void paintRowLabels(QPainter& p, NodeId selected) const;

private:
    /// Returns the rectangle of a cell without its margins.
    QRectF boxOf(GridCell cell) const;
    /// Like shortenedContent(), but tells a path from the others that are visible.
    QString distinctContent(const QString& content, int width) const;
    void paintColumn(QPainter& p, std::size_t column) const;
    /// Paints the matchIndex and the nextIndex of a Raft follower.
    void paintProgressMarks(QPainter& p, std::size_t row) const;
    void paintBadge(QPainter& p, std::size_t row) const;
    void paintNotes(QPainter& p, std::size_t row) const;

    const model::TraceIndex& m_index;
    const LogContent& m_content;
    const LogFrame& m_frame;
    const GridGeometry& m_grid;
    const Theme& m_theme;
    const bool m_hasText;
    const QFont m_font;
    const QFont m_boldFont;
};

}  // namespace qs::views
