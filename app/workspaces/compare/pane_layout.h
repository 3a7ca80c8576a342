// Computes the node layout for the topology view of a comparison pane. Nodes are in the same order as in the main
// topology view. They have no labels and are drawn as large as the available space allows.
#pragma once

#include "app/views/topology/topology_layout.h"

namespace qs::app {

/// `sides` lists the partition sides, or is empty if there is no partition. `area` is the space for all sides. `below`
/// is the number of pixels reserved at the bottom of each side. `scale` is the font scale factor.
TopologyLayout paneLayoutOf(const Membership& membership, const std::vector<NodeSet>& sides, const QRectF& area,
                            qreal below, qreal scale);

}  // namespace qs::app
