// A multi-server test fixture without sockets or disks. Messages between servers arrive in order, and a test can hold
// them back.
#pragma once

#include <algorithm>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/overload.h"
#include "engine/zookeeper/codec/jute.h"
#include "tests/engine/server/replica/single_server.h"

namespace qs::replica {

/// Servers 1 to `voters`, of which the last is the leader, followed by the observers. Disk operations are durable
/// immediately. Only the timers that complete an election fire.
class Ensemble {
public:
    /// `budget` is the work per time slice (see ReplicaConfig). A client gets its next slice immediately, but deferred
    /// work waits for runDeferredWork().
    explicit Ensemble(int voters, std::size_t budget = SIZE_MAX, int observers = 0)
        : m_leader{static_cast<std::uint8_t>(voters)} {
        for (int n = 1; n <= voters + observers; ++n) {
            ReplicaConfig config = memberOf(voters, observers);
            config.peer.self = NodeId{static_cast<std::uint8_t>(n)};
            config.sliceBudget = budget;
            m_servers.emplace(config.peer.self, Replica(config, zab::DurableState{}, {}));
        }
        for (auto& [node, replica] : m_servers) {
            Effects out;
            replica.start(out);
            take(node, out);
        }
        run();
        QS_CHECK(at(leader()).peer().canPropose());
    }

    NodeId leader() const { return m_leader; }
    const Replica& at(NodeId node) const { return m_servers.at(node); }

    /// Holds all further messages from `from` to `to` until release().
    void hold(NodeId from, NodeId to) { m_held.insert({from, to}); }
    /// Delivers all held messages and any messages that they trigger.
    void release() {
        m_held.clear();
        run();
    }
    /// Delivers only the messages from `from` to `to`, and any messages that they trigger.
    void release(NodeId from, NodeId to) {
        m_held.erase({from, to});
        run();
    }
    /// Delivers the oldest held message from `from` to `to`, and any messages that it triggers.
    void releaseOne(NodeId from, NodeId to) {
        deliver({from, to});
        run();
    }
    /// Breaks a follower's quorum connection and drops the messages in flight on it. The follower then rejoins the same
    /// leader.
    void breakLink(NodeId follower) {
        const std::uint32_t link = m_links.at(follower);
        for (const auto& lane : {Lane{follower, leader()}, Lane{leader(), follower}})
            std::erase_if(m_lanes[lane], [](const zab::Received& m) { return m.connection != 0; });
        feed(leader(), zab::Input{zab::ConnectionDown{follower, link}});
        feed(follower, zab::Input{zab::ConnectionDown{leader(), link}});
        run();
    }

    /// Gives the server one time slice for deferred work. Returns false if it has no such work.
    bool runDeferredWork(NodeId node) {
        if (!at(node).hasDeferredWork()) return false;
        feed(node, ClientSlice{});
        run();
        return true;
    }

    /// Gives time slices to these servers until none has deferred work. An earlier server in the list has priority.
    void drainDeferredWork(const std::vector<NodeId>& nodes) {
        while (std::ranges::any_of(nodes, [this](NodeId node) { return runDeferredWork(node); })) {
        }
    }

    ConnectionId open(NodeId node) {
        const ConnectionId id{++m_last};
        m_at[id] = node;
        feed(node, ClientOpened{id, true, "10.0.0.7", static_cast<std::uint16_t>(4000 + m_last)});
        return id;
    }
    void send(ConnectionId id, const std::string& bytes) {
        feed(m_at.at(id), ClientReceived{id, bytes});
        run();
    }
    void sendRequest(ConnectionId id, std::int32_t xid, const codec::Request& request) {
        send(id, codec::encodeRequest(xid, request));
    }
    void create(ConnectionId id, std::int32_t xid, const std::string& path) {
        sendRequest(id, xid, tree::CreateRequest{path, tree::Data("x"), *tree::openAcl()});
    }
    /// Closes the connection from the client's side.
    void disconnect(ConnectionId id) {
        feed(m_at.at(id), ClientClosed{id});
        run();
    }
    /// Opens a connection and a session on it, or resumes `session`.
    ConnectionId client(NodeId node, SessionId session = {}) {
        const ConnectionId id = open(node);
        codec::ConnectRequest request;
        request.timeoutMs = 10000;
        request.session = session;
        if (session) request.password = codec::sessionPassword(session);
        send(id, codec::encodeConnectRequest(request));
        return id;
    }
    /// Returns the session in the connect response, or no session if there is no response yet or the session has
    /// expired.
    SessionId session(ConnectionId id) {
        codec::FrameReader frames;
        frames.feed(m_sent[id]);
        const auto first = frames.next();
        return first ? codec::decodeConnectResponse(*first).value().session : SessionId{};
    }
    /// Returns the responses on the connection as "XID ERROR", followed by the path for a successful create.
    std::vector<std::string> responses(ConnectionId id) {
        codec::FrameReader frames;
        frames.feed(m_sent[id]);
        frames.next();
        std::vector<std::string> out;
        while (const auto payload = frames.next()) {
            codec::JuteReader r(*payload);
            std::string text = std::to_string(r.readInt32());
            r.readInt64();
            text += ' ' + std::to_string(r.readInt32());
            if (r.remaining() > 0) text += ' ' + r.readString();
            out.push_back(text);
        }
        return out;
    }
    bool closed(ConnectionId id) const { return m_closed.contains(id); }

private:
    using Lane = std::pair<NodeId, NodeId>;

