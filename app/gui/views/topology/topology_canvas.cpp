#include "app/gui/views/topology/topology_canvas.h"

#include <QAction>
#include <QApplication>
#include <QClipboard>
#include <QPainter>
#include <algorithm>
#include <cmath>
#include <utility>

#include "app/common/strings/formatting.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/views/topology/timer_bars.h"
#include "app/gui/views/topology/topology_text.h"
#include "app/model/run/manual_delivery.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

constexpr qreal ZoomStep = 1.2;
/// An object keeps its buttons while the pointer is within this distance of them, or of the link that they belong to.
constexpr qreal HoverReach = 6;
/// With reduced motion, the minimum virtual time between repaints that only update the timers.
constexpr VirtualTime ReducedMotionStep = VirtualTime::ofMs(250);

const analysis::RequestTracker& noRequests() {
    static const analysis::RequestTracker none;
    return none;
}

}  // namespace

TopologyCanvas::TopologyCanvas(const model::TraceIndex& index, model::ViewState& state, model::CommandSink& sink,
                               QWidget* parent)
    : TopologyView(parent),
      m_index(index),
      m_state(state),
      m_requests(&noRequests()),
      m_messages(index, state),
      m_commands(index, state, sink, *this),
      m_input(*this, index, state, m_commands),
      m_controls(*this, m_commands, sink) {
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
    connect(&m_input, &TopologyInputHandler::changed, this, &TopologyCanvas::invalidateScene);
    connect(&state, &model::ViewState::replayAdvanced, this, &TopologyCanvas::invalidateScene);
    connect(&state, &model::ViewState::messageFilterChanged, this, &TopologyCanvas::invalidateScene);
    refreshScene();
}

