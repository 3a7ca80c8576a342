#include "app/gui/views/topology/topology_layout.h"

#include <QtMath>
#include <algorithm>
#include <cmath>
#include <numeric>

#include "app/gui/views/topology/geometry.h"
#include "engine/base/check.h"

namespace qs::views {

namespace {

// The following lengths are in pixels at a font scale of 1.
constexpr qreal MaxRadius = 44;
constexpr qreal MinRadius = 14;
constexpr qreal RadiusToHeightRatio = 0.08;       ///< Node radius as a fraction of the canvas height.
constexpr qreal MaxRadiusToDistanceRatio = 0.38;  ///< Maximum radius as a fraction of the distance between two nodes.
/// Nodes are drawn smaller if one side of a partition has more nodes than this.
constexpr int MaxFullSizeNodes = 6;
constexpr qreal ObserverWidth = 120;
constexpr qreal SideGap = 52;  ///< Space between two sides of a partition, where the cut is drawn.
/// The part of a partition side's width that is independent of its node count.
constexpr qreal SideBaseWidth = 104;
constexpr qreal Margin = 12;
constexpr qreal NodeLabelHeight = 48;
constexpr qreal ProcessLinesHeight = 32;  ///< A circle's label shows the PID and the port on two more lines.

struct NodeSlot {
    QPointF center;
    LabelSide label;
};

/// The node positions of a group of connected nodes, and the group's center point.
struct Group {
    std::vector<NodeSlot> nodeSlots;
    QPointF middle;
};

/// Positions a group of nodes in an area, leaving space for the leader's crown and for all labels.
class Placer {
public:
    explicit Placer(const TopologyLayout& layout)
        : m_nodeRadius(layout.nodeRadius),
          m_scale(layout.scale),
          m_labelHeight(layout.labelHeight()),
          m_hasProcessLabels(layout.hasProcessLabels) {}

    Group place(std::size_t count, const QRectF& area) const {
        if (count <= 2) return row(count, area);
        if (count == 3) return triangle(area);
        return count == 4 ? diamond(area) : ring(count, area);
    }

    /// Returns the width of the columns needed for `count` observers.
    qreal observersWidth(std::size_t count, const QRectF& area) const {
        const auto columns = static_cast<qreal>(columnsOf(count, area));
        return std::min(ObserverWidth * m_scale, area.width() * 0.4 / columns) * columns;
    }

    /// Positions `count` observers on the right of the area. Picks the height at which the fewest observer links cross
    /// a voter. Ties go to the height nearest to `preferred`, a fraction of the area's height.
    std::vector<NodeSlot> placeObservers(std::size_t count, const QRectF& area, const std::vector<NodeSlot>& voters,
                                         qreal preferred) const {
        std::vector<NodeSlot> best = observersAt(count, area, preferred, 1);
        std::pair<int, qreal> minimum{std::numeric_limits<int>::max(), 0};
        for (int spread = 0; spread < 6; ++spread) {
            for (int step = 0; step <= 32; ++step) {
                const qreal fraction = 0.1 + 0.025 * step;
                const std::vector<NodeSlot> nodeSlots = observersAt(count, area, fraction, 1 + 0.25 * spread);
                const bool isInside = std::ranges::all_of(nodeSlots, [&](const NodeSlot& slot) {
                    return slot.center.y() - m_nodeRadius >= area.top() &&
                           slot.center.y() + m_nodeRadius + m_labelHeight <= area.bottom();
                });
                const std::pair cost{crossings(voters, nodeSlots), std::abs(fraction - preferred) + 0.025 * spread};
                if (!isInside || cost >= minimum) continue;
                minimum = cost;
                best = nodeSlots;
            }
        }
        return best;
    }

private:
    qreal observerStep() const { return 2 * m_nodeRadius + m_labelHeight + Margin; }
    std::size_t columnsOf(std::size_t count, const QRectF& area) const {
        const auto fit =
            static_cast<std::size_t>(std::clamp(area.height() / observerStep(), 1.0, static_cast<qreal>(count)));
        return (count + fit - 1) / fit;
    }

