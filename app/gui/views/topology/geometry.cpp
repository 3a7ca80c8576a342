#include "app/gui/views/topology/geometry.h"

#include <algorithm>
#include <cmath>

namespace qs::views {

namespace {

/// Returns true if the middle of any other link is near the point. That happens at the center of an even ring.
bool isAtMiddleOfOtherLink(const TopologyLayout& layout, DirectedLink link, QPointF point) {
    constexpr qreal MinDistance = 20;
    for (const auto& [a, one] : layout.nodes) {
        for (const auto& [b, other] : layout.nodes) {
            if (b <= a || DirectedLink{a, b} == link) continue;
            if (QLineF(point, (one.card.center() + other.card.center()) / 2).length() < MinDistance) return true;
        }
    }
    return false;
}

}  // namespace

Camera Camera::zoomedBy(qreal factor, QPointF view) const {
    const qreal to = std::clamp(scale * factor, MinScale, MaxScale);
    return {to, view - toScene(view) * to};
}

QRectF boxOf(const TopologyLayout& layout, PartitionGap gap) {
    return {layout.regions.at(gap.leftSide).topRight(), layout.regions.at(gap.leftSide + 1).bottomLeft()};
}

qreal distanceToSegment(QPointF p, const QLineF& line) {
    const QPointF d = line.p2() - line.p1();
    const qreal squared = QPointF::dotProduct(d, d);
    const qreal t = squared > 0 ? QPointF::dotProduct(p - line.p1(), d) / squared : 0;
    return QLineF(p, line.pointAt(std::clamp(t, 0.0, 1.0))).length();
}

QLineF linkLine(const TopologyLayout& layout, DirectedLink link, QSizeF box) {
    const QRectF& from = layout.card(link.first);
    const QRectF& to = layout.card(link.second);
    QLineF line(from.center(), to.center());
    QSizeF reach = (from.size() + box) / 2;

    // Between columns, a link joins the facing edges. A line to the center would pass behind the neighboring cards.
    if (layout.hasColumns) {
        const QPointF half(std::copysign(0.5, line.dx()), 0);
        line = {line.p1() + half * from.width(), line.p2() - half * to.width()};
        reach = {box.width() / 2, qInf()};
    }

    // The fraction of the line after which the box has left the card.
    const qreal exit = std::min({reach.width() / std::max(std::abs(line.dx()), 0.01),
                                 reach.height() / std::max(std::abs(line.dy()), 0.01), 0.5});
    return {line.pointAt(exit), line.pointAt(1 - exit)};
}

QPointF linkAnchor(const TopologyLayout& layout, DirectedLink link) {
    const DirectedLink ends = std::minmax(link.first, link.second);
    const QLineF line = linkLine(layout, ends);
    for (const qreal fraction : {0.5, 0.35, 0.65, 0.2, 0.8}) {
        const QPointF point = line.pointAt(fraction);
        if (!overlapsAnyCard(layout, boxAround(point, ScissorsSize)) && !isAtMiddleOfOtherLink(layout, ends, point))
            return point;
    }
    return line.center();
}

bool overlapsAny(const QRectF& box, const std::vector<QRectF>& others) {
    return std::ranges::any_of(others, [&box](const QRectF& each) { return each.intersects(box); });
}

bool overlapsAnyCard(const TopologyLayout& layout, const QRectF& box) {
    return std::ranges::any_of(layout.nodes, [&box](const auto& node) { return node.second.card.intersects(box); });
}

std::optional<NodeId> nodeAt(const TopologyLayout& layout, QPointF point) {
    for (const auto& [node, place] : layout.nodes)
        if (place.card.contains(point)) return node;
    return std::nullopt;
}

std::optional<std::size_t> indexOfBoxAt(std::span<const QRectF> boxes, QPointF point) {
    for (std::size_t i = 0; i < boxes.size(); ++i)
        if (boxes[i].contains(point)) return i;
    return std::nullopt;
}

}  // namespace qs::views
