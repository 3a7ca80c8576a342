#include "app/views/history/timeline/time_band_painter.h"

#include <algorithm>
#include <limits>

#include "app/model/store/text.h"
#include "app/ui/style/fonts.h"
#include "app/ui/style/icons.h"
#include "app/ui/style/painting.h"
#include "app/ui/style/value_mark.h"
#include "app/views/common/fault_icon.h"

namespace qs::app {

namespace {

constexpr int SymbolSize = 22;    ///< Diameter of a fault symbol.
constexpr int DiamondRadius = 7;  ///< Half the width of a commit symbol.
constexpr int FoldWidth = 74;     ///< Width of the gap that represents an idle period, including its duration label.

/// Returns the fill for a shape outlined in `line`: the same hue, with a lightness close to the surface color.
QColor fillOf(const QColor& line, const Theme& theme) {
    return theme.isDark() ? QColor::fromHslF(line.hslHueF(), 0.38F, 0.16F)
                          : QColor::fromHslF(line.hslHueF(), 0.7F, 0.94F);
}

bool isMembershipChange(const TimeBandEvent& event) {
    return event.kind == TimeBandEvent::Kind::Joined || event.kind == TimeBandEvent::Kind::Left;
}

bool isRecovery(const TimeBandEvent& event) {
    return event.kind == TimeBandEvent::Kind::Recovered || isMembershipChange(event) ||
           (event.kind == TimeBandEvent::Kind::Client && event.clientFault == TimeBandEvent::ClientFault::Recovered);
}

Icon iconOf(TimeBandEvent::ClientFault fault) {
    using enum TimeBandEvent::ClientFault;
    return fault == Delayed  ? Icon::Slow
           : fault == Frozen ? Icon::Freeze
           : fault == Dead   ? Icon::Fault
                             : Icon::Partition;
}

Icon iconOf(const TimeBandEvent& event) {
    if (event.kind == TimeBandEvent::Kind::NoQuorum) return Icon::Warning;
    if (event.kind == TimeBandEvent::Kind::Refused || event.kind == TimeBandEvent::Kind::OutcomeUnknown)
        return Icon::Close;
    if (isMembershipChange(event)) return Icon::Servers;
    if (isRecovery(event)) return Icon::Heal;
    if (event.kind == TimeBandEvent::Kind::Client) return iconOf(event.clientFault);
    if (event.kind == TimeBandEvent::Kind::SessionExpired) return Icon::Clock;
    return app::iconOf(typeOf(event.fault).category);
}

}  // namespace

TimeBandPainter::TimeBandPainter(const TraceIndex& index, const TimeBandGeometry& geometry, const TimeBandLabels& text,
                                 const Theme& theme, const QColor& background)
    : m_index(index),
      m_band(geometry.band),
      m_geometry(geometry),
      m_text(text),
      m_theme(theme),
      m_background(background) {
    const auto& events = m_band.events();
    for (std::size_t i = events.size() - 1; i-- > 0;) {
        const double next = m_geometry.toWidgetX(events[i + 1].x);
        if (next < 0) break;
        const VirtualTime idle = m_band.idleTimeAfter(i);
        // Draw a gap only for a long idle period. Skip the period that ends at the Pinned placeholder, because its gap
        // would flicker while the playhead moves.
        if (idle < TimeBandIndex::MinIdleTime || events[i + 1].kind == TimeBandEvent::Kind::Pinned) continue;
        const double right = next - scaled(14);
        m_folds.push_back({right - scaled(FoldWidth), right, idle});
    }
}

void TimeBandPainter::paint(QPainter& p, const std::vector<LockHolderBar>& holders,
                            const std::vector<BranchFork>& forks) const {
    p.setRenderHint(QPainter::Antialiasing);
    p.setFont(uiFont(FontSize::Small));
    if (m_band.leaderSpans().back().ballot) {
        paintBallots(p);
    } else if (!holders.empty()) {
        paintHolders(p, holders);
    } else {
        paintLeaderSpans(p);
    }
    std::map<VirtualTime, QStringList> letters;
    for (const BranchFork& fork : forks)
        letters[fork.time] << BranchState::letterOf(fork.branch);
    for (const auto& [time, branches] : letters)
        paintFork(p, time, branches.join(u' '));
    paintMarks(p);
    paintPlayhead(p);
}

/// Paints a dashed line with a flag, which stays below the labels of the bars.
void TimeBandPainter::paintFork(QPainter& p, VirtualTime time, const QString& letters) const {
    const double x = m_geometry.toWidgetX(m_band.positionOf(time, m_geometry.latestTime));
    const QFont font = uiFont(FontSize::Small, true);
    const double side = scaled(12);
    const QRectF label(x, m_geometry.size.height() - side, side + QFontMetricsF(font).horizontalAdvance(letters) + 8,
                       side);
    p.save();
    p.setPen(QPen(m_theme.accent, 1.5, Qt::DashLine));
    p.drawLine(QPointF(x, 2), QPointF(x, m_geometry.size.height()));
    drawRoundedRect(p, Qt::NoPen, m_theme.accent, label, 3);
    paintIcon(p, Icon::Branch, {label.left() + 2, label.top(), side, side}, m_theme.textOnAccent);
    drawText(p, font, m_theme.textOnAccent, label.adjusted(side, 0, 0, 0), Qt::AlignCenter | Qt::TextDontClip, letters);
    p.restore();
}

void TimeBandPainter::paintLeaderSpans(QPainter& p) const {
    const auto& leaderSpans = m_band.leaderSpans();
    for (const Fold& each : m_folds)
        paintFold(p, each);
    auto gap = m_folds.begin();
    double right = m_geometry.toWidgetX(m_band.totalWidth());
    for (auto it = leaderSpans.rbegin(); it != leaderSpans.rend() && right > 0; ++it) {
        const double left = m_geometry.toWidgetX(m_band.events()[it->startEventIndex].x);
        std::vector<QLineF> pieces;  // The segments of the bar, from right to left.
        for (; gap != m_folds.end() && gap->left > left; ++gap) {
            pieces.emplace_back(gap->right, 0, right, 0);
            right = gap->left;
        }
        pieces.emplace_back(left, 0, right, 0);
        paintLeaderSpan(p, *it, pieces);
        right = left;
    }
}

/// Paints a bar for each Paxos ballot in the color of its proposed value.
void TimeBandPainter::paintBallots(QPainter& p) const {
    for (const LeaderSpan& span : m_band.leaderSpans()) {
        if (!span.ballot) continue;
        const int number = m_index.liveState().paxos().indexOf(span.value);
        const bool isOpen = span.value.index == 0;
        paintThinBar(p, span.lane, m_geometry.toWidgetX(m_band.events()[span.startEventIndex].x),
                     m_geometry.rightEdgeOf(span), isOpen ? m_theme.followerNode : valueColor(number, m_theme),
                     isOpen ? m_theme.followerTint : valueFill(number, m_theme),
                     {m_text.spanLabel(span), toQString(span.ballot)});
    }
    paintThinFolds(p);
}

void TimeBandPainter::paintHolders(QPainter& p, const std::vector<LockHolderBar>& bars) const {
    const QSizeF size = m_geometry.size;
    const double first = std::clamp(m_geometry.toWidgetX(bars.front().left), 0.0, size.width());
    p.save();
    p.setClipRect(QRectF(0, 0, first, size.height()));
    paintLeaderSpans(p);
    p.setClipRect(QRectF(QPointF(first, 0), size));
    for (const LockHolderBar& bar : bars)
        paintThinBar(p, bar.lane, m_geometry.toWidgetX(bar.left), m_geometry.toWidgetX(bar.right),
                     bar.isStale ? m_theme.lookingNode : m_theme.statusOk,
                     bar.isStale ? fillOf(m_theme.lookingNode, m_theme) : m_theme.okTint, {bar.label, bar.holderName});
    paintThinFolds(p);
    p.restore();
}

void TimeBandPainter::paintThinBar(QPainter& p, int lane, double left, double right, const QColor& color,
                                   const QColor& fill, const QStringList& labels) const {
    if (right < 0 || left > m_geometry.size.width()) return;
    const QRectF row = m_geometry.laneRect(lane);
    const QRectF bar =
        paintBar(p, {left, row.top(), std::max(4.5, right - left), row.height()}, {color, fill, false, 1.3});
    // The segments of the bar between the gaps for idle periods.
    std::vector<QRectF> areas{bar.adjusted(std::max(0.0, -bar.left()), 0, 0, 0)};
    for (const Fold& fold : m_folds) {
        if (fold.left >= bar.right() || fold.right <= areas.front().left()) continue;
        QRectF before = areas.front();
        before.setRight(fold.left);
        areas.front().setLeft(fold.right);
        areas.insert(areas.begin(), before);
    }
    for (QRectF& area : areas)
        area.adjust(scaled(6), 0, -2, 0);
    paintBarLabel(p, labels, areas);
}

void TimeBandPainter::paintThinFolds(QPainter& p) const {
    const double top = m_geometry.laneRect(0).top() - 1;
    for (const Fold& fold : m_folds) {
        p.fillRect(QRectF(QPointF(fold.left, top), QPointF(fold.right, m_geometry.laneRect(1).bottom() + 1)),
                   m_background);
        paintFold(p, fold);
    }
}

/// Paints a leader's bar. `pieces` are the bar's segments between the gaps for idle periods, from right to left.
void TimeBandPainter::paintLeaderSpan(QPainter& p, const LeaderSpan& span, const std::vector<QLineF>& pieces) const {
    const bool isLeaderless = m_index.liveState().isLeaderless();
    const QColor color = isLeaderless ? m_theme.followerNode : span.leader ? m_theme.leaderNode : m_theme.lookingNode;
    const BarStyle style{color, fillOf(color, m_theme), !span.leader && !isLeaderless};
    const QRectF row = m_geometry.barRowRect();
    std::vector<QRectF> areas;
    for (auto piece = pieces.rbegin(); piece != pieces.rend(); ++piece) {
        if (piece->x2() < 0.75 || piece->x1() > m_geometry.size.width() - 0.75) continue;
        const QRectF bar = paintBar(p, {piece->x1(), row.top(), piece->dx(), row.height()}, style);
        if (bar.isNull()) continue;
        areas.push_back(bar.adjusted(std::max(0.0, -bar.left()) + scaled(8), 0, -4, 0));
        if (p.hasClipping()) areas.back() &= p.clipBoundingRect();
    }
    const QString label = m_text.spanLabel(span);
    paintBarLabel(p, {label, span.leader ? tr("node %1").arg(toQString(span.leader)) : label}, areas);
}

void TimeBandPainter::paintFold(QPainter& p, const Fold& fold) const {
    const QRectF bar = m_geometry.barRowRect();
    const QRectF gap(fold.left, bar.top(), fold.right - fold.left, bar.height());
    p.setPen(QPen(m_theme.mutedText, 1.5));
    for (const int x : {8, 14})
        p.drawLine(QPointF(gap.left() + scaled(x), gap.bottom()), QPointF(gap.left() + scaled(x + 6), gap.top()));
    const auto seconds = fold.duration.ms() / 1000;
    p.setPen(m_theme.mutedText);
    p.drawText(gap.adjusted(scaled(24), 0, 0, 0), Qt::AlignCenter,
               seconds < 120 ? tr("%1 s").arg(seconds) : tr("%1 min").arg(seconds / 60));
}

void TimeBandPainter::paintMarks(QPainter& p) const {
    const auto& events = m_band.events();
    const double half = scaled(SymbolSize) / 2.0;
    double limit = m_geometry.toWidgetX(m_band.totalWidth()) - half;  // A label must end before the next symbol.
    double last = std::numeric_limits<double>::max();
    bool newest = true;
    for (auto event = events.rbegin(); event != events.rend(); ++event) {
        if (!event->isMark()) continue;
        const double x = m_geometry.toWidgetX(event->x);
        if (x < half) break;         // A partly visible mark would have a clipped label.
        if (last - x < 1) continue;  // Only the newest of simultaneous marks is painted.
        last = x;
        p.setFont(uiFont(FontSize::Small, newest));
        const QFontMetricsF metrics(p.font());
        const double from =
            x + (event->kind == TimeBandEvent::Kind::Committed ? scaled(DiamondRadius) : half) + scaled(5);
        const bool isBrief = metrics.horizontalAdvance(m_text.markLabel(*event)) > limit - from;
        const QString label = metrics.elidedText(m_text.markLabel(*event, isBrief), Qt::ElideMiddle, limit - from);
        if (x < m_geometry.size.width() + half) {
            paintSymbol(p, *event, x);
            p.setPen(newest ? m_theme.text : m_theme.mutedText);
            if (limit - from > scaled(24))
                p.drawText(QRectF(from, m_geometry.markCenterY() - half, limit - from + 1, 2 * half), Qt::AlignVCenter,
                           label);
        }
        limit = x - half - scaled(4);
        newest = false;
    }
}

void TimeBandPainter::paintSymbol(QPainter& p, const TimeBandEvent& event, double x) const {
    const bool good = event.kind == TimeBandEvent::Kind::Committed || isRecovery(event);
    const QColor color = good                                                ? m_theme.statusOk
                         : event.kind == TimeBandEvent::Kind::OutcomeUnknown ? m_theme.lookingNode
                                                                             : m_theme.statusError;
    const QPointF middle(x, m_geometry.markCenterY());
    p.setPen(QPen(color, 1.5));
    p.drawLine(middle, QPointF(x, m_geometry.barRowRect().top()));
    if (event.kind == TimeBandEvent::Kind::Committed) {
        const double r = scaled(DiamondRadius);
        drawPolygon(p, Qt::NoPen, color,
                    QPolygonF{middle + QPointF(0, -r), middle + QPointF(r, 0), middle + QPointF(0, r),
                              middle + QPointF(-r, 0)});
        return;
    }
    const double r = scaled(SymbolSize) / 2.0;
    p.setBrush(fillOf(color, m_theme));
    p.drawEllipse(middle, r, r);
    const double side = scaled(14);
    paintIcon(p, iconOf(event), QRectF(middle.x() - side / 2, middle.y() - side / 2, side, side), color);
}

/// Paints the playhead. While an earlier time is displayed, also paints a thin line at the current time.
void TimeBandPainter::paintPlayhead(QPainter& p) const {
    const double bottom = m_geometry.barRowRect().bottom() + scaled(7);
    const double liveX = m_geometry.toWidgetX(m_band.totalWidth());
    if (!m_index.isLive()) {
        p.setPen(QPen(m_theme.controlBorder, 1));
        p.drawLine(QPointF(liveX, 4), QPointF(liveX, bottom));
    }
    const double x =
        m_index.isLive()
            ? liveX
            : m_geometry.toWidgetX(m_band.positionOf(m_index.now(), m_geometry.latestTime, m_index.shownState().seq()));
    const double wing = scaled(7);
    p.setPen(QPen(m_theme.accent, 2));
    p.drawLine(QPointF(x, 4), QPointF(x, bottom));
    drawPolygon(p, Qt::NoPen, m_theme.accent,
                QPolygonF{QPointF(x - wing, 4), QPointF(x + wing, 4), QPointF(x, 4 + wing * 1.15)});
}

}  // namespace qs::app
