// Connects the gateway to a simulation. Requests of external clients become commands, and responses and node failures
// are passed back to the sockets. The bridge also names each external client after its program.
#pragma once

#include "app/backend/gateway/gateway.h"
#include "app/backend/simulator/simulator_backend.h"
#include "app/common/net/program_names.h"

namespace qs::backend {

class GatewayBridge : public ClientPorts {
public:
    /// Forwards the gateway's status signals to `backend`.
    GatewayBridge(SimulatorRun& run, const SimulatorBackendOptions& options, Backend& backend);

    /// Opens the ports that `options` asks for. If they are busy, sets `options.clientPort` to the first port that it
    /// opened instead, or to 0 if there is none, so that other branches use the same ports. Returns an error message,
    /// or an empty text on success.
    Text listenAndUpdatePort(SimulatorBackendOptions& options);
    Gateway& gateway() { return m_gateway; }

    Interception intercept(const command::Command& command, trace::CommandSource source) override;
    Result<Text> execute(const command::Command& command, trace::CommandSource source) override;
    bool executeRequests() override;
    void propagate() override;
    void tick(VirtualTime now) override { m_gateway.tick(now); }
    VirtualTime nextPingAt() const override { return m_gateway.nextPingAt(); }
    int pendingConnectionCount() const override { return m_gateway.pendingConnectionCount(); }
    void closeAll() override { m_gateway.closeAll(); }

private:
    command::ClientNameStatus statusOf(const std::string& name) const {
        return m_run.simulator().clientNameStatus(name);
    }
    void nameClient(const command::SendClientBytes& handshake);
    void propagateRenames();
    void propagateNodeStates();

    Gateway m_gateway;
    net::ProgramNames m_programs;
};

}  // namespace qs::backend
