// Pairs each request that a server has received with its end. A request is pending from its ClientCall record on. It is
// answered by the ClientReturn record with the same connection and xid. It is aborted if its connection closes or its
// server dies first. An aborted write may still be committed, so its outcome is unknown.
#pragma once

#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "engine/trace/record/record.h"

namespace qs::analysis {

/// Identifies a request by its connection and xid.
using RequestKey = std::pair<ConnectionId, std::int32_t>;

/// A request that a node has received.
struct ReceivedRequest {
    RequestKey key;
    std::uint64_t callSeq = 0;  ///< Sequence number of the ClientCall record.
    NodeId node;
    VirtualTime receivedAt;
    bool isWrite = false;  ///< The request changes znodes. Closing a session does not count.
    SessionId session = {};
    std::int32_t opcode = 0;
    trace::TextRef path = {};  ///< See trace::ClientCall::path.

    /// Returns whether the record closes the request's connection or kills its node.
    bool isCutOffBy(const trace::Record& record) const;
};

class PendingRequests {
public:
    void apply(const trace::Record& record);

    const std::map<RequestKey, ReceivedRequest>& all() const { return m_pending; }
    /// Returns the pending request that `response` is going to answer, or nullptr if there is none.
    const ReceivedRequest* find(const trace::ClientReturn& response) const;
    int writeCountOf(ConnectionId connection) const;
    int writeCountAt(NodeId node) const;

    /// Returns the request that the last applied record answered, or nullopt if it answered none.
    const std::optional<ReceivedRequest>& answered() const { return m_answered; }
    /// Returns the requests that the last applied record aborted, ordered by key.
    const std::vector<ReceivedRequest>& aborted() const { return m_aborted; }

private:
    void abort(const trace::Record& record);

    std::map<RequestKey, ReceivedRequest> m_pending;
    std::optional<ReceivedRequest> m_answered;
    std::vector<ReceivedRequest> m_aborted;
};

}  // namespace qs::analysis
