// Merges the traces of an ensemble's server processes, and the commands and faults that act on them, into one trace.
// Records are in the order of the computer's monotonic clock, but no message is received before it was sent. Texts and
// transactions go into common tables; connections, messages and clients get new numbers, unique in the whole trace. The
// collector has no clock of its own: every time is passed in.
#pragma once

#include <deque>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/server/control/link_name.h"
#include "engine/trace/record/durable_state_tracker.h"
#include "engine/trace/stream/stream_reader.h"

namespace qs::control {

class Collector {
public:
    /// `origin`: time 0 of the trace, on the monotonic clock.
    explicit Collector(VirtualTime origin) : m_origin(origin) { m_runs[ExternalRun]; }

    /// Takes sections of the trace of `server`, see channel.h. Errors name the place. After an error nothing more of
    /// this process can be read.
    std::optional<Error> feed(NodeId server, const std::string& sections);
    /// Records a command or fault, an event that no server process reports. `at`: time on the monotonic clock, not
    /// before that of the last call. Returns a number that stands for this record in the `cause` of other calls.
    std::uint64_t addEvent(VirtualTime at, NodeId server, const trace::EmittedEvent& what, std::uint64_t cause = 0);
    /// The same for an event of no node that has up to two texts, in the order of its TextRef fields. If the first one
    /// names a client of the collecting program and there is no `cause`, the cause is what that client heard last.
    std::uint64_t addEvent(VirtualTime at, const trace::Event& event, const std::pair<Text, Text>& texts,
                           std::uint64_t cause = 0);
    /// Announces that a process is about to be started, at the time `at` on the monotonic clock. Later records wait
    /// until the process reports that it runs. The first records of the trace also wait until each process started
    /// before them has reported the content of its disk. A snapshot gives only the zxid of its last transaction; the
    /// log of another process may have the transaction itself and those before it.
    void onProcessStarting(VirtualTime at, NodeId server, std::uint64_t cause);
    /// Announces that a client of the collecting program is about to connect to `server` from `port`. Replaces
    /// the earlier announcement for the client `name`. Client connections that were not announced are recorded as
    /// coming from outside.
    void registerClient(const std::string& name, NodeId server, std::uint16_t port) {
        m_internalClients[name].from = {server, port};
    }
    /// Announces that a command makes the client `name`, which runs a recipe, do something. `cause`: result of the
    /// note() for the command.
    void expectClientStep(const std::string& name, std::uint64_t cause) {
        m_internalClients[name].stepCauses.push_back(cause);
    }
    /// The server and the port from which a client has connected. `client`: its connection in the merged trace. None:
    /// there is no such connection.
    std::optional<std::pair<NodeId, std::uint16_t>> clientEndpoint(ConnectionId client) const;
    /// Announces that the client `name` of the collecting program is about to make a request. `cause`: result of the
    /// note() for the command that tells it to. Requests that wait together are all put down to the last of them.
    void expectClientRequest(const std::string& name, std::uint64_t cause) {
        m_internalClients[name].requestCauses.push_back(cause);
    }
    /// Announces that the ensemble is told to end a session. `cause`: result of the note() for the command.
    void expectSessionExpiry(SessionId session, std::uint64_t cause) { m_ending[session] = cause; }
    /// Announces that a process has ended. `at`: as for note(); the process may have written records until shortly
    /// after, and its end follows them. Requires: everything that it has written was fed.
    void onProcessExited(VirtualTime at, NodeId server, std::uint64_t cause);

    /// Returns the records up to the time `upTo` on the monotonic clock. Stops before a received message whose sender
    /// has not reported it yet. A silent process can delay the records for a few hundred calls at most. If `upTo` is
    /// never(), no more input may come. All records are then returned, if ended() was called for every process.
    trace::Batch take(VirtualTime upTo);
    const trace::Tables& tables() const { return m_journal.tables(); }
    /// Number of records of `server` that were fed and not taken. If it is 0, records of other servers may be waiting
    /// for this server.
    std::size_t pendingCount(NodeId server) const;

private:
    /// The trace of one process since its start, or the records from note().
    struct Run {
        NodeId node;
        std::string pieces;  ///< the sections that are being read
        std::optional<trace::StreamReader> reader;
        std::vector<trace::TextRef> texts{{}};  ///< texts of the merged trace, by the process's own index
        std::vector<trace::TxnRef> txns{{}};    ///< transactions of the merged trace, by the process's own index
        std::deque<trace::TxnEntry> entries;    ///< the process's next transactions, which have no place in `txns` yet
        std::deque<trace::Record> waiting;
        std::vector<std::uint64_t> seqs{0};  ///< seqs in the merged trace, indexed by the process's own; 0: none
        std::optional<trace::RecoveredState> found;  ///< content of the process's disk, while being reported
        int awaited = 0;  ///< calls of take() that waited for this process since its last output
        bool ended = false;
    };
    using RunId = std::uint32_t;
    static constexpr RunId ExternalRun = std::numeric_limits<RunId>::max();  ///< greater than any process's id

    /// One direction of a connection.
    struct Lane {
        trace::Channel channel = trace::Channel::Quorum;
        LinkName link;
        NodeId from;
        NodeId to;
        auto operator<=>(const Lane&) const = default;
    };
    struct Messages {
        std::uint32_t sent = 0;                           ///< number of messages sent so far
        std::map<std::uint32_t, std::uint64_t> inFlight;  ///< MessageSent record (seq) of each message, by its number
    };
    struct Link {
        std::uint32_t number = 0;
        std::set<NodeId> open;
        std::set<NodeId> closed;
        std::uint64_t lastSeq = 0;  ///< seq of the last record about this connection
    };
    using LinkKey = std::pair<LinkName, std::set<NodeId>>;  ///< name and both ends

