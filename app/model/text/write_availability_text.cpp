#include "app/model/text/write_availability_text.h"

#include <QCoreApplication>
#include <algorithm>
#include <array>

#include "app/common/strings/formatting.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/index/caption.h"
#include "app/model/index/trace_index.h"
#include "app/model/text/protocol_presenter.h"

namespace qs::model {

namespace {

/// Returns whether too few of `voters` can still follow the leader. One that is down counts as a supporter, because it
/// may restart with the epoch, ballot or term that it had.
bool isSuperseded(NodeId leader, NodeSet voters, const ClusterState& state) {
    const NodeState& own = state.node(leader);
    if (own.role != trace::Role::Leading || leaderCommitsAlone(state)) return false;

    // A prospective leader of ZAB has no epoch until it has established one.
    const ProtocolTraits& traits = traitsOf(state.protocol());
    if (!traits.hasRequestLog && !own.isServing) return false;

    NodeSet supporters;
    for (const NodeId voter : voters.nodes()) {
        const bool hasMovedOn =
            traits.hasBallots ? ballotOf(state.node(voter)) > ballotOf(own) : state.node(voter).term > own.term;
        if (!hasMovedOn) supporters.insert(voter);
    }
    return !state.membership().isQuorum(supporters);
}

/// Returns the serving nodes that follow this leader and can reach it.
NodeSet servedBy(NodeId leader, const ClusterState& state) {
    NodeSet out;
    for (const auto& [id, node] : state.nodes()) {
        const bool cut = state.cutLinks().contains({id, leader}) || state.cutLinks().contains({leader, id});
        if (node.isRunning() && node.isServing && node.leader == leader && !cut) out.insert(id);
    }
    return out;
}

/// A change of the membership needs a quorum of the new configuration too, and later writes wait for it.
bool lacksProposedQuorum(NodeId leader, const ClusterState& state) {
    const std::optional<Membership>& proposed = state.membershipTracker().configurationOf(leader).proposed;
    if (!proposed) return false;

    NodeSet reachable;
    for (const auto& [id, node] : state.nodes()) {
        const bool isCut = state.cutLinks().contains({id, leader}) || state.cutLinks().contains({leader, id});
        if (node.isRunning() && !isCut) reachable.insert(id);
    }
    return !proposed->isQuorum(reachable);
}

/// Returns whether the fault can keep a write from completing, although the nodes are running and connected.
bool canStallWrites(const trace::ActiveFault& fault, const ClusterState& state) {
    constexpr VirtualTime MaxHarmlessDelay = VirtualTime::ofMs(100);  // A few of them fit into any usual timeout.
    using enum FaultKind;
    if (fault.kind == Delay || fault.kind == DiskSlow) return fault.asTime() > MaxHarmlessDelay;

    // A slow node needs that time for the message of each peer, so its queue can grow without a limit.
    if (fault.kind == Slow) return fault.asTime().us * std::ssize(state.nodes()) > MaxHarmlessDelay.us;

    constexpr std::array Blocking{Hold, Clog, DiskHeld, DiskFull, DiskFailing, DiskNoFiles};
    return std::ranges::contains(Blocking, fault.kind) && !isForPresentation(fault);
}

/// `writesAlone` says that the node in question needs no other node for a write, and thus waits for no link.
bool mayStall(const ClusterState& state, bool writesAlone = false) {
    return std::ranges::any_of(state.faults().all(), [&](const trace::ActiveFault& fault) {
        constexpr std::array OnLinks{FaultKind::Delay, FaultKind::Hold, FaultKind::Clog};
        return canStallWrites(fault, state) && !(writesAlone && std::ranges::contains(OnLinks, fault.kind));
    });
}

class StatusFormatter {
    Q_DECLARE_TR_FUNCTIONS(StatusSentence)
public:
    StatusFormatter(const ClusterState& state, bool hasViolation)
        : m_state(state), m_membership(state.membership()), m_hasViolation(hasViolation) {}

