// Lists all client activity in a run: requests and their responses, watch events, connects, disconnects and client
// faults. There can be many entries, so each is small and holds no text. The details are in the trace
// records that it references.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "app/model/index/trace_index.h"
#include "engine/analysis/request_tracker.h"
#include "engine/base/containers.h"

namespace qs::model {

struct ClientCallEntry {
    /// Sequence number of the record that started this entry. The record is a ClientCall, WatchFired, SessionOpened,
    /// SessionExpired, ClientDisconnected or FaultChanged.
    std::uint64_t beginSeq = 0;
    /// Sequence number of the record that ended the call. For a ClientCall, this is its ClientReturn or the record that
    /// closed the connection, or 0 while the call is pending. For a ClientDisconnected, this is the command that reset
    /// the connection, or 0 if there was none.
    std::uint64_t endSeq = 0;
    trace::TxnRef lastApplied;          ///< The last transaction that the node had applied when it responded.
    std::uint32_t requestDelayMs = 0;   ///< Injected request delay, which precedes `beginSeq`.
    std::uint32_t responseDelayMs = 0;  ///< Injected response delay, which follows `endSeq`.
};

class CallList final : public analysis::Projection {
public:
    /// Requires: `index` and `requests` must apply each trace record before this object does.
    CallList(const TraceIndex& index, const analysis::RequestTracker& requests)
        : m_index(&index), m_requests(&requests) {}

    void apply(const trace::Record& record) override;
    /// Returns all calls, ordered by `beginSeq`.
    const std::vector<ClientCallEntry>& entries() const { return m_calls; }
    /// Returns the last session that had the name in the FaultChanged record `seq`, or a null ID.
    SessionId sessionOfFault(std::uint64_t seq) const { return valueOr(m_faultedSessions, seq); }

private:
    /// A response that a server has sent, but that a cut link keeps from its client.
    struct BlockedResponse {
        analysis::ReceivedRequest request;
        SessionId session;
        std::uint64_t returnSeq = 0;  ///< Sequence number of the ClientReturn record.
        VirtualTime returnedAt;
    };

    /// Returns nullptr if the request is older than this list.
    ClientCallEntry* entryOf(const analysis::ReceivedRequest& request);
    void add(const trace::Record& record);
    void onDisconnected(const trace::Record& record, const trace::ClientDisconnected& disconnected);
    void onReturn(const trace::Record& record, const trace::ClientReturn& response);
    void onFault(const trace::Record& record, const std::string& client);
    void endAbortedCalls(const trace::Record& record);
    ClientFault faultOf(SessionId session, const trace::Record& record) const;

    const TraceIndex* m_index;
    const analysis::RequestTracker* m_requests;
    std::vector<ClientCallEntry> m_calls;
    std::vector<BlockedResponse> m_blockedResponses;
    std::map<std::uint64_t, SessionId> m_faultedSessions;
    std::map<std::string, std::uint64_t> m_resetCommands;  ///< The latest connection reset command, by client name.
    /// The latest close command for each unnamed client's connection.
    std::map<ConnectionId, std::uint64_t> m_closeCommands;
    /// Identifies the listed rejections of clients that had seen a newer zxid than the server.
    std::set<std::string> m_listedRejections;
};

}  // namespace qs::model
