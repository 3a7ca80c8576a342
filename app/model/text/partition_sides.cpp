#include "app/model/text/partition_sides.h"

#include <QCoreApplication>
#include <algorithm>

#include "app/model/history/caption.h"
#include "app/model/store/text.h"

namespace qs::app {

namespace {

struct PartitionText {
    Q_DECLARE_TR_FUNCTIONS(PartitionText)
};

bool isRunning(const NodeView& node) {
    return node.alive && !node.frozen;
}

/// The sides of `nodes`; empty if the cuts make none.
std::vector<NodeSet> sidesOf(const std::set<std::pair<NodeId, NodeId>>& cuts, const std::vector<NodeId>& nodes) {
    if (cuts.empty()) return {};
    std::vector<NodeSet> sides;
    for (const NodeId node : nodes) {
        auto own = std::ranges::find_if(sides, [&](NodeSet side) {
            return !cuts.contains({node, side.nodes().front()});
        });
        if (own == sides.end()) own = sides.emplace(own);
        own->insert(node);
    }
    for (const NodeId from : nodes) {
        const auto side = std::ranges::find_if(sides, [&](NodeSet each) { return each.contains(from); });
        for (const NodeId to : nodes)
            if (from != to && cuts.contains({from, to}) == side->contains(to)) return {};
    }
    std::stable_sort(sides.begin(), sides.end(),
                     [](const NodeSet& a, const NodeSet& b) { return a.size() > b.size(); });
    return sides;
}

/// The sides of the ensemble. If only nodes that do not answer keep it together, they stand apart.
std::vector<NodeSet> sidesOf(const ClusterState& state, const Membership& membership) {
    const std::vector<NodeId> all = membership.all().nodes();
    std::vector<NodeSet> sides = sidesOf(state.cuts(), all);
    if (!sides.empty()) return sides;
    std::vector<NodeId> running;
    NodeSet others;
    for (const NodeId node : all) {
        if (isRunning(state.node(node))) {
            running.push_back(node);
        } else {
            others.insert(node);
        }
    }
    sides = sidesOf(state.cuts(), running);
    if (sides.size() < 2) return {};
    sides.push_back(others);
    return sides;
}

/// Whether a serving leader of the island is followed by a quorum. Without leaders, enough servers for a write must
/// run.
bool canWrite(const PartitionSide& side, const ClusterState& state, const Membership& membership) {
    if (state.isLeaderless()) return side.voting.size() >= state.store().writeQuorum;
    for (const NodeId leader : side.voting.nodes()) {
        const NodeView& view = state.node(leader);
        if (view.zab.role != trace::Role::Leading || !view.serving) continue;
        NodeSet followers;
        for (const NodeId node : side.voting.nodes())
            if (state.node(node).zab.leader == leader) followers.insert(node);
        if (membership.isQuorum(followers)) return true;
    }
    return false;
}

SideStatus stateOf(const PartitionSide& side, const ClusterState& state, const Membership& membership) {
    if (canWrite(side, state, membership)) return SideStatus::CanWrite;
    if (state.isLeaderless())
        return side.voting.empty()                              ? SideStatus::Refuses
               : side.voting.size() >= state.store().readQuorum ? SideStatus::ReadsOnly
                                                                : SideStatus::Unconfirmed;
    const auto isServing = [&](NodeId node) { return isRunning(state.node(node)) && state.node(node).serving; };
    if (membership.isQuorum(side.voting)) {
        const bool noticed = !std::ranges::all_of(side.voting.nodes(), isServing);
        return noticed ? SideStatus::Electing : SideStatus::LostLeader;
    }
    const std::vector<NodeId> nodes = side.nodes.nodes();
    if (std::ranges::any_of(nodes, isServing)) return SideStatus::CannotCommit;
    const bool reads = std::ranges::any_of(
        nodes, [&](NodeId node) { return isRunning(state.node(node)) && state.node(node).zab.readOnly; });
    return reads ? SideStatus::ReadsOnly : SideStatus::Refuses;
}

std::uint64_t weightOf(NodeSet voters, const Membership& membership) {
    std::uint64_t sum = 0;
    for (const NodeId voter : voters.nodes())
        sum += membership.weightOf(voter);
    return sum;
}

/// Number of groups in which `voters` have a majority.
std::ptrdiff_t groupsOf(NodeSet voters, const Membership& membership) {
    return std::count_if(membership.groups.begin(), membership.groups.end(), [&](const NodeSet& group) {
        return Membership{group, {}, membership.weights, {}}.isQuorum(voters);
    });
}

QString reachTitle(const ClusterState& state, const Membership& membership) {
    const std::set<Link>& cuts = state.cuts();
    const auto [from, to] = *cuts.begin();
    if (cuts.size() == 1) return PartitionText::tr("Node %1 cannot receive from node %2").arg(to.value).arg(from.value);
    if (cuts.size() == 2 && cuts.contains({to, from}))
        return PartitionText::tr("Nodes %1 and %2 cannot reach each other").arg(from.value).arg(to.value);
    NodeSet whole;
    for (const NodeId node : membership.all().nodes())
        if (isRunning(state.node(node))) whole.insert(node);
    for (const auto& [a, b] : cuts) {
        whole.erase(a);
        whole.erase(b);
    }
    if (whole.empty()) return PartitionText::tr("No node can reach all others");
    return (whole.size() == 1 ? PartitionText::tr("Only node %1 can reach all others")
                              : PartitionText::tr("Only nodes %1 can reach all others"))
        .arg(spoken(whole));
}

/// Without leaders, a server needs others only to have enough of them for a request.
QString storeAvailability(const ClusterState& state) {
    const StoreRules& rules = state.store();
    if (rules.isAlwaysAvailable()) return PartitionText::tr("Each node serves requests on its own.");
    const NodeSet running = state.runningVoters();
    NodeSet able;
    for (const NodeId node : running.nodes())
        if (linkedWith(node, state, state.cuts()).size() >= std::max(rules.readQuorum, rules.writeQuorum))
            able.insert(node);
    if (able.empty()) return PartitionText::tr("No node can reach enough peers to respond.");
    if (able == running) return PartitionText::tr("Every node can still reach enough peers to respond.");
    return PartitionText::tr("Only these nodes can reach enough peers to respond: %1.").arg(spoken(able));
}

}  // namespace

std::optional<Reach> reachOf(const ClusterState& state, const Membership& membership) {
    const std::set<Link>& cuts = state.cuts();
    if (cuts.empty() || !sidesOf(state, membership).empty()) return std::nullopt;
    if (state.isLeaderless()) return Reach{reachTitle(state, membership), storeAvailability(state)};
    const NodeSet running = state.runningVoters();
    NodeSet able;
    for (const NodeId voter : running.nodes())
        if (membership.isQuorum(linkedWith(voter, state, cuts))) able.insert(voter);
    Reach out{reachTitle(state, membership), {}};
    if (able.empty()) {
        out.whoLeads = PartitionText::tr("No node can reach a quorum, so none can lead.");
    } else if (able == running) {
        out.whoLeads = membership.observers.empty()
                           ? PartitionText::tr("Every node can still reach a quorum and could lead.")
                           : PartitionText::tr("Every voter can still reach a quorum and could lead.");
    } else {
        out.whoLeads = (able.size() == 1 ? PartitionText::tr("Only node %1 can reach a quorum and could lead.")
                                         : PartitionText::tr("Only nodes %1 can reach a quorum and could lead."))
                           .arg(spoken(able));
    }
    return out;
}

std::vector<PartitionSide> partitionSides(const ClusterState& state, const Membership& membership) {
    std::vector<PartitionSide> sides;
    if (!state.paxos().rules().all().empty()) return sides;  // the roles of Paxos have places of their own
    for (const NodeSet& side : sidesOf(state, membership)) {
        PartitionSide side{side, side.intersect(state.runningVoters()), {}};
        side.state = stateOf(side, state, membership);
        sides.push_back(side);
    }
    return sides;
}

QString sideShare(const PartitionSide& side, const Membership& membership) {
    const NodeSet all = membership.voters;
    if (!membership.groups.empty()) {
        return PartitionText::tr("%1 of %2 groups")
            .arg(groupsOf(side.voting, membership))
            .arg(groupsOf(all, membership));
    }
    if (!membership.weights.empty()) {
        return PartitionText::tr("%1 of %2 votes")
            .arg(weightOf(side.voting, membership))
            .arg(weightOf(all, membership));
    }
    return (membership.observers.empty() ? PartitionText::tr("%1 of %2") : PartitionText::tr("%1 of %2 voters"))
        .arg(side.voting.size())
        .arg(all.size());
}

QString sideStatusText(SideStatus state) {
    switch (state) {
        case SideStatus::CanWrite:
            return PartitionText::tr("has quorum");
        case SideStatus::Electing:
            return PartitionText::tr("electing");
        case SideStatus::LostLeader:
            return PartitionText::tr("lost its leader");
        case SideStatus::CannotCommit:
            return PartitionText::tr("cannot commit");
        case SideStatus::ReadsOnly:
            return PartitionText::tr("read-only");
        case SideStatus::Unconfirmed:
            return PartitionText::tr("cannot ack");
        case SideStatus::Refuses:
            return PartitionText::tr("no quorum");
    }
    return {};
}

QString sideTitle(const PartitionSide& side, const Membership& membership) {
    return PartitionText::tr("%1: %2").arg(sideShare(side, membership), sideStatusText(side.state));
}

}  // namespace qs::app
