#include "app/gui/views/topology/topology_scene.h"

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/views/topology/topology_text.h"
#include "app/model/clients/client_info.h"
#include "app/model/index/caption.h"
#include "app/model/store/replay.h"
#include "app/model/text/fault_text.h"
#include "app/model/text/paxos_text.h"
#include "app/model/text/role_text.h"
#include "app/model/text/site_text.h"
#include "engine/trace/command/keywords.h"

namespace qs::views {

namespace {

/// With more nodes, the idle links would form a mesh that hides the active ones.
constexpr std::size_t MaxNodesWithIdleLinks = 5;

NodeItem nodeItem(const model::NodeState& n, const model::TraceIndex& index) {
    NodeItem item;
    item.id = n.id;
    item.name = model::nodeDisplayName(n.id, index.tables());
    item.role = n.role;
    item.hasStarted = n.hasStarted;
    item.alive = n.isAlive;
    item.frozen = n.isFrozen;
    item.isVoter = n.isVoter;
    item.isCrashed = n.hasStarted && !n.isAlive && n.exitKind != trace::ExitKind::Shutdown;
    item.candidacy = model::presenterOf(index).candidacyOf(n, index);
    item.roleText = roleText(n, index.shownState().storeRules());
    item.faultDescriptions = model::faultBadgeTexts(n.id, {}, index);
    return item;
}

/// Returns the voters that can elect a leader: those in a group that is connected and forms a quorum.
NodeSet electorate(const std::vector<model::PartitionSide>& sides, const model::TraceIndex& index) {
    NodeSet out;
    for (const model::PartitionSide& side : sides)
        if (side.status == model::SideStatus::Electing) out = out.unite(side.runningVoters);
    if (!sides.empty()) return out;
    for (const NodeId voter : index.membership().voters.nodes())
        if (index.node(voter).isAlive && !index.node(voter).isFrozen) out.insert(voter);
    return index.membership().isQuorum(out) ? out : NodeSet();
}

/// Counts the votes for the candidate that is ahead in the newest round of the `voters`. A node that merely looks for
/// an established leader causes no election.
std::optional<model::ProposalItem> electionOf(const std::vector<NodeItem>& nodes, NodeSet voters,
                                              const Membership& membership) {
    std::map<std::uint32_t, std::map<NodeId, NodeSet>> rounds;
    for (const NodeItem& node : nodes) {
        if (!voters.contains(node.id)) continue;
        if (node.candidacy) {
            rounds[node.candidacy->round][node.candidacy->votesFor].insert(node.id);
        } else if (node.role == trace::Role::Leading) {
            return std::nullopt;
        }
    }
    if (rounds.empty()) return std::nullopt;

    const auto& [round, votes] = *rounds.rbegin();
    const auto rank = [](const auto& each) { return std::pair(each.second.size(), each.first); };
    const auto& [candidate, supporters] = *std::ranges::max_element(votes, {}, rank);
    const QString count = TopologyText::tr("%1 of %2 votes").arg(supporters.size()).arg(membership.voters.size());

    model::ProposalItem out;
    // The candidate may have crashed or be on another side. The tally belongs to the side of its supporters.
    out.leader = voters.contains(candidate) ? candidate : supporters.nodes().front();
    out.title = TopologyText::tr("node %1 in round %2").arg(candidate.value).arg(round);
    out.ackCountText = model::withQuorumSize(count, membership);
    for (const NodeId voter : membership.voters.nodes())
        out.voters.push_back(
            {.id = voter, .isAcknowledged = supporters.contains(voter), .isUnreachable = !voters.contains(voter)});
    return out;
}

std::vector<LinkFault> faultsOf(DirectedLink link, const model::TraceIndex& index) {
    std::vector<LinkFault> out;
    for (const trace::ActiveFault& fault : index.shownState().faults().all()) {
        if (DirectedLink{fault.from, fault.to} != link || model::isForPresentation(fault)) continue;
        if (const QString label = model::faultBadgeText(fault, index); !label.isEmpty())
            out.push_back({fault.kind, label});
    }
    return out;
}

/// Returns true if a scenario holds messages between the two nodes to present them one at a time.
bool isScenarioHold(NodeId a, NodeId b, const model::TraceIndex& index) {
    return std::ranges::any_of(index.shownState().faults().all(), [&](const trace::ActiveFault& fault) {
        const bool isOnLink = std::minmax(fault.from, fault.to) == std::minmax(a, b);
        return isOnLink && model::isForPresentation(fault);
    });
}

/// Returns true if the link normally carries messages other than heartbeats: proposals from a leader to its followers,
/// votes between LOOKING nodes, or writes between the servers of an AP store.
bool exchangeMessages(const model::NodeState& a, const model::NodeState& b) {
    if (!a.isAlive || !b.isAlive || a.isFrozen || b.isFrozen) return false;
    if (a.role == trace::Role::Looking && b.role == trace::Role::Looking) return true;
    // The servers of an eventually consistent (AP) store are followers without a leader.
    if (a.role == trace::Role::Following && !a.leader && !b.leader) return true;
    return (a.role == trace::Role::Leading && b.leader == a.id) || (b.role == trace::Role::Leading && a.leader == b.id);
}

/// Sets `connectedSince` to the time at which the client's node first served again after the last response. A later
/// outage must not make an old failure look current.
void noteFirstRecovery(model::PlacedClient& client, const model::TraceIndex& index) {
    if (!client.lastRequest || !index.nodes().contains(client.node)) return;
    const VirtualTime failedAt = client.sessionLostAt.value_or(client.lastRequest->respondedAt);
    for (const analysis::NodeSpan* span = &index.intervals().roles().spanAt(client.node, index.shownState().seq());
         span->seq > 0 && span->startTime > failedAt;
         span = &index.intervals().roles().spanAt(client.node, span->seq - 1))
        if (span->isServing && !span->isFrozen && span->role != trace::Role::Looking)
            client.connectedSince = span->startTime;
}

/// Adds a note to each node that has given up on the leader because their link is cut.
void addCutOffNotes(std::vector<NodeItem>& nodes, const model::ClusterState& state) {
    const NodeSet cutOff = model::nodesCutOffFromLeader(state);
    for (NodeItem& node : nodes) {
        if (!cutOff.contains(node.id)) continue;
        if (node.role != trace::Role::Looking && state.node(node.id).isServing) continue;

        NodeSet peers = model::reachableVoters(node.id, state);
        peers.erase(node.id);
        if (peers.size() == 1) {
            node.note =
                TopologyText::tr("Reaches node %1, but needs a direct link to the leader.").arg(nodeListPhrase(peers));
        } else {
            node.note = TopologyText::tr("Needs a direct link to the leader.");
        }
    }
}

bool touches(DirectedLink item, NodeId a, NodeId b) {
    if (!item.second) return item.first == a || item.first == b;
    return item == DirectedLink{a, b} || item == DirectedLink{b, a};
}

/// Returns the selected link or node. Its links are drawn even if they are inactive.
DirectedLink selectedItem(const SceneInteractionState& focus, const model::ViewState& state) {
    return focus.focusedItem.second || focus.isKeyboardFocus ? focus.focusedItem
                                                             : DirectedLink{state.selectedNode(), {}};
}

bool hasHalo(NodeId a, NodeId b, const SceneInteractionState& focus) {
    const auto isThisLink = [a, b](DirectedLink item) { return item.second && touches(item, a, b); };
    return isThisLink(focus.hoveredItem) || isThisLink(focus.focusedItem) ||
           std::ranges::any_of(focus.crossedLinks, isThisLink);
}

SiteItem siteItem(const Site& site, const std::vector<model::PartitionSide>& sides, const model::TraceIndex& index) {
    SiteItem out;
    out.nodes = site.nodes;
    out.name = model::siteName(site);
    if (site.nodes.empty()) return out;

    const auto isDown = [&index](NodeId id) { return index.node(id).hasStarted && !index.node(id).isAlive; };
    if (std::ranges::all_of(site.nodes.nodes(), isDown)) {
        out.statusText = out.shortStatusText = TopologyText::tr("down", "a site");
        return out;
    }

    for (const model::PartitionSide& side : sides) {
        if (!site.nodes.without(side.nodes).empty()) continue;

        out.status = side.status;
        out.statusText = model::partitionSideTitle(side, index.membership());
        out.shortStatusText = model::sideStatusText(side);
    }
    return out;
}

void addSites(TopologyScene& s, const std::vector<model::PartitionSide>& sides, const model::TraceIndex& index,
              const SceneInteractionState& focus) {
    const Sites sites = index.shownState().sites();
    for (std::size_t i = 0; i < sites.list.size(); ++i) {
        SiteItem& item = s.sites.emplace_back(siteItem(sites.list[i], sides, index));
        item.isHighlighted = focus.highlightedSite == i;
        if (item.nodes.empty())
            item.placeholderText =
                focus.canMoveNodes ? TopologyText::tr("Drag a node here") : TopologyText::tr("No nodes");

        for (std::size_t other = 0; other < i; ++other) {
            const QString time = durationText(sites.roundTrip(other, i));
            s.roundTrips.push_back({TopologyText::tr("%1 round trip").arg(time), time,
                                    model::areSeparated(sites.list[other].nodes, item.nodes, index.shownState())});
        }
    }
}

/// Returns true if the scene shows the cut of this link as a gap between partition sides, or as a cut between sites.
bool isCutShownAsWhole(const TopologyScene& s, NodeId a, NodeId b) {
    if (s.sites.empty()) return !s.sides.empty();

    const auto siteOf = [&s](NodeId node) {
        const auto site =
            std::ranges::find_if(s.sites, [node](const SiteItem& each) { return each.nodes.contains(node); });
        return static_cast<std::size_t>(site - s.sites.begin());
    };
    return siteOf(a) != siteOf(b) && s.roundTrips.at(Sites::pairOf(siteOf(a), siteOf(b))).isCut;
}

/// Adds the links to draw. A large ensemble shows only those with messages or faults, and those of the selected or
/// hovered item.
void addLinks(TopologyScene& s, const model::TraceIndex& index, const model::ViewState& state,
              const SceneInteractionState& focus) {
    std::array<NodeSet, NodeId::MaxTraceableId + 1> busy;  // for each node, the nodes that exchange messages with it
    for (const auto& [sent, flight] : index.inFlightMessages()) {
        if (!s.visibleLinks.isMessageVisible(flight, state)) continue;
        busy[std::min(flight.from, flight.message.to).value].insert(std::max(flight.from, flight.message.to));
    }
    const bool showsIdleLinks = index.nodes().size() <= MaxNodesWithIdleLinks;
    const DirectedLink item = selectedItem(focus, state);
    for (const auto& [a, one] : index.nodes()) {
        for (const auto& [b, other] : index.nodes()) {
            if (b <= a || !canCommunicate(a, b, index.settings().paxosRules)) continue;
            const bool isRequested = touches(focus.hoveredItem, a, b) || touches(item, a, b);
            const bool crossesPartition = index.isLinkCut(a, b) && isCutShownAsWhole(s, a, b);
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
            link.isFaded = !isRequested && one.role == trace::Role::Looking && other.role == trace::Role::Looking;
            link.hasHalo = hasHalo(a, b, focus);
            const bool isIdle = !link.isActive && link.faults.empty() && !link.isCut();
            if (!isIdle || showsIdleLinks || isRequested || link.hasHalo) s.links.push_back(link);
        }
    }
}

ClientMessage clientMessageOf(const model::Replay::ClientFlight& flight, const model::RecordStore& records) {
    using enum ClientMessage::Kind;
    ClientMessage out{Response, QStringLiteral("RESPONSE"), flight.departure, flight.arrival - flight.departure};
    if (const auto* call = trace::as<trace::ClientCall>(records.at(flight.seq))) {
        out.kind = Request;
        out.label = toQString(trace::opcodeName(call->opcode));
        for (const auto& [keyword, verb] : command::ClientVerbKeywords)
            if (verb == analysis::verbForOpcode(call->opcode)) out.label = toQString(keyword).toUpper();
    } else if (const auto* fired = trace::as<trace::WatchFired>(records.at(flight.seq))) {
        out.kind = Notification;
        out.label = toQString(fired->type);
    }
    return out;
}

std::optional<ReplayedClients> replayedClientsOf(const model::ViewState& state, const model::RecordStore& records) {
    if (!state.replay()) return std::nullopt;

    ReplayedClients out;
    for (const model::Replay::ClientFlight& flight : state.replay()->clientFlights) {
        if (state.replayPosition() < flight.departure) continue;

        std::optional<ClientMessage>& message = out[flight.connection];
        if (state.replayPosition() < flight.arrival) message = clientMessageOf(flight, records);
    }
    return out;
}

/// Removes the texts that say how many votes are required, and what can still be chosen. The marks of the voters stay.
void withholdVerdicts(TopologyScene& scene) {
    for (model::ProposalItem& tally : scene.proposals)
        tally.ackCountText.clear();
    if (scene.election) scene.election->ackCountText.clear();
    if (!scene.paxos) return;

    scene.paxos->headline.clear();
    for (BallotTallyItem& tally : scene.paxos->tallies)
        tally.summary.clear();
}

}  // namespace

bool canCommunicate(NodeId a, NodeId b, const PaxosRules& rules) {
    if (rules.proposers == rules.acceptors) return true;
    const auto areBoth = [a, b](const NodeSet& role) { return role.contains(a) && role.contains(b); };
    return !areBoth(rules.proposers) && !areBoth(rules.acceptors) && !areBoth(rules.learners);
}

TopologyScene buildScene(const model::TraceIndex& index, const model::ViewState& state,
                         const SceneInteractionState& focus, const analysis::RequestTracker& requests) {
    TopologyScene s;
    const std::vector<model::PartitionSide> sides = model::partitionSides(index.shownState());
    for (const model::PartitionSide& side : sides) {
        const QString share = model::voteShareText(side, index.membership());
        s.sides.push_back({side.nodes, side.status, model::partitionSideTitle(side, index.membership()),
                           share + QLatin1Char('\n') + model::sideStatusText(side)});
    }
    const model::ProtocolPresenter& presenter = model::presenterOf(index);
    if (traitsOf(index.settings().protocol).hasRoles) s.paxos = buildPaxosScene(index);
    if (!s.paxos) addSites(s, sides, index, focus);
    s.visibleLinks = MessageVisibilityFilter(index, !s.sides.empty());
    if (focus.isKeyboardFocus && !focus.focusedItem.second) s.focusedNode = focus.focusedItem.first;
    const NodeSet voting = electorate(sides, index);
    for (const auto& [id, node] : index.nodes()) {
        s.nodes.push_back(nodeItem(node, index));
        s.nodes.back().detailText = presenter.nodeDetail(node, voting.contains(id));
        s.nodes.back().isSelected = id == state.selectedNode();
        if (!s.paxos) continue;
        // Paxos has no ZAB roles, so draw its nodes in the follower style.
        s.nodes.back().role = trace::Role::Following;
        s.nodes.back().isVoter = true;
    }
    if (sides.empty()) addCutOffNotes(s.nodes, index.shownState());
    s.hasTallies = traitsOf(index.settings().protocol).hasLeader;
    s.election = electionOf(s.nodes, voting, index.membership());
    addLinks(s, index, state, focus);
    std::vector<model::PlacedClient> clients = model::clientsAt(index.shownState(), requests);
    model::findWatches(clients, index.shownState(), index.clientIndex(), requests, index.tables());
    for (model::PlacedClient& client : clients)
        noteFirstRecovery(client, index);
    const auto isLost = [&](Zxid zxid) { return presenter.hasLostWrite(zxid, index); };
    const ClientCardContext cardContext{
        .now = index.now(),
        .isPaused = focus.isPaused,
        .isTransactionLost = isLost,
        .lastLinkCutTime = index.cutLinks().empty() ? VirtualTime() : index.shownState().lastCutTime(),
        .replayed = replayedClientsOf(state, index.records())};
    s.cards = extractClientCards(clients, cardContext, state.selectedNode());
    for (const model::PlacedClient& client : clients) {
        const auto it = std::ranges::find(s.nodes, client.node, &NodeItem::id);
        if (it != s.nodes.end()) it->clients.push_back(clientSymbolOf(client));
    }
    const Zxid subject = state.replay() ? state.replay()->zxid : Zxid{};
    const auto addTally = [&](NodeSet nodes, bool canCommit) {
        if (s.election && !nodes.intersect(voting).empty()) return;
        if (auto tally = presenter.tallyOf(nodes, canCommit, subject, index)) s.proposals.push_back(std::move(*tally));
    };
    if (sides.empty()) addTally(index.membership().allMembers(), true);
    for (const model::PartitionSide& side : sides)
        addTally(side.nodes, side.status == model::SideStatus::HasQuorum);
    if (state.isAwaitingPrediction()) withholdVerdicts(s);
    return s;
}

void makeCompact(TopologyScene& scene, const std::vector<model::PlacedClient>& clients,
                 const std::string& selectedClient) {
    scene.sites.clear();
    scene.roundTrips.clear();
    if (!scene.sides.empty()) std::erase_if(scene.links, std::mem_fn(&LinkItem::isCut));
    scene.visibleLinks = {};
    scene.proposals.clear();
    scene.election.reset();
    scene.cards.clear();
    for (NodeItem& node : scene.nodes) {
        node.clients.clear();
        node.note.clear();
        std::vector<std::string> names;
        for (const model::PlacedClient& client : clients)
            if (client.node == node.id && client.connection && !client.name.empty()) names.push_back(client.name);
        if (names.empty()) continue;
        node.hasSelectedClient = std::ranges::find(names, selectedClient) != names.end();
        if (node.hasSelectedClient) {
            node.clientsText = model::clientListName(selectedClient);
        } else if (names.size() == 1) {
            node.clientsText = model::clientListName(names.front());
        } else {
            node.clientsText = TopologyText::tr("%n client(s)", nullptr, static_cast<int>(names.size()));
        }
    }
}

std::string displayedZnodePath(const model::TraceIndex& index, const model::ViewState& state) {
    if (state.replay() && !state.replay()->path.empty()) return state.replay()->path;
    return state.displayedZnode().isEmpty() ? index.shownState().lastWrittenPath()
                                            : state.displayedZnode().toStdString();
}

void addNodeCardData(TopologyScene& scene, const model::TraceIndex& index, const model::ViewState& state) {
    const std::string path = displayedZnodePath(index, state);
    for (NodeItem& node : scene.nodes) {
        node.data = model::presenterOf(index).cardOf(index.node(node.id), path, index);
        node.data.isInferred = index.settings().coverage.state == trace::Evidence::Inferred;
    }
}

void addProcessLabels(TopologyScene& scene, const model::TraceIndex& index, const std::map<NodeId, QString>& labels) {
    for (NodeItem& node : scene.nodes) {
        const auto label = labels.find(node.id);
        if (label == labels.end() || !node.alive) continue;

        const std::vector<analysis::NodeSpan>& spans = index.intervals().roles().spans(node.id);
        const auto later = std::ranges::upper_bound(spans, index.shownState().seq(), {}, &analysis::NodeSpan::seq);
        if (std::ranges::all_of(later, spans.end(), &analysis::NodeSpan::isAlive)) node.processText = label->second;
    }
}

}  // namespace qs::views
