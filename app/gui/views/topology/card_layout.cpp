#include "app/gui/views/topology/card_layout.h"

#include <algorithm>
#include <cmath>
#include <optional>

#include "app/gui/views/topology/compact_layout.h"
#include "app/gui/views/topology/geometry.h"

namespace qs::views {

namespace {

// The following lengths are in pixels at a font scale of 1.
constexpr qreal NodeCardWidths[] = {208, 176};  ///< In order of preference.
constexpr QSizeF TypicalClientCardSize(190, ClientCardHeight);
/// Two cards need this horizontal or this vertical distance, so that a message label fits between them.
constexpr QSizeF MinNodeCardDistance(116, 28);
constexpr QSizeF ProcessLabelSize(156, 14);
constexpr qreal ProcessLabelGap = 1;
constexpr qreal LayoutGap = 10;
constexpr qreal SearchStep = 12;
constexpr qreal LabelMargin = 4;  ///< The text of a circle's label does not fill the space that is reserved for it.

constexpr qreal CrownToRadiusRatio = 0.6;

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

/// Returns the top right corner of `area`, or nullopt if a node is in the way of a tally there.
std::optional<QRectF> freeTallyCorner(const TopologyLayout& layout, NodeSet nodes, const QRectF& area) {
    QRectF corner({}, QuorumTallySize * layout.scale);
    corner.moveTopRight(area.topRight());
    const bool fits = corner.left() >= area.left() && corner.bottom() <= area.bottom();
    if (!fits || overlapsAny(inflated(corner, 2), nodeObstacles(layout, nodes))) return std::nullopt;
    return corner;
}

/// Returns the top right corner of `area`, or else the nearest free box. If possible, that box avoids the links, and
/// leaves room for node labels that are wider than usual, such as those with a long role name or a fault.
std::optional<QRectF> findTallySpace(const TopologyLayout& layout, NodeSet nodes, const QRectF& area) {
    constexpr qreal LinkPenalty = 4000;
    constexpr qreal WideLabelPenalty = 2000;
    const qreal overhang = layout.hasCards() ? 0 : 64 * layout.scale;
    const std::vector<QRectF> obstacles = nodeObstacles(layout, nodes);
    const auto meetsWideLabel = [&](const QRectF& box) {
        return overlapsAny(box.adjusted(-overhang, 0, overhang, 0), obstacles);
    };
    if (const auto corner = freeTallyCorner(layout, nodes, area); corner && !meetsWideLabel(*corner)) return corner;

    const auto penalty = [&](const QRectF& box) {
        qreal out = meetsWideLabel(box) ? WideLabelPenalty : 0;
        if (overlapsAnyLink(layout, box)) out += LinkPenalty;
        return out * layout.scale;
    };
    return findSpace(area, QuorumTallySize * layout.scale, obstacles, area.topRight(), layout.scale, penalty);
}

/// Returns the box of the side's tally, or a null box. In a crowded partition side, the tally shares the title's row.
QRectF tallyBoxOf(const TopologyLayout& layout, const PartitionSideRegion& side) {
    constexpr qreal MinTitleWidth = 190;
    const QRectF area = usableArea(side, layout.size, layout.scale);
    const QRectF belowTitle = findTallySpace(layout, side.nodes, area).value_or(QRectF());
    if (!belowTitle.isNull() && !overlapsAnyLink(layout, belowTitle)) return belowTitle;

    QRectF besideTitle({}, QuorumTallySize * layout.scale);
    besideTitle.moveTopRight(side.box.topRight() + QPointF(-5, 5));
    const bool leavesTitle = besideTitle.left() - side.box.left() >= MinTitleWidth * layout.scale;
    const bool isFree = !overlapsAny(besideTitle, nodeObstacles(layout, side.nodes));
    return leavesTitle && isFree ? besideTitle : belowTitle;
}

/// Returns an unpartitioned ring of circles, flattened to leave `height` free above it.
TopologyLayout loweredRing(const TopologyLayout& layout, const Membership& membership, qreal height) {
    const QPointF shift(0, height * layout.scale);
    TopologyLayout out =
        computeLayout(membership, {}, layout.size - QSizeF(0, shift.y()), layout.scale, layout.hasProcessLabels);
    out.size = layout.size;
    out.sides.front().center += shift;
    for (auto& [node, center] : out.nodeCenters)
        center += shift;
    return out;
}

/// Flattens an unpartitioned ring of circles if that frees a corner for a tally that would otherwise cover links.
void lowerRingBelowTally(TopologyLayout& layout, const Membership& membership) {
    struct Attempt {
        qreal height;
        bool needsUsualCorner;
    };
    constexpr Attempt Attempts[] = {{0, true}, {32, true}, {0, false}, {32, false}, {44, false}, {58, false}};

    const QPointF corner = usableArea(layout.sides.front(), layout.size, layout.scale).topRight();
    for (const Attempt& attempt : Attempts) {
        TopologyLayout lowered = loweredRing(layout, membership, attempt.height);
        const QRectF tally = tallyBoxOf(lowered, lowered.sides.front());
        if (tally.isNull() || overlapsAnyLink(lowered, tally)) continue;
        if (attempt.needsUsualCorner && tally.topRight() != corner) continue;

        layout = std::move(lowered);
        return;
    }
}

/// Returns the space for the label of a circle.
QRectF labelSpaceOf(const TopologyLayout& layout, NodeId node) {
    const QRectF circle = nodeRect(layout, node);
    QRectF label(0, 0, NodeLabelWidth * layout.scale, layout.labelHeight());
    label.moveCenter(circle.center());

    const LabelSide side = layout.labelSides.at(node);
    if (side == LabelSide::Right) label.moveLeft(circle.right());
    if (side == LabelSide::Left) label.moveRight(circle.left());
    if (side == LabelSide::Below) label.moveTop(circle.bottom());
    if (side == LabelSide::Above) label.moveBottom(circle.top() - CrownToRadiusRatio * layout.nodeRadius);
    return label;
}

/// Returns true if every circle has the full space for its label, and a side with a quorum also for its tally.
bool hasSpaceForLabels(const TopologyLayout& layout, const Membership& membership) {
    for (const PartitionSideRegion& side : layout.sides)
        if (membership.isQuorum(side.nodes) && tallyBoxOf(layout, side).isNull()) return false;

    std::vector<QRectF> labels;
    for (const auto& [node, center] : layout.nodeCenters) {
        const QRectF label = inflated(labelSpaceOf(layout, node), -LabelMargin * layout.scale);
        const QRectF& side = layout.sideOf(node).box;
        const QRectF frame = side.isNull() ? QRectF({}, layout.size) : side;
        if (!frame.contains(label) || overlapsAnyNode(layout, label) || overlapsAny(label, labels)) return false;

        labels.push_back(label);
    }
    return true;
}

/// Returns a layout of circles whose labels are as complete as the space allows.
TopologyLayout computeCircleLayout(const Membership& membership, const std::vector<NodeSet>& sides, QSizeF size,
                                   qreal scale, bool hasProcessLabels) {
    TopologyLayout out = computeLayout(membership, sides, size, scale, hasProcessLabels);
    out.size = size;
    if (sides.empty()) lowerRingBelowTally(out, membership);
    if (hasProcessLabels && !hasSpaceForLabels(out, membership))
        return computeCircleLayout(membership, sides, size, scale, false);

    const auto isCrowded = [scale](const PartitionSideRegion& side) {
        // In a large ring, the labels of the top and bottom nodes are level with those of their neighbors.
        const int widthInLabels = side.nodes.size() >= 7 ? 5 : 3;
        return side.nodes.size() >= 4 && side.box.width() < widthInLabels * NodeLabelWidth * scale;
    };
    if (!sides.empty() && std::ranges::any_of(out.sides, isCrowded)) {
        out = computeCompactLayout(membership, sides, size, 0, scale);
        out.isCompact = out.hasLabels = false;
        out.size = size;
    }
    return out;
}

/// Returns `count` points of a regular polygon in clockwise order, stretched to fill the square from -1 to 1. Two
/// points form a row and four a square. If `isUpright` is true, they form a column and a diamond.
std::vector<QPointF> unitRing(std::size_t count, bool isUpright) {
    if (count == 1) return {{0, 0}};
    if (count == 2) return isUpright ? std::vector<QPointF>{{0, -1}, {0, 1}} : std::vector<QPointF>{{-1, 0}, {1, 0}};
    const qreal step = 2 * M_PI / static_cast<qreal>(count);
    // A triangle starts at the bottom left, as in the layout of circles. An even ring has a flat top to save height.
    qreal first = count % 2 == 0 ? -step / 2 : 0;
    if (count == 3 || isUpright) first = -step;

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
        const auto tally = findTallySpace(layout, nodes, area);
        if (!tally) return false;
        obstacles.push_back(*tally);
    }
    return findSpace(area, TypicalClientCardSize * layout.scale, obstacles, area.topLeft(), layout.scale,
                     [](const QRectF&) { return 0; })
        .has_value();
}

struct RingArrangement {
    qreal stretch = 1;  ///< The width of the ring relative to its preferred width.
    bool isUpright = false;
    bool isInCorner = false;  ///< Whether the ring is in the bottom left corner, which leaves more contiguous space.
};

/// In order of preference.
constexpr RingArrangement RingArrangements[] = {{},
                                                {.stretch = 1.4},
                                                {.isUpright = true},
                                                {.isInCorner = true},
                                                {.isUpright = true, .isInCorner = true},
                                                {.stretch = 0.65, .isInCorner = true}};

/// Positions the side's cards on a ring within `area`.
void arrangeRing(TopologyLayout& layout, PartitionSideRegion& side, const RingArrangement& arrangement,
                 const QRectF& area) {
    const std::vector<NodeId> nodes = side.nodes.nodes();
    const auto count = static_cast<qreal>(nodes.size());
    // A diamond leaves a corner beside each node to client cards. A partition side is too narrow for it.
    const bool isDiamond = nodes.size() == 4 && side.box.isNull();
    const std::vector<QPointF> ring = unitRing(nodes.size(), arrangement.isUpright || isDiamond);
    const QRectF extent = QPolygonF(QList<QPointF>(ring.begin(), ring.end())).boundingRect();

    // The distance from the center of the ring to the outermost card centers.
    const QSizeF available = (area.size() - layout.cardSize) / 2;
    const QSizeF preferred = QSizeF(110 + 48 * count, 60 + 24 * count) * layout.scale;
    const qreal reachX = std::min(available.width(), preferred.width() * arrangement.stretch) * extent.right();
    const qreal reachY = std::min(available.height(), preferred.height()) * extent.bottom();
    side.center = area.center();
    if (arrangement.isInCorner) side.center += QPointF(reachX - available.width(), available.height() - reachY);

    for (std::size_t i = 0; i < nodes.size(); ++i) {
        QPointF offset(ring[i].x() * reachX, ring[i].y() * reachY);
        // Keep the bottom pair of five nodes close together, which leaves the corners to client cards.
        const qreal halfPitch = (layout.cardSize.width() + MinNodeCardDistance.width() * layout.scale) / 2 + 1;
        if (nodes.size() == 5 && (i == 2 || i == 3)) offset.setX(std::clamp(offset.x(), -halfPitch, halfPitch));
        // Lower the outer pair of five nodes, so that their process labels leave the top corners free.
        const qreal lowest = reachY - layout.cardSize.height() - MinNodeCardDistance.height() * layout.scale - 0.5;
        if (nodes.size() == 5 && (i == 1 || i == 4) && layout.hasProcessLabels)
            offset.setY(std::clamp(lowest, offset.y(), offset.y() + LayoutGap * layout.scale));
        layout.nodeCenters[nodes[i]] = (side.center + offset).toPoint();
    }
}

/// Tries several arrangements of the side's cards in `area`, and prefers those that leave the corner to the tally.
/// Returns false if none is usable.
bool placeNodeCards(TopologyLayout& layout, PartitionSideRegion& side, const Membership& membership,
                    const QRectF& area) {
    // Process labels may extend into the margin around the area.
    const qreal labelReach = (ProcessLabelSize.height() + ProcessLabelGap) * layout.scale;
    const qreal inset = layout.hasProcessLabels ? labelReach - LayoutGap + 1 : 0;
    const QRectF ringArea = area.adjusted(0, inset, 0, -inset);
    if (!(ringArea.size() - layout.cardSize).isValid()) return false;

    for (const bool needsCorner : {true, false}) {
        for (const RingArrangement& arrangement : RingArrangements) {
            if (arrangement.isUpright && side.nodes.size() != 2) continue;

            arrangeRing(layout, side, arrangement, ringArea);
            if (needsCorner && !freeTallyCorner(layout, side.nodes, area)) continue;
            if (areLinksReadable(layout, side.nodes.nodes()) && hasSpaceForClient(layout, side.nodes, membership, area))
                return true;
        }
    }
    return false;
}

}  // namespace

