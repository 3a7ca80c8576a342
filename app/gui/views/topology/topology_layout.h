// The layout of the stage. An animation teaches by what changes, so nothing else may move: the layout is a pure
// function of the view's size and the groups of nodes, and reserves the space for everything that comes and goes.
// Roles, clients, messages and the selection never affect it.
//
// All lengths are in scene coordinates, in which text has its nominal size. TopologyLayout::scale maps them to pixels.
#pragma once

#include <QRectF>
#include <map>
#include <vector>

#include "engine/base/ids.h"

namespace qs::views {

/// What the groups of nodes stand for.
enum class Grouping {
    None,       ///< All nodes share one ring.
    Partition,  ///< Two or three connected components, each in a frame.
    Sites,      ///< One to three sites, each in a frame. The third site lies between the others.
    Roles,      ///< The Paxos roles as columns below a headline. If every node has all roles, they share one ring.
};

enum class CardDetail {
    Full,
    Narrow,   ///< The same lines, with an icon instead of the role, and without the path.
    Compact,  ///< Only the number, the role's icon and the value.
};

/// A partition with more sides than this is drawn as one ring.
constexpr std::size_t MaxRegions = 3;
constexpr qreal RegionTitleHeight = 30;
constexpr qreal CardHeaderHeight = 24;
/// The size of the smallest text on the stage.
constexpr int StageTextSize = 12;
/// Below this scale, the text has less than 10 pixels.
constexpr qreal MinLegibleScale = 10.0 / StageTextSize;

/// Everything that the layout depends on.
struct LayoutRequest {
    QSizeF size;  ///< The size of the view in pixels.
    Grouping grouping = Grouping::None;
    std::vector<NodeSet> groups = {};  ///< One to MaxRegions groups. Only a site may be empty.
    /// The scale of an uncrowded stage in a small view. It exceeds 1 for a large desktop font or a projector.
    qreal baseScale = 1;
    bool hasChips = true;
    bool hasFootnote = true;
    bool operator==(const LayoutRequest&) const = default;
};

struct NodePlace {
    QRectF card;
    /// The slot for the client chips, on the outer side of the card. It is empty if the node cannot have clients.
    QRectF chips;
    bool operator==(const NodePlace&) const = default;
};

struct TopologyLayout {
    qreal scale = 1;  ///< Pixels per unit of the scene.
    QSizeF size;
    CardDetail detail = CardDetail::Full;
    std::map<NodeId, NodePlace> nodes;
    std::vector<QRectF> regions;  ///< One for each group, in the same order. Includes the title row.
    QRectF footnote;              ///< A line of text below the regions. Empty if there is none.
    bool hasColumns = false;      ///< Whether the groups are columns instead of rings.

    const QRectF& card(NodeId node) const { return nodes.at(node).card; }
};

/// Arranges each group as a ring in its own region, clockwise by ID. No two cards or slots overlap, however small the
/// view is. The level of detail is the one that stays legible in the tightest split of the nodes into groups, so a
/// partition does not change it.
TopologyLayout computeLayout(const LayoutRequest& request);

/// Returns the layout after the fraction `progress` of the glide from one layout to another.
TopologyLayout interpolateLayouts(const TopologyLayout& from, const TopologyLayout& to, qreal progress);

}  // namespace qs::views
