// Shows the armed timers of a node as arcs inside its rim. An arc shrinks and vanishes when its timer is due.
#pragma once

#include <QPainter>
#include <vector>

#include "app/model/state/cluster_state.h"
#include "app/ui/style/theme.h"
#include "app/views/topology/geometry.h"

namespace qs::app {

struct TimerArc {
    TimerKind kind;
    double remaining = 0;  ///< remaining part of the timer's duration, 0 to 1
    VirtualTime due;
};

inline constexpr std::size_t MaxTimerArcs = 3;
/// The timers that matter in the node's present role, by due time; at most MaxTimerArcs. Overdue timers are left out:
/// the trace does not record re-arming, so their new due time is unknown.
std::vector<TimerArc> timerArcs(const NodeState& node, VirtualTime now);

/// Paints the arcs from the rim inwards, the first of them outermost.
void paintTimerArcs(QPainter& p, const std::vector<TimerArc>& arcs, QPointF center, qreal nodeRadius,
                    const Theme& theme);

}  // namespace qs::app
