#include "app/gui/views/topology/topology_canvas.h"

#include <QAction>
#include <QApplication>
#include <QClipboard>
#include <QPainter>
#include <algorithm>
#include <cmath>
#include <utility>

#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/topology/node_notes.h"
#include "app/gui/views/topology/scene_painter.h"
#include "app/gui/views/topology/topology_text.h"
#include "app/model/run/manual_delivery.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

constexpr qreal ZoomStep = 1.2;
constexpr qreal LinkHoverReach = 12;       ///< A link stays hovered within this distance of its line or its buttons.
constexpr qreal NodeSpotlightRatio = 2.2;  ///< Spotlight radius as a multiple of the node radius.
/// With reduced motion, the minimum virtual time between repaints that only update the timers.
constexpr VirtualTime ReducedMotionStep = VirtualTime::ofMs(250);

QRectF titleBoxOf(const PartitionSideRegion& side, qreal scale) {
    return {side.box.topLeft(), QSizeF(side.box.width(), PartitionTitleHeight * scale)};
}

/// A title selects its site even where a link crosses it.
bool isOnSiteTitle(const TopologyLayout& layout, QPointF point) {
    return std::ranges::any_of(layout.sites, [point](const SiteRegion& site) { return site.titleBox.contains(point); });
}

/// Returns the client whose symbol is at a point of the scene, or null.
const model::ClientConnectionState* clientAt(const TopologyScene& scene, const TopologyLayout& layout,
                                             const model::TraceIndex& index, QPointF point) {
    for (const NodeItem& node : scene.nodes) {
        for (std::size_t i = 0; i < std::min(node.clients.size(), MaxClientSymbols); ++i) {
            const QPointF d = clientSymbolCenter(layout, node, i) - point;
            if (std::hypot(d.x(), d.y()) > 8) continue;
            const auto it = index.clients().find(node.clients[i].connection);
            return it == index.clients().end() ? nullptr : &it->second;
        }
    }
    return nullptr;
}

/// Returns the proposal whose quorum tally is at a point of the scene, or null.
const model::ProposalState* proposalAt(const TopologyScene& scene, const TopologyLayout& layout,
                                       const model::TraceIndex& index, QPointF point) {
    for (const model::ProposalItem& tally : scene.proposals) {
        if (!quorumTallyBox(layout, tally.leader).contains(point)) continue;
        for (const model::ProposalState& p : index.shownState().zab().proposals())
            if (p.txn == tally.txn) return &p;
    }
    return nullptr;
}

}  // namespace

TopologyCanvas::TopologyCanvas(const model::TraceIndex& index, model::ViewState& state, model::CommandSink& sink,
                               QWidget* parent)
    : TopologyView(index.membership(), index.settings().paxosRules, parent),
      m_index(index),
      m_state(state),
      m_clocks(index, state),
      m_flights(index, state),
      m_commands(index, state, sink, *this),
      m_input(*this, index, state, m_commands),
      m_controls(*this, index, sink) {
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setAccessibleDescription(
        tr("Nodes and links. Press Left or Right to select a node, and Up or Down to select one of its links."));
    addViewActions();
    connect(&index, &model::TraceIndex::updated, this, [this] {
        m_time = std::max(m_time, m_index.now());
        m_isSceneStale = true;
        repaintChanges(true);
    });
    connect(&index, &model::TraceIndex::restarted, this, &TopologyCanvas::invalidateScene);
    connect(&index, &model::TraceIndex::membershipChanged, this, [this] {
        invalidateScene();
        refreshScene(isVisible() && m_index.isLive());
    });
    connect(&index, &model::TraceIndex::cursorChanged, this, [this] {
        m_time = m_index.now();
        invalidateScene();
    });
    connect(&m_controls, &TopologyControls::menuRequested, &m_input, &TopologyInputHandler::openItemMenu);
    connect(&m_controls, &TopologyControls::moveMenuRequested, &m_input, &TopologyInputHandler::openMoveMenu);
    connect(&m_input, &TopologyInputHandler::changed, this, &TopologyCanvas::invalidateScene);
    connect(&state, &model::ViewState::replayAdvanced, this, &TopologyCanvas::invalidateScene);
    connect(&state, &model::ViewState::messageFilterChanged, this, &TopologyCanvas::invalidateScene);
}

