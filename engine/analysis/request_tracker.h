// Follows each request from its client's point of view: from the command that submits it to its outcome. The servers'
// view comes from PendingRequests. Records do not identify the client behind a connection, so the tracker infers the
// client from the first request of each session, and thereby names the sessions. Requests from external clients are
// also stored, with fewer details.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/analysis/client_index.h"
#include "engine/analysis/request_history.h"

namespace qs::analysis {

/// A session that the leader expired.
struct LostSession {
    SessionId session;
    VirtualTime expiredAt;
};

/// A built-in client, from its start until it closes its session.
struct BuiltInClient {
    std::string chroot;  ///< The prefix of the client's paths. May be empty.
    NodeId pinnedNode;   ///< The only node that the client connects to, or null if it can use several.
    NodeId firstNode;    ///< The node that the client tries first, or null if unknown.
    VirtualTime startedAt;
    std::uint64_t startCommandSeq = 0;            ///< Sequence number of the command that started the client.
    VirtualTime closedAt = VirtualTime::never();  ///< When the client closed its session, or never() if it has not.
    std::uint64_t requestCount = 0;
    bool isClosing = false;  ///< The client is closing its session and accepts no more requests.
    /// The client's expired sessions, oldest first. The client opens a new session after each expiry.
    std::vector<LostSession> lostSessions = {};
};

/// A `name` command that renamed an external client. Views do not show the names of clients without a session, so their
/// renames are omitted.
struct ClientRename {
    std::uint64_t seq = 0;  ///< Sequence number of the rename command's trace record.
    std::string oldName;
    std::string newName;
};

/// Returns the command verb for an opcode, or nullopt for calls that a client makes on its own, such as setWatches.
std::optional<command::ClientVerb> verbForOpcode(std::int32_t opcode);

class RequestTracker final : public Projection {
public:
    /// Constructs an empty tracker for views that show no clients. It must not receive records.
    RequestTracker() = default;
    /// Requires: `index` must apply each trace record before this object does.
    RequestTracker(const ClientIndex& index, const trace::Tables& tables) : m_index(&index), m_tables(&tables) {}

    void apply(const trace::Record& record) override;
    void restore(const trace::Checkpoint& checkpoint) override;
    /// Drops all references to the trace tables, which are being replaced. trackStoredData() rebuilds them.
    void forgetTables();
    /// The part of apply() that tracks the data from which the result of a read is reconstructed.
    void trackStoredData(const trace::Record& record);
    /// Returns the requests of built-in clients that have no outcome yet.
    std::vector<RequestOutcome> unansweredRequests() const;
    /// Returns the outcomes of the built-in client requests that were completed by the last applied record. Requests
    /// that failed with connection loss are included.
    const std::vector<RequestOutcome>& responses() const { return m_responses; }
    /// Returns whether a command in the trace has started this client.
    bool hasClientStarted(const std::string& client) const { return m_clients.contains(client); }
    /// Returns all clients started by commands, keyed by name.
    const std::map<std::string, BuiltInClient>& clients() const { return m_clients; }
    const RequestHistory& history() const { return m_history; }
    /// Returns the name of the session's built-in client, or an empty string if the client is external or not known
    /// yet. The name is a guess until the client sends its first request.
    const std::string& builtInClientNameOf(SessionId session) const;
    /// Returns the name of an external session, such as "client 1", or an empty string if the session is not tracked.
    const std::string& externalName(SessionId session) const;
    /// Returns true if nothing has named the external session, so that its name is "client" and a number.
    bool hasDefaultName(SessionId session) const { return externalName(session).starts_with(DefaultNamePrefix); }
    /// Returns the name that commands use for the session's client, built-in or external, or an empty string if it has
    /// none.
    const std::string& clientNameOf(SessionId session) const;
    /// Returns the current name of the client that was called `client` at record `seq`. The GUI shows only current
    /// names.
    std::string currentName(std::string client, std::uint64_t seq) const;
    /// The inverse of currentName(): returns the name that the client had at record `seq`.
    std::string nameAt(std::string client, std::uint64_t seq) const;

private:
    static constexpr const char* DefaultNamePrefix = "client ";  ///< A given name cannot begin like this.

