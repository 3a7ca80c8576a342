#include "app/gui/views/topology/scene_cache.h"

#include <QPaintEngine>
#include <algorithm>

#include "app/gui/ui/style/fonts.h"

namespace qs::views {

namespace {

/// Returns the area of a node's card and chips, including the selection and the warning on its corner.
QRect paintedAreaOf(const NodePlace& place) {
    return (inflated(place.card, 8) | inflated(place.chips, 2)).toAlignedRect();
}

}  // namespace

void SceneCache::paint(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Camera& camera,
                       const Theme& theme, const QPaintDevice& widget) {
    const bool isOnScreenPixels = p.paintEngine()->type() == QPaintEngine::Raster &&
                                  qFuzzyCompare(p.deviceTransform().m11(), widget.devicePixelRatioF());
    if (isOnScreenPixels) {
        render(scene, layout, camera, theme, widget);
        return p.drawPixmap(0, 0, m_pixmap);
    }

    invalidate();
    m_scene = scene;
    const QRectF whole(0, 0, widget.width(), widget.height());
    p.save();
    p.fillRect(whole, theme.surface);
    p.setTransform(camera.transform(), true);
    paintBackground(p, scene, layout, theme);
    paintForeground(p, scene, layout, theme, camera.toScene(whole).toAlignedRect());
    p.restore();
}

void SceneCache::render(const TopologyScene& scene, const TopologyLayout& layout, const Camera& camera,
                        const Theme& theme, const QPaintDevice& device) {
    const bool isInvalid = m_background.isNull();
    if (!isInvalid && scene == m_scene) return;

    const QSizeF size(device.width(), device.height());
    if (isInvalid) {
        for (QPixmap* pixmap : {&m_background, &m_pixmap}) {
            *pixmap = QPixmap((size * device.devicePixelRatioF()).toSize());
            pixmap->setDevicePixelRatio(device.devicePixelRatioF());
        }
    }

    QRegion changed = inflated(camera.toScene(QRectF({}, size)), 2).toAlignedRect();
    if (isInvalid || !hasSameBackground(scene)) {
        m_background.fill(theme.surface);
        QPainter p(&m_background);
        p.setTransform(camera.transform());
        paintBackground(p, scene, layout, theme);
    } else {
        changed = dirtyRegion(scene, layout);
    }

    QPainter p(&m_pixmap);
    p.setTransform(camera.transform());
    p.setClipRegion(changed);
    p.resetTransform();
    p.drawPixmap(0, 0, m_background);
    p.setTransform(camera.transform());
    paintForeground(p, scene, layout, theme, changed);
    m_scene = scene;
}

void SceneCache::paintBackground(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout,
                                 const Theme& theme) {
    const std::vector<FaultLabel> labels = placeFaultLabels(scene, layout);
    m_faultBoxes.clear();
    std::ranges::transform(labels, std::back_inserter(m_faultBoxes), &FaultLabel::box);
    for (const LinkItem& link : scene.links)
        if (link.isCut()) m_faultBoxes.push_back(boxAround(linkAnchor(layout, link.ends()), ScissorsSize));

    p.setRenderHint(QPainter::Antialiasing);
    paintRegions(p, scene, layout, theme);
    paintLinks(p, scene, layout, theme);
    paintTitles(p, scene, layout, theme);
    paintFaultLabels(p, labels, theme);
}

void SceneCache::paintForeground(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout,
                                 const Theme& theme, const QRegion& area) {
    p.setRenderHint(QPainter::Antialiasing);
    for (const NodeItem& node : scene.nodes) {
        const NodePlace& place = layout.nodes.at(node.id);
        if (!area.intersects(paintedAreaOf(place))) continue;

        paintNodeCard(p, node, layout, theme);
        const std::vector<PlacedChip> chips = placeChips(node.clients, place);
        paintChips(p, chips, theme);
        m_chipBoxes[node.id] = chips.empty() ? QRectF() : chips.front().box | chips.back().box;
    }

    if (scene.footnote.isEmpty() || layout.footnote.isEmpty()) return;
    p.setFont(stageFont());
    p.setPen(theme.mutedText);
    ui::drawTextLine(p, layout.footnote.adjusted(4, 0, 0, 0), scene.footnote, Qt::ElideRight);
}

std::vector<QRectF> SceneCache::labelBoxes() const {
    std::vector<QRectF> out = m_faultBoxes;
    for (const NodeItem& node : m_scene.nodes)
        if (m_chipBoxes.contains(node.id)) out.push_back(m_chipBoxes.at(node.id));
    return out;
}

bool SceneCache::hasSameBackground(const TopologyScene& scene) const {
    const auto backgroundOf = [](const TopologyScene& each) {
        return std::tie(each.links, each.sides, each.sites, each.roundTrips, each.headline);
    };
    return backgroundOf(scene) == backgroundOf(m_scene);
}

/// Requires: both scenes have the same nodes, because a change of the members invalidates the cache.
QRegion SceneCache::dirtyRegion(const TopologyScene& scene, const TopologyLayout& layout) const {
    QRegion out;
    for (std::size_t i = 0; i < scene.nodes.size(); ++i)
        if (scene.nodes[i] != m_scene.nodes[i]) out += paintedAreaOf(layout.nodes.at(scene.nodes[i].id));

    if (scene.footnote != m_scene.footnote) out += layout.footnote.toAlignedRect();
    return out;
}

}  // namespace qs::views
