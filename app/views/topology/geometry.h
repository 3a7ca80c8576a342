// Geometry of the topology canvas: pure functions that place links, and find the node or link at a point. All lengths
// are in device-independent pixels.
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
    /// The camera with its scale multiplied by `factor`, within the limits. The scene point at `view` keeps its place.
    Camera zoomed(qreal factor, QPointF view) const;
    bool operator==(const Camera&) const = default;
};

/// Distance between the point and the nearest point of the line, whose ends are its own.
qreal distanceToSegment(QPointF p, const QLineF& line);

/// The one line between two nodes, from rim to rim.
QLineF pairLine(const Layout& layout, NodeId a, NodeId b);

/// The line along which messages travel from link.first to link.second. It ends near the rims of the nodes and runs
/// beside the line between their centres, so that messages in opposite directions do not cover each other. Where nodes
/// are boxes it is the pairLine(), and messages make way for each other (message_cards.h).
QLineF linkLine(const Layout& layout, DirectedLink link);

/// Whether the line between two points passes through the box, or ends in it.
bool crosses(const QLineF& line, const QRectF& box);
/// True if the box overlaps the disc of any node.
bool coversNode(const Layout& layout, const QRectF& box);
/// The node whose disc or rim contains the point.
std::optional<NodeId> nodeAt(const Layout& layout, QPointF point);
/// The directed link nearest to the point, if it is closer than `reach`. Links between islands are in no place.
std::optional<DirectedLink> linkAt(const Layout& layout, QPointF point, qreal tolerance = 7);

}  // namespace qs::app
