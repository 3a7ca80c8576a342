#include "app/views/topology/topology_scene.h"

#include <algorithm>

#include "app/model/store/text.h"
#include "app/model/store/txn_text.h"
#include "app/model/text/fault_text.h"
#include "app/model/text/paxos_text.h"
#include "app/model/text/role_text.h"
#include "app/views/topology/topology_text.h"

namespace qs::app {

namespace {

constexpr VirtualTime NewValueDuration = VirtualTime::ofMs(1500);

struct NodeCardText {
    Q_DECLARE_TR_FUNCTIONS(NodeCardText)
};

NodeItem nodeItem(const NodeState& n, const TraceIndex& index) {
    NodeItem item;
    item.id = n.id;
    item.name = nodeDisplayName(n.id, index.tables());
    item.role = n.zab.role;
    item.hasStarted = n.hasStarted;
    item.alive = n.isAlive;
    item.frozen = n.isFrozen;
    item.isVoter = n.isVoter;
    item.roleText = roleText(n, index.shownState().storeRules());
    item.detailText = TopologyText::nodeDetailText(n);
    item.faultDescriptions = faultBadgeTexts(n.id, {}, index);
    return item;
}

/// Returns the voters that can elect a leader: those in a group that is connected and forms a quorum.
NodeSet electorate(const std::vector<PartitionSide>& sides, const TraceIndex& index) {
    NodeSet out;
    for (const PartitionSide& side : sides)
        if (side.status == SideStatus::Electing) out = out.unite(side.runningVoters);
    if (!sides.empty()) return out;
    for (const NodeId voter : index.membership().voters.nodes())
        if (index.node(voter).isAlive && !index.node(voter).isFrozen) out.insert(voter);
    return index.membership().isQuorum(out) ? out : NodeSet();
}

std::vector<LinkFault> faultsOf(DirectedLink link, const TraceIndex& index) {
    std::vector<LinkFault> out;
    for (const trace::ActiveFault& fault : index.shownState().faults().all()) {
        if (DirectedLink{fault.from, fault.to} != link || isForPresentation(fault)) continue;
        if (const QString label = faultBadgeText(fault, index); !label.isEmpty()) out.push_back({fault.kind, label});
    }
    return out;
}

/// Returns true if a scenario holds messages between the two nodes to present them one at a time.
bool isScenarioHold(NodeId a, NodeId b, const TraceIndex& index) {
    return std::ranges::any_of(index.shownState().faults().all(), [&](const trace::ActiveFault& h) {
        return isForPresentation(h) && ((h.from == a && h.to == b) || (h.from == b && h.to == a));
    });
}

/// Returns true if the link normally carries messages other than heartbeats: proposals from a leader to its followers,
/// votes between LOOKING nodes, or writes between the servers of an AP store.
bool exchangeMessages(const NodeState& a, const NodeState& b) {
    if (!a.isAlive || !b.isAlive || a.isFrozen || b.isFrozen) return false;
    if (a.zab.role == trace::Role::Looking && b.zab.role == trace::Role::Looking) return true;
    // The servers of an eventually consistent (AP) store are followers without a leader.
    if (a.zab.role == trace::Role::Following && !a.zab.leader && !b.zab.leader) return true;
    return (a.zab.role == trace::Role::Leading && b.zab.leader == a.id) ||
           (b.zab.role == trace::Role::Leading && a.zab.leader == b.id);
}

bool touches(DirectedLink item, NodeId a, NodeId b) {
    if (!item.second) return item.first == a || item.first == b;
    return item == DirectedLink{a, b} || item == DirectedLink{b, a};
}

/// Returns the selected link or node. Its links are drawn even if they are inactive.
DirectedLink selectedItem(const SceneInteractionState& focus, const ViewState& state) {
    return focus.focusedItem.second || focus.isKeyboardFocus ? focus.focusedItem
                                                             : DirectedLink{state.selectedNode(), {}};
}

/// Adds the links to draw: those with messages or faults, and those of the selected or hovered item.
void addLinks(TopologyScene& s, const TraceIndex& index, const ViewState& state, const SceneInteractionState& focus) {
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
            if (!s.paxos && isScenarioHold(a, b, index)) link.faults.push_back({FaultKind::Hold, {}, true});
            // Paxos links cross each other, so there is space only for a fault's icon. The fault's text appears in the
            // tooltip.
            if (s.paxos)
                for (LinkFault& fault : link.faults)
                    fault.text.clear();
            link.isActive = !link.isCut() && (exchangeMessages(one, other) || busy[a.value].contains(b));
            if (link.isActive || !link.faults.empty() || isRequested || link.isCut()) s.links.push_back(link);
        }
    }
}

bool isUnreachable(NodeId voter, NodeId leader, const TraceIndex& index) {
    return index.isLinkCut(leader, voter) || index.isLinkCut(voter, leader) || !index.node(voter).isAlive;
}

