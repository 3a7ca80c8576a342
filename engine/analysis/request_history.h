// Stores each client's most recent requests and responses so that they can be queried as of any record. Long data
// is truncated. A built-in client is identified by its name, and an external one by keyOf() its session.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>

#include "engine/analysis/read_result.h"
#include "engine/trace/command/command.h"

namespace qs::analysis {

struct RequestOutcome {
    std::string client;
    command::ClientRequest request;  ///< For an external client, only the verb and path are known.
    bool isOutcomeKnown = true;      ///< False after connection loss: the request may or may not have taken effect.
    tree::ErrorCode error = tree::ErrorCode::Ok;  ///< For a multi, the error of the operation that failed.
    /// Why the client canceled the request before sending it, or nullopt if the request was sent.
    std::optional<trace::AbandonReason> cancelReason = {};
    std::optional<ReadResult> getResult = {};  ///< Set for a successful get.
    NodeId node = {};                          ///< The node that received the request or failed to serve the client.
    VirtualTime requestedAt = {};
    VirtualTime receivedAt = {};  ///< When the node received the request, which may have waited for a connection.
    /// The time of the response, or never() while the request is pending.
    VirtualTime respondedAt = VirtualTime::never();
    Zxid zxid = {};  ///< The zxid in the response. For a write, this is the zxid of its transaction.
};

class RequestHistory {
public:
    /// The maximum number of requests stored per client, and the maximum number of external clients tracked.
    static constexpr std::size_t MaxRequestsPerClient = 32;
    static constexpr std::size_t MaxExternalClients = 64;
    /// A stored request keeps enough of its data and operations to show this many characters of its command.
    static constexpr std::size_t MaxTextLength = 300;

    /// No name of a client has a space.
    static std::string keyOf(SessionId external) { return "session " + toString(external); }

    /// Adds the request that record `seq` has submitted. `number` must be greater than that of the client's earlier
    /// requests.
    void addPending(std::uint64_t number, RequestOutcome request, std::uint64_t seq);
    /// Stores what record `seq` has reported: the response to a request, or the node that received it.
    void update(std::uint64_t number, const RequestOutcome& request, std::uint64_t seq);

    /// Returns the client's last request as of record `seq`, or nullopt if there was none or it has been evicted.
    /// A time would be ambiguous, because many records can have the same time.
    std::optional<RequestOutcome> lastRequest(const std::string& client, std::uint64_t seq) const;

private:
    struct Entry {
        std::uint64_t number = 0;
        RequestOutcome request;
        std::uint64_t requestedSeq = 0;
        std::uint64_t receivedSeq = UINT64_MAX;   ///< The maximum until a node has received the request.
        std::uint64_t respondedSeq = UINT64_MAX;  ///< The maximum while the request is pending.
    };
    std::map<std::string, std::deque<Entry>> m_entries;  ///< Keyed by client name, oldest first.
};

}  // namespace qs::analysis
