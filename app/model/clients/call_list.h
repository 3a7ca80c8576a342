// List of what passed between clients and nodes during the whole run: each request with its answer, each event of a
// watch, each begin and end of a connection, and each fault of a client. An entry has 20 bytes and no text, because a
// run may have millions of them; the records that it names have the rest.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "app/model/clients/request_tracker.h"
#include "app/model/history/trace_index.h"

namespace qs::app {

struct Call {
    /// Seq of the record that began it: ClientCall, WatchFired, SessionOpened, SessionExpired, ClientDisconnected or
    /// ClientLinkChanged.
    std::uint32_t begin = 0;
    /// For a ClientCall, seq of its ClientReturn, or of the record with which the connection ended before the client
    /// had the answer. 0: the client has none yet. For a ClientDisconnected, seq of the command that broke the
    /// connection; 0: there was none.
    std::uint32_t end = 0;
    trace::TxnRef lastApplied;          ///< last transaction that the node had applied when it answered
    std::uint32_t requestDelayMs = 0;   ///< time by which a fault delayed the request, before `begin`
    std::uint32_t responseDelayMs = 0;  ///< the same for the answer, after `end`
};

class CallList final : public Projection {
public:
    /// Requires: `index` and `requests` receive each record before this projection.
    CallList(const TraceIndex& index, const RequestTracker& requests) : m_index(index), m_requests(requests) {}

    void apply(const trace::Record& record) override;
    /// In the order of `begin`.
    const std::vector<Call>& all() const { return m_calls; }

private:
    /// A request without an answer.
    struct PendingCall {
        std::size_t call = 0;  ///< index in m_calls
        NodeId node;
        SessionId session;
        std::uint32_t returned = 0;  ///< seq of the answer, which a cut keeps from the client; 0: the node gave none
        VirtualTime returnedAt;
    };

    void add(const trace::Record& record);
    void onDisconnected(const trace::Record& record, const trace::ClientDisconnected& disconnected);
    void onReturn(const trace::Record& record, const trace::ClientReturn& response);
    void onFault(const trace::Record& record, const std::string& client);
    template <class Predicate>
    void abortPending(const trace::Record& record, Predicate shouldAbort);
    ClientLinkFault faultOf(SessionId session, const trace::Record& record) const;

    const TraceIndex& m_index;
    const RequestTracker& m_requests;
    std::vector<Call> m_calls;
    std::map<RequestKey, PendingCall> m_pending;  ///< Includes answered requests while a cut holds back the response.
    std::map<std::string, std::uint32_t> m_resetCommands;   ///< newest command that breaks a client's connection
    std::map<ConnectionId, std::uint32_t> m_closeCommands;  ///< the same for clients without a name
    std::set<std::string> m_refused;  ///< reasons for which clients were refused that had seen more than a node
};

}  // namespace qs::app
