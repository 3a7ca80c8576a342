#include "engine/protocols/eventual/anti_entropy.h"

#include <algorithm>
#include <set>

#include "engine/base/containers.h"
#include "engine/protocols/eventual/replicator.h"

namespace qs::eventual {

namespace {

/// Asks the peer to compare the subtree at `path`. The peer continues in AntiEntropy::onList().
void sendList(const Core& core, NodeId to, const std::string& path, Effects& out) {
    const Versions& versions = core.disk().versions;
    sendMessage(to, List{path, versions.revisionAt(path), versions.childDigests(path)}, out);
}

/// Returns the names of the children whose subtrees differ from those in `list`, or that exist on only one server.
std::set<std::string> differingChildren(const Versions& versions, const List& list) {
    std::map<std::string, std::uint64_t> theirs;
    for (const Versions::ChildDigest& child : list.childDigests)
        theirs.emplace(child.name, child.digest);

    std::set<std::string> differing;
    for (const Versions::ChildDigest& own : versions.childDigests(list.path)) {
        auto* other = findValue(theirs, own.name);
        const bool isEqual = other && *other == own.digest;
        if (!isEqual) differing.insert(own.name);
        theirs.erase(own.name);
    }
    if (QS_MUTANT(ComparesOwnOnly)) return differing;

    // The remaining children exist only on the peer. Without them, this server would never receive a znode whose
    // creation it missed.
    for (const auto& [name, digest] : theirs)
        differing.insert(name);
    return differing;
}

/// Purges the tombstones that are older than the grace period, like gc_grace_seconds in Cassandra. A server that misses
/// a deletion for longer than that resurrects the znode.
void purgeExpiredTombstones(Core& core, const Timestamp& oldest, Effects& out) {
    const Timestamp cutoff{.timeMs = core.wallMs() - core.config().tombstoneGrace.ms(), .counter = 0, .node = {}};
    if (oldest < cutoff) core.purgeTombstones({.cutoff = cutoff, .isFullyReplicated = false}, out);
}

/// Repeats a peer's purge if it makes the two servers' data equal. That peer's digest no longer includes the
/// tombstones, so this server would otherwise never see equal digests, and would keep them forever.
void followPurge(Core& core, const Digest& digest, Effects& out) {
    const bool hasPeerPurgedMore = digest.stableUpTo > core.disk().stableUpTo;
    if (!hasPeerPurgedMore || core.isPurging()) return;

    const std::uint64_t digestAfterPurge = core.disk().versions.digestWithoutTombstones(digest.stableUpTo);
    if (digestAfterPurge != digest.rootDigest) return;

    core.purgeTombstones({.cutoff = digest.stableUpTo, .isFullyReplicated = true}, out);
}

}  // namespace

AntiEntropy::AntiEntropy(const Core& core) {
    for (const NodeId peer : core.peers())
        m_peers.emplace(peer, Peer{});
}

void AntiEntropy::onTimer(Core& core, Effects& out) const {
    const Timestamp oldestTombstone = core.disk().versions.oldestTombstoneTimestamp();
    const bool hasTombstones = static_cast<bool>(oldestTombstone.node);
    if (hasTombstones && !core.isPurging()) {
        if (core.config().tombstoneGrace.us > 0) {
            purgeExpiredTombstones(core, oldestTombstone, out);
        } else {
            purgeReplicatedTombstones(core, out);
        }
    }

    broadcastDigest(core, out);
}

/// Purges tombstones once every server has them. A server without the tombstone would otherwise send the deleted znode
/// back. If all digests are equal, all servers have the same versions on disk, and every future write has a later
/// timestamp.
void AntiEntropy::purgeReplicatedTombstones(Core& core, Effects& out) const {
    const Durable& disk = core.disk();
    if (QS_MUTANT(DeletionForgottenEarly)) return core.purgeTombstones({disk.newestTimestamp, false}, out);

    for (const auto& [node, peer] : m_peers) {
        const Digest& theirs = peer.lastDigest;
        const bool hasSameData = theirs.rootDigest == disk.versions.digest() && theirs.stableUpTo == disk.stableUpTo;
        if (!hasSameData) return;
    }
    core.purgeTombstones({.cutoff = disk.newestTimestamp, .isFullyReplicated = true}, out);
}

void AntiEntropy::broadcastDigest(const Core& core, Effects& out) {
    const Digest digest{.rootDigest = core.disk().versions.digest(), .stableUpTo = core.disk().stableUpTo};
    for (const NodeId peer : core.peers())
        sendMessage(peer, digest, out);

    out.push_back(SetTimer{TimerKind::AntiEntropy, core.config().antiEntropyInterval});
}

/// Starts a comparison at the root if the peer's data differs (Dynamo 4.7).
void AntiEntropy::onDigest(Core& core, NodeId from, const Digest& digest, Effects& out) {
    Peer& peer = m_peers.at(from);
    peer.lastDigest = digest;
    followPurge(core, digest, out);

    // A write in flight causes a brief mismatch, so only two mismatches in a row count.
    const bool differs = digest.rootDigest != core.disk().versions.digest();
    const bool differedTwice = differs && peer.didDigestDiffer;
    peer.didDigestDiffer = differs;
    if (!differedTwice) return;

    // One comparison repairs both servers, so only the server with the lower ID starts it.
    const bool hasLowerId = core.config().self < from;
    if (!hasLowerId) return;

    // Duplicated or delayed digests must not start several comparisons in one round.
    const VirtualTime minInterval{core.config().antiEntropyInterval.us / 2};
    const bool hasComparedRecently = peer.comparedAt.us != 0 && core.now() - peer.comparedAt < minInterval;
    if (hasComparedRecently) return;

    peer.comparedAt = core.now();
    sendList(core, from, "/", out);
}

/// Reconciles the listed znode, and descends into the children whose digests differ (Dynamo 4.7).
void AntiEntropy::onList(const Core& core, NodeId from, const List& list, Effects& out) {
    reconcile(core, from, list.path, list.revision, /*queryId=*/0, out);

    const std::set<std::string> differing = differingChildren(core.disk().versions, list);
    if (differing.empty()) return;

    // If the children do not fit in one batch, the next comparison resumes after the last child handled. Long-lived
    // differences, such as tombstones purged on only one server, would otherwise starve the remaining children.
    std::string& lastCompared = m_peers.at(from).comparedUpTo[list.path];
    auto child = differing.upper_bound(lastCompared);
    const std::string prefix = list.path == "/" ? "/" : list.path + "/";
    const std::size_t batchSize = std::min(MaxBatchSize, differing.size());
    for (std::size_t i = 0; i < batchSize; ++i) {
        if (child == differing.end()) child = differing.begin();
        sendList(core, from, prefix + *child, out);
        lastCompared = *child;
        ++child;
    }
}

}  // namespace qs::eventual