ProposalItem tallyOf(const ProposalState& p, const TraceIndex& index) {
    ProposalItem item{
        p.txn, p.leader,     TopologyText::proposalTitle(p), TopologyText::ackCountLabel(p, index.membership()),
        {},    p.isCommitted};
    for (const NodeId voter :
         (p.newVoters.empty() ? index.membership().voters : p.oldVoters.unite(p.newVoters)).nodes())
        item.voters.push_back({voter, p.loggedBy.contains(voter), p.durablyAckedBy().contains(voter),
                               isUnreachable(voter, p.leader, index)});
    return item;
}

/// Adds the tally of the first open slot of the newest leader among `nodes`, or else that of its last chosen slot.
void addSlotTally(TopologyScene& s, NodeSet nodes, bool canCommit, const TraceIndex& index) {
    const SlotState& log = *index.shownState().slotLog();
    Ballot ballot;
    for (const NodeId id : nodes.nodes())
        if (index.node(id).zab.role == trace::Role::Leading) ballot = std::max(ballot, index.node(id).zab.ballot());
    if (!ballot) return;
    const NodeId leader = ballot.proposer();
    const bool isChosen = log.openProposalCount(leader) == 0;
    const std::uint64_t slot = log.node(leader).lastExecutedSlot + (isChosen ? 0 : 1);
    const SlotProposal* proposal = log.slot(slot).proposalIn(ballot);
    if (!proposal || (isChosen && !canCommit)) return;
    const NodeSet counted = proposal->acknowledgedBy();
    ProposalItem& item =
        s.proposals.emplace_back(ProposalItem{{},
                                              leader,
                                              TopologyText::slotTitle(slot, isChosen),
                                              TopologyText::voteCountLabel(counted.size(), index.membership()),
                                              {},
                                              isChosen});
    for (const NodeId voter : index.membership().voters.nodes())
        item.voters.push_back({voter, proposal->progressOn(voter).receivedSeq != 0, counted.contains(voter),
                               isUnreachable(voter, leader, index)});
}

/// Adds the tally for the partition side that consists of `nodes`.
void addTally(TopologyScene& s, NodeSet nodes, bool canCommit, const TraceIndex& index) {
    if (index.shownState().slotLog()) return addSlotTally(s, nodes, canCommit, index);
    const ProposalState* shown = nullptr;
    for (const ProposalState& p : index.shownState().zab().proposals())
        if (nodes.contains(p.leader) && (!shown || shown->isCommitted || p.zxid.epoch() > shown->zxid.epoch()))
            shown = &p;
    // Once a leader can no longer commit, the user could mistake its earlier commit for a new one.
    if (shown && ((canCommit && !shown->isEpochOver) || !shown->isCommitted))
        s.proposals.push_back(tallyOf(*shown, index));
}

/// Adds the node's value of the znode at `path`.
void addZnodeValue(NodeCardData& out, const NodeState& node, const std::string& path, const TraceIndex& index) {
    if (!node.isAlive || path.empty()) return;
    out.path = TxnText::elidedPath(path);
    const tree::Znode* znode = node.tree.find(path);
    if (!znode) return;
    out.value = TxnText::describeData(znode->data);
    out.isValueNew = node.lastAppliedTxn && znode->mzxid == node.lastAppliedZxid &&
                     index.now() - node.lastAppliedAt < NewValueDuration;
}

NodeCardData slotCardData(const NodeState& node, const std::string& path, const TraceIndex& index) {
    const SlotNodeState& log = index.shownState().slotLog()->node(node.id);
    const auto slotText = [](std::uint64_t slot) {
        return slot == 0 ? QString(QChar(0x2013)) : NodeCardText::tr("slot %1").arg(slot);
    };
    NodeCardData out;
    out.fields[0] = {NodeCardText::tr("accepted"), slotText(log.lastAcceptedSlot)};
    out.fields[1] = {NodeCardText::tr("executed"), slotText(log.lastExecutedSlot), true};
    addZnodeValue(out, node, path, index);
    return out;
}

NodeCardData zabCardData(const NodeState& node, const std::string& path, const TraceIndex& index) {
    const trace::Tables& tables = index.tables();
    NodeCardData out;
    // A snapshot from the leader is in the data tree before it is on disk.
    out.fields[0] = {NodeCardText::tr("last zxid"),
                     toQString(std::max(tables.zxid(node.lastLoggedTxn), node.lastAppliedZxid))};
    out.fields[1] = {NodeCardText::tr("committed"),
                     node.lastCommittedTxn ? toQString(tables.zxid(node.lastCommittedTxn)) : QString(QChar(0x2013)),
                     true};
    // A restarted node applies its log only after it has joined a leader.
    if (node.lastAppliedZxid >= tables.zxid(node.lastCommittedTxn)) addZnodeValue(out, node, path, index);
    return out;
}

