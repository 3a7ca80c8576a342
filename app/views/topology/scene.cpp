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
    item.name = nameOf(n.id, index.tables());
    item.role = n.zab.role;
    item.started = n.started;
    item.alive = n.alive;
    item.frozen = n.frozen;
    item.voter = n.voter;
    item.roleText = roleText(n, index.shown().store());
    item.details = SceneText::details(n);
    item.faults = SceneText::faults(n);
    return item;
}

/// Returns the nodes whose votes can elect a leader, because a quorum of them can reach each other.
NodeSet electorate(const std::vector<PartitionSide>& sides, const TraceIndex& index) {
    NodeSet out;
    for (const PartitionSide& side : sides)
        if (side.state == SideStatus::Electing) out = out.unite(side.runningVoters);
    if (!sides.empty()) return out;
    for (const NodeId voter : index.membership().voters.nodes())
        if (index.node(voter).alive && !index.node(voter).frozen) out.insert(voter);
    return index.membership().isQuorum(out) ? out : NodeSet();
}

std::vector<LinkFault> faultsOf(DirectedLink link, const TraceIndex& index) {
    std::vector<LinkFault> out;
    for (const ActiveHold& h : index.holds())
        if (DirectedLink{h.from, h.to} == link && !h.isStaged)
            out.push_back({LinkFaultKind::Hold, SceneText::hold(h, index.tables())});
    if (const auto it = index.delays().find(link); it != index.delays().end())
        out.push_back({LinkFaultKind::Delay, SceneText::delay(it->second)});
    if (const auto it = index.clogs().find(link); it != index.clogs().end() && it->second > index.now())
        out.push_back({LinkFaultKind::Clog, SceneText::clog(link, it->second - index.now())});
    return out;
}

/// Returns true if a scenario holds messages between the two nodes to present them one at a time.
bool isStaged(NodeId a, NodeId b, const TraceIndex& index) {
    return std::ranges::any_of(index.holds(), [&](const ActiveHold& h) {
        return h.isStaged && ((h.from == a && h.to == b) || (h.from == b && h.to == a));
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

/// Returns the item whose links are drawn in addition to the active links.
DirectedLink selectedItem(const SceneFocus& focus, const ViewState& state) {
    return focus.item.second || focus.keyboard ? focus.item : DirectedLink{state.selectedNode(), {}};
}

/// Adds the links to draw: those with messages or faults, and those of the selected or hovered item.
void addLinks(Scene& s, const TraceIndex& index, const ViewState& state, const SceneFocus& focus) {
    std::array<NodeSet, NodeId::MaxTraced + 1> busy;  // for each node, the nodes that exchange messages with it
    for (const auto& [sent, flight] : index.inFlightMessages()) {
        if (!s.visibleLinks.shows(flight, state)) continue;
        busy[std::min(flight.from, flight.message.to).value].insert(std::max(flight.from, flight.message.to));
    }
    const bool isUnpartitioned = s.sides.empty();
    const DirectedLink item = selectedItem(focus, state);
    for (const auto& [a, one] : index.nodes()) {
        for (const auto& [b, other] : index.nodes()) {
            if (b <= a || !canCommunicate(a, b, index.setting().paxos)) continue;
            const bool isRequested = touches(focus.hovered, a, b) || touches(item, a, b);
            const bool crossesPartition = !isUnpartitioned && index.linkCut(a, b);
            if (crossesPartition && !(item.second && touches(item, a, b))) continue;
            LinkItem link{a, b, false, index.linkCut(a, b), index.linkCut(b, a), faultsOf({a, b}, index)};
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

PieItem pieItem(const ProposalState& p, const Membership& membership) {
    PieItem item{p.txn,
                 p.leader,
                 QString::fromStdString(toString(p.zxid)),
                 SceneText::title(p),
                 SceneText::ackCount(p, membership),
                 {},
                 membership.isQuorum(p.acked),
                 p.committed};
    for (const NodeId voter : membership.voters.nodes())
        if (const std::uint64_t weight = membership.weightOf(voter))
            item.slices.push_back({weight, p.logged.contains(voter), p.confirmed().contains(voter), voter});
    return item;
}

/// Returns true if a later leader is serving without the transaction in its history. An acknowledged write can be lost
/// this way only after a fault outside the fault model.
bool isTransactionLost(Zxid zxid, const TraceIndex& index) {
    constexpr int MaxLookback = 2000;  // number of transactions to search
    const NodeId leader = index.shown().leader();
    if (!leader || !index.node(leader).serving || index.node(leader).zab.epoch <= zxid.epoch()) return false;
    const trace::Tables& tables = index.tables();
    trace::TxnRef at = index.node(leader).history;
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

Scene sceneOf(const TraceIndex& index, const ViewState& state, const SceneFocus& focus,
              const RequestTracker& requests) {
    Scene s;
    const std::vector<PartitionSide> sides = partitionSides(index.shown(), index.membership());
    for (const PartitionSide& side : sides) {
        const QString share = sideShare(side, index.membership());
        s.sides.push_back({side.nodes, side.state, sideTitle(side, index.membership()),
                           share + QLatin1Char('\n') + sideStatusText(side.state)});
    }
    const bool isPaxos = index.setting().protocol == Protocol::Paxos;
    if (isPaxos) s.paxos = paxosSceneOf(index);
    if (!isPaxos) s.connectivity = connectivityOf(index.shown(), index.membership());
    s.visibleLinks = VisibleLinks(index, !s.sides.empty());
    if (focus.keyboard && !focus.item.second) s.focusedNode = focus.item.first;
    if (focus.item.second) s.focusedLink = focus.item;
    const NodeSet voting = electorate(sides, index);
    for (const auto& [id, node] : index.nodes()) {
        s.nodes.push_back(nodeItem(node, index));
        if (voting.contains(id) && node.zab.role == trace::Role::Looking && node.zab.vote.leader)
            s.nodes.back().details = SceneText::vote(node);
        s.nodes.back().selected = id == state.selectedNode();
        if (!isPaxos) continue;
        s.nodes.back().role = trace::Role::Following;  // Paxos nodes have no LOOKING or LEADING state
        s.nodes.back().voter = true;
    }
    addLinks(s, index, state, focus);
    std::vector<PlacedClient> clients = clientsAt(index.shown(), requests);
    const auto isLost = [&index](Zxid zxid) { return isTransactionLost(zxid, index); };
    s.cards = takeCards(clients, {index.now(), focus.isPaused, isLost, index.shown().cutAt()}, state.selectedNode());
    for (const PlacedClient& client : clients) {
        const auto it = std::ranges::find(s.nodes, client.node, &NodeItem::id);
        if (it != s.nodes.end()) it->clients.push_back(symbolOf(client));
    }
    // An old committed write next to "cannot commit" could be mistaken for a new one.
    const auto isMisleading = [&sides](const ProposalState& p) {
        return p.committed && std::ranges::any_of(sides, [&p](const PartitionSide& side) {
                   return side.nodes.contains(p.leader) && side.state != SideStatus::HasQuorum;
               });
    };
    const auto& proposals = index.proposals();
    for (auto p = proposals.rbegin(); p != proposals.rend() && std::ssize(s.pies) < MaxPies; ++p)
        if (!isMisleading(*p)) s.pies.insert(s.pies.begin(), pieItem(*p, index.membership()));
    return s;
}

}  // namespace qs::app
