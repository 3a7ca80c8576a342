// Ledger of the requests that the program's own clients were told to send. It finds the server's answer to each request
// in the trace records alone. So a refusal can be shown where the write was made, and a session gets the name of its
// client. No record names the client of a connection: the ledger deduces it from the first call of each session.
// Requests of outside clients are kept in the history, as far as the records tell of them.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/model/clients/request_history.h"
#include "app/model/state/client_index.h"

namespace qs::app {

/// A session that a leader ended, because it was silent for too long.
struct LostSession {
    SessionId session;
    VirtualTime at;
};

/// A client of this program, from its start to the end of its session.
struct BuiltInClient {
    std::string chroot;  ///< prefix of its paths; may be empty
    NodeId pinnedNode;   ///< the only node that it connects to; none: it goes to any of several
    NodeId firstNode;    ///< the node that it tries first; none: not known
    VirtualTime from;
    std::uint64_t command = 0;              ///< seq of the command that started it
    VirtualTime to = VirtualTime::never();  ///< never(): it has not closed its session
    std::uint64_t requestCount = 0;         ///< number of its requests so far
    bool isClosing = false;                 ///< it was told to close its session, and takes no further request
    std::vector<LostSession> lost = {};     ///< its expired sessions, in order; it opens a new one after each
};

/// A change of the name of an external client by a `name` command.
struct Renaming {
    std::uint64_t seq = 0;  ///< The record of the command.
    std::string from;
    std::string to;
    bool hasSession = true;  ///< Only clients with a session appear in the views under their names.
};

/// The verb of the command that makes such a call; none: a call that a client makes by itself, like setWatches.
std::optional<command::ClientVerb> verbOf(std::int32_t opcode);

class RequestTracker final : public Projection {
public:
    /// Constructs a ledger that stays empty, for views that show no clients. It must not receive records.
    RequestTracker() = default;
    /// Requires: `index` receives each record before this projection.
    RequestTracker(const ClientIndex& index, const trace::Tables& tables) : m_index(&index), m_tables(&tables) {}

    void apply(const trace::Record& record) override;
    /// Returns the requests of own clients that the last record completed. If a request lost its connection before the
    /// response, its `known` is false.
    const std::vector<RequestOutcome>& responses() const { return m_responses; }
    /// Whether a command in the trace has started this client.
    bool hasStarted(const std::string& client) const { return m_clients.contains(client); }
    /// All clients that commands have started, by name.
    const std::map<std::string, BuiltInClient>& clients() const { return m_clients; }
    const RequestHistory& history() const { return m_history; }
    /// Name of the session's client; empty: an outside client, or not known yet. Until the client asks something, the
    /// name is that of a client that can have opened the session.
    const std::string& clientOf(SessionId session) const;
    /// Name of an outside session in the history, such as "client 1"; empty: none of its requests is kept.
    const std::string& externalName(SessionId session) const;
    /// The name by which commands know the session's client, be it one of this program or not; empty: it has none.
    const std::string& nameOf(SessionId session) const;
    /// The present name of the client that had this name at the record `seq`. The window shows no other name.
    std::string currentName(std::string client, std::uint64_t seq) const;
    /// The reverse: the name under which the records up to `seq` have the faults of the client.
    std::string nameAt(std::string client, std::uint64_t seq) const;
    /// Number of times that a client was given another name.
    std::size_t renameCount() const { return m_renamings.size(); }
    /// Returns the renaming that the record `seq` commanded, or null.
    const Renaming* renamingAt(std::uint64_t seq) const;

private:
    struct TrackedRequest {
        std::uint64_t number = 0;
        RequestOutcome request;
        trace::TextRef path = {};  ///< path of the call, with the client's chroot
        bool external = false;
    };

    void onNamed(const trace::Record& record, const command::NameClient& named);
    void nameExternal(SessionId session, const std::string& name);
    void renameExternal(SessionId session, const std::string& name);
    void onOpened(const trace::Record& record, const trace::SessionOpened& opened);
    void onExpired(SessionId session, VirtualTime at);
    void nameBuiltIn(SessionId session, const std::string& client);
    /// Names of the clients of this program that have a connection; they point into this ledger.
    std::set<std::string_view> connectedClients() const;
    /// Place of a client among those that can have opened a session: one that never had a session comes before one that
    /// can return to an earlier one, and else the one that started earlier.
    std::pair<bool, std::uint64_t> rankOf(const std::string& client) const;
    void onCommand(const trace::Record& record, const std::string& text);
    void onCall(const trace::Record& record, const trace::ClientCall& call, const std::string& path);
    void onExternalCall(const trace::Record& record, const trace::ClientCall& call, const std::string& path);
    void onReturn(const trace::Record& record, const trace::ClientReturn& response);
    void onAbandoned(const trace::Record& record, const trace::RequestAbandoned& abandoned);
    void finishWithConnectionLoss(TrackedRequest& tracked, VirtualTime at);
    void finish(TrackedRequest tracked, VirtualTime at);
    std::optional<std::string> callerOf(const trace::Record& record, const trace::ClientCall& call,
                                        const std::string& path);
    std::vector<std::string> possibleCallers(const trace::Record& record, const trace::ClientCall& call,
                                             const std::string& path) const;
    bool matches(const TrackedRequest& tracked, const trace::ClientCall& call, const std::string& path) const;

    const ClientIndex* m_index = nullptr;
    const trace::Tables* m_tables = nullptr;
    std::vector<RequestOutcome> m_responses;
    std::map<ConnectionId, std::string> m_connectionNames;  ///< Names of external clients that have no session yet.
    std::vector<Renaming> m_renamings;                      ///< in order
    std::map<SessionId, std::string> m_names;               ///< names that a call has shown
    std::map<SessionId, std::string> m_guesses;             ///< names of sessions without a call
    std::set<std::string> m_hadSession;                     ///< all names that have been in m_names
    std::map<SessionId, std::string> m_externalNames;
    std::map<std::string, int> m_nameReuseCounts;  ///< number of sessions that had the name before
    std::map<std::string, SessionId> m_named;  ///< sessions that have not ended, by the names that commands gave them
    std::map<std::string, BuiltInClient> m_clients;
    std::map<std::string, std::deque<TrackedRequest>>
        m_waiting;                                    ///< requests that no server has received yet, by client's name
    std::map<RequestKey, TrackedRequest> m_inFlight;  ///< requests received by a server and not answered
    RequestHistory m_history;
    std::uint64_t m_externalRequestCount = 0;  ///< number of requests of outside clients so far
    check::DurableVersions m_disks;            ///< those of an AP store; empty for other protocols
    trace::TxnRef m_committed;                 ///< newest committed transaction
};

}  // namespace qs::app
