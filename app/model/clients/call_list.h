// List of what passed between clients and nodes during the whole run: each request with its answer, each event of a
// watch, each begin and end of a connection, and each fault of a client. An entry has 20 bytes and no text, because a
// run may have millions of them; the records that it names have the rest.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "app/model/clients/request_ledger.h"
#include "app/model/store/applied_txns.h"
#include "engine/trace/record/batch.h"

namespace qs::app {

struct Call {
    /// Seq of the record that began it: ClientCall, WatchFired, SessionOpened, SessionExpired, ClientDisconnected or
    /// ClientLinkChanged.
    std::uint32_t begin = 0;
    /// For a ClientCall, seq of its ClientReturn, or of the record with which the connection ended before the client
    /// had the answer. 0: the client has none yet. For a ClientDisconnected, seq of the command that broke the
    /// connection; 0: there was none.
    std::uint32_t end = 0;
    trace::TxnRef seen;         ///< last transaction that the node had applied when it answered
    std::uint32_t thereMs = 0;  ///< time by which a fault delayed the request, before `begin`
    std::uint32_t backMs = 0;   ///< the same for the answer, after `end`
};

class CallList {
public:
    /// Requires: called for every batch of the run, in order; `tables` and `requests` know the batch.
    void observe(const trace::Batch& batch, const trace::Tables& tables, const RequestLedger& requests);
    /// In the order of `begin`.
    const std::vector<Call>& all() const { return m_calls; }

private:
    /// A request without an answer.
    struct Open {
        std::size_t call = 0;  ///< index in m_calls
        NodeId node;
        SessionId session;
        std::uint32_t returned = 0;  ///< seq of the answer, which a cut keeps from the client; 0: the node gave none
        VirtualTime returnedAt;
    };
    struct Fault {
        NodeSet cutFrom;
        VirtualTime delay;
        bool operator==(const Fault&) const = default;
    };

    void add(const trace::Record& record);
    void onCommand(const trace::Record& record, const trace::CommandIssued& issued, const trace::Tables& tables);
    void onEnd(const trace::Record& record, const trace::ClientDisconnected& gone, const Text& why,
               const RequestLedger& requests);
    void onCall(const trace::Record& record, const trace::ClientCall& call, const RequestLedger& requests);
    void onReturn(const trace::Record& record, const trace::ClientReturn& answer, const RequestLedger& requests);
    void onFault(const trace::Record& record, const trace::ClientLinkChanged& changed, const std::string& client,
                 const RequestLedger& requests);
    template <class Ends>
    void lose(const trace::Record& record, Ends ends);
    Fault faultOf(SessionId session, const RequestLedger& requests) const;

    std::vector<Call> m_calls;
    std::map<std::pair<ConnectionId, std::int32_t>, Open> m_open;  ///< by connection and xid
    std::map<std::string, Fault> m_faults;                         ///< by client
    std::map<std::string, std::uint32_t> m_breaking;               ///< newest command that breaks a client's connection
    std::map<ConnectionId, std::uint32_t> m_breakingConnection;    ///< the same for clients without a name
    std::set<std::string> m_refused;  ///< reasons for which clients were refused that had seen more than a node
    std::uint64_t m_naming = 0;       ///< seq of the last command that renamed a client; 0: none has
    AppliedTxns m_applied;
};

}  // namespace qs::app
