// Node positions in the topology view. Positions depend only on node IDs and never on roles, so a leader change moves
// no nodes. All lengths are in device-independent pixels.
#pragma once

#include <QPointF>
#include <QRectF>
#include <map>
#include <vector>

#include "engine/base/membership.h"

namespace qs::app {

/// The side of a node on which its label appears.
enum class LabelSide { Right, Left, Below, Above };

/// The region of a group of nodes that can reach each other.
struct SideRegion {
    NodeSet nodes;
    QRectF box;              ///< The frame of the side. Null if there is no partition.
    QPointF proposalAnchor;  ///< The point between the nodes where the leader's proposals are drawn.
};

struct Layout {
    std::map<NodeId, QPointF> nodeCenters;
    std::map<NodeId, LabelSide> labelSides;
    /// The partition sides from left to right, or a single region if there is no partition.
    std::vector<SideRegion> sides;
    std::map<NodeId, QSizeF> nodeBoxSizes;  ///< Sizes of the nodes that are drawn as boxes. All other nodes are discs.
    QRectF headlineArea;                    ///< Area for the headline. Null if there is none.
    QRectF tallyArea;                       ///< Area for the ballot tallies. Null if there are none.
    qreal nodeRadius = 0;
    qreal scale = 1;  ///< Font scale relative to the default size.

    const SideRegion& sideOf(NodeId node) const;
};

/// Returns the gaps between horizontally adjacent partition sides.
std::vector<QRectF> partitionGaps(const Layout& layout);

/// Height of a side's title at scale 1.
constexpr qreal SideTitleHeight = 56;

/// Computes the layout. Three voters form a triangle, four a diamond, and five or more a ring. Observers form columns
/// on the right. Each partition side in `sides` gets its own region, which is laid out by the same rules. `sides` is
/// empty if there is no partition.
Layout computeLayout(const Membership& membership, const std::vector<NodeSet>& sides, QSizeF size, qreal scale = 1);

/// Interpolates between two layouts. `progress` ranges from 0 to 1.
Layout interpolate(const Layout& from, const Layout& to, qreal progress);

}  // namespace qs::app
