// Facts about the clients of a run that its records tell and TraceIndex does not keep: answers to requests, and
// sessions with their watches over time. A Run holds them from its first record on, so that a view that is made late
// finds them.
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
    /// Attaches the client projections to `index`, which from then on applies each record to them.
    explicit ClientInfo(TraceIndex& index);

    /// Emits the signals for the batch that the index has just taken. Call it once after each batch.
    void finishBatch();

    const ClientIndex& sessions;
    RequestTracker requests;
    ExpiryTracker expiries;
    LockTracker locks;
    CallList calls;

signals:
    /// A request of one of the program's own clients has its answer, or has lost it with its connection.
    void responseReceived(const qs::app::RequestOutcome& response);
    /// Watches have fired: those in ClientIndex::fired() from index `first` on.
    void watchesFired(std::size_t first);

private:
    void apply(const trace::Record& record) override;

    const TraceIndex& m_index;
    std::vector<RequestOutcome> m_responses;  ///< The answers that finishBatch() has yet to emit.
    std::size_t m_reportedWatches = 0;
};

/// The node whose tree tells of the sessions and znodes: the leader; without one, that of `last`, which was shown
/// before, or if its process is dead, the one that has applied most.
NodeId replicaToShow(const TraceIndex& index, NodeId last);

/// Remaining time of a session.
struct SessionLifetime {
    enum class State {
        Renewed,   ///< the session has a connection, so pings renew it
        Expiring,  ///< nothing renews the session: it has no connection, is cut off, or its server is frozen
        NoLeader,  ///< no leader counts the session's timeout; the next leader starts it anew
        Expired,   ///< a leader found the session silent for too long; the transaction that closes it is under way
    };
    State state = State::Renewed;
    /// Time until the session expires. Expiring: a leader expires sessions at its ticks, so it can take up to one
    /// tick longer. Renewed and NoLeader: the whole timeout. Expired: 0.
    VirtualTime remaining;
    bool isPartitioned = false;  ///< a cut between the client and its node has made the session silent
    /// The client is another program, whose pings the trace does not hold. It may have been silent for longer than
    /// `left` tells, even in the state Renewed.
    bool isExternal = false;
};
SessionLifetime sessionLifetime(SessionId session, std::int32_t timeoutMs, const TraceIndex& index,
                                const ClientInfo& clients);
QString lifetimeText(const SessionLifetime& lifetime);

/// Name of the session: "client ada (0x1000...)", for an outside client "python3 (0x1000...)", or "0x1000..." if the
/// client has no name.
QString sessionName(SessionId session, const RequestTracker& requests);
/// Name of the session for narrow columns: that of its client, or the session's id if the client has no name.
QString shortSessionName(SessionId session, const RequestTracker& requests);
/// The name that the session's client has everywhere in the window: "client ada", or "python3" for a program outside.
/// Empty: it has none.
QString clientName(SessionId session, const RequestTracker& requests);
/// The client's name in a list of clients: "ada", "python3", or "you" for the client through which the window writes. A
/// client without a name has the id of its session.
QString clientListName(SessionId session, const RequestTracker& requests);
/// The same for a client that commands know by that name.
QString clientListName(const std::string& client);

}  // namespace qs::app