/// Shows the timestamp of the newest version, because timestamps decide conflicts under last-writer-wins.
NodeCardData storeCardData(const NodeState& node, const std::string& path, const TraceIndex& index) {
    const QString none(QChar(0x2013));
    NodeCardData out;
    out.fields[0] = {NodeCardText::tr("timestamp"), none};
    out.fields[1] = {NodeCardText::tr("written via"), none};
    out.path = TxnText::elidedPath(path);
    const std::vector<StoredVersion>* versions = node.versions.find(path);
    if (!versions) return out;
    const tree::Txn* newest = nullptr;
    QStringList values;
    for (const StoredVersion& version : *versions) {
        const tree::Txn& txn = *index.tables().txn(version.txn);
        if (!newest || txn.timeMs >= newest->timeMs) newest = &txn;
        if (!std::holds_alternative<tree::DeleteTxn>(txn.body)) values << TxnText::describeData(tree::dataOf(txn.body));
    }
    // The epoch field of a version's zxid holds the server that accepted the write.
    out.fields[1].value = NodeCardText::tr("node %1").arg(newest->zxid.epoch().value);
    out.fields[0].value = TxnText::timestampText(*newest);
    out.value = values.join(u" | ");
    out.isValueNew = index.now() - versions->back().storedAt < NewValueDuration;
    return out;
}

/// Returns true if the current leader is from a later epoch and its history lacks the transaction. An acknowledged
/// write can be lost this way only after a fault outside the fault model.
bool isTransactionLost(Zxid zxid, const TraceIndex& index) {
    constexpr int MaxLookback = 2000;  // number of transactions to search
    const NodeId leader = index.shownState().leader();
    if (!leader || index.shownState().slotLog() || !index.node(leader).isServing ||
        index.node(leader).zab.epoch <= zxid.epoch())
        return false;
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

TopologyScene buildScene(const TraceIndex& index, const ViewState& state, const SceneInteractionState& focus,
                         const RequestTracker& requests) {
    TopologyScene s;
    const std::vector<PartitionSide> sides = partitionSides(index.shownState(), index.membership());
    for (const PartitionSide& side : sides) {
        const QString share = voteShareText(side, index.membership());
        s.sides.push_back({side.nodes, side.status, partitionSideTitle(side, index.membership()),
                           share + QLatin1Char('\n') + sideStatusText(side)});
    }
    const bool isPaxos = index.settings().protocol == Protocol::Paxos;
    if (isPaxos) s.paxos = buildPaxosScene(index);
    if (!isPaxos) s.connectivity = connectivitySummaryOf(index.shownState(), index.membership());
    s.visibleLinks = MessageVisibilityFilter(index, !s.sides.empty());
    if (focus.isKeyboardFocus && !focus.focusedItem.second) s.focusedNode = focus.focusedItem.first;
    if (focus.focusedItem.second) s.focusedLink = focus.focusedItem;
    const NodeSet voting = electorate(sides, index);
    for (const auto& [id, node] : index.nodes()) {
        s.nodes.push_back(nodeItem(node, index));
        if (voting.contains(id) && node.zab.role == trace::Role::Looking && node.zab.vote.leader)
            s.nodes.back().detailText = TopologyText::voteLabel(node);
        s.nodes.back().isSelected = id == state.selectedNode();
        if (!isPaxos) continue;
        // Paxos has no ZAB roles, so draw its nodes in the follower style.
        s.nodes.back().role = trace::Role::Following;
        s.nodes.back().isVoter = true;
    }
    addLinks(s, index, state, focus);
    std::vector<PlacedClient> clients = clientsAt(index.shownState(), requests);
    findWatches(clients, index.shownState(), index.clientIndex(), index.tables());
    const auto isLost = [&index](Zxid zxid) { return isTransactionLost(zxid, index); };
    s.cards = extractClientCards(clients, {index.now(), focus.isPaused, isLost, index.shownState().lastCutTime()},
                                 state.selectedNode());
    for (const PlacedClient& client : clients) {
        const auto it = std::ranges::find(s.nodes, client.node, &NodeItem::id);
        if (it != s.nodes.end()) it->clients.push_back(clientSymbolOf(client));
    }
    if (sides.empty()) addTally(s, index.membership().allMembers(), true, index);
    for (const PartitionSide& side : sides)
        addTally(s, side.nodes, side.status == SideStatus::HasQuorum, index);
    return s;
}

std::string displayedZnodePath(const TraceIndex& index, const ViewState& state) {
    return state.displayedZnode().isEmpty() ? index.shownState().lastWrittenPath()
                                            : state.displayedZnode().toStdString();
}

void addNodeCardData(TopologyScene& scene, const TraceIndex& index, const ViewState& state) {
    const std::string path = displayedZnodePath(index, state);
    const auto dataOf = index.shownState().isLeaderless() ? storeCardData
                        : index.shownState().slotLog()    ? slotCardData
                                                          : zabCardData;
    for (NodeItem& node : scene.nodes) {
        node.data = dataOf(index.node(node.id), path, index);
        node.data.isInferred = index.settings().coverage.state == trace::Evidence::Inferred;
    }
}

}  // namespace qs::app
