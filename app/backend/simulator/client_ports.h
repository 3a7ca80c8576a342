// The ports through which external clients reach a simulation. This class has no ports, for a build without sockets.
// GatewayBridge overrides it.
#pragma once

#include "app/backend/simulator/simulator_run.h"

namespace qs::backend {

/// Nullopt if the simulation should execute a command. Otherwise, the ports have handled the command, and this is their
/// confirmation or their reason for refusing it.
using Interception = std::optional<Result<Text>>;

class ClientPorts {
public:
    /// `run` must outlive this object.
    explicit ClientPorts(SimulatorRun& run) : m_run(run) {}
    virtual ~ClientPorts() = default;

    /// Handles a command that affects an external client's socket or name.
    virtual Interception intercept(const command::Command&, trace::CommandSource) { return std::nullopt; }
    /// Executes a command that may address an external process by its label.
    virtual Result<Text> execute(const command::Command& command, trace::CommandSource source) {
        return m_run.execute(command, source);
    }
    /// Executes the pending requests of external clients. Returns false if there were none.
    virtual bool executeRequests() { return false; }
    /// Passes renamed clients, node states, partitions and responses from the simulation to the sockets.
    virtual void propagate() {
        // A saved run can contain external clients, whose output must not accumulate.
        m_run.takeRenames();
        m_run.simulator().takeClientOutput();
    }

    // Gateway describes the following functions.
    virtual void tick(VirtualTime) {}
    virtual VirtualTime nextPingAt() const { return VirtualTime::never(); }
    virtual int pendingConnectionCount() const { return 0; }
    virtual void closeAll() {}

protected:
    SimulatorRun& m_run;
};

}  // namespace qs::backend
