// The layout of an ensemble that has sites. The first site is on the left, the second on the right, and the third at
// the bottom between them. The nodes of each site form an arc that opens toward the other sites. A partition moves no
// nodes.
#pragma once

#include <optional>

#include "app/gui/views/topology/topology_layout.h"

namespace qs::views {

/// `sites` lists the nodes of one to three sites. `sides` lists the partition sides, or is empty if there is no
/// partition. The sides get a tally as far as there is space, but no frame.
TopologyLayout computeSiteLayout(const std::vector<NodeSet>& sites, const std::vector<NodeSet>& sides, QSizeF size,
                                 qreal scale = 1);

/// Returns the site whose region contains the point, or nullopt if there is none.
std::optional<std::size_t> siteAt(const TopologyLayout& layout, QPointF point);
/// Returns the boxes of the site titles and of the round-trip labels.
std::vector<QRectF> siteLabelBoxes(const TopologyLayout& layout);

}  // namespace qs::views
