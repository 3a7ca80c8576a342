// The topology canvas shows nodes, links and every message in flight, as the trace records them. It owns the layout and
// the camera, and composes each frame from SceneCache, CardLayer, ClockLayer and FlightLayer. TopologyInput handles the
// mouse and the keyboard.
#pragma once

#include <QVariantAnimation>
#include <QWidget>
#include <functional>

#include "app/model/history/trace_index.h"
#include "app/model/store/command_sink.h"
#include "app/model/store/view_state.h"
#include "app/ui/style/theme.h"
#include "app/views/topology/clock_layer.h"
#include "app/views/topology/flight_layer.h"
#include "app/views/topology/scene_cache.h"
#include "app/views/topology/spotlight.h"
#include "app/views/topology/topology_input.h"

namespace qs::app {

class TopologyCanvas : public QWidget {
    Q_OBJECT
public:
    TopologyCanvas(const TraceIndex& index, ViewState& state, CommandSink& sink, QWidget* parent = nullptr);

    void setTheme(const Theme& theme);
    /// Sets the virtual time to show; it determines the position of the messages.
    void setTime(VirtualTime time);
    /// While virtual time stands, every message shows its direction. `byUser`: the user has paused it, and the cards of
    /// clients that wait say so; false: it stands until the user has read a sentence.
    void setPaused(bool paused, bool byUser = true);
    /// While messages wait until the user delivers them, their tool tips say so. `highlightNext`: the message of Paxos
    /// that comes next is marked; false: only a selected one is.
    void setManualDelivery(bool on, bool highlightNext = true);
    /// With reduced motion, messages are counted badges at the ends of their links, and nodes jump to their places.
    void setReducedMotion(bool reduced);
    /// Sets a line for the tool tip of each node, such as the CPU use of its process. The lines hold for the present
    /// and are left out while the past is shown.
    void setNotes(std::map<NodeId, QString> notes) { m_notes = std::move(notes); }
    /// Sets the requests of the run, for the cards of clients. Requires: `requests` outlives the canvas.
    void setRequests(const RequestTracker& requests) { m_requests = &requests; }
    /// Sets a function that adds to the menu what clients can do at a node.
    void setNodeMenuFiller(std::function<void(QMenu&, NodeId)> fill) { m_commands.nodeActions = std::move(fill); }
    /// Sets a function that fills the menu of a client.
    void setClientMenuFiller(std::function<void(QMenu&, const SelectedClient&)> fill) {
        m_commands.clientActions = std::move(fill);
    }
    /// Darkens everything except the selected message or the focused node or link.
    void setSpotlight(bool on);
    bool hasSpotlight() const { return m_spotlight; }
    const Camera& camera() const { return m_camera; }
    void setCamera(const Camera& camera);
    /// Zooms in by `steps` steps of the mouse wheel, or out if negative. `around`: the point that keeps its place, in
    /// widget coordinates.
    void zoomBy(qreal steps, QPointF around);
    /// Menu actions for zoom, and for copying and saving the canvas as text or image.
    QList<QAction*> viewActions() const { return m_viewActions; }

    /// The focused node, or the node where the focused link starts.
    NodeId focusedNode() const { return m_input.focused().first; }
    /// The item on which keyboard commands act: a link, or a node if the second end is none.
    DirectedLink focusedItem() const { return m_input.focused(); }
    /// The centre of the node, in widget coordinates.
    QPointF pointOf(NodeId node) const { return m_camera.toView(m_layout.centers.at(node)); }
    /// The point at part `t` (0 to 1) of the way along the link, in widget coordinates.
    QPointF pointOf(DirectedLink link, qreal t) const { return m_camera.toView(linkLine(m_layout, link).pointAt(t)); }
    /// Whether a card of a client is painted there, in widget coordinates.
    bool hasCardIn(const QRectF& box) const { return m_cards.intersects(m_camera.toScene(box)); }
    /// Keeps the labels of messages out of a box that another widget covers, in widget coordinates; empty: none does.
    void setOverlayRect(const QRectF& box);
    /// Text of the tool tip at a point in widget coordinates; empty over the background.
    QString toolTipFor(QPointF point) const;
    /// Returns a description of a link, or of a node if the second end is none.
    QString toolTipFor(DirectedLink item) const;

    /// The topmost item at a point. At most one member is set, except that a card also counts as its node.
    struct Hit {
        const ClientCard* card = nullptr;
        const InFlightMessage* flight = nullptr;
        const ClientConnectionState* client = nullptr;
        const ProposalState* proposal = nullptr;
        std::optional<NodeId> node;
        std::optional<DirectedLink> link;
        std::optional<DirectedLink> item() const { return node ? DirectedLink{*node, {}} : link; }
    };
    /// `point` is in widget coordinates.
    Hit hitAt(QPointF point) const;
    /// Returns the client whose card or symbol was hit, or nullopt if there is none or the client has no name.
    std::optional<SelectedClient> clientOf(const Hit& hit) const;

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
    void resetCaches();
    FlightLayer::PaintContext flightContext() const;
    Spot spot() const;
    QString backgroundToolTip(QPointF scene) const;

    const TraceIndex& m_index;
    const ViewState& m_state;
    const RequestTracker* m_requests = nullptr;  ///< If null, clients have no cards.
    Theme m_theme = lightTheme();
    std::map<NodeId, QString> m_notes;
    QRectF m_overlayRect;  ///< See setOverlayRect().
    bool m_paused = false;
    bool m_pausedByUser = false;
    bool m_manualDelivery = false;
    bool m_highlightNext = true;
    bool m_reducedMotion = false;
    bool m_spotlight = false;

    std::vector<NodeSet> m_sides;  ///< The sides of the partition for which m_to was computed.
    Layout m_from;
    Layout m_to;
    Layout m_layout;  ///< Between m_from and m_to while m_animation runs, otherwise m_to.
    QVariantAnimation m_animation;
    qreal m_fitScale = 1;  ///< The magnification of the whole scene on a large canvas.
    Camera m_camera;

    VirtualTime m_time;
    VirtualTime m_paintedTime;
    Scene m_scene;  ///< The scene at m_time, unless m_isSceneStale.
    bool m_isSceneStale = true;
    FlightLayer::Traffic m_traffic;
    FlightLayer::Traffic m_paintedTraffic;

    SceneCache m_cache;
    CardLayer m_cards;
    ClockLayer m_clocks;
    FlightLayer m_flights;
    TopologyCommands m_commands;
    TopologyInput m_input;
    QList<QAction*> m_viewActions;
};

}  // namespace qs::app
