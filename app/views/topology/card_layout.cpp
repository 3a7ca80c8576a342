#include "app/views/topology/card_layout.h"

#include <algorithm>
#include <cmath>
#include <optional>

#include "app/views/topology/compact_layout.h"
#include "app/views/topology/geometry.h"

namespace qs::app {

namespace {

// The following lengths are in pixels at a font scale of 1.
constexpr qreal NodeCardWidths[] = {208, 176};  ///< In order of preference.
constexpr QSizeF QuorumTallySize(172, 64);
constexpr QSizeF TypicalClientCardSize(190, ClientCardHeight);
/// Two cards need this horizontal or this vertical distance, so that a message label fits between them.
constexpr QSizeF MinNodeCardDistance(116, 28);
constexpr qreal LayoutGap = 10;
constexpr qreal SearchStep = 12;

QRectF inflated(const QRectF& box, qreal margin) {
    return box.adjusted(-margin, -margin, margin, margin);
}

/// Returns the box within `area` that has the lowest cost and keeps its distance from all obstacles, or nullopt. The
/// cost of a box is its distance from `anchor` plus `penalty`.
template <class Penalty>
std::optional<QRectF> findSpace(const QRectF& area, QSizeF size, const std::vector<QRectF>& obstacles, QPointF anchor,
                                qreal scale, Penalty penalty) {
    std::optional<QRectF> best;
    qreal bestCost = 0;
    for (qreal y = area.top(); y + size.height() <= area.bottom(); y += SearchStep * scale) {
        for (qreal x = area.left(); x + size.width() <= area.right(); x += SearchStep * scale) {
            const QRectF box({x, y}, size);
            qreal cost = QLineF(anchor, box.center()).length();
            if (best && cost >= bestCost) continue;
            const QRectF padded = inflated(box, LayoutGap * scale);
            if (overlapsAny(padded, obstacles)) continue;
            cost += penalty(padded);
            if (best && cost >= bestCost) continue;
            best = box;
            bestCost = cost;
        }
    }
    return best;
}

/// Returns the free box nearest to `leader`. If possible, the box avoids the leader's links and their fault labels, and
/// leaves room for node labels that are wider than usual, such as those with a long role name or a fault.
std::optional<QRectF> findTallySpace(const TopologyLayout& layout, NodeId leader, const QRectF& area) {
    constexpr qreal LinkPenalty = 2000;
    constexpr qreal FaultLabelPenalty = 400;
    constexpr qreal WideLabelPenalty = 400;
    const qreal overhang = layout.hasCards() ? 0 : 64 * layout.scale;
    const QSizeF faultLabels = QSizeF(190, 48) * layout.scale;
    const NodeSet nodes = layout.sideOf(leader).nodes;
    std::vector<QLineF> links;
    for (const NodeId other : nodes.nodes())
        if (other != leader) links.push_back(lineBetweenNodes(layout, leader, other));
    const std::vector<QRectF> obstacles = nodeObstacles(layout, nodes);
    const auto penalty = [&](const QRectF& box) {
        const QRectF widened = box.adjusted(-overhang, 0, overhang, 0);
        qreal out = overlapsAny(widened, obstacles) ? WideLabelPenalty : 0;
        for (const QLineF& link : links) {
            const QRectF labels(link.center() - QPointF(faultLabels.width(), faultLabels.height()) / 2, faultLabels);
            out += lineIntersectsBox(link, box) ? LinkPenalty : labels.intersects(box) ? FaultLabelPenalty : 0;
        }
        return out * layout.scale;
    };
    return findSpace(area, QuorumTallySize * layout.scale, obstacles, layout.nodeCenters.at(leader), layout.scale,
                     penalty);
}

/// Returns the free box nearest to the top right corner of `area`, with as many rows as fit beside the links.
QRectF findElectionSpace(const TopologyLayout& layout, NodeSet nodes, int voterCount, const QRectF& area) {
    constexpr int MaxCandidateRows = 4;
    const std::vector<QRectF> obstacles = nodeObstacles(layout, nodes);
    QPolygonF mesh;
    for (const NodeId node : nodes.nodes())
        mesh << layout.nodeCenters.at(node);
    const auto penalty = [&](const QRectF& box) { return mesh.intersects(box) ? area.width() + area.height() : 0; };
    const qreal width = std::max(QuorumTallySize.width(), 66 + 18.0 * voterCount);
    QRectF out;
    const auto costOf = [&](const QRectF& box) {
        return penalty(box) + QLineF(area.topRight(), box.topRight()).length();
    };
    for (int rows = std::min(nodes.size(), MaxCandidateRows); rows >= (out.isNull() || penalty(out) > 0 ? 1 : 2);
         --rows) {
        const auto box = findSpace(area, QSizeF(width, ElectionRowHeight * (rows + 1) + 2) * layout.scale, obstacles,
                                   area.topRight(), layout.scale, penalty);
        if (box && (out.isNull() || costOf(*box) + 1 < costOf(out))) out = *box;
    }
    return out;
}

/// Returns `count` points of a regular polygon in clockwise order, stretched to fill the square from -1 to 1. Two
/// points form a row, or a column if `isUpright` is true.
std::vector<QPointF> unitRing(std::size_t count, bool isUpright) {
    if (count == 1) return {{0, 0}};
    if (count == 2) return isUpright ? std::vector<QPointF>{{0, -1}, {0, 1}} : std::vector<QPointF>{{-1, 0}, {1, 0}};
    const qreal step = 2 * M_PI / static_cast<qreal>(count);
    // A triangle starts at the bottom left, as in the layout of circles. An even ring has a flat top to save height.
    const qreal first = count == 3 ? -step : count % 2 == 0 ? -step / 2 : 0;
    QPolygonF points;
    for (std::size_t i = 0; i < count; ++i) {
        const qreal angle = first + step * static_cast<qreal>(i);
        points << QPointF(std::sin(angle), -std::cos(angle));
    }
    const QRectF bounds = points.boundingRect();
    std::vector<QPointF> out;
    for (const QPointF point : points)
        out.emplace_back(2 * (point.x() - bounds.center().x()) / bounds.width(),
                         2 * (point.y() - bounds.center().y()) / bounds.height());
    return out;
}

/// Returns true if every link has space for a message label, and no link passes behind a card.
bool areLinksReadable(const TopologyLayout& layout, const std::vector<NodeId>& nodes) {
    const QSizeF pitch = layout.cardSize + MinNodeCardDistance * layout.scale;
    for (const NodeId a : nodes) {
        for (const NodeId b : nodes) {
            if (b <= a) continue;
            const QLineF link(layout.nodeCenters.at(a), layout.nodeCenters.at(b));
            if (std::abs(link.dx()) < pitch.width() && std::abs(link.dy()) < pitch.height()) return false;
            const auto hidesLink = [&](NodeId c) {
                return c != a && c != b && lineIntersectsBox(link, nodeRect(layout, c));
            };
            if (std::ranges::any_of(nodes, hidesLink)) return false;
        }
    }
    return true;
}

/// Returns true if a client card fits beside the side's nodes. A side that has a quorum also needs space for a tally.
bool hasSpaceForClient(const TopologyLayout& layout, NodeSet nodes, const Membership& membership, const QRectF& area) {
    std::vector<QRectF> obstacles = nodeObstacles(layout, nodes);
    if (membership.isQuorum(nodes)) {
        // The last voter is elected if all logs are equal.
        const auto tally = findTallySpace(layout, nodes.intersect(membership.voters).nodes().back(), area);
        if (!tally) return false;
        obstacles.push_back(*tally);
    }
    return findSpace(area, TypicalClientCardSize * layout.scale, obstacles, area.topLeft(), layout.scale,
                     [](const QRectF&) { return 0; })
        .has_value();
}

/// Tries several arrangements of the side's cards in `area`. Returns false if none is usable.
bool placeNodeCards(TopologyLayout& layout, PartitionSideRegion& side, const Membership& membership,
                    const QRectF& area) {
    const std::vector<NodeId> nodes = side.nodes.nodes();
    const auto count = static_cast<qreal>(nodes.size());
    // The distance from the center of the ring to the outermost card centers.
    const QSizeF available = (area.size() - layout.cardSize) / 2;
    const QSizeF preferred = QSizeF(110 + 48 * count, 60 + 24 * count) * layout.scale;
    if (!available.isValid()) return false;
    struct Arrangement {
        qreal stretch;  ///< The width of the ring relative to its preferred width.
        bool isUpright;
        bool isInCorner;  ///< Whether the ring is in the top left corner, which leaves more contiguous space.
    };
    for (const Arrangement each :
         {Arrangement{1, false, false}, {1.4, false, false}, {1, true, false}, {1, false, true}, {1, true, true}}) {
        if (each.isUpright && nodes.size() != 2) continue;
        const std::vector<QPointF> ring = unitRing(nodes.size(), each.isUpright);
        const QRectF extent = QPolygonF(QList<QPointF>(ring.begin(), ring.end())).boundingRect();
        const qreal reachX = std::min(available.width(), preferred.width() * each.stretch) * extent.right();
        const qreal reachY = std::min(available.height(), preferred.height()) * extent.bottom();
        side.center = area.center();
        if (each.isInCorner) side.center -= QPointF(available.width() - reachX, available.height() - reachY);
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            QPointF offset(ring[i].x() * reachX, ring[i].y() * reachY);
            // Keep the bottom pair of five nodes close together, which leaves the corners to client cards.
            const qreal halfPitch = (layout.cardSize.width() + MinNodeCardDistance.width() * layout.scale) / 2 + 1;
            if (nodes.size() == 5 && (i == 2 || i == 3)) offset.setX(std::clamp(offset.x(), -halfPitch, halfPitch));
            layout.nodeCenters[nodes[i]] = (side.center + offset).toPoint();
        }
        if (areLinksReadable(layout, nodes) && hasSpaceForClient(layout, side.nodes, membership, area)) return true;
    }
    return false;
}

}  // namespace

