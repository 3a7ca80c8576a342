// One whole replica without I/O: a ZAB peer with sessions, request pipeline, reads and watches around it. It
// exchanges bytes with clients, and typed messages with other replicas. A copy of a replica is a checkpoint. Source:
// ZooKeeper 3.8.6 QuorumZooKeeperServer and its request processors; zookeeper-protocol.md 2, 7 and 8.
#pragma once

#include <deque>
#include <limits>
#include <list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "engine/base/fair_queue.h"
#include "engine/protocols/zab/peer.h"
#include "engine/server/replica/due_events.h"
#include "engine/server/replica/leader_queue.h"
#include "engine/server/replica/long_read.h"
#include "engine/server/replica/long_write.h"
#include "engine/server/replica/session_tracker.h"
#include "engine/server/replica/statistics.h"
#include "engine/server/replica/surroundings.h"
#include "engine/server/replica/view.h"
#include "engine/trace/record/level.h"
#include "engine/zookeeper/codec/client_protocol.h"
#include "engine/zookeeper/tree/watch_table.h"

namespace qs::node {

struct ReplicaConfig {
    zab::Config zab;
    std::int64_t clockOriginMs = 0;  ///< wall clock at virtual time 0, in ms since 1970
    tree::Rules rules;
    bool leaderServes = true;  ///< false: the leader of an ensemble takes no clients
    /// Read-only mode: a replica that has found no leader for 2 s, or for a tick if that is longer, serves reads to
    /// clients that accept a read-only server.
    bool readOnlyMode = false;
    VirtualTime containerCheckInterval = VirtualTime::ofMs(60000);
    std::size_t containersPerCheck = 10000;
    std::optional<std::int32_t> minSessionTimeoutMs;  ///< shortest session timeout granted; nullopt: 2 ticks
    std::optional<std::int32_t> maxSessionTimeoutMs;  ///< longest session timeout granted; nullopt: 20 ticks
    std::size_t maxFrame = codec::MaxFrame;           ///< largest request in bytes; jute.maxbuffer
    /// Four-letter words that are answered; nullopt: all.
    std::optional<std::set<std::string, std::less<>>> words;
    trace::Level traced = trace::Level::Full;  ///< detail of the trace about clients; Off: only events of the peer
    int leastVoters = 1;                       ///< fewest voters that a reconfiguration may leave
    bool standalone = false;                   ///< a server without an ensemble; four-letter words report it as such
    std::string superDigest;                   ///< digest identity "super:hash" of the superuser; empty: none
    std::string sessionSecret;                 ///< see codec::sessionPassword()
    PasswordHash passwordHash = PasswordHash::Sha1;  ///< hash of all digest identities
    bool takesHashes = false;                        ///< see tree::HashedScheme
    /// Work for clients after which a step leaves the rest to later ones (ClientTurn), in bytes: those of requests and
    /// answers, and for other work as many as could be sent in the same time. A simulated replica needs no turns.
    std::size_t turn = std::numeric_limits<std::size_t>::max();

    /// The session timeout granted to a client that asks for `wantedMs`.
    std::int32_t sessionTimeoutMs(std::int32_t wantedMs) const;
    /// Greatest size of a transaction that every learner accepts, in bytes: that of ZooKeeper's learners.
    std::size_t longestTxn() const { return 2 * maxFrame; }
    /// Limit for the data and names in an answer, in bytes. A znode can have any number of children, and a multiRead
    /// can name it thousands of times.
    std::size_t longestAnswer() const { return 16 * maxFrame; }
};

using machine::ClientClosed;
using machine::ClientOpened;
using machine::ClientReceived;
/// The replica may go on with the requests of a client whose turn was over. The driver waits with this input until it
/// has room for more answers, and lets others have their turn before. Without a connection, the turn is for the
/// replica's own chores (Replica::hasChores()).
struct ClientTurn {
    ConnectionId connection;
};
/// The leader ends the session, as if it had heard nothing of it for the session's timeout. Other replicas ignore this.
struct ExpireSession {
    SessionId session;
};
using Input = std::variant<zab::Input, ClientOpened, ClientReceived, ClientClosed, ClientTurn, ExpireSession>;

using machine::ClientClose;
using machine::ClientSend;
/// A four-letter word whose answer needs facts about the process. The driver passes them to Replica::describe() and
/// sends the result after the bytes that it already has for this connection. After srst it also counts anew.
struct AskSurroundings {
    ConnectionId connection;
    std::string word;
};
using Effect = std::variant<zab::Send, zab::Persist, zab::SetTimer, zab::CancelTimer, zab::Dial, zab::CloseConnection,
                            zab::Emit, zab::StartAgain, zab::EnsembleChanged, ClientSend, ClientClose, AskSurroundings>;
using Effects = std::vector<Effect>;

/// Time after which a server process (host/) closes a client connection without a session
/// (zookeeper.sessionlessCnxnTimeout). The simulator leaves it open.
inline constexpr VirtualTime SessionlessTimeout = VirtualTime::ofMs(10000);

class Replica {
public:
    /// `now`: when the process starts.
    Replica(const ReplicaConfig& config, const zab::DurableState& durable, VirtualTime now);

