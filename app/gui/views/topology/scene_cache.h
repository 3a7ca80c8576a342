// Caches the parts of the topology canvas that do not move, and repaints only what changed between two scenes. Links
// change rarely and are the most expensive to paint, so they have a separate pixmap below the nodes.
#pragma once

#include <QPixmap>

#include "app/gui/ui/style/theme.h"
#include "app/gui/views/topology/client_card_layer.h"

namespace qs::views {

class SceneCache {
public:
    /// Discards the cached pixmaps. Call this when the layout, the camera, the theme or the size changes.
    void invalidate() { m_links = {}; }
    /// Paints the scene on the whole of `widget`. If the painter is redirected to a vector device or to an image of
    /// another resolution, as for an export, the pixmaps are not used.
    void paint(QPainter& p, const TopologyScene& scene, const ClientCardLayer& cards, const TopologyLayout& layout,
               const Camera& camera, const Theme& theme, const QPaintDevice& widget);

    /// Returns the scene that was rendered last.
    const TopologyScene& scene() const { return m_scene; }
    /// Returns the boxes that message labels must not cover, in scene coordinates.
    const std::vector<QRectF>& occupiedAreas() const { return m_occupied; }

private:
    const QPixmap& render(const TopologyScene& scene, const ClientCardLayer& cards, const TopologyLayout& layout,
                          const Camera& camera, const Theme& theme, const QPaintDevice& device);
    /// Paints everything above the links within `area`, and updates m_occupied.
    void paintForeground(QPainter& p, const TopologyScene& scene, const ClientCardLayer& cards,
                         const TopologyLayout& layout, const Theme& theme, const QRegion& area);
    QRegion dirtyRegion(const TopologyScene& scene, const ClientCardLayer& cards, const TopologyLayout& layout) const;

    TopologyScene m_scene;
    QPixmap m_links;   ///< The background, the partition areas and the links. Null if the cache is invalid.
    QPixmap m_pixmap;  ///< m_links, overlaid with nodes, proposals, link faults and cards.
    std::vector<QRectF> m_labelBoxes;
    std::vector<QRectF> m_faultBoxes;
    std::vector<QRectF> m_occupied;
};

}  // namespace qs::views
