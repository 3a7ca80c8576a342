// Logs session expiries with what this server knows about the client. The leader decides on an expiry, but only the
// client's server knows the client's address and last contact. Each of them therefore logs a separate line.
// Source: ZooKeeper 3.8 ZooKeeperServer.expire(), which logs only the session and its timeout.
#pragma once

#include <map>
#include <string>
#include <unordered_map>

#include "engine/server/program/log_throttle.h"
#include "engine/server/replica/step_context.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::server {

class ExpiryLog {
public:
    /// Clients decide how many expiries there are, so the lines are throttled unless a supervisor rotates the log.
    explicit ExpiryLog(bool isLogRotated) : m_isLogRotated(isLogRotated) {}

    /// Must be called before the events that the input causes.
    void onInput(const replica::Input& input, VirtualTime now);
    /// `tree` is the replica's tree after the step that has emitted the event.
    void onEvent(const trace::EmittedEvent& emitted, const tree::Tree& tree);

private:
    struct Client {
        std::string address;
        std::uint16_t port = 0;
        VirtualTime lastContactAt;
        VirtualTime disconnectedAt = VirtualTime::never();
        SessionId session = {};
    };
    struct Session {
        ConnectionId connection;  ///< The session's latest connection to this server, or null if that has closed.
        Client departed = {};     ///< The client as of the close. Valid only if `connection` is null.
        std::int32_t timeoutMs = 0;
    };

    void onOpened(const trace::SessionOpened& opened, const tree::Tree& tree);
    void onDisconnected(ConnectionId connection);
    void onExpiring(SessionId id, const tree::Tree& tree);
    void onClosed(const tree::Txn& txn);
    /// Returns the client's address, its last contact and the session timeout.
    std::string describe(const Session& session) const;
    void log(const std::string& line);

    const bool m_isLogRotated;
    LogThrottle m_throttle;
    VirtualTime m_now;
    SessionId m_requestedExpiry;                          ///< The session that the current input expires, or null.
    std::unordered_map<std::uint32_t, Client> m_clients;  ///< The open connections, by ID.
    std::map<SessionId, Session> m_sessions;              ///< The sessions that have been connected to this server.
};

}  // namespace qs::server
