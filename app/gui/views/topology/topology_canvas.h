// The stage of a run. It shows nodes, links and every message in flight, as the trace records them, and composes each
// frame from SceneCache, the timers and MessageLayer. TopologyInputHandler handles the mouse and the keyboard, and
// TopologyControls adds the buttons.
#pragma once

#include <functional>

#include "app/gui/ui/widgets/single_shot_timer.h"
#include "app/gui/views/topology/message_layer.h"
#include "app/gui/views/topology/spotlight.h"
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
    void setPaused(bool paused);
    /// Sets whether manual delivery is on, which changes the message tooltips. It also highlights the next Paxos
    /// message instead of the selected message.
    void setManualDelivery(bool on);
    /// With reduced motion, messages stay in the middle of their links, and layout changes are not animated.
    void setReducedMotion(bool reduced);
    /// Sets an extra tooltip line for each node, such as the CPU usage of its process. The lines describe the live
    /// state and are omitted when viewing history.
    void setNodeToolTipNotes(std::map<NodeId, QString> notes) { m_notes = std::move(notes); }
    /// Sets the text that identifies the running process of each node. It appears in the details and the tooltip.
    void setProcessLabels(std::map<NodeId, QString> labels);
    /// Sets the source of the requests shown on client chips. `requests` must outlive the canvas.
    void setRequestTracker(const analysis::RequestTracker& requests);
    /// Sets the function that adds client actions to a node's context menu.
    void setNodeMenuCallback(std::function<void(QMenu&, NodeId)> fill) {
        m_commands.nodeMenuCallback = std::move(fill);
    }
    /// Sets the function that fills a client's context menu.
    void setClientMenuCallback(std::function<void(QMenu&, const model::SelectedClient&)> fill) {
        m_commands.clientMenuCallback = std::move(fill);
    }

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
    /// Shows the buttons of `item` while nothing else is hovered or focused.
    void suggestItem(const StageItem& item);
    /// Keeps message labels out of `box`, an area in widget coordinates that another widget covers. An empty box clears
    /// the area.
    void setOverlayRect(const QRectF& box);
    /// Shows the label of a message that is drawn as a dot at `point`, which is in widget coordinates.
    void hoverAt(QPointF point);
    /// Returns the object that gets the buttons when the pointer is at `point`.
    StageItem hoverTargetAt(QPointF point) const;
    /// Moves the buttons to the hovered, focused or suggested object.
    void updateControls();
    /// Returns the box of the buttons in widget coordinates, or a null box.
    QRectF controlsBox() const { return m_controls.box(); }
    /// Returns the labels and dots of the messages in the last frame.
    const std::vector<MessageLayer::Label>& messageLabels() const { return m_messages.labels(); }
    /// Returns the tooltip for a point in widget coordinates, or an empty string if there is none.
    QString toolTipFor(QPointF point) const;
    QString toolTipFor(const StageItem& item) const;

    struct HitTestResult {
        const model::InFlightMessage* message = nullptr;
        std::optional<ClientChip> chip = {};  ///< Set only if there is no message.
        StageItem item = {};                  ///< What is behind the message or the chip.
    };
    /// Returns what is at `point`, which is in widget coordinates.
    HitTestResult hitTest(QPointF point) const;

    QSize sizeHint() const override { return {900, 620}; }
    QSize minimumSizeHint() const override { return {320, 200}; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void addViewActions();
    void invalidateScene();
    void refreshScene(bool animate = false);
    void repaintChanges(bool animate);
    void paintZoomHint(QPainter& p, const Theme& theme) const;
    void placeMessages();
    void paintTimes(QPainter& p, const Theme& theme);
    void repaintTimes();
    /// Returns how long the partition has lasted, or an empty string if there is no gap to show that in.
    QString partitionAge() const;
    bool isOnScreen() const;
    StageItem itemWithButtons() const;
    StageItem itemAt(QPointF scene) const;
    SpotlightCircle spot() const;

    const model::TraceIndex& m_index;
    const model::ViewState& m_state;
    const analysis::RequestTracker* m_requests;
    std::map<NodeId, QString> m_notes;
    std::map<NodeId, QString> m_processLabels;
    /// The area that another widget covers and that message labels avoid, in widget coordinates.
    QRectF m_overlayRect;
    StageItem m_suggestedItem;
    bool m_paused = false;
    bool m_manualDelivery = false;
    bool m_reducedMotion = false;
    bool m_spotlight = false;

    VirtualTime m_time;
    VirtualTime m_paintedTime;
    bool m_isSceneStale = true;  ///< Whether m_scene is older than m_time.
    MessageLayer::TrafficSummary m_traffic;
    MessageLayer::TrafficSummary m_paintedTraffic;
    QString m_paintedAge;
    NodeSet m_paintedTimers;  ///< The nodes whose cards show timer bars.

    MessageLayer m_messages;
    TopologyCommands m_commands;
    TopologyInputHandler m_input;
    TopologyControls m_controls;
    /// Updates the buttons after a frame, because child widgets must not change during a paint event.
    ui::SingleShotTimer m_controlsTimer{this, &TopologyCanvas::updateControls};
    QList<QAction*> m_viewActions;
};

}  // namespace qs::views
