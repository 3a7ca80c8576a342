#include "app/gui/views/timeline/time_band.h"

#include <QKeyEvent>
#include <QToolButton>
#include <QWheelEvent>
#include <algorithm>
#include <utility>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/timeline/time_axis.h"
#include "app/gui/views/timeline/time_band_painter.h"

namespace qs::views {

namespace {

constexpr double EndMargin = 16;  ///< Margin to the right of the current time, in pixels.

}  // namespace

TimeBand::TimeBand(const model::TraceIndex& index, model::ViewState& state, QWidget* parent)
    : ui::TimeStrip(parent),
      m_index(index),
      m_state(state),
      m_band(index.records(), index.intervals(), index.settings().membership),
      m_resetZoom(ui::makeToolButton(QStringLiteral("resetTimelineZoom"), tr("Reset zoom"),
                                     tr("Show the whole run (0)"), this)) {
    setObjectName(QStringLiteral("timeBand"));
    setFocusPolicy(Qt::WheelFocus);  // The key that resets the zoom must work after zooming with the wheel.
    setCursor(Qt::PointingHandCursor);
    setAccessibleName(tr("Timeline"));
    setAccessibleDescription(tr("Shows leaders, commits and faults. Use the arrow keys to move between marks."));
    m_resetZoom->setAutoFillBackground(true);
    m_resetZoom->hide();
    connect(m_resetZoom, &QToolButton::clicked, this, [this] { zoomBy(-qInf(), 0); });
    connect(&index, &model::TraceIndex::restarted, this, [this] {
        m_band = TimeBandIndex(m_index.records(), m_index.intervals(), m_index.settings().membership);
        zoomBy(-qInf(), 0);
    });
    connect(&index, &model::TraceIndex::updated, this, &TimeBand::readRecords);
    connect(&index, &model::TraceIndex::cursorChanged, this, &TimeBand::ensureCursorVisible);
    // Repaint when the selection changes, because a different lock may now be selected.
    connect(&state, &model::ViewState::selectionChanged, this, qOverload<>(&QWidget::update));
    ui::onEvent(this, QEvent::Show, [this] { ensureCursorVisible(); });
}

void TimeBand::setBranches(const model::BranchState& branches) {
    m_branches = &branches;
    connect(&branches, &model::BranchState::changed, this, qOverload<>(&QWidget::update));
}

std::vector<model::BranchFork> TimeBand::forks() const {
    std::vector<model::BranchFork> out = m_branches ? m_branches->forksOfCurrent() : std::vector<model::BranchFork>();
    std::erase_if(out, [this](const model::BranchFork& fork) {
        return fork.time < m_index.records().checkpoint().time || fork.time > end();
    });
    return out;
}

void TimeBand::setShowLockHolders(bool on) {
    if (std::exchange(m_showsHolders, on) != on) update();
}

std::vector<LockHolderBar> TimeBand::holderBars() const {
    return m_showsHolders ? lockHolderBarsOf(m_state.selectedLock(), m_band, m_index, *m_clients)
                          : std::vector<LockHolderBar>();
}

/// Returns the width of the whole run in pixels.
double TimeBand::runWidth() const {
    return std::max(1.0, width() - EndMargin) * m_zoom;
}

TimeBandGeometry TimeBand::bandGeometry() const {
    return {m_band, size(), -m_firstShown * runWidth(), runWidth() / m_band.totalWidth(), end()};
}

void TimeBand::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const Theme theme = ui::themeOf(palette());
    TimeBandPainter(m_index, bandGeometry(), text(), theme).paint(p, holderBars(), forks());
    if (!m_showsFocus) return;
    ui::drawRoundedRect(p, QPen(theme.accent, 2), Qt::NoBrush, QRectF(rect()).adjusted(1, 1, -1, -1), 6);
}

/// Reads new trace records. A hidden band reads them when it is shown.
void TimeBand::readRecords() {
    if (!isVisible()) return;
    if (m_band.readNewRecords()) update();

    // Everything after the last event shifts as time passes, but ever more slowly. Lock bars also depend on timeouts.
    constexpr double GrowthPerRepaint = 1.05;
    const auto tailMs = static_cast<double>((end() - m_band.events().back().startTime).ms());
    auto stamp = static_cast<std::size_t>(std::log(std::max(tailMs, 1.0)) / std::log(GrowthPerRepaint));
    if (m_showsHolders) stamp += static_cast<std::size_t>(end().ms() / 1000);
    if (m_clients) stamp += m_clients->requests.renameCount() + m_clients->expiryTracker.noticeCount();
    if (std::exchange(m_stamp, stamp) != stamp) update();
}

void TimeBand::focusInEvent(QFocusEvent* event) {
    m_showsFocus = event->reason() != Qt::MouseFocusReason;
    QWidget::focusInEvent(event);
}

void TimeBand::focusOutEvent(QFocusEvent* event) {
    m_showsFocus = false;
    QWidget::focusOutEvent(event);
}

/// Scrolls the band if the cursor is out of view.
void TimeBand::ensureCursorVisible() {
    update();
    readRecords();
    const double x = bandGeometry().pixelOf(m_index.now(), m_index.shownState().seq());
    if (x < 0 || x > width()) scrollBy(x - width() / 2.0);
}

void TimeBand::scrollBy(double pixels) {
    m_firstShown = std::clamp(m_firstShown + pixels / runWidth(), 0.0, 1 - 1 / m_zoom);
    update();
}

void TimeBand::zoomBy(double steps, double x) {
    constexpr double MaxZoom = 10'000;
    m_firstShown += x / runWidth();
    m_zoom = std::clamp(m_zoom * std::pow(1.5, steps), 1.0, MaxZoom);
    m_resetZoom->resize(m_resetZoom->sizeHint().width(), height());
    m_resetZoom->setVisible(m_zoom > 1);
    scrollBy(-x);
}

