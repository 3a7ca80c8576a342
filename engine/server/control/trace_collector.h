// Merges the traces of an ensemble's server processes, along with the commands and faults applied to them, into one
// trace. Records are ordered by the machine's monotonic clock, except that a message is never received before it is
// sent, and that the exit of a process precedes the closing of its connections. Texts and transactions go into shared
// tables, and connections, messages and clients are renumbered to be unique across the trace. The collector never reads
// a clock itself.
#pragma once

#include <algorithm>
#include <deque>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/server/control/link_name.h"
#include "engine/server/control/vote_tracker.h"
#include "engine/trace/record/durable_state_tracker.h"
#include "engine/trace/stream/stream_reader.h"

namespace qs::control {

class TraceCollector {
public:
    /// `origin` is the monotonic clock time that becomes time 0 of the trace.
    explicit TraceCollector(VirtualTime origin);

    /// Adds sections of the trace of `server` (see channel.h). Returns an error with the position if they are
    /// malformed. After an error, the rest of this process's trace is unreadable.
    Result<void> feed(NodeId server, std::string_view sections);
    /// Reports whether the server has written more than feed() has received. Later records then wait for the rest.
    void setHasUnfedInput(NodeId server, bool on) { m_inputs[server].hasUnfedInput = on; }
    /// Records a command or fault, which no server process reports. `at` is a monotonic clock time. The events
    /// keep the order of the calls. Returns an ID that other calls can pass as `cause`.
    std::uint64_t addEvent(VirtualTime at, NodeId server, const trace::EmittedEvent& what, std::uint64_t cause = 0);
    /// Records an event that belongs to no node. `texts` supplies the event's TextRef fields (at most two) in
    /// declaration order. If `cause` is 0 and the first text names an internal client, that client's last response or
    /// watch event becomes the cause.
    std::uint64_t addEvent(VirtualTime at, const trace::Event& event, const std::pair<Text, Text>& texts,
                           std::uint64_t cause = 0);
    /// Call this just before starting a server process at monotonic time `at`. Later records are held back until the
    /// process reports that it is running. The trace begins only after all initial processes have reported their disk
    /// contents, because one server's log may contain transactions that another has only in a snapshot.
    void onProcessStarting(VirtualTime at, NodeId server, std::uint64_t cause);
    /// Call this before starting a server whose files somebody else has changed. If the server then finds less than it
    /// had persisted, the trace gets a DiskLost record.
    void onFilesChanged(NodeId server) { m_damaged.insert(server); }
    /// Omits the records that refer to any other node, such as a vote for a server that an outdated configuration
    /// lists. Call this before adding an event about a new server.
    void setKnownServers(NodeSet servers) { m_knownServers = servers; }
    /// Registers an internal client (one in the collecting program) that is about to connect to `server` from `port`.
    /// Replaces any earlier registration for `name`. Unregistered connections are recorded as external clients.
    void registerClient(const std::string& name, NodeId server, std::uint16_t port) {
        m_internalClients[name].name = name;
        m_internalClients[name].from = {server, port};
    }
    /// Records that a command triggers a step of the recipe client `name`. `cause` is the command's ID from addEvent().
    void expectRecipeClientStep(const std::string& name, std::uint64_t cause) {
        m_internalClients[name].stepCauses.push_back(cause);
    }
    /// Returns the server and source port of `client`, a connection in the merged trace, or nullopt if it does not
    /// exist.
    std::optional<std::pair<NodeId, std::uint16_t>> clientEndpoint(ConnectionId client) const;
    /// Returns the ID in the merged trace of a server's client connection, or a null ID if the trace does not have it
    /// yet.
    ConnectionId mergedConnection(NodeId server, ConnectionId connection) const;
    /// Records that the internal client `name` is about to send a request. `cause` is the ID that addEvent() returned
    /// for the triggering command. If several requests are pending, all are attributed to the latest command.
    void expectClientRequest(const std::string& name, std::uint64_t cause) {
        m_internalClients[name].requestCauses.push_back(cause);
    }
    /// Records that a command is expiring a session. `cause` is the command's ID from addEvent().
    void expectSessionExpiry(SessionId session, std::uint64_t cause) { m_ending[session] = cause; }
    /// Call this if the rest of a running process's trace is lost. A gap begins after its last record.
    void onTraceEnded(NodeId server);
    /// Call this when a server process has exited and all its output has been fed. `at` is the monotonic time of the
    /// exit. If the process wrote records shortly after `at`, the exit is placed after those records. If no command
    /// caused the exit, `at` may be the time at which it was noticed, and the exit is placed before its first effect.
    void onProcessExited(VirtualTime at, NodeId server, std::uint64_t cause,
                         trace::ExitKind how = trace::ExitKind::Crash);

