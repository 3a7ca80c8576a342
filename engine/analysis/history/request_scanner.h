// Joins the call and the end of each request in a trace.
#pragma once

#include <functional>

#include "engine/analysis/client_directory.h"
#include "engine/analysis/history/recording_cursor.h"
#include "engine/analysis/pending_requests.h"

namespace qs::analysis {

enum class RequestEnd : std::uint8_t {
    Pending,
    Answered,
    Aborted,  ///< The connection closed or the server died, so the client does not know the outcome.
    Dropped,  ///< The response was oversized, and the client closed the connection instead of reading it.
};

/// A request as its server saw it.
struct TracedRequest {
    std::uint64_t callSeq = 0;  ///< The ClientCall record.
    std::uint64_t endSeq = 0;   ///< The record that answered or aborted the request, or 0 if it is pending.
    VirtualTime receivedAt = {};
    VirtualTime latency = {};  ///< The time until the end. For a pending request, the time so far.
    NodeId server = {};
    SessionId session = {};
    ClientProcess client = {};
    std::int32_t opcode = 0;
    std::string path = {};  ///< See trace::ClientCall::path.
    RequestEnd end = RequestEnd::Pending;
    tree::ErrorCode error = tree::ErrorCode::Ok;
    Zxid zxid = {};                    ///< The transaction of an answered write, or else 0.
    std::uint32_t oversizedBytes = 0;  ///< See trace::ClientReturn::oversizedBytes.
    /// If not None, this is no request, but the deletion of an ephemeral znode at the end of its session.
    SessionEnd deletedWith = SessionEnd::None;

    VirtualTime endTime() const { return receivedAt + latency; }
};

/// Describes a request that is still pending at `now`.
TracedRequest describePending(const ReceivedRequest& request, VirtualTime now, const ClientDirectory& sessions,
                              TableView tables);
/// Describes a request that the record `end` has answered or aborted.
TracedRequest describeEnded(const ReceivedRequest& request, const trace::Record& end, const ClientDirectory& sessions,
                            TableView tables);

/// Finds out whether clients have read their oversized responses. The limit is the client's own setting, which servers
/// do not know. A Java client closes its connection as soon as it has read the length of such a response.
class DroppedResponses {
public:
    /// Adds a request whose oversized response has just been sent.
    void add(ConnectionId connection, TracedRequest request) { m_undecided.emplace(connection, std::move(request)); }
    /// Returns the request whose response the client has dropped, if any. Requires: `record` is a ClientDisconnected.
    std::optional<TracedRequest> takeDropped(const trace::Record& record, const Text& reason);
    /// Returns the requests whose clients have kept their connections for long enough.
    std::vector<TracedRequest> takeAccepted(VirtualTime now);
    const std::multimap<ConnectionId, TracedRequest>& undecided() const { return m_undecided; }

private:
    std::multimap<ConnectionId, TracedRequest> m_undecided;
};

class RequestScanner final : public RecordConsumer {
public:
    using RequestSink = std::function<void(TracedRequest)>;
    using SessionSink = std::function<void(const TracedSession&)>;

    /// The functions receive each request and each session when it ends. Either may be empty.
    explicit RequestScanner(RequestSink onRequest, SessionSink onSession = {})
        : m_onRequest(std::move(onRequest)), m_onSession(std::move(onSession)) {}

    void restore(const trace::Checkpoint& checkpoint, TableView tables) override {
        m_sessions.restore(checkpoint, tables);
    }
    void apply(const trace::Record& record, TableView tables) override;
    void advance(VirtualTime time, TableView tables) override;

    /// Returns the requests that the RequestSink had not received at the last advance(), oldest first. Empty without a
    /// sink.
    const std::vector<TracedRequest>& pendingRequests() const { return m_pendingAtAdvance; }
    const ClientDirectory& sessions() const { return m_sessions; }

private:
    void trackRequest(const trace::Record& record, TableView tables);

    RequestSink m_onRequest;
    SessionSink m_onSession;
    ClientDirectory m_sessions;
    DroppedResponses m_dropped;
    std::vector<TracedRequest> m_pendingAtAdvance;
};

}  // namespace qs::analysis
