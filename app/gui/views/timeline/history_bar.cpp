#include "app/gui/views/timeline/history_bar.h"

#include <QKeyEvent>
#include <algorithm>

#include "app/common/strings/formatting.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/theme.h"

namespace qs::views {

namespace {

constexpr int HistoryBarHeight = 22;
constexpr int StartLabelWidth = 210;
constexpr int HistoryRepaintMs = 1000;
constexpr int KeySteps = 50;  ///< The number of key presses that cross the whole history.

/// The activity in one pixel column of the bar.
struct ActivityColumn {
    double commitsPerSecond = 0;
    bool hasElection = false;
    bool hasFault = false;
};

}  // namespace

HistoryBar::HistoryBar(const model::TraceIndex& index, model::ViewState& state, QWidget* parent)
    : ui::TimeStrip(parent), m_index(index), m_state(state) {
    setObjectName(QStringLiteral("historyBar"));
    setFocusPolicy(Qt::TabFocus);
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setAccessibleName(tr("Whole history"));
    setAccessibleDescription(tr("Use the arrow keys to move through the whole history, and End to go to its end."));
    m_repaintTimer.setSingleShot(true);
    m_repaintTimer.setInterval(HistoryRepaintMs);
    connect(&m_repaintTimer, &QTimer::timeout, this, qOverload<>(&QWidget::update));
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
    if (!isHidden() && !m_repaintTimer.isActive()) m_repaintTimer.start();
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

double HistoryBar::pixelOf(VirtualTime time) const {
    const HistoryExtent& extent = m_index.extent();
    const auto length = static_cast<double>(std::max<std::int64_t>((extent.endTime - extent.startTime).us, 1));
    const QRectF bar = barRect();
    return bar.left() + bar.width() * std::clamp(static_cast<double>((time - extent.startTime).us) / length, 0.0, 1.0);
}

VirtualTime HistoryBar::timeAt(double x) const {
    const HistoryExtent& extent = m_index.extent();
    const QRectF bar = barRect();
    const double part = std::clamp((x - bar.left()) / std::max(bar.width(), 1.0), 0.0, 1.0);
    const auto length = static_cast<double>((extent.endTime - extent.startTime).us);
    return extent.startTime + VirtualTime{static_cast<std::int64_t>(part * length)};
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
    paintActivity(p);
    const double left = pixelOf(m_index.records().checkpoint().time);
    p.setPen(QPen(theme.accent, 1));
    p.drawRect(QRectF(left, bar.top(), pixelOf(m_index.liveState().now()) - left, bar.height()));
    p.fillRect(QRectF(pixelOf(m_index.now()) - 1, bar.top() - 2, 3, bar.height() + 3), theme.accent);
    if (hasFocus()) p.drawRect(rect().adjusted(0, 0, -1, -1));
}

void HistoryBar::paintActivity(QPainter& p) const {
    const HistoryExtent& extent = m_index.extent();
    const QRectF bar = barRect();
    if (bar.width() < 1) return;
    const double pixelsPerUs =
        bar.width() / static_cast<double>(std::max<std::int64_t>((extent.endTime - extent.startTime).us, 1));
    std::vector<ActivityColumn> columns(static_cast<std::size_t>(bar.width()));
    const auto columnOf = [&](VirtualTime time) {
        const auto column = static_cast<std::size_t>(static_cast<double>((time - extent.startTime).us) * pixelsPerUs);
        return std::min(column, columns.size() - 1);
    };
    double highest = 1;
    const auto add = [&](const trace::SegmentSummary& segment) {
        const double seconds = std::max(static_cast<double>((segment.endTime - segment.startTime).us) / 1e6, 1e-3);
        const double rate = segment.commitCount / seconds;
        highest = std::max(highest, rate);
        const std::size_t first = columnOf(segment.startTime);
        const std::size_t last = columnOf(segment.endTime);
        for (std::size_t i = first; i <= last; ++i)
            columns[i].commitsPerSecond = std::max(columns[i].commitsPerSecond, rate);
        const auto mark = [&](bool ActivityColumn::*symbol, std::uint32_t count,
                              const std::vector<VirtualTime>& times) {
            if (count > 0 && times.empty()) columns[(first + last) / 2].*symbol = true;
            for (const VirtualTime time : times)
                columns[columnOf(time)].*symbol = true;
        };
        mark(&ActivityColumn::hasElection, segment.electionCount, segment.electionTimes);
        mark(&ActivityColumn::hasFault, segment.faultCount, segment.faultTimes);
    };
    if (extent.earlierSegments) std::ranges::for_each(*extent.earlierSegments, add);
    add(extent.lastSegment);
    const Theme theme = ui::themeOf(palette());
    QColor commits = theme.followerNode;
    commits.setAlphaF(0.4F);
    for (std::size_t i = 0; i < columns.size(); ++i) {
        const double height = bar.height() * columns[i].commitsPerSecond / highest;
        p.fillRect(QRectF(bar.left() + static_cast<double>(i), bar.bottom() - height, 1, height), commits);
    }
    const double size = ui::scaled(12);
    double freeFrom = 0;  // Symbols do not overlap.
    for (std::size_t i = 0; i < columns.size(); ++i) {
        const QRectF symbol(bar.left() + static_cast<double>(i) - size / 2, bar.center().y() - size / 2, size, size);
        if ((!columns[i].hasFault && !columns[i].hasElection) || symbol.left() < freeFrom) continue;
        freeFrom = symbol.right();
        ui::paintIcon(p, columns[i].hasFault ? ui::Icon::Fault : ui::Icon::Topology, symbol,
                      columns[i].hasFault ? theme.statusError : theme.lookingNode);
    }
}

// --- Input -----------------------------------------------------------------------------------------------------------

void HistoryBar::seekToTime(VirtualTime time) {
    const HistoryExtent& extent = m_index.extent();
    m_state.setCursor(time >= extent.endTime ? std::nullopt
                                             : std::optional(Cursor{std::max(time, extent.startTime), 0}));
}

void HistoryBar::seek(double x) {
    seekToTime(timeAt(x));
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
            .arg(timeText(timeAt(point.x()), m_index.extent().startUnixMs));
    if (m_index.extent().isIncomplete) return tr("The recording is damaged, or it could not be written to disk.");
    return m_index.extent().firstSeq > 1
               ? tr("Older history was dropped, because the disk quota was reached or the disk was full.")
               : tr("Older history is read from disk when you go back to it.");
}

}  // namespace qs::views

#include "moc_history_bar.cpp"
