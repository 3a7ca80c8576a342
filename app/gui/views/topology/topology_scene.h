// Everything on the stage that does not move: regions, links, faults, cards and client chips. A scene is a value, so
// that scenes can be compared to skip repainting.
#pragma once

#include <QString>
#include <algorithm>
#include <optional>
#include <span>
#include <vector>

#include "app/gui/ui/style/value_mark.h"
#include "app/gui/views/topology/client_chips.h"
#include "app/gui/views/topology/geometry.h"
#include "app/gui/views/topology/message_visibility_filter.h"
#include "app/model/index/trace_index.h"
#include "app/model/store/view_state.h"
#include "app/model/text/partition_sides.h"
#include "app/model/text/protocol_presenter.h"

namespace qs::views {

struct NodeItem {
    NodeId id;
    QString name;  ///< The node's number, or a name such as "A2" if each node has one role.
    trace::Role role = trace::Role::Down;
    QString roleText;
    bool alive = false;
    bool frozen = false;
    bool isCrashed = false;   ///< The node is down, and was not stopped gracefully.
    bool isSelected = false;  ///< The node is selected, or has the keyboard focus.
    model::NodeCardData data;
    std::optional<model::Candidacy> candidacy;
    QStringList faultDescriptions;  ///< Descriptions of the node's disk, slowdown and clock faults.
    NodeClients clients;
    bool operator==(const NodeItem&) const = default;
};

struct LinkFault {
    FaultKind kind;
    QString text;  ///< Describes the direction and effect of the fault, and the remaining time of a stall.
    /// True if a scenario holds messages on the link to present them one at a time. Drawn as a muted icon.
    bool isScenarioHold = false;
    bool operator==(const LinkFault&) const = default;
};

/// The line between two nodes. Invariant: from < to.
struct LinkItem {
    NodeId from;
    NodeId to;
    /// True if the link carries messages or normally would. An inactive link is drawn faintly.
    bool isActive = false;
    bool isCutForward = false;  ///< Cut in the direction `from` to `to`.
    bool isCutBackward = false;
    std::vector<LinkFault> faults;
    bool isFaded = false;  ///< The link belongs to the mesh of an election.
    bool hasHalo = false;  ///< The link is hovered or focused, or a drag is about to cut it.

    DirectedLink ends() const { return {from, to}; }
    bool isCut() const { return isCutForward || isCutBackward; }
    /// Returns true if the link has a fault other than a cut.
    bool hasNonCutFault() const {
        return std::ranges::any_of(faults, [](const LinkFault& fault) { return !fault.isScenarioHold; });
    }
    bool operator==(const LinkItem&) const = default;
};

/// A side of a partition, or a site.
struct RegionItem {
    NodeSet nodes;
    /// For a site, the status of the partition side that contains all of its nodes, if any of them runs.
    std::optional<model::SideStatus> status = {};
    QString title = {};            ///< For example, "3 of 5: has quorum". Usually empty for a site.
    QString shortTitle = {};       ///< Replaces `title` in a narrow region.
    QString siteName = {};         ///< Empty for a side of a partition.
    QString placeholderText = {};  ///< Shown in a site without nodes.
    bool isDropTarget = false;     ///< A node is being dragged into the site.
    bool operator==(const RegionItem&) const = default;
};

/// The distance between two sites.
struct RoundTripItem {
    QString text;        ///< For example, "60 ms round trip".
    QString shortText;   ///< For example, "60 ms".
    bool isCut = false;  ///< All links between the two sites are cut. They are not drawn one by one.
    bool operator==(const RoundTripItem&) const = default;
};

/// Says which value a Paxos ensemble has chosen, or can still choose.
struct PaxosHeadline {
    QString text;
    ui::IndexedPaxosValue value = {};
    bool reportsViolation = false;
    bool operator==(const PaxosHeadline&) const = default;
};

struct TopologyScene {
    std::vector<RegionItem> sites;          ///< Empty if the ensemble has no sites or runs Paxos.
    std::vector<RoundTripItem> roundTrips;  ///< One for each pair of sites, in the order of Sites::pairOf().
    std::vector<RegionItem> sides;          ///< The sides of the partition. Empty if there is no partition.
    std::vector<NodeSet> roles;             ///< The nodes of each Paxos role. Empty for other protocols.
    PaxosHeadline headline;
    std::vector<LinkItem> links;
    std::vector<NodeItem> nodes;
    /// The details of the selected node or client, or else a note on the network. May be empty.
    QString footnote;
    MessageVisibilityFilter visibleLinks;

    Grouping grouping() const;
    /// Returns true if the link, in either direction, is drawn.
    bool hasLink(DirectedLink link) const;
    /// Returns the sites or the sides that are drawn as frames.
    std::span<const RegionItem> regions() const;
    /// Returns the nodes of each group of the layout.
    std::vector<NodeSet> groups() const;
    bool operator==(const TopologyScene&) const = default;
};

/// Returns true if the nodes can exchange messages. In Paxos with separate roles, two nodes with the same role never
/// communicate.
bool canCommunicate(NodeId a, NodeId b, const PaxosRules& rules);

/// What a view adds to the trace.
struct SceneOptions {
    StageItem focusedItem = {};  ///< A link that has the focus, or a node that has been focused with the keyboard.
    StageItem hoveredItem = {};
    std::vector<DirectedLink> crossedLinks = {};  ///< The links that the current drag would cut, lower node ID first.
    std::optional<std::size_t> dropSite = {};
    bool canMoveNodes = false;  ///< Whether the user can drag nodes into other sites.
    bool showsSites = true;
    /// The PID and the port of each node's current process.
    std::map<NodeId, QString> processLabels = {};
};

/// Builds the scene at the displayed time. `requests` provides the names and the requests of the clients.
TopologyScene buildScene(const model::TraceIndex& index, const model::ViewState& state, const SceneOptions& options,
                         const analysis::RequestTracker& requests = {});

/// Returns the label of the node's process. Returns an empty string if the process that ran at the displayed time has
/// stopped since.
QString processLabelOf(NodeId node, const std::map<NodeId, QString>& labels, const model::TraceIndex& index);

/// Returns the link of the scene that is nearest to the point, if the pointer there can select it.
std::optional<DirectedLink> linkAt(const TopologyScene& scene, const TopologyLayout& layout, QPointF point);

}  // namespace qs::views
