// A proxied client connection. It traces the requests, responses and watches, and applies the client faults.
// The client sees a password that is derived from a secret, in place of the one that ZooKeeper derives from the
// session ID alone. Source: zookeeper-protocol.md 2.
#pragma once

#include <deque>
#include <map>

#include "engine/server/apache/relay.h"
#include "engine/server/apache/single_mode_watches.h"
#include "engine/server/control/control_command.h"
#include "engine/server/control/trace_queue.h"
#include "engine/server/replica/request_gate.h"
#include "engine/server/replica/request_tracing.h"

namespace qs::apache {

/// The settings that all client connections of a proxy share.
struct ClientSettings {
    trace::TraceLevel traceLevel = trace::TraceLevel::Protocol;
    std::map<SessionId, control::SetClientFault> faults;
    RequestPattern heldRequests;
    control::RecorderState recorderState = control::RecorderState::Current;
    std::function<void(ConnectionId)> requestAdmission;  ///< Empty unless control::RequireAdmission is in effect.
    bool hasIndependentWatches = true;                   ///< See control::hasIndependentWatches().
};

class ClientRelay final : public Relay {
public:
    /// `settings` must outlive the relay. `number` counts the proxy's client connections.
    ClientRelay(const ProxyContext& context, const ClientSettings& settings, const server::StreamPtr& client,
                std::uint32_t number);

    /// Returns the session that the client has or asks to resume, or a null ID.
    SessionId session() const { return m_session; }
    /// Forwards the request that waits for admission, if this is that connection.
    void admit(const control::AdmitClient& admission);
    /// Applies the session's current fault.
    void applyFault();
    /// While the recorder is behind, the client can send one request per call. While it is stalled, a new session does
    /// not wait for admit().
    void applyRecorderState();
    /// Whether the relay can be deleted. A cut link holds back the end of a connection too.
    bool isFinished() const { return isClosed() && !m_isCut; }
    /// See replica::DropResponse.
    void dropNextResponse() { m_dropsResponse = true; }
    /// Closes the connection. `reason` appears in the trace.
    void drop(Text reason);

private:
    /// A request that has no response yet.
    struct Call {
        std::int32_t xid = 0;
        std::int32_t opcode = 0;
        Cause cause;
        std::string path;
        std::optional<tree::WatchKind> addedWatch = {};
        std::optional<tree::WatcherType> removedWatches = {};
        bool isTraced = true;
    };
    enum class Stage : std::uint8_t {
        New,         ///< The connect request is incomplete.
        Held,        ///< The connect request waits for admission, or for the end of a cut.
        Connecting,  ///< The server has not responded to the connect request yet.
        Open,
        Opaque,  ///< The connection carries a four-letter word, or bytes that cannot be decoded.
    };

    void onBytes(Side from, std::string_view bytes) override;
    void onClosed(Side by) override;
    void readRequests();
    void readConnectRequest();
    /// Responds in place of the server, and closes the connection.
    void refuse(std::string_view response);
    void passRequest(const std::string& payload);
    void passConnectResponse(const std::string& payload);
    void readResponses();
    void forwardFrame(Side from, const std::string& payload);
    /// Forwards all further bytes without decoding them. `problem` is empty if there is nothing to report.
    void becomeOpaque(const std::string& problem);
    void onConnectRequest(const codec::ConnectRequest& request);
    void onRequest(const codec::DecodedRequest& frame);
    void onConnectResponse(const codec::ConnectResponse& response);
    /// Returns an error if the payload cannot be decoded.
    Result<void> onResponse(const std::string& payload);
    void onReturn(const Call& call, const codec::ReplyHeader& header, std::uint64_t content, std::size_t size);
    void record(const trace::Event& event, std::optional<Text> text = {});
    void recordWatchSet(tree::WatchKind kind, const std::string& path);
    void recordWatchRemoved(tree::WatcherType type, const std::string& path);
    void recordWatchFired(const codec::WatcherEvent& event);
    void recordCorrections(const WatchCorrections& corrections, const std::string& path);

    const ClientSettings& m_settings;
    const ConnectionId m_id;
    const std::string m_address;
    Stage m_stage = Stage::New;
    codec::FrameReader m_requests;
    codec::FrameReader m_responses{codec::MaxReplyFrameBytes};
    replica::RequestGate m_gate;
    replica::RequestTracing m_tracing;
    std::deque<Call> m_calls;
    SingleModeWatches m_watches;  ///< Unused if the server has independent watches.
    SessionId m_session;
    Zxid m_lastZxidSeen;
    std::int32_t m_requestedTimeoutMs = 0;
    std::chrono::steady_clock::time_point m_lastReceivedAt = std::chrono::steady_clock::now();
    bool m_isTraced = false;  ///< The trace has a ClientConnected record for the connection.
    bool m_hasSession = false;
    bool m_isCut = false;
    bool m_hasHadTurn = false;  ///< See applyRecorderState().
    bool m_dropsResponse = false;
    Text m_closeReason;
};

}  // namespace qs::apache
