// Cached glyphs for the cells of the log grid. Each transaction stage (logged, durable, and so on) has a distinct
// shape, with a label if the cell is wide enough. Narrow cells show a bar instead, whose height and fill indicate the
// stage.
#pragma once

#include <QHash>
#include <QPixmap>

#include "app/ui/style/theme.h"
#include "app/views/history/txn_log/txn_log_index.h"

namespace qs::app {

QColor colorOf(EntryStage step, const Theme& theme);

class CellGlyphs {
public:
    /// Minimum cell width for a shape, in pixels. Narrower cells show a bar.
    static constexpr int MinShapeWidth = 18;

    void reset(const Theme& theme, const QFont& font, qreal devicePixelRatio, QSize cell);
    /// Returns the cell-sized glyph for `mark`.
    const QPixmap& glyph(EntryStatus mark);
    /// Returns the cell width in pixels that fits a shape and the longest label.
    static int labeledCellWidth(const QFont& font);
    static void paintShape(QPainter& p, EntryStatus mark, QRectF box, const Theme& theme);

private:
    QPixmap draw(EntryStatus mark) const;

    Theme m_theme = lightTheme();
    QFont m_font;
    qreal m_ratio = 1;
    QSize m_cell;
    QHash<int, QPixmap> m_cache;
};

}  // namespace qs::app
