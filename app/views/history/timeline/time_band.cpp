#include "app/views/history/timeline/time_band.h"

#include <QKeyEvent>
#include <QWheelEvent>
#include <algorithm>
#include <utility>

#include "app/model/store/text.h"
#include "app/ui/style/event_watcher.h"
#include "app/ui/style/fonts.h"
#include "app/ui/style/painting.h"
#include "app/views/history/timeline/time_band_painter.h"

namespace qs::app {

namespace {

constexpr double EndMargin = 30;  ///< Margin to the right of the current time, in pixels.

}  // namespace

TimeBand::TimeBand(const TraceIndex& index, ViewState& state, QWidget* parent)
    : TimeStrip(parent),
      m_index(index),
      m_state(state),
      m_band(index.records(), index.intervals(), index.settings().membership) {
    setObjectName(QStringLiteral("timeBand"));
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::PointingHandCursor);
    setAccessibleName(tr("Timeline"));
    setAccessibleDescription(tr("Shows leaders, commits and faults. Use the arrow keys to move between marks."));
    connect(&index, &TraceIndex::restarted, this, [this] {
        m_band = TimeBandIndex(m_index.records(), m_index.intervals(), m_index.settings().membership);
        m_scrollOffset = 0;
    });
    connect(&index, &TraceIndex::updated, this, &TimeBand::readRecords);
    connect(&index, &TraceIndex::cursorChanged, this, &TimeBand::ensureCursorVisible);
    // Repaint when the selection changes, because a different lock may now be selected.
    connect(&state, &ViewState::selectionChanged, this, qOverload<>(&QWidget::update));
    onEvent(this, QEvent::Show, [this] { ensureCursorVisible(); });
}

void TimeBand::setBranches(const BranchState& branches) {
    m_branches = &branches;
    connect(&branches, &BranchState::changed, this, qOverload<>(&QWidget::update));
}

std::vector<BranchFork> TimeBand::forks() const {
    std::vector<BranchFork> out = m_branches ? m_branches->forksOfCurrent() : std::vector<BranchFork>();
    std::erase_if(out, [this](const BranchFork& fork) {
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

/// Returns the current geometry. A run that fits in the widget starts at the left edge. A longer run shows its newest
/// part, unless the user has scrolled back.
TimeBandGeometry TimeBand::bandGeometry() const {
    return {m_band, size(), std::max(0.0, m_band.totalWidth() + EndMargin - m_scrollOffset - width() / fontScale()),
            end()};
}

void TimeBand::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const Theme theme = themeOf(palette());
    TimeBandPainter(m_index, bandGeometry(), text(), theme, palette().color(backgroundRole()))
        .paint(p, holderBars(), forks());
    if (!m_showsFocus) return;
    drawRoundedRect(p, QPen(theme.accent, 2), Qt::NoBrush, QRectF(rect()).adjusted(1, 1, -1, -1), 6);
}

/// Reads new trace records. The band does not scroll while an earlier time is displayed. A hidden band skips the
/// records and reads them in showEvent().
void TimeBand::readRecords() {
    if (!isVisible()) return;
    const double before = m_band.totalWidth();
    // The lock bars of external clients start and end between events, so their positions shift as time passes.
    // Repainting them once per second is enough.
    const bool hasExternalHolders =
        m_showsHolders && !m_state.selectedLock().empty() && !m_clients->locks.lockHolds().empty() &&
        !m_index.liveState().recipes().clientOf(m_clients->locks.lockHolds().back().session);
    std::size_t stamp = m_clients ? m_clients->requests.renameCount() : 0;
    if (hasExternalHolders)
        stamp += m_clients->expiryTracker.noticeCount() + static_cast<std::size_t>(end().ms() / 1000);
    if (std::exchange(m_stamp, stamp) != stamp) update();
    if (!m_band.readNewRecords()) return;
    if (!m_index.isLive()) m_scrollOffset += m_band.totalWidth() - before;
    update();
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
    if (!isVisible()) return;
    readRecords();
    if (m_index.isLive()) {
        m_band.unpinPositions();
        return scrollTo(0);
    }
    m_band.pinPositions(end());
    const double position = m_band.positionOf(m_index.now(), end(), m_index.shownState().seq());
    const double viewWidth = width() / fontScale();
    const double margin = std::min(60.0, viewWidth / 4);
    const double x = bandGeometry().toWidgetX(position) / fontScale();
    if (x < margin || x > viewWidth - EndMargin / 2)
        scrollTo(m_band.totalWidth() + EndMargin - position - viewWidth / 2);
}

void TimeBand::scrollTo(double scrollOffset) {
    const double maxOffset = std::max(0.0, m_band.totalWidth() + EndMargin - width() / fontScale());
    const double wanted = std::clamp(scrollOffset, 0.0, maxOffset);
    if (wanted == m_scrollOffset) return;
    m_scrollOffset = wanted;
    update();
}

// --- Input ---------------------------------------------------------------------------------------------------------

void TimeBand::seekToEvent(const TimeBandEvent& bandEvent) {
    m_state.selectRecord(bandEvent.lastSeq);
    m_state.setCursor(Cursor{bandEvent.endTime, bandEvent.lastSeq});
}

void TimeBand::seek(double x) {
    m_cursorBeforeClick = m_state.cursor();
    const TimeBandGeometry geometry = bandGeometry();
    const VirtualTime time = m_band.timeAt(geometry.toPosition(x), end());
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
    scrollTo(m_scrollOffset + (steps.x() != 0 ? steps.x() : steps.y()));
    event->accept();
}

/// Seeks to the next event mark, or to the previous one if `marks` is -1. Seeking past the last mark returns to the
/// current time.
void TimeBand::seekByMarks(int marks) {
    const auto& events = m_band.events();
    const std::uint64_t shown = m_index.shownState().seq();
    const auto isNext = [&](const TimeBandEvent& bandEvent) {
        return bandEvent.isMark() &&
               (marks > 0 ? bandEvent.lastSeq > shown
                          : bandEvent.lastSeq < shown || (m_index.isLive() && bandEvent.lastSeq == shown));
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
    if (event->modifiers() & ~Qt::KeypadModifier) return QWidget::keyPressEvent(event);
    switch (event->key()) {
        case Qt::Key_Left:
            return seekByMarks(-1);
        case Qt::Key_Right:
            return seekByMarks(1);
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
    if (const TimeBandEvent* mark = geometry.markAt(point.x()); mark && point.y() < geometry.barRowRect().top())
        return tr("%1 at %2").arg(labelOf(*mark), toQString(mark->startTime));
    for (const BranchFork& fork : forks()) {
        if (std::abs(pixelOf(fork.time) - point.x()) < scaled(30) && point.y() > geometry.barRowRect().center().y())
            return tr("Branch %1 starts at %2.").arg(BranchState::letterOf(fork.branch), toQString(fork.time));
    }
    if (!holderBars().empty())
        return tr("Clients that believed they held the lock. Where two bars overlap, one client was wrong.");
    const LeaderSpan* span = geometry.leaderSpanAt(point);
    if (!span) return {};
    const QString label = text().spanLabel(*span);
    const bool isStartKnown = span->startEventIndex > 0 || m_index.records().firstSeq() == 1;
    const QString start = toQString(m_band.events()[span->startEventIndex].startTime);
    return (isStartKnown ? tr("%1, since %2").arg(label, start) : label) + u'\n' +
           tr("Click to go to this time. Double-click to open the sequence diagram.");
}

}  // namespace qs::app

#include "moc_time_band.cpp"
