// A server of the AP store: registers under the paths of znodes, without a leader. It answers its clients from its own
// disk, whomever it reaches, and tells the others afterwards. Of two writes to one znode the later stamp wins. With
// other StoreRules it answers once other servers have taken part, and one that reaches too few answers nothing; or it
// keeps both writes (version_set.h) until a client that has read them writes one in their place.
// Source: DeCandia et al., "Dynamo" (SOSP'07). Departs: time stamps in place of vector clocks, unless siblings are
// kept; every server holds every znode; what a server keeps for another one counts for nobody; and clients speak the
// protocol of ZooKeeper.
//
// Ways by which a write reaches the other servers:
// - WRITE, repeated until it is answered. For a server that does not answer, the last write of each znode is kept, and
//   handed over once that server is heard again (hinted handoff).
// - A read asks one other server in turn for a newer version (read repair).
// - Servers tell each other the digest of their data. Where it differs, they look for the difference part by part
//   (anti-entropy).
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
    VirtualTime antiEntropyInterval = VirtualTime::ofMs(1000);  ///< time between two digests
    VirtualTime retryInterval = VirtualTime::ofMs(200);         ///< time until an unanswered WRITE is repeated
    /// Time after which a server forgets a deletion, by its own clock. 0: once every server has it.
    VirtualTime tombstoneGrace;
    bool hintedHandoff = true;                  ///< keep writes for servers that do not answer
    VirtualTime tick = VirtualTime::ofMs(500);  ///< unit of the session timeouts
    /// Requires: no number is above that of the servers. The names of children, and errors such as NodeExists, are the
    /// opinion of one server whatever the rules say.
    StoreRules rules = {};
};

class Store {
public:
    Store(const Config& config, const Durable& disk, VirtualTime now);

    void start(Effects& out);
    void step(const Input& input, VirtualTime now, Effects& out);
    /// Sets the wall clock. `ms`: its value at virtual time 0, in ms since 1970.
    void setClockOrigin(std::int64_t ms) { m_config.clockOriginMs = ms; }

    const Config& config() const { return m_config; }
    /// The versions on disk, which clients can read.
    const Versions& versions() const { return m_disk.versions; }

private:
    /// Another server, as this one knows it.
    struct Peer {
        /// The last own write of each znode that the other server has not confirmed.
        std::map<std::string, VersionSet> unacked;
        bool hasAcked = true;      ///< a KEPT has come since the owed writes were last repeated
        bool unreachable = false;  ///< the other server does not answer, and is sent no writes
        std::uint64_t digest = 0;
        Timestamp stableUpTo;
        bool digestDiffered = false;  ///< its last digest was another than that of this server
        VirtualTime comparedAt;
        std::map<std::string, std::string> comparedUpTo;  ///< by path: last name below it that was compared
    };
    struct PendingRequest {
        codec::ClientFrame frame;
        std::uint64_t persist = 0;  ///< the answer to a write waits until this persist is durable; 0: it does not wait
        std::optional<tree::ErrorCode> error = {};  ///< outcome; none: a read that is still to be done
        codec::ReplyBody body = {};
        std::optional<Timestamp> quorumWrite = {};  ///< a write that other servers must have, too: see m_quorumWrites
        std::uint64_t quorumRead = 0;               ///< the question of a read to other servers; 0: it has asked none

        std::pair<std::string, Timestamp> quorumWriteKey() const {
            return {std::string(codec::pathOf(frame.request)), *quorumWrite};
        }
    };
    struct Connection {
        codec::FrameReader frames;
        SessionId session;
        bool open = false;  ///< the session is established
        std::deque<PendingRequest> queue;
        /// Time since which the first request waits for other servers; never(): it does not.
        VirtualTime waitingSince = VirtualTime::never();
        /// Where siblings are kept: of some znodes, what their data showed when the client last read them here.
        std::map<std::string, VersionVector> readContexts;
    };
    /// An own write that is not answered yet.
    struct QuorumWrite {
        ConnectionId connection;
        NodeSet holders;  ///< other servers that have it on disk, or a later version
    };
    /// What a read has asked the other servers.
    struct QuorumRead {
        ConnectionId connection;
        std::string path;
        NodeSet responded;
        std::uint64_t persist = 0;  ///< the versions that came as answers are durable with this persist
    };

    // Storage and replication
    std::uint64_t save(DurableOp op, Effects& out);
    void onPersisted(std::uint64_t id, Effects& out);
    /// Takes a write of a client that has read so much. Returns the persist that makes it durable.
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
    void enqueue(ConnectionId id, codec::ClientFrame frame, Effects& out);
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
    Durable m_disk;       ///< what is durable
    Versions m_accepted;  ///< the same with the versions that are still being written
    HybridClock m_clock;
    std::uint64_t m_lastPersist = 0;
    std::uint64_t m_durable = 0;  ///< id of the last persist that is durable
    std::deque<Persist> m_saving;
    bool m_purging = false;         ///< a PurgeTombstones is being written
    bool m_retryScheduled = false;  ///< the timer Repeat runs
    std::map<NodeId, Peer> m_peers;
    std::size_t m_reads = 0;  ///< number of reads so far, which chooses the server for the next repair
    std::map<ConnectionId, Connection> m_connections;
    std::set<ConnectionId> m_waitForDisk;  ///< connections whose next answer waits for a persist; some may be closed
    std::int64_t m_nextSession = 0;
    /// Own writes that wait for other servers, by path and stamp. Empty unless StoreRules::writes is above 1.
    std::map<std::pair<std::string, Timestamp>, QuorumWrite> m_quorumWrites;
    std::map<std::uint64_t, QuorumRead> m_quorumReads;
    /// Invariant: no earlier process of this server has used a number above it.
    std::uint64_t m_lastQueryId;
};

}  // namespace qs::eventual
