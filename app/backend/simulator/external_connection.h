// One TCP connection of an outside client, as a pure state machine: bytes of the socket and of the replica in, commands
// for the Lab and bytes for the socket out. The gateway owns the sockets and the clocks.
// Source: zookeeper-protocol.md 2. Departs from it in the pings of a session, which lives on two clocks
// (simulator_clock.h): this class answers the client's pings itself, and sends the replica pings of its own.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/virtual_time.h"
#include "engine/trace/command/command.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::app {

/// Milliseconds of a monotonic wall clock.
using WallMs = std::int64_t;

/// A command of an outside client for the Lab. `keepAlive`: the command sends a ping that ExternalConnection made, not
/// the client. A saved run contains these pings, because its repetition needs them, and marks them for its reader.
struct ExternalCommand {
    command::Command command;
    bool keepAlive = false;
};

class ExternalConnection {
public:
    /// Greatest length of the first frame, a connect request. Most have 44 or 45 bytes; a longer password needs more.
    static constexpr std::size_t MaxConnectRequest = 1024;
    /// Time for the first whole frame to arrive.
    static constexpr WallMs HandshakeTimeoutMs = 10'000;
    /// Reading from the client stops while this much of its input waits for the Lab.
    static constexpr std::size_t MaxWaitingBytes = 2u << 20;
    /// Highest number of requests without a reply; later ones are held back.
    static constexpr int MaxOutstanding = 64;
    /// Highest number of bytes that the replies to all unanswered requests may have together, if each reply is as long
    /// as the recent ones. A request of a few bytes may ask for a megabyte, and the Lab handles all waiting requests of
    /// one client before it turns to the next.
    static constexpr std::size_t ResponseBudget = 1u << 20;
    /// Assumed length of a reply before the first one has come.
    static constexpr std::size_t InitialResponseEstimate = ResponseBudget / 16;

    ExternalConnection(ConnectionId id, NodeId node, WallMs now)
        : m_id(id), m_node(node), m_opened(now), m_lastReceived(now) {}

    NodeId node() const { return m_node; }
    /// The client's session; 0 until the replica has granted one.
    SessionId session() const { return m_session; }
    std::int32_t timeoutMs() const { return m_timeoutMs; }
    /// Whether the client waits for a reply, and since when: its request, or the last reply if others came before.
    bool isWaiting() const { return !m_finished && (m_phase == Phase::Connecting || m_outstanding > 0); }
    WallMs waitingSince() const { return m_waitingSince; }

    // --- inputs
    void fromClient(std::string_view bytes, WallMs now);
    /// `closed`: the replica closed the connection after these bytes.
    void fromReplica(std::string_view bytes, bool closed, WallMs now, VirtualTime virtualNow);
    /// The socket ended: the client closed it or is dead.
    void tcpClosed();
    /// Ends the connection without a command to the Lab, because the replica died, the Lab refused a command of the
    /// client, or the Lab has ended. `why`: the closeReason().
    void abort(const Text& reason);
    /// Ends the connection if the client was silent for too long in wall time; pings the replica if that is due in
    /// virtual time.
    void tick(WallMs now, VirtualTime virtualNow);
    /// Does not count `span` as silence of the client, because this process did not run then.
    void extendTimeout(WallMs span);
    /// While the replica is frozen, the client's pings wait for an answer. They are answered when the replica thaws.
    void setFrozen(bool frozen);
    /// `full`: the client does not read its replies. Its requests are held back until it does.
    void setOutputFull(bool full);

    // --- outputs
    std::vector<ExternalCommand> takeCommands();
    bool hasCommands() const { return !m_commands.empty(); }
    std::string takeOutput();
    /// True: the socket is to be closed, after the bytes to the client were written, or at once if `abortive()`.
    bool finished() const { return m_finished; }
    bool abortive() const { return m_abortive; }
    /// The reason for which the connection ended, for the log; empty if it ended in an ordinary way.
    const Text& closeReason() const { return m_closeReason; }
    /// False: too much input waits for the Lab. Further bytes stay in the socket, and TCP holds the client back.
    bool wantsInput() const { return waitingBytes() < MaxWaitingBytes; }
    /// Virtual time at which the next ping to the replica is due; never() without a session.
    VirtualTime nextPing() const { return m_finished ? VirtualTime::never() : m_nextPing; }

private:
    enum class Phase : std::uint8_t {
        Handshake,       ///< neither a four-letter word nor a whole frame has arrived yet
        FourLetterWord,  ///< a four-letter word was passed on; its reply goes to the client as it is
        Connecting,      ///< the connect request was passed on; further frames wait
        Established,     ///< the session exists
    };

    std::size_t waitingBytes() const { return m_input.buffered().size() + m_commandBytes; }
    void readFrames();
    bool canForward() const;
    /// Tells a four-letter word, a possible connect request and garbage apart by the first four bytes.
    void detectProtocol();
    void forward(std::string bytes, bool keepAlive);
    void handleRequest(const std::string& payload);
    void handleReply(const std::string& payload, WallMs now, VirtualTime virtualNow);
    void establish(const std::string& payload, WallMs now, VirtualTime virtualNow);
    void respondToPings();
    void end(const Text& closeReason, bool abortive);

    const ConnectionId m_id;
    const NodeId m_node;
    const WallMs m_opened;
    Phase m_phase = Phase::Handshake;
    WallMs m_lastReceived;
    codec::FrameReader m_input;                    ///< bytes from the client that are not handled yet
    codec::FrameReader m_output{codec::MaxReply};  ///< bytes from the replica that are not a whole frame yet
    std::string m_toClient;                        ///< bytes for the socket
    std::vector<ExternalCommand> m_commands;
    std::size_t m_commandBytes = 0;  ///< number of bytes that m_commands sends
    bool m_openTaken = false;        ///< the Lab knows of this connection
    bool m_replicaClosed = false;    ///< the Lab has closed this connection, or needs no command to close it
    bool m_frozen = false;
    bool m_outputFull = false;
    bool m_finished = false;
    bool m_abortive = false;
    Text m_closeReason;
    SessionId m_session;
    std::int32_t m_timeoutMs = 0;
    Zxid m_lastZxid;         ///< largest zxid of the replies; the answers to the client's pings carry it
    int m_pendingPings = 0;  ///< number of the client's pings without an answer yet
    WallMs m_waitingSince = 0;
    int m_outstanding = 0;  ///< number of requests passed on minus number of replies
    std::size_t m_responseBytes =
        InitialResponseEstimate;  ///< length of the longest recent reply; decays with shorter ones
    bool m_sentRequest = false;   ///< the client sent a request since m_nextPing was set
    VirtualTime m_nextPing = VirtualTime::never();
};

}  // namespace qs::app
