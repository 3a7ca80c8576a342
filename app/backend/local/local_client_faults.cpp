#include "app/backend/local/local_client_faults.h"

#include "engine/base/containers.h"
#include "engine/trace/record/active_faults.h"

namespace qs::backend {

namespace {

control::SetClientFault clientFaultCommand(NodeId server, SessionId session, const ClientFault& fault) {
    return {.session = session, .isCut = fault.unreachableNodes.contains(server), .delay = fault.delay};
}

}  // namespace

ClientFault LocalClientFaults::faultOf(const std::string& client) const {
    return valueOr(m_faults, client);
}

std::vector<Fault> LocalClientFaults::all() const {
    std::vector<Fault> out;
    out.reserve(m_faults.size());
    for (const auto& [client, fault] : m_faults)
        out.push_back(Fault::ofClient(client, fault));
    return out;
}

std::vector<control::ControlCommand> LocalClientFaults::startupCommands(NodeId server) const {
    std::vector<control::ControlCommand> out;
    for (const auto& [client, fault] : m_faults)
        for (const SessionId session : fault.sessions)
            out.emplace_back(clientFaultCommand(server, session, fault));
    return out;
}

void LocalClientFaults::set(const std::string& client, const ClientFault& fault) {
    record(client, fault);

    SessionFault& active = m_faults[client];
    active = {fault, active.sessions};
    if (const SessionId session = m_sessionOf(client)) active.sessions.insert(session);
    for (const SessionId session : active.sessions)
        send(session, fault);

    if (!fault.isActive()) m_faults.erase(client);
}

bool LocalClientFaults::healAll() {
    const bool hadFaults = !m_faults.empty();
    for (const auto& [client, fault] : std::map(m_faults))
        set(client, {});
    return hadFaults;
}

void LocalClientFaults::rename(const std::string& before, const std::string& after) {
    const auto fault = m_faults.extract(before);
    if (!fault) return;

    // Record the fault under the new name before clearing it under the old name. The views recognize a rename by this
    // order, which the simulator also uses.
    record(after, fault.mapped());
    record(before, {});

    // These sessions belong to a former client that had the same name.
    for (const SessionId stale : m_faults[after].sessions)
        send(stale, {});
    m_faults[after] = fault.mapped();
}

void LocalClientFaults::dropResponse(SessionId session) {
    m_droppingResponse.insert(session);
    for (const NodeId server : m_servers.serverIds())
        m_servers.send(server, control::DropResponse{session});
}

void LocalClientFaults::update(const trace::Batch& batch) {
    for (const trace::Record& each : batch.records)
        if (const auto* gone = trace::as<trace::ClientDisconnected>(each)) m_droppingResponse.erase(gone->session);

    for (auto& [client, fault] : m_faults) {
        const SessionId session = m_sessionOf(client);
        if (!session) continue;
        const bool isNew = fault.sessions.insert(session).second;
        if (isNew) send(session, fault);
    }
}

void LocalClientFaults::send(SessionId session, const ClientFault& fault) {
    for (const NodeId server : m_servers.serverIds())
        m_servers.send(server, clientFaultCommand(server, session, fault));
}

void LocalClientFaults::record(const std::string& client, const ClientFault& fault) {
    m_trace.write({}, trace::toEvent(Fault::ofClient(client, fault)));
}

}  // namespace qs::backend
