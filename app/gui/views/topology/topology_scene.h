// The static part of the topology view: partition sides, links, nodes, faults, proposals and clients. A Scene is a
// value type, so that scenes can be compared to skip repainting.
#pragma once

#include <QString>
#include <algorithm>
#include <optional>
#include <vector>

#include "app/gui/views/topology/client_cards.h"
#include "app/gui/views/topology/geometry.h"
#include "app/gui/views/topology/message_visibility_filter.h"
#include "app/gui/views/topology/paxos_scene.h"
#include "app/model/index/trace_index.h"
#include "app/model/store/view_state.h"
#include "app/model/text/partition_sides.h"
#include "app/model/text/protocol_presenter.h"

namespace qs::views {

struct NodeItem {
    NodeId id;
    QString name;  ///< The node's number, or a name such as "A2" if each node has one role.
    trace::Role role = trace::Role::Down;
    bool hasStarted = false;  ///< The node has been started at least once.
    bool alive = false;
    bool frozen = false;
    bool isVoter = true;
    bool isSelected = false;
    QString roleText;
    QString detailText;             ///< Second line of the label, such as "epoch 2". May be empty.
    QStringList faultDescriptions;  ///< Descriptions of the node's disk, slowdown and clock faults.
    std::vector<ClientSymbol> clients;
    QString clientsText;  ///< Replaces `clients` in a compact view. Set by makeCompact().
    bool hasSelectedClient = false;
    model::NodeCardData data;  ///< Set by addNodeCardData().
    std::optional<model::Candidacy> candidacy;
    bool isCrashed = false;  ///< The node is down, and was not stopped gracefully.
    QString processText;     ///< The PID and the port of a real process. Set by addProcessLabels().
    QString note;            ///< Explains why the node cannot follow the leader. Usually empty.
    QRectF noteBox;          ///< Set by placeNodeNotes(). Null if the note is not drawn.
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
    bool isCut() const { return isCutForward || isCutBackward; }
    /// Returns true if the link has a fault other than a cut.
    bool hasNonCutFault() const {
        return std::ranges::any_of(faults, [](const LinkFault& fault) { return !fault.isScenarioHold; });
    }
    bool operator==(const LinkItem&) const = default;
};

struct PartitionSideItem {
    NodeSet nodes;
    model::SideStatus status = model::SideStatus::NoQuorum;
    QString title;
    QString twoLineTitle;  ///< The title split over two lines.
    bool operator==(const PartitionSideItem&) const = default;
};

struct SiteItem {
    NodeSet nodes;
    QString name;
    /// The status of the partition side that contains all of the site's nodes, if there is one and any of them runs.
    std::optional<model::SideStatus> status;
    QString statusText;          ///< The title of that side, or that all nodes are down. Usually empty.
    QString shortStatusText;     ///< Replaces `statusText` in a narrow region.
    QString placeholderText;     ///< Shown in a site without nodes.
    bool isHighlighted = false;  ///< The site is selected, or a node is being dragged into it.
    bool operator==(const SiteItem&) const = default;
};

/// The distance between two sites.
struct RoundTripItem {
    QString text;        ///< For example, "60 ms round trip".
    QString shortText;   ///< For example, "60 ms".
    bool isCut = false;  ///< All links between the two sites are cut. They are not drawn one by one.
    bool operator==(const RoundTripItem&) const = default;
};

struct TopologyScene {
    std::vector<SiteItem> sites;            ///< Empty if the ensemble has no sites or runs Paxos.
    std::vector<RoundTripItem> roundTrips;  ///< One for each pair of sites, in the order of Sites::pairOf().
    std::vector<PartitionSideItem> sides;   ///< The sides of the partition. Empty if there is no partition.
    /// Describes the network if links are cut but do not form a partition. Only views without captions set it.
    std::optional<model::ConnectivitySummary> connectivity;
    std::vector<LinkItem> links;
    std::vector<NodeItem> nodes;
    /// At most one per partition side: the oldest uncommitted proposal of the newest leader, or else its last proposal.
    std::vector<model::ProposalItem> proposals;
    /// The votes for the candidate that is ahead. They replace the proposal of that partition side.
    std::optional<model::ProposalItem> election;
    bool hasTallies = false;  ///< Whether the protocol has a leader, whose proposals are tallied.
    std::vector<ClientCard> cards;
    std::optional<PaxosScene> paxos;  ///< Set only for Paxos.
    MessageVisibilityFilter visibleLinks;
    NodeId focusedNode;  ///< The node that has keyboard focus, or a null ID if no focus ring is shown.
    bool operator==(const TopologyScene&) const = default;
};

/// Returns true if the nodes can exchange messages. In Paxos with separate roles, two nodes with the same role never
/// communicate.
bool canCommunicate(NodeId a, NodeId b, const PaxosRules& rules);

/// View state that is not part of the trace: focus, hover and pause.
struct SceneInteractionState {
    /// The focused link. If the second node ID is null, the first node has the focus instead.
    DirectedLink focusedItem;
    /// True if the item was focused with the keyboard. A node shows a focus ring only in this case.
    bool isKeyboardFocus = false;
    DirectedLink hoveredItem;  ///< The link or node under the mouse. Both ends are null if there is none.
    bool isPaused = false;     ///< Whether virtual time is paused.
    std::vector<DirectedLink> crossedLinks = {};  ///< The links that the current drag would cut, lower node ID first.
    std::optional<std::size_t> highlightedSite = {};
    bool canMoveNodes = false;  ///< Whether the user can drag nodes into other sites.
};
/// Builds the scene at the displayed time. `requests` provides the contents of the client cards.
TopologyScene buildScene(const model::TraceIndex& index, const model::ViewState& state,
                         const SceneInteractionState& focus, const analysis::RequestTracker& requests = {});

/// Removes the sites, the tallies and the client cards, for which a compact view has no space. Replaces the symbols of
/// each node's clients with a name or a count, and prefers the name `selectedClient`.
void makeCompact(TopologyScene& scene, const std::vector<model::PlacedClient>& clients,
                 const std::string& selectedClient);

/// Returns the path of the znode whose value the node cards show, or an empty string if nothing has been written.
std::string displayedZnodePath(const model::TraceIndex& index, const model::ViewState& state);
/// Sets the data of every node's card. Views that draw circles do not need the data.
void addNodeCardData(TopologyScene& scene, const model::TraceIndex& index, const model::ViewState& state);
/// Labels the nodes with their current processes. In history, omits a node that has stopped since the displayed time.
void addProcessLabels(TopologyScene& scene, const model::TraceIndex& index, const std::map<NodeId, QString>& labels);

}  // namespace qs::views
