// The pictures of the log grid's cells, drawn once and cached. Each step has its own shape, and its word beside it if
// the cell is wide enough. In a narrow cell a bar replaces the shape; its height and filling show the step.
#pragma once

#include <QHash>
#include <QPixmap>

#include "app/ui/style/theme.h"
#include "app/views/history/txn_log/txn_log_index.h"

namespace qs::app {

QColor colorOf(EntryStep step, const Theme& theme);

class CellGlyphs {
public:
    /// Least width of a cell with a shape, in pixels; a narrower cell has a bar.
    static constexpr int MinShapeWidth = 18;

    void reset(const Theme& theme, const QFont& font, qreal devicePixelRatio, QSize cell);
    /// The picture of a cell with this mark, in the size of a cell.
    const QPixmap& glyph(EntryMark mark);
    /// Width of a cell that has room for a shape and the longest word, in pixels.
    static int labeledCellWidth(const QFont& font);
    static void paintShape(QPainter& p, EntryMark mark, QRectF box, const Theme& theme);

private:
    QPixmap draw(EntryMark mark) const;

    Theme m_theme = lightTheme();
    QFont m_font;
    qreal m_ratio = 1;
    QSize m_cell;
    QHash<int, QPixmap> m_cache;
};

}  // namespace qs::app
