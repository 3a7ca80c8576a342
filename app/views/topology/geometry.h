// Geometry of the topology view: pure functions that position links and hit-test nodes and links. All lengths are in
// device-independent pixels.
#pragma once

#include <QLineF>
#include <QTransform>
#include <optional>
#include <utility>

#include "app/views/topology/layout.h"

namespace qs::app {

/// A directed link: sender, receiver.
using DirectedLink = std::pair<NodeId, NodeId>;

/// Zoom and position of the scene in the widget: view = scene * scale + shift.
struct Camera {
    static constexpr qreal MinScale = 0.5;
    static constexpr qreal MaxScale = 4;

    qreal scale = 1;
    QPointF shift;

    QPointF toView(QPointF scene) const { return scene * scale + shift; }
    QPointF toScene(QPointF view) const { return (view - shift) / scale; }
    QRectF toScene(const QRectF& view) const { return {toScene(view.topLeft()), toScene(view.bottomRight())}; }
    QTransform transform() const { return {scale, 0, 0, scale, shift.x(), shift.y()}; }
    /// Returns a camera zoomed by `factor`, clamped to the scale limits. The scene point under `view` stays fixed.
    Camera zoomed(qreal factor, QPointF view) const;
    bool operator==(const Camera&) const = default;
};

/// Returns the distance from the point to the line segment.
qreal distanceToSegment(QPointF p, const QLineF& line);

/// Returns the line between two nodes, from edge to edge.
QLineF pairLine(const Layout& layout, NodeId a, NodeId b);

/// Returns the line along which messages travel from link.first to link.second. It ends near the edges of the nodes and
/// is offset from the center line, so that messages in opposite directions do not overlap. For nodes drawn as boxes it
/// equals pairLine(), and the messages avoid each other instead (message_cards.h).
QLineF linkLine(const Layout& layout, DirectedLink link);

/// Returns true if the segment crosses the box or ends inside it.
bool crosses(const QLineF& line, const QRectF& box);
/// True if the box overlaps the disc of any node.
bool coversNode(const Layout& layout, const QRectF& box);
/// Returns the node whose disc or border contains the point, if any.
std::optional<NodeId> nodeAt(const Layout& layout, QPointF point);
/// Returns the directed link nearest to the point, if it is within `tolerance`. Links between partition sides are not
/// drawn and never match.
std::optional<DirectedLink> linkAt(const Layout& layout, QPointF point, qreal tolerance = 7);

}  // namespace qs::app
