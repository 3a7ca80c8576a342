// Places of the nodes on the topology canvas. They depend on numbers alone and never on roles, so that a new leader
// moves nobody. All lengths are in device-independent pixels.
#pragma once

#include <QPointF>
#include <QRectF>
#include <map>
#include <vector>

#include "engine/base/membership.h"

namespace qs::app {

/// The side of a node where its label stands.
enum class LabelSide { Right, Left, Below, Above };

/// The place of nodes that reach each other.
struct SideRegion {
    NodeSet nodes;
    QRectF box;      ///< frame of the island; null if the ensemble is whole
    QPointF middle;  ///< place between the nodes, for the proposals of their leader
};

struct Layout {
    std::map<NodeId, QPointF> centers;
    std::map<NodeId, LabelSide> labels;
    std::vector<SideRegion> sides;   ///< the sides of a partition, from the left; one place if the ensemble is whole
    std::map<NodeId, QSizeF> boxes;  ///< sizes of the nodes that are boxes; all others are discs
    QRectF headline;                 ///< room for the headline; null: there is none
    QRectF tallies;                  ///< room for the tallies of ballots; null: there are none
    qreal nodeRadius = 0;
    qreal scale = 1;  ///< factor by which type is larger than its usual size

    const SideRegion& sideOf(NodeId node) const;
};

/// The gaps between islands that stand side by side.
std::vector<QRectF> gapsOf(const Layout& layout);

/// Height of the title of an island at scale 1.
constexpr qreal SideTitleHeight = 56;

/// Places three voters as left, top and right, four as left, top, right and bottom, and five or more on a ring from its
/// top; observers stand in columns at the right. `sides`: the sides of a partition; each gets an island, in which its
/// members are placed by the same rules. Empty: the ensemble is whole.
Layout layoutOf(const Membership& membership, const std::vector<NodeSet>& sides, QSizeF size, qreal scale = 1);

/// The layout at part `done` (0 to 1) of the way of all nodes between two layouts.
Layout interpolate(const Layout& from, const Layout& to, qreal progress);

}  // namespace qs::app
