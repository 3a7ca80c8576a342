// Caches the parts of the topology canvas that do not move, and repaints only what changed between two scenes. Links
// change rarely and are the most expensive to paint, so they have a separate pixmap below the nodes.
#pragma once

#include <QPixmap>

#include "app/ui/style/theme.h"
#include "app/views/topology/client_card_layer.h"

namespace qs::app {

class SceneCache {
public:
    /// Discards the cached pixmaps. Call this when the layout, the camera, the theme or the size changes.
    void invalidate() { m_links = {}; }
    /// Returns a pixmap of the scene in the size and resolution of `device`.
    const QPixmap& render(const TopologyScene& scene, const ClientCardLayer& cards, const TopologyLayout& layout,
                          const Camera& camera, const Theme& theme, const QPaintDevice& device);

    /// Returns the scene that was rendered last.
    const TopologyScene& scene() const { return m_scene; }
    /// Returns the boxes that message labels must not cover, in scene coordinates.
    const std::vector<QRectF>& occupiedAreas() const { return m_occupied; }

private:
    QRegion dirtyRegion(const TopologyScene& scene, const ClientCardLayer& cards, const TopologyLayout& layout) const;

    TopologyScene m_scene;
    QPixmap m_links;   ///< The background, the partition areas and the links. Null if the cache is invalid.
    QPixmap m_pixmap;  ///< m_links, overlaid with nodes, proposals, link faults and cards.
    std::vector<QRectF> m_labelBoxes;
    std::vector<QRectF> m_faultBoxes;
    std::vector<QRectF> m_occupied;
};

}  // namespace qs::app