    void start(Effects& out);
    void step(const Input& input, VirtualTime now, Effects& out);

    /// Sets the replica's wall clock. `ms`: its value at virtual time 0, in ms since 1970.
    void setClockOrigin(std::int64_t ms) { m_config.clockOriginMs = ms; }

    const zab::Peer& peer() const { return m_peer; }
    const tree::Tree& tree() const;
    bool acceptsLearners() const { return m_peer.acceptsLearners(); }
    bool serving() const { return m_peer.serving(); }
    /// Whether clients may open sessions here that can write.
    bool takesClients() const {
        return serving() && (m_config.leaderServes || m_config.standalone || !m_peer.leading());
    }
    /// Number of client requests that wait for an answer.
    std::size_t outstanding() const { return m_outstanding; }
    /// Bytes that these requests take or may become, here and at the other servers.
    std::size_t outstandingBytes() const { return m_outstandingBytes; }
    /// Bytes that the client has sent, and that are no request yet.
    std::size_t unreadBytes(ConnectionId connection) const;
    /// Whether the answers on this connection wait for the leader.
    bool awaitsLeader(ConnectionId connection) const;
    /// Connections whose turn has ended in the last step, with requests that wait for a ClientTurn.
    const std::vector<ConnectionId>& turnsOver() const { return m_turnsOver; }
    /// Whether the requests of the connection wait for the chores, which answer its long read or admit its write to a
    /// crowd. A ClientTurn for it has no effect until turnsOver() names it again.
    bool awaitsChores(ConnectionId connection) const;
    /// Whether work that was too much for one step waits for a ClientTurn without a connection: long reads, writes that
    /// have room now, a long transaction and the requests behind it, watch events, sessions that have expired, a scan
    /// for containers, watches of closed connections.
    bool hasChores() const;
    /// Whether the transaction has more changes than one turn should make.
    bool isLong(const tree::Txn& txn) const { return m_peer.core().tree().takesMore(txn, changesInTurn()); }
    /// Whether the chores have work that must be done before the next commit: the watch events of the last transaction,
    /// applying a long one in advance, or a long read with many events behind it. Until then a driver holds back the
    /// inputs that could commit, because that step would do all the rest, or add to the events.
    bool preparesCommit() const { return m_dueEvents || appliesAhead() || longReadHoldsMuch(); }
    /// Whether the writes of all clients wait for the chores.
    bool delaysWrites() const { return m_longWrite.isUnderWay() || preparesCommit(); }
    /// The connection on which the session's client is here; none: it is not.
    ConnectionId connectionOf(SessionId session) const;
    /// Time that the client may be silent: the timeout of its session, or SessionlessTimeout.
    VirtualTime longestSilence(ConnectionId connection) const;
    /// The answer to the four-letter word of an AskSurroundings; for mntr, only the lines about the process.
    std::string describe(std::string_view word, const Surroundings& around) const;

private:
    /// Work for changing one znode, in the unit of ReplicaConfig::turn.
    static constexpr std::size_t Change = 256;

    /// One request of a client between its arrival and its reply; replies leave in order of arrival.
    struct Waiting {
        codec::ClientFrame frame;
        VirtualTime since;
        bool forwarded = false;  ///< the request is a write or sync, which needs a leader
        bool done = false;       ///< forwarded requests: the outcome is known; that of a write is in `reply`
        std::string reply;       ///< the frame of the answer, or its last piece
        tree::ErrorCode error = tree::ErrorCode::Ok;
        Zxid zxid;
        std::uint64_t content = 0;   ///< hash of the answer, for the trace
        std::uint32_t doubt = 0;     ///< number of the last SentSync that judges this write, see doubtWrite(); 0: none
        std::size_t bytes = 0;       ///< share in outstandingBytes()
        bool isHeld = false;         ///< forwarded requests: it is in Connection::held
        std::size_t work = 0;        ///< other requests: share in Connection::readWork
        std::size_t sentBefore = 0;  ///< bytes of the answer that have left before `reply`, see LongRead
        std::size_t restored = 0;    ///< setWatches: number of watches that earlier turns have restored
        bool isLargeWrite = false;   ///< see isLarge()

