#include "app/ui/style/value_mark.h"

#include <QFontMetricsF>
#include <QtMath>
#include <cmath>

namespace qs::app {

namespace {

constexpr qreal PieceGap = 6;  ///< between the pieces of a line, and between a mark and its name

}  // namespace

QColor valueColor(int number, const Theme& theme) {
    if (number == 0) return theme.observing;
    return number == 1 ? theme.leading : theme.request;
}

QColor valueFill(int number, const Theme& theme) {
    constexpr qreal Part = 0.11;
    const QColor ink = valueColor(number, theme);
    const auto mixed = [](int a, int b) { return static_cast<int>(std::lround(a * Part + b * (1 - Part))); };
    const QColor& ground = theme.surface;
    return {mixed(ink.red(), ground.red()), mixed(ink.green(), ground.green()), mixed(ink.blue(), ground.blue())};
}

void paintValueMark(QPainter& p, int number, QPointF c, qreal half, const QColor& color) {
    p.setPen(Qt::NoPen);
    p.setBrush(color);
    if (number == 0) return p.drawEllipse(c, half, half);
    const int corners = number == 1 ? 4 : number == 2 ? 3 : number + 2;
    const qreal turn = number == 1 ? M_PI / 4 : 0;
    const qreal radius = half * (number == 1 ? 1.28 : 1.2);
    QPolygonF shape;
    for (int i = 0; i < corners; ++i) {
        const qreal angle = turn + 2 * M_PI * i / corners;
        shape << c + QPointF(std::sin(angle), -std::cos(angle)) * radius;
    }
    p.drawPolygon(shape);
}

qreal ValueLine::halfOf(const QFont& font) {
    return QFontMetricsF(font).height() * 0.3;
}

ValueLine& ValueLine::add(const QString& text, const QFont& font, const QColor& color) {
    m_pieces.push_back({text, font, color, QFontMetricsF(font).horizontalAdvance(text), -1});
    return *this;
}

ValueLine& ValueLine::add(const ValueItem& value, const QFont& font, const QColor& ink) {
    const QFontMetricsF metrics(font);
    const QString name = metrics.elidedText(value.name, Qt::ElideMiddle, metrics.averageCharWidth() * 14);
    const qreal width = metrics.horizontalAdvance(name) + 2 * halfOf(font) + PieceGap;
    m_pieces.push_back({name, font, ink.isValid() ? ink : valueColor(value.number, m_theme), width, value.number});
    return *this;
}

qreal ValueLine::width() const {
    qreal out = -PieceGap;
    for (const Piece& piece : m_pieces)
        out += piece.width + PieceGap;
    return std::max(0.0, out);
}

void ValueLine::paint(QPainter& p, QPointF left) const {
    for (const Piece& piece : m_pieces) {
        qreal x = left.x();
        if (piece.mark >= 0) {
            const qreal half = halfOf(piece.font);
            paintValueMark(p, piece.mark, {x + half, left.y()}, half, valueColor(piece.mark, m_theme));
            x += 2 * half + PieceGap;
        }
        const qreal height = QFontMetricsF(piece.font).height();
        p.setFont(piece.font);
        p.setPen(piece.color);
        p.drawText(QRectF(x, left.y() - height / 2, piece.width + PieceGap, height),
                   Qt::AlignLeft | Qt::AlignVCenter | Qt::TextDontClip, piece.text);
        left.rx() += piece.width + PieceGap;
    }
}

}  // namespace qs::app
