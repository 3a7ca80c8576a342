// Tracks the client information that TraceIndex does not store: responses, lock ownership and the
// list of calls. Tracking starts at the first record of the run, so views that are created later see the full history.
#pragma once

#include <QObject>

#include "app/model/clients/call_list.h"
#include "app/model/index/trace_index.h"
#include "engine/analysis/lock_tracker.h"
#include "engine/analysis/request_tracker.h"

namespace qs::model {

class ClientInfo : public QObject, private analysis::Projection {
    Q_OBJECT
public:
    /// Attaches the client projections to `index`, which then applies every record to them.
    explicit ClientInfo(TraceIndex& index);

    /// Emits the signals for the batch that the index has just applied. Call this once after each batch.
    void finishBatch();
    /// While a branch is being replayed, its responses and watch events are not reported.
    void setReplaying(bool on);

    Protocol protocol() const { return m_index.settings().protocol; }
    bool hasSessions() const { return !m_index.settings().variant.isBasic(); }

    const analysis::ClientDirectory& sessions;
    analysis::RequestTracker requests;
    analysis::LockTracker locks;
    CallList calls;

signals:
    /// Emitted when a request from a built-in client gets a response or fails with connection loss.
    void responseReceived(const qs::analysis::RequestOutcome& response);
    /// Emitted when watches fire. The new entries in ClientDirectory::watchEvents() start at index `first`.
    void watchesFired(std::size_t first);

private:
    void apply(const trace::Record& record) override;
    void restore(const trace::Checkpoint& checkpoint) override;
    void prepareRestart(bool isContinuous);

    const TraceIndex& m_index;
    std::vector<analysis::RequestOutcome> m_responses;  ///< Responses that finishBatch() has not emitted yet.
    std::size_t m_reportedWatches = 0;
    std::uint64_t m_newestSeq = 0;  ///< Older records are not reported again when they are replayed.
    bool m_isContinuous = true;     ///< Whether `requests` has kept its state in the last restart.
};

/// The time remaining until a session expires.
struct SessionLifetime {
    enum class State {
        Renewed,   ///< The session is connected, so pings keep it alive.
        Expiring,  ///< The client is disconnected or partitioned, or its server is frozen.
        NoLeader,  ///< There is no leader to track the timeout. The next leader restarts the timeout.
        Expired,   ///< The session's expiry is committed.
    };
    State state = State::Renewed;
    /// The time until the session expires. It equals the full timeout in the Renewed and NoLeader states, and 0 in the
    /// Expired state. The leader checks for expiry once per tick, so a session can last up to one tick longer.
    VirtualTime remaining;
    bool isPartitioned = false;  ///< Whether the link between the client and its node is cut.
    /// Whether the client is external. The trace does not record pings from external clients, so `remaining` may be an
    /// overestimate for them.
    bool isExternal = false;
};
SessionLifetime sessionLifetime(SessionId session, std::int32_t timeoutMs, const TraceIndex& index,
                                const ClientInfo& clients);
QString lifetimeText(const SessionLifetime& lifetime);

/// Returns the session's display name: "client ada (0x1000...)", "python3 (0x1000...)" for an external client, or
/// "0x1000..." for an unnamed client.
QString sessionName(SessionId session, const analysis::RequestTracker& requests);
/// Returns a session name for narrow columns: the client name, or the session ID if the client is unnamed.
QString shortSessionName(SessionId session, const analysis::RequestTracker& requests);
/// Returns the display name of the session's client, such as "client ada", or "python3" for an external client. Returns
/// an empty string if the client is unnamed.
QString clientName(SessionId session, const analysis::RequestTracker& requests);
/// Returns the name to show in a list of clients, such as "ada", "python3", or "you" for the GUI's client. Returns the
/// session ID if the client is unnamed.
QString clientListName(SessionId session, const analysis::RequestTracker& requests);
/// Returns the name to show in a list of clients. `client` is the name used in console commands.
QString clientListName(const std::string& client);
/// Returns a client's name for the start of a sentence, such as `Client ada` or `Client "you"`.
QString capitalizedClientName(const std::string& client);

}  // namespace qs::model
