#include "app/views/history/timeline/timeline_view.h"

#include <QKeyEvent>
#include <QScrollBar>
#include <QWheelEvent>
#include <algorithm>
#include <cmath>
#include <utility>

#include "app/model/clients/client_info.h"
#include "app/model/store/program_name.h"

namespace qs::app {

namespace {

constexpr double ZoomStep = 1.25;
constexpr int MaxStrips = 24;
constexpr int MaxHeaderWidth = 160;  ///< Maximum width of a lane name.

}  // namespace

TimelineView::TimelineView(const TraceIndex& index, ViewState& state, QWidget* parent)
    : QAbstractScrollArea(parent),
      m_index(index),
      m_state(state),
      m_timeline(index.records(), index.intervals(), index.membership()),
      m_axis(index.records()) {
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(tr("Sequence diagram"));
    setAccessibleDescription(tr("One lane per node and client. Use the arrow keys to move between events."));
    viewport()->setMouseTracking(true);
    connect(&index, &TraceIndex::updated, this, &TimelineView::onUpdated);
    connect(&state, &ViewState::cursorChanged, this, [this] {
        // Returning to the current time also scrolls the diagram to its end.
        if (!m_state.cursor()) setFollowing(true);
    });
    connect(&index, &TraceIndex::cursorChanged, viewport(), qOverload<>(&QWidget::update));
    connect(&state, &ViewState::selectionChanged, this, [this] {
        const quint64 selected = m_state.selectedRecord();
        // False if the selected record is unchanged, as when the user selects a node or a znode.
        const bool another = std::exchange(m_revealed, selected) != selected;
        if (another && selected != 0 && m_index.records().contains(selected)) scrollToRecord(selected);
        viewport()->update();
    });
    connect(&state, &ViewState::messageFilterChanged, this, &TimelineView::invalidateStrips);
    loadNewRecords();
    relayout();
}

void TimelineView::setTheme(const Theme& theme) {
    m_theme = theme;
    invalidateStrips();
}

int TimelineView::heightFor(int maxReplicas) const {
    const int lanes = 1 + std::min(maxReplicas, m_index.membership().allMembers().size());
    return static_cast<int>(LaneLayout::RulerHeight + LaneLayout::MinLaneSpacing * lanes);
}

// --- Following the run ---------------------------------------------------------------------------------------------

/// A hidden view skips new records and catches up in showEvent().
void TimelineView::onUpdated() {
    if (!isVisible()) return;
    loadNewRecords();
    viewport()->update();
}

void TimelineView::loadNewRecords() {
    const double oldEnd = m_axis.totalWidth();
    const std::size_t lanes = m_timeline.lanes().size();
    const std::uint64_t from = m_timeline.readNewRecords();
    m_axis.setEndTime(m_index.liveState().now());
    double dirty = oldEnd;
    if (m_index.records().contains(from)) dirty = std::min(dirty, painter().pixelOf(from));
    invalidateStripsFrom(dirty);
    if (m_timeline.lanes().size() != lanes) relayout();
    if (m_follow && !m_scrubbing) m_axis.scrollToEnd();
}

void TimelineView::invalidateStrips() {
    m_strips.clear();
    viewport()->update();
}

/// Invalidates the cached strips from `pixel` onward. Includes a 10-pixel margin, because symbols extend to the left of
/// their position.
void TimelineView::invalidateStripsFrom(double pixel) {
    const int first = static_cast<int>(std::floor((pixel - 10) / StripWidth));
    m_strips.removeIf([&](const auto& each) { return each.key() >= first; });
}

void TimelineView::setClients(const ClientInfo& clients) {
    m_clients = &clients;
    m_timeline.setProgramLookup(
        [&clients](SessionId session) { return programNameOf(clients.requests.externalName(session)); });
    relayout();
}

void TimelineView::relayout() {
    int widest = 0;
    for (std::size_t i = 0; i < m_timeline.lanes().size(); ++i)
        widest = std::max(widest, fontMetrics().horizontalAdvance(laneName(i)));
    m_headerWidth = std::min(widest, MaxHeaderWidth) + 22;
    m_layout = LaneLayout::compute(m_timeline.lanes(), viewport()->height());
    m_axis.setWidth(std::max(1.0, viewport()->width() - m_headerWidth));
    verticalScrollBar()->setRange(0, std::max(0, static_cast<int>(m_layout.height) - viewport()->height()));
    verticalScrollBar()->setPageStep(viewport()->height());
    invalidateStrips();
}

const QPixmap& TimelineView::strip(int number) {
    const auto known = m_strips.constFind(number);
    if (known != m_strips.constEnd()) return *known;
    if (m_strips.size() >= MaxStrips) m_strips.clear();
    const qreal ratio = devicePixelRatioF();
    QPixmap pixmap(QSize(StripWidth, static_cast<int>(std::ceil(m_layout.height))) * ratio);
    pixmap.setDevicePixelRatio(ratio);
    pixmap.fill(Qt::transparent);
    QPainter p(&pixmap);
    const double left = static_cast<double>(number) * StripWidth;
    p.translate(-left, 0);
    painter().paint(p, left, left + StripWidth);
    p.end();
    return *m_strips.insert(number, pixmap);
}

// --- Axis ----------------------------------------------------------------------------------------------------------

void TimelineView::axisMoved() {
    m_follow = m_follow && m_axis.isAtEnd();
    viewport()->update();
    emit axisChanged();
}

void TimelineView::setFollowing(bool follow) {
    if (follow == m_follow) return;
    m_follow = follow;
    if (follow) m_axis.scrollToEnd();
    axisMoved();
}

void TimelineView::setAxisMode(AxisMode mode) {
    m_axis.setMode(mode);
    if (m_follow) m_axis.scrollToEnd();
    invalidateStrips();
    axisMoved();
}

void TimelineView::zoomBy(double factor) {
    m_axis.zoom(factor, m_follow ? m_axis.width() : m_axis.width() / 2);
    invalidateStrips();
    axisMoved();
}

void TimelineView::zoomToFit() {
    m_axis.zoomToFit();
    invalidateStrips();
    axisMoved();
}

void TimelineView::scrollToPixel(double left) {
    m_axis.scrollTo(left);
    m_follow = m_axis.isAtEnd();
    axisMoved();
}

void TimelineView::scrollToRecord(quint64 seq) {
    const double pixel = painter().pixelOf(seq);
    const double margin = std::min(60.0, m_axis.width() / 4);
    if (pixel < m_axis.scrollPosition() + margin || pixel > m_axis.scrollPosition() + m_axis.width() - margin) {
        if (pixel >= m_axis.totalWidth() - margin) return setFollowing(true);
        scrollToPixel(pixel - m_axis.width() / 2);
    }
}

// --- Selection -----------------------------------------------------------------------------------------------------

bool TimelineView::isDrawn(quint64 seq) const {
    const trace::Record& r = m_index.records().at(seq);
    if (const auto* sent = trace::as<trace::MessageSent>(r)) return m_state.isMessageKindShown(sent->kind);
    if (const auto* received = trace::as<trace::MessageReceived>(r)) return m_state.isMessageKindShown(received->kind);
    return !trace::as<trace::TimerSet>(r) && !trace::as<trace::TimerFired>(r);
}

void TimelineView::select(quint64 seq) {
    if (seq != 0) m_state.selectRecord(seq);
}

void TimelineView::selectCause() {
    const quint64 seq = m_state.selectedRecord();
    if (m_index.records().contains(seq)) select(m_index.records().at(seq).cause);
}

void TimelineView::selectEffect() {
    const auto effects = m_index.records().effectsOf(m_state.selectedRecord());
    const auto it = std::find_if(effects.begin(), effects.end(), [&](quint64 each) { return isDrawn(each); });
    if (it != effects.end()) select(*it);
}

void TimelineView::selectNeighbor(int step) {
    const RecordStore& records = m_index.records();
    if (records.size() == 0) return;
    const quint64 selected = m_state.selectedRecord();
    if (!records.contains(selected))
        return select(std::max<quint64>(1, m_axis.firstSeqAt(m_axis.scrollPosition()) - 1));
    const NodeId node = records.at(selected).node;
    for (quint64 seq = selected + static_cast<quint64>(step); records.contains(seq);
         seq += static_cast<quint64>(step)) {
        if (records.at(seq).node == node && isDrawn(seq)) return select(seq);
    }
}

void TimelineView::moveCursor(double x) {
    const VirtualTime time = m_axis.timeAt(toRun(x));
    if (time >= m_index.liveState().now()) {
        m_state.setCursor({});
    } else {
        m_state.setCursor(Cursor{time, 0});
    }
}

QPointF TimelineView::pointOf(quint64 seq) const {
    const StripPainter strips = painter();
    return {toView(strips.pixelOf(seq)), strips.yOf(m_index.records().at(seq).node) - verticalScrollBar()->value()};
}

quint64 TimelineView::recordAt(QPointF point) const {
    constexpr double HitRadius = 7;
    const StripPainter strips = painter();
    const double x = toRun(point.x());
    if (point.x() < m_headerWidth || strips.isDense(x - HitRadius, x + HitRadius)) return 0;
    const QPointF at(x, point.y() + verticalScrollBar()->value());
    quint64 best = 0;
    double bestDistance = HitRadius;
    const auto consider = [&](quint64 seq, double distance) {
        if (distance >= bestDistance) return;
        best = seq;
        bestDistance = distance;
    };
    const std::uint64_t after = m_axis.firstSeqAt(x + HitRadius);
    for (std::uint64_t seq = m_axis.firstSeqAt(x - HitRadius); seq < after; ++seq) {
        const trace::Record& r = m_index.records().at(seq);
        if (!isDrawn(seq)) continue;
        const double y = strips.yOf(r.node);
        const std::size_t lane = m_timeline.laneOf(r);
        double distance = std::hypot(m_axis.pixelOf(r) - at.x(), y - at.y());
        if (lane != 0) distance = std::min(distance, std::abs(m_layout.laneCenters[lane] - at.y()) + 2);
        // If a message and another event are at the same position, prefer the other event.
        consider(seq,
                 trace::as<trace::MessageSent>(r) || trace::as<trace::MessageReceived>(r) ? distance + 2 : distance);
    }
    if (best != 0) return best;
    for (const MessageLine& message : strips.messagesIn(x - HitRadius, x + HitRadius)) {
        const QLineF& l = message.line;
        const double along = std::clamp(
            QPointF::dotProduct(at - l.p1(), l.p2() - l.p1()) / std::max(1.0, l.length() * l.length()), 0.0, 1.0);
        consider(message.sentSeq, QLineF(at, l.pointAt(along)).length());
    }
    return best;
}

// --- Events --------------------------------------------------------------------------------------------------------

void TimelineView::resizeEvent(QResizeEvent*) {
    loadNewRecords();
    relayout();
    if (m_follow) m_axis.scrollToEnd();
    axisMoved();
}

void TimelineView::showEvent(QShowEvent* event) {
    QAbstractScrollArea::showEvent(event);
    onUpdated();
}

void TimelineView::scrollContentsBy(int, int) {
    viewport()->update();
}

void TimelineView::changeEvent(QEvent* event) {
    QAbstractScrollArea::changeEvent(event);
    if (event->type() == QEvent::FontChange) relayout();
}

void TimelineView::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) return;
    const bool onRuler = event->position().y() < LaneLayout::RulerHeight;
    if (onRuler && event->position().x() >= m_headerWidth) {
        m_scrubbing = true;
        moveCursor(event->position().x());
        return;
    }
    const quint64 hit = recordAt(event->position());
    if (hit != 0) {
        select(hit);
    } else {
        m_panFrom = toRun(event->position().x());
        viewport()->setCursor(Qt::ClosedHandCursor);
    }
}

