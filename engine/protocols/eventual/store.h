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
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "engine/base/store_rules.h"
#include "engine/protocols/eventual/effects.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::eventual {

struct Config {
    NodeId self;
    NodeSet servers;                                            ///< all servers, this one included
    std::int64_t clockOriginMs = 0;                             ///< wall clock at virtual time 0, in ms since 1970
    VirtualTime antiEntropyInterval = VirtualTime::ofMs(1000);  ///< time between digest broadcasts
    VirtualTime retryInterval = VirtualTime::ofMs(200);         ///< time before an unacknowledged WRITE is resent
    /// Age, by the local clock, at which a tombstone is purged. If 0, each tombstone is purged once every server has
    /// received it.
    VirtualTime tombstoneGrace;
    bool hintedHandoff = true;                      ///< keep writes for unreachable servers
    VirtualTime tickTime = VirtualTime::ofMs(500);  ///< unit of session timeouts
    /// Quorum sizes and conflict resolution. The quorum sizes must not exceed the number of servers. Even with quorums,
    /// child lists and errors such as NodeExists reflect only the local server's state.
    StoreRules rules = {};
};

class Store {
public:
    Store(const Config& config, const Durable& disk, VirtualTime now);

    void start(Effects& out);
    void step(const Input& input, VirtualTime now, Effects& out);
    /// Sets the wall clock so that it reads `ms` (milliseconds since 1970) at virtual time 0.
    void setClockOrigin(std::int64_t ms) { m_config.clockOriginMs = ms; }

    const Config& config() const { return m_config; }
    /// Returns the versions on disk, which are visible to clients.
    const Versions& versions() const { return m_disk.versions; }

private:
    /// Replication state for another server.
    struct Peer {
        /// The latest local write to each znode that the peer has not acknowledged.
        std::map<std::string, VersionSet> unacked;
        bool hasAcked = true;      ///< an ack has arrived since the last retry
        bool unreachable = false;  ///< the peer is not responding, so no writes are sent to it
        std::uint64_t digest = 0;
        Timestamp stableUpTo;
        bool digestDiffered = false;  ///< the peer's last digest differed from the local one
        VirtualTime comparedAt;
        std::map<std::string, std::string> comparedUpTo;  ///< the last child compared under each path
    };
    struct PendingRequest {
        codec::DecodedRequest frame;
        std::uint64_t persist = 0;  ///< ID of the disk write that must be durable before the response is sent, or 0
        /// The result code, or nullopt for a read that has not been executed yet.
        std::optional<tree::ErrorCode> error = {};
        codec::ReplyBody body = {};
        /// Timestamp of a write that needs a quorum; see m_quorumWrites.
        std::optional<Timestamp> quorumWrite = {};
        std::uint64_t quorumRead = 0;  ///< ID of the quorum read, or 0 if none was started

        std::pair<std::string, Timestamp> quorumWriteKey() const {
            return {std::string(codec::pathOf(frame.request)), *quorumWrite};
        }
    };
    struct Connection {
        codec::FrameReader frames;
        SessionId session;
        bool open = false;  ///< the session is established
        std::deque<PendingRequest> queue;
        /// Time at which the first queued request started waiting for a quorum, or never() if that request is not
        /// waiting.
        VirtualTime waitingSince = VirtualTime::never();
        /// The version vectors that the client last read on this connection, by path. Used only with siblings.
        std::map<std::string, VersionVector> readContexts;
    };
    /// A local write that is waiting for its quorum.
    struct QuorumWrite {
        ConnectionId connection;
        NodeSet holders;  ///< peers that have the written version or a later one on disk
    };
    /// A read that is waiting for its quorum.
    struct QuorumRead {
        ConnectionId connection;
        std::string path;
        NodeSet responded;
        std::uint64_t persist = 0;  ///< ID of the disk write that stores the versions received from peers
    };