// --- Input ---------------------------------------------------------------------------------------------------------

void TimeBand::seekToEvent(const TimeBandEvent& bandEvent) {
    m_state.selectRecord(bandEvent.lastSeq);
    m_state.setCursor(Cursor{bandEvent.endTime, bandEvent.lastSeq});
}

void TimeBand::seek(double x) {
    m_cursorBeforeClick = m_state.cursor();
    const TimeBandGeometry geometry = bandGeometry();
    const VirtualTime time = geometry.timeAt(x);
    if (const TimeBandEvent* mark = geometry.markAt(x)) {
        seekToEvent(*mark);
    } else if (time >= end() && !m_index.hasLaterHistory()) {
        m_state.setCursor({});
    } else {
        m_state.setCursor(Cursor{time, 0});
    }
}

/// Undoes the seek caused by the first click of the double-click.
void TimeBand::mouseDoubleClickEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) return;
    m_state.setCursor(m_cursorBeforeClick);
    emit diagramRequested();
}

void TimeBand::wheelEvent(QWheelEvent* event) {
    const QPoint steps = event->angleDelta();
    if (steps.x() != 0 || event->modifiers().testFlag(Qt::ShiftModifier)) {
        scrollBy(-steps.x() - steps.y());
    } else {
        zoomBy(steps.y() / double{QWheelEvent::DefaultDeltasPerStep}, event->position().x());
    }
    event->accept();
}

/// Seeks to the next event mark, or to the previous one if `marks` is -1. Seeking past the last mark returns to the
/// current time.
void TimeBand::seekByMarks(int marks) {
    std::vector<TimeBandEvent> events;
    std::ranges::merge(m_band.events(), m_band.writes(), std::back_inserter(events), {}, &TimeBandEvent::lastSeq,
                       &TimeBandEvent::lastSeq);
    const std::uint64_t shown = m_index.shownState().seq();
    const auto isNext = [&](const TimeBandEvent& bandEvent) {
        return bandEvent.isMark() &&
               (marks > 0 ? bandEvent.lastSeq > shown
                          : m_index.isLive() || m_index.records().endOfStep(bandEvent.lastSeq) < shown);
    };
    if (marks > 0) {
        const auto next = std::find_if(events.begin(), events.end(), isNext);
        if (next == events.end() && !m_index.isLive() && m_index.hasLaterHistory())
            return m_state.setCursor(Cursor{end(), m_index.records().lastSeq()});
        return m_index.isLive() || next == events.end() ? m_state.setCursor({}) : seekToEvent(*next);
    }
    const auto next = std::find_if(events.rbegin(), events.rend(), isNext);
    if (next != events.rend()) return seekToEvent(*next);
    if (m_index.hasEarlierHistory()) seekToEvent(events.front());
}

void TimeBand::keyPressEvent(QKeyEvent* event) {
    if (event->modifiers() & ~(Qt::KeypadModifier | Qt::ShiftModifier)) return QWidget::keyPressEvent(event);
    switch (event->key()) {
        case Qt::Key_Left:
            return seekByMarks(-1);
        case Qt::Key_Right:
            return seekByMarks(1);
        case Qt::Key_Plus:
        case Qt::Key_Equal:
            return zoomBy(1, pixelOf(m_index.now()));
        case Qt::Key_Minus:
            return zoomBy(-1, pixelOf(m_index.now()));
        case Qt::Key_0:
            return zoomBy(-qInf(), 0);
        case Qt::Key_Home:
            return m_state.setCursor(Cursor{m_index.extent().startTime, 0});
        case Qt::Key_End:
            return m_state.setCursor({});
        case Qt::Key_Return:
        case Qt::Key_Enter:
            emit diagramRequested();
            return;
        default:
            QWidget::keyPressEvent(event);
    }
}

QString TimeBand::toolTipAt(QPointF point) const {
    const TimeBandGeometry geometry = bandGeometry();
    if (const TimeBandEvent* mark = geometry.markAt(point.x()); mark && !geometry.barRowRect().contains(point))
        return tr("%1 at %2").arg(labelOf(*mark), toQString(mark->startTime));
    for (const model::BranchFork& fork : forks()) {
        if (std::abs(pixelOf(fork.time) - point.x()) < ui::scaled(30) && point.y() > geometry.barRowRect().center().y())
            return tr("Branch %1 starts at %2.").arg(model::BranchState::letterOf(fork.branch), toQString(fork.time));
    }
    for (const TimeAxis::CompressedSpan& each : timeAxisOf(geometry).compressedSpans) {
        const bool isOnAxis = point.y() > geometry.barRowRect().bottom();
        if (isOnAxis && point.x() >= each.left && point.x() < each.right)
            return tr("The zigzag marks compressed time. This stretch lasts %1.").arg(toQString(each.duration));
    }
    if (!holderBars().empty())
        return tr(
            "The clients whose znode held the lock. Where two bars overlap, one client may not have known that it had "
            "lost the lock.");
    const LeaderSpan* span = geometry.leaderSpanAt(point);
    if (!span) return {};
    const QString label = text().spanLabel(*span);
    const bool isStartKnown = span->startEventIndex > 0 || m_index.records().firstSeq() == 1;
    const QString start = toQString(m_band.events()[span->startEventIndex].startTime);
    return (isStartKnown ? tr("%1, since %2").arg(label, start) : label) + u'\n' +
           tr("Click to go to this time, or scroll to zoom. Double-click to open the sequence diagram.");
}

}  // namespace qs::views

#include "moc_time_band.cpp"
