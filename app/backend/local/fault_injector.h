// Executes the `inject` command on a local cluster. It counts the requests that the servers hold, and selects one. Once
// that connection has stopped at the right message (replica::RequestGate), it injects the fault with ordinary commands.
#pragma once

#include <QTimer>

#include "app/backend/local/external_client_names.h"
#include "app/backend/local/server_supervisor.h"
#include "engine/trace/command/command.h"

namespace qs::app {

class FaultInjector {
public:
    using Executor = std::function<Result<Text>(const command::Command&, trace::CommandSource)>;
    /// The referenced objects must outlive this one.
    FaultInjector(ServerSupervisor& servers, LocalTraceSource& traceSource, const ExternalClientNames& names,
                  Executor execute);

    /// Fails if an earlier command is still waiting for its request, or its servers are still down.
    Result<Text> start(const command::Inject& inject, trace::CommandSource source);
    /// Stops waiting for the request, and restarts the crashed servers soon. Returns false if there was nothing to do.
    bool cancel();
    /// Returns the command that is waiting for its request or event, or null.
    const command::Inject* armedCommand() const {
        return m_stage == Stage::Counting || m_stage == Stage::Selected ? &m_command : nullptr;
    }
    bool isBusy() const { return m_stage != Stage::Idle; }
    /// Call this whenever a server asks about a connection. `connection` is the server's own ID. Returns the message
    /// that the connection is to lose.
    LostMessage onGateReached(NodeId server, ConnectionId connection);

private:
    enum class Stage { Idle, Counting, Selected, Firing, Down };

    void record(trace::CommandSource source);
    void fire();
    void crash(NodeSet servers, VirtualTime downtime);
    void restartServers();

    ServerSupervisor& m_servers;
    LocalTraceSource& m_trace;
    const ExternalClientNames& m_names;
    const Executor m_execute;
    Stage m_stage = Stage::Idle;
    command::Inject m_command;
    trace::CommandSource m_source = trace::CommandSource::User;
    std::uint32_t m_requestCount = 0;
    std::pair<NodeId, ConnectionId> m_selected;
    std::string m_client;  ///< The client that the fault hits.
    VirtualTime m_sessionTimeout;
    NodeSet m_crashed;
    QTimer m_timer;  ///< Commands cannot run while the trace is being published, or inside another command.
};

}  // namespace qs::app
