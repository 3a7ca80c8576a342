#include "app/backend/local/client_admission.h"

#include <utility>

#include "app/common/net/peer_program.h"
#include "engine/trace/command/command.h"

namespace qs::backend {

void ClientAdmission::update(const trace::Batch& batch) {
    for (const ConnectionId resumed : m_names.update(batch, m_trace.collector().tables())) {
        if (m_names.isConnected(resumed)) continue;

        const net::PeerProgram program = findProgram(resumed);
        assignName(resumed, m_names.programs().chooseName(program, m_statusOf), program);
    }

    for (WaitingClient& client : std::exchange(m_waiting, {})) {
        const bool isAdmitted = batch.endTime >= client.since && tryToAdmit(client);
        if (!isAdmitted && !client.deadline.hasExpired()) m_waiting.push_back(std::move(client));
    }
}

/// The name depends on the sessions that are open, so the trace must have reached the client's request.
bool ClientAdmission::tryToAdmit(WaitingClient& client) {
    const ConnectionId connection = m_trace.collector().mergedConnection(client.server, client.connection);
    if (!client.lost) client.lost = askInjector(client, connection);
    if (!client.lost) return true;  // The injector admits this request.
    if (!connection) return false;

    if (m_names.isOpening(connection) && !client.isNamed) {
        if (!client.program) client.program = findProgram(connection);
        const std::string name = m_names.programs().chooseName(*client.program, m_statusOf);
        if (m_statusOf(name).fault.unreachableNodes.contains(client.server)) return false;

        const executor::Admission admission = m_target.injector().onSessionRequested(m_target, name, client.server);
        if (admission == executor::Admission::Wait) return false;
        if (admission == executor::Admission::Refuse)
            return m_servers.admit(client.server, {client.connection, LostMessage::Request});

        assignName(connection, name, *client.program);
        client.isNamed = true;
    }
    return m_servers.admit(client.server, {client.connection, *client.lost});
}

std::optional<LostMessage> ClientAdmission::askInjector(const WaitingClient& client, ConnectionId traced) {
    executor::GatedConnection gated{client.server, client.connection};
    if (m_names.isConnected(traced)) {
        gated.client = m_names.nameOf(traced);
        gated.sessionTimeout = m_names.sessionTimeoutOf(gated.client);
    }
    return m_target.injector().onGateReached(m_target, gated);
}

net::PeerProgram ClientAdmission::findProgram(ConnectionId connection) {
    const auto from = m_trace.collector().clientEndpoint(connection);
    if (!from) return {};
    return m_finder.find(from->second, m_servers.clientPort(from->first));
}

void ClientAdmission::assignName(ConnectionId connection, const std::string& name, const net::PeerProgram& program) {
    m_names.assignName(connection, name);
    const std::string text = command::format(net::namingCommand(connection, name, program));
    m_trace.write({}, {trace::CommandIssued{trace::CommandSource::ExternalClient, {}}, nullptr, text});
}

}  // namespace qs::backend