    // Storage and replication
    std::uint64_t save(DurableOp op, Effects& out);
    void onPersisted(std::uint64_t id, Effects& out);
    /// Accepts a client write whose causal context is `read`. Returns the ID of the disk write that stores it.
    std::uint64_t acceptWrite(SessionId session, std::int32_t xid, tree::TxnBody body, const VersionVector& read,
                              Effects& out);
    VersionSet withoutObsolete(const VersionSet& known) const;
    void receive(NodeId from, const Message& message, Effects& out);
    void onWrite(NodeId from, const Write& m, Effects& out);
    void onDigest(NodeId from, const Digest& m, Effects& out);
    void onList(NodeId from, const List& m, Effects& out);
    void reconcile(NodeId with, const std::string& path, const Revision& theirs, std::uint64_t queryId, Effects& out);
    void onTimer(TimerKind timer, Effects& out);
    void broadcastDigest(Effects& out);
    void scheduleRetry(Effects& out);
    void retryUnacked(Effects& out);
    void sendUnacked(NodeId to, Peer& peer, Effects& out);
    void sendList(NodeId to, const std::string& path, Effects& out);
    void purgeTombstones(Effects& out);
    void readRepair(const std::string& path, Effects& out);
    bool isObsolete(const std::string& path, const Timestamp& stamp) const;
    std::int64_t wallMs() const { return m_config.clockOriginMs + m_now.ms(); }
    void send(NodeId to, Message message, Effects& out, std::uint64_t after = 0) const {
        out.push_back(Send{to, 0, after, std::move(message)});
    }

    // Connections, sessions and requests
    void onBytes(ConnectionId id, const std::string& bytes, Effects& out);
    void openSession(ConnectionId id, const std::string& payload, Effects& out);
    void enqueue(ConnectionId id, codec::DecodedRequest frame, Effects& out);
    void write(PendingRequest& request, const Connection& from, Effects& out);
    void read(PendingRequest& request, Effects& out);
    void saveReadContext(Connection& by, const PendingRequest& request);
    void processQueue(ConnectionId id, Effects& out);
    void sendResponse(ConnectionId id, PendingRequest request, Effects& out);
    bool awaitQuorum(ConnectionId id, PendingRequest& request, Effects& out);
    void sendQuorumRead(std::uint64_t number, Effects& out);
    void onReadResponse(NodeId from, std::uint64_t queryId, Effects& out);
    void onWriteAck(NodeId from, const std::string& path, const Timestamp& version, Effects& out);
    bool retryQuorumReads(Effects& out);
    void close(ConnectionId id, Text reason, Effects& out);
    void removeConnection(ConnectionId id, Text reason, Effects& out);

    Config m_config;
    VirtualTime m_now;
    Durable m_disk;       ///< durable state
    Versions m_accepted;  ///< the versions on disk plus those still being written
    HybridClock m_clock;
    std::uint64_t m_lastPersist = 0;
    std::uint64_t m_durable = 0;  ///< ID of the last durable disk write
    std::deque<Persist> m_saving;
    bool m_purging = false;         ///< a PurgeTombstones operation is being written
    bool m_retryScheduled = false;  ///< the retry timer is running
    std::map<NodeId, Peer> m_peers;
    std::size_t m_reads = 0;  ///< number of reads so far; selects the peer for the next read repair
    std::map<ConnectionId, Connection> m_connections;
    /// Connections whose next response waits for a disk write; may include closed ones.
    std::set<ConnectionId> m_waitForDisk;
    std::int64_t m_nextSession = 0;
    /// Local writes waiting for a quorum, by path and timestamp. Empty unless StoreRules::writeQuorum is greater than
    /// 1.
    std::map<std::pair<std::string, Timestamp>, QuorumWrite> m_quorumWrites;
    std::map<std::uint64_t, QuorumRead> m_quorumReads;
    /// The ID of the last quorum read. Invariant: this server never used a higher ID, even before a restart.
    std::uint64_t m_lastQueryId;
};

}  // namespace qs::eventual