std::vector<QRectF> nodeObstacles(const TopologyLayout& layout, NodeSet nodes) {
    std::vector<QRectF> out;
    for (const NodeId node : nodes.nodes()) {
        const QRectF rect = nodeRect(layout, node);
        out.push_back(layout.hasCards() ? rect : rect.adjusted(0, -0.6 * layout.nodeRadius, 0, 0));
        if (layout.hasCards() || !layout.hasLabels) continue;
        QRectF label(0, 0, NodeLabelWidth * layout.scale, NodeLabelHeight * layout.scale);
        label.moveCenter(rect.center());
        const LabelSide side = layout.labelSides.at(node);
        constexpr qreal ClientSymbolReach = 22;
        if (side == LabelSide::Above) out.back().adjust(0, 0, 0, ClientSymbolReach);
        if (side == LabelSide::Right) label.moveLeft(rect.right());
        if (side == LabelSide::Left) label.moveRight(rect.left());
        if (side == LabelSide::Below) label.moveTop(rect.bottom());
        if (side == LabelSide::Above) label.moveBottom(out.back().top());
        out.push_back(label);
    }
    return out;
}

QRectF usableArea(const PartitionSideRegion& side, QSizeF canvas, qreal scale) {
    const QRectF inside = inflated(side.box.isNull() ? QRectF({}, canvas) : side.box, -LayoutGap);
    return side.box.isNull() ? inside : inside.adjusted(0, PartitionTitleHeight * scale - LayoutGap, 0, 0);
}