void TopologyCanvas::addViewActions() {
    const auto add = [this](const QString& text, const QList<QKeySequence>& keys, auto slot) {
        m_viewActions << addAction(text, this, slot);
        m_viewActions.last()->setShortcuts(keys);
        m_viewActions.last()->setShortcutContext(Qt::WidgetShortcut);
    };
    add(tr("Zoom &in"), {Qt::Key_Plus, Qt::Key_Equal}, [this] { zoomBy(1, rect().center()); });
    add(tr("Zoom &out"), {Qt::Key_Minus}, [this] { zoomBy(-1, rect().center()); });
    add(tr("Fit to &window"), {Qt::Key_0}, [this] { resetZoom(); });
    m_viewActions << new QAction(this);
    m_viewActions.last()->setSeparator(true);
    add(tr("Copy as &text"), {u"Ctrl+Shift+C"_s}, [this] {
        QApplication::clipboard()->setText(
            TopologyText::describeTopology(m_index, m_requests ? *m_requests : analysis::RequestTracker()));
    });
    m_viewActions.last()->setObjectName(u"copyAsText"_s);
}

// --- Displayed state -----------------------------------------------------------------------------------------------

void TopologyCanvas::setTime(VirtualTime time) {
    if (time == m_time) return;
    m_time = time;
    // The label of a stalled link shows a countdown, so the scene changes with time.
    if (!m_index.shownState().faults().of(FaultKind::Clog).empty()) m_isSceneStale = true;
    repaintChanges(false);
}

void TopologyCanvas::setPaused(bool paused, bool byUser) {
    if (paused == m_paused && (paused && byUser) == m_pausedByUser) return;
    m_paused = paused;
    m_pausedByUser = paused && byUser;
    invalidateScene();
}

void TopologyCanvas::setManualDelivery(bool on) {
    m_manualDelivery = on;
    update();
}

void TopologyCanvas::setReducedMotion(bool reduced) {
    m_reducedMotion = reduced;
    update();
}

void TopologyCanvas::setProcessLabels(std::map<NodeId, QString> labels) {
    if (labels == m_processLabels) return;

    m_processLabels = std::move(labels);
    reserveProcessLabels();
    invalidateScene();
}

void TopologyCanvas::setOverlayRect(const QRectF& box) {
    if (std::exchange(m_overlayRect, box) != box) update();
}

std::vector<QRectF> TopologyCanvas::contentBoxes() const {
    std::vector<QRectF> out = m_cache.occupiedAreas();
    for (const auto& [node, card] : m_cards.positions())
        out.push_back(card);
    for (const PartitionSideRegion& side : m_layout.sides)
        if (!side.box.isNull()) out.push_back(titleBoxOf(side, m_layout.scale));

    for (QRectF& box : out)
        box = camera().transform().mapRect(box);
    return out;
}

QRectF TopologyCanvas::freeBoxNear(const QRectF& anchor, QSizeF size) const {
    std::vector<QRectF> forbidden = m_controls.boxes();
    forbidden.push_back(anchor);
    for (const auto& [node, center] : m_layout.nodeCenters)
        forbidden.push_back(nodeBounds(node));
    return nearestFreeBoxes(anchor, size, rect(), forbidden, contentBoxes()).front();
}

void TopologyCanvas::hoverAt(QPointF point) {
    m_flights.hoverAt(camera().toScene(point));
    if (!m_flights.cards().empty()) update();
}

void TopologyCanvas::setSpotlightEnabled(bool on) {
    m_spotlight = on;
    update();
}

// --- Layout and view -----------------------------------------------------------------------------------------------

void TopologyCanvas::relayout() {
    m_isSceneStale = true;  // client cards must be repositioned for the new layout
    TopologyView::relayout();
}

void TopologyCanvas::zoomBy(qreal steps, QPointF around) {
    setCamera(camera().zoomedBy(std::pow(ZoomStep, steps), around));
}

// --- Painting ------------------------------------------------------------------------------------------------------

void TopologyCanvas::invalidateScene() {
    m_isSceneStale = true;
    update();
}