QRectF processLabelBox(const TopologyLayout& layout, NodeId node) {
    if (!layout.hasProcessLabels || !layout.hasCards()) return {};

    const QRectF card = nodeRect(layout, node);
    QRectF label({}, ProcessLabelSize * layout.scale);
    const qreal distance = (card.height() + label.height()) / 2 + ProcessLabelGap * layout.scale;
    const bool isInUpperHalf = card.center().y() < layout.sideOf(node).center.y() - 1;
    label.moveCenter(card.center() + QPointF(0, isInUpperHalf ? -distance : distance));
    return label;
}

std::vector<QRectF> nodeObstacles(const TopologyLayout& layout, NodeSet nodes) {
    std::vector<QRectF> out;
    for (const NodeId node : nodes.nodes()) {
        const QRectF rect = nodeRect(layout, node);
        out.push_back(layout.hasCards() ? rect : rect.adjusted(0, -CrownToRadiusRatio * layout.nodeRadius, 0, 0));
        if (const QRectF process = processLabelBox(layout, node); !process.isNull()) out.push_back(process);
        if (layout.hasCards() || !layout.hasLabels) continue;

        constexpr qreal ClientSymbolReach = 22;
        if (layout.labelSides.at(node) == LabelSide::Above) out.back().adjust(0, 0, 0, ClientSymbolReach);
        out.push_back(labelSpaceOf(layout, node));
    }
    return out;
}