TopologyLayout computeCardLayout(const Membership& membership, const std::vector<NodeSet>& sides, QSizeF size,
                                 qreal scale) {
    TopologyLayout out = computeLayout(membership, sides, size, scale);
    const auto isCrowded = [scale](const PartitionSideRegion& side) {
        return side.nodes.size() >= 4 && side.box.width() < 3 * NodeLabelWidth * scale;
    };
    if (!sides.empty() && std::ranges::any_of(out.sides, isCrowded)) {
        out = computeCompactLayout(membership, sides, size, 0, scale);
        out.isCompact = out.hasLabels = false;
    }
    out.size = size;
    for (const qreal width : NodeCardWidths) {
        TopologyLayout cards = out;
        cards.cardSize = QSizeF(width, NodeCardHeight) * scale;
        cards.nodeRadius = cards.cardSize.height() / 2;
        const auto place = [&](PartitionSideRegion& side) {
            return placeNodeCards(cards, side, membership, usableArea(side, size, scale));
        };
        if (!std::all_of(cards.sides.begin(), cards.sides.end(), place)) continue;
        out = std::move(cards);
        break;
    }
    for (const NodeId voter : membership.voters.nodes())
        if (const auto box = findTallySpace(out, voter, usableArea(out.sideOf(voter), size, scale)))
            out.quorumTallyBoxes[voter] = *box;
    for (const PartitionSideRegion& side : out.sides)
        if (membership.isQuorum(side.nodes))
            out.electionTallyBox =
                findElectionSpace(out, side.nodes, membership.voters.size(), usableArea(side, size, scale));
    return out;
}

}  // namespace qs::app
