#include "engine/simulation/executor/fault_injector.h"

#include <algorithm>
#include <utility>

#include "engine/base/format.h"
#include "engine/trace/command/keywords.h"

namespace qs::executor {

namespace {

constexpr VirtualTime PollInterval = VirtualTime::ofMs(25);
/// The others usually elect a new leader in this time. An ensemble of one or two servers needs the old one back.
constexpr VirtualTime LeaderDowntime = VirtualTime::ofMs(1000);
/// The time that the other instances get to take over.
constexpr VirtualTime TakeoverTime = VirtualTime::ofMs(2000);
/// The default of RestartSec in systemd.
constexpr VirtualTime RestartDelay = VirtualTime::ofMs(100);
/// A client gives up after two thirds of its session timeout, and may already have been silent for one third.
constexpr std::int64_t SessionTimeoutsPerDelay = 3;
/// A follower leaves a leader that is silent for syncLimit, which is two seconds in a temporary cluster.
constexpr VirtualTime FollowerLag = VirtualTime::ofMs(1000);
/// Each write of the lagging client takes FollowerLag, so an endless lag could make a busy program look hung.
constexpr VirtualTime LagDuration = VirtualTime::ofMs(10'000);
/// The Java client gives each of three servers a third of its session timeout to connect.
constexpr VirtualTime MaxAdmissionDelay = VirtualTime::ofMs(1000);
/// A client chooses its next server at random, unless it knows only one.
constexpr int MaxResets = 20;

}  // namespace

void FaultInjector::start(FaultTarget& target, const command::Inject& inject, trace::CommandSource source) {
    *this = {};
    m_command = inject;
    m_source = source;
    m_victim.client = inject.client;

    if (!inject.request.operation.empty()) {
        m_stage = Stage::Counting;
        return target.holdRequests(inject.request);
    }
    if (inject.fault == RequestFault::StaleRead) {
        m_stage = Stage::Placing;
        return placeClients(target);
    }

    m_victim.sessionTimeout = target.client(inject.client).sessionTimeout;
    fire(target);
}

const command::Inject* FaultInjector::armedCommand() const {
    const bool isDelayed = m_stage == Stage::Firing && m_command.delay != VirtualTime();
    const bool isArmed = m_stage == Stage::Counting || m_stage == Stage::Selected || m_stage == Stage::Placing;
    return isArmed || isDelayed ? &m_command : nullptr;
}

bool FaultInjector::cancel(FaultTarget& target) {
    if (m_stage == Stage::Counting) target.holdRequests({});
    if (m_stage == Stage::Selected) target.disarmGate(m_victim.server, m_victim.connection);
    if (m_stage == Stage::Idle) return false;
    if (m_stage == Stage::Firing && !armedCommand()) return true;

    for (RecoveryStep& step : m_recovery)
        step.delay = {};
    scheduleRecovery(target);
    return true;
}

std::optional<LostMessage> FaultInjector::onGateReached(FaultTarget& target, const GatedConnection& gated) {
    const bool isVictim = gated.server == m_victim.server && gated.connection == m_victim.connection;
    if (m_stage == Stage::Selected && isVictim) {
        m_stage = Stage::Firing;
        target.setInjectorTimer({});
    }

    if (m_stage != Stage::Counting || !command::targetsClient(m_command, gated.client)) return LostMessage::None;
    const bool isOutOfReach = target.client(gated.client).control == ProcessControl::None;
    if (needsSignals(m_command.fault) && isOutOfReach) return LostMessage::None;
    ++m_requestCount;
    if (m_requestCount < m_command.occurrence) return LostMessage::None;

    m_victim = gated;
    target.holdRequests({});
    const bool isDelayed = m_command.delay != VirtualTime();
    const LostMessage lost = lostMessageOf(m_command.fault);
    if (lost != LostMessage::None && !isDelayed) {
        m_stage = Stage::Selected;
        return lost;
    }

    m_stage = Stage::Firing;
    target.setInjectorTimer(m_command.delay);
    if (isDelayed) return LostMessage::None;

    m_holdsRequest = true;  // The fault must be in place before the server responds.
    return std::nullopt;
}

Admission FaultInjector::onSessionRequested(const FaultTarget& target, const std::string& client, NodeId server) {
    if (m_command.fault == RequestFault::StaleRead && isBusy() && m_victim.server) return steerSession(client, server);

    // The instance must not escape its isolation with a new process.
    const bool isCutOff = disablesInstance(m_command.fault) && !killsInstance(m_command.fault) && !m_recovery.empty();
    return isCutOff && target.areTogether(m_victim.client, client) ? Admission::Wait : Admission::Admit;
}

bool FaultInjector::admitsSessionNow(FaultTarget& target, const std::string& client, NodeId server) {
    // The new client may write before the next poll, so the lag has to start now if it can.
    if (m_stage == Stage::Placing) placeClients(target);
    return onSessionRequested(target, client, server) != Admission::Refuse;
}

void FaultInjector::onTimerFired(FaultTarget& target) {
    switch (m_stage) {
        case Stage::Firing:
            return fire(target);
        case Stage::Placing:
            return placeClients(target);
        case Stage::Expiring:
            return awaitExpiry(target);
        case Stage::Lasting:
            return recover(target);
        case Stage::Idle:
        case Stage::Counting:
        case Stage::Selected:
            break;
    }
}

// --- Faults

void FaultInjector::fire(FaultTarget& target) {
    using enum RequestFault;
    const RequestFault fault = m_command.fault;
    const command::NodeRoles roles = target.nodeRoles();
    const bool lacksLeader = !roles.leader && (fault == SessionExpired || fault == LeaderCrash);
    const bool hasClientLeft = m_command.delay != VirtualTime() && !target.client(m_victim.client).connected;
    m_stage = Stage::Idle;
    m_hasFired = !lacksLeader && !hasClientLeft;
    if (hasClientLeft) return;

    target.setCause(0);
    if (m_hasFired) target.record(command::format(m_command), trace::CommandSource::ExternalClient);

    if (disablesInstance(fault)) {
        disableInstance(target);
    } else if (fault == SlowResponse) {
        delayResponse(target);
    } else if (fault == Outage) {
        crashServers(target, roles.membership.allMembers(), outageDuration(m_victim.sessionTimeout));
    } else {
        breakConnection(target, roles);
    }
    if (std::exchange(m_holdsRequest, false)) target.disarmGate(m_victim.server, m_victim.connection);
}

void FaultInjector::breakConnection(FaultTarget& target, const command::NodeRoles& roles) {
    if (m_command.fault == RequestFault::SessionExpired) {
        // The end of the session closes the connection. Until then, the client must not reconnect.
        const bool isExpiring = target.execute(command::ExpireSession{m_victim.client, {}}, m_source).ok();
        if (isExpiring) return;
    }
    if (m_command.fault == RequestFault::LeaderCrash && roles.leader)
        crashServers(target, NodeSet::of(roles.leader), LeaderDowntime);
    execute(target, "reset client " + m_victim.client);
}

void FaultInjector::crashServers(FaultTarget& target, NodeSet servers, VirtualTime downtime) {
    command::Kill kill;
    RecoveryStep restart{downtime, {}};
    for (const NodeId server : servers.nodes()) {
        if (!target.node(server).alive) continue;
        kill.nodes.set.push_back(command::NodeSelector::of(server));
        restart.commands.push_back(fmt::format("restart {}", server));
    }
    (void)target.execute(kill, m_source);

    m_recovery = {restart};
    scheduleRecovery(target);
}

void FaultInjector::disableInstance(FaultTarget& target) {
    const std::string& victim = m_victim.client;
    if (m_command.fault == RequestFault::Restart) {
        execute(target, "kill client " + victim);
        m_recovery = {{durationOr(RestartDelay), {"restart client " + victim}}};
        return scheduleRecovery(target);
    }

    RecoveryStep heal{durationOr(TakeoverTime), {}};
    for (const std::string& name : target.clientNames()) {
        if (!target.areTogether(victim, name)) continue;

        const ClientInfo client = target.client(name);
        const bool isKilled = m_command.fault == RequestFault::Crash;
        if (isKilled || client.connected) m_expiringSessions.push_back(client.session);
        if (isKilled || !client.connected) continue;

        execute(target, "cut client " + name);
        heal.commands.push_back("heal client " + name);
    }

    if (m_command.fault == RequestFault::Crash) {
        execute(target, "kill client " + victim);
        m_recovery = {{heal.delay, {"restart client " + victim}}};
    } else if (m_command.fault == RequestFault::Pause) {
        execute(target, "freeze client " + victim);
        m_recovery = {{heal.delay, {"thaw client " + victim}}, {UnawareTime, heal.commands}};
    } else {
        m_recovery = {heal};
    }

    m_stage = Stage::Expiring;
    target.setInjectorTimer(PollInterval);
}

void FaultInjector::awaitExpiry(FaultTarget& target) {
    const ClientInfo victim = target.client(m_victim.client);
    const bool isRunning = victim.process.state == trace::ClientProcessState::Running;
    const bool hasUserEndedFault = isRunning && victim.fault.unreachableNodes.empty();
    if (hasUserEndedFault) {
        cancel(target);
        return;
    }

    if (target.nodeRoles().leader)
        std::erase_if(m_expiringSessions, [&target](SessionId each) { return !target.hasSession(each); });
    if (m_expiringSessions.empty()) return scheduleRecovery(target);
    target.setInjectorTimer(PollInterval);
}

/// The server already has the request, so only the response is late.
void FaultInjector::delayResponse(FaultTarget& target) {
    const VirtualTime delay = durationOr(VirtualTime::ofMs(m_victim.sessionTimeout.ms() / SessionTimeoutsPerDelay));
    execute(target, fmt::format("delay client {} {}", m_victim.client, formatDuration(delay)));
    m_recovery = {{delay, {fmt::format("delay client {} ok", m_victim.client)}}};
    scheduleRecovery(target);
}

// --- Stale reads

/// A new session shows every earlier write, so the other clients wait until the lagging one has its session.
Admission FaultInjector::steerSession(const std::string& client, NodeId server) {
    const bool isVictim = client == m_victim.client;
    if (isVictim != (server == m_victim.server)) {
        const bool isFirstAttempt = m_refusals.emplace(client, server).second;
        if (isFirstAttempt) return Admission::Refuse;
        m_pinnedClients.insert(client);  // It seems to know only this server.
    }

    const bool isLagging = !m_recovery.empty();
    if (isVictim || isLagging) return Admission::Admit;

    if (!m_othersWaitTime) m_othersWaitTime = VirtualTime();
    return Admission::Wait;
}

void FaultInjector::placeClients(FaultTarget& target) {
    target.setInjectorTimer(PollInterval);
    if (m_othersWaitTime) m_othersWaitTime = *m_othersWaitTime + PollInterval;

    const command::NodeRoles roles = target.nodeRoles();
    const std::vector<NodeId> followers = roles.followers.without(roles.stopped).nodes();
    const ClientInfo victim = target.client(m_victim.client);
    if (m_recovery.empty()) {
        if (!roles.leader || followers.empty()) return;
        m_victim.server = std::ranges::contains(followers, victim.server) ? victim.server : followers.front();
        if (m_othersWaitTime >= MaxAdmissionDelay) startLag(target, roles.leader);
    }

    if (!moveMisplacedClients(target) || !victim.connected || !victim.session) return;
    if (victim.server != m_victim.server) {
        cancel(target);  // The client cannot use the follower, so the fault never fires.
        return;
    }

    m_hasFired = true;
    target.setCause(0);
    target.record(command::format(m_command), trace::CommandSource::ExternalClient);
    if (m_recovery.empty()) startLag(target, roles.leader);
    scheduleRecovery(target);
}

bool FaultInjector::moveMisplacedClients(FaultTarget& target) {
    const int countBefore = m_resetCount;
    for (const std::string& name : target.clientNames()) {
        const bool isBystander = command::isProgramName(m_victim.client) && !command::isProgramName(name);
        if (isBystander || m_pinnedClients.contains(name) || m_resetCount >= MaxResets) continue;

        const NodeId server = target.client(name).server;
        const bool belongsOnFollower = name == m_victim.client;
        if (!server || belongsOnFollower == (server == m_victim.server)) continue;

        execute(target, "reset client " + name);
        ++m_resetCount;
    }
    return m_resetCount == countBefore;
}

void FaultInjector::startLag(FaultTarget& target, NodeId leader) {
    const std::string command = fmt::format("delay {}->{} ", leader, m_victim.server);
    execute(target, command + formatDuration(FollowerLag));
    m_recovery = {{durationOr(LagDuration), {command + "ok"}}};
}

// --- Recovery

void FaultInjector::scheduleRecovery(FaultTarget& target) {
    m_stage = m_recovery.empty() ? Stage::Idle : Stage::Lasting;
    if (isBusy()) target.setInjectorTimer(m_recovery.front().delay);
}

void FaultInjector::recover(FaultTarget& target) {
    const RecoveryStep step = m_recovery.front();
    m_recovery.erase(m_recovery.begin());
    scheduleRecovery(target);
    for (const std::string& command : step.commands)
        execute(target, command);
}

void FaultInjector::execute(FaultTarget& target, const std::string& command) const {
    (void)target.execute(*command::parse(command), m_source);
}

VirtualTime FaultInjector::durationOr(VirtualTime usual) const {
    return m_command.duration == VirtualTime() ? usual : m_command.duration;
}

}  // namespace qs::executor
