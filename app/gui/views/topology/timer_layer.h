// Paints the time-dependent parts of the topology canvas: the timer arcs and the age of a partition.
#pragma once

#include "app/gui/views/topology/timer_arcs.h"
#include "app/gui/views/topology/topology_scene.h"

namespace qs::views {

class TimerLayer {
public:
    TimerLayer(const model::TraceIndex& index, const model::ViewState& state) : m_index(index), m_state(state) {}

    /// Paints in scene coordinates.
    void paint(QPainter& p, const TopologyScene& scene, const TopologyLayout& layout, VirtualTime now,
               const Theme& theme);
    /// Returns the boxes, in scene coordinates, that must be repainted to show the time `now`.
    std::vector<QRectF> dirtyRects(const TopologyScene& scene, const TopologyLayout& layout, VirtualTime now,
                                   bool withTimers) const;
    /// Returns the age of the partition as text, or an empty string if there is no partition.
    QString partitionAgeText(const TopologyScene& scene, VirtualTime now) const;

private:
    std::vector<TimerArc> visibleArcs(const TopologyScene& scene, const model::NodeState& node, VirtualTime now) const;

    const model::TraceIndex& m_index;
    const model::ViewState& m_state;
    QString m_paintedAge;
    NodeSet m_paintedTimers;  ///< The nodes whose timer arcs are currently painted.
};

}  // namespace qs::views
