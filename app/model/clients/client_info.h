// Client information that TraceIndex does not store: responses to requests, and the history of sessions and their
// watches. A Run tracks it from the first record, so views that are created later see the full history.
#pragma once

#include <QObject>

#include "app/model/clients/call_list.h"
#include "app/model/clients/expiry_tracker.h"
#include "app/model/clients/lock_tracker.h"
#include "app/model/clients/request_tracker.h"
#include "app/model/history/trace_index.h"

namespace qs::app {

class ClientInfo : public QObject, private Projection {
    Q_OBJECT
public:
    /// Attaches the client projections to `index`, which then applies every record to them.
    explicit ClientInfo(TraceIndex& index);

    /// Emits the signals for the batch that the index has just applied. Call this once after each batch.
    void finishBatch();

    const ClientIndex& sessions;
    RequestTracker requests;
    ExpiryTracker expiries;
    LockTracker locks;
    CallList calls;

signals:
    /// Emitted when a request from a built-in client gets a response or fails with connection loss.
    void responseReceived(const qs::app::RequestOutcome& response);
    /// Emitted when watches fire. The new entries in ClientIndex::fired() start at index `first`.
    void watchesFired(std::size_t first);

private:
    void apply(const trace::Record& record) override;

    const TraceIndex& m_index;
    std::vector<RequestOutcome> m_responses;  ///< Responses that finishBatch() has not emitted yet.
    std::size_t m_reportedWatches = 0;
};

/// Returns the node whose data tree the session and znode lists should show. This is the leader if there is one.
/// Otherwise it is `previous`, the node shown so far, or the most up-to-date node if `previous` has crashed.
NodeId replicaToShow(const TraceIndex& index, NodeId previous);

/// The time remaining until a session expires.
struct SessionLifetime {
    enum class State {
        Renewed,   ///< The session is connected, so pings keep it alive.
        Expiring,  ///< The client is disconnected or partitioned, or its server is frozen.
        NoLeader,  ///< There is no leader to track the timeout. The next leader restarts the timeout.
        Expired,   ///< The session has timed out and its closeSession transaction is in flight.
    };
    State state = State::Renewed;
    /// Time until the session expires. It is the full timeout for Renewed and NoLeader, and 0 for Expired. The leader
    /// checks for expiry once per tick, so an Expiring session can last up to one tick longer.
    VirtualTime remaining;
    bool isPartitioned = false;  ///< Whether the link between the client and its node is cut.
    /// Whether the client is external. The trace does not record external pings, so such a client may have been idle
    /// for longer than `remaining` suggests, even in the Renewed state.
    bool isExternal = false;
};
SessionLifetime sessionLifetime(SessionId session, std::int32_t timeoutMs, const TraceIndex& index,
                                const ClientInfo& clients);
QString lifetimeText(const SessionLifetime& lifetime);

/// Returns the session's display name: "client ada (0x1000...)", "python3 (0x1000...)" for an external client, or
/// "0x1000..." for an unnamed client.
QString sessionName(SessionId session, const RequestTracker& requests);
/// Returns a session name for narrow columns: the client name, or the session ID if the client is unnamed.
QString shortSessionName(SessionId session, const RequestTracker& requests);
/// Returns the display name of the session's client, such as "client ada", or "python3" for an external client. Returns
/// an empty string if the client is unnamed.
QString clientName(SessionId session, const RequestTracker& requests);
/// Returns the name to show in a list of clients, such as "ada", "python3", or "you" for the GUI's client. Returns the
/// session ID if the client is unnamed.
QString clientListName(SessionId session, const RequestTracker& requests);
/// Overload that takes the client name used in commands.
QString clientListName(const std::string& client);
/// Returns a client's name for the start of a sentence, such as `Client ada` or `Client "you"`.
QString capitalizedClientName(const std::string& client);

}  // namespace qs::app
