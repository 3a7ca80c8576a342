#include "engine/trace/command/select.h"

#include "engine/base/phrases.h"

namespace qs::command {

namespace {

using Kind = NodeSelector::Kind;

class Selector {
public:
    explicit Selector(const Standing& standing) : m_standing(standing) {}

    NodeSet of(const std::vector<NodeSelector>& set) {
        NodeSet out;
        for (const NodeSelector& s : set)
            out = out.unite(one(s));
        return out;
    }
    /// Reason why the selection cannot be resolved; empty if it can.
    const Text& problem() const { return m_problem; }

private:
    NodeSet one(const NodeSelector& s) {
        switch (s.kind) {
            case Kind::Node:
                return known(s.node);
            case Kind::Leader:
                return leader();
            case Kind::Follower:
                return first(m_standing.following, Phrase::NoFollowerNow);
            case Kind::Followers:
                return some(m_standing.following, Phrase::NoFollowerNow);
            case Kind::Observers:
                // Proposers and learners of Paxos do not vote, but they do not observe, either.
                return some(m_standing.paxos.all().empty() ? m_standing.membership.observers : NodeSet(),
                            Phrase::NoObserverNow);
            case Kind::Minority:
                return minority();
            case Kind::Majority:
                return m_standing.membership.voters.without(minority());
            case Kind::All:
                return m_standing.membership.all();
            case Kind::Proposer:
                return withRole(m_standing.paxos.proposers, s);
            case Kind::Acceptor:
                return withRole(m_standing.paxos.acceptors, s);
            case Kind::Learner:
                return withRole(m_standing.paxos.learners, s);
        }
        return {};
    }

    NodeSet known(NodeId node) {
        return m_standing.membership.all().contains(node) ? NodeSet::of(node) : fail(say<Phrase::NoSuchNode>(node));
    }
    /// The node with the number s.node among those with the role; all of them if there is no number.
    NodeSet withRole(const NodeSet& role, const NodeSelector& s) {
        if (!s.node) return some(role, Phrase::NoSuchRole);
        const std::vector<NodeId> nodes = role.nodes();
        if (s.node.value > nodes.size()) return fail(say<Phrase::NoSuchNode>(toString(s)));
        return NodeSet::of(nodes[s.node.value - std::size_t{1}]);
    }
    NodeSet leader() { return m_standing.leader ? NodeSet::of(m_standing.leader) : fail(say<Phrase::NoLeaderNow>()); }
    NodeSet some(NodeSet set, Phrase none) { return set.empty() ? fail({none, {}}) : set; }
    NodeSet first(NodeSet set, Phrase none) {
        return set.empty() ? fail({none, {}}) : NodeSet::of(set.nodes().front());
    }
    /// A set of voters that is no quorum, while the remaining voters form one. Takes the leader first, if there is one,
    /// then further voters in order of their numbers, as long as the remaining voters form a quorum.
    NodeSet minority() const {
        const Membership& membership = m_standing.membership;
        NodeSet out;
        const auto add = [&](NodeId n) {
            NodeSet more = out;
            more.insert(n);
            if (!membership.isQuorum(more) && membership.isQuorum(membership.voters.without(more))) out = more;
        };
        if (m_standing.leader) add(m_standing.leader);
        for (const NodeId n : membership.voters.nodes())
            add(n);
        return out;
    }
    /// Records the first problem, and returns an empty set.
    NodeSet fail(Text text) {
        if (m_problem.empty()) m_problem = std::move(text);
        return {};
    }

    const Standing& m_standing;
    Text m_problem;
};

}  // namespace

Result<std::vector<NodeId>> select(const Standing& standing, const Selection& selection) {
    Selector selector(standing);
    const NodeSet set = selector.of(selection.set);
    const NodeSet except = selector.of(selection.except);
    if (!selector.problem().empty()) return Error{{}, selector.problem()};
    const NodeSet left = set.without(except);
    if (left.empty()) return Error{{}, say<Phrase::NoNodeLeft>()};
    return left.nodes();
}

Result<std::vector<NodeId>> choose(const Standing& standing, const Selection& selection,
                                   const std::function<bool(NodeId)>& fits, Phrase misfit) {
    const auto nodes = select(standing, selection);
    if (!nodes) return nodes.error();
    std::vector<NodeId> chosen;
    for (const NodeId n : *nodes) {
        if (fits(n)) {
            chosen.push_back(n);
        } else if (!selection.isGroup()) {
            return Error{{}, say<Phrase::NodeIs>(standing.paxos.nameOf(n), Text(misfit, {}))};
        }
    }
    if (chosen.empty()) return Error{{}, say<Phrase::NoNodeFits>(Text(misfit, {}))};
    if (selection.any) chosen.resize(1);
    return chosen;
}

Result<std::vector<std::pair<NodeId, NodeId>>> links(const Standing& standing, const Selection& from,
                                                     const Selection& to, bool bothWays) {
    const auto senders = select(standing, from);
    if (!senders) return senders.error();
    const auto receivers = select(standing, to);
    if (!receivers) return receivers.error();
    std::vector<std::pair<NodeId, NodeId>> out;
    for (const NodeId a : *senders) {
        for (const NodeId b : *receivers) {
            if (a == b) continue;
            out.emplace_back(a, b);
            if (bothWays) out.emplace_back(b, a);
        }
    }
    if (out.empty()) return Error{{}, say<Phrase::LinkNeedsTwo>()};
    return out;
}

}  // namespace qs::command
