// The topology view of a run. It shows nodes, links and every message in flight, as the trace records them, and
// composes each frame from SceneCache, ClientCardLayer, TimerLayer and MessageCardLayer. TopologyInputHandler handles
// the mouse and the keyboard, and TopologyControls adds the buttons.
#pragma once

#include <functional>

#include "app/gui/ui/widgets/single_shot_timer.h"
#include "app/gui/views/topology/message_card_layer.h"
#include "app/gui/views/topology/spotlight.h"
#include "app/gui/views/topology/timer_layer.h"
#include "app/gui/views/topology/topology_controls.h"
#include "app/gui/views/topology/topology_input_handler.h"
#include "app/gui/views/topology/topology_view.h"
#include "app/model/index/trace_index.h"
#include "app/model/store/command_sink.h"
#include "app/model/store/view_state.h"

namespace qs::views {

class TopologyCanvas : public TopologyView {
    Q_OBJECT
public:
    TopologyCanvas(const model::TraceIndex& index, model::ViewState& state, model::CommandSink& sink,
                   QWidget* parent = nullptr);

    /// Sets the virtual time to show, which determines the positions of the messages.
    void setTime(VirtualTime time);
    /// Sets whether the run is paused. If `byUser` is true, the cards of waiting clients indicate the pause.
    /// Pass false for an automatic pause at a caption.
    void setPaused(bool paused, bool byUser = true);
    /// Sets whether manual delivery is on, which changes the message tooltips. It also highlights the next Paxos
    /// message instead of the selected message.
    void setManualDelivery(bool on);
    /// With reduced motion, messages stay in the middle of their links, and layout changes are not animated.
    void setReducedMotion(bool reduced);
    /// Sets an extra tooltip line for each node, such as the CPU usage of its process. The lines describe the live
    /// state and are omitted when viewing history.
    void setNodeToolTipNotes(std::map<NodeId, QString> notes) { m_notes = std::move(notes); }
    /// Sets the text that identifies the running process of each node. It appears beside cards and in tooltips.
    void setProcessLabels(std::map<NodeId, QString> labels);
    /// Sets the source of the requests shown on client cards. `requests` must outlive the canvas.
    void setRequestTracker(const analysis::RequestTracker& requests) { m_requests = &requests; }
    /// Sets the function that adds client actions to a node's context menu.
    void setNodeMenuCallback(std::function<void(QMenu&, NodeId)> fill) {
        m_commands.nodeMenuCallback = std::move(fill);
    }
    /// Sets the function that fills a client's context menu.
    void setClientMenuCallback(std::function<void(QMenu&, const model::SelectedClient&)> fill) {
        m_commands.clientMenuCallback = std::move(fill);
    }
    /// Sets the function that the Watch button of the selected node calls.
    void setWatchCallback(std::function<void(NodeId)> watch) { m_controls.watchCallback = std::move(watch); }
    /// Darkens everything except the selected message or the focused node or link.
    void setSpotlightEnabled(bool on);
    bool isSpotlightEnabled() const { return m_spotlight; }
    /// Zooms in by `steps` mouse wheel steps, or out if `steps` is negative. The point `around`, in widget coordinates,
    /// stays fixed.
    void zoomBy(qreal steps, QPointF around);
    /// Returns the menu actions for zooming and for copying the view as text.
    QList<QAction*> viewActions() const { return m_viewActions; }

    /// Returns the target of keyboard commands. The result is a link, or a single node if the second node ID is null.
    DirectedLink focusedItem() const { return m_input.focusedItem(); }
    void deselectSite() { m_input.deselectSite(); }
    /// Returns a box near `anchor` that covers no node or button and, if possible, no client, tally or label. Both
    /// boxes are in widget coordinates.
    QRectF freeBoxNear(const QRectF& anchor, QSizeF size) const;
    /// Keeps message labels out of `box`, an area in widget coordinates that another widget covers. An empty box clears
    /// the area.
    void setOverlayRect(const QRectF& box);
    /// Shows the label of a message that is drawn as a dot at `point`, which is in widget coordinates.
    void hoverAt(QPointF point);
    /// Returns the node or link that a pointer at `point` hovers over. Both ends are null if there is none.
    DirectedLink hoverTargetAt(QPointF point) const;
    /// Moves the buttons to the selected node or site and to the hovered or focused link.
    void updateControls();
    /// Returns the labels and dots of the messages in the last frame.
    const std::vector<MessageCardLayer::PlacedCard>& messageCards() const { return m_flights.cards(); }
    /// Returns the tooltip for a point in widget coordinates, or an empty string if there is none.
    QString toolTipFor(QPointF point) const;
    /// Returns the tooltip for a link. If the second node ID is null, returns the tooltip for the first node.
    QString toolTipFor(DirectedLink item) const;

    /// The topmost item at a point. At most one member is set, except that hitting a card also sets `node`.
    struct HitTestResult {
        const ClientCard* card = nullptr;
        const model::InFlightMessage* message = nullptr;
        const model::ClientConnectionState* client = nullptr;
        const model::ProposalState* proposal = nullptr;
        std::optional<NodeId> node;
        std::optional<DirectedLink> link;
        std::optional<DirectedLink> nodeOrLink() const { return node ? DirectedLink{*node, {}} : link; }
    };
    /// Returns the topmost item at `point`, which is in widget coordinates.
    HitTestResult hitTest(QPointF point) const;
    /// Returns the client whose card or symbol was hit, or nullopt if there is none or the client has no name.
    std::optional<model::SelectedClient> clientOf(const HitTestResult& hit) const;

    QSize sizeHint() const override { return {900, 620}; }
    QSize minimumSizeHint() const override { return {320, 200}; }

protected:
    void paintEvent(QPaintEvent* event) override;
    void relayout() override;

private:
    void addViewActions();
    void invalidateScene();
    void refreshScene(bool animate = false);
    void repaintChanges(bool animate);
    void placeMessages();
    bool needsControls() const;
    /// Returns the boxes of the labels, tallies, clients, and titles of sites and partition sides, in widget
    /// coordinates.
    std::vector<QRectF> contentBoxes() const;
    SpotlightCircle spot() const;
    QString backgroundToolTip(QPointF scene) const;

    const model::TraceIndex& m_index;
    const model::ViewState& m_state;
    /// The source of the requests shown on client cards. If null, no cards are shown.
    const analysis::RequestTracker* m_requests = nullptr;
    std::map<NodeId, QString> m_notes;
    std::map<NodeId, QString> m_processLabels;
    /// The area that another widget covers and that message labels avoid, in widget coordinates.
    QRectF m_overlayRect;
    bool m_paused = false;
    bool m_pausedByUser = false;
    bool m_manualDelivery = false;
    bool m_reducedMotion = false;
    bool m_spotlight = false;

    VirtualTime m_time;
    VirtualTime m_paintedTime;
    bool m_isSceneStale = true;  ///< Whether m_scene is older than m_time.
    MessageCardLayer::TrafficSummary m_traffic;
    MessageCardLayer::TrafficSummary m_paintedTraffic;

    TimerLayer m_clocks;
    MessageCardLayer m_flights;
    TopologyCommands m_commands;
    TopologyInputHandler m_input;
    TopologyControls m_controls;
    /// Updates the buttons after a frame, because child widgets must not change during a paint event.
    ui::SingleShotTimer m_controlsTimer{this, &TopologyCanvas::updateControls};
    QList<QAction*> m_viewActions;
};

}  // namespace qs::views
