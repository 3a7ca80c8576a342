// Executes the `inject` command, in the simulator and on a local cluster. It counts the requests that the servers hold,
// and selects one. Once that connection has stopped at the right message (replica::RequestGate), it injects the fault
// with ordinary commands.
#pragma once

#include "engine/simulation/executor/fault_target.h"

namespace qs::executor {

/// A connection whose gate has held a request or has shut.
struct GatedConnection {
    NodeId server;
    ConnectionId connection;  ///< The server's own ID.
    std::string client = {};  ///< Empty if the connection has no named session.
    VirtualTime sessionTimeout = {};
};

/// A copyable value. Every call must pass the same cluster.
class FaultInjector {
public:
    /// Requires: !isBusy(). If the command selects no request, its client must be connected and have a session.
    void start(FaultTarget& target, const command::Inject& inject, trace::CommandSource source);
    /// Stops waiting for the request, and restarts the crashed servers soon. Returns false if there was nothing to do.
    bool cancel(FaultTarget& target);
    /// Call this whenever a server asks about a connection. Returns the message that the connection is to lose.
    LostMessage onGateReached(FaultTarget& target, const GatedConnection& gated);
    /// See FaultTarget::setInjectorTimer().
    void onTimerFired(FaultTarget& target);

    /// Returns the command that is waiting for its request or event, or null.
    const command::Inject* armedCommand() const;
    /// Whether the last command is still waiting, or its servers are still down.
    bool isBusy() const { return m_stage != Stage::Idle; }
    /// Whether the last command has injected its fault.
    bool hasFired() const { return m_hasFired; }

private:
    enum class Stage {
        Idle,
        Counting,  ///< The servers hold each matching request.
        Selected,  ///< The selected request is on its way to the message that will be lost.
        Firing,    ///< The gate has shut. The timer injects the fault.
        Down,      ///< The timer restarts the crashed servers.
    };

    void fire(FaultTarget& target);
    void crash(FaultTarget& target, NodeSet servers, VirtualTime downtime);
    void restartServers(FaultTarget& target);

    Stage m_stage = Stage::Idle;
    command::Inject m_command;
    trace::CommandSource m_source = trace::CommandSource::User;
    std::uint32_t m_requestCount = 0;
    GatedConnection m_victim;  ///< A fault that selects no request has only the client and its timeout.
    NodeSet m_crashed;
    bool m_hasFired = false;
};

}  // namespace qs::executor
