#include "app/backend/simulator/gateway_bridge_linux.h"

#include "app/backend/simulator/scenario_file.h"
#include "engine/base/phrases.h"

namespace qs::backend {

namespace {

/// Returns the external connection that a command refers to, or a null ID.
ConnectionId connectionOf(const command::Command& command) {
    if (const auto* open = std::get_if<command::OpenClientConnection>(&command)) return open->connection;
    if (const auto* send = std::get_if<command::SendClientBytes>(&command)) return send->connection;
    if (const auto* close = std::get_if<command::CloseClientConnection>(&command)) return close->connection;
    return {};
}

Gateway::NodeState gatewayStateOf(const simulator::Simulator& simulator, NodeId node) {
    using enum Gateway::NodeState;
    const bool isSilent = simulator.isFrozen(node) || simulator.isPoweredOff(node);
    if (simulator.isAlive(node)) return isSilent ? Frozen : Running;
    return isSilent ? PoweredOff : Crashed;
}

}  // namespace

GatewayBridge::GatewayBridge(SimulatorRun& run, const SimulatorBackendOptions& options, Backend& backend)
    : ClientPorts(run),
      m_gateway(run.simulator().membership().allMembers().size(), QHostAddress(options.listenAddress)) {
    m_programs.setProgramUnderTest(options.program);
    QObject::connect(&m_gateway, &Gateway::endpointsChanged, &backend, &Backend::endpointsChanged);
    QObject::connect(&m_gateway, &Gateway::clientsChanged, &backend, &Backend::clientsChanged);
    QObject::connect(&m_gateway, &Gateway::messageLogged, &backend, &Backend::messageLogged);
    if (!options.scenario) return;

    m_gateway.reserveConnectionIds(lastExternalConnection(*options.scenario));
    // A saved run has at most one process for each of its connections, whose IDs are odd.
    m_programs.keepNumber(0, (lastExternalConnection(*options.scenario).value + 1) / 2);
}

Text GatewayBridge::listenAndUpdatePort(SimulatorBackendOptions& options) {
    const simulator::SimulatorConfig& config = configOf(options);
    const bool servesExternalClients = traitsOf(config.protocol).hasZnodes && !config.variant.isBasic();
    if (options.clientPort == 0 || !servesExternalClients) return {};

    if (options.prefersFreePorts && m_gateway.listenOnFreePorts()) return {};

    const int nodes = m_gateway.replicaCount();
    if (Text error = net::portRangeError(options.clientPort, nodes); !error.empty()) return error;

    const net::PortBlockResult block = m_gateway.listen(options.clientPort, options.busyPortPolicy);
    options.clientPort = block.firstPort;
    if (block.firstPort == 0) return net::portInUseText(block, nodes);

    // No lesson asks for a connection, so the notice would only distract the class.
    if (block.busyPort != 0 && !(options.scenario && isLesson(*options.scenario)))
        emit m_gateway.messageLogged(
            makeText<Phrase::UsingFallbackPorts>(block.busyPort, block.firstPort, block.firstPort + nodes - 1));
    return {};
}

Interception GatewayBridge::intercept(const command::Command& command, trace::CommandSource source) {
    // The user may reset an external connection, but only its client may open it or send bytes on it.
    if (source == trace::CommandSource::User) {
        if (const auto* close = std::get_if<command::CloseClientConnection>(&command)) {
            if (m_gateway.abortConnection(close->connection)) return makeText<Phrase::ConnectionReset>();
            return Error{{}, makeText<Phrase::NoSuchConnection>()};
        }
        if (connectionOf(command)) return Error{{}, makeText<Phrase::ConnIsReserved>()};
    }

    if (const auto* named = std::get_if<command::NameClient>(&command); named && m_programs.isReserved(named->name))
        return Error{{}, makeText<Phrase::ClientNameInUse>(named->name)};
    return std::nullopt;
}

bool GatewayBridge::executeRequests() {
    const auto commands = m_gateway.takeCommands();
    bool hasOpened = false;  // If the previous command opened a connection, the next command contains its first bytes.
    for (const ExternalCommand& each : commands) {
        if (hasOpened) nameClient(std::get<command::SendClientBytes>(each.command));
        const auto result = m_run.execute(each.command, trace::CommandSource::ExternalClient, each.keepAlive);
        if (!result.ok()) m_gateway.rejectConnection(connectionOf(each.command), result.error().text);
        hasOpened = result.ok() && std::holds_alternative<command::OpenClientConnection>(each.command);
    }
    return !commands.empty();
}

/// Names the client before the simulation receives the handshake, so that faults already injected for that name apply
/// immediately. A four-letter word needs no name, and a resumed session already has one.
void GatewayBridge::nameClient(const command::SendClientBytes& handshake) {
    const auto request = codec::decodeConnectRequest(handshake.bytes.substr(codec::LengthPrefixBytes));
    if (!request || m_run.simulator().hasSessionName(request->session)) return;

    const net::PeerProgram program = m_gateway.programOf(handshake.connection);
    const auto statusOf = std::bind_front(&GatewayBridge::statusOf, this);
    const std::string name = m_programs.chooseName(program, statusOf);
    (void)m_run.execute(m_programs.namingCommand(handshake.connection, name, program, statusOf),
                        trace::CommandSource::ExternalClient);
}

Result<Text> GatewayBridge::execute(const command::Command& command, trace::CommandSource source) {
    return m_programs.executeByLabel(command, std::bind_front(&GatewayBridge::statusOf, this),
                                     [&](const command::Command& each) { return m_run.execute(each, source); });
}

/// The gateway can advance the run through commandsAvailable(). That can change the members, and it moves the simulator
/// if the scenario ends, so no step may keep either of them across a call of the gateway.
void GatewayBridge::propagate() {
    propagateRenames();
    propagateNodeStates();
    m_gateway.applyIsolation([this](ConnectionId client) { return m_run.simulator().isClientPartitioned(client); });

    const auto outputs = m_run.simulator().takeClientOutput();
    if (!outputs.empty()) m_gateway.deliver(outputs, m_run.simulator().now());
}

void GatewayBridge::propagateRenames() {
    for (const command::NameClient& named : m_run.takeRenames()) {
        // Find the name that the process had before the rename. The lookup ignores faults, because they have already
        // been transferred to the new name.
        const auto statusOf = [this](const std::string& each) {
            return command::ClientNameStatus{.isExternal = m_run.simulator().clientNameStatus(each).isExternal,
                                             .fault = {}};
        };
        m_programs.rename(m_programs.reusableName(m_gateway.programOf(named.connection), statusOf), named.name);
    }
}

/// Gives each member a port, which is open while the node is alive.
void GatewayBridge::propagateNodeStates() {
    // Every use fetches the members again, for the reason given at propagate().
    const auto members = [this] { return m_run.simulator().membership().allMembers(); };
    while (m_gateway.replicaCount() < members().nodes().back().value)
        m_gateway.addReplica();

    for (int id = 1; id <= m_gateway.replicaCount(); ++id) {
        const NodeId node{static_cast<std::uint16_t>(id)};
        if (members().contains(node)) {
            m_gateway.setNodeState(node, gatewayStateOf(m_run.simulator(), node));
        } else {
            m_gateway.removeReplica(node);
        }
    }
}

}  // namespace qs::backend
