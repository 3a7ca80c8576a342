// Draws text and shapes with an explicit style, so that a drawing does not depend on what was painted before it. Each
// function leaves its font, pen and brush set on the painter.
#pragma once

#include <QPainter>

namespace qs::ui {

inline void drawText(QPainter& p, const QFont& font, const QColor& color, const QRectF& box, int flags,
                     const QString& text) {
    p.setFont(font);
    p.setPen(color);
    p.drawText(box, flags, text);
}

inline void drawRoundedRect(QPainter& p, const QPen& outline, const QBrush& fill, const QRectF& box, qreal radius) {
    p.setPen(outline);
    p.setBrush(fill);
    p.drawRoundedRect(box, radius, radius);
}

inline void drawEllipse(QPainter& p, const QPen& outline, const QBrush& fill, const QRectF& box) {
    p.setPen(outline);
    p.setBrush(fill);
    p.drawEllipse(box);
}

inline void drawCircle(QPainter& p, const QPen& outline, const QBrush& fill, QPointF center, qreal radius) {
    drawEllipse(p, outline, fill, QRectF(center.x() - radius, center.y() - radius, 2 * radius, 2 * radius));
}

inline void drawPolygon(QPainter& p, const QPen& outline, const QBrush& fill, const QPolygonF& corners) {
    p.setPen(outline);
    p.setBrush(fill);
    p.drawPolygon(corners);
}

}  // namespace qs::ui
