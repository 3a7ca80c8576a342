#include "engine/protocols/eventual/replicator.h"

namespace qs::eventual {

Replicator::Replicator(const Core& core) {
    for (const NodeId peer : core.peers())
        m_peers.emplace(peer, Peer{});
}

// --- Sending writes ------------------------------------------------------------------------------------------------

/// The write leaves this server only once it is durable. After a crash, the server could otherwise give the same
/// timestamp to a different write.
void Replicator::replicate(Core& core, const VersionSet& written, Effects& out) {
    const std::string path(tree::pathOf(written.newest()->body));

    bool awaitsAck = false;
    for (auto& [node, peer] : m_peers) {
        if (peer.isUnreachable) {
            // Without a hint, the peer receives the write only through read repair or anti-entropy (Dynamo 4.6).
            if (core.config().hintedHandoff) peer.unacked[path] = written;
            continue;
        }

        peer.unacked[path] = written;
        sendMessage(node, Write{written}, out, core.lastPersistId());
        awaitsAck = true;
    }
    if (awaitsAck) core.scheduleRetry(out);
}

void Replicator::onWriteAck(NodeId from, const WriteAck& ack) {
    Peer& peer = m_peers.at(from);
    peer.hasAcked = true;

    // A delayed ack for an earlier write to the znode must not end the retries of a later write.
    const auto unacked = peer.unacked.find(ack.path);
    const bool isForLatestWrite = unacked != peer.unacked.end() && revisionOf(unacked->second) == ack.revision;
    if (isForLatestWrite) peer.unacked.erase(unacked);
}

/// A peer that has acknowledged nothing for a whole retry interval counts as unreachable. Each server decides this by
/// itself, and stops retrying until that peer sends a message (Dynamo 4.8.3).
bool Replicator::retry(const Core& core, Effects& out) {
    bool awaitsAck = false;
    for (auto& [node, peer] : m_peers) {
        if (peer.isUnreachable || peer.unacked.empty()) continue;

        if (peer.hasAcked) {
            peer.hasAcked = false;
            sendUnacked(core, node, peer, out);
            awaitsAck = true;
        } else {
            peer.isUnreachable = true;
            const auto hintCount = static_cast<std::uint32_t>(peer.unacked.size());
            emitEvent(out, trace::HandoffChanged{node, /*unreachable=*/true, hintCount});
            if (!core.config().hintedHandoff) peer.unacked.clear();
        }
    }
    return awaitsAck;
}

/// Replays the hints once an unreachable peer sends any message (Dynamo 4.6).
void Replicator::onContact(Core& core, NodeId from, Effects& out) {
    Peer& peer = m_peers.at(from);
    if (!peer.isUnreachable) return;

    peer.isUnreachable = false;
    peer.hasAcked = true;
    const auto hintCount = static_cast<std::uint32_t>(peer.unacked.size());
    emitEvent(out, trace::HandoffChanged{from, /*unreachable=*/false, hintCount});

    sendUnacked(core, from, peer, out);
    if (!peer.unacked.empty()) core.scheduleRetry(out);
}

/// Sends one batch of the unacknowledged writes once they are on disk.
void Replicator::sendUnacked(const Core& core, NodeId to, const Peer& peer, Effects& out) {
    std::size_t sentCount = 0;
    for (const auto& [path, written] : peer.unacked) {
        if (sentCount == MaxBatchSize) return;
        sendMessage(to, Write{written}, out, core.lastPersistId());
        ++sentCount;
    }
}

bool Replicator::areMostPeersUnreachable() const {
    std::size_t unreachableCount = 0;
    for (const auto& [node, peer] : m_peers) {
        if (peer.isUnreachable) ++unreachableCount;
    }
    return 2 * unreachableCount > m_peers.size();
}

// --- Receiving writes ----------------------------------------------------------------------------------------------

void receiveWrite(Core& core, NodeId from, const Write& write, Effects& out) {
    const std::string path(tree::pathOf(write.versionSet.newest()->body));
    const Revision theirs = revisionOf(write.versionSet);
    core.acceptReplicatedWrite(write.versionSet, out);

    // The ack ends the sender's retries and counts toward its write quorum, so it must wait for the disk. It waits for
    // all pending disk writes, because a newer local version that superseded this one may not be durable yet.
    std::uint64_t awaitedPersistId = core.lastPersistId();
    if (QS_MUTANT(ConfirmsEarly)) awaitedPersistId = 0;
    sendMessage(from, WriteAck{path, theirs}, out, awaitedPersistId);

    const bool senderLacksSiblings = core.config().rules.keepsSiblings && core.accepted().revisionAt(path) > theirs;
    if (senderLacksSiblings) sendMessage(from, Write{*core.accepted().find(path)}, out, core.lastPersistId());
}

// --- Read repair ---------------------------------------------------------------------------------------------------

/// The client does not wait for the reply, so only later reads benefit from the repair (Dynamo 5).
void Replicator::startReadRepair(const Core& core, const std::string& path, Effects& out) {
    if (core.peers().empty()) return;

    const NodeId node = core.peers()[m_readRepairCount % core.peers().size()];
    ++m_readRepairCount;
    if (m_peers.at(node).isUnreachable) return;

    sendMessage(node, Read{.path = path, .revision = core.disk().versions.revisionAt(path)}, out);
}

void reconcile(const Core& core, NodeId peer, const std::string& path, const Revision& theirs, std::uint64_t queryId,
               Effects& out) {
    const Versions& versions = core.disk().versions;
    const Revision own = versions.revisionAt(path);

    const bool hasNothingToExchange = own == theirs || core.isObsolete(path, theirs.newestTimestamp);
    if (hasNothingToExchange) {
        // Nothing was written. Here, a WriteAck only reports that this server has nothing newer.
        if (queryId != 0) sendMessage(peer, WriteAck{.path = path, .revision = theirs, .inReplyTo = queryId}, out);
        return;
    }

    // With siblings, each server may have versions that the other lacks, whichever revision is higher. The peer replies
    // to a Write with its own additional versions.
    const bool mayHaveOtherSiblings = core.config().rules.keepsSiblings && own != Revision{};
    if (own > theirs || mayHaveOtherSiblings) {
        sendMessage(peer, Write{.versionSet = *versions.find(path), .inReplyTo = queryId}, out);
        return;
    }

    // This server is behind. Reporting its revision makes the peer reply with a Write.
    sendMessage(peer, Read{.path = path, .revision = own, .inReplyTo = queryId}, out);
}

}  // namespace qs::eventual