QRectF usableArea(const PartitionSideRegion& side, QSizeF canvas, qreal scale) {
    const QRectF inside = inflated(side.box.isNull() ? QRectF({}, canvas) : side.box, -LayoutGap);
    return side.box.isNull() ? inside : inside.adjusted(0, PartitionTitleHeight * scale - LayoutGap, 0, 0);
}

TopologyLayout computeCardLayout(const Membership& membership, const std::vector<NodeSet>& sides, QSizeF size,
                                 qreal scale, bool hasProcessLabels) {
    TopologyLayout out = computeCircleLayout(membership, sides, size, scale, hasProcessLabels);
    for (const qreal width : NodeCardWidths) {
        TopologyLayout cards = out;
        cards.cardSize = QSizeF(width, NodeCardHeight) * scale;
        cards.hasProcessLabels = hasProcessLabels;
        cards.nodeRadius = cards.cardSize.height() / 2;
        const auto place = [&](PartitionSideRegion& side) {
            return placeNodeCards(cards, side, membership, usableArea(side, size, scale));
        };
        if (!std::all_of(cards.sides.begin(), cards.sides.end(), place)) continue;
        out = std::move(cards);
        break;
    }
    for (PartitionSideRegion& side : out.sides)
        side.tallyBox = tallyBoxOf(out, side);
    return out;
}

}  // namespace qs::views