    QString text() const {
        if (m_state.isLeaderless()) return leaderlessStoreText();

        const NodeId leader = m_state.leader();
        if (!leader) return noLeaderText();

        // If a rule is off, an earlier leader may go on committing beside its successor.
        const NodeSet committing = committingLeaders(m_state);
        if (!committing.without(NodeSet::of(leader)).empty()) return severalLeadersText(leader, committing);

        if (m_state.node(leader).isFrozen) {
            if (!m_membership.isQuorum(m_state.runningVoters())) return noLeaderText();
            return tr("The leader, node %1, is frozen. Writes stall until it is replaced.").arg(leader.value);
        }

        const NodeSet linked = reachableVoters(leader, m_state);
        if (!m_membership.isQuorum(linked)) {
            if (leaderCommitsAlone(m_state)) {
                if (mayStall(m_state, true)) return stallingLeaderText(leader);
                return tr("The leader, node %1, has no quorum, but still commits writes.").arg(leader.value);
            }
            if (linked.size() == 1)
                return tr("The leader, node %1, has no working link to a voter. Writes cannot commit.")
                    .arg(leader.value);
            return tr("The leader, node %1, can reach only %2. Writes cannot commit.")
                .arg(toQString(leader), minorityVotersText(linked, m_membership));
        }

        if (lacksProposedQuorum(leader, m_state) && !leaderCommitsAlone(m_state))
            return tr("The leader, node %1, has no quorum in the new configuration. Writes cannot commit.")
                .arg(leader.value);

        if (isSuperseded(leader, linked, m_state)) return supersededText(leader);
        if (committing.empty() && !traitsOf(m_state.protocol()).hasRequestLog) return electedText(leader);
        if (mayStall(m_state)) return stallingLeaderText(leader);
        if (m_hasViolation) return joinSentences({tr("Node %1 is the leader.").arg(leader.value), violationText()});

        const NodeSet served = servedBy(leader, m_state);
        if (served.size() == 1) return tr("Node %1 is the leader and accepts writes.").arg(leader.value);
        if (served == m_membership.allMembers())
            return tr("Node %1 is the leader. All %2 nodes accept writes.").arg(leader.value).arg(served.size());
        return tr("Node %1 is the leader. Nodes %2 accept writes.").arg(toQString(leader), nodeListPhrase(served));
    }

    static QString supersededText(NodeId leader) {
        return tr("Node %1 can get no quorum, because too many nodes have joined a later election.").arg(leader.value);
    }

private:
    static QString stallText() { return tr("Writes may stall because of a slow or faulty disk, link or node."); }

    /// A node whose history has diverged can reject a write that the leader has committed.
    static QString violationText() { return tr("Writes may fail, because an invariant has been violated."); }

    static QString stallingLeaderText(NodeId leader) {
        return tr("Node %1 is the leader. Writes may stall because of a slow or faulty disk, link or node.")
            .arg(leader.value);
    }

    QString severalLeadersText(NodeId newest, NodeSet committing) const {
        const QString leaders =
            tr("Nodes %1 each act as the leader.").arg(nodeListPhrase(committing.unite(NodeSet::of(newest))));
        if (mayStall(m_state)) return joinSentences({leaders, stallText()});
        if (m_hasViolation) return joinSentences({leaders, violationText()});

        NodeSet served;
        for (const NodeId leader : committing.nodes())
            served = served.unite(servedBy(leader, m_state));
        const QString writers = served.size() == 1 ? tr("Node %1 accepts writes.") : tr("Nodes %1 accept writes.");
        return joinSentences({leaders, writers.arg(nodeListPhrase(served))});
    }

    QString leaderlessStoreText() const {
        const NodeSet running = m_state.runningVoters();
        if (running.empty()) return tr("Writes are unavailable: no node is running.");

        const int needed = m_state.storeRules().writeQuorum;
        NodeSet writers;
        for (const NodeId node : running.nodes())
            if (reachableVoters(node, m_state).size() >= needed) writers.insert(node);

        if (writers.empty()) return tr("Writes are unavailable: a write needs %n node(s).", nullptr, needed);
        if (mayStall(m_state, needed == 1)) return stallText();
        if (needed > 1) {
            const QString text = writers.size() == 1 ? tr("Node %1 accepts writes. Each write needs %2 nodes.")
                                                     : tr("Nodes %1 accept writes. Each write needs %2 nodes.");
            return text.arg(nodeListPhrase(writers)).arg(needed);
        }

        if (running.size() == 1) return tr("Node %1 accepts writes on its own.").arg(nodeListPhrase(running));
        if (running == m_membership.allMembers()) return tr("Every node accepts writes on its own.");
        return tr("Nodes %1 accept writes on their own.").arg(nodeListPhrase(running));
    }

