// Draws a node's running timers as bars along the bottom edge of its card. A bar shrinks until its timer fires.
#pragma once

#include <QPainter>
#include <vector>

#include "app/gui/ui/style/theme.h"
#include "app/model/state/cluster_state.h"

namespace qs::views {

struct TimerBar {
    TimerKind kind;
    double remainingFraction = 0;  ///< Remaining fraction of the timer's duration, from 0 to 1.
    VirtualTime deadline;
};

/// Returns the next few timers that apply to the node's current role, sorted by deadline. Overdue timers are omitted
/// because the trace does not record the new deadline of a rearmed timer.
std::vector<TimerBar> timerBars(const model::NodeState& node, VirtualTime now);
/// Returns the bars to draw. A selected node shows all its timers. Other nodes show only the timer that ends a ZAB
/// election, or that starts a Raft election.
std::vector<TimerBar> visibleTimerBars(const model::NodeState& node, VirtualTime now, bool isSelected);

/// Paints the bars from the bottom of the card upward.
void paintTimerBars(QPainter& p, const std::vector<TimerBar>& bars, const QRectF& card, const Theme& theme);

}  // namespace qs::views
