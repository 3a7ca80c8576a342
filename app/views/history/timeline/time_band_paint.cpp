// The part of TimeBand that paints.
#include <QPainter>
#include <QPainterPath>
#include <algorithm>
#include <cmath>
#include <limits>

#include "app/model/store/text.h"
#include "app/ui/style/type.h"
#include "app/ui/style/value_mark.h"
#include "app/views/history/timeline/time_band.h"

namespace qs::app {

namespace {

constexpr int Symbol = 22;     ///< diameter of the symbol of a fault
constexpr int Diamond = 7;     ///< half the width of the symbol of a decision
constexpr int FoldWidth = 74;  ///< room of a fold with its length

/// The fill of an area whose frame has the colour `line`: the same hue, close to the surface.
QColor fillOf(const QColor& line, const Theme& theme) {
    return theme.isDark() ? QColor::fromHslF(line.hslHueF(), 0.38F, 0.16F)
                          : QColor::fromHslF(line.hslHueF(), 0.7F, 0.94F);
}

bool isMending(const BandStop& stop) {
    return stop.kind == BandStop::Kind::Mended ||
           (stop.kind == BandStop::Kind::Client && stop.clientFault == BandStop::ClientFault::Mended);
}

Icon iconOf(BandStop::ClientFault fault) {
    using enum BandStop::ClientFault;
    return fault == Delayed ? Icon::Slow : fault == Frozen ? Icon::Freeze : fault == Dead ? Icon::Fault : Icon::Split;
}

Icon iconOf(const BandStop& stop) {
    if (stop.kind == BandStop::Kind::Stranded) return Icon::Warning;
    if (stop.kind == BandStop::Kind::Refused || stop.kind == BandStop::Kind::Unknown) return Icon::Close;
    if (isMending(stop)) return Icon::Heal;
    if (stop.kind == BandStop::Kind::Client) return iconOf(stop.clientFault);
    if (stop.kind == BandStop::Kind::Expired) return Icon::Clock;
    switch (stop.fault) {
        case FaultKind::Cut:
            return Icon::Split;
        case FaultKind::Dead:
            return Icon::Fault;
        case FaultKind::Frozen:
            return Icon::Freeze;
        case FaultKind::Disk:
            return Icon::Disk;
        case FaultKind::Clock:
            return Icon::Clock;
        case FaultKind::Hold:
        case FaultKind::Delay:
        case FaultKind::Clog:
        case FaultKind::Slow:
            break;
    }
    return Icon::Slow;
}

}  // namespace

void TimeBand::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    const Theme theme = themeOf(palette());
    p.setFont(typeFont(Type::Small));
    if (m_band.reigns().back().ballot) {
        paintBallots(p, theme);
    } else if (const std::vector<HolderBar> bars = holders(); !bars.empty()) {
        paintHolders(p, theme, bars);
    } else {
        paintReigns(p, theme);
    }
    paintMarks(p, theme);
    paintCursor(p, theme);
    if (!m_showsFocus) return;
    p.setPen(QPen(theme.accent, 2));
    p.setBrush(Qt::NoBrush);
    p.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 6, 6);
}

std::vector<TimeBand::Fold> TimeBand::folds() const {
    const auto& stops = m_band.stops();
    std::vector<Fold> out;
    for (std::size_t i = stops.size() - 1; i-- > 0;) {
        const double next = toView(stops[i + 1].x);
        if (next < 0) break;
        const VirtualTime quiet = m_band.quietAfter(i);
        // A fold at the held moment would come and go under the cursor.
        if (quiet < BandIndex::Quiet || stops[i + 1].kind == BandStop::Kind::Held) continue;
        const double right = next - scaled(14);
        out.push_back({right - scaled(FoldWidth), right, quiet});
    }
    return out;
}

void TimeBand::paintReigns(QPainter& p, const Theme& theme) const {
    const auto& reigns = m_band.reigns();
    const std::vector<Fold> gaps = folds();
    for (const Fold& each : gaps)
        paintFold(p, theme, each);
    auto gap = gaps.begin();
    double right = toView(m_band.length());
    for (auto it = reigns.rbegin(); it != reigns.rend() && right > 0; ++it) {
        const double left = toView(m_band.stops()[it->stop].x);
        std::vector<QLineF> pieces;  // from right to left
        for (; gap != gaps.end() && gap->left > left; ++gap) {
            pieces.emplace_back(gap->right, 0, right, 0);
            right = gap->left;
        }
        pieces.emplace_back(left, 0, right, 0);
        paintReign(p, theme, *it, pieces);
        right = left;
    }
}

void TimeBand::paintBallots(QPainter& p, const Theme& theme) const {
    for (const Reign& reign : m_band.reigns())
        if (reign.ballot) paintBallot(p, theme, reign);
    paintThinFolds(p, theme);
}