    /// Removes and returns the records up to monotonic time `upTo`. Stops early at the receipt of a message that the
    /// sender has not reported yet. An unresponsive process can delay records for at most a few hundred calls. Pass
    /// never() to end the input and get all remaining records, after calling onProcessExited() for every process. Each
    /// call evicts old texts and long committed transactions from tables().
    trace::Batch takeRecords(VirtualTime upTo);
    VirtualTime origin() const { return m_origin; }
    const trace::Tables& tables() const { return m_journal.tables(); }
    /// Returns the number of records from `server` that feed() has received and takeRecords() has not returned yet. If
    /// the count is 0, other servers' records may be waiting for more output from `server`.
    std::size_t pendingRecordCount(NodeId server) const;

private:
    /// The records from one run of a server process, or the records added with addEvent().
    struct Run {
        NodeId node;
        std::optional<trace::StreamReader> reader;  ///< Reads each input to its end within feed().
        /// The process's texts with their references in the merged trace. A text is added again if it was evicted
        /// there.
        std::vector<std::pair<Text, trace::TextRef>> texts{{}};
        std::vector<trace::TxnRef> txns{{}};  ///< maps the process's transaction indexes to the merged trace
        std::deque<trace::TxnEntry> entries;  ///< transactions that have not been added to `txns` yet
        std::deque<trace::Record> waiting;
        /// Maps the process's sequence numbers to those of the merged trace. An omitted record maps to 0.
        std::vector<std::uint64_t> seqs{0};
        std::optional<trace::RecoveredState> found;  ///< the process's disk contents, while they are being reported
        std::uint64_t lastFoundSlot = 0;             ///< for a request log, the last slot on that disk
        std::vector<trace::Record> foundVotes;       ///< for a request log, the votes and the promise on that disk
        int awaited = 0;  ///< number of takeRecords() calls that have waited for this process since its last output
        bool ended = false;
        bool isInferred = false;  ///< the records come from a proxy (trace::Coverage)
    };
    using RunId = std::uint32_t;
    /// run ID for records from addEvent(); greater than that of any process.
    static constexpr RunId ExternalRun = std::numeric_limits<RunId>::max();

    /// One direction of a connection.
    struct Lane {
        trace::Channel channel = trace::Channel::Quorum;
        LinkName link;
        NodeId from;
        NodeId to;
        auto operator<=>(const Lane&) const = default;
    };
    struct Messages {
        std::uint32_t sent = 0;  ///< number of messages sent so far
        /// Each message's number and the sequence number of its MessageSent record, in ascending order.
        std::deque<std::pair<std::uint32_t, std::uint64_t>> inFlight;
    };
    struct Arrival {
        std::uint32_t messageNumber = 0;
        VirtualTime at;
    };
    struct Link {
        std::uint32_t number = 0;
        std::set<NodeId> open;
        std::set<NodeId> closed;
        std::uint64_t lastSeq = 0;  ///< sequence number of the last record about this connection
    };
    using LinkKey = std::pair<LinkName, std::pair<NodeId, NodeId>>;
    /// Returns the key of the connection `name` between `a` and `b`, which is the same at both ends.
    static LinkKey keyOf(LinkName name, NodeId a, NodeId b) { return {name, std::minmax(a, b)}; }

