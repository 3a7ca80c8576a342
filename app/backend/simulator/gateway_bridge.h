// Connects the gateway to a simulation. Requests of external clients become commands, and responses and node failures
// are passed back to the sockets. The bridge also names each external client after its program.
#pragma once

#include <optional>

#include "app/backend/net/program_names.h"
#include "app/backend/simulator/gateway.h"
#include "app/backend/simulator/simulator_run.h"

namespace qs::app {

class GatewayBridge {
public:
    /// `gateway` and `run` must outlive the bridge.
    GatewayBridge(Gateway& gateway, SimulatorRun& run, const ProgramUnderTest& program)
        : m_gateway(gateway), m_run(run) {
        m_programs.setProgramUnderTest(program);
    }

    /// Handles a command that affects an external client's socket or name. Returns the result, or nullopt if the
    /// simulation should execute the command.
    std::optional<Result<Text>> intercept(const command::Command& command, trace::CommandSource source);
    /// Executes the pending requests of external clients. Returns false if there were none.
    bool executeRequests();
    /// Passes renamed clients, node states, partitions and responses from the simulation to the gateway.
    void updateGateway();

private:
    PeerProgram programOf(ConnectionId connection) const;
    void nameClient(const command::SendClientBytes& handshake);

    Gateway& m_gateway;
    SimulatorRun& m_run;
    ProgramNames m_programs;
};

}  // namespace qs::app
