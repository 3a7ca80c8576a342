// Paints the sides of a partition, and the cut between them.
#include <QFontMetricsF>

#include "app/ui/style/icons.h"
#include "app/ui/style/type.h"
#include "app/views/topology/scene_painter.h"

namespace qs::app {

namespace {

constexpr int TitlePixels = 18;
constexpr qreal SignRadius = 13;
constexpr qreal SignAt = 32;  ///< distance of the sign's centre from the left and the upper edge of the island

struct SideStyle {
    QColor color;
    QColor ground;
    Icon sign;
};

/// The look of a side that can write is solid and has a tick; all others have a dashed frame and a sign of their own.
SideStyle lookOf(SideStatus state, const Theme& theme) {
    switch (state) {
        case SideStatus::CanWrite:
            return {theme.good, theme.goodSide, Icon::Tick};
        case SideStatus::Electing:
        case SideStatus::LostLeader:
            return {theme.looking, theme.lookingSide, Icon::Clock};
        case SideStatus::ReadsOnly:
            return {theme.looking, theme.lookingSide, Icon::Watch};
        case SideStatus::CannotCommit:
        case SideStatus::Unconfirmed:
        case SideStatus::Refuses:
            break;
    }
    return {theme.bad, theme.badSide, Icon::Close};
}

void paintSign(QPainter& p, Icon sign, QPointF at, qreal scale, const SideStyle& look) {
    const qreal r = SignRadius * scale;
    p.setPen(Qt::NoPen);
    p.setBrush(look.color);
    p.drawEllipse(at, r, r);
    const qreal half = r * (sign == Icon::Clock ? 0.82 : 0.68);
    paintIcon(p, sign, QRectF(at.x() - half, at.y() - half, 2 * half, 2 * half), look.ground);
}

/// The lines on cuts that make no sides, at the upper left of the picture.
struct ReachLines {
    explicit ReachLines(qreal scale) : title(typeFont(Type::Text, true)), details(typeFont(Type::Text)) {
        title.setPixelSize(scaled(TitlePixels));
        first = QFontMetricsF(title).height();
        second = QFontMetricsF(details).height();
        corner = QPointF(24, 14) * scale;
        indent = 32 * scale;
    }
    QFont title;
    QFont details;
    qreal first;   ///< height of the first line
    qreal second;  ///< height of the second line
    QPointF corner;
    qreal indent;  ///< space for the scissors before the text
};

void paintReach(QPainter& p, const Reach& reach, const QRectF& box, qreal scale, const Theme& theme) {
    const ReachLines lines(scale);
    const qreal size = lines.indent * 0.75;
    paintIcon(p, Icon::Split, {box.left(), box.top() + (lines.first - size) / 2, size, size}, theme.bad);
    p.setFont(lines.title);
    p.setPen(theme.bad);
    p.drawText(QPointF(box.left() + lines.indent, box.top() + QFontMetricsF(lines.title).ascent()), reach.title);
    p.setFont(lines.details);
    p.setPen(theme.muted);
    p.drawText(QPointF(box.left(), box.top() + lines.first + 4 * scale + QFontMetricsF(lines.details).ascent()),
               reach.whoLeads);
}

/// Paints the title in the greatest type that fits into `box`, or in two lines or three.
void paintTitle(QPainter& p, const SideItem& side, const QRectF& box, const QColor& color) {
    QFont font = typeFont(Type::Text, true);
    const int minSize = font.pixelSize();
    font.setPixelSize(scaled(TitlePixels));
    const auto fits = [&] { return QFontMetricsF(font).horizontalAdvance(side.title) <= box.width(); };
    while (font.pixelSize() > minSize && !fits())
        font.setPixelSize(font.pixelSize() - 1);
    p.setFont(font);
    p.setPen(color);
    p.drawText(box, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextWordWrap, fits() ? side.title : side.narrowTitle);
}

/// The place of the scissors in the middle of a gap. The age of the cut stands below them.
QRectF scissorsBox(const QRectF& gap, qreal scale) {
    const qreal size = 24 * scale;
    return {gap.center().x() - size / 2, gap.center().y() - size - 2 * scale, size, size};
}

void paintGap(QPainter& p, const QRectF& gap, qreal scale, const Theme& theme) {
    const QRectF scissors = scissorsBox(gap, scale);
    const qreal x = gap.center().x();
    p.setPen(QPen(theme.muted, 2 * scale, Qt::CustomDashLine, Qt::RoundCap));
    QPen pen = p.pen();
    pen.setDashPattern({0.1, 3.4});
    p.setPen(pen);
    p.drawLine(QPointF(x, gap.top() + 8), QPointF(x, scissors.top() - 22 * scale));
    p.drawLine(QPointF(x, gap.bottom() - 8), QPointF(x, scissors.bottom() + 44 * scale));
    paintIcon(p, Icon::Split, scissors, theme.muted);
}

}  // namespace

void paintSides(QPainter& p, const Scene& scene, const Layout& layout, const Theme& theme) {
    p.setRenderHint(QPainter::Antialiasing);
    const qreal scale = layout.scale;
    for (std::size_t i = 0; i < scene.sides.size(); ++i) {
        const SideStyle look = lookOf(scene.sides[i].state, theme);
        const QRectF box = layout.sides[i].box;
        QPen frame(look.color, 1.5);
        if (scene.sides[i].state != SideStatus::CanWrite) frame.setDashPattern({6, 4});
        p.setPen(frame);
        p.setBrush(look.ground);
        p.drawRoundedRect(box, 24, 24);
        const qreal middle = SignAt * scale;
        paintSign(p, look.sign, box.topLeft() + QPointF(middle, middle), scale, look);
        const qreal left = (SignAt + SignRadius + 9) * scale;
        paintTitle(p, scene.sides[i], QRectF(box.left() + left, box.top(), box.width() - left - 10, 2 * middle),
                   look.color);
    }
    for (const QRectF& gap : gapsOf(layout))
        paintGap(p, gap, scale, theme);
    if (scene.reach) paintReach(p, *scene.reach, reachBox(scene, layout), scale, theme);
}

QRectF reachBox(const Scene& scene, const Layout& layout) {
    if (!scene.reach) return {};
    const ReachLines lines(layout.scale);
    const qreal width = std::max(lines.indent + QFontMetricsF(lines.title).horizontalAdvance(scene.reach->title),
                                 QFontMetricsF(lines.details).horizontalAdvance(scene.reach->whoLeads));
    return {lines.corner, QSizeF(width, lines.first + 4 * layout.scale + lines.second)};
}

QRectF ageBox(const QRectF& gap, qreal scale) {
    const QRectF scissors = scissorsBox(gap, scale);
    return {gap.left(), scissors.bottom() + 4 * scale, gap.width(), 24 * scale};
}

void paintAge(QPainter& p, const QString& age, const Layout& layout, const Theme& theme) {
    p.setFont(typeFont(Type::Table));
    p.setPen(theme.muted);
    for (const QRectF& gap : gapsOf(layout))
        p.drawText(ageBox(gap, layout.scale), Qt::AlignCenter, age);
}

QColor groundOf(const Scene& scene, NodeId node, const Theme& theme) {
    for (const SideItem& side : scene.sides)
        if (side.nodes.contains(node)) return lookOf(side.state, theme).ground;
    return theme.surface;
}

}  // namespace qs::app