void TimelineView::mouseMoveEvent(QMouseEvent* event) {
    if (m_scrubbing) {
        moveCursor(event->position().x());
    } else if (m_panFrom >= 0) {
        scrollToPixel(m_panFrom - (event->position().x() - m_headerWidth));
    }
}

void TimelineView::mouseReleaseEvent(QMouseEvent*) {
    m_scrubbing = false;
    m_panFrom = -1;
    viewport()->unsetCursor();
}

void TimelineView::mouseDoubleClickEvent(QMouseEvent* event) {
    const quint64 hit = recordAt(event->position());
    if (hit == 0) return;
    select(hit);
    m_state.setCursor(Cursor{m_index.records().at(hit).at, hit});
}

void TimelineView::wheelEvent(QWheelEvent* event) {
    const QPoint steps = event->angleDelta();
    if (event->modifiers() & Qt::ControlModifier) {
        m_axis.zoom(std::pow(ZoomStep, steps.y() / 120.0), event->position().x() - m_headerWidth);
        invalidateStrips();
        axisMoved();
    } else if ((event->modifiers() & Qt::ShiftModifier) && verticalScrollBar()->maximum() > 0) {
        verticalScrollBar()->setValue(verticalScrollBar()->value() - steps.y() / 2);
    } else {
        scrollToPixel(m_axis.scrollPosition() - (steps.x() != 0 ? steps.x() : steps.y()));
    }
    event->accept();
}