    /// Adds a text for an addEvent() record and returns its index.
    trace::TextRef internExternalText(const Text& text);
    std::uint64_t enqueue(VirtualTime at, NodeId server, const trace::Event& event, std::uint64_t cause);
    Result<void> readInto(Run& run);
    bool hasBegun();
    VirtualTime watermark();
    void internNext(Run& run);
    void internComplete(Run& run);
    void internRecoveredHistories();
    void forgetClient(NodeId server, ConnectionId connection);
    /// Returns the run that holds the next record to write, or null if there is none. If that record must wait for
    /// output from a process, lowers `upTo` to the record's time.
    Run* next(VirtualTime& upTo);
    /// What a record is waiting for: nothing, another record with the same time, or output from a process.
    enum class Wait { No, Tie, Process };
    struct Blocker {
        Wait wait = Wait::No;
        RunId process = 0;
    };
    Blocker blockerOf(const Run& run, const trace::Record& record, VirtualTime upTo) const;
    /// Returns the peer if the record closes a connection for no known reason, or else a null ID.
    NodeId vanishedPeerOf(const trace::Record& record) const;
    /// Returns the run whose next record is an exit that explains `effect` and was noticed only after it, or null.
    Run* lateExitBehind(const trace::Record& effect);
    void writeNextRecord(Run& run);
    static std::uint64_t seqOf(const Run& run, std::uint64_t own);
    /// Returns the sequence number of the latest command that caused a request from this client, or 0 if there is none.
    std::uint64_t causeOfRequest(NodeId server, ConnectionId connection);
    struct InternalClient;
    /// Returns the internal client on this connection, or null if the client is external.
    InternalClient* findInternalClient(NodeId server, ConnectionId connection);
    std::uint64_t newestOf(std::deque<std::uint64_t>& commands) const;
    std::uint64_t causeOfStep(InternalClient& client) const;
    std::uint64_t causeOfEvent(std::uint64_t eventId);
    trace::TextRef mergedText(Run& run, trace::TextRef text);
    trace::TxnRef mergedTxn(Run& run, trace::TxnRef txn);
    std::uint64_t write(Run& run, trace::Record record);
    std::uint64_t onStarted(NodeId node);
    std::uint64_t onKilled(NodeId node, trace::ExitKind how = trace::ExitKind::Crash);
    std::uint64_t onGap(NodeId node, const trace::TraceGap& e);
    void dropWaitingVotes(NodeId sender, trace::DropReason reason);
    void finishDiskReport(Run& run);
    std::uint64_t onOpened(NodeId node, trace::ConnectionOpened e);
    std::uint64_t onClosed(NodeId node, trace::ConnectionClosed e);
    std::uint64_t onSent(NodeId node, trace::MessageSent e);
    std::uint64_t onReleased(NodeId node, trace::MessageReleased e);
    VirtualTime expectedArrival(const Lane& lane);
    /// Returns null if the receiver has not reported the message, or if its record has been written.
    const Arrival* findArrival(const Lane& lane, std::uint32_t number) const;
    VirtualTime arrivalOf(const Lane& lane, std::uint32_t number) const;
    void markInFlight(const Lane& lane, std::uint64_t sent);
    std::uint64_t onLinkChanged(const trace::FaultChanged& e);
    std::uint64_t onReceived(NodeId node, trace::MessageReceived e);
    std::uint64_t writeEvent(NodeId node, const trace::Event& event) { return m_journal.write(node, event); }
    void dropInFlight(const Lane& lane, trace::DropReason reason);
    void dropIfUndeliverable(const Lane& lane, bool closed);
    void onVoteLink(NodeId node, const trace::ConnectionOpened& e);