        bool isWrite() const { return forwarded && !std::holds_alternative<codec::SyncRequest>(frame.request); }
        /// Bytes of a large write that is under way. They go whether or not the client reads its answers.
        std::size_t largeBytes() const { return isLargeWrite && !isHeld ? bytes : 0; }
    };
    enum class Stage : std::uint8_t { Fresh, Opening, Revalidating, Up };
    struct Connection {
        bool outside = false;
        std::string address;
        std::uint16_t port = 0;
        Stage stage = Stage::Fresh;
        codec::FrameReader frames;
        SessionId session;
        /// The session was resumed, and requests of its earlier connections may still be under way (resolveWrite()).
        bool follows = false;
        std::int32_t timeoutMs = 0;
        Zxid seen;  ///< last zxid that the client had seen when it connected
        tree::Identities who;
        bool hasReadOnlyByte = true;
        bool hasWritten = false;
        std::deque<Waiting> queue;
        std::size_t readWork = 0;        ///< estimate of the work for the reads in `queue`, as in ReplicaConfig::turn
        std::size_t underWay = 0;        ///< number of writes in `queue` that are not held
        std::list<zab::Request> held;    ///< writes and syncs that wait for the reads before them; see pump()
        bool turnIsOver = false;         ///< no request is read and no read is answered until the next ClientTurn
        bool awaitsChores = false;       ///< see awaitsChores(). Invariant: if true, `turnIsOver` is
        std::size_t longReadWork = 0;    ///< work that its last long read has taken
        std::int64_t establishedMs = 0;  ///< wall clock when the connection opened, in ms since 1970
        VirtualTime lastHeard;
        VirtualTime sessionAskedAt;
        ConnectionStatistics statistics;
    };
    /// A sync that this server has sent to the leader: a client's, or the server's own behind a REVALIDATE.
    struct SentSync {
        ConnectionId connection;
        std::optional<std::int32_t> xid;  ///< nullopt: the server's own, see Connection::follows and doubtWrite()
        std::uint32_t doubt = 0;          ///< Waiting::doubt of the write that this sync judges; 0: none
        std::size_t orphaned = 0;         ///< bytes of the writes before it that a closed connection has left under way
    };
    struct PendingSync {
        Zxid after;  ///< the sync is answered when this transaction is delivered
        NodeId from;
        std::uint32_t link = 0;  ///< quorum connection that the sync came on; the answer belongs to it
    };
    /// A scan for outlived znodes that is under way.
    struct Scan {
        std::string from;      ///< path at which it goes on
        std::size_t left = 0;  ///< number of znodes that it may still remove
    };
    enum class Pace : std::uint8_t { InTurns, AtOnce };

    // The functions are grouped by the file that defines them.

    // replica.cpp: effects and packets of the peer
    void receive(const zab::Input& input, Effects& out);
    void commitInformed(Effects& out);
    void feedPeer(const zab::Input& input, Effects& out);
    void takeEffects(zab::Effects& effects, Effects& out);
    void doChores(Effects& out);
    std::size_t workLeft() const { return m_config.turn - std::min(m_worked, m_config.turn); }
    bool goesOn(Pace pace) const { return pace == Pace::AtOnce || workLeft() > 0; }
    bool appliesAhead() const;
    std::size_t changesInTurn() const { return m_config.turn / Change; }
    void onServiceUp(bool leading, Effects& out);
    void onServiceDown(Effects& out);
    void onPacket(NodeId from, zab::QuorumPacket&& packet, Effects& out);
    /// Rebuilds m_speculative from the committed tree from time to time, so that the two share memory again. They come
    /// apart because each transaction is applied to both, which stores its znodes twice.
    void shareTrees();
    void onDelivered(const tree::TxnPtr& txn, tree::Outcome& outcome, Effects& out);
    void sendPacket(NodeId to, zab::QuorumPacket packet, Effects& out);
    void emitEvent(Effects& out, trace::Event event, std::optional<Text> text = {}) const;
    bool tellsOf(const codec::ClientFrame& frame, bool forwarded) const;
    Zxid appliedZxid() const { return m_view ? m_view->zxid : m_peer.core().appliedZxid(); }
    Zxid servedZxid() const;
    std::int64_t wallMs() const { return m_config.clockOriginMs + m_now.ms(); }

