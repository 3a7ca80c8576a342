#include "app/gui/views/timeline/history_bar.h"

#include <QKeyEvent>
#include <algorithm>
#include <map>
#include <vector>

#include "app/common/strings/formatting.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/views/charts/axis_scale.h"

namespace qs::views {

namespace {

constexpr int HistoryBarHeight = 22;
constexpr int StartLabelWidth = 210;
constexpr int HistoryRepaintMs = 1000;
constexpr int KeySteps = 50;  ///< The number of key presses that cross the whole history.

double commitRateOf(const trace::SegmentSummary& segment) {
    return segment.commitCount / std::max(inSeconds(segment.endTime - segment.startTime), 1e-3);
}

}  // namespace

HistoryBar::HistoryBar(const model::TraceIndex& index, model::ViewState& state, QWidget* parent)
    : ui::TimeStrip(parent), m_index(index), m_state(state) {
    setObjectName(QStringLiteral("historyBar"));
    setFocusPolicy(Qt::TabFocus);
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setAccessibleName(tr("Whole history"));
    setAccessibleDescription(tr("Use the arrow keys to move through the whole history, and End to go to its end."));
    connect(&index, &model::TraceIndex::updated, this, &HistoryBar::refresh);
    connect(&index, &model::TraceIndex::cursorChanged, this, qOverload<>(&QWidget::update));
    hide();
    refresh();
}

QSize HistoryBar::sizeHint() const {
    return {ui::scaled(StartLabelWidth), ui::scaled(HistoryBarHeight)};
}

/// Once the bar has appeared, it stays, so that the layout does not jump.
void HistoryBar::refresh() {
    const bool isNeeded = m_index.records().firstSeq() > 1 || m_index.extent().isIncomplete ||
                          (m_index.hasLaterHistory() && m_index.extent().firstSeq > 1);
    if (isHidden() && isNeeded) show();
    if (!isHidden()) m_repaintTimer.startIfIdle(HistoryRepaintMs);
}

QString HistoryBar::startLabel() const {
    const HistoryExtent& extent = m_index.extent();
    const QString start = timeText(extent.startTime, extent.startUnixMs);
    if (extent.isIncomplete) return tr("Partial history from %1").arg(start);
    return extent.firstSeq > 1 ? tr("History begins at %1").arg(start) : tr("Whole history");
}

QRectF HistoryBar::barRect() const {
    const int labelWidth = QFontMetrics(ui::uiFont(ui::FontSize::Small)).horizontalAdvance(startLabel());
    return QRectF(rect()).adjusted(labelWidth + ui::scaled(10), ui::scaled(4), -ui::scaled(30), -1);
}

TimeAxis HistoryBar::axis() const {
    const HistoryExtent& extent = m_index.extent();
    const QRectF bar = barRect();
    return {extent.startTime, std::max(extent.endTime, extent.startTime + VirtualTime{1}), bar.left(), bar.right()};
}

double HistoryBar::pixelOf(VirtualTime time) const {
    const TimeAxis whole = axis();
    return whole.pixelOf(std::clamp(time, whole.from, whole.to));
}

// --- Painting --------------------------------------------------------------------------------------------------------

void HistoryBar::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const Theme theme = ui::themeOf(palette());
    const QRectF bar = barRect();
    ui::drawText(p, ui::uiFont(ui::FontSize::Small),
                 m_index.extent().isIncomplete ? theme.statusError : theme.mutedText,
                 QRectF(0, bar.top(), bar.left(), bar.height()), Qt::AlignVCenter, startLabel());
    p.fillRect(bar, theme.followerTint);
    paintActivity(p, theme);
    const double left = pixelOf(m_index.records().checkpoint().time);
    p.setPen(QPen(theme.accent, 1));
    p.drawRect(QRectF(left, bar.top(), pixelOf(m_index.liveState().now()) - left, bar.height()));
    p.fillRect(QRectF(pixelOf(m_index.now()) - 1, bar.top() - 2, 3, bar.height() + 3), theme.accent);
    if (hasFocus()) p.drawRect(rect().adjusted(0, 0, -1, -1));
}

