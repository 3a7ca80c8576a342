// Caches the parts of the stage that do not move, and repaints only what changed between two scenes. Links change
// rarely and are the most expensive to paint, so they have a separate pixmap below the cards.
#pragma once

#include <QPixmap>

#include "app/gui/ui/style/theme.h"
#include "app/gui/views/topology/scene_painter.h"

namespace qs::views {

class SceneCache {
public:
    /// Discards the cached pixmaps. Call this when the layout, the camera, the theme or the size changes.
    void invalidate() { m_background = {}; }
    /// Paints the scene on the whole of `widget`. If the painter is redirected to a vector device or to an image of
    /// another resolution, as for an export, the pixmaps are not used.
    void paint(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Camera& camera,
               const Theme& theme, const QPaintDevice& widget);

    /// Returns the scene that was painted last.
    const TopologyScene& scene() const { return m_scene; }
    /// Returns the boxes of its scissors, fault labels and chips, in scene coordinates.
    std::vector<QRectF> labelBoxes() const;

private:
    void render(const TopologyScene& scene, const TopologyLayout& layout, const Camera& camera, const Theme& theme,
                const QPaintDevice& device);
    /// Paints the regions, the links and their faults, and updates m_faultBoxes.
    void paintBackground(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Theme& theme);
    /// Paints the cards, the chips and the footnote as far as they overlap `area`, and updates m_chipBoxes.
    void paintForeground(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, const Theme& theme,
                         const QRegion& area);
    bool hasSameBackground(const TopologyScene& scene) const;
    QRegion dirtyRegion(const TopologyScene& scene, const TopologyLayout& layout) const;

    TopologyScene m_scene;
    QPixmap m_background;  ///< Null if the cache is invalid.
    QPixmap m_pixmap;      ///< m_background, overlaid with the cards, the chips and the footnote.
    std::vector<QRectF> m_faultBoxes;
    std::map<NodeId, QRectF> m_chipBoxes;
};

}  // namespace qs::views
