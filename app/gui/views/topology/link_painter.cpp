// Paints the links of the topology canvas, their faults, and the labels of their messages.
#include <QFontMetricsF>
#include <algorithm>
#include <cmath>
#include <numbers>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/paint_cache.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/views/common/message_style.h"
#include "app/gui/views/topology/geometry.h"
#include "app/gui/views/topology/scene_painter.h"

namespace qs::views {

namespace {

constexpr qreal ScissorsRadius = 13;
constexpr qreal LinkHaloWidth = 13;
constexpr qreal PillPadding = 8;

void paintArrow(QPainter& p, const QLineF& line, const QColor& color) {
    const qreal angle = std::atan2(line.dy(), line.dx());
    const QPointF tip = line.p2();
    const auto wing = [&](qreal turn) { return tip - QPointF(std::cos(angle + turn), std::sin(angle + turn)) * 10; };
    ui::drawPolygon(p, Qt::NoPen, color, QPolygonF{tip, wing(0.42), wing(-0.42)});
}

/// Returns the areas that link markers must avoid: the quorum tallies, and the node boxes, because a Paxos link
/// may pass behind an acceptor.
std::vector<QRectF> reservedAreas(const TopologyScene& scene, const TopologyLayout& layout) {
    std::vector<QRectF> out = quorumTallyAreas(scene, layout);
    for (const auto& [node, size] : layout.nodeBoxSizes)
        out.push_back(nodeRect(layout, node));
    return out;
}

/// Returns the position of the scissors icon on a cut link: the midpoint, or another point on the link if the midpoint
/// is occupied.
QPointF scissorsPosition(const QLineF& line, const std::vector<QRectF>& occupied) {
    for (const qreal part : {0.5, 0.35, 0.65, 0.78, 0.22}) {
        const QPointF at = line.pointAt(part);
        const QRectF box(at - QPointF(ScissorsRadius, ScissorsRadius), QSizeF(2, 2) * ScissorsRadius);
        if (!overlapsAny(box, occupied)) return at;
    }
    return line.center();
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
    const qreal half = ScissorsRadius * 0.8;
    ui::paintIcon(p, ui::Icon::Partition, QRectF(c.x() - half, c.y() - half, 2 * half, 2 * half), theme.statusError);
}

void paintLine(QPainter& p, const LinkItem& link, const QLineF& line, const Theme& theme) {
    const bool isProminent = link.isActive && !link.isFaded;
    QPen pen = isProminent ? QPen(theme.linkStroke, 2) : QPen(theme.controlBorder, 1);
    if (link.hasNonCutFault()) pen.setColor(theme.statusError);
    p.setPen(pen);
    p.drawLine(line);
}

/// The halo is pale and lies behind the line, so that it cannot be mistaken for a working link.
void paintLinkHalo(QPainter& p, const QLineF& line, const Theme& theme) {
    QColor color = theme.accent;
    color.setAlpha(40);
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

/// Returns the boxes of the link's fault labels, stacked at the midpoint of the line or below its scissors icon.
std::vector<QRectF> preferredFaultBoxes(const LinkItem& link, QPointF middle, bool hasText) {
    constexpr qreal Gap = 2;
    constexpr qreal IconWidth = 24;
    const QFontMetricsF metrics(ui::uiFont(ui::FontSize::Small));
    const qreal height = metrics.height() + 4;
    const qreal all = static_cast<qreal>(link.faults.size()) * (height + Gap) - Gap;
    qreal top = link.isCut() ? middle.y() + ScissorsRadius + Gap : middle.y() - all / 2;
    std::vector<QRectF> out;
    for (const LinkFault& fault : link.faults) {
        const qreal width =
            !hasText || fault.text.isEmpty() ? IconWidth : metrics.horizontalAdvance(fault.text) + IconWidth + 4;
        out.emplace_back(middle.x() - width / 2, top, width, height);
        top += height + Gap;
    }
    return out;
}

/// Returns the boxes of the link's fault labels at the nearest position that is free of `obstacles`. If there is none,
/// the labels shrink to their icons. If those do not fit either, the boxes are null.
std::vector<QRectF> faultBoxes(const LinkItem& link, const TopologyLayout& layout, const std::vector<QRectF>& occupied,
                               const std::vector<QRectF>& obstacles) {
    if (link.faults.empty()) return {};
    const QLineF line = lineBetweenNodes(layout, link.from, link.to);
    const QPointF middle = scissorsPosition(line, occupied);
    if (layout.size.isEmpty()) return preferredFaultBoxes(link, middle, true);
    const auto isFree = [&](const QRectF& box) {
        return QRectF({}, layout.size).contains(box) && !overlapsAnyNode(layout, box) && !overlapsAny(box, obstacles);
    };
    for (const bool hasText : {true, false}) {
        for (const qreal down : {0, -20, 20, -40, 40}) {
            for (const qreal along : {0.0, -0.15, 0.15, -0.3, 0.3}) {
                const QPointF offset = (line.p2() - line.p1()) * along + QPointF(0, down * layout.scale);
                std::vector<QRectF> boxes = preferredFaultBoxes(link, middle + offset, hasText);
                if (std::ranges::all_of(boxes, isFree)) return boxes;
            }
        }
    }
    return std::vector<QRectF>(link.faults.size());
}

void paintFault(QPainter& p, const LinkFault& fault, const QRectF& chip, const Theme& theme) {
    if (chip.isNull()) return;
    const QColor color = fault.isScenarioHold ? theme.mutedText : theme.statusError;
    ui::drawRoundedRect(p, QPen(color, 1.2), theme.surface, chip, 4);
    paintFaultIcon(p, fault.kind, QPointF(chip.x() + 12, chip.center().y()), color);
    p.setPen(theme.text);
    p.drawText(chip.adjusted(22, 0, 0, 0), Qt::AlignLeft | Qt::AlignVCenter, fault.text);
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
    p.setRenderHint(QPainter::Antialiasing);
    const std::vector<QRectF> occupied = reservedAreas(scene, layout);
    for (const LinkItem& link : scene.links)
        if (link.hasHalo) paintLinkHalo(p, lineBetweenNodes(layout, link.from, link.to), theme);

    // Draw cut and faulty links last, so that they appear on top.
    for (const bool marked : {false, true}) {
        for (const LinkItem& link : scene.links) {
            const QLineF line = lineBetweenNodes(layout, link.from, link.to);
            if ((link.isCut() || link.hasNonCutFault()) != marked) continue;
            if (link.isCut()) {
                paintCut(p, link, line, scissorsPosition(line, occupied), theme);
            } else {
                paintLine(p, link, line, theme);
            }
        }
    }
}

QPointF cutMarkPosition(const TopologyScene& scene, const TopologyLayout& layout, DirectedLink link) {
    return scissorsPosition(lineBetweenNodes(layout, link.first, link.second), reservedAreas(scene, layout));
}

void paintCuttingStroke(QPainter& p, const QLineF& stroke, const Theme& theme) {
    p.setRenderHint(QPainter::Antialiasing);
    p.setPen(QPen(theme.statusError, 2, Qt::DotLine, Qt::RoundCap));
    p.drawLine(stroke);

    QRectF icon({}, QSizeF(1.6, 1.6) * ScissorsRadius);
    icon.moveBottomLeft(stroke.p2());
    ui::paintIcon(p, ui::Icon::Partition, icon, theme.statusError);
}

void paintLinkFaults(QPainter& p, const TopologyScene& scene, const std::vector<QRectF>& boxes, const Theme& theme) {
    p.setRenderHint(QPainter::Antialiasing);
    p.setFont(ui::uiFont(ui::FontSize::Small));
    auto box = boxes.begin();
    for (const LinkItem& link : scene.links)
        for (const LinkFault& fault : link.faults)
            paintFault(p, fault, *box++, theme);
}

std::vector<QRectF> linkFaultBoxes(const TopologyScene& scene, const TopologyLayout& layout) {
    if (std::ranges::all_of(scene.links, [](const LinkItem& link) { return link.faults.empty(); })) return {};
    const std::vector<QRectF> occupied = reservedAreas(scene, layout);
    std::vector<QRectF> obstacles = scene.paxos ? std::vector<QRectF>() : labelBoxes(scene, layout);
    obstacles.insert(obstacles.end(), occupied.begin(), occupied.end());
    const auto fixedCount = std::ssize(obstacles);
    for (const LinkItem& link : scene.links)
        std::ranges::copy(faultBoxes(link, layout, occupied, obstacles), std::back_inserter(obstacles));
    return {obstacles.begin() + fixedCount, obstacles.end()};
}

QSizeF pillSize(const QString& text) {
    const QFontMetricsF metrics(ui::uiFont(ui::FontSize::Small, true));
    const qreal height = metrics.height() + 5;
    return {metrics.horizontalAdvance(text) + PillPadding + height + 1, height};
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
        cache.setFont(ui::uiFont(ui::FontSize::Small, true));
        cache.setPen(textColor);
        const QFontMetrics metrics = cache.fontMetrics();
        cache.drawText(QPointF(at.left() + PillPadding, at.center().y() + (metrics.ascent() - metrics.descent()) / 2.0),
                       text);
    });
}

}  // namespace qs::views