    void feed(NodeId node, const Input& input) {
        Effects out;
        m_servers.at(node).step(input, {}, out);
        const std::vector<ConnectionId> waiting = at(node).yieldedConnections();
        take(node, out);
        for (const ConnectionId id : waiting)
            feed(node, ClientSlice{id});
    }
    void deliver(Lane lane) {
        const zab::Received next = std::move(m_lanes.at(lane).front());
        m_lanes.at(lane).pop_front();
        feed(lane.second, zab::Input{next});
    }
    /// Delivers messages until only held ones remain. A timer fires only when there is nothing to deliver.
    void run() {
        for (bool moved = true; moved;) {
            moved = false;
            for (auto& [lane, messages] : m_lanes) {
                if (messages.empty() || m_held.contains(lane)) continue;
                deliver(lane);
                moved = true;
            }
            if (moved || m_timers.empty()) continue;
            const auto [node, timer] = *m_timers.begin();
            m_timers.erase(m_timers.begin());
            feed(node, zab::Input{zab::TimerFired{timer}});
            moved = true;
        }
    }
    void dial(NodeId from, NodeId to) {
        if (!m_servers.at(to).acceptsLearners()) return feed(from, zab::Input{zab::ConnectionDown{to, 0}});
        m_links[from] = ++m_lastLink;
        feed(to, zab::Input{zab::ConnectionUp{from, m_lastLink}});
        feed(from, zab::Input{zab::ConnectionUp{to, m_links.at(from)}});
    }
    void take(NodeId node, const Effects& effects) {
        for (const Effect& effect : effects) {
            std::visit(overload{
                           [&](const zab::Send& e) {
                               m_lanes[{node, e.to}].push_back(zab::Received{node, e.connection, e.message});
                           },
                           [&](const zab::Persist& e) { feed(node, zab::Input{zab::Persisted{e.id}}); },
                           [&](const zab::SetTimer& e) {
                               const bool observerAsks = e.timer == TimerKind::Notification && node > leader();
                               if (e.timer == TimerKind::FinalizeWait || e.timer == TimerKind::Redial || observerAsks)
                                   m_timers.insert({node, e.timer});
                           },
                           [&](const zab::CancelTimer& e) {
                               m_timers.erase({node, e.timer});
                           },
                           [&](const zab::Dial& e) { dial(node, e.peer); },
                           [&](const ClientSend& e) { m_sent[e.connection] += e.bytes; },
                           [&](const ClientClose& e) { m_closed.insert(e.connection); },
                           [](const auto&) {},
                       },
                       effect);
        }
    }

    NodeId m_leader;
    std::map<NodeId, Replica> m_servers;
    std::map<Lane, std::deque<zab::Received>> m_lanes;
    std::set<Lane> m_held;
    std::set<std::pair<NodeId, TimerKind>> m_timers;
    std::map<NodeId, std::uint32_t> m_links;  ///< number of each learner's last quorum connection
    std::uint32_t m_lastLink = 0;
    std::uint32_t m_last = 0;
    std::map<ConnectionId, NodeId> m_at;
    std::map<ConnectionId, std::string> m_sent;
    std::set<ConnectionId> m_closed;
};

}  // namespace qs::replica
