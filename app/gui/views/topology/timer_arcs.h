// Draws a node's running timers as arcs inside its outline. An arc shrinks until its timer fires. On a card, the arcs
// are bars along the bottom edge.
#pragma once

#include <QPainter>
#include <vector>

#include "app/gui/ui/style/theme.h"
#include "app/gui/views/topology/geometry.h"
#include "app/model/state/cluster_state.h"

namespace qs::views {

struct TimerArc {
    TimerKind kind;
    double remainingFraction = 0;  ///< Remaining fraction of the timer's duration, from 0 to 1.
    VirtualTime deadline;
};

inline constexpr std::size_t MaxTimerArcs = 3;
/// Returns up to MaxTimerArcs timers that apply to the node's current role, sorted by deadline. Overdue timers are
/// omitted because the trace does not record the new deadline of a rearmed timer.
std::vector<TimerArc> timerArcs(const model::NodeState& node, VirtualTime now);

/// Paints the arcs from the outline inward, with the first arc outermost.
void paintTimerArcs(QPainter& p, const std::vector<TimerArc>& arcs, const TopologyLayout& layout, NodeId node,
                    const Theme& theme);

}  // namespace qs::views