    /// Adds a text to those of the records from note(), and returns its index there.
    trace::TextRef internExternalText(const Text& text);
    std::uint64_t enqueue(VirtualTime at, NodeId server, const trace::Event& event, std::uint64_t cause);
    std::optional<Error> readInto(Run& run);
    bool hasBegun();
    VirtualTime watermark();
    void internNext(Run& run);
    /// The run whose first record is to be written next; null: none. If a record must wait for a process, `upTo`
    /// becomes the time of that record.
    Run* next(VirtualTime& upTo);
    /// Reason why a record must wait: none, a record of the same time, or missing output of a process.
    enum class Wait { No, Tie, Process };
    struct Blocker {
        Wait wait = Wait::No;
        RunId process = 0;
    };
    Blocker blockerOf(const Run& run, const trace::Record& record) const;
    void writeNextRecord(Run& run);
    static std::uint64_t seqOf(const Run& run, std::uint64_t own);
    /// Seq of the newest command that made the client at this port of `server` ask something; 0: there is none.
    std::uint64_t causeOfRequest(NodeId server, ConnectionId connection);
    struct InternalClient;
    /// The client of the collecting program at this port of `server`; null: it is none.
    InternalClient* findInternalClient(NodeId server, ConnectionId connection);
    std::uint64_t newestOf(std::deque<std::uint64_t>& commands) const;
    std::uint64_t causeOfStep(InternalClient& client) const;
    std::uint64_t causeOfEvent(std::uint64_t eventId);
    trace::TxnRef mergedTxn(Run& run, trace::TxnRef txn);
    std::uint64_t write(Run& run, trace::Record record);
    std::uint64_t onStarted(NodeId node);
    std::uint64_t onKilled(NodeId node);
    void finishDiskReport(Run& run);
    std::uint64_t onOpened(NodeId node, trace::ConnectionOpened e);
    std::uint64_t onClosed(NodeId node, trace::ConnectionClosed e);
    std::uint64_t onSent(NodeId node, trace::MessageSent e);
    std::uint64_t onReleased(NodeId node, trace::MessageReleased e);
    VirtualTime expectedArrival(const Lane& lane);
    VirtualTime arrivalOf(const Lane& lane, std::uint32_t number) const;
    void markInFlight(const Lane& lane, std::uint64_t sent);
    std::uint64_t onLinkChanged(const trace::LinkChanged& e);
    std::uint64_t onReceived(NodeId node, trace::MessageReceived e);
    std::uint64_t writeEvent(NodeId node, const trace::Event& event) { return m_journal.write(node, event); }
    void dropInFlight(const Lane& lane, trace::DropReason reason);
    void dropIfUndeliverable(const Lane& lane, bool closed);
    void onVoteLink(NodeId node, const trace::ConnectionOpened& e);

    const VirtualTime m_origin;
    trace::Journal m_journal;
    std::map<RunId, Run> m_runs;
    RunId m_lastRun = 0;
    std::map<NodeId, RunId> m_current;
    bool m_begun = false;
    std::set<NodeId> m_expected;  ///< servers whose disk content must be known before the trace begins
    int m_waited = 0;             ///< calls of take() that waited for m_expected
    struct Starting {
        VirtualTime since;
        int awaited = 0;
    };
    std::map<NodeId, Starting> m_starting;  ///< processes that have not reported yet that they run
    std::uint64_t m_lastEventId = 0;
    std::map<NodeId, std::uint64_t> m_startedBy;  ///< result of the note() that caused the start
    std::map<NodeId, std::uint32_t> m_incarnations;
    std::set<NodeId> m_alive;
    std::map<NodeId, trace::DurableStateTracker> m_disks;
    std::set<NodeId> m_damaged;
    std::map<Lane, Messages> m_messages;
    std::set<std::pair<NodeId, NodeId>> m_cuts;
    /// Arrival times of messages, by lane and number, until the arrival is written.
    std::map<std::pair<Lane, std::uint32_t>, VirtualTime> m_arrivals;
    std::map<LinkKey, Link> m_links;
    std::map<std::pair<NodeId, NodeId>, LinkName> m_voteLinks;  ///< connection for votes, by server and peer
    std::set<Lane> m_leftBySender;    ///< vote connections that the sender has replaced; votes under way may arrive
    std::set<Lane> m_leftByReceiver;  ///< vote connections that the receiver has replaced; no vote arrives there
    std::map<std::uint64_t, std::pair<NodeId, NodeId>> m_waitingVotes;  ///< sender and receiver, by seq of MessageSent
    std::uint32_t m_lastLink = 0;
    /// Ids of client connections in the merged trace, by server and id in the server's own trace.
    std::map<std::pair<NodeId, ConnectionId>, ConnectionId> m_clients;
    std::uint32_t m_lastClient = 0;
    struct InternalClient {
        std::pair<NodeId, std::uint16_t> from;  ///< server and port, see registerClient()
        std::deque<std::uint64_t>
            requestCauses;  ///< see expectClientRequest(); those before the last request were removed
        std::deque<std::uint64_t> stepCauses;  ///< see expectClientStep(); those before the last step were removed
        std::uint64_t lastReceivedSeq = 0;     ///< seq of the last answer or watch event for it; 0: none yet
    };
    std::map<std::string, InternalClient> m_internalClients;
    std::map<std::uint64_t, std::string> m_eventClients;  ///< the client that a waiting note() without a cause is about
    std::map<SessionId, std::uint64_t> m_ending;  ///< see expectSessionExpiry(); sessions that have not expired yet
};

}  // namespace qs::control
