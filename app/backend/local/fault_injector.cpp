#include "app/backend/local/fault_injector.h"

#include "engine/base/phrases.h"
#include "engine/trace/command/keywords.h"

namespace qs::app {

namespace {

/// The others usually elect a new leader in this time. An ensemble of one or two servers needs the old one back.
constexpr VirtualTime LeaderDowntime = VirtualTime::ofMs(1000);

command::NodeSelection selectionOf(NodeSet servers) {
    command::NodeSelection out;
    for (const NodeId server : servers.nodes())
        out.set.push_back(command::NodeSelector::of(server));
    return out;
}

}  // namespace

FaultInjector::FaultInjector(ServerSupervisor& servers, LocalTraceSource& traceSource, const ExternalClientNames& names,
                             Executor execute)
    : m_servers(servers), m_trace(traceSource), m_names(names), m_execute(std::move(execute)) {
    m_timer.setSingleShot(true);
    m_timer.setTimerType(Qt::PreciseTimer);
    m_timer.callOnTimeout([this] { m_stage == Stage::Firing ? fire() : restartServers(); });
}

Result<Text> FaultInjector::start(const command::Inject& inject, trace::CommandSource source) {
    const bool isImmediate = inject.request.operation.empty();
    if (isBusy()) return Error{{}, makeText<Phrase::AlreadyInjecting>()};
    if (isImmediate && !m_names.nodeOf(inject.client))
        return Error{{}, makeText<Phrase::ClientNotConnected>(inject.client)};
    m_command = inject;
    m_client = inject.client;
    m_source = source;
    m_requestCount = 0;
    record(source);
    if (isImmediate) {
        m_sessionTimeout = m_names.sessionTimeoutOf(inject.client);
        fire();
        return makeText<Phrase::Injected>();
    }
    m_stage = Stage::Counting;
    m_servers.applySetting(control::HoldRequests{inject.request});
    return makeText<Phrase::WillInject>(inject.client);
}

bool FaultInjector::cancel() {
    if (m_stage == Stage::Down) m_timer.start(0);
    if (!armedCommand()) return isBusy();
    m_servers.applySetting(control::HoldRequests{});
    if (m_stage == Stage::Selected) m_servers.admit(m_selected.first, {m_selected.second});
    m_stage = Stage::Idle;
    return true;
}

LostMessage FaultInjector::onGateReached(NodeId server, ConnectionId connection) {
    if (m_stage == Stage::Selected && m_selected == std::pair(server, connection)) {
        m_stage = Stage::Firing;
        m_timer.start(0);
    }
    const ConnectionId traced = m_trace.collector().mergedConnection(server, connection);
    if (m_stage != Stage::Counting || !m_names.isConnected(traced) ||
        !command::targetsClient(m_command, m_names.nameOf(traced)) || ++m_requestCount < m_command.occurrence)
        return LostMessage::None;
    m_stage = Stage::Selected;
    m_selected = {server, connection};
    m_client = m_names.nameOf(traced);
    m_sessionTimeout = m_names.sessionTimeoutOf(m_client);
    m_servers.applySetting(control::HoldRequests{});
    return lostMessageOf(m_command.fault);
}

void FaultInjector::record(trace::CommandSource source) {
    m_trace.write({}, {trace::CommandIssued{source, {}}, nullptr, command::format(m_command)});
}

void FaultInjector::fire() {
    using enum RequestFault;
    m_stage = Stage::Idle;
    const RequestFault fault = m_command.fault;
    const bool canFire = m_servers.leader() || (fault != SessionExpired && fault != LeaderCrash);
    if (canFire) record(trace::CommandSource::ExternalClient);
    if (fault == Outage) return crash(m_servers.membership().allMembers(), outageDuration(m_sessionTimeout));
    // The end of the session closes the connection. Until then, the client must not reconnect.
    if (fault == SessionExpired && m_execute(command::ExpireSession{m_client, {}}, m_source).ok()) return;
    if (fault == LeaderCrash && canFire) crash(NodeSet::of(m_servers.leader()), LeaderDowntime);
    (void)m_execute(command::ResetClient{m_client}, m_source);  // The crash may have closed the connection.
}

void FaultInjector::crash(NodeSet servers, VirtualTime downtime) {
    m_crashed = {};
    for (const NodeId server : servers.nodes())
        if (m_servers.process(server).isAlive()) m_crashed.insert(server);
    (void)m_execute(command::Kill{selectionOf(m_crashed)}, m_source);
    m_stage = Stage::Down;
    m_timer.start(std::chrono::milliseconds(downtime.ms()));
}

void FaultInjector::restartServers() {
    m_stage = Stage::Idle;
    for (const NodeId server : m_crashed.nodes())
        (void)m_execute(command::Restart{command::selectNode(server)}, m_source);  // A user may have restarted it.
}

}  // namespace qs::app