    /// Returns the positions of `count` observers in columns on the right, centered at `fraction` of the area's height.
    /// `spread` is the distance between observers as a multiple of the minimum distance.
    std::vector<NodeSlot> observersAt(std::size_t count, const QRectF& area, qreal fraction, qreal spread) const {
        const std::size_t columns = columnsOf(count, area);
        const std::size_t rows = (count + columns - 1) / columns;
        const qreal width = observersWidth(count, area) / static_cast<qreal>(columns);
        const qreal middle = area.top() + area.height() * fraction - m_labelHeight / 2;
        std::vector<NodeSlot> out;
        for (std::size_t i = 0; i < count; ++i) {
            const std::size_t columnIndex = i / rows;
            const auto column = static_cast<qreal>(columnIndex);
            const std::size_t inColumn = std::min(rows, count - columnIndex * rows);
            const qreal y = static_cast<qreal>(i % rows) - (static_cast<qreal>(inColumn) - 1) / 2;
            const qreal x = area.right() - width * (static_cast<qreal>(columns) - column - 0.5);
            out.push_back({{x, middle + y * observerStep() * spread}, LabelSide::Below});
        }
        return out;
    }

    /// Counts how often a link between a voter and an observer crosses another voter. The last voter's links have a
    /// higher weight, because that voter becomes the leader when all logs are equal.
    int crossings(const std::vector<NodeSlot>& voters, const std::vector<NodeSlot>& observers) const {
        constexpr int LastVoterWeight = 4;
        int out = 0;
        for (std::size_t i = 0; i < voters.size(); ++i)
            for (const NodeSlot& observer : observers)
                for (std::size_t j = 0; j < voters.size(); ++j)
                    if (j != i &&
                        distanceToSegment(voters[j].center, {voters[i].center, observer.center}) < m_nodeRadius + 6)
                        out += i + 1 == voters.size() ? LastVoterWeight : 1;
        return out;
    }

    qreal crownHeight() const { return m_nodeRadius * 0.62 + 5; }
    /// Returns the maximum distance from the area's center that leaves space for a label beside the node.
    qreal maxHorizontalOffset(const QRectF& area) const {
        return std::max(m_nodeRadius, area.width() / 2 - m_nodeRadius - NodeLabelWidth * m_scale - Margin);
    }

    Group row(std::size_t count, const QRectF& area) const {
        const qreal y = area.top() + std::max(area.height() * 0.42, m_nodeRadius + crownHeight() + m_labelHeight);
        const qreal offset = count == 1 ? 0 : std::clamp(area.width() * 0.225, m_nodeRadius * 1.3, m_nodeRadius * 3.4);
        Group out;
        for (std::size_t i = 0; i < count; ++i)
            out.nodeSlots.push_back({{area.center().x() + (i == 0 ? -offset : offset), y}, LabelSide::Above});
        out.middle = {area.center().x(), y};
        return out;
    }

    Group triangle(const QRectF& area) const {
        const qreal free = area.height() - 2 * m_nodeRadius - crownHeight() - m_labelHeight;
        const qreal high = std::clamp(free, m_nodeRadius, m_nodeRadius * 6);
        const qreal top = area.top() + m_nodeRadius + crownHeight() + (free - high) / 2;
        const qreal offset = std::min(area.width() * 0.286, std::max(high * 0.95, m_nodeRadius * 4.5));
        const qreal x = area.center().x();
        // On the right, a tall label would take the tally's place.
        const LabelSide topLabel = m_hasProcessLabels ? LabelSide::Left : LabelSide::Right;
        return {{{{x - offset, top + high}, LabelSide::Below},
                 {{x, top}, topLabel},
                 {{x + offset, top + high}, LabelSide::Below}},
                {x, top + high * 0.55}};
    }

    Group diamond(const QRectF& area) const {
        const qreal free = area.height() - 2 * m_nodeRadius - crownHeight() - m_labelHeight;
        const qreal half = std::clamp(free, m_nodeRadius * 2, m_nodeRadius * 7) / 2;
        const QPointF middle(area.center().x(), area.top() + m_nodeRadius + crownHeight() + free / 2);
        const qreal offset = std::min(std::max({half * 1.45, m_nodeRadius * 5, 1.8 * NodeLabelWidth * m_scale}),
                                      area.width() / 2 - m_nodeRadius - NodeLabelWidth * m_scale / 2);
        // If the area is short, keep the space above the bottom node free for the leader's crown icon.
        const bool isLow = 2 * half < 2 * m_nodeRadius + crownHeight();
        const QPointF lean(isLow ? offset * 0.35 : 0, half);
        return {{{middle - QPointF(offset, 0), LabelSide::Below},
                 {middle - lean, LabelSide::Right},
                 {middle + QPointF(offset, 0), LabelSide::Below},
                 {middle + lean, LabelSide::Below}},
                middle};
    }

