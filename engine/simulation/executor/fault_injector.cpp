#include "engine/simulation/executor/fault_injector.h"

#include "engine/trace/command/keywords.h"

namespace qs::executor {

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

void FaultInjector::start(FaultTarget& target, const command::Inject& inject, trace::CommandSource source) {
    m_command = inject;
    m_source = source;
    m_requestCount = 0;
    m_hasFired = false;

    if (inject.request.operation.empty()) {
        m_victim = {};
        m_victim.client = inject.client;
        m_victim.sessionTimeout = target.client(inject.client).sessionTimeout;
        return fire(target);
    }

    m_stage = Stage::Counting;
    target.holdRequests(inject.request);
}

const command::Inject* FaultInjector::armedCommand() const {
    const bool isArmed = m_stage == Stage::Counting || m_stage == Stage::Selected;
    return isArmed ? &m_command : nullptr;
}

bool FaultInjector::cancel(FaultTarget& target) {
    if (m_stage == Stage::Down) target.setInjectorTimer({});
    if (!armedCommand()) return isBusy();

    target.holdRequests({});
    if (m_stage == Stage::Selected) target.disarmGate(m_victim.server, m_victim.connection);
    m_stage = Stage::Idle;
    return true;
}

LostMessage FaultInjector::onGateReached(FaultTarget& target, const GatedConnection& gated) {
    const bool isVictim = gated.server == m_victim.server && gated.connection == m_victim.connection;
    if (m_stage == Stage::Selected && isVictim) {
        m_stage = Stage::Firing;
        target.setInjectorTimer({});
    }

    if (m_stage != Stage::Counting || !command::targetsClient(m_command, gated.client)) return LostMessage::None;
    ++m_requestCount;
    if (m_requestCount < m_command.occurrence) return LostMessage::None;

    m_stage = Stage::Selected;
    m_victim = gated;
    target.holdRequests({});
    return lostMessageOf(m_command.fault);
}

void FaultInjector::onTimerFired(FaultTarget& target) {
    if (m_stage == Stage::Firing) return fire(target);
    if (m_stage == Stage::Down) restartServers(target);
}

void FaultInjector::fire(FaultTarget& target) {
    using enum RequestFault;
    const RequestFault fault = m_command.fault;
    const command::NodeRoles roles = target.nodeRoles();
    const bool needsLeader = fault == SessionExpired || fault == LeaderCrash;
    m_stage = Stage::Idle;
    m_hasFired = roles.leader || !needsLeader;

    target.setCause(0);
    if (m_hasFired) target.record(command::format(m_command), trace::CommandSource::ExternalClient);

    if (fault == Outage) return crash(target, roles.membership.allMembers(), outageDuration(m_victim.sessionTimeout));
    if (fault == SessionExpired) {
        // The end of the session closes the connection. Until then, the client must not reconnect.
        const bool isExpiring = target.execute(command::ExpireSession{m_victim.client, {}}, m_source).ok();
        if (isExpiring) return;
    }
    if (fault == LeaderCrash && roles.leader) crash(target, NodeSet::of(roles.leader), LeaderDowntime);
    (void)target.execute(command::ResetClient{m_victim.client}, m_source);  // A crash may have closed the connection.
}

void FaultInjector::crash(FaultTarget& target, NodeSet servers, VirtualTime downtime) {
    m_crashed = {};
    for (const NodeId server : servers.nodes())
        if (target.node(server).alive) m_crashed.insert(server);
    (void)target.execute(command::Kill{selectionOf(m_crashed)}, m_source);

    m_stage = Stage::Down;
    target.setInjectorTimer(downtime);
}

void FaultInjector::restartServers(FaultTarget& target) {
    m_stage = Stage::Idle;
    for (const NodeId server : m_crashed.nodes())
        (void)target.execute(command::Restart{command::selectNode(server)}, m_source);  // A user may have restarted it.
}

}  // namespace qs::executor
