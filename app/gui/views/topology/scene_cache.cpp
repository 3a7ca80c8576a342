#include "app/gui/views/topology/scene_cache.h"

#include <QPaintEngine>

#include "app/gui/views/topology/paxos_painter.h"
#include "app/gui/views/topology/scene_painter.h"

namespace qs::views {

void SceneCache::paint(QPainter& p, const TopologyScene& scene, const ClientCardLayer& cards,
                       const TopologyLayout& layout, const Camera& camera, const Theme& theme,
                       const QPaintDevice& widget) {
    if (p.paintEngine()->type() == QPaintEngine::Raster &&
        qFuzzyCompare(p.deviceTransform().m11(), widget.devicePixelRatioF()))
        return p.drawPixmap(0, 0, render(scene, cards, layout, camera, theme, widget));
    invalidate();
    m_scene = scene;
    m_labelBoxes = scene.paxos ? std::vector<QRectF>() : occupiedBoxes(scene, layout);
    m_faultBoxes = linkFaultBoxes(scene, layout);
    const QRectF whole(0, 0, widget.width(), widget.height());
    p.save();
    p.fillRect(whole, theme.surface);
    p.setTransform(camera.transform(), true);
    paintSites(p, scene, layout, theme);
    paintPartitionSides(p, scene, layout, theme);
    paintLinks(p, scene, layout, theme);
    paintSiteTitles(p, scene, layout, theme);
    paintForeground(p, scene, cards, layout, theme, camera.toScene(whole).toAlignedRect());
    p.restore();
}

const QPixmap& SceneCache::render(const TopologyScene& scene, const ClientCardLayer& cards,
                                  const TopologyLayout& layout, const Camera& camera, const Theme& theme,
                                  const QPaintDevice& device) {
    const bool isInvalid = m_links.isNull();
    const QSizeF size(device.width(), device.height());
    if (isInvalid) {
        m_links = QPixmap((size * device.devicePixelRatioF()).toSize());
        m_links.setDevicePixelRatio(device.devicePixelRatioF());
        m_pixmap = QPixmap(m_links.size());
        m_pixmap.setDevicePixelRatio(device.devicePixelRatioF());
    }
    bool linksChanged = isInvalid || scene.links != m_scene.links || scene.sides != m_scene.sides ||
                        scene.connectivity != m_scene.connectivity || scene.sites != m_scene.sites ||
                        scene.roundTrips != m_scene.roundTrips;
    if (linksChanged || scene != m_scene) {
        // Fault labels and the connectivity note avoid these boxes, so they move only if these do.
        std::vector<QRectF> labels = scene.paxos ? std::vector<QRectF>() : occupiedBoxes(scene, layout);
        const bool canMove = !m_faultBoxes.empty() || scene.connectivity;
        linksChanged = linksChanged || (canMove && labels != m_labelBoxes);
        m_labelBoxes = std::move(labels);
    }
    if (linksChanged) {
        m_faultBoxes = linkFaultBoxes(scene, layout);
        m_links.fill(theme.surface);
        QPainter p(&m_links);
        p.setTransform(camera.transform());
        paintSites(p, scene, layout, theme);
        paintPartitionSides(p, scene, layout, theme);
        paintLinks(p, scene, layout, theme);
        paintSiteTitles(p, scene, layout, theme);
    }
    if (linksChanged || scene != m_scene) {
        const QRect whole(camera.toScene(QPointF()).toPoint(), (size / camera.scale).toSize());
        const bool isAll = linksChanged || scene.paxos;
        const QRegion changed = isAll ? QRegion(whole.adjusted(-2, -2, 2, 2)) : dirtyRegion(scene, cards, layout);
        QPainter p(&m_pixmap);
        p.setTransform(camera.transform());
        p.setClipRegion(changed);
        p.resetTransform();
        p.drawPixmap(0, 0, m_links);
        p.setTransform(camera.transform());
        paintForeground(p, scene, cards, layout, theme, changed);
    }
    m_scene = scene;
    return m_pixmap;
}

void SceneCache::paintForeground(QPainter& p, const TopologyScene& scene, const ClientCardLayer& cards,
                                 const TopologyLayout& layout, const Theme& theme, const QRegion& area) {
    if (scene.paxos) {
        m_occupied = paintPaxosScene(p, scene, layout, theme);
        paintLinkFaults(p, scene, m_faultBoxes, theme);
    } else {
        paintCardConnectors(p, scene.cards, cards.positions(), layout, theme);
        paintQuorumTallies(p, scene, layout, theme);
        paintNodes(p, scene, layout, theme, area);
        paintLinkFaults(p, scene, m_faultBoxes, theme);
        paintClientCards(p, scene.cards, cards.positions(), layout, theme);
        m_occupied = m_labelBoxes;
        for (const auto& [node, place] : cards.positions())
            m_occupied.push_back(place);
    }
    m_occupied.insert(m_occupied.end(), m_faultBoxes.begin(), m_faultBoxes.end());
}

/// Returns the region in which nodes, cards or proposals differ from the cached scene. The links must be unchanged.
QRegion SceneCache::dirtyRegion(const TopologyScene& scene, const ClientCardLayer& cards,
                                const TopologyLayout& layout) const {
    QRegion out;
    const auto add = [&out](const QRectF& box) {
        if (!box.isEmpty()) out += box.toAlignedRect();
    };
    for (std::size_t i = 0; i < scene.nodes.size(); ++i) {
        const NodeItem& current = scene.nodes[i];
        const NodeItem& previous = m_scene.nodes[i];
        const bool focus = scene.focusedNode != m_scene.focusedNode &&
                           (current.id == scene.focusedNode || current.id == m_scene.focusedNode);
        if (current == previous && !focus) continue;
        add(nodeBox(previous, layout));
        add(nodeBox(current, layout));
    }
    for (const QRectF& box : cards.dirtyRects(scene.cards, layout))
        add(box);
    if (scene.election != m_scene.election || scene.proposals != m_scene.proposals)
        for (const PartitionSideRegion& side : layout.sides)
            add(side.tallyBox.adjusted(-2, -2, 2, 2));
    return out;
}

}  // namespace qs::views