/// Handles Ctrl+Left (cause) and Ctrl+Right (effect) here instead of as window shortcuts.
bool TimelineView::event(QEvent* event) {
    if (event->type() == QEvent::ShortcutOverride) {
        const auto* key = static_cast<QKeyEvent*>(event);
        const bool arrow = key->key() == Qt::Key_Left || key->key() == Qt::Key_Right;
        if (arrow && key->modifiers() == Qt::ControlModifier) event->accept();
    }
    return QAbstractScrollArea::event(event);
}

void TimelineView::keyPressEvent(QKeyEvent* event) {
    const bool control = event->modifiers() & Qt::ControlModifier;
    const quint64 selected = m_state.selectedRecord();
    switch (event->key()) {
        case Qt::Key_Left:
            return control ? selectCause() : selectNeighbor(-1);
        case Qt::Key_Right:
            return control ? selectEffect() : selectNeighbor(1);
        case Qt::Key_Plus:
        case Qt::Key_Equal:
            return zoomBy(ZoomStep);
        case Qt::Key_Minus:
            return zoomBy(1 / ZoomStep);
        case Qt::Key_Home:
            return scrollToPixel(0);
        case Qt::Key_End:
            return setFollowing(true);
        case Qt::Key_PageUp:
            return scrollToPixel(m_axis.scrollPosition() - m_axis.width());
        case Qt::Key_PageDown:
            return scrollToPixel(m_axis.scrollPosition() + m_axis.width());
        case Qt::Key_Return:
        case Qt::Key_Enter:
            if (!m_index.records().contains(selected)) return;
            return m_state.setCursor(Cursor{m_index.records().at(selected).at, selected});
        default:
            QAbstractScrollArea::keyPressEvent(event);
    }
}

}  // namespace qs::app

#include "moc_timeline_view.cpp"