    Group ring(std::size_t count, const QRectF& area) const {
        const auto nodes = static_cast<qreal>(count);
        // Height of a ring of radius 1. With an odd number of nodes, there is no node at the bottom.
        const qreal whole = 1 + (count % 2 == 0 ? 1 : std::cos(M_PI / nodes));
        const qreal free = area.height() - 2 * m_nodeRadius - crownHeight() - Margin;
        const qreal radius = std::clamp(free / whole, m_nodeRadius, m_nodeRadius * std::max(5.4, nodes * 0.8));
        // A large ring in a short area becomes wide enough for its labels.
        const qreal preferredWidth = count > 6 ? std::max(radius * 1.6, 38 * nodes * m_scale) : radius * 1.2;
        const qreal wide = std::min(preferredWidth, maxHorizontalOffset(area));
        const QPointF middle(area.center().x(),
                             area.top() + m_nodeRadius + crownHeight() + (free - radius * whole) / 2 + radius);
        Group out{{}, middle};
        for (std::size_t i = 0; i < count; ++i) {
            const qreal angle = 2 * M_PI * static_cast<qreal>(i) / nodes;
            const bool left = i * 2 > count;
            out.nodeSlots.push_back({middle + QPointF(std::sin(angle) * wide, -std::cos(angle) * radius),
                                     left ? LabelSide::Left : LabelSide::Right});
        }
        return out;
    }

