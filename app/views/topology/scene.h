// The part of the topology canvas that does not move: islands, links, nodes, faults, proposals and clients. It is a
// value, so that two scenes can be compared before one is painted again.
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
    QString name;  ///< its number or, with one role a node, a name like "A2"
    trace::Role role = trace::Role::Down;
    bool started = false;  ///< the node has been started at least once
    bool alive = false;
    bool frozen = false;
    bool voter = true;
    bool selected = false;
    QString roleText;
    QString details;     ///< second line of the label, such as "epoch 2"; may be empty
    QStringList faults;  ///< descriptions of the faults of the node's disk, speed and clocks
    std::vector<ClientItem> clients;
    bool operator==(const NodeItem&) const = default;
};

enum class LinkFaultKind { Hold, Delay, Clog };
struct LinkFault {
    LinkFaultKind kind;
    QString text;           ///< direction and effect; for a clog also the remaining time
    bool isStaged = false;  ///< a scenario holds messages here, to show one after the other: a quiet sign says so
    bool operator==(const LinkFault&) const = default;
};
/// The line between two nodes. Invariant: from < to.
struct LinkItem {
    NodeId from;
    NodeId to;
    bool isActive = false;    ///< messages pass here, or would if there were any; else the line is shown on request
    bool cutForward = false;  ///< cut in the direction from `from` to `to`
    bool cutBackward = false;
    std::vector<LinkFault> faults;
    bool isCut() const { return cutForward || cutBackward; }
    /// Whether something is wrong with the link, apart from cuts.
    bool isFaulty() const {
        return std::ranges::any_of(faults, [](const LinkFault& fault) { return !fault.isStaged; });
    }
    bool operator==(const LinkItem&) const = default;
};

/// One voter's slice in the pie chart of a proposal.
struct SliceItem {
    std::uint64_t weight = 1;
    bool logged = false;
    bool confirmed = false;  ///< the leader knows that the voter has the proposal on its disk
    NodeId voter = {};       ///< none: the slice has no place of its own
    bool operator==(const SliceItem&) const = default;
};
struct PieItem {
    trace::TxnRef txn;
    NodeId leader;
    QString zxid;
    QString title;    ///< zxid and state, such as "2:1 committed"
    QString details;  ///< part of the voters whose acks the leader has, such as "3 of 5 acks"
    std::vector<SliceItem> slices;
    bool quorum = false;
    bool committed = false;
    bool operator==(const PieItem&) const = default;
};

struct SideItem {
    NodeSet nodes;
    SideStatus state = SideStatus::NoQuorum;
    QString title;
    QString narrowTitle;  ///< the same in two lines
    bool operator==(const SideItem&) const = default;
};

struct Scene {
    std::vector<SideItem> sides;               ///< the sides of a partition; empty if there are none
    std::optional<Connectivity> connectivity;  ///< for cuts that make no sides
    std::vector<LinkItem> links;
    std::vector<NodeItem> nodes;
    std::vector<PieItem> pies;
    std::vector<ClientCard> cards;
    std::optional<PaxosScene> paxos;  ///< none for other protocols
    VisibleLinks visibleLinks;
    NodeId focusedNode;  ///< node with the focus, if SceneFocus::keyboard; otherwise none
    std::optional<DirectedLink>
        focusedLink;  ///< link with the focus, also if a click gave it; none: a node has the focus
    bool operator==(const Scene&) const = default;
};

/// Whether the nodes send each other messages: in Paxos with one role a node, those of one role do not.
bool canCommunicate(NodeId a, NodeId b, const PaxosRules& rules);

/// Selection, focus, mouse and time in the canvas, which are not part of the trace.
struct SceneFocus {
    DirectedLink item;      ///< item with the focus: a link, or a node if the second end is none
    bool keyboard = false;  ///< the item was reached by keyboard, so the focus is shown even at a node
    DirectedLink hovered;   ///< item under the mouse, like `item`; no ends: nothing
    bool isPaused = false;  ///< virtual time stands still
};
/// `requests`: those of the run, for the cards of clients.
Scene sceneOf(const TraceIndex& index, const ViewState& state, const SceneFocus& focus,
              const RequestTracker& requests = {});

}  // namespace qs::app