void TimeBand::paintThinFolds(QPainter& p, const Theme& theme) const {
    const double line = rows().thin(1).bottom() - rows().thin(0).top();
    for (const Fold& fold : folds()) {
        p.fillRect(QRectF(fold.left, rows().thin(0).top() - 1, fold.right - fold.left, line + 2),
                   palette().color(backgroundRole()));
        paintFold(p, theme, fold);
    }
}

/// Paints the bar in the colour of the value that is proposed.
void TimeBand::paintBallot(QPainter& p, const Theme& theme, const Reign& reign) const {
    const double left = toView(m_band.stops()[reign.stop].x);
    const QRectF line = rows().thin(reign.lane);
    const int number = m_index.live().paxos().numberOf(reign.value);
    const bool isOpen = reign.value.index == 0;
    paintThin(p, {left, line.top(), endOf(reign) - left, line.height()},
              isOpen ? theme.following : valueColour(number, theme),
              isOpen ? theme.followingSoft : valueFill(number, theme), {reignWords(reign), spelt(reign.ballot)});
}

/// Paints who held the lock, and who led before the first one did.
void TimeBand::paintHolders(QPainter& p, const Theme& theme, const std::vector<HolderBar>& bars) const {
    const double first = std::clamp<double>(toView(bars.front().left), 0, width());
    p.save();
    p.setClipRect(QRectF(0, 0, first, height()));
    paintReigns(p, theme);
    p.setClipRect(QRectF(first, 0, width(), height()));
    for (const HolderBar& bar : bars) {
        const double left = toView(bar.left);
        const QRectF line = rows().thin(bar.lane);
        paintThin(p, {left, line.top(), toView(bar.right) - left, line.height()},
                  bar.isWrong ? theme.looking : theme.good, bar.isWrong ? fillOf(theme.looking, theme) : theme.goodSoft,
                  {bar.words, bar.who});
    }
    paintThinFolds(p, theme);
    p.restore();
}

void TimeBand::paintThin(QPainter& p, const QRectF& bar, const QColor& line, const QColor& fill,
                         const QStringList& texts) const {
    if (bar.right() < 0 || bar.left() > width()) return;
    const QRectF box(bar.left() + 0.75, bar.top(), std::max(3.0, bar.width() - 1.5), bar.height());
    p.setPen(QPen(line, 1.3));
    p.setBrush(fill);
    p.drawRoundedRect(box, 3, 3);
    std::vector<QRectF> rooms{box.adjusted(std::max(0.0, -box.left()), 0, 0, 0)};  // between the folds, from the right
    for (const Fold& fold : folds()) {
        if (fold.left >= box.right() || fold.right <= rooms.back().left()) continue;
        rooms.push_back(rooms.back());
        rooms[rooms.size() - 2].setLeft(fold.right);
        rooms.back().setRight(fold.left);
    }
    for (const QString& words : texts) {
        const double least = p.fontMetrics().horizontalAdvance(words) + scaled(6) + 2;
        const auto room =
            std::find_if(rooms.rbegin(), rooms.rend(), [least](const QRectF& each) { return each.width() >= least; });
        if (room == rooms.rend()) continue;
        return p.drawText(room->adjusted(scaled(6), 0, 0, 0), Qt::AlignVCenter | Qt::TextDontClip, words);
    }
}

/// The words stand in the first piece of the bar that has room for them; if none has, in brief.
void TimeBand::paintReign(QPainter& p, const Theme& theme, const Reign& reign,
                          const std::vector<QLineF>& pieces) const {
    const bool isLeaderless = m_index.live().isLeaderless();
    const QColor line = isLeaderless ? theme.following : reign.leader ? theme.leading : theme.looking;
    QPen frame(line, 1.5);
    if (!reign.leader && !isLeaderless) frame.setDashPattern({3, 2});
    const QRectF bar = rows().bar;
    std::vector<QRectF> rooms;
    for (auto piece = pieces.rbegin(); piece != pieces.rend(); ++piece) {
        const QRectF box(piece->x1() + 0.75, bar.top(), piece->dx() - 1.5, bar.height());
        if (box.right() < 0 || box.left() > width() || box.width() < 1) continue;
        p.setPen(frame);
        p.setBrush(fillOf(line, theme));
        p.drawRoundedRect(box, 3, 3);
        rooms.push_back(box.adjusted(std::max(0.0, -box.left()) + scaled(8), 0, -4, 0));
        if (p.hasClipping()) rooms.back() &= p.clipBoundingRect();
    }
    const QString whole = reignWords(reign);
    for (const QString& words : {whole, reign.leader ? tr("node %1").arg(spelt(reign.leader)) : whole}) {
        const double least = p.fontMetrics().horizontalAdvance(words);
        const auto room = std::ranges::find_if(rooms, [least](const QRectF& each) { return each.width() >= least; });
        if (room == rooms.end()) continue;
        p.setPen(line);
        return p.drawText(*room, Qt::AlignVCenter | Qt::TextDontClip, words);
    }
}

