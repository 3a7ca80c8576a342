#include "app/views/topology/topology_canvas.h"

#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>
#include <algorithm>
#include <cmath>
#include <utility>

#include "app/model/run/arrival.h"
#include "app/ui/style/type.h"
#include "app/views/topology/paxos_layout.h"
#include "app/views/topology/paxos_painter.h"
#include "app/views/topology/scene_painter.h"
#include "app/views/topology/scene_words.h"
#include "engine/trace/command/command.h"

namespace qs::app {

namespace {

constexpr qreal ZoomStep = 1.2;
// On a canvas that is larger than this in both directions, the whole picture grows, up to MostFit times.
constexpr qreal UsualWidth = 1004;
constexpr qreal UsualHeight = 600;
constexpr qreal MostFit = 1.5;
constexpr qreal NodeSpot = 2.2;  ///< radius of the spotlight on a node, as a multiple of the node radius
constexpr int GlideMs = 300;
/// With reduced motion, virtual time between two paintings that differ in the remaining time of the timers alone.
constexpr VirtualTime CalmStep = VirtualTime::ofMs(250);

/// Whether as many faults have a label in both scenes, link by link.
bool sameFaultLabels(const Scene& a, const Scene& b) {
    return std::ranges::equal(
        a.links, b.links, {}, [](const LinkItem& link) { return link.faults.size(); },
        [](const LinkItem& link) { return link.faults.size(); });
}

QString withNote(const QString& words, const QString& note) {
    return note.isEmpty() ? words : words + QLatin1Char('\n') + note;
}

}  // namespace

TopologyCanvas::TopologyCanvas(const TraceIndex& index, ViewState& state, CommandSink& sink, QWidget* parent)
    : QWidget(parent), m_index(index), m_state(state), m_sink(sink), m_flights(index, state) {
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setAttribute(Qt::WA_OpaquePaintEvent);
    setAccessibleName(tr("Topology"));
    setAccessibleDescription(tr("Nodes and links. Left and Right choose a node, Up and Down one of its links."));
    m_focus = {index.nodes().begin()->first, {}};
    m_glide.setStartValue(0.0);
    m_glide.setEndValue(1.0);
    m_glide.setDuration(GlideMs);
    m_glide.setEasingCurve(QEasingCurve::InOutCubic);
    connect(&m_glide, &QVariantAnimation::valueChanged, this, [this](const QVariant& done) {
        m_layout = between(m_from, m_to, done.toReal());
        resetPictures();
    });
    connect(&m_retell, &QTimer::timeout, this, &TopologyCanvas::retell);
    addActions();
    addViewActions();
    addCopyActions();
    connect(&index, &TraceIndex::updated, this, &TopologyCanvas::onUpdated);
    connect(&index, &TraceIndex::momentChanged, this, &TopologyCanvas::onMomentChanged);
    connect(&state, &ViewState::changed, this, &TopologyCanvas::onSelected);
    connect(&state, &ViewState::filterChanged, this, qOverload<>(&QWidget::update));
    relayout();
}

// --- Shown state ---------------------------------------------------------------------------------------------------

void TopologyCanvas::setTheme(const Theme& theme) {
    m_theme = theme;
    m_flights.reset(m_theme, font(), devicePixelRatioF(), m_camera.scale);
    resetPictures();
}

void TopologyCanvas::setMoment(VirtualTime moment) {
    if (moment == m_moment) return;
    m_moment = moment;
    if (!m_index.clogs().empty()) m_sceneIsOld = true;  // their remaining time stands beside the links
    if (!isVisible()) return;
    refreshScene();
    if (moves() || m_wanted != m_rendered) {
        update();
    } else {
        updateClocks();
    }
}

/// Whether a message has moved since the last painting.
bool TopologyCanvas::moves() const {
    return !m_reducedMotion && std::min(m_painted, m_moment) < m_traffic.until;
}

/// Repaints what changes with time alone: the age of a cut, and the arcs of timers.
void TopologyCanvas::updateClocks() {
    const auto repaint = [this](const QRectF& scene) {
        update(QRectF(m_camera.toView(scene.topLeft()), scene.size() * m_camera.scale).toAlignedRect());
    };
    if (cutAge() != m_paintedAge)
        for (const QRectF& gap : gapsOf(m_layout))
            repaint(ageBox(gap, m_layout.scale));
    if (m_reducedMotion && m_moment >= m_painted && m_moment - m_painted < CalmStep) return;
    const qreal r = m_layout.nodeRadius;
    for (const auto& [id, node] : m_index.nodes())
        if (m_timed.contains(id) || !arcsOf(node).empty())
            repaint(QRectF(m_layout.centres.at(id) - QPointF(r, r), QSizeF(2 * r, 2 * r)));
}

void TopologyCanvas::setPaused(bool stands, bool byUser) {
    if (stands == m_paused && (stands && byUser) == m_pausedByUser) return;
    m_paused = stands;
    m_pausedByUser = stands && byUser;
    m_sceneIsOld = true;
    update();
}

void TopologyCanvas::setByHand(bool on, bool marksNext) {
    m_byHand = on;
    m_marksNext = marksNext;
    update();
}

void TopologyCanvas::setReducedMotion(bool reduced) {
    m_reducedMotion = reduced;
    update();
}

void TopologyCanvas::setNotes(std::map<NodeId, QString> notes) {
    m_notes = std::move(notes);
}

void TopologyCanvas::setSpotlight(bool on) {
    m_spotlight = on;
    update();
}

/// Moves the focus to a node that was selected in another view, so that keyboard commands act on it.
void TopologyCanvas::onSelected() {
    if (const NodeId chosen = m_state.selectedNode()) m_focus = {chosen, {}};
    m_sceneIsOld = true;
    update();
}

/// A hidden canvas folds nothing; it paints the present when it is shown.
void TopologyCanvas::onUpdated() {
    m_moment = std::max(m_moment, m_index.now());
    m_sceneIsOld = true;
    if (!isVisible()) return;
    refreshScene(true);
    if (moves() || m_traffic != m_paintedTraffic || m_wanted != m_rendered) {
        update();
    } else {
        updateClocks();
    }
}

void TopologyCanvas::onMomentChanged() {
    m_moment = m_index.now();
    m_sceneIsOld = true;
    update();
}

// --- Layout and view -----------------------------------------------------------------------------------------------

void TopologyCanvas::relayout() {
    constexpr qreal Steps = 20;  // of the factor; it grows by such steps, so that a small change of size moves little
    const qreal room = std::min(width() / UsualWidth, height() / UsualHeight) / typeScale();
    const qreal fit = std::clamp(std::floor(room * Steps) / Steps, 1.0, MostFit);
    m_camera = {m_camera.scale * fit / m_fit, m_camera.shift};
    m_fit = fit;
    m_sceneIsOld = true;  // its cards need new places
    place(false);
    update();
}

/// Places the nodes for the present size and sides. `glide`: they move there in view.
void TopologyCanvas::place(bool glide) {
    m_glide.stop();
    const trace::Setting& setting = m_index.setting();
    m_to = setting.protocol == Protocol::Paxos ? paxosLayoutOf(setting.paxos, room(), typeScale())
                                               : layoutOf(setting.membership, m_sides, room(), typeScale());
    m_from = glide ? m_layout : m_to;
    m_layout = m_from;
    if (glide) m_layout = between(m_from, m_to, 0);
    m_flights.reset(m_theme, font(), devicePixelRatioF(), m_camera.scale);
    m_links = {};
    m_still = {};
    m_cards.clear();
    m_carded = {};
    if (glide) m_glide.start();
}

void TopologyCanvas::setCamera(const Camera& camera) {
    const bool scaled = camera.scale != m_camera.scale;
    m_camera = camera;
    if (scaled) m_flights.reset(m_theme, font(), devicePixelRatioF(), m_camera.scale);
    resetPictures();
}

void TopologyCanvas::zoomBy(qreal steps, QPointF around) {
    setCamera(m_camera.zoomed(std::pow(ZoomStep, steps), around));
}

void TopologyCanvas::resizeEvent(QResizeEvent*) {
    relayout();
}

void TopologyCanvas::changeEvent(QEvent* event) {
    if (event->type() == QEvent::FontChange) relayout();
    QWidget::changeEvent(event);
}

// --- Painting ------------------------------------------------------------------------------------------------------

void TopologyCanvas::resetPictures() {
    m_links = {};
    m_still = {};
    update();
}

/// Computes the scene again if it is old. `glide`: nodes may move in view if the ensemble splits or heals.
void TopologyCanvas::refreshScene(bool glide) {
    if (!m_sceneIsOld) return;
    m_sceneIsOld = false;
    const SceneFocus focus{m_focus, m_focusShown && hasFocus(), m_hovered, m_pausedByUser && m_index.isLive()};
    m_wanted = m_requests ? sceneOf(m_index, m_state, focus, *m_requests) : sceneOf(m_index, m_state, focus);
    m_traffic = m_flights.traffic(m_wanted.passages);
    // The words for cuts and the labels of faults need the space of cards.
    if (m_wanted.reach.has_value() != m_rendered.reach.has_value() || !sameFaultLabels(m_wanted, m_rendered)) {
        m_cards.clear();
        m_carded = {};
    }
    if (m_wanted.islands != m_rendered.islands) m_carded = {};  // there may be more space: see settleCards()
    std::vector<NodeSet> sides;
    for (const IslandItem& island : m_wanted.islands)
        sides.push_back(island.nodes);
    if (sides != m_sides) {
        m_sides = std::move(sides);
        const bool ran = std::any_of(m_rendered.nodes.begin(), m_rendered.nodes.end(), [](auto& n) { return n.alive; });
        place(glide && ran && !m_reducedMotion);
    }
    settleCards();
    keepSymbols();
}

QString TopologyCanvas::noteOf(NodeId node) const {
    const auto note = m_notes.find(node);
    return note != m_notes.end() && m_index.isLive() && m_index.node(node).alive ? note->second : QString();
}

void TopologyCanvas::openScene(QPainter& p) const {
    p.translate(m_camera.shift);
    p.scale(m_camera.scale, m_camera.scale);
}

/// Updates the cached images. Links change seldom and cost most to paint, so they have an image of their own below that
/// of the nodes.
void TopologyCanvas::renderStill() {
    refreshScene();
    const bool anew = m_links.isNull();
    if (anew) {
        m_links = QPixmap((QSizeF(size()) * devicePixelRatioF()).toSize());
        m_links.setDevicePixelRatio(devicePixelRatioF());
        m_still = QPixmap(m_links.size());
        m_still.setDevicePixelRatio(devicePixelRatioF());
    }
    const bool linksChanged = anew || m_wanted.links != m_rendered.links || m_wanted.focused != m_rendered.focused ||
                              m_wanted.islands != m_rendered.islands || m_wanted.reach != m_rendered.reach;
    if (linksChanged) {
        m_links.fill(m_theme.surface);
        QPainter p(&m_links);
        openScene(p);
        paintIslands(p, m_wanted, m_layout, m_theme);
        paintLinks(p, m_wanted, m_layout, m_theme);
    }
    if (linksChanged || m_wanted != m_rendered) {
        const QRect whole(m_camera.toScene({}).toPoint(), (QSizeF(size()) / m_camera.scale).toSize());
        const bool isAll = linksChanged || m_wanted.paxos;
        const QRegion changed = isAll ? QRegion(whole.adjusted(-2, -2, 2, 2)) : changedPart();
        QPainter p(&m_still);
        openScene(p);
        p.setClipRegion(changed);
        p.resetTransform();
        p.drawPixmap(0, 0, m_links);
        openScene(p);
        if (m_wanted.paxos) {
            m_taken = paintPaxos(p, m_wanted, m_layout, m_theme);
            paintLinkFaults(p, m_wanted, m_layout, m_theme);
        } else {
            paintNodesAndCards(p, changed);
        }
    }
    m_rendered = m_wanted;
    m_renderedCards = m_cards;
}

void TopologyCanvas::paintNodesAndCards(QPainter& p, const QRegion& changed) {
    paintTies(p, m_wanted.cards, m_cards, m_layout, m_theme);
    paintNodes(p, m_wanted, m_layout, m_theme, changed);
    paintPies(p, m_wanted, m_layout, m_theme);
    paintLinkFaults(p, m_wanted, m_layout, m_theme);
    paintCards(p, m_wanted.cards, m_cards, m_layout, m_theme);
    m_taken = takenBoxes(m_wanted, m_layout);
    m_ties.clear();
    for (const auto& [node, place] : m_cards) {
        m_taken.push_back(place);
        m_ties.emplace_back(m_layout.centres.at(node), place.center());
    }
}

/// The region of the scene where nodes or proposals differ from the rendered ones. Requires: the links are unchanged.
QRegion TopologyCanvas::changedPart() const {
    QRegion out;
    const auto add = [&out](const QRectF& box) {
        if (!box.isEmpty()) out += box.toAlignedRect();
    };
    for (std::size_t i = 0; i < m_wanted.nodes.size(); ++i) {
        const NodeItem& is = m_wanted.nodes[i];
        const NodeItem& was = m_rendered.nodes[i];
        const bool focus = m_wanted.focus != m_rendered.focus && (is.id == m_wanted.focus || is.id == m_rendered.focus);
        if (is == was && !focus) continue;
        add(nodeBox(was, m_layout));
        add(nodeBox(is, m_layout));
    }
    if (m_wanted.cards != m_rendered.cards) {
        for (const CardPlaces* places : {&m_renderedCards, &m_cards})
            for (const auto& [node, place] : *places)
                add(cardBox(place, m_layout.centres.at(node)));
    }
    if (m_wanted.pies != m_rendered.pies) {
        for (const std::vector<PieItem>* pies : {&m_rendered.pies, &m_wanted.pies})
            for (const QRectF& box : pieBoxes(m_layout, *pies))
                add(box);
    }
    return out;
}

/// Age of the cut between the islands; empty if there are none.
QString TopologyCanvas::cutAge() const {
    return m_sides.empty() ? QString() : SceneWords::age(m_moment - m_index.shown().cutAt());
}

/// The timers that the picture shows: all of the selected node, and the one that ends an election.
std::vector<TimerArc> TopologyCanvas::arcsOf(const NodeView& node) const {
    if (m_wanted.paxos) return {};  // the tool tip names them
    std::vector<TimerArc> arcs = timerArcs(node, m_moment);
    if (node.id != m_state.selectedNode())
        std::erase_if(arcs, [](const TimerArc& arc) { return arc.kind != TimerKind::FinalizeWait; });
    return arcs;
}

void TopologyCanvas::paintClocks(QPainter& p) {
    p.save();
    openScene(p);
    p.setRenderHint(QPainter::Antialiasing);
    m_paintedAge = cutAge();
    paintAge(p, m_paintedAge, m_layout, m_theme);
    m_timed.clear();
    for (const auto& [id, node] : m_index.nodes()) {
        const std::vector<TimerArc> arcs = arcsOf(node);
        if (!arcs.empty()) m_timed.insert(id);
        paintTimerArcs(p, arcs, m_layout.centres.at(id), m_layout.nodeRadius, m_theme);
    }
    p.restore();
}

FlightLayer::Look TopologyCanvas::flightLook() const {
    const QRectF covered(m_camera.toScene(m_covered.topLeft()), m_camera.toScene(m_covered.bottomRight()));
    return {m_wanted, m_layout, m_camera,        m_moment, m_taken,
            covered,  m_ties,   markedMessage(), stands(), m_reducedMotion};
}

/// The selected message. While the messages of Paxos are delivered by hand, the one that comes next.
quint64 TopologyCanvas::markedMessage() const {
    const quint64 selected = m_state.selectedRecord();
    if (!m_byHand || !m_marksNext || !m_wanted.paxos || !m_index.isLive()) return selected;
    const FlightView* next = nextByHand(m_index.live(), selected);
    return next ? next->sent : selected;
}

void TopologyCanvas::paintEvent(QPaintEvent*) {
    renderStill();
    QPainter p(this);
    p.drawPixmap(0, 0, m_still);
    paintClocks(p);
    m_flights.paint(p, flightLook());
    m_painted = m_moment;
    m_paintedTraffic = m_traffic;
    if (m_spotlight) paintSpotlight(p, rect(), spot(), m_theme);
}

/// The spotlight: on the selected message while it is in flight, otherwise on the focused node or the middle of the
/// focused link.
Spot TopologyCanvas::spot() const {
    const qreal node = m_layout.nodeRadius * m_camera.scale * NodeSpot;
    if (const auto message = m_flights.pointOf(m_state.selectedRecord(), flightLook())) return {*message, node / 2};
    if (m_focus.second) return {pointOf(m_focus, 0.5), node};
    return {pointOf(m_focus.first), node};
}

// --- Items at a point ----------------------------------------------------------------------------------------------

const ProposalView* TopologyCanvas::proposalAt(QPointF scene) const {
    for (std::size_t i = 0; i < m_rendered.pies.size(); ++i) {
        const QPointF d = piePoint(m_layout, m_rendered.pies, i) - scene;
        if (std::hypot(d.x(), d.y()) > pieRadius(m_layout) + 2) continue;
        for (const ProposalView& p : m_index.proposals())
            if (p.txn == m_rendered.pies[i].txn) return &p;
    }
    return nullptr;
}

/// A card stands for its node, so that a click on it keeps it open.
TopologyCanvas::Hit TopologyCanvas::hitAt(QPointF point) const {
    const QPointF scene = m_camera.toScene(point);
    Hit hit;
    if (const ClientCard* card = cardAt(scene)) {
        hit.node = card->node;
        return hit;
    }
    if ((hit.flight = m_flights.at(scene, flightLook()))) return hit;
    if ((hit.client = clientAt(scene))) return hit;
    if ((hit.proposal = proposalAt(scene))) return hit;
    if ((hit.node = nodeAt(m_layout, scene))) return hit;
    hit.link = linkAt(m_layout, scene);
    if (hit.link && !mayTalk(hit.link->first, hit.link->second, m_index.setting().paxos)) hit.link.reset();
    return hit;
}

QString TopologyCanvas::explain(QPointF point) const {
    if (const ClientCard* card = cardAt(m_camera.toScene(point)))
        return QStringList{card->client, card->request, card->answer}.join(QLatin1Char('\n')).trimmed();
    const Hit hit = hitAt(point);
    if (hit.flight) return SceneWords::explain(*hit.flight, m_index, m_moment, m_byHand);
    static const RequestLedger Nothing;
    if (hit.client) return SceneWords::explain(*hit.client, m_requests ? *m_requests : Nothing);
    if (hit.proposal) return SceneWords::explain(*hit.proposal, m_index);
    if (hit.node) return withNote(SceneWords::explain(m_index.node(*hit.node), m_index, m_moment), noteOf(*hit.node));
    if (hit.link) return SceneWords::explain(*hit.link, m_index);
    return explainGround(m_camera.toScene(point));
}

/// Text for the title of an island, or for the cut between two.
QString TopologyCanvas::explainGround(QPointF scene) const {
    for (std::size_t i = 0; i < m_rendered.islands.size(); ++i) {
        QRectF title = m_layout.islands[i].box;
        title.setHeight(IslandTitleHeight * m_layout.scale);
        if (title.contains(scene)) return SceneWords::explain(m_rendered.islands[i].state);
    }
    for (const QRectF& gap : gapsOf(m_layout))
        if (gap.contains(scene)) return SceneWords::cut(cutAge());
    return {};
}

bool TopologyCanvas::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip) return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    const QString text = explain(help->pos());
    if (text.isEmpty()) {
        QToolTip::hideText();
    } else {
        QToolTip::showText(help->globalPos(), text, this);
    }
    return true;
}

}  // namespace qs::app

#include "moc_topology_canvas.cpp"
