#include "app/views/history/txn_log/cell_glyphs.h"

#include <QFontMetrics>
#include <QPainter>
#include <algorithm>

#include "app/views/history/txn_log/log_grid_text.h"

namespace qs::app {

namespace {

constexpr int ShapeSize = 13;
constexpr int Margin = 2;

constexpr EntryStage AllSteps[] = {EntryStage::Logged,    EntryStage::Durable, EntryStage::Acked,
                                   EntryStage::Committed, EntryStage::Applied, EntryStage::Removed};

void paintCheckmark(QPainter& p, QRectF box, const QColor& color) {
    p.setPen(QPen(color, 1.8, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    p.setBrush(Qt::NoBrush);
    const auto at = [&](qreal x, qreal y) { return box.topLeft() + QPointF(box.width() * x, box.height() * y); };
    p.drawPolyline(QPolygonF{at(0.24, 0.54), at(0.43, 0.74), at(0.78, 0.3)});
}

/// Returns the height of the bar for a stage, as a fraction of the cell height.
qreal barHeightOf(EntryStage step) {
    switch (step) {
        case EntryStage::Absent:
            return 0;
        case EntryStage::Logged:
            return 0.2;
        case EntryStage::Durable:
            return 0.4;
        case EntryStage::Acked:
            return 0.6;
        case EntryStage::Committed:
            return 0.8;
        case EntryStage::Applied:
        case EntryStage::Removed:
            return 1;
    }
    return 0;
}

void paintBar(QPainter& p, EntryStatus mark, QRectF box, const Theme& theme) {
    const QColor color = colorOf(mark.stage, theme);
    const qreal height = box.height() * barHeightOf(mark.stage);
    const QRectF bar(box.x(), box.bottom() - height, box.width(), height);
    if (mark.isDurable) {
        p.fillRect(bar, color);
        return;
    }
    p.fillRect(bar, QBrush(color, mark.stage == EntryStage::Removed ? Qt::BDiagPattern : Qt::Dense5Pattern));
}

}  // namespace

QColor colorOf(EntryStage step, const Theme& theme) {
    switch (step) {
        case EntryStage::Absent:
            break;
        case EntryStage::Logged:
            return theme.mutedText;
        case EntryStage::Durable:
            return theme.proposal;
        case EntryStage::Acked:
            return theme.ack;
        case EntryStage::Committed:
        case EntryStage::Applied:
            return theme.commit;
        case EntryStage::Removed:
            return theme.statusError;
    }
    return theme.gridLine;
}

void CellGlyphs::reset(const Theme& theme, const QFont& font, qreal devicePixelRatio, QSize cell) {
    m_theme = theme;
    m_font = font;
    m_ratio = devicePixelRatio;
    m_cell = cell;
    m_cache.clear();
}

int CellGlyphs::labeledCellWidth(const QFont& font) {
    const QFontMetrics metrics(font);
    int widest = 0;
    for (const EntryStage step : AllSteps)
        widest = std::max(widest, metrics.horizontalAdvance(LogGridText::stageName(step)));
    return widest + ShapeSize + 4 * Margin + 10;
}

const QPixmap& CellGlyphs::glyph(EntryStatus mark) {
    const int key = static_cast<int>(mark.stage) * 2 + (mark.isDurable ? 1 : 0);
    auto it = m_cache.find(key);
    if (it == m_cache.end()) it = m_cache.insert(key, draw(mark));
    return *it;
}

/// Paints the shape of a stage: a hollow square for Logged, a half-filled square for Durable, a filled square for
/// Acked, a diamond for Committed, a circle with a checkmark for Applied, and a cross for Removed. If the transaction
/// is not durable, the shape is hollow with a dashed outline. Squares never have a checkmark, which would make them
/// look like check boxes.
void CellGlyphs::paintShape(QPainter& p, EntryStatus mark, QRectF box, const Theme& theme) {
    const QColor color = colorOf(mark.stage, theme);
    QPen rim(color, 1.5);
    if (!mark.isDurable) rim.setDashPattern({2, 1.6});
    const QRectF square = box.adjusted(1, 1, -1, -1);
    const auto outline = [&](const QBrush& fill) {
        p.setPen(rim);
        p.setBrush(fill);
        p.drawRoundedRect(square, 2, 2);
    };
    switch (mark.stage) {
        case EntryStage::Absent:
            break;
        case EntryStage::Logged:
            outline(Qt::NoBrush);
            break;
        case EntryStage::Durable:
            p.fillRect(QRectF(square.x(), square.center().y(), square.width(), square.height() / 2), color);
            outline(Qt::NoBrush);
            break;
        case EntryStage::Acked:
            outline(mark.isDurable ? QBrush(color) : QBrush(Qt::NoBrush));
            break;
        case EntryStage::Committed: {
            const QPointF c = box.center();
            const qreal r = box.width() / 2;
            p.setPen(Qt::NoPen);
            p.setBrush(color);
            p.drawPolygon(QPolygonF{c - QPointF(0, r), c + QPointF(r, 0), c + QPointF(0, r), c - QPointF(r, 0)});
            break;
        }
        case EntryStage::Applied:
            p.setPen(rim);
            p.setBrush(mark.isDurable ? QBrush(color) : QBrush(Qt::NoBrush));
            p.drawEllipse(box.adjusted(0.5, 0.5, -0.5, -0.5));
            paintCheckmark(p, square, mark.isDurable ? theme.surface : color);
            break;
        case EntryStage::Removed:
            p.setPen(QPen(color, 1.8));
            p.drawLine(square.topLeft(), square.bottomRight());
            p.drawLine(square.topRight(), square.bottomLeft());
            break;
    }
}

QPixmap CellGlyphs::draw(EntryStatus mark) const {
    QPixmap pixmap((QSizeF(m_cell) * m_ratio).toSize());
    pixmap.setDevicePixelRatio(m_ratio);
    pixmap.fill(Qt::transparent);
    if (mark.stage == EntryStage::Absent) return pixmap;
    QPainter p(&pixmap);
    const QRectF cell(QPointF(0, 0), QSizeF(m_cell));
    if (m_cell.width() < MinShapeWidth) {
        paintBar(p, mark, cell.adjusted(0, Margin, m_cell.width() > 5 ? -1 : 0, -Margin), m_theme);
        return pixmap;
    }
    p.setRenderHint(QPainter::Antialiasing);
    const QRectF chip = cell.adjusted(1, Margin, -1, -Margin);
    QColor tint = colorOf(mark.stage, m_theme);
    tint.setAlpha(mark.stage == EntryStage::Logged ? 16 : 34);
    p.setPen(Qt::NoPen);
    p.setBrush(tint);
    p.drawRoundedRect(chip, 4, 4);
    const bool showLabel = m_cell.width() >= labeledCellWidth(m_font);
    const qreal left = showLabel ? chip.x() + 6 : chip.center().x() - ShapeSize / 2.0;
    const QRectF shape(left, chip.center().y() - ShapeSize / 2.0, ShapeSize, ShapeSize);
    paintShape(p, mark, shape, m_theme);
    if (!showLabel) return pixmap;
    p.setFont(m_font);
    p.setPen(mark.stage == EntryStage::Removed ? m_theme.statusError : m_theme.text);
    p.drawText(chip.adjusted(ShapeSize + 12, 0, 0, 0), Qt::AlignLeft | Qt::AlignVCenter,
               LogGridText::stageName(mark.stage));
    return pixmap;
}

}  // namespace qs::app