    qreal m_nodeRadius;
    qreal m_scale;
    qreal m_labelHeight;
    bool m_hasProcessLabels;
};

/// Positions the nodes in the area and returns the center of the voters.
QPointF placeNodes(TopologyLayout& out, NodeSet nodes, const Membership& membership, const QRectF& area) {
    const Placer placer(out);
    std::vector<NodeId> voters = nodes.intersect(membership.voters).nodes();
    std::vector<NodeId> observers = nodes.intersect(membership.observers).nodes();
    if (voters.empty()) voters.swap(observers);
    const auto assignSlots = [&out](const std::vector<NodeId>& ids, const std::vector<NodeSlot>& nodeSlots) {
        for (std::size_t i = 0; i < ids.size(); ++i) {
            out.nodeCenters[ids[i]] = nodeSlots[i].center;
            out.labelSides[ids[i]] = nodeSlots[i].label;
        }
    };
    QRectF forVoters = area;
    if (!observers.empty()) forVoters.setRight(area.right() - placer.observersWidth(observers.size(), area));
    const Group group = placer.place(voters.size(), forVoters);
    assignSlots(voters, group.nodeSlots);
    const qreal preferred = voters.size() <= 2 ? 0.78 : 0.5;  // one or two voters are placed above the center
    if (!observers.empty())
        assignSlots(observers, placer.placeObservers(observers.size(), area, group.nodeSlots, preferred));
    return group.middle;
}

/// Divides the area into one box per partition side, from left to right, using as many rows as needed.
std::vector<QRectF> boxesOf(const std::vector<NodeSet>& sides, const QRectF& area, qreal scale) {
    if (sides.empty()) return {};
    const qreal gap = SideGap * scale;
    const qreal narrowest = std::clamp(area.width() * 0.24, 150.0, 200 * scale);
    const auto fit = std::max<std::size_t>(1, static_cast<std::size_t>((area.width() + gap) / (narrowest + gap)));
    const std::size_t rows = (sides.size() + fit - 1) / fit;
    const std::size_t columns = (sides.size() + rows - 1) / rows;
    const qreal height = (area.height() - gap / 2 * static_cast<qreal>(rows - 1)) / static_cast<qreal>(rows);
    std::vector<QRectF> out;
    for (std::size_t first = 0; first < sides.size(); first += columns) {
        const std::size_t end = std::min(first + columns, sides.size());
        const auto count = static_cast<qreal>(end - first);
        const qreal width = area.width() - gap * (count - 1);
        const qreal members = std::accumulate(sides.begin() + static_cast<std::ptrdiff_t>(first),
                                              sides.begin() + static_cast<std::ptrdiff_t>(end), qreal{0},
                                              [](qreal sum, const NodeSet& side) { return sum + side.size(); });
        // Each side gets the same base width. The remaining width is divided in proportion to node count.
        const qreal equal = std::min(std::max(SideBaseWidth * scale, width / count * 0.25), width / count);
        qreal x = area.left();
        for (std::size_t i = first; i < end; ++i) {
            const qreal own = equal + (width - equal * count) * sides[i].size() / members;
            const std::size_t row = first / columns;
            out.emplace_back(x, area.top() + static_cast<qreal>(row) * (height + gap / 2), own, height);
            x += own + gap;
        }
    }
    return out;
}

qreal minNodeDistance(const TopologyLayout& layout) {
    qreal minimum = std::numeric_limits<qreal>::max();
    for (const auto& [a, from] : layout.nodeCenters)
        for (const auto& [b, to] : layout.nodeCenters)
            if (a < b) minimum = std::min(minimum, std::hypot(from.x() - to.x(), from.y() - to.y()));
    return minimum;
}

/// Returns the node radius for a canvas whose shorter edge has length `extent`.
qreal radiusFor(const Membership& membership, const std::vector<NodeSet>& sides, qreal extent, qreal scale) {
    int maxNodes = sides.empty() ? membership.voters.size() : 0;
    for (const NodeSet& side : sides)
        maxNodes = std::max(maxNodes, side.size());
    const qreal radius = std::clamp(extent * RadiusToHeightRatio, MinRadius, MaxRadius * scale);
    return maxNodes > MaxFullSizeNodes ? radius * std::sqrt(static_cast<qreal>(MaxFullSizeNodes) / maxNodes) : radius;
}

}  // namespace

qreal TopologyLayout::labelHeight() const {
    return (NodeLabelHeight + (hasProcessLabels ? ProcessLinesHeight : 0)) * scale;
}

const PartitionSideRegion& TopologyLayout::sideOf(NodeId node) const {
    const auto it = std::find_if(sides.begin(), sides.end(),
                                 [node](const PartitionSideRegion& i) { return i.nodes.contains(node); });
    QS_CHECK(it != sides.end());
    return *it;
}

std::vector<QRectF> partitionGaps(const TopologyLayout& layout) {
    std::vector<QRectF> out;
    for (std::size_t i = 1; i < layout.sides.size(); ++i) {
        const QRectF& left = layout.sides[i - 1].box;
        const QRectF& right = layout.sides[i].box;
        if (left.right() < right.left()) out.emplace_back(left.topRight(), right.bottomLeft());
    }
    return out;
}

TopologyLayout computeLayout(const Membership& membership, const std::vector<NodeSet>& sides, QSizeF size, qreal scale,
                             bool hasProcessLabels) {
    const qreal extent = std::min(size.height(), size.width());
    const qreal margin = std::clamp(extent * 0.053, 8.0, 32 * scale);
    const QRectF area = QRectF({}, size).adjusted(margin, margin, -margin, -margin);
    const std::vector<QRectF> boxes = boxesOf(sides, area, scale);
    const auto inside = [scale](const QRectF& box) {
        return box.adjusted(0, PartitionTitleHeight * scale, 0, -Margin);
    };
    TopologyLayout out;
    out.scale = scale;
    out.hasProcessLabels = hasProcessLabels;
    out.nodeRadius = radiusFor(membership, sides, extent, scale);
    for (const QRectF& box : boxes)
        out.nodeRadius = std::clamp((inside(box).height() - out.labelHeight()) / 2.8, 1.0, out.nodeRadius);
    if (sides.empty())
        out.sides.push_back({membership.allMembers(), {}, placeNodes(out, membership.allMembers(), membership, area)});
    for (std::size_t i = 0; i < sides.size(); ++i)
        out.sides.push_back({sides[i], boxes[i], placeNodes(out, sides[i], membership, inside(boxes[i]))});
    out.nodeRadius = std::min(out.nodeRadius, minNodeDistance(out) * MaxRadiusToDistanceRatio);
    return out;
}

TopologyLayout interpolateLayouts(const TopologyLayout& from, const TopologyLayout& to, qreal progress) {
    TopologyLayout out = to;
    for (auto& [id, center] : out.nodeCenters)
        if (from.nodeCenters.contains(id)) center = from.nodeCenters.at(id) * (1 - progress) + center * progress;
    out.nodeRadius = from.nodeRadius * (1 - progress) + to.nodeRadius * progress;
    return out;
}

}  // namespace qs::views
