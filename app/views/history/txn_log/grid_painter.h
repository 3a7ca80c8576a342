// Paints one frame of the log grid.
#pragma once

#include <QFont>

#include "app/ui/style/theme.h"
#include "app/views/history/txn_log/grid_geometry.h"
#include "app/views/history/txn_log/log_snapshot.h"

class QPainter;

namespace qs::app {

/// The visible columns of an epoch.
struct EpochHeader {
    Epoch epoch;
    QRect rect;
    /// The heading text, such as "Epoch 2, led by node 3". Shortened or left empty if space is tight. The last heading
    /// may extend past its columns.
    QString label;
};

/// Paints the fill and the outline that identify a cell's state, and returns the color for its text.
QColor paintCellFrame(QPainter& p, CellState state, const QRectF& box, const Theme& theme);
/// Paints the mark of a commit point along the right edge of `cell`.
void paintCommitMark(QPainter& p, const QRectF& cell, const Theme& theme);

class GridPainter {
    Q_DECLARE_TR_FUNCTIONS(GridPainter)
public:
    GridPainter(const TraceIndex& index, const TxnLogIndex& logIndex, const GridGeometry& grid, const Theme& theme);

    /// Returns the headings of the visible epochs that existed at the displayed time.
    std::vector<EpochHeader> epochHeaders() const;
    /// Paints the background, the epoch headings and the cells, and leaves the painter clipped to the cells.
    void paintColumns(QPainter& p) const;
    void paintCurrentCell(QPainter& p, GridCell current, bool hasFocus) const;
    /// Paints the ID and role of each replica to the left of its row, and its status to the right.
    void paintRowLabels(QPainter& p, NodeId selected) const;

private:
    trace::TxnRef txnAt(std::size_t column) const { return m_logIndex.columns()[column]; }
    void paintColumn(QPainter& p, std::size_t column) const;

    const TraceIndex& m_index;
    const TxnLogIndex& m_logIndex;
    const LogSnapshot m_snapshot;
    const GridGeometry m_grid;
    const Theme& m_theme;
    const QFont m_font;
    const QFont m_boldFont;
};

}  // namespace qs::app