void HistoryBar::paintActivity(QPainter& p, const Theme& theme) const {
    const HistoryExtent& extent = m_index.extent();
    std::vector<trace::SegmentSummary> segments;
    if (extent.earlierSegments) segments = *extent.earlierSegments;
    segments.push_back(extent.lastSegment);

    const QRectF bar = barRect();
    const TimeAxis whole = axis();
    const double highestRate = std::max(1.0, commitRateOf(std::ranges::max(segments, {}, commitRateOf)));
    std::map<VirtualTime, ui::Icon> symbols;
    for (const trace::SegmentSummary& segment : segments) {
        const double left = whole.pixelOf(segment.startTime);
        const double height = bar.height() * commitRateOf(segment) / highestRate;
        const double width = std::max(whole.pixelOf(segment.endTime) - left, 1.0);
        p.fillRect(QRectF(left, bar.bottom() - height, width, height), theme.controlBorder);

        const auto add = [&](ui::Icon icon, const std::vector<VirtualTime>& times) {
            for (const VirtualTime time : times)
                symbols[time] = icon;
        };
        add(ui::Icon::Topology, segment.electionTimes);
        add(ui::Icon::Fault, segment.faultTimes);
    }

    const double size = ui::scaled(12);
    double freeFrom = 0;  // Symbols do not overlap.
    for (const auto& [time, icon] : symbols) {
        const QRectF symbol(whole.pixelOf(time) - size / 2, bar.center().y() - size / 2, size, size);
        if (symbol.left() < freeFrom) continue;

        freeFrom = symbol.right();
        ui::paintIcon(p, icon, symbol, icon == ui::Icon::Fault ? theme.statusError : theme.lookingNode);
    }
}

// --- Input -----------------------------------------------------------------------------------------------------------

void HistoryBar::seekToTime(VirtualTime time) {
    const HistoryExtent& extent = m_index.extent();
    m_state.setCursor(time >= extent.endTime ? std::nullopt
                                             : std::optional(Cursor{std::max(time, extent.startTime), 0}));
}

void HistoryBar::seek(double x) {
    seekToTime(axis().timeAt(x));
}

void HistoryBar::mouseMoveEvent(QMouseEvent* event) {
    if (event->buttons() & Qt::LeftButton) seek(event->position().x());
}

void HistoryBar::keyPressEvent(QKeyEvent* event) {
    const HistoryExtent& extent = m_index.extent();
    const VirtualTime step{(extent.endTime - extent.startTime).us / KeySteps};
    const VirtualTime now = m_state.cursor() ? m_state.cursor()->time : extent.endTime;
    switch (event->key()) {
        case Qt::Key_Left:
            return seekToTime(now - step);
        case Qt::Key_Right:
            return seekToTime(now + step);
        case Qt::Key_Home:
            return seekToTime(extent.startTime);
        case Qt::Key_End:
            return seekToTime(extent.endTime);
        default:
            QWidget::keyPressEvent(event);
    }
}

QString HistoryBar::toolTipAt(QPointF point) const {
    if (point.x() >= barRect().left())
        return tr("Click to go to %1. The bars show the commit rate, and the symbols show elections and faults. The "
                  "other views show the framed part.")
            .arg(timeText(std::min(axis().timeAt(point.x()), m_index.extent().endTime), m_index.extent().startUnixMs));
    if (m_index.extent().isIncomplete) return tr("The recording is damaged, or it could not be written to disk.");
    return m_index.extent().firstSeq > 1
               ? tr("Older history was dropped, because the disk quota was reached or the disk was full.")
               : tr("Older history is read from disk when you go back to it.");
}

}  // namespace qs::views

#include "moc_history_bar.cpp"
