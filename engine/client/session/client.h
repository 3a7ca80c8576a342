// Client: a ZooKeeper client session as a state machine without I/O. It connects, pings, reconnects to the next server
// and registers its watches again. When a connection is lost, the unanswered requests sent on it are reported as
// "outcome unknown", never as failed.
// Source: ZooKeeper 3.8.6 ClientCnxn; zookeeper-protocol.md 2.1, 2.7. Departs: servers are tried in the order given,
// and requests that were not sent yet survive a lost connection, because their outcome is not in doubt.
#pragma once

#include <cstdint>
#include <deque>
#include <string>
#include <variant>
#include <vector>

#include "engine/base/command_enums.h"
#include "engine/base/ids.h"
#include "engine/base/virtual_time.h"
#include "engine/client/session/watch_registry.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::client {

using Verb = command::ClientVerb;

struct Request {
    Verb verb = Verb::Get;
    std::string path = {};
    std::string data = {};  ///< znode data; for Auth "user:password" of the digest scheme
    bool hashed = false;    ///< Auth: `data` is "user:hash" (tree::HashedScheme)
    std::int32_t version = -1;
    bool ephemeral = false;
    bool sequential = false;
    bool watch = false;
    bool container = false;
    std::int64_t ttlMs = 0;           ///< Create: ttl of a TTL znode; 0 for any other
    std::vector<tree::Acl> acl = {};  ///< for SetAcl and Create; for Create, empty means the open ACL
    bool recursive = false;           ///< AddWatch: the watch covers all descendants, too
    std::vector<Request> parts = {};  ///< Multi: creates, sets, deletes and checks
};

struct ClientConfig {
    std::vector<NodeId> servers;                   ///< servers to try in turn, in this order; not empty
    std::string chroot = {};                       ///< prefix of every path at the server; empty: none
    std::int32_t timeoutMs = 6000;                 ///< requested session timeout
    VirtualTime backoff = VirtualTime::ofMs(100);  ///< delay between a lost or failed connection and the next attempt
    bool readOnly = false;     ///< accepts a read-only server, and stays with it until the connection ends
    bool renewExpired = true;  ///< opens a new session after one has expired
    /// Longest time that a request waits to be sent; then it is withdrawn. A request that waits when the session
    /// expires goes out on the next session. never(): requests are not withdrawn, and an expiry ends those that wait.
    VirtualTime sendTimeout = VirtualTime::never();
    /// Behaves as badly as clients of other origin may: counts the xids from 1 on every connection, and dials the
    /// server that it has lost once more before the next one.
    bool misbehaving = false;
};

// --- Inputs --------------------------------------------------------------------------------------------------------
// A Dial is followed by Connected or Disconnected, and Connected by bytes and at last Disconnected. After the effect
// Close the driver passes on no further input of that connection.

struct Connected {};
/// The connection was closed by the server, was refused, or broke.
struct Disconnected {};
struct BytesReceived {
    std::string bytes;
};
struct TimerFired {};
/// Submits a request, which waits until the session is established, at most for ClientConfig::patience. After a request
/// with Verb::Close, every further one is answered with SessionExpired at once.
struct Submit {
    Request request;
};
using Input = std::variant<Connected, Disconnected, BytesReceived, TimerFired, Submit>;

// --- Effects -------------------------------------------------------------------------------------------------------

struct Dial {
    NodeId server;
};
struct SendBytes {
    std::string bytes;
};
/// Closes the connection, or gives up the attempt to make one.
struct Close {};
/// Arms the only timer of the client, or changes the time at which it fires.
struct SetTimer {
    VirtualTime due;
};
/// Error codes in the answers to a request whose outcome is unknown, and to a withdrawn one. No server sends them.
inline constexpr tree::ErrorCode ConnectionLoss{-4};
inline constexpr tree::ErrorCode OperationTimeout{-7};
struct Response {
    std::uint64_t request = 0;                    ///< number of the request: 1, 2 ... in order of Submit
    tree::ErrorCode error = tree::ErrorCode::Ok;  ///< result; for a multi, the error of the part that failed
    bool connectionLoss = false;                  ///< the connection was lost, so the outcome is unknown
    std::string path;                             ///< path created or synced
    std::string data;                   ///< data read (empty for null); for getACL the list as text (tree/acl_text.h)
    std::vector<std::string> children;  ///< names of the children; for a multi, the paths it created, in order
    Zxid zxid;                          ///< zxid in the reply; 0 without a reply
    tree::Stat stat;                    ///< stat in the reply; all zero if the reply has none
    bool withdrawn = false;             ///< the request was never sent, and never will be
    NodeId server = {};                 ///< server in use, being dialled or next in turn when the request ended
};
struct WatchEvent {
    tree::WatchEventType type{};
    std::string path;
};
struct SessionEstablished {
    SessionId session;
    bool resumed = false;
    NodeId server;
    std::int32_t timeoutMs = 0;  ///< negotiated session timeout
    bool readOnly = false;       ///< the server is read-only, and no other server knows the session
};
/// The server has reported that the session expired, and the session's watches are gone. A client that reaches no
/// server does not learn of the expiry.
struct SessionExpired {};
using Effect = std::variant<Dial, SendBytes, Close, SetTimer, Response, WatchEvent, SessionEstablished, SessionExpired>;
using Effects = std::vector<Effect>;

