#include "app/gui/views/timeline/time_band.h"

#include <QKeyEvent>
#include <QToolButton>
#include <QWheelEvent>
#include <algorithm>
#include <cmath>
#include <utility>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/charts/axis_scale.h"

namespace qs::views {

namespace {

constexpr int AxisMargin = 10;  ///< Leaves room for a symbol at either end.
constexpr VirtualTime ScenarioSpan = VirtualTime::ofMs(2000);
constexpr VirtualTime PaxosScenarioSpan = VirtualTime::ofMs(500);
/// At the highest zoom, even a message between two local processes is tens of pixels long.
constexpr VirtualTime MinVisibleSpan = VirtualTime::ofMs(2);
/// On the first span, the live playhead moves by about 25 pixels per second. Painting each step takes 1 % of a core.
constexpr int IdleRepaintMs = 500;
constexpr std::size_t MaxMarksInToolTip = 10;

}  // namespace

TimeBand::TimeBand(const model::TraceIndex& index, model::ViewState& state)
    : m_index(index),
      m_state(state),
      m_band(index.records(), index.intervals(), index.settings().membership),
      m_resetZoom(ui::makeToolButton(QStringLiteral("resetTimelineZoom"), tr("Reset zoom"),
                                     tr("Show the whole run (0)"), this)),
      m_whole(fittingPeriod()) {
    setObjectName(QStringLiteral("timeBand"));
    setFocusPolicy(Qt::WheelFocus);  // The key that resets the zoom must work after zooming with the wheel.
    setCursor(Qt::PointingHandCursor);
    setAccessibleName(tr("Timeline"));
    setAccessibleDescription(tr("Shows leaders, commits and faults. Use the arrow keys to move between marks."));
    m_resetZoom->setAutoFillBackground(true);
    m_resetZoom->hide();

    connect(m_resetZoom, &QToolButton::clicked, this, &TimeBand::resetZoom);
    connect(&state, &model::ViewState::debuggingChanged, this, qOverload<>(&QWidget::update));
    connect(&index, &model::TraceIndex::restarted, this, [this] {
        m_band = TimeBandIndex(m_index.records(), m_index.intervals(), m_index.settings().membership);
        update();
    });
    connect(&index, &model::TraceIndex::updated, this, &TimeBand::refresh);
    connect(&index, &model::TraceIndex::cursorChanged, this, [this] {
        refresh();
        if (m_index.isLive()) return update();

        // A replay starts and ends by itself, and must not take away what the user has zoomed in on.
        if (!m_state.isReplayingAction()) scrollToPlayhead();
    });
    // Repaint when the selection changes, because a different lock may now be selected.
    connect(&state, &model::ViewState::selectionChanged, this, qOverload<>(&QWidget::update));
    ui::onEvent(this, QEvent::Show, [this] { refresh(); });
}

void TimeBand::setRunKind(RunKind kind) {
    m_runKind = kind;
    resetZoom();
}

void TimeBand::setBranches(const model::BranchState& branches) {
    m_branches = &branches;
    connect(&branches, &model::BranchState::changed, this, qOverload<>(&QWidget::update));

    // A scenario is short, so its axis must not keep the length of a branch that the user has left.
    connect(&branches, &model::BranchState::replayFinished, this, [this] {
        if (m_runKind == RunKind::Scenario && m_branches->current() == 0) resetZoom();
    });
}

std::vector<model::BranchFork> TimeBand::forks() const {
    std::vector<model::BranchFork> out = m_branches ? m_branches->forksOfCurrent() : std::vector<model::BranchFork>();
    std::erase_if(out, [this](const model::BranchFork& fork) {
        return fork.time < m_index.records().checkpoint().time || fork.time > end();
    });
    std::ranges::stable_sort(out, {}, &model::BranchFork::time);
    return out;
}

void TimeBand::setShowLockHolders(bool on) {
    if (std::exchange(m_showsHolders, on) != on) update();
}

std::vector<LockHolderBar> TimeBand::holderBars() const {
    return m_showsHolders ? lockHolderBarsOf(m_state.selectedLock(), m_index, *m_clients)
                          : std::vector<LockHolderBar>();
}

TimeBandPainter TimeBand::painter() const {
    return {m_index, m_band, axis(), text(), ui::themeOf(palette())};
}

void TimeBand::paintEvent(QPaintEvent*) {
    QPainter p(this);
    painter().paint(p, holderBars(), forks());
    if (!hasFocus() || !m_showsFocus) return;

    const QPen outline(ui::themeOf(palette()).accent, 2);
    ui::drawRoundedRect(p, outline, Qt::NoBrush, QRectF(rect()).adjusted(1, 1, -1, -1), 6);
}

/// Reads new trace records, and repaints if anything visible has changed. A hidden band catches up when it is shown.
void TimeBand::refresh() {
    if (!isVisible()) return;
    if (m_band.readNewRecords()) update();

    const bool isOutgrown = m_index.records().checkpoint().time < m_whole.from || end() > m_whole.to();
    if (isOutgrown) {
        const bool isZoomed = m_shown.length < m_whole.length;
        m_whole = fittingPeriod();
        zoomTo(isZoomed ? m_shown : m_whole);
    }

    const auto visiblePixelOf = [this](VirtualTime time) {
        return std::clamp(qRound(axis().pixelOf(time)), -1, width());
    };
    const std::pair pixels{visiblePixelOf(m_index.now()), visiblePixelOf(end())};
    if (std::exchange(m_movingPixels, pixels) == pixels) return;

    const bool mayBeIdle = m_runKind == RunKind::Free && m_index.isLive();
    if (!mayBeIdle) return update();
    m_idleRepaintTimer.startIfIdle(IdleRepaintMs);
}

void TimeBand::focusInEvent(QFocusEvent* event) {
    m_showsFocus = event->reason() != Qt::MouseFocusReason;
    QWidget::focusInEvent(event);
}

// --- The axis ------------------------------------------------------------------------------------------------------

TimeAxis TimeBand::axis() const {
    const double margin = ui::scaled(AxisMargin);
    return {m_shown.from, m_shown.to(), margin, width() - margin,
            m_state.isDebugging() ? m_index.extent().startUnixMs : 0};
}

TimeBand::Period TimeBand::fittingPeriod() const {
    VirtualTime firstSpan = DefaultAxisSpan;
    if (m_runKind == RunKind::Scenario) firstSpan = m_index.traits().hasRoles ? PaxosScenarioSpan : ScenarioSpan;

    const VirtualTime from = m_index.records().checkpoint().time;
    const VirtualTime span = axisSpanFor(end() - from, firstSpan);
    if (m_runKind != RunKind::Recording) return {from, span};

    const VirtualTime rest = std::max(m_index.extent().endTime, end()) - from;
    return {from, std::clamp(rest, MinVisibleSpan, span)};
}

void TimeBand::resetZoom() {
    m_whole = fittingPeriod();
    zoomTo(m_whole);
}

void TimeBand::zoomTo(const Period& period) {
    const VirtualTime length = std::min(period.length, m_whole.length);
    m_shown = {std::clamp(period.from, m_whole.from, m_whole.to() - length), length};

    m_resetZoom->resize(m_resetZoom->sizeHint().width(), height());
    m_resetZoom->setVisible(length < m_whole.length);
    update();
}

void TimeBand::zoomBy(double steps, VirtualTime anchor) {
    const double seconds = inSeconds(m_shown.length);
    const double factor = std::max(std::exp2(-steps), inSeconds(MinVisibleSpan) / seconds);
    anchor = std::clamp(anchor, m_shown.from, m_shown.to());
    zoomTo({anchor - fromSeconds(inSeconds(anchor - m_shown.from) * factor), fromSeconds(seconds * factor)});
}

/// Centers the playhead if it is out of view, or under the button.
void TimeBand::scrollToPlayhead() {
    const double x = axis().pixelOf(m_index.now());
    const bool isOutOfView = !m_resetZoom->isHidden() && (x < m_resetZoom->width() || x > axis().right);
    if (isOutOfView) zoomTo({m_index.now() - VirtualTime{m_shown.length.us / 2}, m_shown.length});
}

// --- Input ---------------------------------------------------------------------------------------------------------

void TimeBand::seekToRecord(const Cursor& cursor) {
    m_state.selectRecord(cursor.recordSeq);
    m_state.setCursor(cursor);
}

void TimeBand::seek(double x) {
    m_cursorBeforeClick = m_state.cursor();
    const VirtualTime time = std::max(axis().timeAt(x), m_whole.from);
    if (const auto marks = marksAt(x, m_band, axis()); !marks.empty()) {
        seekToRecord({marks.back().endTime, marks.back().lastSeq});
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
        zoomTo({axis().timeAt(axis().left - steps.x() - steps.y()), m_shown.length});
    } else {
        // A pixel can be many milliseconds, so zooming at the pointer itself would soon lose the mark below it.
        const double x = event->position().x();
        const auto marks = marksAt(x, m_band, axis());
        VirtualTime anchor = std::min(axis().timeAt(x), end());
        if (!marks.empty()) anchor = std::clamp(anchor, marks.front().startTime, marks.back().endTime);
        zoomBy(steps.y() / double{QWheelEvent::DefaultDeltasPerStep}, anchor);
    }
    event->accept();
}

std::vector<Cursor> TimeBand::stops() const {
    std::vector<Cursor> out;
    for (const auto* marks : {&m_band.events(), &m_band.writes()})
        for (const TimeBandEvent& mark : *marks)
            out.push_back({mark.endTime, mark.lastSeq});
    std::ranges::sort(out, {}, &Cursor::recordSeq);
    return out;
}

void TimeBand::seekToPreviousMark() {
    const model::RecordStore& records = m_index.records();
    const std::vector<Cursor> all = stops();
    const auto previous = std::find_if(all.rbegin(), all.rend(), [&](const Cursor& stop) {
        return m_index.isLive() || records.endOfStep(stop.recordSeq) < m_index.shownState().seq();
    });

    if (previous != all.rend()) return seekToRecord(*previous);
    if (m_index.hasEarlierHistory()) seekToRecord({records.checkpoint().time, records.checkpoint().lastSeq});
}

/// Seeking past the last mark returns to the current time.
void TimeBand::seekToNextMark() {
    if (m_index.isLive()) return;

    const std::vector<Cursor> all = stops();
    const auto next = std::ranges::upper_bound(all, m_index.shownState().seq(), {}, &Cursor::recordSeq);
    if (next != all.end()) return seekToRecord(*next);
    if (m_index.hasLaterHistory()) return m_state.setCursor(Cursor{end(), m_index.records().lastSeq()});
    m_state.setCursor({});
    scrollToPlayhead();
}

void TimeBand::keyPressEvent(QKeyEvent* event) {
    if (event->modifiers() & ~(Qt::KeypadModifier | Qt::ShiftModifier)) return QWidget::keyPressEvent(event);
    switch (event->key()) {
        case Qt::Key_Left:
            return seekToPreviousMark();
        case Qt::Key_Right:
            return seekToNextMark();
        case Qt::Key_Plus:
        case Qt::Key_Equal:
            return zoomBy(1, m_index.now());
        case Qt::Key_Minus:
            return zoomBy(-1, m_index.now());
        case Qt::Key_0:
            return resetZoom();
        case Qt::Key_Home:
            return m_state.setCursor(Cursor{m_index.extent().startTime, 0});
        case Qt::Key_End:
            m_state.setCursor({});
            return scrollToPlayhead();
        case Qt::Key_Return:
        case Qt::Key_Enter:
            emit diagramRequested();
            return;
        default:
            QWidget::keyPressEvent(event);
    }
}

QString TimeBand::toolTipAt(QPointF point) const {
    if (const QString tip = barToolTipAt(point); !tip.isEmpty()) return tip;

    QStringList lines;
    const auto marks = marksAt(point.x(), m_band, axis());
    for (const TimeBandEvent& mark : marks.first(std::min(marks.size(), MaxMarksInToolTip)))
        lines << tr("%1 at %2").arg(labelOf(mark), toQString(mark.startTime));
    if (marks.size() > 1) lines << tr("Scroll to zoom in, or use the arrow keys to visit each event.");

    for (const model::BranchFork& fork : forks()) {
        if (std::abs(axis().pixelOf(fork.time) - point.x()) < ui::scaled(30))
            lines << tr("Branch %1 starts at %2.").arg(model::BranchState::letterOf(fork.branch), toQString(fork.time));
    }
    return lines.join(u'\n');
}

QString TimeBand::barToolTipAt(QPointF point) const {
    const std::vector<BandBar> all = bars();
    const auto bar =
        std::find_if(all.rbegin(), all.rend(), [&](const BandBar& each) { return each.box.contains(point); });
    if (bar == all.rend()) return {};

    const bool isStartKnown = bar->from > m_index.records().checkpoint().time || m_index.records().firstSeq() == 1;
    const QString label = bar->labels.first();
    const QString title = isStartKnown ? tr("%1, since %2").arg(label, toQString(bar->from)) : label;
    const QString hint =
        holderBars().empty()
            ? tr("Click to go to this time, or scroll to zoom. Double-click to open the sequence diagram.")
            : tr("The clients whose znode held the lock. Where two bars overlap, one client may not have known that it "
                 "had "
                 "lost the lock.");
    return title + u'\n' + hint;
}

}  // namespace qs::views

#include "moc_time_band.cpp"
