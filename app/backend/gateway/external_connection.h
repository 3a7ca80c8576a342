// A pure state machine for one external client's TCP connection. It consumes bytes from the socket and the replica, and
// produces simulator commands and bytes for the socket. The gateway owns the sockets and the clocks.
// Source: zookeeper-protocol.md, section 2.
// Differences: this class responds to the client's pings itself and sends its own pings to the replica, because a
// session depends on both real and virtual time (see SimulatorClock).
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/base/virtual_time.h"
#include "engine/trace/command/command.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::backend {

/// Milliseconds on a monotonic real-time clock.
using WallMs = std::int64_t;

/// A simulator command on behalf of an external client. `keepAlive` marks a ping that ExternalConnection generated.
/// Saved runs include these pings, marked with a comment, because a replay needs them.
struct ExternalCommand {
    command::Command command;
    bool keepAlive = false;
};

class ExternalConnection {
public:
    /// Maximum size of the first frame, the connect request. It is usually 44 or 45 bytes, but a longer password needs
    /// more.
    static constexpr std::size_t MaxConnectRequestBytes = 1024;
    /// Time limit for receiving the complete first frame.
    static constexpr WallMs HandshakeTimeoutMs = 10'000;
    /// Reading from the client pauses while at least this many bytes are queued for the simulator.
    static constexpr std::size_t MaxQueuedBytes = 2u << 20;
    /// Maximum number of outstanding requests. Further requests are deferred.
    static constexpr int MaxOutstandingRequests = 64;
    /// Limit on the estimated total size of the responses to a client's outstanding requests. A small request can
    /// return a megabyte, and the simulator drains one client's queue at a time. Without this limit, one client could
    /// starve the others.
    static constexpr std::size_t ResponseBudgetBytes = 1u << 20;
    /// Estimated response size until the first response arrives.
    static constexpr std::size_t InitialResponseEstimate = ResponseBudgetBytes / 16;

    /// The client sees session passwords that are derived from `sessionSecret`, which must be unique to the run. The
    /// simulator's own passwords are a public function of the session ID, which keeps its traces deterministic. If the
    /// secret is empty, the client sees those.
    ExternalConnection(ConnectionId id, NodeId node, WallMs now, std::string sessionSecret = {})
        : m_id(id), m_node(node), m_opened(now), m_sessionSecret(std::move(sessionSecret)), m_lastReceived(now) {}

    NodeId node() const { return m_node; }
    /// The client's session, or 0 until the replica has granted one.
    SessionId session() const { return m_session; }
    std::int32_t timeoutMs() const { return m_timeoutMs; }

    // --- inputs
    /// Refuses the words of codec::listsPaths(), because the client may belong to another user.
    void denyPathListings() { m_mayListPaths = false; }
    void onClientBytes(std::string_view bytes, WallMs now);
    /// `closed` means that the replica closed the connection after these bytes.
    void onReplicaBytes(std::string_view bytes, bool closed, WallMs now, VirtualTime virtualNow);
    /// The client closed the socket or exited.
    void onSocketClosed();
    /// Closes the connection without notifying the simulator. Used when the replica has crashed, the simulator has
    /// rejected one of the client's commands, or the simulator has stopped. `reason` becomes the closeReason().
    void abort(const Text& reason);
    /// Closes the connection if the client has been silent for too long in real time. Pings the replica if a ping is
    /// due in virtual time.
    void tick(WallMs now, VirtualTime virtualNow);
    /// Extends the client's timeout by `span`, during which this process was suspended.
    void extendTimeout(WallMs span);
    /// While the replica is frozen, the client's pings go unanswered. They are answered when it thaws.
    void setFrozen(bool frozen);
    /// Sets whether the socket's output buffer is full because the client is not reading responses. The client's
    /// requests are deferred while the buffer is full.
    void setOutputFull(bool full);

    // --- outputs
    std::vector<ExternalCommand> takeCommands();
    bool hasCommands() const { return !m_commands.empty(); }
    std::string takeOutput();
    /// Returns true if the socket should be closed. Pending output must be written first, unless isAbortiveClose() is
    /// true.
    bool isFinished() const { return m_phase == Phase::Closed || isAbortiveClose(); }
    bool isAbortiveClose() const { return m_phase == Phase::Dropped || m_phase == Phase::Aborted; }
    /// Returns why the connection was closed, for the log, or an empty text after a normal close.
    const Text& closeReason() const { return m_closeReason; }
    /// Returns false if too much input is queued. Further bytes stay in the socket, so TCP flow control slows the
    /// client.
    bool wantsInput() const { return m_fromClient.bufferedBytes().size() + m_commandBytes < MaxQueuedBytes; }
    /// Returns the virtual time of the next ping to the replica, or never() if there is no session.
    VirtualTime nextPingAt() const { return m_nextPingAt; }

private:
    /// Handshake leads to FourLetterWord, or through Connecting to Established. From any of these four, end() leads to
    /// one of the last three phases, which are final.
    enum class Phase : std::uint8_t {
        Handshake,       ///< waiting for a four-letter word or the first complete frame
        FourLetterWord,  ///< a four-letter word was forwarded; its response is relayed unchanged
        Connecting,      ///< the connect request was forwarded; further frames are deferred
        Established,     ///< the session exists
        Closed,          ///< the replica closed the connection; the client still receives the pending output
        Dropped,         ///< the client left, timed out or broke the protocol; the simulator must be notified
        Aborted,         ///< abort() was called; the simulator is not notified
    };

    void readFrames();
    bool canForward() const;
    /// Uses the first four bytes to distinguish a four-letter word, a possible connect request and invalid data.
    void detectProtocol();
    void forward(std::string bytes);
    void handleConnectRequest(const std::string& payload);
    void handleRequest(const std::string& payload);
    void handleReply(const std::string& payload, WallMs now, VirtualTime virtualNow);
    void establish(const codec::ConnectResponse& response, WallMs now, VirtualTime virtualNow);
    void respondToPings();
    void end(Phase finalPhase, const Text& closeReason);

    const ConnectionId m_id;
    const NodeId m_node;
    const WallMs m_opened;
    const std::string m_sessionSecret;
    bool m_mayListPaths = true;
    Phase m_phase = Phase::Handshake;
    WallMs m_lastReceived;
    codec::FrameReader m_fromClient;                              ///< unprocessed bytes
    codec::FrameReader m_fromReplica{codec::MaxReplyFrameBytes};  ///< an incomplete frame
    std::string m_toClient;                                       ///< bytes for the socket
    std::vector<ExternalCommand> m_commands;
    std::size_t m_commandBytes = 0;  ///< total payload size of m_commands
    bool m_openTaken = false;        ///< the command that opens this connection has been passed to the simulator
    bool m_frozen = false;           ///< the client's pings go unanswered
    bool m_outputFull = false;       ///< the client's requests are deferred
    Text m_closeReason;
    SessionId m_session;
    std::int32_t m_timeoutMs = 0;
    Zxid m_lastZxid;         ///< highest zxid in any response; included in ping responses
    int m_pendingPings = 0;  ///< unanswered pings from the client
    int m_outstanding = 0;   ///< requests forwarded minus responses received
    std::size_t m_responseBytes = InitialResponseEstimate;  ///< decaying maximum of recent response sizes
    bool m_sentRequest = false;                             ///< the client sent a request since m_nextPingAt was set
    VirtualTime m_nextPingAt = VirtualTime::never();
};

}  // namespace qs::backend
