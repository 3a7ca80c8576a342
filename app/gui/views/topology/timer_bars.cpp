#include "app/gui/views/topology/timer_bars.h"

#include <algorithm>

#include "app/model/state/role_timers.h"

namespace qs::views {

namespace {

constexpr std::size_t MaxTimerBars = 3;

/// Returns true if the timer applies to the node's current role. The container timer is excluded because it runs for a
/// minute by default, so its bar would appear not to move.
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

std::vector<TimerBar> timerBars(const model::NodeState& node, VirtualTime now) {
    std::vector<TimerBar> bars;
    if (!node.isAlive) return bars;
    for (const auto& [kind, timer] : node.timers) {
        const auto whole = (timer.dueAt - timer.setAt).us;
        if (timer.dueAt <= now || whole <= 0 || !isRelevant(kind, node)) continue;
        const double remaining = static_cast<double>((timer.dueAt - now).us) / static_cast<double>(whole);
        bars.push_back({kind, std::clamp(remaining, 0.0, 1.0), timer.dueAt});
    }
    std::ranges::sort(bars, {}, &TimerBar::deadline);
    if (bars.size() > MaxTimerBars) bars.resize(MaxTimerBars);
    return bars;
}

std::vector<TimerBar> visibleTimerBars(const model::NodeState& node, VirtualTime now, bool isSelected) {
    std::vector<TimerBar> bars = timerBars(node, now);
    const TimerKind shown = traitsOf(node.phase).hasPassiveFollowers ? TimerKind::Election : TimerKind::FinalizeWait;
    if (!isSelected) std::erase_if(bars, [shown](const TimerBar& bar) { return bar.kind != shown; });
    return bars;
}

void paintTimerBars(QPainter& p, const std::vector<TimerBar>& bars, const QRectF& card, const Theme& theme) {
    constexpr qreal Inset = 8;
    // A single bar is thick enough for a projector.
    const qreal height = bars.size() == 1 ? 2.6 : 1.3;
    QPointF corner = card.bottomLeft() + QPointF(Inset, 0);
    for (const TimerBar& bar : bars) {
        corner.ry() -= height;
        p.fillRect(QRectF(corner, QSizeF((card.width() - 2 * Inset) * bar.remainingFraction, height)),
                   colorOf(typeOf(bar.kind).purpose, theme));
    }
}

}  // namespace qs::views
