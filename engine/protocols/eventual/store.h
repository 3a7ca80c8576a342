// A server of the AP store, a leaderless key-value store keyed by znode path. By default it serves clients from its own
// disk, replicates asynchronously and resolves conflicts by last-writer-wins. StoreRules can require read and write
// quorums, in which case a server that cannot reach a quorum does not respond. It can also keep conflicting writes as
// siblings (version_set.h) until a client reads and overwrites them.
// Source: DeCandia et al., "Dynamo" (SOSP'07). Differences: timestamps replace vector clocks unless siblings are
// enabled, every server stores every znode, hints do not count toward a quorum, and clients use the ZooKeeper protocol.
//
// Writes reach other servers in three ways:
// - WRITE is retried until acknowledged. For an unreachable server, the latest write to each znode is kept and replayed
//   when the server is reachable again (hinted handoff).
// - Each read asks one other server, chosen round-robin, for a newer version (read repair).
// - Servers exchange digests and, on a mismatch, compare their data subtree by subtree (anti-entropy).
//
// Store handles the clients. Replicator implements the first two ways, AntiEntropy the third, and QuorumTracker the
// quorums. They share the data in Core. "Dynamo 4.5" cites a section of the paper. A statement that tests QS_MUTANT
// switches on a deliberate bug (engine/base/mutant.h). To read the correct protocol, take that macro to be false.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "engine/protocols/eventual/anti_entropy.h"
#include "engine/protocols/eventual/core.h"
#include "engine/protocols/eventual/quorum_tracker.h"
#include "engine/protocols/eventual/replicator.h"
#include "engine/protocols/eventual/requests.h"

namespace qs::eventual {

class Store {
public:
    Store(const Config& config, const Durable& disk, VirtualTime now);

    void start(Effects& out);
    void step(const Input& input, VirtualTime now, Effects& out);
    /// Sets the wall clock so that it reads `ms` (milliseconds since 1970) at virtual time 0.
    void setClockOrigin(std::int64_t ms) { m_core.setClockOrigin(ms); }

    const Config& config() const { return m_core.config(); }
    /// Returns the versions on disk, which are visible to clients.
    const Versions& versions() const { return m_core.disk().versions; }

private:
    struct PendingRequest {
        codec::DecodedRequest frame;
        std::uint64_t persistId = 0;  ///< the disk write that must be durable before the response is sent, or 0
        /// The result code, or nullopt for a read that has not been executed yet.
        std::optional<tree::ErrorCode> result = {};
        codec::ReplyBody reply = {};
        std::optional<QuorumTracker::WriteId> quorumWrite = {};  ///< set for a write that needs a quorum
        std::uint64_t quorumRead = 0;                            ///< ID of the quorum read, or 0 if none was started
    };
    struct Connection {
        codec::FrameReader frames;
        SessionId session;
        bool hasSession = false;
        std::deque<PendingRequest> queue;  ///< the requests without a response, oldest first
        /// Time at which the first queued request started waiting for a quorum, or never() if that request is not
        /// waiting.
        VirtualTime waitingSince = VirtualTime::never();
        /// The version vectors that the client last read on this connection, by path. Used only with siblings.
        std::map<std::string, VersionVector> readContexts;
    };

    // Inputs
    void onMessage(NodeId from, const Message& message, Effects& out);
    void onWriteAck(NodeId from, const WriteAck& ack, Effects& out);
    void onReadResponse(NodeId from, std::uint64_t queryId, Effects& out);
    void onPersisted(std::uint64_t id, Effects& out);
    void onTimer(TimerKind timer, Effects& out);
    void retry(Effects& out);

    // Connections
    void onBytes(ConnectionId id, const std::string& bytes, Effects& out);
    void openSession(ConnectionId id, const std::string& payload, Effects& out);
    void closeTimedOutConnections(Effects& out);
    void close(ConnectionId id, Text reason, Effects& out);
    void removeConnection(ConnectionId id, Text reason, Effects& out);

    // Requests
    void onRequest(ConnectionId id, const std::string& payload, Effects& out);
    void write(ConnectionId id, PendingRequest& request, PreparedWrite prepared, Effects& out);
    VersionVector contextOf(const Connection& connection, const tree::TxnBody& write) const;
    void read(PendingRequest& request, Effects& out);
    void saveReadContext(Connection& connection, const PendingRequest& request) const;
    void processQueue(ConnectionId id, Effects& out);
    bool tryToFinishQuorum(ConnectionId id, PendingRequest& request, Effects& out);
    void sendResponse(ConnectionId id, const PendingRequest& request, Effects& out);

    Core m_core;
    Replicator m_replicator;
    AntiEntropy m_antiEntropy;
    QuorumTracker m_quorums;
    std::map<ConnectionId, Connection> m_connections;
    /// Connections whose next response waits for a disk write; may include closed ones.
    std::set<ConnectionId> m_waitingForDisk;
    std::int64_t m_nextSession;
};

}  // namespace qs::eventual