/// Recomputes the scene if it is stale. If `animate` is true, and during a replay, the nodes move smoothly when a
/// partition forms or heals or the membership changes.
void TopologyCanvas::refreshScene(bool animate) {
    if (!std::exchange(m_isSceneStale, false)) return;
    const bool isOnScreen = isVisible() && !window()->testAttribute(Qt::WA_DontShowOnScreen);
    const SceneInteractionState focus{
        .focusedItem = m_input.focusedItem(),
        .isKeyboardFocus = m_input.isFocusVisible() && hasFocus(),
        .hoveredItem = m_input.hoveredItem(),
        .isPaused = m_pausedByUser && m_index.isLive(),
        .crossedLinks = m_input.crossedLinks(),
        .highlightedSite = m_input.dropSite() ? m_input.dropSite() : m_input.selectedSite(),
        .canMoveNodes = isOnScreen && m_commands.canMoveNodes()};
    m_scene = m_requests ? buildScene(m_index, m_state, focus, *m_requests) : buildScene(m_index, m_state, focus);
    if (nodeLayout().isCompact && m_requests)
        makeCompact(m_scene, model::clientsAt(m_index.shownState(), *m_requests), m_state.selectedClient());
    m_traffic = m_flights.trafficSummary(m_scene);
    const bool movesNodes = animate || m_state.isReplayingAction();
    updateLayout(m_index.membership(), movesNodes && !m_reducedMotion);
    if (nodeLayout().hasCards()) addNodeCardData(m_scene, m_index, m_state);
    addProcessLabels(m_scene, m_index, m_processLabels);
    m_cards.placeAll(m_scene, m_cache.scene(), nodeLayout(), sceneSize());
    placeNodeNotes(m_scene, nodeLayout(), m_cards.positions());
}

/// Schedules a repaint of whatever has changed since the last frame. A hidden canvas catches up when it is shown.
void TopologyCanvas::repaintChanges(bool animate) {
    if (!isVisible()) return;
    refreshScene(animate);
    if (nodeLayout().isCompact) {
        if (m_scene != m_cache.scene()) update();
        return;
    }

    const bool messagesMoved = !m_reducedMotion && std::min(m_paintedTime, m_time) < m_traffic.lastArrivalTime;
    if (messagesMoved || m_traffic != m_paintedTraffic || m_scene != m_cache.scene()) return update();
    const bool skipsTimers = m_reducedMotion && m_time >= m_paintedTime && m_time - m_paintedTime < ReducedMotionStep;
    for (const QRectF& box : m_clocks.dirtyRects(m_scene, m_layout, m_time, !skipsTimers))
        update(camera().transform().mapRect(box).toAlignedRect());
}

void TopologyCanvas::placeMessages() {
    // During manual delivery in Paxos, the next message is highlighted instead of the selected one.
    quint64 marked = m_state.selectedRecord();
    if (m_manualDelivery && m_scene.paxos && m_index.isLive())
        if (const model::InFlightMessage* next = model::nextToDeliver(m_index.liveState(), marked))
            marked = next->sentSeq;
    using enum MessageCardLayer::MotionMode;
    auto motion = m_paused || !m_index.isLive() ? Paused : Moving;
    if (m_reducedMotion) motion = Static;

    std::vector<QRectF> occupied = m_cache.occupiedAreas();
    if (!m_overlayRect.isEmpty()) occupied.push_back(camera().toScene(m_overlayRect));
    for (const QRectF& button : m_controls.boxes())
        occupied.push_back(camera().toScene(button));
    m_flights.placeMessageCards(m_scene, m_layout, m_time, motion, marked, occupied);
}

void TopologyCanvas::paintEvent(QPaintEvent*) {
    refreshScene();
    const Theme colors = theme();
    QPainter p(this);
    m_cache.paint(p, m_scene, m_cards, m_layout, camera(), colors, *this);
    m_cards.setPaintedCards(m_scene.cards);
    if (needsControls()) m_controlsTimer.startIfIdle(0);
    if (nodeLayout().isCompact) return;  // There is no space for timers and messages.
    p.save();
    p.setTransform(camera().transform(), true);
    m_clocks.paint(p, m_scene, m_layout, m_time, colors);
    const VirtualTime clientTime = m_state.replay() ? m_state.replayPosition() : m_time;
    paintClientMessages(p, m_scene.cards, m_cards.positions(), m_layout,
                        m_reducedMotion ? VirtualTime::never() : clientTime, colors);
    placeMessages();
    m_flights.paint(p, colors);
    p.restore();
    m_paintedTime = m_time;
    m_paintedTraffic = m_traffic;
    if (!m_input.cuttingStroke().isNull()) paintCuttingStroke(p, m_input.cuttingStroke(), colors);
    if (m_spotlight) paintSpotlight(p, rect(), spot(), colors);
}