    // replica_leader.cpp: tasks of a leader
    bool mustQueue() const { return m_longWrite.isUnderWay() || !m_queued.empty(); }
    void queue(NodeId from, LeaderQueue::Packet packet);
    void takeQueued(Effects& out);
    void handleAtLeader(NodeId from, zab::Request&& request, Effects& out);
    void goOnWithLongWrite(Effects& out);
    void propose(SessionId session, std::int32_t cxid, tree::TxnBody body, Effects& out);
    tree::TxnBody prepare(const zab::Request& request, const tree::WriteRequest& write) const;
    tree::TxnBody prepareEnd(SessionId session) const;
    void broadcast(const std::shared_ptr<tree::Txn>& txn, std::size_t size, const tree::Outcome& outcome, Effects& out);
    void expireSessions(Effects& out);
    void endExpired(Effects& out);
    void beginScan(Effects& out);
    void removeOutlived(Effects& out);
    void answerSyncs(Effects& out);
    void answerSync(const PendingSync& sync, Effects& out);
    void onRevalidate(NodeId from, const zab::Revalidate& m, Effects& out);

    // replica_reconfig.cpp: reconfiguration, on the leader
    tree::TxnBody prepareReconfig(const tree::Identities& who, const tree::ReconfigRequest& request) const;

    // replica_connections.cpp: handshake, frames, end of connections
    void onClientBytes(ConnectionId id, const std::string& bytes, Effects& out);
    void readFrames(ConnectionId id, Effects& out);
    void takeTurn(ConnectionId id, Effects& out);
    bool turnIsOver(ConnectionId id);
    void leaveToChores(ConnectionId id);
    void takeFromChores(ConnectionId id);
    bool isLarge(std::size_t frameSize) const { return frameSize > m_config.turn / 2; }
    bool hasRoomForLarge() const { return !isCrowd(m_largeBytes + m_orphanBytes); }
    bool isCrowd(std::size_t bytes) const { return bytes / 16 > readTurn(); }
    bool awaitsRoom(const Connection& c, std::string_view payload) const;
    bool admitsWrite() const { return !m_waitingWrites.empty() && hasRoomForLarge(); }
    void admitWrite(Effects& out);
    bool onFrame(ConnectionId id, const std::string& payload, Effects& out);
    void onConnectRequest(ConnectionId id, const std::string& payload, Effects& out);
    void openSession(ConnectionId id, Effects& out);
    void resumeSession(ConnectionId id, const codec::ConnectRequest& request, Effects& out);
    void finishHandshake(ConnectionId id, bool valid, bool resumed, Effects& out);
    void closeConnection(ConnectionId id, Text why, Effects& out);
    void dropConnection(ConnectionId id, Text why, Effects& out);
    void awaitOrphans(SessionId session, std::size_t bytes, Effects& out);
    SessionId nextSessionId();

    // replica_requests.cpp: one client's requests, in order
    void enqueue(ConnectionId id, codec::ClientFrame&& frame, std::size_t frameSize, Effects& out);
    void forward(ConnectionId id, zab::Request&& request, Effects& out);
    void forwardHeld(ConnectionId id, Effects& out);
    /// Work up to which reads are made in one step.
    std::size_t readTurn() const { return std::min(m_config.turn, SIZE_MAX / 8) * 8; }
    bool isMuchToRead(std::size_t work) const { return work > readTurn(); }
    void submit(zab::Request&& request, Effects& out);
    void pump(ConnectionId id, Effects& out);
    void resolveWrite(ConnectionId id, const tree::TxnPtr& txn, const tree::Outcome& outcome, Effects& out);
    void doubtWrite(ConnectionId id, Waiting& write, Effects& out);
    void resolveSync(Effects& out);
    void judgeWrite(ConnectionId id, std::uint32_t doubt, Effects& out);
    void answer(Waiting& w, const codec::ReplyHeader& header, const codec::ReplyBody& body) const;
    bool hasGrownTooMuch(const Waiting& w, std::size_t read) const;
    void finishSync(Waiting& w) const;
    void replyToFirst(ConnectionId id, Effects& out);
    void reply(ConnectionId id, Waiting&& w, Effects& out);
    void sendTo(ConnectionId id, std::string bytes, Effects& out);
    void touch(const Connection& c);
    bool authenticate(ConnectionId id, const codec::AuthRequest& r, Effects& out);

