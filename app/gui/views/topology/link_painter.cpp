// Paints the links of the stage, their faults, and the labels of their messages.
#include <QFontMetricsF>
#include <algorithm>
#include <cmath>
#include <numbers>

#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/paint_cache.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/views/common/message_style.h"
#include "app/gui/views/topology/geometry.h"
#include "app/gui/views/topology/scene_painter.h"

namespace qs::views {

namespace {

constexpr qreal ScissorsRadius = 12;
constexpr qreal LinkHaloWidth = 13;
constexpr qreal PillPadding = 8;
constexpr qreal PillHeight = 20;
constexpr qreal FaultIconWidth = 24;

void paintArrow(QPainter& p, const QLineF& line, const QColor& color) {
    const qreal angle = std::atan2(line.dy(), line.dx());
    const QPointF tip = line.p2();
    const auto wing = [&](qreal turn) { return tip - QPointF(std::cos(angle + turn), std::sin(angle + turn)) * 10; };
    ui::drawPolygon(p, Qt::NoPen, color, QPolygonF{tip, wing(0.42), wing(-0.42)});
}

/// Paints a cut link with a scissors icon at `c`. A one-way cut also gets an arrow in the cut direction.
void paintCut(QPainter& p, const LinkItem& link, const QLineF& line, QPointF c, const Theme& theme) {
    QPen pen(theme.statusError, 2);
    pen.setDashPattern({4, 3});
    p.setPen(pen);
    p.drawLine(line);
    if (!link.isCutBackward) paintArrow(p, line, theme.statusError);
    if (!link.isCutForward) paintArrow(p, {line.p2(), line.p1()}, theme.statusError);
    ui::drawCircle(p, Qt::NoPen, theme.surface, c, ScissorsRadius);
    ui::paintIcon(p, ui::Icon::Partition, boxAround(c, ScissorsSize), theme.statusError);
}

void paintLine(QPainter& p, const LinkItem& link, const QLineF& line, const Theme& theme) {
    const bool isProminent = link.isActive && !link.isFaded;
    QPen pen = isProminent ? QPen(theme.linkStroke, 1.6) : QPen(theme.controlBorder, 0.8);
    if (link.hasNonCutFault()) pen.setColor(theme.statusError);
    p.setPen(pen);
    p.drawLine(line);
}

/// The halo is pale and lies behind the line, so that it cannot be mistaken for a working link.
void paintLinkHalo(QPainter& p, const QLineF& line, const Theme& theme) {
    QColor color = theme.accent;
    color.setAlpha(60);
    p.setPen(QPen(color, LinkHaloWidth, Qt::SolidLine, Qt::RoundCap));
    p.drawLine(line);
}

/// Paints the icon of a link fault: two bars for held messages, a clock for a delay, and otherwise a blocked pipe.
void paintFaultIcon(QPainter& p, FaultKind kind, QPointF c, const QColor& color) {
    p.setPen(QPen(color, 1.8, Qt::SolidLine, Qt::RoundCap));
    p.setBrush(Qt::NoBrush);
    switch (kind) {
        case FaultKind::Hold:
            p.drawLine(c + QPointF(-2, -4), c + QPointF(-2, 4));
            p.drawLine(c + QPointF(2.5, -4), c + QPointF(2.5, 4));
            break;
        case FaultKind::Delay:
            p.drawEllipse(c, 5, 5);
            p.drawLine(c, c + QPointF(0, -3.4));
            p.drawLine(c, c + QPointF(2.4, 0));
            break;
        default:
            p.drawLine(c + QPointF(-5, -4), c + QPointF(5, -4));
            p.drawLine(c + QPointF(-5, 4), c + QPointF(5, 4));
            p.fillRect(QRectF(c.x() - 2.5, c.y() - 4, 5, 8), color);
            break;
    }
}

/// Stacks the labels of `faults` at the link's anchor. On a cut link, the first `countAbove` are above the scissors,
/// and the others below.
std::vector<FaultLabel> stackedLabels(const std::vector<LinkFault>& faults, QPointF anchor, bool isCut,
                                      std::size_t countAbove = 0) {
    constexpr qreal Height = 18;
    constexpr qreal Pitch = Height + 2;
    const QFontMetricsF metrics(stageFont());
    const qreal rowsAbove = isCut ? static_cast<qreal>(countAbove) : static_cast<qreal>(faults.size()) / 2;
    anchor.ry() += Pitch / 2 - Pitch * rowsAbove - (isCut ? ScissorsRadius : 0);

    std::vector<FaultLabel> out;
    for (const LinkFault& fault : faults) {
        if (isCut && out.size() == countAbove) anchor.ry() += 2 * ScissorsRadius;

        const qreal textWidth = fault.text.isEmpty() ? 0 : metrics.horizontalAdvance(fault.text) + 4;
        out.push_back({fault, boxAround(anchor, {FaultIconWidth + textWidth, Height})});
        anchor.ry() += Pitch;
    }
    return out;
}

/// Paints a pill and its arrow, without the text.
void paintPillShape(QPainter& p, const QRectF& box, qreal angle, const QColor& color, bool isBlocked,
                    const Theme& theme) {
    const qreal radius = box.height() / 2;
    const QColor ink = isBlocked ? color : theme.surface;
    ui::drawRoundedRect(p, isBlocked ? QPen(color, 1.3, Qt::DashLine) : QPen(theme.surface, 1),
                        isBlocked ? theme.surface : color, box, radius);
    const QPointF center(box.right() - radius, box.center().y());
    const QPointF reach = QPointF(std::cos(angle), std::sin(angle)) * radius * 0.55;
    p.setPen(QPen(ink, 1.6));
    p.drawLine(center - reach, center);
    paintArrowhead(p, center + reach / 2, angle, radius * 0.62, ink);
}

}  // namespace

void paintLinks(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Theme& theme) {
    for (const LinkItem& link : scene.links)
        if (link.hasHalo) paintLinkHalo(p, linkLine(layout, link.ends()), theme);

    for (const LinkItem& link : scene.links)
        if (!link.isCut()) paintLine(p, link, linkLine(layout, link.ends()), theme);

    // The scissors cover the links that cross them.
    for (const LinkItem& link : scene.links)
        if (link.isCut()) paintCut(p, link, linkLine(layout, link.ends()), linkAnchor(layout, link.ends()), theme);
}

void paintCuttingStroke(QPainter& p, const QLineF& stroke, const Theme& theme) {
    p.setRenderHint(QPainter::Antialiasing);
    p.setPen(QPen(theme.statusError, 2, Qt::DotLine, Qt::RoundCap));
    p.drawLine(stroke);

    QRectF icon({}, ScissorsSize);
    icon.moveBottomLeft(stroke.p2());
    ui::paintIcon(p, ui::Icon::Partition, icon, theme.statusError);
}

std::vector<FaultLabel> placeFaultLabels(const TopologyScene& scene, const TopologyLayout& layout) {
    std::vector<FaultLabel> out;
    const auto isFree = [&](const FaultLabel& label) {
        const auto isCovered = [&label](const FaultLabel& other) { return other.box.intersects(label.box); };
        return QRectF({}, layout.size).contains(label.box) && !overlapsAnyCard(layout, label.box) &&
               std::ranges::none_of(out, isCovered);
    };

    for (const LinkItem& link : scene.links) {
        if (link.faults.empty()) continue;

        LinkFault icon = link.faults.front();
        icon.text.clear();
        const QPointF anchor = linkAnchor(layout, link.ends());
        std::vector<FaultLabel> labels = stackedLabels(link.faults, anchor, link.isCut());
        if (!std::ranges::all_of(labels, isFree))
            labels = stackedLabels(link.faults, anchor, link.isCut(), link.faults.size() / 2);
        if (!std::ranges::all_of(labels, isFree)) labels = stackedLabels({icon}, anchor, link.isCut());
        if (std::ranges::all_of(labels, isFree)) out.append_range(labels);
    }
    return out;
}

void paintFaultLabels(QPainter& p, const std::vector<FaultLabel>& labels, const Theme& theme) {
    for (const auto& [fault, box] : labels) {
        const QColor color = fault.isScenarioHold ? theme.mutedText : theme.statusError;
        ui::drawRoundedRect(p, QPen(color, 1.2), theme.surface, box, 4);
        paintFaultIcon(p, fault.kind, QPointF(box.left() + FaultIconWidth / 2, box.center().y()), color);
        ui::drawText(p, stageFont(), theme.text, box.adjusted(FaultIconWidth - 2, 0, 0, 0), Qt::AlignVCenter,
                     fault.text);
    }
}

QSizeF pillSize(const QString& text) {
    const QFontMetricsF metrics(stageFont(StageTextSize, true));
    return {metrics.horizontalAdvance(text) + PillPadding + PillHeight + 1, PillHeight};
}

/// Pills move in every frame but rarely change, so they are drawn from a cache.
void paintPill(QPainter& p, const QRectF& box, const QString& text, qreal angle, const QColor& color, bool isBlocked,
               const Theme& theme) {
    // At whole pixels, a moving pill needs only one cached drawing. The shape is cached without the text, because many
    // messages share it. std::cref() keeps std::function from allocating.
    constexpr qreal AngleStep = std::numbers::pi / 8;
    const QTransform toDevice = p.deviceTransform();
    const QRectF snapped(toDevice.inverted().map(QPointF(toDevice.map(box.topLeft()).toPoint())), box.size());
    const int steps = qRound(angle / AngleStep);
    const auto shape = [&](QPainter& cache, const QRectF& at) {
        paintPillShape(cache, at, steps * AngleStep, color, isBlocked, theme);
    };
    ui::paintCached(p, snapped, qHashMulti(0, steps, color.rgba(), isBlocked, theme.surface.rgba()), std::cref(shape));
    const QColor textColor = isBlocked ? color : theme.surface;
    ui::paintCached(p, snapped, qHashMulti(0, text, textColor.rgba()), [&](QPainter& cache, const QRectF& at) {
        cache.setFont(stageFont(StageTextSize, true));
        cache.setPen(textColor);
        const QFontMetrics metrics = cache.fontMetrics();
        cache.drawText(QPointF(at.left() + PillPadding, at.center().y() + (metrics.ascent() - metrics.descent()) / 2.0),
                       text);
    });
}

}  // namespace qs::views