/// Returns the spotlight position: the selected message while it is in flight, otherwise the focused node or the
/// midpoint of the focused link.
SpotlightCircle TopologyCanvas::spot() const {
    const qreal node =
        std::max(m_layout.nodeRadius * NodeSpotlightRatio, m_layout.cardSize.width() * 0.6) * camera().scale;
    for (const MessageCardLayer::PlacedCard& card : m_flights.cards())
        if (card.sentSeq == m_state.selectedRecord())
            return {camera().toView(card.box.center()), std::max(node / 2, card.box.width() * 0.6 * camera().scale)};
    return {focusedItem().second ? pointOnLink(focusedItem(), 0.5) : nodePosition(focusedItem().first), node};
}

// --- Buttons -------------------------------------------------------------------------------------------------------

/// Returns true if a button is visible or may have to appear.
bool TopologyCanvas::needsControls() const {
    const bool showsButtons = !m_controls.boxes().empty();
    if (showsButtons || isZoomed()) return true;

    const bool isPartitioned = !m_scene.sides.empty();
    if (isPartitioned || m_state.selectedNode() || m_input.selectedSite()) return true;

    const auto hasButton = [](const LinkItem& link) { return link.hasHalo || link.isCut(); };
    return std::ranges::any_of(m_scene.links, hasButton);
}

void TopologyCanvas::updateControls() {
    // Exports and thumbnails are drawn by canvases that are not on the screen.
    if (!isVisible() || window()->testAttribute(Qt::WA_DontShowOnScreen)) return;
    refreshScene();

    std::vector<QRectF> obstacles;
    obstacles.reserve(m_scene.nodes.size() + m_flights.cards().size());
    for (const NodeItem& node : m_scene.nodes)
        obstacles.push_back(nodeRect(m_layout, node.id));
    for (const MessageCardLayer::PlacedCard& message : m_flights.cards())
        obstacles.push_back(message.box);
    for (QRectF& box : obstacles)
        box = camera().transform().mapRect(box);

    const std::vector<QRectF> before = m_controls.boxes();
    const DirectedLink link = m_input.hoveredItem().second ? m_input.hoveredItem() : focusedItem();
    m_controls.showFor(m_state.selectedNode(), link, m_input.selectedSite(), contentBoxes(), std::move(obstacles));
    if (m_controls.boxes() != before) update();  // Message labels avoid the buttons.
}

// --- Items at a point ----------------------------------------------------------------------------------------------

TopologyCanvas::HitTestResult TopologyCanvas::hitTest(QPointF point) const {
    const QPointF scene = camera().toScene(point);
    HitTestResult hit;
    if ((hit.card = m_cards.cardAt(scene))) {
        hit.node = hit.card->node;  // A click on a card selects its node, which keeps the card open.
        return hit;
    }
    if ((hit.message = m_flights.messageAt(scene))) return hit;
    if ((hit.client = clientAt(m_cache.scene(), m_layout, m_index, scene))) return hit;
    if ((hit.proposal = proposalAt(m_cache.scene(), m_layout, m_index, scene))) return hit;
    if ((hit.node = nodeAt(m_layout, scene))) return hit;
    if (isOnSiteTitle(m_layout, scene)) return hit;
    hit.link = linkAt(m_layout, scene);
    if (hit.link && !canCommunicate(hit.link->first, hit.link->second, m_index.settings().paxosRules)) hit.link.reset();
    return hit;
}

