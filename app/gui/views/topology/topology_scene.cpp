#include "app/gui/views/topology/topology_scene.h"

#include <algorithm>

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/views/topology/topology_text.h"
#include "app/model/index/caption.h"
#include "app/model/store/replay.h"
#include "app/model/text/fault_text.h"
#include "app/model/text/paxos_text.h"
#include "app/model/text/role_text.h"
#include "app/model/text/site_text.h"

namespace qs::views {

namespace {

/// With more nodes, the idle links would form a mesh that hides the active ones.
constexpr int MaxNodesWithIdleLinks = 5;

// --- Nodes and clients ---------------------------------------------------------------------------------------------

/// Returns the path of the znode whose value the cards show, or an empty string if nothing has been written.
std::string displayedZnodePath(const model::TraceIndex& index, const model::ViewState& state) {
    if (state.replay() && !state.replay()->path.empty()) return state.replay()->path;
    return state.displayedZnode().isEmpty() ? index.shownState().lastWrittenPath()
                                            : state.displayedZnode().toStdString();
}

NodeItem nodeItem(const model::NodeState& node, const std::string& path, const model::TraceIndex& index) {
    NodeItem out;
    out.id = node.id;
    out.name = index.nameOf(node.id);
    out.role = node.role;
    out.roleText = roleText(node, index.shownState().storeRules());
    out.alive = node.isAlive;
    out.frozen = node.isFrozen;
    out.isCrashed = node.hasStarted && !node.isAlive && node.exitKind != trace::ExitKind::Shutdown;
    out.data = model::presenterOf(index).cardOf(node, path, index);
    if (!node.isVoter && node.role == trace::Role::Looking) out.data.term = TopologyText::tr("observer");
    if (node.isDiskWiped) {
        out.data = {};
        out.data.placeholder = TopologyText::tr("disk wiped");
    }
    out.candidacy = model::presenterOf(index).candidacyOf(node, index);
    out.faultDescriptions = model::faultBadgeTexts(node.id, {}, index);

    if (index.settings().coverage.isFromLogs())
        out.data.placeholder = out.data.position.label = out.data.position.value = QString();
    if (index.settings().coverage.state == trace::Evidence::Inferred)
        out.data.remark = {TopologyText::tr("inferred"), {}};
    return out;
}

QString paxosRoleText(NodeId node, const PaxosRules& rules) {
    if (rules.proposers == rules.acceptors) return TopologyText::tr("Node");
    if (rules.proposers.contains(node)) return TopologyText::tr("Proposer");
    return rules.acceptors.contains(node) ? TopologyText::tr("Acceptor") : TopologyText::tr("Learner");
}

/// Adds the roles, the headline, and a chip for each value that a client has asked a proposer for.
void addPaxos(TopologyScene& scene, const model::TraceIndex& index, bool withholdsVerdict) {
    const PaxosRules& rules = index.settings().paxosRules;
    const model::PaxosState& paxos = index.shownState().paxos();

    scene.roles = {rules.proposers};
    if (rules.acceptors != rules.proposers) scene.roles = {rules.proposers, rules.acceptors, rules.learners};

    for (NodeItem& node : scene.nodes) {
        node.role = trace::Role::Following;  // Paxos has no leader, so all cards have the same style.
        if (node.alive && !node.frozen) node.roleText = paxosRoleText(node.id, rules);

        const trace::TextRef wanted = paxos.node(node.id).requestedValue;
        if (wanted.index == 0) continue;

        const QString wish = TopologyText::tr("wants %1").arg(index.textOf(wanted));
        node.clients.chips = {{.client = {}, .externalConnection = {}, .name = wish, .details = wish}};
    }

    if (withholdsVerdict) return;
    const model::PaxosStatus status = model::paxosStatus(index.shownState(), index.tables());
    scene.headline = {.text = status.text, .reportsViolation = status.isUnsafe};
    if (status.value.index != 0) scene.headline.value = {index.textOf(status.value), paxos.indexOf(status.value)};
}

ClientFlight flightOfRecord(const trace::Record& record) {
    if (trace::as<trace::ClientCall>(record)) return ClientFlight::Request;
    return trace::as<trace::WatchFired>(record) ? ClientFlight::Notification : ClientFlight::Response;
}

std::map<ConnectionId, ClientFlight> replayedClients(const model::ViewState& state, const model::RecordStore& records) {
    std::map<ConnectionId, ClientFlight> out;
    for (const model::Replay::ClientFlight& flight : state.replay()->clientFlights) {
        if (state.replayPosition() < flight.departure) continue;

        ClientFlight& current = out[flight.connection];
        if (state.replayPosition() < flight.arrival) current = flightOfRecord(records.at(flight.seq));
    }
    return out;
}

bool hasServedSince(NodeId node, VirtualTime time, const model::TraceIndex& index) {
    const analysis::RoleHistory& roles = index.intervals().roles();
    for (const analysis::NodeSpan* span = &roles.spanAt(node, index.shownState().seq());
         span->seq > 0 && span->startTime > time; span = &roles.spanAt(node, span->seq - 1))
        if (span->isServing && !span->isFrozen && span->role != trace::Role::Looking) return true;
    return false;
}

void addClients(TopologyScene& scene, const model::TraceIndex& index, const model::ViewState& state,
                const analysis::RequestTracker& requests) {
    std::vector<model::PlacedClient> clients = model::clientsAt(index.shownState(), requests);
    model::findWatches(clients, index.shownState(), index.clientDirectory(), requests, index.tables());

    std::map<NodeId, std::vector<model::PlacedClient>> clientsByNode;
    for (model::PlacedClient& client : clients)
        clientsByNode[client.node].push_back(std::move(client));

    ChipContext context{.now = index.now(), .selectedClient = state.selectedClient()};
    context.lastCutTime = index.shownState().lastCutTime();
    context.isTransactionLost = [&index](Zxid zxid) { return model::presenterOf(index).hasLostWrite(zxid, index); };
    if (state.replay()) context.replayed = replayedClients(state, index.records());

    for (NodeItem& node : scene.nodes) {
        if (!clientsByNode.contains(node.id)) continue;

        const analysis::NodeSpan& role = index.intervals().roles().spanAt(node.id, index.shownState().seq());
        context.lastRoleChangeTime = role.startTime;
        context.hasServedSince = [&](VirtualTime time) { return hasServedSince(node.id, time, index); };
        node.clients = chipsOf(std::move(clientsByNode[node.id]), context);
    }
}

// --- Regions -------------------------------------------------------------------------------------------------------

RegionItem regionOfSide(const model::PartitionSide& side) {
    return {.nodes = side.nodes,
            .status = side.status,
            .title = model::partitionSideTitle(side),
            .shortTitle = model::sideStatusText(side)};
}

RegionItem regionOfSite(const Site& site, const std::vector<RegionItem>& sides, const model::TraceIndex& index) {
    const auto isDown = [&index](NodeId id) { return index.node(id).hasStarted && !index.node(id).isAlive; };
    const auto containsSite = [&site](const RegionItem& side) { return site.nodes.without(side.nodes).empty(); };

    RegionItem out;
    if (site.nodes.empty()) {
        out.placeholderText = TopologyText::tr("No nodes");
    } else if (std::ranges::all_of(site.nodes.nodes(), isDown)) {
        out.title = out.shortTitle = TopologyText::tr("down", "a site");
    } else if (const auto side = std::ranges::find_if(sides, containsSite); side != sides.end()) {
        out = *side;
        if (side->nodes != site.nodes) out.title = out.shortTitle;  // The count would include other sites.
    }

    out.nodes = site.nodes;
    out.siteName = model::siteName(site);
    return out;
}

void addSites(TopologyScene& scene, const model::TraceIndex& index, const SceneOptions& options) {
    const Sites sites = index.shownState().sites();
    for (std::size_t i = 0; i < sites.list.size(); ++i) {
        RegionItem& item = scene.sites.emplace_back(regionOfSite(sites.list[i], scene.sides, index));
        item.isDropTarget = options.dropSite == i;
        if (item.nodes.empty() && options.canMoveNodes) item.placeholderText = TopologyText::tr("Drag a node here");

        for (std::size_t other = 0; other < i; ++other) {
            const QString time = durationText(sites.roundTrip(other, i));
            scene.roundTrips.push_back({TopologyText::tr("%1 round trip").arg(time), time,
                                        model::areSeparated(sites.list[other].nodes, item.nodes, index.shownState())});
        }
    }
}

// --- Links ---------------------------------------------------------------------------------------------------------

bool affectsBothDirections(Fault fault, const trace::ActiveFaults& faults) {
    std::swap(fault.from, fault.to);
    const Fault* reverse = faults.find(fault);
    return reverse && *reverse == fault;
}

std::vector<LinkFault> faultsOf(DirectedLink ends, const model::TraceIndex& index) {
    const bool isPaxos = index.traits().hasRoles;
    std::vector<LinkFault> out;
    bool isHeldByScenario = false;
    for (const trace::ActiveFault& fault : index.shownState().faults().all()) {
        if (DirectedLink(std::minmax(fault.from, fault.to)) != ends) continue;

        if (model::isForPresentation(fault)) {
            isHeldByScenario = true;
            continue;
        }

        // A fault that affects both directions alike has one label.
        const bool isMutual = affectsBothDirections(fault, index.shownState().faults());
        QString label = model::faultBadgeText(fault, index);
        if (label.isEmpty() || (isMutual && fault.from > fault.to)) continue;
        if (isMutual) label.replace(u'→', u'↔');

        // Paxos links cross each other, so there is space only for an icon. The tooltip has the text.
        out.push_back({fault.kind, isPaxos ? QString() : label});
    }

    if (isHeldByScenario && !isPaxos) out.push_back({.kind = FaultKind::Hold, .text = {}, .isScenarioHold = true});
    return out;
}

/// Returns true if the link normally carries messages other than heartbeats: proposals from a leader to its followers,
/// the messages between a LOOKING node and another one or a leader, or writes between the servers of an AP store.
bool exchangeMessages(const model::NodeState& a, const model::NodeState& b) {
    if (!a.isRunning() || !b.isRunning()) return false;
    const auto seeksLeader = [](const model::NodeState& node) { return node.role == trace::Role::Looking; };
    const auto takesPart = [&](const model::NodeState& node) {
        return seeksLeader(node) || node.role == trace::Role::Leading;
    };
    if ((seeksLeader(a) && takesPart(b)) || (seeksLeader(b) && takesPart(a))) return true;
    // The servers of an eventually consistent (AP) store are followers without a leader.
    if (a.role == trace::Role::Following && !a.leader && !b.leader) return true;
    return (a.role == trace::Role::Leading && b.leader == a.id) || (b.role == trace::Role::Leading && a.leader == b.id);
}

bool isLink(const StageItem& item, DirectedLink ends) {
    return item == StageItem(ends) || item == StageItem(DirectedLink{ends.second, ends.first});
}

/// Returns true if the item is the link or one of its nodes.
bool touches(const StageItem& item, DirectedLink ends) {
    return isLink(item, ends) || item == StageItem(ends.first) || item == StageItem(ends.second);
}

std::size_t regionOf(NodeId node, std::span<const RegionItem> regions) {
    const auto found = std::ranges::find_if(regions, [node](const auto& each) { return each.nodes.contains(node); });
    return static_cast<std::size_t>(found - regions.begin());
}

/// Returns true if a gap between two regions or the footnote stands for the cut of this link.
bool isCutShownAsWhole(const TopologyScene& scene, DirectedLink ends) {
    if (scene.sites.empty()) {
        const bool isSmallRing = scene.regions().empty() && std::ssize(scene.nodes) <= MaxNodesWithIdleLinks;
        return !scene.sides.empty() && !isSmallRing;
    }

    const std::size_t one = regionOf(ends.first, scene.sites);
    const std::size_t other = regionOf(ends.second, scene.sites);
    return one != other && scene.roundTrips.at(Sites::pairOf(one, other)).isCut;
}

bool isShownWhileIdle(const TopologyScene& scene, DirectedLink ends, const PaxosRules& rules) {
    // The link between a proposer and a learner passes behind the acceptors.
    if (scene.roles.size() > 1) {
        const bool hasAcceptor = rules.acceptors.contains(ends.first) || rules.acceptors.contains(ends.second);
        return hasAcceptor && rules.acceptors.size() <= MaxNodesWithIdleLinks;
    }

    const std::size_t side = regionOf(ends.first, scene.sides);
    const auto nodeCount = side < scene.sides.size() ? scene.sides[side].nodes.size() : std::ssize(scene.nodes);
    return nodeCount <= MaxNodesWithIdleLinks;
}

/// Adds the links to draw. A large ensemble shows only those with messages or faults, and those of the selected or
/// hovered item.
void addLinks(TopologyScene& scene, const model::TraceIndex& index, const model::ViewState& state,
              const SceneOptions& options) {
    std::array<NodeSet, NodeId::MaxTraceableId + 1> busy;  // for each node, the nodes that exchange messages with it
    for (const auto& [sent, flight] : index.inFlightMessages()) {
        if (!scene.visibleLinks.isMessageVisible(flight, state)) continue;
        busy[std::min(flight.from, flight.message.to).value].insert(std::max(flight.from, flight.message.to));
    }

    const PaxosRules& rules = index.settings().paxosRules;
    for (const auto& [a, one] : index.nodes()) {
        for (const auto& [b, other] : index.nodes()) {
            if (b <= a || !canCommunicate(a, b, rules)) continue;

            const DirectedLink ends{a, b};
            const bool isFocused = isLink(options.focusedItem, ends);
            if (index.isLinkCut(a, b) && isCutShownAsWhole(scene, ends) && !isFocused) continue;

            LinkItem link{.from = a,
                          .to = b,
                          .isCutForward = index.isLinkCut(a, b),
                          .isCutBackward = index.isLinkCut(b, a),
                          .faults = faultsOf(ends, index)};
            link.isActive = !link.isCut() && (exchangeMessages(one, other) || busy[a.value].contains(b));
            link.hasHalo =
                isFocused || isLink(options.hoveredItem, ends) || std::ranges::contains(options.crossedLinks, ends);

            const bool isRequested =
                link.hasHalo || touches(options.hoveredItem, ends) || touches(state.selectedNode(), ends);
            link.isFaded = !isRequested && one.role == trace::Role::Looking && other.role == trace::Role::Looking;

            const bool isIdle = !link.isActive && link.faults.empty() && !link.isCut();
            if (!isIdle || isRequested || isShownWhileIdle(scene, ends, rules)) scene.links.push_back(link);
        }
    }
}

// --- The footnote --------------------------------------------------------------------------------------------------

QString detailsOf(const NodeItem& node, const QString& processLabel) {
    const model::NodeCardData& data = node.data;
    QStringList parts{TopologyText::tr("Node %1").arg(node.name), processLabel, node.roleText, data.term};
    for (const model::NodeCardData::Field& field : {data.position, data.commitPoint, data.remark})
        parts << field.text();
    parts << node.faultDescriptions;
    parts << (data.value.isEmpty() ? data.placeholder : data.subject + u' ' + data.value);

    parts.removeAll(QString());
    return parts.join(u" · ");
}

/// Explains why a node stays without a leader although there is one.
QString cutOffNote(const model::ClusterState& state) {
    for (const NodeId id : model::nodesCutOffFromLeader(state).nodes()) {
        const model::NodeState& node = state.node(id);
        if (node.role != trace::Role::Looking && node.isServing) continue;

        const NodeSet peers = model::reachableVoters(id, state).without(NodeSet::of(id));
        if (peers.size() != 1) return TopologyText::tr("Node %1 needs a direct link to the leader.").arg(id.value);
        return TopologyText::tr("Node %1 reaches node %2, but needs a direct link to the leader.")
            .arg(toQString(id), nodeListPhrase(peers));
    }
    return {};
}

QString footnoteOf(const TopologyScene& scene, const model::TraceIndex& index, const SceneOptions& options) {
    const auto selected = std::ranges::find(scene.nodes, true, &NodeItem::isSelected);
    if (selected != scene.nodes.end())
        return detailsOf(*selected, processLabelOf(selected->id, options.processLabels, index));

    for (const NodeItem& node : scene.nodes)
        for (const ClientChip& chip : node.clients.chips)
            if (chip.isSelected) return chip.details;

    if (scene.sides.empty()) return cutOffNote(index.shownState());
    if (scene.sides.size() <= MaxRegions) return {};

    QStringList sides;
    for (const RegionItem& side : scene.sides)
        sides << nodeListText(side.nodes);
    return TopologyText::tr("The network has %1 sides: %2.").arg(sides.size()).arg(sides.join(u" | "));
}

}  // namespace

Grouping TopologyScene::grouping() const {
    if (!roles.empty()) return Grouping::Roles;
    if (!sites.empty()) return Grouping::Sites;
    return sides.empty() || sides.size() > MaxRegions ? Grouping::None : Grouping::Partition;
}

bool TopologyScene::hasLink(DirectedLink link) const {
    return std::ranges::any_of(links, [link](const LinkItem& each) { return isLink(link, each.ends()); });
}

std::span<const RegionItem> TopologyScene::regions() const {
    return grouping() == Grouping::Partition ? sides : sites;
}

std::vector<NodeSet> TopologyScene::groups() const {
    std::vector<NodeSet> out = roles;
    std::ranges::transform(regions(), std::back_inserter(out), &RegionItem::nodes);
    if (!out.empty()) return out;

    NodeSet all;
    for (const NodeItem& node : nodes)
        all.insert(node.id);
    return {all};
}

bool canCommunicate(NodeId a, NodeId b, const PaxosRules& rules) {
    if (rules.proposers == rules.acceptors) return true;
    const auto areBoth = [a, b](const NodeSet& role) { return role.contains(a) && role.contains(b); };
    return !areBoth(rules.proposers) && !areBoth(rules.acceptors) && !areBoth(rules.learners);
}

TopologyScene buildScene(const model::TraceIndex& index, const model::ViewState& state, const SceneOptions& options,
                         const analysis::RequestTracker& requests) {
    TopologyScene scene;
    for (const model::PartitionSide& side : model::partitionSides(index.shownState()))
        scene.sides.push_back(regionOfSide(side));
    scene.visibleLinks = MessageVisibilityFilter(index, !scene.sides.empty());

    const std::string path = displayedZnodePath(index, state);
    for (const auto& [id, node] : index.nodes()) {
        NodeItem& item = scene.nodes.emplace_back(nodeItem(node, path, index));
        item.isSelected = id == state.selectedNode() || options.focusedItem == StageItem(id);
    }

    if (index.traits().hasRoles) {
        addPaxos(scene, index, state.isAwaitingPrediction());
    } else {
        if (options.showsSites) addSites(scene, index, options);
        addClients(scene, index, state, requests);
    }

    addLinks(scene, index, state, options);
    scene.footnote = footnoteOf(scene, index, options);
    return scene;
}

QString processLabelOf(NodeId node, const std::map<NodeId, QString>& labels, const model::TraceIndex& index) {
    if (!labels.contains(node) || !index.node(node).isAlive) return {};

    const std::vector<analysis::NodeSpan>& spans = index.intervals().roles().spans(node);
    const auto later = std::ranges::upper_bound(spans, index.shownState().seq(), {}, &analysis::NodeSpan::seq);
    return std::ranges::all_of(later, spans.end(), &analysis::NodeSpan::isAlive) ? labels.at(node) : QString();
}

std::optional<DirectedLink> linkAt(const TopologyScene& scene, const TopologyLayout& layout, QPointF point) {
    constexpr qreal Reach = 10;
    std::optional<DirectedLink> out;
    qreal nearest = Reach;
    for (const LinkItem& link : scene.links) {
        const qreal distance = distanceToSegment(point, linkLine(layout, link.ends()));
        if (distance >= nearest) continue;

        nearest = distance;
        out = link.ends();
    }
    return out;
}

}  // namespace qs::views
