// The topology canvas: shows nodes, links and every message in flight, as the trace records them. Mouse and keyboard
// act on nodes and links; the resulting commands go to the command sink.
#pragma once

#include <QDeadlineTimer>
#include <QPixmap>
#include <QTimer>
#include <QVariantAnimation>
#include <QWidget>
#include <functional>

#include "app/model/history/trace_index.h"
#include "app/model/store/command_sink.h"
#include "app/model/store/view_state.h"
#include "app/ui/style/theme.h"
#include "app/views/topology/flight_layer.h"
#include "app/views/topology/geometry.h"
#include "app/views/topology/scene.h"
#include "app/views/topology/spotlight.h"
#include "app/views/topology/timer_arcs.h"

class QAction;
class QMenu;

namespace qs::app {

class TopologyCanvas : public QWidget {
    Q_OBJECT
public:
    TopologyCanvas(const TraceIndex& index, ViewState& state, CommandSink& sink, QWidget* parent = nullptr);

    void setTheme(const Theme& theme);
    /// Sets the virtual time to show; it determines the position of the messages.
    void setMoment(VirtualTime moment);
    /// While virtual time stands, every message shows its direction. `byUser`: the user has paused it, and the cards of
    /// clients that wait say so; false: it stands until the user has read a sentence.
    void setPaused(bool stands, bool byUser = true);
    /// While messages wait until the user delivers them, their tool tips say so. `marksNext`: the message of Paxos that
    /// comes next is marked; false: only a selected one is.
    void setByHand(bool on, bool marksNext = true);
    /// With reduced motion, messages are counted badges at the ends of their links, and nodes jump to their places.
    void setReducedMotion(bool reduced);
    /// Sets a line for the tool tip of each node, such as the CPU use of its process. The lines hold for the present
    /// and are left out while the past is shown.
    void setNotes(std::map<NodeId, QString> notes);
    /// Sets the requests of the run, for the cards of clients. Requires: `requests` outlives the canvas.
    void setRequests(const RequestLedger& requests) { m_requests = &requests; }
    /// Sets a function that adds to the menu what clients can do at a node.
    void setClientMenu(std::function<void(QMenu&, NodeId)> fill) { m_clientMenu = std::move(fill); }
    /// Sets a function that fills the menu of a client.
    void setClientActs(std::function<void(QMenu&, const ChosenClient&)> fill) { m_clientActs = std::move(fill); }
    /// Darkens everything except the selected message or the focused node or link.
    void setSpotlight(bool on);
    bool hasSpotlight() const { return m_spotlight; }
    const Camera& camera() const { return m_camera; }
    /// Zooms in by `steps` steps of the mouse wheel, or out if negative. `around`: the point that keeps its place, in
    /// widget coordinates.
    void zoomBy(qreal steps, QPointF around);
    /// Menu actions for zoom, and for copying and saving the canvas as text or image.
    QList<QAction*> viewActions() const { return m_viewActions + m_copyActions; }

    /// The focused node, or the node where the focused link starts.
    NodeId focusedNode() const { return m_focus.first; }
    /// The item on which keyboard commands act: a link, or a node if the second end is none.
    DirectedLink focusedItem() const { return m_focus; }
    /// The centre of the node, in widget coordinates.
    QPointF pointOf(NodeId node) const { return m_camera.toView(m_layout.centres.at(node)); }
    /// The point at part `t` (0 to 1) of the way along the link, in widget coordinates.
    QPointF pointOf(DirectedLink link, qreal t) const { return m_camera.toView(linkLine(m_layout, link).pointAt(t)); }
    /// Whether a card of a client is painted there, in widget coordinates.
    bool hasCardIn(const QRectF& box) const;
    /// Keeps the labels of messages out of a box that another widget covers, in widget coordinates; empty: none does.
    void setCovered(const QRectF& box);
    /// Text of the tool tip at a point in widget coordinates; empty over the background.
    QString explain(QPointF point) const;

