// Node positions in the topology view. Positions depend only on node IDs and never on roles, so a leader change moves
// no nodes. All lengths are in device-independent pixels.
#pragma once

#include <QLineF>
#include <QPointF>
#include <QRectF>
#include <map>
#include <vector>

#include "engine/base/membership.h"

namespace qs::views {

/// The side of a node on which its label appears.
enum class LabelSide { Right, Left, Below, Above };

/// The region of a group of nodes that can reach each other.
struct PartitionSideRegion {
    NodeSet nodes;
    QRectF box;            ///< The frame around this side. Null without a partition, or with sites.
    QPointF center;        ///< The point between the voters.
    QRectF tallyBox = {};  ///< Where the side's quorum tally is drawn. Null if there is no space.
};

struct SiteRegion {
    NodeSet nodes;
    QRectF box;
    QRectF titleBox;  ///< The row at the top of `box` that shows the name and the status.
};

/// The line between the regions of two sites.
struct RoundTripLine {
    QLineF line;
    QRectF labelBox;
};

struct TopologyLayout {
    QSizeF size;  ///< The size of the canvas. If it is empty, labels do not move to avoid each other.
    std::map<NodeId, QPointF> nodeCenters;
    std::map<NodeId, LabelSide> labelSides;
    /// The partition sides from left to right, or a single region if there is no partition.
    std::vector<PartitionSideRegion> sides;
    std::vector<SiteRegion> sites;          ///< Empty unless this is a layout of site_layout.h.
    std::vector<RoundTripLine> roundTrips;  ///< One for each pair of sites, in the order of Sites::pairOf().
    std::map<NodeId, QSizeF> nodeBoxSizes;  ///< Sizes of the nodes that are drawn as boxes. All other nodes are discs.
    QSizeF cardSize;                        ///< The size of every node if nodes are drawn as cards. Otherwise empty.
    QRectF headlineArea;                    ///< Area for the Paxos status headline. Null if the view has no headline.
    QRectF tallyArea;                       ///< Area for the ballot tallies. Null if there are none.
    bool isCompact = false;                 ///< Whether the only label of a node is NodeItem::clientsText.
    bool hasLabels = true;          ///< False if the sides of a partition are too narrow for the labels of their nodes.
    bool hasProcessLabels = false;  ///< Whether each node has space beside it for NodeItem::processText.
    qreal nodeRadius = 0;
    qreal scale = 1;  ///< Font scale relative to the default size.

    bool hasCards() const { return !cardSize.isEmpty(); }
    /// Returns the height of the space for a circle's label, including the gap.
    qreal labelHeight() const;
    const PartitionSideRegion& sideOf(NodeId node) const;
};

/// Returns the gaps between horizontally adjacent partition sides.
std::vector<QRectF> partitionGaps(const TopologyLayout& layout);

/// Height of the title above each side of a partition, in pixels at a font scale of 1.
constexpr qreal PartitionTitleHeight = 42;

/// Width for the label of a node that is drawn as a circle, including the gap, in pixels at a font scale of 1.
constexpr qreal NodeLabelWidth = 110;

/// Computes a layout of circles. Three voters form a triangle, four a diamond, and five or more a ring. Observers form
/// columns on the right. Each partition side in `sides` gets its own region, which is laid out by the same rules.
/// `sides` is empty if there is no partition.
TopologyLayout computeLayout(const Membership& membership, const std::vector<NodeSet>& sides, QSizeF size,
                             qreal scale = 1, bool hasProcessLabels = false);

/// Interpolates between two layouts. `progress` ranges from 0 to 1.
TopologyLayout interpolateLayouts(const TopologyLayout& from, const TopologyLayout& to, qreal progress);

}  // namespace qs::views
