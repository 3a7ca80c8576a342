#include "app/gui/views/topology/geometry.h"

#include <algorithm>
#include <cmath>

namespace qs::views {

namespace {

/// Sideways offset of each direction of a link from the line between the two node centers.
constexpr qreal LaneOffset = 6;
constexpr qreal RimGap = 5;  ///< Gap between the edge of a node and the ends of its links.

qreal length(QPointF v) {
    return std::hypot(v.x(), v.y());
}

/// Returns the node's box or card, or nullopt if the node is drawn as a disc.
std::optional<QRectF> boxOf(const TopologyLayout& layout, NodeId node) {
    return layout.hasCards() || layout.nodeBoxSizes.contains(node) ? std::optional(nodeRect(layout, node))
                                                                   : std::nullopt;
}

/// Returns the endpoint at `node` of its link to `other`: the center of a disc, or the midpoint of the box edge that
/// faces the other node.
QPointF endOf(const TopologyLayout& layout, NodeId node, NodeId other) {
    const QPointF c = layout.nodeCenters.at(node);
    const std::optional<QRectF> box = boxOf(layout, node);
    if (!box) return c;
    const QPointF d = layout.nodeCenters.at(other) - c;
    if (std::abs(d.x()) >= box->width()) return {d.x() > 0 ? box->right() : box->left(), c.y()};
    return {c.x(), d.y() > 0 ? box->bottom() : box->top()};
}

/// Returns the links within the partition sides, each from its lower to its higher node ID.
std::vector<DirectedLink> linksWithinSides(const TopologyLayout& layout) {
    std::vector<DirectedLink> out;
    for (const PartitionSideRegion& side : layout.sides) {
        const std::vector<NodeId> nodes = side.nodes.nodes();
        for (const NodeId a : nodes)
            for (const NodeId b : nodes)
                if (a < b) out.emplace_back(a, b);
    }
    return out;
}

}  // namespace

Camera Camera::zoomedBy(qreal factor, QPointF view) const {
    const qreal to = std::clamp(scale * factor, MinScale, MaxScale);
    return {to, view - toScene(view) * to};
}

qreal distanceToSegment(QPointF p, const QLineF& line) {
    const QPointF d = line.p2() - line.p1();
    const qreal squared = d.x() * d.x() + d.y() * d.y();
    if (squared <= 0) return length(p - line.p1());
    const qreal t = std::clamp(QPointF::dotProduct(p - line.p1(), d) / squared, 0.0, 1.0);
    return length(p - (line.p1() + t * d));
}

QRectF nodeRect(const TopologyLayout& layout, NodeId node) {
    const auto box = layout.nodeBoxSizes.find(node);
    QSizeF size = QSizeF(2, 2) * layout.nodeRadius;
    if (layout.hasCards()) {
        size = layout.cardSize;
    } else if (box != layout.nodeBoxSizes.end()) {
        size = box->second;
    }
    return {layout.nodeCenters.at(node) - QPointF(size.width(), size.height()) / 2, size};
}

QLineF pathBetween(const QRectF& from, const QRectF& to, QSizeF size) {
    const QLineF line(from.center(), to.center());
    // The fraction of the line after which the moving box has left `rect`.
    const auto exitOf = [&](const QRectF& rect) {
        const QSizeF reach = (rect.size() + size) / 2;
        return std::min(reach.width() / std::max(std::abs(line.dx()), 0.01),
                        reach.height() / std::max(std::abs(line.dy()), 0.01));
    };
    const qreal begin = exitOf(from);
    const qreal end = 1 - exitOf(to);
    const qreal middle = (begin + end) / 2;
    return {line.pointAt(std::min(begin, middle)), line.pointAt(std::max(end, middle))};
}

QLineF lineBetweenNodes(const TopologyLayout& layout, NodeId a, NodeId b) {
    if (layout.hasCards()) return pathBetween(nodeRect(layout, a), nodeRect(layout, b), {0, 0});
    const QLineF whole(endOf(layout, a, b), endOf(layout, b, a));
    const qreal rim = std::min(layout.nodeRadius / std::max(1.0, whole.length()), 0.5);
    return {whole.pointAt(layout.nodeBoxSizes.contains(a) ? 0 : rim),
            whole.pointAt(layout.nodeBoxSizes.contains(b) ? 1 : 1 - rim)};
}

QLineF linkLine(const TopologyLayout& layout, DirectedLink link) {
    if (!layout.nodeBoxSizes.empty()) return lineBetweenNodes(layout, link.first, link.second);
    const QPointF a = layout.nodeCenters.at(link.first);
    const QPointF b = layout.nodeCenters.at(link.second);
    const QPointF d = b - a;
    const qreal l = std::max(1.0, length(d));
    const QPointF along = d / l;
    const QPointF offset(-along.y() * LaneOffset, along.x() * LaneOffset);
    if (layout.hasCards()) return lineBetweenNodes(layout, link.first, link.second).translated(offset);
    const qreal trim = std::min(layout.nodeRadius + RimGap, l / 2);
    return {a + along * trim + offset, b - along * trim + offset};
}

std::vector<QRectF> boxesAround(const QRectF& anchor, QSizeF size, qreal gap) {
    std::vector<QRectF> out;
    for (const qreal x : {anchor.center().x() - size.width() / 2, anchor.left(), anchor.right() - size.width()})
        for (const qreal y : {anchor.top() - gap - size.height(), anchor.bottom() + gap})
            out.emplace_back(QPointF(x, y), size);
    for (const qreal y : {anchor.center().y() - size.height() / 2, anchor.top(), anchor.bottom() - size.height()})
        for (const qreal x : {anchor.right() + gap, anchor.left() - gap - size.width()})
            out.emplace_back(QPointF(x, y), size);
    return out;
}

QRectF boxWithMinOverlap(std::vector<QRectF> candidates, const QRectF& bounds, const std::vector<QRectF>& obstacles) {
    for (QRectF& box : candidates) {
        box.moveLeft(std::max(bounds.left(), std::min(box.left(), bounds.right() - box.width())));
        box.moveTop(std::max(bounds.top(), std::min(box.top(), bounds.bottom() - box.height())));
    }

    const auto coveredArea = [&obstacles](const QRectF& box) {
        qreal sum = 0;
        for (const QRectF& obstacle : obstacles) {
            const QRectF common = obstacle & box;
            sum += common.width() * common.height();
        }
        return sum;
    };
    return std::ranges::min(candidates, {}, coveredArea);
}

std::vector<QRectF> nearestFreeBoxes(const QRectF& anchor, QSizeF size, const QRectF& bounds,
                                     const std::vector<QRectF>& forbidden, const std::vector<QRectF>& avoided) {
    constexpr int DistanceStep = 4;
    std::vector<QRectF> allowed;
    for (int distance = 2; distance < bounds.height(); distance += DistanceStep) {
        std::vector<QRectF> free;
        for (const QRectF& box : boxesAround(anchor, size, distance)) {
            const QRectF inside = boxWithMinOverlap({box}, bounds, {});
            if (overlapsAny(inside, forbidden)) continue;

            allowed.push_back(inside);
            if (!overlapsAny(inside, avoided)) free.push_back(inside);
        }
        if (!free.empty()) return free;
    }

    if (!allowed.empty()) return {boxWithMinOverlap(allowed, bounds, avoided)};
    return {boxWithMinOverlap(boxesAround(anchor, size, 0), bounds, forbidden)};
}

bool lineIntersectsBox(const QLineF& line, const QRectF& box) {
    if (box.contains(line.p1()) || box.contains(line.p2())) return true;
    const QLineF sides[] = {{box.topLeft(), box.topRight()},
                            {box.topRight(), box.bottomRight()},
                            {box.bottomRight(), box.bottomLeft()},
                            {box.bottomLeft(), box.topLeft()}};
    return std::any_of(std::begin(sides), std::end(sides), [&line](const QLineF& side) {
        return line.intersects(side, nullptr) == QLineF::BoundedIntersection;
    });
}

bool overlapsAny(const QRectF& box, const std::vector<QRectF>& others) {
    return std::ranges::any_of(others, [&box](const QRectF& each) { return each.intersects(box); });
}

bool overlapsAnyNode(const TopologyLayout& layout, const QRectF& box) {
    const qreal r = layout.nodeRadius;
    return std::any_of(layout.nodeCenters.begin(), layout.nodeCenters.end(), [&](const auto& node) {
        if (layout.hasCards()) return nodeRect(layout, node.first).intersects(box);
        const QPointF c = node.second;
        const QPointF nearest(std::clamp(c.x(), box.left(), box.right()), std::clamp(c.y(), box.top(), box.bottom()));
        const QPointF away = c - nearest;
        return QPointF::dotProduct(away, away) < r * r;
    });
}

bool overlapsAnyLink(const TopologyLayout& layout, const QRectF& box) {
    return std::ranges::any_of(linksWithinSides(layout), [&](DirectedLink link) {
        return lineIntersectsBox(lineBetweenNodes(layout, link.first, link.second), box);
    });
}

std::optional<NodeId> nodeAt(const TopologyLayout& layout, QPointF point) {
    for (const auto& [id, center] : layout.nodeCenters) {
        if (const auto box = boxOf(layout, id)) {
            if (box->contains(point)) return id;
            continue;
        }
        if (length(point - center) <= layout.nodeRadius + 3) return id;
    }
    return std::nullopt;
}

std::optional<DirectedLink> linkAt(const TopologyLayout& layout, QPointF point, qreal tolerance) {
    std::optional<DirectedLink> best;
    qreal nearest = tolerance;
    for (const auto& [a, b] : linksWithinSides(layout)) {
        for (const DirectedLink& link : {DirectedLink{a, b}, DirectedLink{b, a}}) {
            const qreal distance = distanceToSegment(point, linkLine(layout, link));
            if (distance >= nearest) continue;
            nearest = distance;
            best = link;
        }
    }
    return best;
}

std::vector<DirectedLink> linksCrossedBy(const TopologyLayout& layout, const QLineF& stroke) {
    std::vector<DirectedLink> out = linksWithinSides(layout);
    std::erase_if(out, [&](DirectedLink link) {
        return stroke.intersects(lineBetweenNodes(layout, link.first, link.second)) != QLineF::BoundedIntersection;
    });
    return out;
}

}  // namespace qs::views
