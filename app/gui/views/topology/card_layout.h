// The layout of the topology view for all protocols with znodes. Nodes are cards if there is enough space, and circles
// otherwise. As in topology_layout.h, positions depend only on node IDs.
#pragma once

#include "app/gui/views/topology/topology_layout.h"

namespace qs::views {

// The following lengths are in pixels at a font scale of 1.
constexpr qreal NodeCardHeight = 84;
constexpr qreal ClientCardHeight = 60;
constexpr QSizeF QuorumTallySize(172, 58);

/// Arranges the nodes of each partition side as cards on a ring, and reserves its top right corner for the tally. Falls
/// back to computeLayout() unless every link has space for a message label, no link passes behind a card, and every
/// side has space for a client card.
TopologyLayout computeCardLayout(const Membership& membership, const std::vector<NodeSet>& sides, QSizeF size,
                                 qreal scale = 1, bool hasProcessLabels = false);

/// Returns the box above or below a node's card that names its process. The box is null if the layout has no such
/// labels. A circle names its process in its own label.
QRectF processLabelBox(const TopologyLayout& layout, NodeId node);

/// Returns the part of a canvas of the given size in which client cards and tallies of the side may be placed.
QRectF usableArea(const PartitionSideRegion& side, QSizeF canvas, qreal scale);

/// Returns the boxes of the nodes. For circles, this includes the space for crowns and labels.
std::vector<QRectF> nodeObstacles(const TopologyLayout& layout, NodeSet nodes);

}  // namespace qs::views