    QString electedText(NodeId leader) const {
        return leaderPresenterOf(m_state.protocol()).vocabulary().electedText.arg(leader.value);
    }

    QString noLeaderText() const {
        const NodeSet running = m_state.runningVoters();
        bool hasConnectedQuorum = false;  // Whether any running voter can reach a quorum.
        NodeId elected;                   // the prospective leader, which is not serving yet
        for (const NodeId id : running.nodes()) {
            const NodeState& node = m_state.node(id);
            const bool reaches = m_membership.isQuorum(reachableVoters(id, m_state));
            hasConnectedQuorum = hasConnectedQuorum || reaches;
            if (reaches && node.role == trace::Role::Leading && !isSuperseded(id, m_membership.voters, m_state))
                elected = id;
        }

        if (!m_membership.isQuorum(running))
            return tr("Writes are unavailable with only %1.").arg(minorityVotersText(running, m_membership));
        if (elected) return electedText(elected);

        const auto hasNoticed = [this](NodeId id) {
            // A power failure closes no connection, so even a ZAB follower has to wait for its timeout.
            const NodeState& node = m_state.node(id);
            const bool hasLeaderLostPower = m_state.node(node.leader).exitKind == trace::ExitKind::PowerFailure;
            if (node.role == trace::Role::Following && hasLeaderLostPower) return false;

            const PhasePurpose purpose = typeOf(node.phase).purpose;
            const bool hasTimedOut = purpose == PhasePurpose::PreVote || purpose == PhasePurpose::Election;
            return hasTimedOut || !traitsOf(node.phase).hasPassiveFollowers;
        };
        if (hasConnectedQuorum && std::ranges::none_of(running.nodes(), hasNoticed))
            return tr("Writes are unavailable until a node times out and wins an election.");
        if (hasConnectedQuorum) return tr("Writes are unavailable during leader election.");

        if (!m_membership.weights.empty() || !m_membership.groups.empty())
            return tr("Writes are unavailable: no quorum can communicate.");
        return tr("Writes are unavailable: fewer than %1 nodes can communicate.")
            .arg(m_membership.voters.size() / 2 + 1);
    }

    const ClusterState& m_state;
    const Membership& m_membership;
    const bool m_hasViolation;
};

}  // namespace

QString writeAvailabilityText(const TraceIndex& index) {
    return StatusFormatter(index.shownState(), hasViolation(index)).text();
}

bool hasViolation(const TraceIndex& index) {
    const std::uint64_t seq = index.shownState().seq();
    return std::ranges::any_of(index.violations(),
                               [seq](const trace::Violation& each) { return each.recordSeq <= seq; });
}

bool canLeaderCommit(const ClusterState& state) {
    const NodeId leader = state.leader();
    if (!leader || state.node(leader).isFrozen || mayStall(state)) return false;

    const NodeSet linked = reachableVoters(leader, state);
    return state.membership().isQuorum(linked) && !isSuperseded(leader, linked, state);
}

bool leaderCommitsAlone(const ClusterState& state) {
    return state.paxos().rules().variant.isOff(Rule::ZabCommitQuorum);
}

NodeSet committingLeaders(const ClusterState& state) {
    NodeSet out;
    for (const auto& [id, node] : state.nodes()) {
        if (!node.isRunning() || !analysis::isServingLeader(node.role, node.isServing)) continue;
        if (leaderCommitsAlone(state) || state.membership().isQuorum(servedBy(id, state))) out.insert(id);
    }
    return out;
}

QString unlessSuperseded(const QString& prospect, NodeId leader, const ClusterState& state) {
    return isSuperseded(leader, state.membership().voters, state) ? StatusFormatter::supersededText(leader) : prospect;
}

QString allVotersText(const Membership& membership) {
    return (membership.observers.empty() ? StatusFormatter::tr("%1 nodes") : StatusFormatter::tr("%1 voters"))
        .arg(membership.voters.size());
}

QString minorityVotersText(NodeSet nodes, const Membership& membership) {
    const QString all = allVotersText(membership);
    const int some = nodes.intersect(membership.voters).size();
    if (!membership.weights.empty() || !membership.groups.empty())
        return StatusFormatter::tr("%1 of %2 (no quorum by weight)").arg(some).arg(all);
    return StatusFormatter::tr("%1 of %2 (quorum is %3)").arg(some).arg(all).arg(membership.voters.size() / 2 + 1);
}

}  // namespace qs::model
