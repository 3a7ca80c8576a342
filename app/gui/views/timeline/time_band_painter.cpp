#include "app/gui/views/timeline/time_band_painter.h"

#include <QMap>
#include <algorithm>

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/value_mark.h"
#include "app/gui/views/common/fault_icon.h"

namespace qs::views {

namespace {

constexpr int MinBallotWidth = 34;  ///< Fits the number of a ballot.

/// Returns the fill for a shape outlined in `line`: the same hue, with a lightness close to the surface color.
QColor fillOf(const QColor& line, const Theme& theme) {
    return theme.isDark() ? QColor::fromHslF(line.hslHueF(), 0.38F, 0.16F)
                          : QColor::fromHslF(line.hslHueF(), 0.7F, 0.94F);
}

bool isSuccess(const TimeBandEvent& event) {
    using enum TimeBandEvent::Kind;
    return QList{Committed, Recovered, ClientRecovered, Joined, Left}.contains(event.kind);
}

QColor colorOf(const MarkSymbol& symbol, const Theme& theme) {
    const auto problem = std::ranges::find_if_not(symbol.marks, isSuccess);
    if (problem == symbol.marks.end()) return theme.statusOk;
    return problem->kind == TimeBandEvent::Kind::OutcomeUnknown ? theme.statusWarning : theme.statusError;
}

ui::Icon iconOf(const TimeBandEvent& event) {
    using enum TimeBandEvent::Kind;
    static const QMap<TimeBandEvent::Kind, ui::Icon> icons{
        {NoQuorum, ui::Icon::Warning},     {Refused, ui::Icon::Close},        {OutcomeUnknown, ui::Icon::Question},
        {SessionExpired, ui::Icon::Clock}, {Recovered, ui::Icon::Heal},       {Joined, ui::Icon::Servers},
        {Left, ui::Icon::Servers},         {ClientDelayed, ui::Icon::Slow},   {ClientFrozen, ui::Icon::Freeze},
        {ClientCrashed, ui::Icon::Fault},  {ClientRecovered, ui::Icon::Heal},
    };
    if (event.kind == Fault) return views::iconOf(typeOf(event.fault).category);

    // The other kinds interrupt a client's connection.
    return icons.value(event.kind, ui::Icon::Partition);
}

}  // namespace

// --- Bars ---

std::vector<BandBar> TimeBandPainter::bars(const std::vector<LockHolderBar>& holders) const {
    std::vector<BandBar> out;
    for (const LeaderSpan& span : m_band.leaderSpans()) {
        if (span.ballot) {
            out.push_back(ballotBar(span));
        } else if (!m_band.leaderSpans().back().ballot) {
            out.push_back(leaderBar(span));
            if (!holders.empty()) out.back().row = LeaderStripRow;
        }
    }

    const bool hasOneLane = !std::ranges::contains(holders, 1, &LockHolderBar::lane);
    for (const LockHolderBar& hold : holders) {
        ui::BarStyle style{m_theme.statusOk, m_theme.okTint};
        if (hold.isStale) style = {m_theme.statusWarning, m_theme.warningTint};
        const BandRow row = hasOneLane ? LeaderRow : LaneRows[hold.lane];
        out.push_back({hold.from, hold.to, row, style, {hold.label, hold.holderName}});
    }

    placeBars(out, m_axis);
    return out;
}

BandBar TimeBandPainter::leaderBar(const LeaderSpan& span) const {
    QStringList labels{m_text.spanLabel(span)};
    if (!span.otherLeaders.empty()) {
        const QString leaders = nodeListText(span.otherLeaders.unite(NodeSet::of(span.leader)));
        labels << tr("leaders %1").arg(leaders) << leaders;
    } else if (span.leader) {
        labels << tr("node %1").arg(span.leader.value) << toQString(span.leader);
    } else if (!span.endTime.isNever() &&
               (span.startTime > m_index.records().checkpoint().time || m_index.records().firstSeq() == 1)) {
        labels.prepend(tr("%1, %2").arg(labels.first(), toQString(span.endTime - span.startTime)));
    }

    const bool isElecting = !span.leader && m_index.traits().hasLeader;
    QColor color = span.leader ? m_theme.leaderNode : m_theme.followerNode;
    if (isElecting) color = m_theme.lookingNode;
    const ui::BarStyle style{color, fillOf(color, m_theme), isElecting};
    return {span.startTime, std::min(span.endTime, end()), LeaderRow, style, labels};
}

/// A ballot has the color of its proposed value.
BandBar TimeBandPainter::ballotBar(const LeaderSpan& span) const {
    ui::BarStyle style{m_theme.followerNode, m_theme.followerTint};
    if (span.value.index != 0) {
        const int number = m_index.liveState().paxos().indexOf(span.value);
        style = {ui::valueColor(number, m_theme), ui::valueFill(number, m_theme)};
    }

    const QStringList labels{m_text.spanLabel(span), toQString(span.ballot)};
    return {span.startTime, std::min(span.endTime, end()), LaneRows[span.lane], style, labels, MinBallotWidth};
}

// --- Painting ---

void TimeBandPainter::paint(QPainter& p, const std::vector<LockHolderBar>& holders,
                            const std::vector<model::BranchFork>& forks) const {
    p.setRenderHint(QPainter::Antialiasing);
    p.setFont(ui::uiFont(ui::FontSize::Small));
    paintTrack(p);
    paintFaultDurations(p);
    paintTicks(p, paintForks(p, forks));
    for (const BandBar& bar : bars(holders))
        paintBar(p, bar);
    paintWrites(p);
    paintMarks(p);
    paintPlayhead(p);
}

/// The track is empty where the run has not been yet. A label says so if that part is merely not in memory.
void TimeBandPainter::paintTrack(QPainter& p) const {
    ui::drawRoundedRect(p, Qt::NoPen, m_theme.gridLine, LeaderRow.between(m_axis.left, m_axis.right), 3);

    const double start = m_axis.pixelOf(m_index.records().checkpoint().time);
    p.setPen(m_theme.mutedText);
    ui::paintBarLabel(p, {tr("earlier history")}, {LeaderRow.between(m_axis.left + 6, start)});
    if (m_index.hasLaterHistory())
        ui::paintBarLabel(p, {tr("later history")}, {LeaderRow.between(m_axis.pixelOf(end()) + 12, m_axis.right)});
}

void TimeBandPainter::paintFaultDurations(QPainter& p) const {
    const NodeSet members = m_index.liveState().membershipTracker().committed().allMembers();
    for (const model::FaultSpan& fault : m_index.intervals().faults()) {
        if (fault.injectedSeq == 0 || !members.contains(fault.from)) continue;

        const double left = m_axis.pixelOf(fault.beginAt);
        const double right = std::max(m_axis.pixelOf(std::min(fault.endAt, end())), left + ui::scaled(MinBarWidth));
        p.fillRect(MarkRow.between(left, right).toRect(), m_theme.errorTint);
    }
}

/// The label is in the visible part of the bar, on either side of the playhead.
void TimeBandPainter::paintBar(QPainter& p, const BandBar& bar) const {
    const QRectF visible = bar.box & bar.row.between(-4, p.window().width() + 4);
    const QRectF space = ui::paintBar(p, visible, bar.style).adjusted(ui::scaled(6), 0, -3, 0);
    if (bar.row.top == LeaderStripRow.top) return;

    const double playhead = m_axis.pixelOf(m_index.now());
    ui::paintBarLabel(p, bar.labels,
                      {bar.row.between(space.left(), std::min(space.right(), playhead - 4)),
                       bar.row.between(std::max(space.left(), playhead + 4), space.right())});
}

void TimeBandPainter::paintWrites(QPainter& p) const {
    int paintedUpTo = 0;
    for (const TimeBandEvent& write : m_band.writes()) {
        const int left = std::max(paintedUpTo, qRound(m_axis.pixelOf(write.startTime)) - 1);
        paintedUpTo = std::max(left, qRound(m_axis.pixelOf(write.endTime)) + 2);
        if (paintedUpTo > left) p.fillRect(WriteRow.between(left, paintedUpTo), m_theme.statusOk);
    }
}

/// Paints a dashed line for each fork. Forks that are close together share a flag.
std::vector<QRectF> TimeBandPainter::paintForks(QPainter& p, const std::vector<model::BranchFork>& forks) const {
    const double side = ui::scaled(TickRow.height);
    std::vector<QRectF> flags;
    QString letters;
    for (const model::BranchFork& fork : forks) {
        const double x = m_axis.pixelOf(fork.time);
        p.setPen(QPen(m_theme.accent, 1.5, Qt::DashLine));
        p.drawLine(QLineF(x, 2, x, ui::scaled(TickRow.top)));

        if (flags.empty() || x > flags.back().right()) {
            flags.push_back(TickRow.between(x, x));
            letters.clear();
        }
        letters += u' ' + model::BranchState::letterOf(fork.branch);

        QRectF& flag = flags.back();
        flag.setWidth(side + p.fontMetrics().horizontalAdvance(letters) + 6);
        ui::drawRoundedRect(p, Qt::NoPen, m_theme.accent, flag, 3);
        ui::paintIcon(p, ui::Icon::Branch, {flag.left() + 2, flag.top(), side, side}, m_theme.textOnAccent);
        p.setPen(m_theme.textOnAccent);
        ui::drawTextLine(p, flag.adjusted(side + 2, 0, 0, 0), letters, Qt::ElideNone);
    }
    return flags;
}

void TimeBandPainter::paintTicks(QPainter& p, std::vector<QRectF> taken) const {
    p.setPen(m_theme.mutedText);
    for (const TimeAxis::Tick& tick : m_axis.ticks()) {
        const double width = p.fontMetrics().horizontalAdvance(tick.label);
        const double left = std::min(std::max(tick.x - width / 2, 0.0), p.window().width() - width);
        const QRectF box = TickRow.between(left, left + width);
        p.fillRect(qRound(tick.x), qRound(box.top()) - 4, 1, 3, m_theme.mutedText);
        if (std::ranges::any_of(taken, [&box](const QRectF& other) { return other.intersects(box); })) continue;

        ui::drawTextLine(p, box, tick.label, Qt::ElideNone);
        taken.push_back(box);
    }
}

/// Symbols that are side by side share the label after the last one.
void TimeBandPainter::paintMarks(QPainter& p) const {
    const std::vector<MarkSymbol> symbols = placeMarks(m_band, m_axis);
    const double margin = ui::scaled(MarkRow.height) / 2.0 + 3;

    QStringList labels;
    QStringList briefLabels;
    for (std::size_t i = 0; i < symbols.size(); ++i) {
        const MarkSymbol& symbol = symbols[i];
        paintSymbol(p, symbol);

        const auto count = static_cast<int>(symbol.marks.size());
        const QString countLabel = tr("%n event(s)", nullptr, count);
        labels << (count > 1 ? countLabel : m_text.markLabel(symbol.marks.front()));
        briefLabels << (count > 1 ? countLabel : m_text.markLabel(symbol.marks.front(), true));

        const double right = i + 1 < symbols.size() ? symbols[i + 1].x - margin : p.window().width();
        const QRectF space = MarkRow.between(symbol.x + margin, right);
        const bool touchesNext = space.width() <= 0;
        if (touchesNext) continue;

        const QString separator = tr("; ", "between the labels of marks");
        p.setPen(m_theme.text);
        ui::paintBarLabel(p, {labels.join(separator), briefLabels.join(separator), briefLabels.last()}, {space});
        labels.clear();
        briefLabels.clear();
    }
}

/// A stem leads from the symbol to the time of its first mark.
void TimeBandPainter::paintSymbol(QPainter& p, const MarkSymbol& symbol) const {
    const TimeBandEvent& mark = symbol.marks.front();
    const QColor color = colorOf(symbol, m_theme);
    const double r = ui::scaled(MarkRow.height) / 2.0;
    const QRectF box = MarkRow.between(symbol.x - r, symbol.x + r);
    const QPointF middle = box.center();
    const QPen outline(color, 1.5);
    p.setPen(outline);
    p.drawLine(QLineF(symbol.x, box.bottom(), m_axis.pixelOf(mark.startTime), ui::scaled(LeaderRow.top)));

    if (symbol.marks.size() > 1) {
        constexpr std::size_t MaxCount = 99;  // More digits do not fit.
        ui::drawRoundedRect(p, outline, fillOf(color, m_theme), box, 3);
        const QString count =
            symbol.marks.size() > MaxCount ? QStringLiteral("+") : QString::number(symbol.marks.size());
        p.drawText(box, Qt::AlignCenter | Qt::TextDontClip, count);
    } else if (mark.kind == TimeBandEvent::Kind::Committed) {
        const QPolygonF diamond{middle - QPointF(0, r), middle + QPointF(r, 0), middle + QPointF(0, r),
                                middle - QPointF(r, 0)};
        ui::drawPolygon(p, Qt::NoPen, color, diamond);
    } else {
        const double inset = r * 0.3;
        ui::drawEllipse(p, outline, fillOf(color, m_theme), box);
        ui::paintIcon(p, iconOf(mark), box.adjusted(inset, inset, -inset, -inset), color);
    }
}

/// The playhead stays below the labels of the marks, which would otherwise have to move out of its way.
void TimeBandPainter::paintPlayhead(QPainter& p) const {
    const double x = m_axis.pixelOf(m_index.now());
    const QPointF top(x, ui::scaled(LeaderRow.top));
    ui::drawCircle(p, QPen(m_theme.accent, 2), m_theme.accent, top, ui::scaled(3));
    p.drawLine(top, QPointF(x, ui::scaled(TickRow.top) - 2));
}

}  // namespace qs::views
