// A single-server test fixture without sockets or a disk.
#pragma once

#include <deque>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "engine/base/overload.h"
#include "engine/server/replica/replica.h"
#include "tests/support/durations.h"

namespace qs::replica {

/// The origin of the replica's clock in Unix ms: Wed Nov 25 00:00:00 UTC 2026. Starting at midnight makes the time of
/// day equal the uptime.
inline constexpr std::int64_t Midnight = 1795564800000;

/// Returns the configuration of server 1 in an ensemble of the given size.
inline ReplicaConfig memberOf(int voters, int observers = 0) {
    ReplicaConfig config;
    config.peer.self = NodeId{1};
    config.peer.membership = Membership::ofSize(voters, observers);
    config.peer.finalizeWait = {};
    config.clockOriginMs = Midnight;
    config.sliceBudget = SIZE_MAX;  // The tests of time slicing choose their own.
    return config;
}

inline ReplicaConfig standalone() {
    ReplicaConfig config = memberOf(1);
    config.isStandalone = true;
    return config;
}

/// Returns a request for an empty znode that is open to everyone.
inline tree::CreateRequest openZnode(const std::string& path, tree::CreateMode mode = tree::CreateMode::Persistent) {
    return {path, {}, *tree::openAcl(), static_cast<std::int32_t>(mode)};
}

inline codec::AddWatchRequest persistentWatch(const std::string& path) {
    return {.path = path, .mode = 0};
}

inline codec::AddWatchRequest recursiveWatch(const std::string& path) {
    return {.path = path, .mode = 1};
}

/// A server whose disk operations are durable immediately, unless the disk is held. It has no reachable peers.
class Server {
public:
    /// `start` is the start time, and `disk` is the recovered state.
    explicit Server(const ReplicaConfig& config = standalone(), VirtualTime start = {},
                    const zab::DurableState& disk = {})
        : m_replica(config, disk, start), m_now(start) {
        Effects out;
        m_replica.start(out);
        take(out);
    }

    /// Sets the time without firing a timer.
    void at(test::Time moment) { m_now = moment; }
    /// Lets time pass up to `moment`. Only the session expiry timer fires.
    void passTo(test::Time moment) {
        while (m_sessionTick <= moment) {
            m_now = std::exchange(m_sessionTick, VirtualTime::never());
            feed(zab::Input{zab::TimerFired{TimerKind::SessionTick}});
        }
        at(moment);
    }
    /// While `on` is set, disk operations stay pending. They become durable when the hold ends.
    void holdDisk(bool on) {
        m_diskHeld = on;
        if (!on) feed(zab::Input{zab::Persisted{m_lastPersist}});
    }
    void feed(const Input& input) {
        Effects out;
        m_replica.step(input, m_now, out);
        take(out);
    }
    /// Runs all deferred work and returns the number of time slices used.
    int drainDeferredWork() {
        int slices = 0;
        for (; m_replica.hasDeferredWork(); ++slices)
            feed(ClientSlice{});
        return slices;
    }
    ConnectionId open() {
        const ConnectionId id{++m_last};
        feed(ClientOpened{id, true, "10.0.0.7", static_cast<std::uint16_t>(4000 + m_last)});
        return id;
    }
    void send(ConnectionId id, const std::string& bytes) { feed(ClientReceived{id, bytes}); }
    /// Everything that the server has sent on this connection.
    std::string received(ConnectionId id) { return m_sent[id]; }
    /// Number of ClientSend effects so far.
    std::size_t sends() const { return m_sends; }
    bool closed(ConnectionId id) { return m_closed.contains(id); }

    /// Sends a four-letter word on a new connection. Returns the response, or "still open" if the server does not close
    /// the connection.
    std::string word(const std::string& text) {
        const ConnectionId id = open();
        send(id, text);
        return closed(id) ? received(id) : "still open";
    }
    /// Returns the total number of watches, with which the response to `wchs` ends.
    int watchCount() {
        const std::string summary = word("wchs");
        return std::stoi(summary.substr(summary.rfind(':') + 1));
    }
    /// Opens a connection and a session on it.
    ConnectionId client(std::int32_t timeoutMs = 10000) {
        const ConnectionId id = open();
        codec::ConnectRequest request;
        request.timeoutMs = timeoutMs;
        send(id, codec::encodeConnectRequest(request));
        return id;
    }
    void sendRequest(ConnectionId id, std::int32_t xid, const codec::Request& request) {
        send(id, codec::encodeRequest(xid, request));
    }

    /// The events of one type that the server has written to its trace.
    template <class E>
    std::vector<E> traced() const {
        std::vector<E> out;
        for (const trace::Event& event : m_traced)
            if (const auto* e = std::get_if<E>(&event)) out.push_back(*e);
        return out;
    }

    const Replica& replica() const { return m_replica; }
    /// Every transaction that the server has written to its log.
    const std::vector<tree::TxnPtr>& logged() const { return m_logged; }

    ProcessEnvironment environment;

private:
    void take(Effects& effects) {
        std::deque<Effect> queue(std::make_move_iterator(effects.begin()), std::make_move_iterator(effects.end()));
        while (!queue.empty()) {
            const Effect effect = std::move(queue.front());
            queue.pop_front();
            Effects more;
            std::visit(overload{
                           [&](const zab::Persist& e) {
                               if (const auto* append = std::get_if<zab::AppendTxn>(&e.op))
                                   m_logged.push_back(append->txn);
                               m_lastPersist = e.id;
                               if (!m_diskHeld) m_replica.step(zab::Input{zab::Persisted{e.id}}, m_now, more);
                           },
                           [&](const zab::SetTimer& e) {
                               if (e.timer == TimerKind::SessionTick) m_sessionTick = m_now + e.delay;
                               if (e.timer != TimerKind::FinalizeWait) return;
                               m_replica.step(zab::Input{zab::TimerFired{e.timer}}, m_now, more);
                           },
                           [&](const zab::Emit& e) { m_traced.push_back(e.event.event); },
                           [&](const ClientSend& e) {
                               m_sent[e.connection] += e.bytes;
                               ++m_sends;
                           },
                           [&](const ClientClose& e) { m_closed.insert(e.connection); },
                           [&](const EnvironmentRequest& e) {
                               m_sent[e.connection] += m_replica.formatAdminResponse(e.adminCommand, environment);
                           },
                           [](const auto&) {},
                       },
                       effect);
            for (Effect& each : more)
                queue.push_back(std::move(each));
        }
    }
    Replica m_replica;
    std::uint64_t m_lastPersist = 0;  ///< ID of the last disk operation
    bool m_diskHeld = false;
    VirtualTime m_now;
    VirtualTime m_sessionTick = VirtualTime::never();
    std::vector<trace::Event> m_traced;
    std::uint32_t m_last = 0;
    std::map<ConnectionId, std::string> m_sent;
    std::size_t m_sends = 0;
    std::set<ConnectionId> m_closed;
    std::vector<tree::TxnPtr> m_logged;
};

}  // namespace qs::replica
