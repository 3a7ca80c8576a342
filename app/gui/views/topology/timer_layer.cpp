#include "app/gui/views/topology/timer_layer.h"

#include "app/common/strings/formatting.h"
#include "app/gui/views/topology/scene_painter.h"

namespace qs::views {

QString TimerLayer::partitionAgeText(const TopologyScene& scene, VirtualTime now) const {
    if (scene.sides.empty()) return {};
    return durationText(now - m_index.shownState().lastCutTime(), SmallestUnit::Second);
}

/// Returns the timer arcs to draw on the node. The selected node shows all its timers. Other nodes show only the timer
/// that ends a ZAB election, or that starts a Raft election.
std::vector<TimerArc> TimerLayer::visibleArcs(const TopologyScene& scene, const model::NodeState& node,
                                              VirtualTime now) const {
    if (scene.paxos) return {};  // For Paxos, only the tooltip lists the timers.
    std::vector<TimerArc> arcs = timerArcs(node, now);
    const TimerKind shown = traitsOf(node.phase).hasPassiveFollowers ? TimerKind::Election : TimerKind::FinalizeWait;
    if (node.id != m_state.selectedNode())
        std::erase_if(arcs, [shown](const TimerArc& arc) { return arc.kind != shown; });
    return arcs;
}

void TimerLayer::paint(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, VirtualTime now,
                       const Theme& theme) {
    p.setRenderHint(QPainter::Antialiasing);
    m_paintedAge = partitionAgeText(scene, now);
    paintPartitionAge(p, m_paintedAge, layout, theme);
    m_paintedTimers.clear();
    for (const auto& [id, node] : m_index.nodes()) {
        const std::vector<TimerArc> arcs = visibleArcs(scene, node, now);
        if (!arcs.empty()) m_paintedTimers.insert(id);
        paintTimerArcs(p, arcs, layout, id, theme);
    }
}

std::vector<QRectF> TimerLayer::dirtyRects(const TopologyScene& scene, const TopologyLayout& layout, VirtualTime now,
                                           bool withTimers) const {
    std::vector<QRectF> boxes;
    if (partitionAgeText(scene, now) != m_paintedAge)
        for (const QRectF& gap : partitionGaps(layout))
            boxes.push_back(partitionAgeBox(gap, layout.scale));
    for (const auto& [id, node] : m_index.nodes())
        if (withTimers && (m_paintedTimers.contains(id) || !visibleArcs(scene, node, now).empty()))
            boxes.push_back(nodeRect(layout, id));
    return boxes;
}

}  // namespace qs::views