    QSize sizeHint() const override { return {900, 620}; }
    QSize minimumSizeHint() const override { return {320, 200}; }

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    bool event(QEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    /// The topmost item at a point; at most one member is set.
    struct Hit {
        const FlightView* flight = nullptr;
        const ClientView* client = nullptr;
        const ProposalView* proposal = nullptr;
        std::optional<NodeId> node;
        std::optional<DirectedLink> link;
    };
    /// The mouse moves the picture.
    struct Drag {
        QPointF from;   ///< mouse position at the press of the button
        QPointF shift;  ///< Camera::shift at the press of the button
        bool moved = false;
    };

    /// True: virtual time stands still, because the run is paused or the past is shown.
    bool stands() const { return m_paused || !m_index.isLive(); }
    void addActions();
    void addViewActions();
    void addCopyActions();
    /// The canvas as an image.
    QImage picture();
    void savePicture();
    QAction* addCommandAction(const QString& text, const QKeySequence& keys, void (TopologyCanvas::*act)());
    void onSelected();
    void onUpdated();
    void onMomentChanged();
    bool moves() const;
    void updateClocks();
    void relayout();
    void place(bool glide);
    void setCamera(const Camera& camera);
    /// Size of the scene, which the camera home() shows whole.
    QSizeF room() const { return QSizeF(size()) / m_fit; }
    Camera home() const { return {m_fit, {}}; }
    void resetPictures();
    void refreshScene(bool glide = false);
    QString noteOf(NodeId node) const;
    void renderStill();
    void paintNodesAndCards(QPainter& p, const QRegion& changed);
    QRegion changedPart() const;
    void settleCards();
    const ClientCard* cardAt(QPointF scene) const;
    /// The client whose card or symbol is at a point in widget coordinates; nullopt: none, or it has no name.
    std::optional<ChosenClient> chosenAt(QPointF point) const;
    void keepSymbols();
    QString cutAge() const;
    std::vector<TimerArc> arcsOf(const NodeView& node) const;
    void openScene(QPainter& p) const;
    void paintClocks(QPainter& p);
    FlightLayer::Look flightLook() const;
    quint64 markedMessage() const;
    Spot spot() const;
    Hit hitAt(QPointF point) const;
    QString explainGround(QPointF scene) const;
    void hover(DirectedLink item);
    void tellFocused();
    void retell();
    const ClientView* clientAt(QPointF scene) const;
    const ProposalView* proposalAt(QPointF scene) const;
    void press(const Hit& hit);
    void focusOn(DirectedLink item);
    void stepNode(int by);
    void stepLink(int by);
    void fillMenu(QMenu& menu, DirectedLink item);
    void fillMessageMenu(QMenu& menu, const FlightView& message);
    void fillMoreFaults(QMenu& menu, const NodeView& node);
    void fillLinkMenu(QMenu& menu, DirectedLink link);
    void fillMessagesMenu(QMenu& menu, DirectedLink link);
    void fillDiskMenu(QMenu& menu, const NodeView& node);
    QAction* offer(QMenu& menu, const QString& text, const command::Command& command, bool possible);
    void submit(const command::Command& command) { m_sink.submit(command); }
    void killFocused();
    void restartFocused();
    void cutFocused();
    void healFocused();

    const TraceIndex& m_index;
    ViewState& m_state;
    CommandSink& m_sink;
    Theme m_theme = lightTheme();
    VirtualTime m_moment;
    VirtualTime m_painted;        ///< virtual time of the last painting
    QString m_paintedAge;         ///< age of the cut in the last painting
    NodeSet m_timed;              ///< nodes with timer arcs in the last painting
    bool m_paused = false;        ///< virtual time stands
    bool m_pausedByUser = false;  ///< it stands because the user has paused it
    bool m_byHand = false;        ///< messages wait until the user delivers them
    bool m_marksNext = true;      ///< with m_byHand: the message of Paxos that comes next is marked
    bool m_reducedMotion = false;
    bool m_spotlight = false;

    std::vector<NodeSet> m_sides;  ///< the sides of the partition for which the nodes are placed
    Layout m_layout;
    Layout m_from;              ///< the layout from which nodes glide
    Layout m_to;                ///< the layout to which nodes glide, or have come
    QVariantAnimation m_glide;  ///< part of the way of gliding nodes, 0 to 1
    qreal m_fit = 1;            ///< factor by which the whole picture is larger on a large canvas, type included
    Camera m_camera;
    std::optional<Drag> m_drag;

    FlightLayer m_flights;
    FlightLayer::Traffic m_traffic;         ///< messages at the shown moment
    FlightLayer::Traffic m_paintedTraffic;  ///< messages in the last painting
    std::map<NodeId, QString> m_notes;
    const RequestLedger* m_requests = nullptr;  ///< null: clients have no cards
    std::function<void(QMenu&, NodeId)> m_clientMenu;
    std::function<void(QMenu&, const ChosenClient&)> m_clientActs;
    CardPlaces m_cards;           ///< places of the cards in m_wanted
    CardPlaces m_renderedCards;   ///< places of the cards in m_still
    NodeSet m_carded;             ///< nodes for whose cards a place was looked for
    bool m_sceneIsOld = true;     ///< m_wanted has to be computed again
    Scene m_wanted;               ///< scene at the shown moment
    Scene m_rendered;             ///< scene that m_links and m_still show
    QRectF m_covered;             ///< see setCovered()
    std::vector<QRectF> m_taken;  ///< FlightLayer::Look::taken, of m_rendered
    std::vector<QLineF> m_ties;   ///< FlightLayer::Look::ties of m_rendered
    QPixmap m_links;              ///< cached image of background, islands and links
    QPixmap m_still;              ///< cached image of m_links with nodes, proposals and link faults on it
    QList<QAction*> m_viewActions;
    QList<QAction*> m_copyActions;
    DirectedLink m_focus;
    /// The tool tip that the Return key has opened.
    struct Told {
        QPoint at;             ///< in widget coordinates
        QString text;          ///< the text that it shows
        QDeadlineTimer until;  ///< the time at which it closes
    };
    Told m_told;
    QTimer m_retell;            ///< runs while m_told is open
    bool m_focusShown = false;  ///< the focus was moved by keyboard, so that it has to be seen
    DirectedLink m_hovered;     ///< item under the mouse, like m_focus; no ends: nothing
};

}  // namespace qs::app
