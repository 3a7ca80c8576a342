#include "app/gui/views/topology/timer_arcs.h"

#include <algorithm>

#include "app/model/state/role_timers.h"

namespace qs::views {

namespace {

/// Returns true if the timer applies to the node's current role. The container timer is excluded because it runs for a
/// minute by default, so its arc would appear not to move.
bool isRelevant(TimerKind kind, const model::NodeState& node) {
    return typeOf(kind).purpose != TimerPurpose::Cleanup && model::isTimerActiveInRole(kind, node);
}

QColor colorOf(TimerPurpose purpose, const Theme& theme) {
    switch (purpose) {
        case TimerPurpose::Vote:
        case TimerPurpose::Retransmission:
        case TimerPurpose::Retry:
            return theme.vote;
        case TimerPurpose::Sync:
            return theme.sync;
        case TimerPurpose::Heartbeat:
        case TimerPurpose::Cleanup:
            return theme.leaderNode;
        case TimerPurpose::SessionExpiry:
            return theme.request;
        case TimerPurpose::LeaderTimeout:
            return theme.followerNode;
        case TimerPurpose::ElectionTimeout:
            return theme.accent;
    }
    return theme.mutedText;
}

}  // namespace

std::vector<TimerArc> timerArcs(const model::NodeState& node, VirtualTime now) {
    std::vector<TimerArc> arcs;
    if (!node.isAlive) return arcs;
    for (const auto& [kind, timer] : node.timers) {
        const auto whole = (timer.dueAt - timer.setAt).us;
        if (timer.dueAt <= now || whole <= 0 || !isRelevant(kind, node)) continue;
        const double remaining = static_cast<double>((timer.dueAt - now).us) / static_cast<double>(whole);
        arcs.push_back({kind, std::clamp(remaining, 0.0, 1.0), timer.dueAt});
    }
    std::sort(arcs.begin(), arcs.end(), [](const TimerArc& a, const TimerArc& b) { return a.deadline < b.deadline; });
    if (arcs.size() > MaxTimerArcs) arcs.resize(MaxTimerArcs);
    return arcs;
}

void paintTimerArcs(QPainter& p, const std::vector<TimerArc>& arcs, const TopologyLayout& layout, NodeId node,
                    const Theme& theme) {
    constexpr int FullCircle = 360 * 16;
    const QRectF box = nodeRect(layout, node);
    qreal inset = layout.hasCards() ? 3 : 5;
    const qreal plainWidth = layout.hasCards() ? 1.6 : 2.2;
    p.setBrush(Qt::NoBrush);
    for (const TimerArc& arc : arcs) {
        const TimerPurpose purpose = typeOf(arc.kind).purpose;
        const bool isProminent = arcs.size() == 1 && purpose == TimerPurpose::ElectionTimeout;
        const qreal width = isProminent ? 3.5 * layout.scale : plainWidth;
        p.setPen(QPen(colorOf(purpose, theme), width, Qt::SolidLine, Qt::FlatCap));
        if (layout.hasCards()) {
            const QPointF start = box.bottomLeft() + QPointF(8, -inset);
            p.drawLine(start, start + QPointF((box.width() - 16) * arc.remainingFraction, 0));
            inset += 2;
        } else {
            // Draw the timer's remaining fraction as an arc, clockwise from the top.
            p.drawArc(box.adjusted(inset, inset, -inset, -inset), FullCircle / 4,
                      -static_cast<int>(arc.remainingFraction * FullCircle));
            inset += 3.6;
        }
    }
}

}  // namespace qs::views
