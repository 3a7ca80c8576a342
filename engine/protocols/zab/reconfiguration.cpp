#include "engine/protocols/zab/reconfiguration.h"

#include <algorithm>

namespace qs::zab {

namespace {

/// Returns true if a history that ends at `end` reaches the zxid at which `ensemble` was proposed.
bool mayHaveLogged(const HistoryEnd& end, const Ensemble& ensemble) {
    const Zxid epochStart = Zxid::of(end.currentEpoch, 0);
    return std::max(end.lastZxid, epochStart).value >= ensemble.version();
}

}  // namespace

bool isMember(const Core& core, NodeId learner) {
    if (!core.canReconfigure()) return true;
    return core.voters().contains(learner) || core.membership().observers.contains(learner);
}

/// The proposed configuration needs a quorum of its own voters. If a promoted observer did not count, that quorum might
/// never form.
bool countsTowardQuorum(const Core& core, NodeId learner, bool isObserver) {
    if (!isObserver) return true;

    const bool votesInActiveConfig = core.membership().voters.contains(learner);
    return core.voters().contains(learner) && !votesInActiveConfig;
}

/// A leader whose quorum address changes must step down, because learners would connect to an address on which it does
/// not listen (Leader.getDesignatedLeader).
bool canRemainLeader(const Core& core, const Ensemble& next) {
    const NodeId self = core.config.self;
    if (!next.membership.voters.contains(self)) return false;

    const auto& activeServers = core.ensemble()->serverList.servers;
    if (!activeServers.contains(self)) return true;
    return activeServers.at(self).quorumAddress == next.serverList.servers.at(self).quorumAddress;
}

/// If this server must step down, picks another voter that has logged the reconfiguration, and therefore every earlier
/// transaction (Leader.getDesignatedLeader). Returns this server if there is no such voter.
NodeId designatedLeader(const Core& core, const Ensemble& next, const NodeSet& acks) {
    const NodeId self = core.config.self;
    if (canRemainLeader(core, next)) return self;

    NodeSet candidates = acks.intersect(next.membership.voters);
    candidates.erase(self);
    return candidates.empty() ? self : candidates.nodes().front();
}

/// The proposed configuration may have taken effect before all servers crashed. Its voters may then have committed
/// transactions that this server lacks, and establishing an epoch with this server's history would erase them.
std::optional<Successor> findSuccessor(const Core& core, const NodeSet& promised, const HistoryEnd& ownEnd,
                                       const std::map<NodeId, HistoryEnd>& learnerEnds) {
    const EnsemblePtr& proposed = core.proposedEnsemble();
    if (!proposed) return std::nullopt;

    NodeSet informed = NodeSet::of(core.config.self);  // servers that may have logged the proposed configuration
    NodeSet ahead;                                     // its voters whose history is more recent than this server's
    NodeId best;                                       // the server in `ahead` with the most recent history
    HistoryEnd bestEnd = ownEnd;
    for (const auto& [node, end] : learnerEnds) {
        if (mayHaveLogged(end, *proposed)) informed.insert(node);

        const bool isAhead = end > ownEnd && proposed->membership.voters.contains(node);
        if (!isAhead) continue;
        ahead.insert(node);
        if (end > bestEnd) {
            best = node;
            bestEnd = end;
        }
    }
    if (ahead.empty()) return std::nullopt;

    // The history of a voter that has not promised the epoch is unknown, so it may be both informed and ahead.
    const NodeSet unknown = core.voters().without(promised);
    const bool mayHaveTakenEffect = core.isActiveConfigQuorum(informed.unite(unknown));
    const bool mayHaveCommittedMore = proposed->membership.isQuorum(ahead.unite(unknown));
    if (!mayHaveTakenEffect || !mayHaveCommittedMore) return std::nullopt;

    const Vote vote{.leader = best, .zxid = bestEnd.lastZxid, .peerEpoch = bestEnd.currentEpoch};
    return Successor{.vote = vote, .isElectable = core.isQuorum(informed)};
}

}  // namespace qs::zab
