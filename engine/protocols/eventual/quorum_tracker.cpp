#include "engine/protocols/eventual/quorum_tracker.h"

#include <algorithm>

#include "engine/base/containers.h"

namespace qs::eventual {

// --- Writes --------------------------------------------------------------------------------------------------------

void QuorumTracker::startWrite(const WriteId& write, ConnectionId connection) {
    m_writes[write].connection = connection;
}

/// An ack for a version also covers all earlier versions of the znode. It must not cover a later version, or a write
/// could succeed with fewer than W copies.
std::set<ConnectionId> QuorumTracker::onWriteAck(NodeId from, const WriteAck& ack) {
    Timestamp acknowledged = ack.revision.newestTimestamp;
    if (QS_MUTANT(AnyConfirmationCounts)) acknowledged = Timestamp::farFuture();

    std::set<ConnectionId> connections;
    for (auto it = m_writes.lower_bound({ack.path, Timestamp()}); it != m_writes.end(); ++it) {
        const auto& [path, stamp] = it->first;
        const bool isCovered = path == ack.path && stamp <= acknowledged;
        if (!isCovered) break;

        PendingWrite& write = it->second;
        write.holders.insert(from);
        connections.insert(write.connection);
    }
    return connections;
}

/// This server is one of the W servers, so W - 1 acks are enough (Dynamo 4.5).
bool QuorumTracker::tryToFinishWrite(const Core& core, const WriteId& write) {
    const auto pending = m_writes.find(write);
    const int copyCount = 1 + pending->second.holders.size();
    if (copyCount < core.config().rules.writeQuorum) return false;

    m_writes.erase(pending);
    return true;
}

// --- Reads ---------------------------------------------------------------------------------------------------------

std::uint64_t QuorumTracker::startRead(const Core& core, std::string path, ConnectionId connection, Effects& out) {
    ++m_lastQueryId;
    PendingRead& read = m_reads[m_lastQueryId];
    read.connection = connection;
    read.path = std::move(path);

    sendQuery(core, m_lastQueryId, read, out);
    return m_lastQueryId;
}

/// Sends the local revision to the peers that have not responded. A peer with a newer one replies with its versions.
void QuorumTracker::sendQuery(const Core& core, std::uint64_t queryId, const PendingRead& read, Effects& out) {
    const Revision own = core.disk().versions.revisionAt(read.path);
    for (const NodeId peer : core.peers()) {
        if (read.responded.contains(peer)) continue;
        sendMessage(peer, Read{.path = read.path, .revision = own, .queryId = queryId}, out);
    }
}

void QuorumTracker::retryReads(const Core& core, Effects& out) const {
    for (const auto& [queryId, read] : m_reads)
        sendQuery(core, queryId, read, out);
}

std::optional<ConnectionId> QuorumTracker::onReadResponse(const Core& core, NodeId from, std::uint64_t queryId) {
    auto* pending = findValue(m_reads, queryId);
    if (!pending) return std::nullopt;

    PendingRead& read = *pending;
    read.responded.insert(from);
    read.persistId = std::max(read.persistId, core.lastPersistId());
    return read.connection;
}

/// This server is one of the R servers, so R - 1 responses are enough (Dynamo 4.5).
QuorumTracker::ReadStatus QuorumTracker::tryToFinishRead(const Core& core, std::uint64_t queryId) {
    const PendingRead& read = m_reads.at(queryId);
    const int responseCount = 1 + read.responded.size();
    if (responseCount < core.config().rules.readQuorum) return ReadStatus::AwaitsPeers;

    // Clients read from the disk. Until the peers' versions are durable, the read would miss them.
    if (!core.isDurable(read.persistId)) return ReadStatus::AwaitsDisk;

    m_reads.erase(queryId);
    return ReadStatus::Finished;
}

void QuorumTracker::cancel(ConnectionId connection) {
    const auto isOfConnection = [connection](const auto& entry) { return entry.second.connection == connection; };
    std::erase_if(m_writes, isOfConnection);
    std::erase_if(m_reads, isOfConnection);
}

}  // namespace qs::eventual
