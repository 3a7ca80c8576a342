// Painting, tooltips and the context menu of TimelineView.
#include <QContextMenuEvent>
#include <QHelpEvent>
#include <QMenu>
#include <QScrollBar>
#include <QToolTip>
#include <array>
#include <cmath>
#include <map>

#include "app/model/store/text.h"
#include "app/model/text/record_text.h"
#include "app/ui/style/fonts.h"
#include "app/views/common/message_style.h"
#include "app/views/history/timeline/timeline_view.h"

namespace qs::app {

namespace {

constexpr double TickPixels = 90;
constexpr int MaxLabels = 200;
constexpr int MaxCauseChainLength = 64;

/// Rounds `minStep` up to 1, 2 or 5 times a power of ten.
double niceStep(double minStep) {
    const double power = std::pow(10.0, std::floor(std::log10(minStep)));
    for (const double factor : {1.0, 2.0, 5.0}) {
        if (power * factor >= minStep) return power * factor;
    }
    return power * 10;
}

QString timeLabel(double us, double stepUs) {
    const int decimals = stepUs >= 1e6 ? 0 : std::min(6, static_cast<int>(std::ceil(6 - std::log10(stepUs))));
    return QStringLiteral("%1 s").arg(us / 1e6, 0, 'f', decimals);
}

QString spanText(VirtualTime span) {
    return span.us >= 0 ? QStringLiteral("+%1 ms").arg(static_cast<double>(span.us) / 1000)
                        : QStringLiteral("%1 ms").arg(static_cast<double>(span.us) / 1000);
}

}  // namespace

void TimelineView::paintEvent(QPaintEvent*) {
    QPainter p(viewport());
    p.fillRect(viewport()->rect(), m_theme.surface);
    const int scrolled = verticalScrollBar()->value();
    p.setClipRect(QRectF(m_headerWidth, 0, viewport()->width() - m_headerWidth, viewport()->height()));
    p.setPen(QPen(m_theme.gridLine, 1));
    for (const double y : m_layout.laneCenters)
        p.drawLine(QPointF(m_headerWidth, y - scrolled), QPointF(viewport()->width(), y - scrolled));
    const double right = m_axis.scrollPosition() + m_axis.width();
    for (int i = static_cast<int>(m_axis.scrollPosition() / StripWidth); static_cast<double>(i) * StripWidth < right;
         ++i)
        p.drawPixmap(QPointF(toView(static_cast<double>(i) * StripWidth), -scrolled), strip(i));
    p.save();
    p.setRenderHint(QPainter::Antialiasing);
    p.translate(toView(0), -scrolled);
    painter().paintActiveFaultsAndMessages(p, m_axis.scrollPosition(), right);
    paintSelection(p);
    p.restore();
    paintLabels(p);
    paintRuler(p);
    paintCursor(p);
    p.setClipping(false);
    paintHeader(p);
}

void TimelineView::paintRuler(QPainter& p) const {
    p.fillRect(QRectF(m_headerWidth, 0, m_axis.width(), LaneLayout::RulerHeight), m_theme.background);
    p.setFont(font());
    const double step = niceStep(TickPixels / m_axis.scale());
    const double right = m_axis.scrollPosition() + m_axis.width();
    const bool byTime = m_axis.mode() == AxisMode::Time;
    for (double unit = std::floor(m_axis.scrollPosition() / m_axis.scale() / step) * step;
         unit * m_axis.scale() < right; unit += step) {
        const double pixel = unit * m_axis.scale();
        if (pixel > m_axis.totalWidth()) break;
        const double x = toView(pixel);
        p.setPen(m_theme.border);
        p.drawLine(QPointF(x, LaneLayout::RulerHeight - 5), QPointF(x, LaneLayout::RulerHeight));
        p.setPen(m_theme.mutedText);
        const QString text =
            byTime ? timeLabel(unit, step)
                   : tr("#%1 at %2").arg(unit, 0, 'f', 0).arg(QString::fromStdString(toString(m_axis.timeAt(pixel))));
        p.drawText(QPointF(x + 3, LaneLayout::RulerHeight - 7), text);
    }
    p.setPen(m_theme.border);
    p.drawLine(QPointF(m_headerWidth, LaneLayout::RulerHeight), QPointF(viewport()->width(), LaneLayout::RulerHeight));
}

QString TimelineView::laneName(std::size_t at) const {
    const TimelineLane& lane = m_timeline.lanes()[at];
    switch (lane.kind) {
        case TimelineLane::Kind::Ensemble:
            return tr("Commands");
        case TimelineLane::Kind::Node:
            return tr("node %1").arg(lane.node.value);
        case TimelineLane::Kind::Client: {
            if (!lane.session) return tr("others");
            const QString name = m_clients ? clientName(lane.session, m_clients->requests) : QString();
            return name.isEmpty() ? tr("client %1").arg(at - m_index.nodes().size()) : name;
        }
    }
    return {};
}

void TimelineView::paintHeader(QPainter& p) const {
    p.fillRect(QRectF(0, 0, m_headerWidth, viewport()->height()), m_theme.background);
    p.setPen(m_theme.border);
    p.drawLine(QPointF(m_headerWidth, 0), QPointF(m_headerWidth, viewport()->height()));
    p.setClipRect(QRectF(0, LaneLayout::RulerHeight, m_headerWidth, viewport()->height()));
    for (std::size_t i = 0; i < m_timeline.lanes().size(); ++i) {
        const TimelineLane& lane = m_timeline.lanes()[i];
        const QRectF box(10, m_layout.laneCenters[i] - verticalScrollBar()->value() - m_layout.laneSpacing / 2,
                         m_headerWidth - 14, m_layout.laneSpacing);
        const bool selected = lane.kind == TimelineLane::Kind::Node && lane.node == m_state.selectedNode();
        p.setPen(lane.kind == TimelineLane::Kind::Node ? m_theme.text : m_theme.mutedText);
        QFont name = font();
        name.setBold(selected);
        p.setFont(name);
        p.drawText(box, Qt::AlignVCenter | Qt::AlignLeft,
                   p.fontMetrics().elidedText(laneName(i), Qt::ElideMiddle, static_cast<int>(box.width())));
    }
    p.setClipping(false);
}

/// Labels each state span that is wide enough for its text.
void TimelineView::paintLabels(QPainter& p) const {
    const QFont small = scaledFont(font(), 0.85);
    const QFontMetricsF metrics(small);
    p.setFont(small);
    const auto labelOf = [](const StateSpan& s) {
        return s.isFrozen ? tr("frozen")
                          : tr("%1 · epoch %2").arg(fromLatin1(trace::toString(s.role))).arg(s.epoch.value);
    };
    // Measuring text is slow, and most spans are too narrow for a label. Skip them using a cached lower bound on the
    // label width.
    std::map<std::pair<trace::Role, bool>, double> minWidths;
    const auto minWidth = [&](const StateSpan& s) {
        const auto [it, fresh] = minWidths.try_emplace({s.role, s.isFrozen});
        if (fresh) {
            StateSpan shortest = s;
            shortest.epoch = Epoch{1};
            it->second = metrics.horizontalAdvance(labelOf(shortest));
        }
        return it->second;
    };
    const double left = m_axis.scrollPosition();
    const double right = left + m_axis.width();
    int drawn = 0;
    for (const TimelineLane& lane : m_timeline.lanes()) {
        if (lane.kind != TimelineLane::Kind::Node) continue;
        const auto& all = m_timeline.stateSpans(lane.node);
        const auto pixel = [&](const StateSpan& s) { return m_axis.pixelOf(s.startTime, s.seq); };
        auto it = std::partition_point(all.begin(), all.end(), [&](const StateSpan& s) { return pixel(s) <= left; });
        if (it != all.begin()) --it;
        for (; it != all.end() && pixel(*it) < right && drawn < MaxLabels; ++it) {
            if (!it->isAlive) continue;
            const double from = std::max(left, pixel(*it)) + 3;
            const double to = std::next(it) == all.end() ? std::min(right, m_axis.totalWidth()) : pixel(*std::next(it));
            if (minWidth(*it) > to - from - 3) continue;
            const QString text = labelOf(*it);
            const double width = metrics.horizontalAdvance(text);
            if (width > to - from - 3) continue;
            const double y = m_layout.laneCenters[m_timeline.laneOf(lane.node)] - verticalScrollBar()->value();
            QColor chip = m_theme.surface;
            chip.setAlpha(215);
            const QRectF box(toView(from) - 2, y - LaneLayout::StripHalfHeight - 2 - metrics.height(), width + 4,
                             metrics.height());
            p.fillRect(box, chip);
            p.setPen(it->isFrozen ? m_theme.frozenNode : colorOf(it->role, m_theme));
            p.drawText(box, Qt::AlignCenter, text);
            ++drawn;
        }
    }
}

/// Draws lines from the selected record to its effects, and back along the chain of its causes.
void TimelineView::paintSelection(QPainter& p) const {
    const RecordStore& records = m_index.records();
    quint64 seq = m_state.selectedRecord();
    if (!records.contains(seq)) return;
    const StripPainter strips = painter();
    const auto point = [&](quint64 of) { return QPointF(strips.pixelOf(of), strips.yOf(records.at(of).node)); };
    const QPointF here = point(seq);
    p.setPen(QPen(m_theme.accent, 1.6, Qt::DashLine));
    for (const std::uint64_t effect : records.effectsOf(seq))
        p.drawLine(here, point(effect));
    p.setPen(QPen(m_theme.accent, 2.4));
    for (int i = 0; i < MaxCauseChainLength && records.at(seq).cause != 0; ++i) {
        p.drawLine(point(records.at(seq).cause), point(seq));
        seq = records.at(seq).cause;
    }
    p.setPen(QPen(m_theme.accent, 2));
    p.setBrush(Qt::NoBrush);
    p.drawEllipse(here, 9, 9);
}

void TimelineView::paintCursor(QPainter& p) const {
    const double x = toView(m_index.isLive() ? m_axis.totalWidth() : m_axis.pixelOf(m_index.now()));
    const QColor color = m_index.isLive() ? m_theme.mutedText : m_theme.statusError;
    p.setPen(QPen(color, m_index.isLive() ? 1 : 1.6));
    p.drawLine(QPointF(x, 0), QPointF(x, viewport()->height()));
    p.setPen(Qt::NoPen);
    p.setBrush(color);
    p.drawPolygon(QPolygonF{QPointF(x - 6, 0), QPointF(x + 6, 0), QPointF(x, 9)});
}

// --- Tooltips ---

QString TimelineView::recordToolTip(quint64 seq) const {
    const RecordStore& records = m_index.records();
    const trace::Record& r = records.at(seq);
    QString out = RecordText::describeLine(r, records.tables(), m_clients);
    if (const std::uint64_t end = m_timeline.messageEndSeq(seq); end != 0) {
        out += u'\n' + tr("%1 after %2")
                           .arg(trace::as<trace::MessageDropped>(records.at(end)) ? tr("dropped") : tr("received"),
                                spanText(records.at(end).at - r.at));
    }
    const quint64 selected = m_state.selectedRecord();
    if (selected != seq && records.contains(selected)) {
        out += u'\n' + tr("%1 relative to the selected event").arg(spanText(r.at - records.at(selected).at));
    }
    return out;
}

/// Returns the session ID if `point` is on the name of a client lane, or an empty string otherwise.
QString TimelineView::laneToolTip(QPointF point) const {
    if (point.x() >= m_headerWidth) return {};
    const double y = point.y() + verticalScrollBar()->value();
    for (std::size_t i = 0; i < m_timeline.lanes().size(); ++i) {
        const TimelineLane& lane = m_timeline.lanes()[i];
        if (std::abs(m_layout.laneCenters[i] - y) > m_layout.laneSpacing / 2 || !lane.session) continue;
        return tr("session 0x%1").arg(static_cast<quint64>(lane.session.value), 0, 16);
    }
    return {};
}

bool TimelineView::viewportEvent(QEvent* event) {
    if (event->type() == QEvent::ToolTip) {
        auto* help = static_cast<QHelpEvent*>(event);
        const quint64 hit = recordAt(help->pos());
        const QString tip = hit != 0 ? recordToolTip(hit) : laneToolTip(help->pos());
        if (!tip.isEmpty()) {
            QToolTip::showText(help->globalPos(), tip, viewport());
        } else {
            QToolTip::hideText();
        }
        return true;
    }
    return QAbstractScrollArea::viewportEvent(event);
}

void TimelineView::contextMenuEvent(QContextMenuEvent* event) {
    const bool byKeyboard = event->reason() == QContextMenuEvent::Keyboard;
    const quint64 selected = m_state.selectedRecord();
    const quint64 hit = byKeyboard ? selected : recordAt(event->pos());
    QMenu menu(this);
    if (m_index.records().contains(hit)) {
        const trace::Record& r = m_index.records().at(hit);
        menu.addAction(tr("Go to this event"), this, [this, hit, &r] { m_state.setCursor(Cursor{r.at, hit}); });
        const auto* sent = trace::as<trace::MessageSent>(r);
        const auto* received = trace::as<trace::MessageReceived>(r);
        if (sent || received) {
            const MessageKind kind = sent ? sent->kind : received->kind;
            menu.addAction(tr("Hide %1 messages").arg(fromLatin1(toString(kind))), this,
                           [this, kind] { m_state.setMessageKindShown(kind, false); });
        }
        menu.addSeparator();
    }
    menu.addAction(tr("Zoom in"), this, [this] { zoomBy(2); });
    menu.addAction(tr("Zoom out"), this, [this] { zoomBy(0.5); });
    menu.addAction(tr("Fit whole run"), this, &TimelineView::zoomToFit);
    menu.exec(byKeyboard ? mapToGlobal(QPoint(40, 40)) : event->globalPos());
}

}  // namespace qs::app