    const VirtualTime m_origin;
    trace::Journal m_journal;
    std::optional<NodeSet> m_knownServers;
    trace::TxnRef m_committed;  ///< The newest committed transaction that takeRecords() has returned.
    std::map<RunId, Run> m_runs;
    RunId m_lastRun = 0;
    std::map<NodeId, RunId> m_current;
    bool m_begun = false;
    std::set<NodeId> m_expected;  ///< servers whose disk contents must be known before the trace begins
    int m_waited = 0;             ///< number of takeRecords() calls that have waited for the initial disk reports
    /// How much of a running process's trace has arrived.
    struct Input {
        VirtualTime completeUpTo;  ///< The time of the last record, or of the start.
        bool isStarting = false;   ///< The process has not reported that it is running.
        bool hasUnfedInput = false;
        bool isInGap = false;  ///< The process is about to send its state. See trace::TraceGap.
        int awaited = 0;       ///< The number of takeRecords() calls that have waited since the last record.
    };
    std::map<NodeId, Input> m_inputs;
    std::set<NodeId> m_inGap;  ///< The servers whose gap has begun in the merged trace, and has not ended there.
    std::uint64_t m_lastEventId = 0;
    std::map<NodeId, std::uint64_t> m_startedBy;  ///< ID of the event that caused each server to start
    std::map<NodeId, std::uint32_t> m_incarnations;
    std::set<NodeId> m_alive;
    std::map<NodeId, trace::DurableStateTracker> m_disks;
    std::map<NodeId, VoteTracker> m_votes;
    std::set<NodeId> m_damaged;
    /// The transactions that a zxid alone identifies. These are the last transactions of the snapshots from which the
    /// trace starts, and the initial history of each epoch, which Apache ZooKeeper names by a zxid with counter 0.
    std::map<Zxid, trace::TxnRef> m_txnsByZxid;
    std::map<Lane, Messages> m_messages;
    std::set<std::pair<NodeId, NodeId>> m_cuts;
    /// The reported arrivals whose records have not been written yet. The messages of a connection have consecutive
    /// numbers.
    std::map<Lane, std::deque<Arrival>> m_arrivals;
    std::map<LinkKey, Link> m_links;
    std::map<std::pair<NodeId, NodeId>, LinkName> m_voteLinks;  ///< election connection, by server and peer
    /// Election connections replaced by the sender; in-flight votes may still arrive.
    std::set<Lane> m_leftBySender;
    std::set<Lane> m_leftByReceiver;  ///< election connections replaced by the receiver; no more votes arrive
    std::map<std::uint64_t, std::pair<NodeId, NodeId>> m_waitingVotes;  ///< sender and receiver, by seq of MessageSent
    std::uint32_t m_lastLink = 0;
    /// Maps a server and its local client connection ID to the ID in the merged trace.
    std::map<std::pair<NodeId, ConnectionId>, ConnectionId> m_clients;
    std::deque<std::pair<NodeId, ConnectionId>> m_closedClients;  ///< The closed ones in m_clients, oldest first.
    std::uint32_t m_lastClient = 0;
    struct InternalClient {
        std::string name;                       ///< set by registerClient()
        std::pair<NodeId, std::uint16_t> from;  ///< server and port; see registerClient()
        /// IDs of the commands passed to expectClientRequest(). Entries older than the client's last request are
        /// removed.
        std::deque<std::uint64_t> requestCauses;
        /// IDs of the commands passed to expectRecipeClientStep(), except those older than the last step.
        std::deque<std::uint64_t> stepCauses;
        /// Sequence number of the last response or watch event, or 0 if there is none.
        std::uint64_t lastReceivedSeq = 0;
    };
    std::map<std::string, InternalClient> m_internalClients;
    std::map<std::uint64_t, std::string> m_eventClients;  ///< the client of each pending event that has no cause
    /// command ID for each pending session expiry; see expectSessionExpiry()
    std::map<SessionId, std::uint64_t> m_ending;
};

}  // namespace qs::control
