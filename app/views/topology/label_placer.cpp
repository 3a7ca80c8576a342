#include "app/views/topology/label_placer.h"

#include <algorithm>
#include <cmath>

namespace qs::app {

namespace {

/// Distance from a label to the path of the messages, so that messages do not cover the label.
constexpr qreal LaneDistance = 10;
constexpr qreal Clearance = 3;  ///< Minimum distance between a label and anything else.

/// Returns true if the boxes overlap. This runs thousands of times per frame, so it skips the empty-box checks of
/// QRectF::intersects().
bool overlap(const QRectF& a, const QRectF& b) {
    return a.x() < b.x() + b.width() && b.x() < a.x() + a.width() && a.y() < b.y() + b.height() &&
           b.y() < a.y() + a.height();
}

/// Returns the box of a label beside the point `at` on a link. The box's nearest corner or edge midpoint is offset from
/// that point in the direction `side`.
QRectF boxBeside(QPointF at, QPointF side, QSizeF size) {
    const auto shift = [](qreal part) { return std::clamp(part * 2.5, -1.0, 1.0) / 2; };
    const QPointF middle =
        at + side * LaneDistance + QPointF(shift(side.x()) * size.width(), shift(side.y()) * size.height());
    return {middle - QPointF(size.width(), size.height()) / 2, size};
}

}  // namespace

void LabelPlacer::beginFrame(const TopologyScene& scene, const TopologyLayout& layout,
                             const std::vector<QRectF>& occupied, const QRectF& overlay,
                             const std::vector<QLineF>& connectors) {
    m_scene = &scene;
    m_layout = &layout;
    m_occupied = &occupied;
    m_overlay = overlay;
    m_lines.clear();
    for (const LinkItem& link : scene.links)
        m_lines.push_back(lineBetweenNodes(layout, link.from, link.to));
    m_lines.insert(m_lines.end(), connectors.begin(), connectors.end());
    m_labels.clear();
    m_attempts = 0;
}

bool LabelPlacer::isFree(const QRectF& box) const {
    const QRectF wide = box.adjusted(-Clearance, -Clearance, Clearance, Clearance);
    const auto hits = [&wide](const QRectF& other) { return overlap(wide, other); };
    return !overlap(wide, m_overlay) && !overlapsAnyNode(*m_layout, wide) && std::ranges::none_of(*m_occupied, hits) &&
           std::ranges::none_of(m_labels, hits, &PlacedLabel::box);
}

bool LabelPlacer::isOnOtherLine(const QRectF& box, DirectedLink link) const {
    const DirectedLink own = std::minmax(link.first, link.second);
    for (std::size_t i = 0; i < m_lines.size(); ++i) {
        const bool isOwn =
            i < m_scene->links.size() && DirectedLink{m_scene->links[i].from, m_scene->links[i].to} == own;
        if (!isOwn && lineIntersectsBox(m_lines[i], box)) return true;
    }
    return false;
}

std::optional<QRectF> LabelPlacer::placeLabel(DirectedLink link, QSizeF size, bool isRepeated) {
    if (++m_attempts > 2 * MaxLabelsPerFrame || m_labels.size() == MaxLabelsPerFrame) return {};
    const QLineF lane = linkLine(*m_layout, link);
    const QPointF side = QPointF(-lane.dy(), lane.dx()) / std::max(1.0, lane.length());
    std::optional<QRectF> best;
    for (const qreal part : {0.5, 0.43, 0.57, 0.36, 0.64, 0.29, 0.71, 0.22, 0.78, 0.15, 0.85}) {
        const QRectF box = boxBeside(lane.pointAt(part), side, size);
        if (!isFree(box)) continue;
        const bool isClear = !isOnOtherLine(box, link);
        if (isClear || (!best && !isRepeated)) best = box;
        if (isClear) break;
    }
    if (best) m_labels.push_back({link, *best});
    return best;
}

}  // namespace qs::app