void TopologyCanvas::addViewActions() {
    const auto add = [this](const QString& text, const QList<QKeySequence>& keys, auto slot) {
        m_viewActions << addAction(text, this, slot);
        m_viewActions.last()->setShortcuts(keys);
        m_viewActions.last()->setShortcutContext(Qt::WidgetShortcut);
    };
    add(tr("Zoom &in"), {Qt::Key_Plus, Qt::Key_Equal}, [this] { zoomBy(1, rect().center()); });
    add(tr("Zoom &out"), {Qt::Key_Minus}, [this] { zoomBy(-1, rect().center()); });
    add(tr("Fit to &window"), {Qt::Key_0}, [this] { setZoom({}); });
    m_viewActions << new QAction(this);
    m_viewActions.last()->setSeparator(true);
    add(tr("Copy as &text"), {u"Ctrl+Shift+C"_s},
        [this] { QApplication::clipboard()->setText(TopologyText::describeTopology(m_index, *m_requests)); });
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

void TopologyCanvas::setPaused(bool paused) {
    if (std::exchange(m_paused, paused) != paused) update();
}

void TopologyCanvas::setRequestTracker(const analysis::RequestTracker& requests) {
    m_requests = &requests;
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
    invalidateScene();
}

void TopologyCanvas::setOverlayRect(const QRectF& box) {
    if (std::exchange(m_overlayRect, box) != box) update();
}

void TopologyCanvas::hoverAt(QPointF point) {
    m_messages.hoverAt(camera().toScene(point));
    if (!m_messages.labels().empty()) update();
}

void TopologyCanvas::setSpotlightEnabled(bool on) {
    m_spotlight = on;
    update();
}

void TopologyCanvas::zoomBy(qreal steps, QPointF around) {
    setZoom(zoom().zoomedBy(std::pow(ZoomStep, steps), around));
}

// --- Painting ------------------------------------------------------------------------------------------------------

void TopologyCanvas::invalidateScene() {
    m_isSceneStale = true;
    update();
}

/// Exports and thumbnails are drawn by canvases that are not on the screen.
bool TopologyCanvas::isOnScreen() const {
    return isVisible() && !window()->testAttribute(Qt::WA_DontShowOnScreen);
}

/// Recomputes the scene if it is stale. If `animate` is true, and during a replay, the cards glide when the groups
/// change.
void TopologyCanvas::refreshScene(bool animate) {
    if (!std::exchange(m_isSceneStale, false)) return;

    const SceneOptions options{.focusedItem = m_input.visibleFocus(),
                               .hoveredItem = m_input.hoveredItem(),
                               .crossedLinks = m_input.crossedLinks(),
                               .dropSite = m_input.dropSite(),
                               .canMoveNodes = isOnScreen() && m_commands.canMoveNodes(),

                               .processLabels = m_processLabels};
    m_scene = buildScene(m_index, m_state, options, *m_requests);

    m_traffic = m_messages.trafficSummary(m_scene);
    updateLayout((animate || m_state.isReplayingAction()) && !m_reducedMotion);
}

/// Schedules a repaint of whatever has changed since the last frame. A hidden canvas catches up when it is shown.
void TopologyCanvas::repaintChanges(bool animate) {
    if (!isVisible()) return;
    refreshScene(animate);

    const bool messagesMoved = !m_reducedMotion && std::min(m_paintedTime, m_time) < m_traffic.lastArrivalTime;
    if (messagesMoved || m_traffic != m_paintedTraffic || m_scene != m_cache.scene()) return update();
    repaintTimes();
}

QString TopologyCanvas::partitionAge() const {
    if (m_scene.grouping() != Grouping::Partition) return {};
    return durationText(m_time - m_index.shownState().lastCutTime(), SmallestUnit::Second);
}

/// Schedules a repaint of the timer bars and of the age of a partition, if they have changed.
void TopologyCanvas::repaintTimes() {
    const TopologyLayout& layout = currentLayout();
    if (partitionAge() != m_paintedAge)
        for (std::size_t side = 0; side + 1 < layout.regions.size(); ++side)
            update(camera().toView(partitionAgeBox(boxOf(layout, PartitionGap{side}))).toAlignedRect());

    const bool skipsTimers = m_reducedMotion && m_time >= m_paintedTime && m_time - m_paintedTime < ReducedMotionStep;
    if (skipsTimers) return;

    for (const auto& [id, node] : m_index.nodes())
        if (m_paintedTimers.contains(id) || !visibleTimerBars(node, m_time, id == m_state.selectedNode()).empty())
            update(nodeBounds(id).toAlignedRect());
}

void TopologyCanvas::paintTimes(QPainter& p, const Theme& theme) {
    const TopologyLayout& layout = currentLayout();
    m_paintedAge = partitionAge();
    for (std::size_t side = 0; !m_paintedAge.isEmpty() && side + 1 < layout.regions.size(); ++side)
        ui::drawText(p, stageFont(), theme.mutedText, partitionAgeBox(boxOf(layout, PartitionGap{side})),
                     Qt::AlignCenter, m_paintedAge);

    m_paintedTimers.clear();
    for (const auto& [id, node] : m_index.nodes()) {
        const std::vector<TimerBar> bars = visibleTimerBars(node, m_time, id == m_state.selectedNode());
        if (!bars.empty()) m_paintedTimers.insert(id);
        paintTimerBars(p, bars, layout.card(id), theme);
    }
}

void TopologyCanvas::paintZoomHint(QPainter& p, const Theme& theme) const {
    if (!isOnScreen() || isZoomed()) return;
    ui::drawText(p, stageFont(), theme.mutedText, QRectF(rect()).adjusted(8, 0, 0, 0), Qt::AlignBottom,
                 tr("Scroll to zoom in."));
}

void TopologyCanvas::placeMessages() {
    using enum MessageLayer::Motion;
    MessageLayer::Frame frame{.time = m_time,
                              .motion = m_paused || !m_index.isLive() ? Paused : Moving,
                              .highlighted = m_state.selectedRecord()};
    if (m_reducedMotion) frame.motion = Static;

    // During manual delivery in Paxos, the next message is highlighted instead of the selected one.
    if (m_manualDelivery && !m_scene.roles.empty() && m_index.isLive())
        if (const model::InFlightMessage* next = model::nextToDeliver(m_index.liveState(), frame.highlighted))
            frame.highlighted = next->sentSeq;

    frame.obstacles = m_cache.labelBoxes();
    frame.obstacles.push_back(camera().toScene(m_overlayRect));
    frame.obstacles.push_back(camera().toScene(m_controls.box()));
    if (!m_scene.headline.text.isEmpty())
        frame.obstacles.push_back(titleRowOf(currentLayout().regions.front() | currentLayout().regions.back()));
    m_messages.place(m_scene, currentLayout(), std::move(frame));
}

void TopologyCanvas::paintEvent(QPaintEvent*) {
    refreshScene();
    const Theme colors = theme();
    QPainter p(this);
    m_cache.paint(p, m_scene, currentLayout(), camera(), colors, *this);

    const bool hasButtons = isZoomed() || m_controls.isVisible() || itemWithButtons() != StageItem();
    if (hasButtons) m_controlsTimer.startIfIdle(0);

    p.save();
    p.setRenderHint(QPainter::Antialiasing);
    p.setTransform(camera().transform(), true);
    paintTimes(p, colors);
    placeMessages();
    m_messages.paint(p, currentLayout(), colors);
    p.restore();
    if (camera().scale < MinLegibleScale) paintZoomHint(p, colors);

    m_paintedTime = m_time;
    m_paintedTraffic = m_traffic;

    if (!m_input.cuttingStroke().isNull()) paintCuttingStroke(p, m_input.cuttingStroke(), colors);
    if (m_spotlight) paintSpotlight(p, rect(), spot(), colors);
}

/// Returns the spotlight position: the selected message while it is in flight, otherwise the focused node or the
/// midpoint of the focused link.
SpotlightCircle TopologyCanvas::spot() const {
    constexpr qreal RadiusToWidth = 0.65;
    for (const MessageLayer::Label& label : m_messages.labels())
        if (label.sentSeq == m_state.selectedRecord())
            return {camera().toView(label.box.center()), label.pillSize.width() * RadiusToWidth * camera().scale};

    const QRectF card = nodeBounds(focusedItem().first);
    return {focusedItem().second ? pointOnLink(focusedItem(), 0.5) : card.center(), card.width() * RadiusToWidth};
}

// --- Buttons -------------------------------------------------------------------------------------------------------

void TopologyCanvas::suggestItem(const StageItem& item) {
    m_suggestedItem = item;
    update();
}

StageItem TopologyCanvas::itemWithButtons() const {
    for (const StageItem& item : {m_input.hoveredItem(), m_input.visibleFocus()})
        if (item != StageItem()) return item;
    return m_suggestedItem;
}

void TopologyCanvas::updateControls() {
    if (!isOnScreen()) return;
    refreshScene();

    const QRectF before = m_controls.box();
    m_controls.showFor(itemWithButtons());
    if (m_controls.box() != before) update();  // Message labels avoid the buttons.
}

// --- Items at a point ----------------------------------------------------------------------------------------------

StageItem TopologyCanvas::itemAt(QPointF scene) const {
    const TopologyLayout& layout = currentLayout();
    if (const std::optional<NodeId> node = nodeAt(layout, scene)) return *node;

    // The title of a site has its buttons, even where a link crosses it.
    const std::optional<std::size_t> site = m_scene.sites.empty() ? std::nullopt : indexOfBoxAt(layout.regions, scene);
    if (site && titleRowOf(layout.regions[*site]).contains(scene)) return SiteIndex{*site};
    if (const std::optional<DirectedLink> link = linkAt(m_scene, layout, scene)) return *link;
    if (site) return SiteIndex{*site};

    if (m_scene.grouping() != Grouping::Partition) return {};
    for (std::size_t side = 0; side + 1 < layout.regions.size(); ++side)
        if (boxOf(layout, PartitionGap{side}).contains(scene)) return PartitionGap{side};
    return {};
}

TopologyCanvas::HitTestResult TopologyCanvas::hitTest(QPointF point) const {
    const QPointF scene = camera().toScene(point);
    HitTestResult hit{.message = m_messages.messageAt(scene), .item = itemAt(scene)};
    if (hit.message) return hit;

    for (const NodeItem& node : m_scene.nodes) {
        const NodePlace& place = currentLayout().nodes.at(node.id);
        if (!place.chips.contains(scene)) continue;

        for (const PlacedChip& each : placeChips(node.clients, place))
            if (each.chip && each.box.contains(scene)) hit.chip = *each.chip;
    }
    return hit;
}

StageItem TopologyCanvas::hoverTargetAt(QPointF point) const {
    // On its way to the buttons, the pointer may cross other objects.
    const StageItem& current = m_controls.item();
    if (!m_controls.box().isNull() && inflated(m_controls.box(), HoverReach).contains(point)) return current;

    // A message that stands still can be clicked, so the buttons of its link must not push it away.
    const HitTestResult hit = hitTest(point);
    if (hit.chip || (hit.message && !m_messages.isMoving(*hit.message))) return {};

    const auto* link = std::get_if<DirectedLink>(&current);
    const bool followsLink = link && m_scene.hasLink(*link) && std::holds_alternative<DirectedLink>(hit.item) &&
                             distanceToSegment(point, {pointOnLink(*link, 0), pointOnLink(*link, 1)}) < HoverReach;
    return followsLink ? current : hit.item;
}

QString TopologyCanvas::toolTipFor(const StageItem& item) const {
    if (const auto* link = std::get_if<DirectedLink>(&item)) {
        const DirectedLink back{link->second, link->first};
        return TopologyText::toolTip(*link, m_index) + u'\n' + TopologyText::toolTip(back, m_index);
    }
    if (std::holds_alternative<PartitionGap>(item)) return TopologyText::partitionToolTip(partitionAge());

    const auto* node = std::get_if<NodeId>(&item);
    if (!node) return {};

    QStringList lines{TopologyText::toolTip(m_index.node(*node), m_index, m_time),
                      processLabelOf(*node, m_processLabels, m_index)};
    if (m_notes.contains(*node) && m_index.isLive() && m_index.node(*node).isAlive) lines << m_notes.at(*node);
    lines.removeAll(QString());
    return lines.join(u'\n');
}

QString TopologyCanvas::toolTipFor(QPointF point) const {
    const HitTestResult hit = hitTest(point);
    if (hit.message) return TopologyText::toolTip(*hit.message, m_index, m_time, m_manualDelivery);
    if (hit.chip) return QString(hit.chip->details).replace(u" · "_s, u"\n"_s);

    const QPointF scene = camera().toScene(point);
    if (currentLayout().footnote.contains(scene)) return m_scene.footnote;

    const std::span<const RegionItem> regions = m_scene.regions();
    for (std::size_t i = 0; i < regions.size(); ++i)
        if (regions[i].status && titleRowOf(currentLayout().regions[i]).contains(scene))
            return regions[i].title + u'\n' + TopologyText::toolTip(*regions[i].status);
    return toolTipFor(hit.item);
}

}  // namespace qs::views

#include "moc_topology_canvas.cpp"
