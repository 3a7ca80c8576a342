// Draws a TopologyScene: partition sides, links and nodes. It owns the layout and the camera, fits the scene to its
// size, and moves the nodes when a partition forms or heals. TopologyCanvas adds the messages and the input of a run.
#pragma once

#include <QVariantAnimation>
#include <QWidget>

#include "app/gui/views/topology/scene_cache.h"

namespace qs::views {

/// The scene is laid out above the bottom margin of QWidget::contentsMargins().
class TopologyView : public QWidget {
    Q_OBJECT
public:
    /// `roles` is empty unless the nodes run Paxos.
    explicit TopologyView(Membership members, PaxosRules roles = {}, QWidget* parent = nullptr);

    /// Shows a scene with the nodes `members`. If `animate` is true, nodes move smoothly to their new positions.
    void setScene(TopologyScene scene, const Membership& members, bool animate);
    const TopologyScene& scene() const { return m_scene; }
    /// Returns the positions at which the nodes come to rest, in scene coordinates.
    const TopologyLayout& nodeLayout() const { return m_to; }
    /// Overrides the theme of the widget's palette.
    void setTheme(const Theme& theme);
    /// Switches to the layout of compact_layout.h, for a view that shares a page with other content. `hasClients`
    /// reserves space for NodeItem::clientsText.
    void setCompact(bool hasClients);

    const Camera& camera() const { return m_camera; }
    void setCamera(const Camera& camera);
    /// Returns true if the camera differs from the one that fits the scene to the widget.
    bool isZoomed() const;
    void resetZoom() { setCamera({m_fitScale, {}}); }
    /// Returns the center of the node in widget coordinates.
    QPointF nodePosition(NodeId node) const { return m_camera.toView(m_layout.nodeCenters.at(node)); }
    /// Returns the card of the node, or the bounding square of its circle, in widget coordinates.
    QRectF nodeBounds(NodeId node) const { return m_camera.transform().mapRect(nodeRect(m_layout, node)); }
    /// Returns the region of a site of nodeLayout(), in widget coordinates.
    QRectF siteBounds(std::size_t site) const { return m_camera.transform().mapRect(m_to.sites.at(site).box); }
    /// Returns the point at fraction `t` (0 to 1) along the link, in widget coordinates.
    QPointF pointOnLink(DirectedLink link, qreal t) const {
        return m_camera.toView(linkLine(m_layout, link).pointAt(t));
    }

    /// Magnifies the scene for a projector, so that the text on cards is at least 18 pixels high.
    void setEnlarged(bool on);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;

    /// Fits the scene to the size of the widget.
    virtual void relayout();
    /// Moves the nodes if the sites or the partition sides of m_scene or the members have changed.
    void updateLayout(const Membership& members, bool animate);
    /// Leaves space beside the nodes for NodeItem::processText from now on.
    void reserveProcessLabels();
    QSizeF sceneSize() const { return QSizeF(contentsRect().size()) / m_fitScale; }
    Theme theme() const { return m_theme ? *m_theme : ui::themeOf(palette()); }

    TopologyScene m_scene;
    TopologyLayout m_layout;  ///< Interpolated between m_from and m_to while m_animation runs, otherwise equal to m_to.
    SceneCache m_cache;
    ClientCardLayer m_cards;

private:
    void placeNodes(bool animate);
    void repaintAll();
    bool hasRoles() const { return !m_roles.acceptors.empty(); }

    const PaxosRules m_roles;
    Membership m_members;          ///< The nodes of the current layout.
    std::vector<NodeSet> m_sides;  ///< The partition sides for which the target layout, m_to, was computed.
    std::vector<NodeSet> m_sites;  ///< The sites for which m_to was computed.
    TopologyLayout m_from;
    TopologyLayout m_to;
    QVariantAnimation m_animation;
    bool m_isCompact = false;
    bool m_isEnlarged = false;
    bool m_hasClientLabels = false;
    bool m_hasProcessLabels = false;
    qreal m_fitScale = 1;  ///< The magnification of the whole scene.
    Camera m_camera;
    std::optional<Theme> m_theme;
};

}  // namespace qs::views
