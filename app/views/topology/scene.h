// The static part of the topology view: partition sides, links, nodes, faults, proposals and clients. A Scene is a
// value type, so that scenes can be compared to skip repainting.
#pragma once

#include <QString>
#include <algorithm>
#include <optional>
#include <vector>

#include "app/model/history/trace_index.h"
#include "app/model/store/view_state.h"
#include "app/model/text/partition_sides.h"
#include "app/views/topology/client_cards.h"
#include "app/views/topology/geometry.h"
#include "app/views/topology/paxos_scene.h"
#include "app/views/topology/visible_links.h"

namespace qs::app {

struct NodeItem {
    NodeId id;
    QString name;  ///< The node's number, or a name such as "A2" if each node has one role.
    trace::Role role = trace::Role::Down;
    bool started = false;  ///< The node has been started at least once.
    bool alive = false;
    bool frozen = false;
    bool voter = true;
    bool selected = false;
    QString roleText;
    QString details;     ///< Second line of the label, such as "epoch 2". May be empty.
    QStringList faults;  ///< Descriptions of the node's disk, slowdown and clock faults.
    std::vector<ClientItem> clients;
    bool operator==(const NodeItem&) const = default;
};

enum class LinkFaultKind { Hold, Delay, Clog };
struct LinkFault {
    LinkFaultKind kind;
    QString text;  ///< The direction and effect. For a clog, also the remaining time.
    /// A scenario holds messages here to present them one at a time. Drawn as a muted icon.
    bool isStaged = false;
    bool operator==(const LinkFault&) const = default;
};
/// The line between two nodes. Invariant: from < to.
struct LinkItem {
    NodeId from;
    NodeId to;
    /// The link carries messages, or normally would. An inactive link is drawn only on demand.
    bool isActive = false;
    bool cutForward = false;  ///< Cut in the direction `from` to `to`.
    bool cutBackward = false;
    std::vector<LinkFault> faults;
    bool isCut() const { return cutForward || cutBackward; }
    /// Returns true if the link has a fault other than a cut.
    bool isFaulty() const {
        return std::ranges::any_of(faults, [](const LinkFault& fault) { return !fault.isStaged; });
    }
    bool operator==(const LinkItem&) const = default;
};

/// One voter's slice in the pie chart of a proposal.
struct SliceItem {
    std::uint64_t weight = 1;
    bool logged = false;
    bool confirmed = false;  ///< The leader knows that the voter has the proposal on disk.
    NodeId voter = {};       ///< Null if the slice is not aligned with a node.
    bool operator==(const SliceItem&) const = default;
};
struct PieItem {
    trace::TxnRef txn;
    NodeId leader;
    QString zxid;
    QString title;    ///< The zxid and state, such as "2:1 committed".
    QString details;  ///< The ACKs that the leader has received, such as "3 of 5 ACKs".
    std::vector<SliceItem> slices;
    bool quorum = false;
    bool committed = false;
    bool operator==(const PieItem&) const = default;
};

struct SideItem {
    NodeSet nodes;
    SideStatus state = SideStatus::NoQuorum;
    QString title;
    QString narrowTitle;  ///< The title split over two lines.
    bool operator==(const SideItem&) const = default;
};

struct Scene {
    std::vector<SideItem> sides;               ///< The sides of the partition. Empty if there is no partition.
    std::optional<Connectivity> connectivity;  ///< Describes cuts that do not form a partition.
    std::vector<LinkItem> links;
    std::vector<NodeItem> nodes;
    std::vector<PieItem> pies;
    std::vector<ClientCard> cards;
    std::optional<PaxosScene> paxos;  ///< Set only for Paxos.
    VisibleLinks visibleLinks;
    NodeId focusedNode;                       ///< The focused node if SceneFocus::keyboard is set, otherwise null.
    std::optional<DirectedLink> focusedLink;  ///< The link focused by keyboard or mouse. Unset if a node has focus.
    bool operator==(const Scene&) const = default;
};

/// Returns true if the nodes can exchange messages. In Paxos with separate roles, nodes with the same role do not.
bool canCommunicate(NodeId a, NodeId b, const PaxosRules& rules);

/// View state that is not part of the trace: focus, hover and pause.
struct SceneFocus {
    DirectedLink item;      ///< The focused item: a link, or a node if the second end is null.
    bool keyboard = false;  ///< The item was focused by keyboard, so even a node shows a focus ring.
    DirectedLink hovered;   ///< The item under the mouse, encoded like `item`. Both ends are null if there is none.
    bool isPaused = false;  ///< Whether virtual time is paused.
};
/// Builds the scene at the displayed time. `requests` provides the contents of the client cards.
Scene sceneOf(const TraceIndex& index, const ViewState& state, const SceneFocus& focus,
              const RequestTracker& requests = {});

}  // namespace qs::app
