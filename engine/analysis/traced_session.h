// What a trace shows of a client: its process, its sessions, their connections, and the watches on those.
#pragma once

#include <list>
#include <map>

#include "engine/base/text.h"
#include "engine/trace/record/record.h"

namespace qs::analysis {

/// The identity of a client. Servers know only its address. The rest comes from the `name` commands in the trace.
struct ClientProcess {
    /// The session's name in commands, or empty if it has none. A restarted program gets the same name again.
    std::string name;
    std::string program = {};    ///< What the process runs, such as "worker.py". Empty if that is unknown.
    std::int64_t processId = 0;  ///< 0 for a built-in client, and if the process is unknown.
    std::string address = {};    ///< The IP address of an external client of real servers, or empty.
    std::string label = {};      ///< Tells the process from all others of the run. See process_label.h.

    /// Returns a text that is the same for all sessions of a process, or else of an address. It is empty if the client
    /// is unknown.
    std::string key() const;
    /// Returns the label, or else the name. It tells apart the clients of one address.
    const std::string& handle() const { return label.empty() ? name : label; }
    /// Whether a user who types `word` can mean this client.
    bool isCalled(std::string_view word) const;
    /// Returns the identity of the whole process, which has no name of a session if its program is known.
    ClientProcess process() const;
    bool operator==(const ClientProcess&) const = default;
};

/// The lifetime of a watch.
struct WatchSpan {
    tree::WatchKind kind{};
    trace::TextRef path;
    std::uint64_t setSeq = 0;   ///< Sequence number of the WatchSet record.
    trace::TxnRef lastApplied;  ///< The server's last applied transaction when the watch was set.
    VirtualTime startTime;
    VirtualTime endTime = VirtualTime::never();

    bool isSetAt(VirtualTime t) const { return startTime <= t && t < endTime; }
};

/// The lifetime of a client's connection to a server.
struct ConnectionSpan {
    struct ActiveWatch {
        tree::WatchKind kind{};
        std::size_t index = 0;  ///< Its position in `watches`, if those are kept.
    };

    ConnectionId id;
    NodeId node;
    bool isExternal = false;
    SessionId session = {};     ///< Null until the handshake completes.
    ClientProcess client = {};  ///< What was known before the handshake.
    VirtualTime openedAt;
    VirtualTime servedAt = VirtualTime::never();  ///< The end of the handshake.
    VirtualTime closedAt = VirtualTime::never();
    Text closeReason = {};      ///< Empty while the connection is open, and if the server has died.
    VirtualTime silence = {};   ///< For how long the server had received nothing when the connection closed.
    int abortedWriteCount = 0;  ///< The writes that were pending when the connection closed.
    /// By path. The key is no TextRef, because a long trace may use several of them for one path.
    std::multimap<std::string, ActiveWatch> activeWatches = {};
    std::vector<WatchSpan> watches = {};  ///< All that were ever set. Empty with Retention::Present.

    bool isOpen() const { return closedAt.isNever(); }
    bool isOpenAt(VirtualTime t) const { return openedAt <= t && t < closedAt; }
};

enum class SessionEnd : std::uint8_t { None, Closed, Expired };

struct TracedSession {
    SessionId id;
    ClientProcess client = {};
    bool isBuiltIn = false;
    /// The client's name, such as "ann". It is "ann #1" once a newer session has taken the name of this one while it
    /// was open, and "client 1" for an external session that has sent a request without having a name.
    std::string uniqueName = {};
    VirtualTime timeout = {};           ///< 0 if it is unknown.
    VirtualTime requestedTimeout = {};  ///< What the client has asked for, or 0 if that is unknown.
    /// When the session was created, or never() if that precedes the records that have been applied.
    VirtualTime openedAt = VirtualTime::never();
    /// In the order of their handshakes. Retention::Present keeps only the latest ones.
    std::list<ConnectionSpan> connections = {};
    std::uint64_t requestCount = 0;  ///< The number of recorded requests.
    bool isClosing = false;          ///< Its last request was closeSession.

    SessionEnd end = SessionEnd::None;
    VirtualTime endedAt = VirtualTime::never();
    Zxid closeZxid = {};               ///< The closeSession transaction.
    std::uint64_t expiryCauseSeq = 0;  ///< The record that made the leader expire it, or 0.
    /// The znodes that were deleted with it. Set only while it is justEnded().
    std::vector<std::string> ephemerals = {};
    /// When a server told the client that the session had expired. It can do so only when the client reconnects.
    VirtualTime notifiedAt = VirtualTime::never();
    /// When a new session took the name of this expired one, and whether another process had opened it.
    VirtualTime replacedAt = VirtualTime::never();
    bool isReplacedByRestart = false;

    /// Returns when the client was notified of the expiry or opened a new session, or never().
    VirtualTime awareAt() const {
        return std::min(notifiedAt, isReplacedByRestart ? VirtualTime::never() : replacedAt);
    }
    /// Returns the newest connection that is open at `t`. If none is open, returns the newest closed one, or null.
    /// Open connections take priority, because an abandoned attempt can create a newer one that closes at once.
    const ConnectionSpan* connectionAt(VirtualTime t) const;
    /// Returns the last time up to `t` at which one of the connections closed, or 0 if none has.
    VirtualTime lastDisconnectTime(VirtualTime t) const;
};

}  // namespace qs::analysis