void TimeBand::paintFold(QPainter& p, const Theme& theme, const Fold& fold) const {
    const QRectF bar = rows().bar;
    const QRectF gap(fold.left, bar.top(), fold.right - fold.left, bar.height());
    p.setPen(QPen(theme.muted, 1.5));
    for (const int x : {8, 14})
        p.drawLine(QPointF(gap.left() + scaled(x), gap.bottom()), QPointF(gap.left() + scaled(x + 6), gap.top()));
    const auto seconds = fold.quiet.ms() / 1000;
    p.setPen(theme.muted);
    p.drawText(gap.adjusted(scaled(24), 0, 0, 0), Qt::AlignCenter,
               seconds < 120 ? tr("%1 s").arg(seconds) : tr("%1 min").arg(seconds / 60));
}

void TimeBand::paintMarks(QPainter& p, const Theme& theme) const {
    const auto& stops = m_band.stops();
    const Rows at = rows();
    const double half = scaled(Symbol) / 2.0;
    double room = toView(m_band.length()) - half;  // the words of a mark end before the next symbol
    double last = std::numeric_limits<double>::max();
    bool newest = true;
    for (auto stop = stops.rbegin(); stop != stops.rend(); ++stop) {
        if (!stop->isMark()) continue;
        const double x = toView(stop->x);
        if (x < half) break;         // a mark that is partly outside would have cut words
        if (last - x < 1) continue;  // of marks of one moment, the newest stands for all
        last = x;
        p.setFont(typeFont(Type::Small, newest));
        const QFontMetricsF metrics(p.font());
        const double from = x + (stop->kind == BandStop::Kind::Decided ? scaled(Diamond) : half) + scaled(5);
        const bool isBrief = metrics.horizontalAdvance(wordsOf(*stop)) > room - from;
        const QString words = metrics.elidedText(wordsOf(*stop, isBrief), Qt::ElideMiddle, room - from);
        if (x < width() + half) {
            paintSymbol(p, theme, *stop, x);
            p.setPen(newest ? theme.text : theme.muted);
            if (room - from > scaled(24))
                p.drawText(QRectF(from, at.marks - half, room - from + 1, 2 * half), Qt::AlignVCenter, words);
        }
        room = x - half - scaled(4);
        newest = false;
    }
}

void TimeBand::paintSymbol(QPainter& p, const Theme& theme, const BandStop& stop, double x) const {
    const Rows at = rows();
    const bool good = stop.kind == BandStop::Kind::Decided || isMending(stop);
    const QColor colour = good ? theme.good : stop.kind == BandStop::Kind::Unknown ? theme.looking : theme.bad;
    const QPointF middle(x, at.marks);
    p.setPen(QPen(colour, 1.5));
    p.drawLine(middle, QPointF(x, at.bar.top()));
    if (stop.kind == BandStop::Kind::Decided) {
        const double r = scaled(Diamond);
        p.setPen(Qt::NoPen);
        p.setBrush(colour);
        p.drawPolygon(QPolygonF{middle + QPointF(0, -r), middle + QPointF(r, 0), middle + QPointF(0, r),
                                middle + QPointF(-r, 0)});
        return;
    }
    const double r = scaled(Symbol) / 2.0;
    p.setBrush(fillOf(colour, theme));
    p.drawEllipse(middle, r, r);
    const double side = scaled(14);
    paintIcon(p, iconOf(stop), QRectF(middle.x() - side / 2, middle.y() - side / 2, side, side), colour);
}

/// The moment shown. In the past, a thin line stands at the present, too.
void TimeBand::paintCursor(QPainter& p, const Theme& theme) const {
    const double bottom = rows().bar.bottom() + scaled(7);
    const double present = toView(m_band.length());
    if (!m_index.isLive()) {
        p.setPen(QPen(theme.edge, 1));
        p.drawLine(QPointF(present, 4), QPointF(present, bottom));
    }
    const double x = m_index.isLive() ? present : toView(m_band.placeOf(m_index.now(), end(), m_index.shown().seq()));
    const double wing = scaled(7);
    p.setPen(QPen(theme.accent, 2));
    p.drawLine(QPointF(x, 4), QPointF(x, bottom));
    p.setPen(Qt::NoPen);
    p.setBrush(theme.accent);
    p.drawPolygon(QPolygonF{QPointF(x - wing, 4), QPointF(x + wing, 4), QPointF(x, 4 + wing * 1.15)});
}

}  // namespace qs::app
