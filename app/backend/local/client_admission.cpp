#include "app/backend/local/client_admission.h"

#include <utility>

#include "app/common/net/peer_program.h"
#include "engine/trace/command/command.h"

namespace qs::backend {

void ClientAdmission::update(const trace::Batch& batch) {
    for (const ConnectionId resumed : m_names.update(batch, m_trace.collector().tables())) {
        const net::PeerProgram program = findProgram(resumed);
        const std::string name =
            m_names.isConnected(resumed) ? m_names.nameOf(resumed) : m_names.programs().chooseName(program, m_statusOf);
        m_names.programs().keep(name, program);
        assignName(resumed, name, program);
    }

    for (WaitingClient& client : std::exchange(m_waiting, {})) {
        // The name depends on the sessions that are open, so the trace must have reached the client's request.
        const bool hasTraceCaughtUp = batch.endTime >= client.since;
        if (hasTraceCaughtUp && advance(client) == Outcome::Done) continue;
        if (!client.deadline.hasExpired()) m_waiting.push_back(std::move(client));
    }
}

ClientAdmission::Outcome ClientAdmission::advance(WaitingClient& client) {
    const ConnectionId traced = m_trace.collector().mergedConnection(client.server, client.connection);

    // The injector counts requests, so it must see each one only once.
    if (client.stage == Stage::Arrived) {
        const std::optional<LostMessage> messageToLose = askInjector(client, traced);
        if (!messageToLose) return Outcome::Done;  // The injector has taken over the request.

        client.messageToLose = *messageToLose;
        client.stage = Stage::Screened;
    }
    if (!traced) return Outcome::KeepsWaiting;

    if (client.stage == Stage::Screened && m_names.isOpening(traced)) {
        if (!client.program) client.program = findProgram(traced);
        const std::string name = m_names.programs().chooseName(*client.program, m_statusOf);
        if (m_statusOf(name).fault.unreachableNodes.contains(client.server)) return Outcome::KeepsWaiting;

        const executor::Admission admission = m_target.injector().onSessionRequested(m_target, name, client.server);
        if (admission == executor::Admission::Wait) return Outcome::KeepsWaiting;
        if (admission == executor::Admission::Refuse) return release(client, LostMessage::Request);

        assignName(traced, name, *client.program);
        client.stage = Stage::Named;
    }

    return release(client, client.messageToLose);
}

ClientAdmission::Outcome ClientAdmission::release(const WaitingClient& client, LostMessage messageToLose) {
    return m_servers.admit(client.server, {client.connection, messageToLose}) ? Outcome::Done : Outcome::KeepsWaiting;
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
    return m_finder.find(m_names.addressOf(connection), from->second, m_servers.clientPort(from->first));
}

void ClientAdmission::assignName(ConnectionId connection, const std::string& name, const net::PeerProgram& program) {
    m_names.assignName(connection, name);
    const std::string text = command::format(m_names.programs().namingCommand(connection, name, program, m_statusOf));
    m_trace.write({}, {trace::CommandIssued{trace::CommandSource::ExternalClient, {}}, nullptr, text});
}

}  // namespace qs::backend
