// The proxy of one Apache ZooKeeper server. It has the same interface to the supervisor as server::Server: it reports
// the server's status and trace, and executes control commands.
#pragma once

#include "engine/server/apache/client_relay.h"
#include "engine/server/apache/peer_proxy.h"
#include "engine/server/program/control_link.h"
#include "engine/server/program/trace_sender.h"

namespace qs::apache {

class Proxy {
public:
    /// `found` is what the server had on disk before it started.
    Proxy(asio::io_context& loop, server::ControlLink& supervisor, control::TraceQueue& traceQueue,
          const config::ZooConfig& config, NodeId self, const storage::RecoveryResult& found,
          bool hasIndependentWatches);

    /// Opens the ports. The event loop throws std::runtime_error if a port is unavailable.
    void start() { poll(); }
    void execute(const control::ControlCommand& command);
    /// Passes the records so far to the supervisor.
    void flushTrace() { m_traceSender.flush(); }

private:
    void poll();
    void acceptClient(const server::StreamPtr& client);
    template <class Action>
    void forEachConnectionOf(SessionId session, Action action);
    void flushSoon();
    void flush();
    server::TraceSender::Callbacks traceCallbacks(const config::ZooConfig& config);

    server::ControlLink& m_supervisor;
    server::TraceRecorder m_recorder;
    server::TraceSender m_traceSender;
    InferredReplica m_replica;
    OutputGate m_gate;
    const ProxyContext m_context;
    PeerProxy m_peers;
    ProxyPort m_clientPort;
    ClientSettings m_clientSettings;
    std::vector<std::shared_ptr<ClientRelay>> m_clients;
    std::uint32_t m_lastClient = 0;
    asio::steady_timer m_pollTimer;
    control::Status m_status;
    bool m_isFlushPending = false;
    bool m_isPaused = false;  ///< A trigger has matched, and the supervisor has not resumed the proxy yet.
};

}  // namespace qs::apache
