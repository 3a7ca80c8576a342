// The stage: draws a TopologyScene. It owns the layout and the zoom, and lets the cards glide when the groups change.
// TopologyCanvas adds the messages and the input of a run.
#pragma once

#include <QVariantAnimation>
#include <QWidget>

#include "app/gui/views/topology/scene_cache.h"

namespace qs::views {

/// The scene is laid out above the bottom margin of QWidget::contentsMargins().
class TopologyView : public QWidget {
    Q_OBJECT
public:
    /// The optional spaces of the layout.
    struct Reservations {
        bool hasChips = true;
        bool hasFootnote = true;
    };

    explicit TopologyView(QWidget* parent = nullptr);

    /// If `animate` is true, cards glide to their new positions.
    void setScene(TopologyScene scene, bool animate);
    const TopologyScene& scene() const { return m_scene; }
    /// Returns the positions at which the cards come to rest.
    const TopologyLayout& nodeLayout() const { return m_to; }
    /// Returns the positions at which the cards are drawn, which differ from nodeLayout() while they glide.
    const TopologyLayout& currentLayout() const { return m_layout; }
    void reserve(Reservations reservations);
    /// Overrides the theme of the widget's palette.
    void setTheme(const Theme& theme);
    /// Magnifies the scene for a projector, as far as the nodes fit.
    void setEnlarged(bool on);

    /// Returns the user's zoom, which applies on top of the layout's scale.
    const Camera& zoom() const { return m_zoom; }
    void setZoom(const Camera& zoom);
    bool isZoomed() const;
    /// Returns the mapping from currentLayout() to the widget.
    Camera camera() const { return {m_zoom.scale * m_layout.scale, m_zoom.offset}; }

    /// Returns the card of the node in widget coordinates.
    QRectF nodeBounds(NodeId node) const { return camera().toView(m_layout.card(node)); }
    QPointF nodePosition(NodeId node) const { return nodeBounds(node).center(); }
    /// Returns the region of a site or of a partition side in widget coordinates.
    QRectF regionBounds(std::size_t region) const { return camera().toView(m_layout.regions.at(region)); }
    /// Returns the point at fraction `t` (0 to 1) along the link, in widget coordinates.
    QPointF pointOnLink(DirectedLink link, qreal t) const {
        return camera().toView(linkLine(m_layout, link).pointAt(t));
    }

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;

    /// Lays out m_scene again if its groups or the view have changed.
    void updateLayout(bool animate);
    Theme theme() const { return m_theme ? *m_theme : ui::themeOf(palette()); }

    TopologyScene m_scene;
    SceneCache m_cache;

private:
    void repaintAll();

    LayoutRequest m_request;  ///< The input from which m_to was computed.
    TopologyLayout m_from;
    TopologyLayout m_to;
    TopologyLayout m_layout;
    QVariantAnimation m_animation;
    Reservations m_reservations;
    bool m_isEnlarged = false;
    Camera m_zoom;
    std::optional<Theme> m_theme;
};

}  // namespace qs::views
