#include "app/views/topology/scene.h"

#include <algorithm>

#include "app/model/text/paxos_text.h"
#include "app/model/text/role_text.h"
#include "app/views/topology/scene_text.h"

namespace qs::app {

namespace {

constexpr std::ptrdiff_t MaxPies = 3;

NodeItem nodeItem(const NodeState& n, const TraceIndex& index) {
    NodeItem item;
    item.id = n.id;
    item.name = nodeDisplayName(n.id, index.tables());
    item.role = n.zab.role;
    item.hasStarted = n.hasStarted;
    item.alive = n.alive;
    item.frozen = n.frozen;
    item.isVoter = n.isVoter;
    item.roleText = roleText(n, index.shownState().storeRules());
    item.details = SceneText::nodeDetails(n);
    item.faultDescriptions = SceneText::nodeFaultLabels(n);
    return item;
}

/// Returns the voters that can elect a leader: those in a group that is connected and forms a quorum.
NodeSet electorate(const std::vector<PartitionSide>& sides, const TraceIndex& index) {
    NodeSet out;
    for (const PartitionSide& side : sides)
        if (side.status == SideStatus::Electing) out = out.unite(side.runningVoters);
    if (!sides.empty()) return out;
    for (const NodeId voter : index.membership().voters.nodes())
        if (index.node(voter).alive && !index.node(voter).frozen) out.insert(voter);
    return index.membership().isQuorum(out) ? out : NodeSet();
}

std::vector<LinkFault> faultsOf(DirectedLink link, const TraceIndex& index) {
    std::vector<LinkFault> out;
    for (const ActiveHold& h : index.holds())
        if (DirectedLink{h.from, h.to} == link && !h.isForPresentation)
            out.push_back({LinkFaultKind::Hold, SceneText::holdLabel(h, index.tables())});
    if (const auto it = index.delays().find(link); it != index.delays().end())
        out.push_back({LinkFaultKind::Delay, SceneText::delayLabel(it->second)});
    if (const auto it = index.clogs().find(link); it != index.clogs().end() && it->second > index.now())
        out.push_back({LinkFaultKind::Clog, SceneText::stallLabel(link, it->second - index.now())});
    return out;
}

/// Returns true if a scenario holds messages between the two nodes to present them one at a time.
bool isStaged(NodeId a, NodeId b, const TraceIndex& index) {
    return std::ranges::any_of(index.holds(), [&](const ActiveHold& h) {
        return h.isForPresentation && ((h.from == a && h.to == b) || (h.from == b && h.to == a));
    });
}

/// Returns true if the link normally carries messages other than heartbeats: proposals from a leader to its followers,
/// votes between LOOKING nodes, or writes between the servers of an AP store.
bool exchangeMessages(const NodeState& a, const NodeState& b) {
    if (!a.alive || !b.alive || a.frozen || b.frozen) return false;
    if (a.zab.role == trace::Role::Looking && b.zab.role == trace::Role::Looking) return true;
    if (a.zab.role == trace::Role::Following && !a.zab.leader && !b.zab.leader) return true;  // servers of an AP store
    return (a.zab.role == trace::Role::Leading && b.zab.leader == a.id) ||
           (b.zab.role == trace::Role::Leading && a.zab.leader == b.id);
}

bool touches(DirectedLink item, NodeId a, NodeId b) {
    if (!item.second) return item.first == a || item.first == b;
    return item == DirectedLink{a, b} || item == DirectedLink{b, a};
}

/// Returns the selected link or node. Its links are drawn even if they are inactive.
DirectedLink selectedItem(const SceneFocus& focus, const ViewState& state) {
    return focus.focusedItem.second || focus.isKeyboardFocus ? focus.focusedItem
                                                             : DirectedLink{state.selectedNode(), {}};
}

/// Adds the links to draw: those with messages or faults, and those of the selected or hovered item.
void addLinks(Scene& s, const TraceIndex& index, const ViewState& state, const SceneFocus& focus) {
    std::array<NodeSet, NodeId::MaxTraceableId + 1> busy;  // for each node, the nodes that exchange messages with it
    for (const auto& [sent, flight] : index.inFlightMessages()) {
        if (!s.visibleLinks.isMessageVisible(flight, state)) continue;
        busy[std::min(flight.from, flight.message.to).value].insert(std::max(flight.from, flight.message.to));
    }
    const bool isUnpartitioned = s.sides.empty();
    const DirectedLink item = selectedItem(focus, state);
    for (const auto& [a, one] : index.nodes()) {
        for (const auto& [b, other] : index.nodes()) {
            if (b <= a || !canCommunicate(a, b, index.settings().paxosRules)) continue;
            const bool isRequested = touches(focus.hoveredItem, a, b) || touches(item, a, b);
            const bool crossesPartition = !isUnpartitioned && index.isLinkCut(a, b);
            if (crossesPartition && !(item.second && touches(item, a, b))) continue;
            LinkItem link{a, b, false, index.isLinkCut(a, b), index.isLinkCut(b, a), faultsOf({a, b}, index)};
            for (LinkFault& fault : faultsOf({b, a}, index))
                link.faults.push_back(std::move(fault));
            if (isStaged(a, b, index)) link.faults.push_back({LinkFaultKind::Hold, {}, true});
            if (s.paxos)  // Paxos links cross each other, so only the icon fits. The tooltip shows the text.
                for (LinkFault& fault : link.faults)
                    fault.text.clear();
            link.isActive = !link.isCut() && (exchangeMessages(one, other) || busy[a.value].contains(b));
            if (link.isActive || !link.faults.empty() || isRequested || link.isCut()) s.links.push_back(link);
        }
    }
}

ProposalItem pieItem(const ProposalState& p, const Membership& membership) {
    ProposalItem item{p.txn,
                      p.leader,
                      QString::fromStdString(toString(p.zxid)),
                      SceneText::proposalTitle(p),
                      SceneText::ackCountLabel(p, membership),
                      {},
                      membership.isQuorum(p.ackedBy),
                      p.isCommitted};
    for (const NodeId voter : membership.voters.nodes())
        if (const std::uint64_t weight = membership.weightOf(voter))
            item.slices.push_back({weight, p.loggedBy.contains(voter), p.durablyAckedBy().contains(voter), voter});
    return item;
}

/// Returns true if the current leader is from a later epoch and its history lacks the transaction. An acknowledged
/// write can be lost this way only after a fault outside the fault model.
bool isTransactionLost(Zxid zxid, const TraceIndex& index) {
    constexpr int MaxLookback = 2000;  // number of transactions to search
    const NodeId leader = index.shownState().leader();
    if (!leader || !index.node(leader).serving || index.node(leader).zab.epoch <= zxid.epoch()) return false;
    const trace::Tables& tables = index.tables();
    trace::TxnRef at = index.node(leader).lastAppliedTxn;
    for (int i = 0; at && tables.zxid(at) > zxid; at = tables.previous(at))
        if (++i > MaxLookback) return false;
    return tables.zxid(at) != zxid;
}

}  // namespace

bool canCommunicate(NodeId a, NodeId b, const PaxosRules& rules) {
    if (rules.proposers == rules.acceptors) return true;
    const auto areBoth = [a, b](const NodeSet& role) { return role.contains(a) && role.contains(b); };
    return !areBoth(rules.proposers) && !areBoth(rules.acceptors) && !areBoth(rules.learners);
}

Scene buildScene(const TraceIndex& index, const ViewState& state, const SceneFocus& focus,
                 const RequestTracker& requests) {
    Scene s;
    const std::vector<PartitionSide> sides = partitionSides(index.shownState(), index.membership());
    for (const PartitionSide& side : sides) {
        const QString share = voteShareText(side, index.membership());
        s.sides.push_back({side.nodes, side.status, sideTitle(side, index.membership()),
                           share + QLatin1Char('\n') + sideStatusText(side)});
    }
    const bool isPaxos = index.settings().protocol == Protocol::Paxos;
    if (isPaxos) s.paxos = buildPaxosScene(index);
    if (!isPaxos) s.connectivity = connectivityOf(index.shownState(), index.membership());
    s.visibleLinks = VisibleLinks(index, !s.sides.empty());
    if (focus.isKeyboardFocus && !focus.focusedItem.second) s.focusedNode = focus.focusedItem.first;
    if (focus.focusedItem.second) s.focusedLink = focus.focusedItem;
    const NodeSet voting = electorate(sides, index);
    for (const auto& [id, node] : index.nodes()) {
        s.nodes.push_back(nodeItem(node, index));
        if (voting.contains(id) && node.zab.role == trace::Role::Looking && node.zab.vote.leader)
            s.nodes.back().details = SceneText::voteLabel(node);
        s.nodes.back().isSelected = id == state.selectedNode();
        if (!isPaxos) continue;
        s.nodes.back().role = trace::Role::Following;  // Paxos nodes have no LOOKING or LEADING state
        s.nodes.back().isVoter = true;
    }
    addLinks(s, index, state, focus);
    std::vector<PlacedClient> clients = clientsAt(index.shownState(), requests);
    const auto isLost = [&index](Zxid zxid) { return isTransactionLost(zxid, index); };
    s.cards = extractClientCards(clients, {index.now(), focus.isPaused, isLost, index.shownState().lastCutTime()},
                                 state.selectedNode());
    for (const PlacedClient& client : clients) {
        const auto it = std::ranges::find(s.nodes, client.node, &NodeItem::id);
        if (it != s.nodes.end()) it->clients.push_back(clientSymbolOf(client));
    }
    // Omit committed proposals on a side that cannot commit, because they could be mistaken for new commits.
    const auto isMisleading = [&sides](const ProposalState& p) {
        return p.isCommitted && std::ranges::any_of(sides, [&p](const PartitionSide& side) {
                   return side.nodes.contains(p.leader) && side.status != SideStatus::HasQuorum;
               });
    };
    const auto& proposals = index.proposals();
    for (auto p = proposals.rbegin(); p != proposals.rend() && std::ssize(s.proposals) < MaxPies; ++p)
        if (!isMisleading(*p)) s.proposals.insert(s.proposals.begin(), pieItem(*p, index.membership()));
    return s;
}

}  // namespace qs::app
