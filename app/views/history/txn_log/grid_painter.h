// Paints one frame of the log grid.
#pragma once

#include <QCoreApplication>
#include <QPainter>

#include "app/model/history/trace_index.h"
#include "app/views/history/txn_log/cell_glyphs.h"
#include "app/views/history/txn_log/grid_geometry.h"

namespace qs::app {

/// The visible columns of an epoch.
struct EpochHeader {
    Epoch epoch;
    QRect rect;
    /// The heading text, such as "epoch 2". Shortened to "2" or left empty if space is tight. The last heading may
    /// extend past its columns.
    QString label;
    bool existsAtCursor = false;  ///< Whether the epoch's first visible transaction existed at the displayed time.
};

class GridPainter {
    Q_DECLARE_TR_FUNCTIONS(GridPainter)
public:
    static constexpr int LegendShapeWidth = 18;

    GridPainter(const TraceIndex& index, const TxnLogIndex& logIndex, const GridGeometry& grid, const Theme& theme,
                const QFont& font)
        : m_index(index), m_logIndex(logIndex), m_grid(grid), m_theme(theme), m_font(font) {}

    std::vector<EpochHeader> epochHeaders() const;
    /// Paints the background, the column headers and the cells, and leaves the painter clipped to the cells.
    void paintColumns(QPainter& p, CellGlyphs& glyphs) const;
    /// Frames the current cell and shades its column.
    void paintCurrentCell(QPainter& p, GridCell current, bool hasFocus) const;
    /// Paints the ID and role of each replica to the left of its row.
    void paintRowHeaders(QPainter& p, NodeId selected) const;
    /// Paints the legend of transaction stages. `items` holds the rectangle of each stage, starting with
    /// EntryStage::Logged, relative to the footer.
    void paintLegend(QPainter& p, const std::vector<QRect>& items) const;

private:
    /// Returns true for session creation, which is painted fainter than a write.
    bool isDimmed(trace::TxnRef txn) const { return opensSession(txn, m_index.tables()); }
    trace::TxnRef txnAt(std::size_t column) const { return m_logIndex.columns()[column]; }
    void paintRows(QPainter& p) const;
    void paintEpochs(QPainter& p) const;
    void paintColumnHeaders(QPainter& p) const;
    void paintCells(QPainter& p, CellGlyphs& glyphs) const;
    void paintCorner(QPainter& p) const;

    const TraceIndex& m_index;
    const TxnLogIndex& m_logIndex;
    const GridGeometry m_grid;
    const Theme& m_theme;
    const QFont m_font;
};

}  // namespace qs::app