class Client {
public:
    /// Requires: at least one server.
    explicit Client(ClientConfig config);

    /// Requires: not started.
    void start(VirtualTime now, Effects& out);
    /// Handles an input. An input that does not fit the state, such as bytes without a connection, is ignored.
    void step(const Input& input, VirtualTime now, Effects& out);

    SessionId session() const { return m_session; }
    /// Whether the client takes its session for established. It may not know yet that the connection or the session has
    /// ended.
    bool established() const { return m_stage == Stage::Established; }
    /// Number of requests that are not answered yet.
    int pending() const { return static_cast<int>(m_queued.size() + m_sent.size()); }
    /// Whether the client has ended: after a request with Verb::Close, or after an expiry without renewal.
    bool closed() const { return m_stage == Stage::Closed; }

private:
    enum class Stage : std::uint8_t { Idle, Waiting, Dialing, Handshake, Established, Closed };
    struct Pending {
        std::uint64_t number = 0;
        Request request;
        std::int32_t xid = 0;
        std::int32_t opcode = 0;
        VirtualTime submittedAt;  ///< time of its Submit
    };

    void dial(Effects& out);
    void drop(Effects& out);
    void onConnected(Effects& out);
    void onDisconnected(Effects& out);
    void onBytes(const std::string& bytes, Effects& out);
    void onTimer(Effects& out);
    void onSubmit(const Request& request, Effects& out);
    void withdraw(Effects& out);
    void onHandshake(const std::string& payload, Effects& out);
    void onFrame(const std::string& payload, Effects& out);
    void onWatchEvent(const std::string& payload, Effects& out);
    void onReply(const std::string& payload, const codec::ReplyHeader& header, Effects& out);
    void expire(Effects& out);
    void restoreWatches(Effects& out);
    void resendAuth(Effects& out);
    bool consumeResentAuthReply(const codec::ReplyHeader& header);
    std::string stripChroot(const std::string& path) const;
    void flush(Effects& out);
    void send(std::string frame, Effects& out);
    void rememberWatch(const Request& request, tree::ErrorCode error);
    bool connected() const { return m_stage == Stage::Handshake || m_stage == Stage::Established; }
    VirtualTime connectionDue() const;
    VirtualTime withdrawalDue() const;
    void armTimer(Effects& out);

    ClientConfig m_config;
    VirtualTime m_now;
    Stage m_stage = Stage::Idle;
    std::size_t m_server = 0;  ///< index of the server in use or next to be dialled
    SessionId m_session;
    std::string m_password;
    bool m_local = false;      ///< the session belongs to a read-only server, and no other server knows it
    std::int32_t m_timeoutMs;  ///< session timeout: negotiated, or requested until then. Invariant: positive
    Zxid m_lastZxid;           ///< largest zxid in a reply of this session
    std::int32_t m_xid = 0;
    bool m_retrySameServer = false;  ///< rude: the next dial goes to the server of the last one
    std::uint64_t m_number = 0;
    bool m_closing = false;  ///< a Verb::Close was submitted. Invariant: no request follows it
    codec::FrameReader m_frames;
    std::vector<codec::AuthRequest> m_identities;  ///< they outlive connections and sessions
    std::size_t m_pendingAuthResends = 0;          ///< auth requests of resendAuth() that are not answered yet
    std::deque<Pending> m_queued;  ///< requests that are not sent yet, oldest first. Invariant: empty while Up
    std::deque<Pending> m_sent;
    WatchRegistry m_watches;
    VirtualTime m_attempted;  ///< time of the last dial or of the last loss of a connection
    VirtualTime m_lastSent;
    VirtualTime m_lastReceived;
    VirtualTime m_armed = VirtualTime::never();
};

}  // namespace qs::client