    struct TrackedRequest {
        std::uint64_t number = 0;
        RequestOutcome request;
        std::string path = {};  ///< The path of the call, including the client's chroot.
        bool external = false;
    };

    void onNamed(const trace::Record& record, const command::NameClient& named);
    void nameExternal(SessionId session, const std::string& name);
    void releaseName(SessionId session);
    void renameExternal(SessionId session, const std::string& name);
    void onOpened(const trace::Record& record, const trace::SessionOpened& opened);
    void guessOwner(SessionId session, NodeId node);
    void onExpired(SessionId session, VirtualTime at);
    void nameBuiltIn(SessionId session, const std::string& client);
    /// Returns the names of the connected built-in clients. The string views refer to this tracker's storage.
    std::set<std::string_view> connectedClients() const;
    /// Returns a sort key for guessing which client opened a session. Clients that have never had a session come first,
    /// and ties are broken by start order.
    std::pair<bool, std::uint64_t> rankOf(const std::string& client) const;
    void onCommand(const trace::Record& record, const command::Command& command);
    void onStarted(const trace::Record& record, const command::StartClient& start);
    void onRequested(const trace::Record& record, const command::ClientRequest& request);
    void onCall(const trace::Record& record, const trace::ClientCall& call, const std::string& path);
    void onExternalCall(const trace::Record& record, const trace::ClientCall& call, const std::string& path);
    void onReturn(const trace::Record& record, const trace::ClientReturn& response);
    ReadResult readAt(NodeId node, const std::string& path) const;
    void onAbandoned(const trace::Record& record, const trace::RequestAbandoned& abandoned);
    void finishWithConnectionLoss(TrackedRequest& tracked, const trace::Record& record);
    void finish(TrackedRequest tracked, const trace::Record& record);
    std::optional<std::string> callerOf(const trace::Record& record, const trace::ClientCall& call,
                                        const std::string& path);
    std::vector<std::string> possibleCallers(const trace::Record& record, const trace::ClientCall& call,
                                             const std::string& path) const;
    bool hasConfirmedConnection(const std::string& client) const;
    std::size_t unconfirmedConnectionsBefore(ConnectionId connection, NodeId node) const;
    bool matches(const TrackedRequest& tracked, const trace::ClientCall& call, const std::string& path) const;

    const ClientIndex* m_index = nullptr;
    const trace::Tables* m_tables = nullptr;
    std::vector<RequestOutcome> m_responses;
    std::map<ConnectionId, std::string> m_connectionNames;  ///< Names of external clients that have no session yet.
    std::vector<ClientRename> m_renamings;                  ///< Oldest first.
    /// The client name of each session, as confirmed by a request from that session.
    std::map<SessionId, std::string> m_names;
    /// The guessed client name of each session that has not sent a request yet.
    std::map<SessionId, std::string> m_guesses;
    std::set<std::string> m_hadSession;  ///< The names of all clients that have ever had a confirmed session.
    std::map<SessionId, std::string> m_externalNames;
    std::map<std::string, int> m_nameReuseCounts;  ///< The number of earlier sessions that had each name.
    std::map<std::string, SessionId> m_named;      ///< Live sessions, keyed by the name that a command gave them.
    std::map<std::string, BuiltInClient> m_clients;
    /// Requests that have not reached a server, by client name.
    std::map<std::string, std::deque<TrackedRequest>> m_waiting;
    std::map<RequestKey, TrackedRequest> m_inFlight;  ///< Requests that a server has received but not responded to.
    RequestHistory m_history;
    std::uint64_t m_externalRequestCount = 0;
    invariants::DurableVersions m_disks;  ///< The disk contents of an AP store. Empty for other protocols.
    trace::TxnRef m_committed;            ///< The latest committed transaction.
};

}  // namespace qs::analysis
