#include "app/gui/views/topology/compact_layout.h"

#include <QPolygonF>
#include <algorithm>

#include "app/gui/views/topology/geometry.h"

namespace qs::views {

namespace {

// The following lengths are in pixels at font scale 1.
constexpr qreal MaxNodeRadius = 30;
constexpr qreal MinNodeRadius = 10;
constexpr qreal PartitionGap = 32;
constexpr qreal TitledWidth = 172;    ///< Width that a partition side needs for its icon and title.
constexpr qreal MinRingHeight = 100;  ///< Below this height, a side's nodes form a row to leave space for labels.
constexpr qreal EdgeGap = 8;
constexpr std::size_t MaxSidesPerRow = 3;

using NodeCenters = std::map<NodeId, QPointF>;

/// Arranges the partition sides in a row. With two sides, the side with more nodes is wider. Three sides share the
/// width equally so that their titles fit.
std::vector<PartitionSideRegion> rowOf(const std::vector<NodeSet>& sides, const QRectF& area, qreal gap) {
    const auto weightOf = [&sides](const NodeSet& side) { return sides.size() == 2 ? side.size() + 5 : 1; };
    int all = 0;
    for (const NodeSet& side : sides)
        all += weightOf(side);
    const qreal unit = (area.width() - gap * static_cast<qreal>(sides.size() - 1)) / all;
    std::vector<PartitionSideRegion> out;
    for (const NodeSet& side : sides) {
        const qreal left = out.empty() ? area.left() : out.back().box.right() + gap;
        out.push_back({side, QRectF(left, area.top(), unit * weightOf(side), area.height()), {}});
    }
    return out;
}

/// Returns the node positions of computeLayout(), stretched to fill `bounds`. Leaves space for the crown icon
/// above the leader.
NodeCenters stretchedCenters(const NodeSet& nodes, const QRectF& bounds, qreal radius) {
    Membership subset;
    subset.voters = nodes;
    NodeCenters out = computeLayout(subset, {}, QSizeF(600, 600)).nodeCenters;
    QPolygonF figure;
    for (const auto& [node, center] : out)
        figure << center;
    const QRectF from = figure.boundingRect();
    const qreal crown = radius * 0.62 + 6;
    const QRectF to = bounds.adjusted(radius + EdgeGap, radius + crown, -radius - EdgeGap, -radius - EdgeGap / 2);
    const qreal wide = std::clamp(to.width(), 0.0, radius * 1.7 * nodes.size());
    const qreal high = std::clamp(to.height(), 0.0, wide * 0.7);
    for (auto& [node, center] : out) {
        const QPointF off = center - from.center();
        center = to.center() +
                 QPointF(off.x() * wide / std::max(from.width(), 1.0), off.y() * high / std::max(from.height(), 1.0));
    }
    return out;
}

NodeCenters centersInRow(const NodeSet& nodes, const QRectF& bounds) {
    const qreal step = bounds.width() / nodes.size();
    NodeCenters out;
    qreal x = bounds.left() - step / 2;
    for (const NodeId node : nodes.nodes())
        out[node] = {x += step, bounds.center().y()};
    return out;
}

/// Returns true if the nodes are far enough apart and no link passes through a third node.
bool hasNoOverlaps(const NodeCenters& centres, qreal radius) {
    for (const auto& [a, from] : centres) {
        for (const auto& [b, to] : centres) {
            if (a >= b) continue;
            if (QLineF(from, to).length() < 2.8 * radius) return false;
            for (const auto& [c, third] : centres)
                if (c != a && c != b && distanceToSegment(third, {from, to}) < 1.15 * radius) return false;
        }
    }
    return true;
}

}  // namespace

TopologyLayout computeCompactLayout(const Membership& membership, const std::vector<NodeSet>& sides, QSizeF size,
                                    qreal labelHeight, qreal scale) {
    const QRectF area({}, size);
    TopologyLayout out = computeLayout(membership, sides, size, scale);
    out.isCompact = true;
    if (sides.size() > MaxSidesPerRow) return out;
    if (!sides.empty()) out.sides = rowOf(sides, area.adjusted(2, 2, -2, -EdgeGap), PartitionGap * scale);
    for (const PartitionSideRegion& box : out.sides)
        if (!box.box.isNull()) out.scale = std::clamp(box.box.width() / TitledWidth, 1.0, out.scale);
    for (out.nodeRadius = MaxNodeRadius * scale;; --out.nodeRadius) {
        bool fits = true;
        for (const PartitionSideRegion& box : out.sides) {
            const QRectF bounds = box.box.isNull() ? area : box.box.adjusted(0, PartitionTitleHeight * out.scale, 0, 0);
            const QRectF inner = bounds.adjusted(0, 0, 0, -labelHeight);
            const bool isFlat = !box.box.isNull() && inner.height() < MinRingHeight * scale;
            const NodeCenters centres =
                isFlat ? centersInRow(box.nodes, inner) : stretchedCenters(box.nodes, inner, out.nodeRadius);
            const qreal flatRadius = std::min(inner.height() / 2.6, inner.width() / (2.8 * box.nodes.size()));
            fits = fits && (isFlat ? out.nodeRadius <= flatRadius : hasNoOverlaps(centres, out.nodeRadius));
            for (const auto& [node, center] : centres)
                out.nodeCenters[node] = center;
        }
        if (fits || out.nodeRadius <= MinNodeRadius) return out;
    }
}

}  // namespace qs::views