DirectedLink TopologyCanvas::hoverTargetAt(QPointF point) const {
    const HitTestResult hit = hitTest(point);
    if (hit.node) return {*hit.node, {}};
    if (isOnSiteTitle(m_layout, camera().toScene(point))) return {};

    // On its way to the buttons of a link, the pointer may cross other links.
    const QPointF scene = camera().toScene(point);
    if (const DirectedLink current = m_input.hoveredItem(); current.second) {
        const QLineF line = lineBetweenNodes(m_layout, current.first, current.second);
        const QRectF buttons = m_controls.linkButtonsBox() + (QMarginsF() + LinkHoverReach);
        if (distanceToSegment(scene, line) < LinkHoverReach || buttons.contains(point)) return current;
    }

    // A passing message does not hide its link.
    const std::optional<DirectedLink> link = linkAt(m_layout, scene);
    const bool exists = link && canCommunicate(link->first, link->second, m_index.settings().paxosRules);
    return exists ? *link : DirectedLink{};
}

std::optional<model::SelectedClient> TopologyCanvas::clientOf(const HitTestResult& hit) const {
    if (const ClientCard* card = hit.card)
        return model::SelectedClient{card->clientName,
                                     card->symbol.isExternal ? card->symbol.connection : ConnectionId()};
    const model::ClientConnectionState* client = hit.client;
    if (!client || !m_requests) return {};
    if (client->isExternal) return model::SelectedClient{m_requests->externalName(client->session), client->connection};
    const std::string& name = m_requests->builtInClientNameOf(client->session);
    return name.empty() ? std::nullopt : std::optional(model::SelectedClient{name, {}});
}

QString TopologyCanvas::toolTipFor(DirectedLink item) const {
    if (item.second) return TopologyText::toolTip(item, m_index);

    QStringList lines{TopologyText::toolTip(m_index.node(item.first), m_index, m_time)};
    const auto node = std::ranges::find(m_scene.nodes, item.first, &NodeItem::id);
    if (node != m_scene.nodes.end()) lines << node->note << node->processText;
    lines.removeAll(QString());
    return lines.join(u'\n');
}

QString TopologyCanvas::toolTipFor(QPointF point) const {
    const HitTestResult hit = hitTest(point);
    if (hit.card)
        return QStringList{hit.card->title, hit.card->requestText, hit.card->responseText}.join(u'\n').trimmed();
    if (hit.message) return TopologyText::toolTip(*hit.message, m_index, m_time, m_manualDelivery);
    static const analysis::RequestTracker noRequests;
    if (hit.client) return TopologyText::toolTip(*hit.client, m_requests ? *m_requests : noRequests);
    if (hit.proposal) return TopologyText::toolTip(*hit.proposal, m_index);
    if (!hit.nodeOrLink()) return backgroundToolTip(camera().toScene(point));
    const auto note = hit.node ? m_notes.find(*hit.node) : m_notes.end();
    const bool hasNote =
        note != m_notes.end() && !note->second.isEmpty() && m_index.isLive() && m_index.node(*hit.node).isAlive;
    return toolTipFor(*hit.nodeOrLink()) + (hasNote ? u'\n' + note->second : QString());
}

/// Returns the tooltip for the title of a site or a partition side, or for the gap between two sides.
QString TopologyCanvas::backgroundToolTip(QPointF scene) const {
    for (std::size_t i = 0; i < m_layout.sites.size(); ++i) {
        const std::optional<model::SideStatus> status = m_scene.sites[i].status;
        if (status && m_layout.sites[i].titleBox.contains(scene)) return TopologyText::toolTip(*status);
    }
    for (std::size_t i = 0; i < m_layout.roundTrips.size(); ++i)
        if (m_layout.roundTrips[i].labelBox.contains(scene)) return m_scene.roundTrips[i].text;

    for (std::size_t i = 0; i < m_cache.scene().sides.size(); ++i) {
        const QRectF title = titleBoxOf(m_layout.sides[i], m_layout.scale);
        if (title.contains(scene)) return TopologyText::toolTip(m_cache.scene().sides[i].status);
    }
    for (const QRectF& gap : partitionGaps(m_layout))
        if (gap.contains(scene)) return TopologyText::partitionToolTip(m_clocks.partitionAgeText(m_scene, m_time));
    return {};
}

}  // namespace qs::views

#include "moc_topology_canvas.cpp"
