#include "app/gui/views/timeline/time_band_painter.h"

#include <algorithm>
#include <limits>

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/value_mark.h"
#include "app/gui/views/common/fault_icon.h"
#include "app/gui/views/timeline/time_axis.h"

namespace qs::views {

namespace {

constexpr int SymbolSize = 16;    ///< Diameter of a fault symbol.
constexpr int DiamondRadius = 7;  ///< Half the width of the symbol of a chosen value.
constexpr double MinLaneBarWidth = 4.5;
constexpr int PlayheadWing = 7;  ///< Half the width of the playhead's triangle.

double playheadX(const model::TraceIndex& index, const TimeBandGeometry& geometry) {
    if (index.isLive()) return geometry.toWidgetX(geometry.band.totalWidth());
    return geometry.pixelOf(index.now(), index.shownState().seq());
}

/// Returns the parts of `space` that are at least `distance` to the left and to the right of `x`.
std::vector<QRectF> partsBeside(const QRectF& space, double x, double distance) {
    QRectF left = space;
    left.setRight(std::min(space.right(), x - distance));
    QRectF right = space;
    right.setLeft(std::max(space.left(), x + distance));
    return {left, right};
}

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

ui::Icon iconOf(TimeBandEvent::ClientFault fault) {
    using enum TimeBandEvent::ClientFault;
    if (fault == Delayed) return ui::Icon::Slow;
    if (fault == Frozen) return ui::Icon::Freeze;
    if (fault == Dead) return ui::Icon::Fault;
    return ui::Icon::Partition;
}

ui::Icon iconOf(const TimeBandEvent& event) {
    if (event.kind == TimeBandEvent::Kind::NoQuorum) return ui::Icon::Warning;
    if (event.kind == TimeBandEvent::Kind::Refused) return ui::Icon::Close;
    if (event.kind == TimeBandEvent::Kind::OutcomeUnknown) return ui::Icon::Question;
    if (isMembershipChange(event)) return ui::Icon::Servers;
    if (isRecovery(event)) return ui::Icon::Heal;
    if (event.kind == TimeBandEvent::Kind::Client) return iconOf(event.clientFault);
    if (event.kind == TimeBandEvent::Kind::SessionExpired) return ui::Icon::Clock;
    return views::iconOf(typeOf(event.fault).category);
}

}  // namespace

TimeBandPainter::TimeBandPainter(const model::TraceIndex& index, const TimeBandGeometry& geometry,
                                 const TimeBandLabels& text, const Theme& theme)
    : m_index(index), m_band(geometry.band), m_geometry(geometry), m_text(text), m_theme(theme) {}

void TimeBandPainter::paint(QPainter& p, const std::vector<LockHolderBar>& holders,
                            const std::vector<model::BranchFork>& forks) const {
    p.setRenderHint(QPainter::Antialiasing);
    p.setFont(ui::uiFont(ui::FontSize::Small));
    paintFaultDurations(p);
    if (m_band.leaderSpans().back().ballot) {
        paintBallots(p);
    } else if (!holders.empty()) {
        paintHolders(p, holders);
    } else {
        paintLeaderSpans(p, m_geometry.toWidgetX(m_band.totalWidth()));
    }
    std::map<VirtualTime, QStringList> letters;
    for (const model::BranchFork& fork : forks)
        letters[fork.time] << model::BranchState::letterOf(fork.branch);
    std::vector<QRectF> flags;
    flags.reserve(letters.size());
    for (const auto& [time, branches] : letters)
        flags.push_back(paintFork(p, time, branches.join(u' ')));
    paintAxis(p, flags);
    paintWrites(p);
    paintMarks(p);
    paintPlayhead(p);
}

/// Paints a dashed line with a flag, which stays below the labels of the bars.
QRectF TimeBandPainter::paintFork(QPainter& p, VirtualTime time, const QString& letters) const {
    const double x = m_geometry.pixelOf(time);
    const QFont font = ui::uiFont(ui::FontSize::Small, true);
    const double side = ui::scaled(12);
    const QRectF label(x, m_geometry.size.height() - side, side + QFontMetricsF(font).horizontalAdvance(letters) + 8,
                       side);
    p.save();
    p.setPen(QPen(m_theme.accent, 1.5, Qt::DashLine));
    p.drawLine(QPointF(x, 2), QPointF(x, m_geometry.size.height()));
    ui::drawRoundedRect(p, Qt::NoPen, m_theme.accent, label, 3);
    ui::paintIcon(p, ui::Icon::Branch, {label.left() + 2, label.top(), side, side}, m_theme.textOnAccent);
    ui::drawText(p, font, m_theme.textOnAccent, label.adjusted(side, 0, 0, 0), Qt::AlignCenter | Qt::TextDontClip,
                 letters);
    p.restore();
    return label;
}

/// The line of the axis is a zigzag where time is compressed.
void TimeBandPainter::paintAxis(QPainter& p, const std::vector<QRectF>& flags) const {
    const TimeAxis axis = timeAxisOf(m_geometry);
    const double y = m_geometry.axisY();
    const double tooth = ui::scaled(4);

    QPolygonF line{QPointF(0, y)};
    for (const TimeAxis::CompressedSpan& span : axis.compressedSpans) {
        line << QPointF(span.left, y);
        const auto corners = static_cast<int>((span.right - span.left) / tooth);
        for (int i = 1; i < corners; ++i)
            line << QPointF(span.left + i * tooth, i % 2 == 0 ? y : y - 3);
        line << QPointF(span.right, y);
    }
    line << QPointF(std::min<double>(m_geometry.toWidgetX(m_band.totalWidth()), m_geometry.size.width()), y);
    p.setPen(m_theme.mutedText);
    p.drawPolyline(line);

    for (const TimeAxis::Tick& tick : axis.ticks) {
        if (std::ranges::any_of(flags, [&tick](const QRectF& flag) { return flag.intersects(tick.box); })) continue;
        p.fillRect(QRectF(tick.box.left(), y, 1, ui::scaled(6)).toRect(), m_theme.mutedText);
        ui::drawTextLine(p, tick.box.adjusted(ui::scaled(4), 0, 0, 0), tick.label, Qt::ElideNone);
    }
}

/// Paints the bars of the leaders. From `stripLeft` on, they continue as a strip below the lock holders.
void TimeBandPainter::paintLeaderSpans(QPainter& p, double stripLeft) const {
    const bool isLeaderless = m_index.liveState().isLeaderless();
    const QRectF row = m_geometry.barRowRect();
    const auto& spans = m_band.leaderSpans();
    double right = m_geometry.toWidgetX(m_band.totalWidth());
    for (auto span = spans.rbegin(); span != spans.rend() && right > 0; ++span) {
        const double left = std::min(right, m_geometry.toWidgetX(m_band.events()[span->startEventIndex].x));
        QColor color = span->leader ? m_theme.leaderNode : m_theme.lookingNode;
        if (isLeaderless) color = m_theme.followerNode;
        QStringList labels{m_text.spanLabel(*span)};
        // The scale is not linear, so the width of an election does not show its duration.
        if (!span->leader && span != spans.rbegin()) {
            const VirtualTime length = m_band.events()[std::prev(span)->startEventIndex].startTime -
                                       m_band.events()[span->startEventIndex].startTime;
            labels = {tr("%1, %2").arg(labels.first(), toQString(length)), labels.first()};
        }
        if (!span->otherLeaders.empty()) {
            const QString leaders = nodeListText(span->otherLeaders.unite(NodeSet::of(span->leader)));
            labels << tr("leaders %1").arg(leaders) << leaders;
        } else if (span->leader) {
            labels << tr("node %1").arg(span->leader.value) << toQString(span->leader);
        }

        const double split = std::clamp(stripLeft, left, right);
        if (split < right) p.fillRect(QRectF(split, row.bottom() - ui::scaled(2), right - split, ui::scaled(3)), color);
        paintLabeledBar(p, {left, row.top(), split - left, row.height()},
                        {color, fillOf(color, m_theme), !span->leader && !isLeaderless, 1.2}, labels);
        right = left;
    }
}

void TimeBandPainter::paintFaultDurations(QPainter& p) const {
    const double half = ui::scaled(SymbolSize) / 2.0 - 1;
    const NodeSet members = m_index.liveState().membershipTracker().committed().allMembers();
    for (const model::FaultSpan& fault : m_index.intervals().faults()) {
        if (fault.injectedSeq == 0 || !members.contains(fault.from)) continue;
        const double left = m_geometry.pixelOf(fault.beginAt, fault.injectedSeq);
        const double right = fault.endAt > m_geometry.latestTime ? m_geometry.toWidgetX(m_band.totalWidth())
                                                                 : m_geometry.pixelOf(fault.endAt, fault.endSeq);
        p.fillRect(QRectF(left, m_geometry.markCenterY() - half, right - left, 2 * half).toRect(), m_theme.errorTint);
    }
}

void TimeBandPainter::paintWrites(QPainter& p) const {
    const int top = qRound(m_geometry.barRowRect().bottom()) - 2;
    int paintedUpTo = 0;
    for (const TimeBandEvent& write : m_band.writes()) {
        const int left = std::max(paintedUpTo, qRound(m_geometry.pixelOf(write.startTime, write.firstSeq)) - 1);
        paintedUpTo = std::max(left, qRound(m_geometry.pixelOf(write.endTime, write.lastSeq)) + 2);
        if (paintedUpTo > left) p.fillRect(left, top, paintedUpTo - left, ui::scaled(8), m_theme.statusOk);
    }
}

/// Paints a bar for each Paxos ballot in the color of its proposed value.
void TimeBandPainter::paintBallots(QPainter& p) const {
    for (const LeaderSpan& span : m_band.leaderSpans()) {
        if (!span.ballot) continue;
        const int number = m_index.liveState().paxos().indexOf(span.value);
        const bool isOpen = span.value.index == 0;
        paintThinBar(p, span.lane, m_geometry.toWidgetX(m_band.events()[span.startEventIndex].x),
                     m_geometry.rightEdgeOf(span), isOpen ? m_theme.followerNode : ui::valueColor(number, m_theme),
                     isOpen ? m_theme.followerTint : ui::valueFill(number, m_theme),
                     {m_text.spanLabel(span), toQString(span.ballot)});
    }
}

void TimeBandPainter::paintHolders(QPainter& p, const std::vector<LockHolderBar>& bars) const {
    paintLeaderSpans(p, m_geometry.toWidgetX(bars.front().left));

    const bool hasOneLane = std::ranges::count(bars, 1, &LockHolderBar::lane) == 0;
    for (const LockHolderBar& bar : bars) {
        QRectF box = m_geometry.laneRect(bar.lane);
        box.setLeft(m_geometry.toWidgetX(bar.left));
        box.setWidth(std::max(MinLaneBarWidth, m_geometry.toWidgetX(bar.right) - box.left()));
        if (hasOneLane) box.setHeight(m_geometry.barRowRect().height());

        const QColor color = bar.isStale ? m_theme.statusWarning : m_theme.statusOk;
        const QColor fill = bar.isStale ? m_theme.warningTint : m_theme.okTint;
        paintLabeledBar(p, box, {color, fill, false, 1.2}, {bar.label, bar.holderName});
    }
}

void TimeBandPainter::paintLabeledBar(QPainter& p, QRectF span, const ui::BarStyle& style,
                                      const QStringList& labels) const {
    span &= QRectF({}, m_geometry.size).adjusted(-4, 0, 4, 0);
    const QRectF space = ui::paintBar(p, span, style).adjusted(ui::scaled(7), 0, -4, 0);
    ui::paintBarLabel(p, labels, partsBeside(space, playheadX(m_index, m_geometry), 4));
}

void TimeBandPainter::paintThinBar(QPainter& p, int lane, double left, double right, const QColor& color,
                                   const QColor& fill, const QStringList& labels) const {
    const QRectF row = m_geometry.laneRect(lane);
    paintLabeledBar(p, {left, row.top(), std::max(MinLaneBarWidth, right - left), row.height()},
                    {color, fill, false, 1.2}, labels);
}

void TimeBandPainter::paintMarks(QPainter& p) const {
    const auto& events = m_band.events();
    const double half = ui::scaled(SymbolSize) / 2.0;
    // A label must end before the next symbol.
    double next = std::min<double>(m_geometry.toWidgetX(m_band.totalWidth()), m_geometry.size.width()) + half;
    for (auto event = events.rbegin(); event != events.rend(); ++event) {
        const double x = m_geometry.toWidgetX(event->x);
        if (!event->isMark() || x < 0 || x > next - 2) continue;
        paintSymbol(p, *event, x);
        const QRectF space(x + half + 4, m_geometry.markCenterY() - half, next - x - 2 * half - 6, 2 * half);
        p.setPen(m_theme.text);
        if (space.isValid())
            ui::paintBarLabel(p, {m_text.markLabel(*event), m_text.markLabel(*event, true)},
                              partsBeside(space, playheadX(m_index, m_geometry), ui::scaled(PlayheadWing)));
        next = x;
    }
}

void TimeBandPainter::paintSymbol(QPainter& p, const TimeBandEvent& event, double x) const {
    const bool good = event.kind == TimeBandEvent::Kind::Committed || isRecovery(event);
    const bool isUnknown = event.kind == TimeBandEvent::Kind::OutcomeUnknown;
    const QColor& problemColor = isUnknown ? m_theme.statusWarning : m_theme.statusError;
    const QColor color = good ? m_theme.statusOk : problemColor;
    const QPointF middle(x, m_geometry.markCenterY());
    p.setPen(QPen(color, 1.5));
    p.drawLine(middle, QPointF(x, m_geometry.barRowRect().top()));
    if (event.kind == TimeBandEvent::Kind::Committed) {
        const double r = ui::scaled(DiamondRadius);
        ui::drawPolygon(p, Qt::NoPen, color,
                        QPolygonF{middle + QPointF(0, -r), middle + QPointF(r, 0), middle + QPointF(0, r),
                                  middle + QPointF(-r, 0)});
        return;
    }
    const double r = ui::scaled(SymbolSize) / 2.0;
    p.setBrush(fillOf(color, m_theme));
    p.drawEllipse(middle, r, r);
    const double side = ui::scaled(11);
    ui::paintIcon(p, iconOf(event), QRectF(middle.x() - side / 2, middle.y() - side / 2, side, side), color);
}

/// Paints the playhead. While an earlier time is displayed, also paints a thin line at the current time.
void TimeBandPainter::paintPlayhead(QPainter& p) const {
    const double bottom = m_geometry.axisY();
    const double liveX = m_geometry.toWidgetX(m_band.totalWidth());
    if (!m_index.isLive()) {
        p.setPen(QPen(m_theme.controlBorder, 1));
        p.drawLine(QPointF(liveX, 4), QPointF(liveX, bottom));
    }
    const double x = playheadX(m_index, m_geometry);
    const double wing = ui::scaled(PlayheadWing);
    p.setPen(QPen(m_theme.accent, 2));
    p.drawLine(QPointF(x, 4), QPointF(x, bottom));
    ui::drawPolygon(p, Qt::NoPen, m_theme.accent,
                    QPolygonF{QPointF(x - wing, 4), QPointF(x + wing, 4), QPointF(x, 4 + wing * 1.15)});
}

}  // namespace qs::views
