// The layout of a topology view that shares a page with other content. Nodes are in the same order as in
// topology_layout.h. They have no role labels, and are drawn as large as the space allows.
#pragma once

#include "app/gui/views/topology/topology_layout.h"

namespace qs::views {

/// `sides` lists the partition sides, or is empty if there is no partition. `labelHeight` is the space to leave below
/// the lowest nodes, in pixels. `scale` is the font scale factor.
TopologyLayout computeCompactLayout(const Membership& membership, const std::vector<NodeSet>& sides, QSizeF size,
                                    qreal labelHeight, qreal scale);

}  // namespace qs::views