    // replica_reads.cpp: answers from this server's own tree and watches
    void answerLocally(ConnectionId id, Waiting& w, Effects& out);
    std::size_t workFor(const codec::Request& read) const;
    tree::ErrorCode readZnode(ConnectionId id, const std::string& path, codec::ReplyBody& body,
                              bool withData = false) const;
    tree::ErrorCode exists(ConnectionId id, const codec::ExistsRequest& r, codec::ReplyBody& body, Effects& out);
    tree::ErrorCode getData(ConnectionId id, const codec::GetDataRequest& r, codec::ReplyBody& body, Effects& out);
    tree::ErrorCode getAcl(ConnectionId id, const codec::GetAclRequest& r, codec::ReplyBody& body) const;
    tree::ErrorCode addWatch(ConnectionId id, const codec::AddWatchRequest& r, Effects& out);
    tree::ErrorCode removeWatches(ConnectionId id, const codec::RemoveWatchesRequest& r, Effects& out);
    tree::Identities whoIs(ConnectionId id) const;
    bool may(ConnectionId id, const tree::AclList& acl, tree::Perm perm) const;

    // replica_listings.cpp: reads whose work grows with the tree
    bool list(ConnectionId id, Waiting& w, Effects& out);
    std::size_t leastWorkToList(const std::string& path) const;
    void goOn(Listing& listing, ConnectionId id, const tree::Tree& seen, std::size_t most);
    void watchChildren(ConnectionId id, const Listing& listing, Effects& out);
    bool hasLongReads() const { return m_longRead || !m_longReaders.empty(); }
    void beginLongRead(Listing&& listing, Effects& out);
    void admitLongReader(std::size_t most, Effects& out);
    bool longReadHoldsMuch() const;
    void doLongReads(Effects& out);
    void sendPiece(Effects& out);
    void endLongRead(Effects& out);

    // replica_watches.cpp: registration of watches, and their events
    void fireWatches(std::vector<tree::Change>&& changes, Effects& out);
    void sendDueEvents(Pace pace, Effects& out);
    void finishDueEvents(Effects& out);
    bool catchUp(ConnectionId id, Pace pace, Effects& out);
    void sendShare(ConnectionId id, Effects& out);
    void sendEvents(ConnectionId id, std::string frames, Effects& out);
    void fire(const tree::Change& change, const tree::Audience& audience, Effects& out);
    void deliver(const tree::Firing& firing, Effects& out);
    bool hasRoomFor(ConnectionId id, std::size_t pathSize);
    bool hasTooManyWatches(ConnectionId id) const;
    void watch(ConnectionId id, tree::WatchKind kind, const std::string& path, Effects& out);
    void noteEvent(ConnectionId id, const codec::WatcherEvent& event, std::size_t frameSize, Effects& out);
    bool restoreWatches(ConnectionId id, Waiting& w, Effects& out);
    void restoreWatch(ConnectionId id, tree::WatchKind kind, const std::string& path, Zxid seen, Effects& out);

    // replica_readonly.cpp: read-only mode, while there is no leader
    void noteRole(Effects& out);
    void beginReadOnly(Effects& out);
    void endReadOnly(Effects& out);
    void openLocalSession(ConnectionId id, const codec::ConnectRequest& request, Effects& out);
    void expireLocalSessions(Effects& out);
    void refuseWrite(ConnectionId id, codec::ClientFrame frame, Effects& out);

    // four_letter_words.cpp: dispatch of the four-letter words, and their short answers
    void onWord(ConnectionId id, Effects& out);
    std::string answerWord(ConnectionId asker, std::string_view word);
    std::string stateLines(ConnectionId asker, std::string_view word) const;
    std::string versionLines() const;
    std::string serverLines() const;
    std::string watchSummary() const;
    std::string watchesByConnection() const;
    std::string watchesByPath() const;
    const char* modeText() const;

    // connection_lines.cpp: the lines of stat and cons about each connection
    void countReceived(Connection& c, std::size_t bytes);
    void count(Connection& c, const char* operation, std::int32_t cxid, Zxid zxid, VirtualTime since, bool update);
    static const char* operationName(const Waiting& w);
    std::string connectionLines(ConnectionId asker, bool brief) const;
    std::string remoteAddress(ConnectionId id) const;

