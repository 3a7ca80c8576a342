// Geometry of the stage: pure functions that position links and hit-test nodes and links. All lengths are in scene
// coordinates.
#pragma once

#include <QLineF>
#include <QTransform>
#include <optional>
#include <span>
#include <utility>
#include <variant>
#include <vector>

#include "app/gui/views/topology/topology_layout.h"

namespace qs::views {

/// The size of the icon on a cut.
constexpr QSizeF ScissorsSize(20, 20);

/// A directed link: sender, receiver.
using DirectedLink = std::pair<NodeId, NodeId>;

struct SiteIndex {
    std::size_t value = 0;
    bool operator==(const SiteIndex&) const = default;
};
/// The gap between one side of a partition and the next one.
struct PartitionGap {
    std::size_t leftSide = 0;
    bool operator==(const PartitionGap&) const = default;
};
/// An object on the stage that has buttons or a menu.
using StageItem = std::variant<std::monostate, NodeId, DirectedLink, SiteIndex, PartitionGap>;

/// Zoom and position of the scene in the widget: view point = scene point * scale + offset.
struct Camera {
    static constexpr qreal MinScale = 0.5;
    static constexpr qreal MaxScale = 4;

    qreal scale = 1;
    QPointF offset;

    QPointF toView(QPointF scene) const { return scene * scale + offset; }
    QRectF toView(const QRectF& scene) const { return {toView(scene.topLeft()), toView(scene.bottomRight())}; }
    QPointF toScene(QPointF view) const { return (view - offset) / scale; }
    QRectF toScene(const QRectF& view) const { return {toScene(view.topLeft()), toScene(view.bottomRight())}; }
    QTransform transform() const { return {scale, 0, 0, scale, offset.x(), offset.y()}; }
    /// Returns a camera zoomed by `factor`, clamped to the scale limits. The scene point under `view` stays fixed.
    Camera zoomedBy(qreal factor, QPointF view) const;
    bool operator==(const Camera&) const = default;
};

inline QRectF boxAround(QPointF center, QSizeF size) {
    return {center - QPointF(size.width(), size.height()) / 2, size};
}
inline QRectF inflated(const QRectF& box, qreal margin) {
    return box.adjusted(-margin, -margin, margin, margin);
}
inline QRectF titleRowOf(const QRectF& region) {
    return {region.topLeft(), QSizeF(region.width(), RegionTitleHeight)};
}
QRectF boxOf(const TopologyLayout& layout, PartitionGap gap);

/// Returns the distance from the point to the line segment.
qreal distanceToSegment(QPointF p, const QLineF& line);

/// Returns the path of the center of a box that moves along the link and overlaps neither of its cards. If there is no
/// space for the box, the path is a single point. Without a box, the path is the line from edge to edge.
QLineF linkLine(const TopologyLayout& layout, DirectedLink link, QSizeF box = {0, 0});
/// Returns the point that carries the link's scissors, fault labels and buttons. It is near the middle of the link, but
/// not behind a card or at the middle of another link.
QPointF linkAnchor(const TopologyLayout& layout, DirectedLink link);

/// Returns true if the box overlaps any of `others`.
bool overlapsAny(const QRectF& box, const std::vector<QRectF>& others);
/// Returns true if the box overlaps the card of any node.
bool overlapsAnyCard(const TopologyLayout& layout, const QRectF& box);
/// Returns the node whose card contains the point, if any.
std::optional<NodeId> nodeAt(const TopologyLayout& layout, QPointF point);
/// Returns the index of the first box that contains the point, or nullopt if there is none.
std::optional<std::size_t> indexOfBoxAt(std::span<const QRectF> boxes, QPointF point);

}  // namespace qs::views
