// Node layout for the topology view of a pane. Nodes are in the same order as in the main topology view. They have no
// labels, so they are drawn as large as possible between a side's title and its value.
#pragma once

#include "app/views/topology/layout.h"

namespace qs::app {

/// `sides` lists the partition sides, or is empty if there is no partition. `area` is the space for all sides. `below`
/// is the number of pixels reserved at the bottom of each side. `scale` is the font scale factor.
Layout paneLayoutOf(const Membership& membership, const std::vector<NodeSet>& sides, const QRectF& area, qreal below,
                    qreal scale);

}  // namespace qs::app
