// The topology canvas shows nodes, links and every message in flight, as the trace records them. It owns the layout and
// the camera, and composes each frame from SceneCache, ClientCardLayer, TimerLayer and MessageCardLayer.
// TopologyInputHandler handles the mouse and the keyboard.
#pragma once

#include <QVariantAnimation>
#include <QWidget>
#include <functional>

#include "app/model/history/trace_index.h"
#include "app/model/store/command_sink.h"
#include "app/model/store/view_state.h"
#include "app/ui/style/theme.h"
#include "app/views/topology/message_card_layer.h"
#include "app/views/topology/scene_cache.h"
#include "app/views/topology/spotlight.h"
#include "app/views/topology/timer_layer.h"
#include "app/views/topology/topology_input_handler.h"

namespace qs::app {

class TopologyCanvas : public QWidget {
    Q_OBJECT
public:
    TopologyCanvas(const TraceIndex& index, ViewState& state, CommandSink& sink, QWidget* parent = nullptr);

    void setTheme(const Theme& theme);
    /// Sets the virtual time to show, which determines the positions of the messages.
    void setTime(VirtualTime time);
    /// Sets whether the run is paused. If `byUser` is true, the cards of waiting clients indicate the pause.
    /// Pass false for an automatic pause at a caption.
    void setPaused(bool paused, bool byUser = true);
    /// Sets whether manual delivery is on, which changes the message tooltips. If `highlightNext` is true, the next
    /// Paxos message is highlighted instead of the selected message.
    void setManualDelivery(bool on, bool highlightNext = true);
    /// With reduced motion, messages stay in the middle of their links, and layout changes are not animated.
    void setReducedMotion(bool reduced);
    /// Sets an extra tooltip line for each node, such as the CPU usage of its process. The lines describe the live
    /// state and are omitted when viewing history.
    void setNodeToolTipNotes(std::map<NodeId, QString> notes) { m_notes = std::move(notes); }
    /// Sets the source of the requests shown on client cards. `requests` must outlive the canvas.
    void setRequestTracker(const RequestTracker& requests) { m_requests = &requests; }
    /// Sets the function that adds client actions to a node's context menu.
    void setNodeMenuCallback(std::function<void(QMenu&, NodeId)> fill) {
        m_commands.nodeMenuCallback = std::move(fill);
    }
    /// Sets the function that fills a client's context menu.
    void setClientMenuCallback(std::function<void(QMenu&, const SelectedClient&)> fill) {
        m_commands.clientMenuCallback = std::move(fill);
    }
    /// Darkens everything except the selected message or the focused node or link.
    void setSpotlightEnabled(bool on);
    bool isSpotlightEnabled() const { return m_spotlight; }
    const Camera& camera() const { return m_camera; }
    void setCamera(const Camera& camera);
    /// Zooms in by `steps` mouse wheel steps, or out if `steps` is negative. The point `around`, in widget coordinates,
    /// stays fixed.
    void zoomBy(qreal steps, QPointF around);
    /// Returns the menu actions for zooming and for copying the view as text or as an image.
    QList<QAction*> viewActions() const { return m_viewActions; }

    /// Returns the target of keyboard commands. The result is a link, or a single node if the second node ID is null.
    DirectedLink focusedItem() const { return m_input.focusedItem(); }
    /// Returns the center of the node in widget coordinates.
    QPointF nodePosition(NodeId node) const { return m_camera.toView(m_layout.nodeCenters.at(node)); }
    /// Returns the card of the node, or the bounding square of its circle, in widget coordinates.
    QRectF nodeBounds(NodeId node) const { return m_camera.transform().mapRect(nodeRect(m_layout, node)); }
    /// Returns the point at fraction `t` (0 to 1) along the link, in widget coordinates.
    QPointF pointOnLink(DirectedLink link, qreal t) const {
        return m_camera.toView(linkLine(m_layout, link).pointAt(t));
    }
    /// Returns true if a client card, a quorum tally or a label overlaps `box`, which is in widget coordinates.
    bool overlapsText(const QRectF& box) const;
    /// Keeps message labels out of `box`, an area in widget coordinates that another widget covers. An empty box clears
    /// the area.
    void setOverlayRect(const QRectF& box);
    /// Returns the tooltip for a point in widget coordinates, or an empty string if there is none.
    QString toolTipFor(QPointF point) const;
    /// Returns the tooltip for a link. If the second node ID is null, returns the tooltip for the first node.
    QString toolTipFor(DirectedLink item) const;

    /// The topmost item at a point. At most one member is set, except that hitting a card also sets `node`.
    struct HitTestResult {
        const ClientCard* card = nullptr;
        const InFlightMessage* message = nullptr;
        const ClientConnectionState* client = nullptr;
        const ProposalState* proposal = nullptr;
        std::optional<NodeId> node;
        std::optional<DirectedLink> link;
        std::optional<DirectedLink> nodeOrLink() const { return node ? DirectedLink{*node, {}} : link; }
    };
    /// Returns the topmost item at `point`, which is in widget coordinates.
    HitTestResult hitTest(QPointF point) const;
    /// Returns the client whose card or symbol was hit, or nullopt if there is none or the client has no name.
    std::optional<SelectedClient> clientOf(const HitTestResult& hit) const;

    /// Returns the height in pixels that the scene needs at the default font size.
    int minimumSceneHeight() const;
    QSize sizeHint() const override { return {900, 620}; }
    QSize minimumSizeHint() const override { return {320, 200}; }

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void addViewActions();
    void invalidateScene();
    void refreshScene(bool animate = false);
    void repaintChanges(bool animate);
    void relayout();
    void placeNodes(bool animate);
    void repaintAll();
    void placeMessages();
    SpotlightCircle spot() const;
    QString backgroundToolTip(QPointF scene) const;

    const TraceIndex& m_index;
    const ViewState& m_state;
    /// The source of the requests shown on client cards. If null, no cards are shown.
    const RequestTracker* m_requests = nullptr;
    Theme m_theme = lightTheme();
    std::map<NodeId, QString> m_notes;
    /// The area that another widget covers and that message labels avoid, in widget coordinates.
    QRectF m_overlayRect;
    bool m_paused = false;
    bool m_pausedByUser = false;
    bool m_manualDelivery = false;
    bool m_highlightNext = true;
    bool m_reducedMotion = false;
    bool m_spotlight = false;

    Membership m_members = m_index.membership();  ///< The nodes of the current layout.
    std::vector<NodeSet> m_sides;  ///< The partition sides for which the target layout, m_to, was computed.
    TopologyLayout m_from;
    TopologyLayout m_to;
    TopologyLayout m_layout;  ///< Interpolated between m_from and m_to while m_animation runs, otherwise equal to m_to.
    QVariantAnimation m_animation;
    qreal m_fitScale = 1;  ///< The magnification of the whole scene on a large canvas.
    Camera m_camera;

    VirtualTime m_time;
    VirtualTime m_paintedTime;
    TopologyScene m_scene;  ///< The scene at m_time, unless m_isSceneStale is set.
    bool m_isSceneStale = true;
    MessageCardLayer::TrafficSummary m_traffic;
    MessageCardLayer::TrafficSummary m_paintedTraffic;

    SceneCache m_cache;
    ClientCardLayer m_cards;
    TimerLayer m_clocks;
    MessageCardLayer m_flights;
    TopologyCommands m_commands;
    TopologyInputHandler m_input;
    QList<QAction*> m_viewActions;
};

}  // namespace qs::app