    // monitor_lines.cpp: the four-letter word mntr, and its counters
    void countPacket(const zab::Received& received);
    void note(const trace::Emitted& emitted);
    std::string digestLines() const;
    std::string monitorLines() const;

    // session_dump.cpp: the four-letter word dump
    std::string sessionDump() const;
    std::string trackedSessionLines() const;
    std::string knownSessionLines() const;
    std::string ephemeralLines() const;
    std::string connectionExpiryLines() const;

    // surroundings.cpp: four-letter words about the server process
    std::string configurationLines(const Surroundings& around) const;
    std::string membershipLines() const;

    ReplicaConfig m_config;
    zab::Peer m_peer;
    zab::Effects m_effects;  ///< an empty buffer, kept for its memory
    VirtualTime m_now;
    VirtualTime m_started;
    std::optional<View> m_view;
    bool m_looking = false;   ///< the peer was LOOKING at the last noteRole(); false without readOnlyMode
    bool m_readOnly = false;  ///< Invariant: if true, m_view holds everything logged and the peer does not serve
    std::map<ConnectionId, Connection> m_connections;
    std::map<SessionId, ConnectionId> m_bySession;
    tree::WatchTable m_watches;
    std::optional<DueEvents> m_dueEvents;         ///< Invariant: they are those of the last transaction applied
    std::map<SessionId, std::int32_t> m_touched;  ///< learner: sessions to report with the next PING, timeouts in ms
    std::multiset<SessionId> m_revalidations;     ///< learner: the session of each REVALIDATE without an answer
    std::optional<zab::Received> m_informed;      ///< observer: the COMMIT that a long INFORM implies, see receive()
    std::list<SentSync> m_syncs;                  ///< syncs without an answer, oldest first
    std::uint32_t m_doubts = 0;                   ///< greatest Waiting::doubt so far
    std::int64_t m_nextSession = 0;

    SessionTracker m_sessions;           ///< leader: all sessions; read-only mode: local ones
    tree::Tree m_speculative;            ///< leader: the tree with all proposals applied, committed or not
    std::size_t m_outstanding = 0;       ///< requests in the queues of all connections
    std::size_t m_outstandingBytes = 0;  ///< Invariant: the sum of Waiting::bytes of these requests
    std::size_t m_largeBytes = 0;        ///< Invariant: the sum of Waiting::largeBytes() of these requests
    std::size_t m_orphanBytes = 0;       ///< Invariant: the sum of SentSync::orphaned
    std::list<std::pair<ConnectionId, std::string>> m_waitingWrites;  ///< payloads that wait for room, oldest first
    std::size_t m_eventBytes = 0;  ///< memory for the watch events of one step, see hasRoomFor()
    std::map<ConnectionId, std::size_t> m_excessEventBytes;  ///< shares in the part of m_eventBytes that is too much
    mutable std::map<ConnectionId, tree::Permissions> m_permissions;  ///< what has been looked up in this step
    mutable std::size_t m_worked = 0;       ///< work for clients in this step, in the unit of ReplicaConfig::turn
    std::vector<ConnectionId> m_turnsOver;  ///< see turnsOver()
    std::size_t m_deliveredApart = 0;       ///< transactions delivered since shareTrees() last rebuilt m_speculative
    std::list<PendingSync> m_pendingSyncs;  ///< leader: syncs that wait for a commit, oldest first
    std::optional<LongRead> m_longRead;
    FairQueue m_longReaders;  ///< connections whose long read has not begun
    LongWrite m_longWrite;
    LeaderQueue m_queued;
    Zxid m_lastLong;                 ///< the last long transaction that was logged
    std::list<SessionId> m_expired;  ///< leader: expired sessions whose end is not proposed yet
    std::optional<Scan> m_scan;      ///< leader: see Scan

    Statistics m_statistics;
    LastMinMax m_proposalSizes;                           ///< leader: sizes of proposals since service began or srst
    VirtualTime m_ledSince;                               ///< leader: time at which its service began
    std::optional<VirtualTime> m_lookingSince;            ///< when the present search for a leader began
    std::optional<VirtualTime> m_downSince;               ///< the same until the search has led to service
    std::list<std::pair<Zxid, std::uint64_t>> m_digests;  ///< digests of the tree at every 128th zxid; the newest 1024
    /// Trace mask that stmk sets and gtmk shows. It has no effect; the initial value is ZooKeeper's.
    std::int64_t m_traceMask = 306;
};

}  // namespace qs::node
