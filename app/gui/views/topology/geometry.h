// Geometry of the topology view: pure functions that position links and hit-test nodes and links. All lengths are in
// device-independent pixels.
#pragma once

#include <QLineF>
#include <QTransform>
#include <optional>
#include <utility>
#include <vector>

#include "app/gui/views/topology/topology_layout.h"

namespace qs::views {

/// A directed link: sender, receiver.
using DirectedLink = std::pair<NodeId, NodeId>;

/// Zoom and position of the scene in the widget: view point = scene point * scale + offset.
struct Camera {
    static constexpr qreal MinScale = 0.5;
    static constexpr qreal MaxScale = 4;

    qreal scale = 1;
    QPointF offset;

    QPointF toView(QPointF scene) const { return scene * scale + offset; }
    QPointF toScene(QPointF view) const { return (view - offset) / scale; }
    QRectF toScene(const QRectF& view) const { return {toScene(view.topLeft()), toScene(view.bottomRight())}; }
    QTransform transform() const { return {scale, 0, 0, scale, offset.x(), offset.y()}; }
    /// Returns a camera zoomed by `factor`, clamped to the scale limits. The scene point under `view` stays fixed.
    Camera zoomedBy(qreal factor, QPointF view) const;
    bool operator==(const Camera&) const = default;
};

/// Returns the distance from the point to the line segment.
qreal distanceToSegment(QPointF p, const QLineF& line);

/// Returns the node's card or box, or the bounding square of its circle.
QRectF nodeRect(const TopologyLayout& layout, NodeId node);
/// Returns the path of the center of a box of the given size that moves straight from `from` to `to` and overlaps
/// neither. If there is no space for the box, the path is a single point between the two.
QLineF pathBetween(const QRectF& from, const QRectF& to, QSizeF size);
/// Returns the line between two nodes, from edge to edge.
QLineF lineBetweenNodes(const TopologyLayout& layout, NodeId a, NodeId b);

/// Returns the line of the directed link from link.first to link.second. The line ends near the edges of the
/// nodes and is offset sideways, so that each direction can be selected. The links of a Paxos ensemble
/// get no offset.
QLineF linkLine(const TopologyLayout& layout, DirectedLink link);

/// Returns boxes of the given size that are `gap` away from `anchor`. Those centered above and below it come first.
std::vector<QRectF> boxesAround(const QRectF& anchor, QSizeF size, qreal gap);

/// Returns the boxes in `bounds` nearest to `anchor` that overlap neither `forbidden` nor `avoided`. If there are none,
/// returns the one box that covers the least of `avoided`, or failing that, the least of `forbidden`.
std::vector<QRectF> nearestFreeBoxes(const QRectF& anchor, QSizeF size, const QRectF& bounds,
                                     const std::vector<QRectF>& forbidden, const std::vector<QRectF>& avoided);

/// Moves each candidate into `bounds`, and returns the first that covers the smallest area of `obstacles`.
QRectF boxWithMinOverlap(std::vector<QRectF> candidates, const QRectF& bounds, const std::vector<QRectF>& obstacles);

/// Returns true if the segment crosses the box or ends inside it.
bool lineIntersectsBox(const QLineF& line, const QRectF& box);
/// Returns true if the box overlaps any of `others`.
bool overlapsAny(const QRectF& box, const std::vector<QRectF>& others);
/// Returns true if the box overlaps the circle or card of any node.
bool overlapsAnyNode(const TopologyLayout& layout, const QRectF& box);
/// Returns true if a link between two nodes of one partition side crosses the box.
bool overlapsAnyLink(const TopologyLayout& layout, const QRectF& box);
/// Returns the node whose disc or border contains the point, if any.
std::optional<NodeId> nodeAt(const TopologyLayout& layout, QPointF point);
/// Returns the directed link nearest to the point, if it is within `tolerance`. Links between partition sides are not
/// drawn and never match.
std::optional<DirectedLink> linkAt(const TopologyLayout& layout, QPointF point, qreal tolerance = 7);
/// Returns the links that `stroke` crosses, each from its lower to its higher node ID.
std::vector<DirectedLink> linksCrossedBy(const TopologyLayout& layout, const QLineF& stroke);

}  // namespace qs::views
