#include "app/backend/local/server_supervisor.h"

#include <algorithm>
#include <utility>

#include "app/common/monotonic_clock.h"
#include "app/common/net/listen_address.h"
#include "app/common/strings/to_qstring.h"
#include "engine/analysis/leadership.h"
#include "engine/base/containers.h"
#include "engine/base/phrases.h"

namespace qs::backend {

namespace {

constexpr int GracePeriodMs = 3'000;  ///< time allowed for a graceful shutdown

}  // namespace

ServerSupervisor::ServerSupervisor(ServerSet servers, LocalTraceSource& traceSource, ResponseQueue& responses,
                                   QObject* parent)
    : QObject(parent),
      m_files(std::move(servers)),
      m_membership(serverSet().membership, Zxid{serverSet().newestList.version}),
      m_trace(traceSource),
      m_responses(responses) {
    connect(&m_usageTimer, &QTimer::timeout, this, &ServerSupervisor::measureUsage);
}

void ServerSupervisor::createServers(const QString& program) {
    m_program = program;
    const Membership& members = serverSet().membership;
    m_trace.collector().setKnownServers(members.allMembers());

    // Without this version, the trace would treat the outdated configuration of some server as a change.
    if (const std::uint64_t version = serverSet().newestList.version)
        m_trace.write({},
                      {trace::ConfigurationChanged{members.voters.bits(), members.observers.bits(), Zxid{version}}});

    for (const auto& [server, entry] : serverSet().servers) {
        createServer(server);
        if (members.allMembers().contains(server)) continue;
        m_membership.addNonMember(server);
        recordAdded(server, /*isObserver=*/false);
    }

    m_logTimer.start(std::chrono::seconds(5));
    m_usageTimer.start(std::chrono::seconds(1));
}

void ServerSupervisor::createServer(NodeId server) {
    const ServerEntry& entry = m_files.entryOf(server);
    QStringList arguments{entry.configPath};
    if (serverSet().isApache()) arguments.prepend(serverSet().apacheHome);
    auto* child = new ServerProcess(m_program, arguments, serverSet().directory, entry.logPath);
    m_servers[server].process.reset(child);

    connect(child, &ServerProcess::traceReceived, this,
            [this, server](std::string_view sections) { m_trace.feed(server, sections); });
    connect(child, &ServerProcess::traceEnded, this,
            [this, server] { m_trace.endTrace(server, makeText<Phrase::ServerTraceEnded>(server)); });
    connect(child, &ServerProcess::statusChanged, this, [this, server] { onStatus(server); });
    connect(child, &ServerProcess::paused, this, [this, server] {
        if (!m_trigger.events.empty()) m_servers.at(server).pausedFor.start();
        emit serverPaused(server);
    });
    connect(child, &ServerProcess::admissionRequested, this,
            [this, server](ConnectionId connection) { emit admissionRequested(server, connection); });
    connect(child, &ServerProcess::commandsAcknowledged, this,
            [this, server](std::uint64_t count) { m_responses.acknowledge(server, count); });

    const auto onExit = [this, server, log = entry.logPath.toStdString()](const Text& reason) {
        emit serverExited(makeText<Phrase::ServerExited>(server, reason, log));
    };
    // Use a queued connection, because the slot may destroy the ServerProcess that emits the signal.
    connect(child, &ServerProcess::exitedUnexpectedly, this, onExit, Qt::QueuedConnection);
    connect(&m_logTimer, &QTimer::timeout, child, &ServerProcess::rotateLog);
}

void ServerSupervisor::recordAdded(NodeId server, bool isObserver) {
    m_trace.collector().setKnownServers(m_membership.tracker().allServers());
    m_trace.write(server, {trace::ServerAdded{isObserver}});
}

Result<void> ServerSupervisor::add(NodeId server, bool isObserver) {
    QS_TRY(m_files.create(server, m_membership.tracker().committed()));

    createServer(server);
    m_membership.add(server, isObserver);
    recordAdded(server, isObserver);
    return {};
}

std::vector<NodeId> ServerSupervisor::advanceMembership() {
    if (!m_membership.isBusy()) return {};

    std::vector<NodeId> removed = m_membership.takeRemovedServers();
    for (const NodeId server : removed) {
        if (isAlive(server)) stop(server);
        m_servers.erase(server);
        m_trace.write(server, {trace::ServerRemoved{}});
        if (const auto error = m_files.remove(server).failure())
            emit messageLogged(makeText<Phrase::ServerFilesNotDeleted>(server, error->message()));
        announceEndpoints();
    }

    requestNextConfiguration();
    return removed;
}

void ServerSupervisor::requestNextConfiguration() {
    NodeSet running;
    for (const auto& [server, state] : m_servers)
        if (state.process->isAlive() && !state.process->isFrozen() && !state.pausedFor.isValid())
            running.insert(server);
    const auto next = m_membership.nextConfiguration(running);
    if (!next || !leader() || !running.contains(leader())) return;

    const auto list = m_files.serverListOf(*next);
    if (!list) return;

    std::string members = list->text();
    std::ranges::replace(members, '\n', ',');
    m_servers.at(leader()).process->sendCommand(
        control::Reconfigure{m_membership.tracker().committedVersion().value, members});
}

quint16 ServerSupervisor::clientPort(NodeId server) const {
    auto* found = findValue(serverSet().servers, server);
    return found ? found->ports.clientPort : quint16{0};
}

/// The trace records all exits at the time of SIGTERM. Otherwise, a server that is slow to exit would seem to have been
/// left without a quorum.
void ServerSupervisor::shutDown() {
    setTrigger({});
    m_logTimer.stop();
    m_usageTimer.stop();

    // An exit without a cause could be placed before this record, to explain a connection that has just closed.
    if (!m_servers.empty()) m_trace.setCause(m_trace.write({}, {trace::ClusterStopping{}}));
    m_requestedExit = Exit{trace::ExitKind::Shutdown, monotonicNow()};
    for (const auto& [server, state] : m_servers)
        state.process->terminate();
    const QDeadlineTimer deadline(GracePeriodMs);
    for (const auto& [server, state] : m_servers) {
        state.process->waitForExit(deadline);
        state.process->kill();
    }
    m_requestedExit.reset();
    m_trace.setCause(0);

    m_trace.publish(VirtualTime::never());
    m_servers.clear();
    measureUsage();  // Reports that no process is running.
}

NodeId ServerSupervisor::leader() const {
    analysis::NewestLeader newest;
    for (const auto& [server, state] : m_servers) {
        const control::Status& now = state.process->status();
        // Two Multi-Paxos leaders can have the same round, so the ballot decides.
        if (analysis::isServingLeader(now.role, now.serving))
            newest.add(server, Ballot::of(now.epoch.value, server).value);
    }
    return newest.node();
}

bool ServerSupervisor::hasFailedToStart() const {
    NodeSet voters;
    for (const auto& [server, state] : m_servers)
        if (state.process->isAlive() && membership().voters.contains(server)) voters.insert(server);
    return !m_hasHadLeader && !membership().isQuorum(voters);
}

std::string ServerSupervisor::statusText() const {
    std::string out;
    for (const auto& [server, state] : m_servers) {
        const control::Status& now = state.process->status();
        const trace::NodeProgress progress{now.role, now.epoch.value, now.leader, m_trace.lastZxid(server)};
        out += (out.empty() ? "" : "; ") +
               trace::formatNodeStatus(serverSet().protocol, server, progress, now.serving, state.process->isFrozen());
    }
    return out;
}

ServersReport ServerSupervisor::report() const {
    constexpr qint64 MaxNormalPauseMs = 1'000;  // A longer pause means that the trigger's owner has been suspended.
    ServersReport out{serverSet().protocol, net::advertisedHost(serverSet().listenAddress), {}};
    const auto edited = m_files.inspect();

    NodeSet healthy;
    for (const auto& [server, state] : m_servers) {
        ServerStatus& status = out.servers.emplaceBack(ServerStatus{server, clientPort(server)});
        status.isMember = m_membership.tracker().committed().allMembers().contains(server);
        if (const auto problem = edited ? edited->checkServers(NodeSet::of(server)).failure() : std::nullopt)
            status.problem = toQString(problem->message());
        status.hasCrashed = !state.process->isAlive() && m_trace.hasCrashed(server);
        if (!state.process->isAlive()) continue;

        status.pid = state.process->pid();
        status.role = state.process->status().role;
        status.isServing = state.process->status().serving;
        const bool isPausedTooLong = state.pausedFor.isValid() && state.pausedFor.hasExpired(MaxNormalPauseMs);
        status.isFrozen = state.process->isFrozen() || isPausedTooLong;
        status.needsRestart = m_files.readSettings(server) != state.startSettings;
        status.lastZxid = m_trace.lastZxid(server).value;
        status.connectionCount = m_trace.connectionCount(server);
        status.residentBytes = ProcessMonitor().sample(status.pid).value_or(ProcessUsage{}).residentBytes;
        status.uptimeMs = state.uptime.elapsed();
        if (status.isHealthy()) healthy.insert(server);
    }

    out.leader = leader();
    // A leader notices the loss of its followers only after syncLimit.
    out.hasQuorum = out.leader && healthy.contains(out.leader) && m_membership.tracker().committed().isQuorum(healthy);
    out.needsClusterRestart = edited && !areCompatible(serverSet(), *edited);
    return out;
}

Result<void> ServerSupervisor::start(NodeId server, std::vector<control::ControlCommand> faults) {
    const Result<void> launched = launch(server, std::move(faults));
    if (launched) return {};
    return Error{{}, makeText<Phrase::ServerFailedToStart>(server, launched.error().message())};
}

Result<void> ServerSupervisor::launch(NodeId server, std::vector<control::ControlCommand> commands) {
    Server& state = m_servers.at(server);
    const bool isRestart = state.uptime.isValid();
    if (isRestart || m_files.entryOf(server).problem) QS_TRY(m_files.recheck(server));

    // The server will connect to the ports of all its peers, so none of them may belong to another cluster.
    for (const auto& [id, entry] : serverSet().servers)
        for (const quint16 port : entry.usedPorts())
            if (!entry.problem && !m_servers.at(id).claims.claim(port, net::PortReservation::Claim::Running))
                return Error{{}, makeText<Phrase::ServerPortInUse>(entry.configPath.toStdString(), port, id)};
    if (serverSet().ownsData) QS_TRY(serverSet().provisioner.prepare(server));
    const auto sessionSecret = m_files.sessionSecret();
    QS_TRY(sessionSecret);

    if (state.dataFiles.onStarting({m_files.entryOf(server).dataDir, m_files.entryOf(server).dataLogDir})) {
        m_trace.collector().onFilesChanged(server);
        emit messageLogged(
            tr("the data files of server %1 were changed outside Quorumscope").arg(server.value).toStdString());
    }

    state.startSettings = m_files.readSettings(server);
    state.uptime.start();
    state.pausedFor.invalidate();
    state.isStoppedExternally = false;

    if (!m_trigger.events.empty()) commands.emplace_back(m_trigger);
    for (const auto& [type, setting] : m_settings)
        commands.push_back(setting);
    commands.emplace_back(control::RequireAdmission{});

    state.ports.release();
    if (serverSet().isApache()) state.apacheLog.emplace(m_files.entryOf(server).logPath);
    m_trace.onServerStarting(server);
    const Result<void> started = state.process->start(commands, *sessionSecret);
    if (!started.ok()) onExited(server);
    return started;
}

/// Kills the server. The trace records the crash at the time SIGKILL was sent, because other servers notice the crash
/// before ServerProcess reports the exit.
void ServerSupervisor::kill(NodeId server) {
    Server& state = m_servers.at(server);
    state.dataFiles.onStopping(state.process->pid());
    m_requestedExit = Exit{trace::ExitKind::Crash, monotonicNow()};
    state.process->kill();
    m_requestedExit.reset();
}

void ServerSupervisor::stop(NodeId server) {
    ServerProcess& child = *m_servers.at(server).process;
    m_servers.at(server).dataFiles.onStopping(child.pid());

    m_requestedExit = Exit{trace::ExitKind::Shutdown, monotonicNow()};
    child.sendCommand(control::SetTrigger{});  // A trigger must not pause the server during its shutdown.
    child.terminate();
    child.waitForExit(QDeadlineTimer(GracePeriodMs));
    child.kill();

    m_requestedExit.reset();
}

Result<void> ServerSupervisor::wipe(NodeId server) {
    QS_TRY(m_files.wipe(server));
    m_servers.at(server).dataFiles.acceptChanges();  // The caller records this change.
    return {};
}

void ServerSupervisor::freeze(NodeId server) {
    m_servers.at(server).process->freeze();
    recordFrozen(server, true, monotonicNow());
}

void ServerSupervisor::recordFrozen(NodeId server, bool isFrozen, VirtualTime at) {
    if (isFrozen) m_responses.stopWaitingFor(server);
    m_trace.collector().addEvent(at, server, {trace::FaultChanged{FaultKind::Frozen, isFrozen, server}},
                                 m_trace.cause());
}

void ServerSupervisor::thaw(NodeId server) {
    recordFrozen(server, false, monotonicNow());  // This must precede whatever the server does next.
    m_servers.at(server).isStoppedExternally = false;
    m_servers.at(server).process->thaw();
}

/// Leaves out the servers that freeze() has stopped, because that signal takes effect only after a while.
void ServerSupervisor::detectStopSignals() {
    const VirtualTime previousCheck = std::exchange(m_signalsCheckedAt, monotonicNow());
    for (auto& [server, state] : m_servers) {
        const bool isFrozenByCommand = state.process->isFrozen() && !state.isStoppedExternally;
        if (!state.process->isAlive() || isFrozenByCommand) continue;

        const bool isStopped = state.process->isStoppedBySignal();
        if (std::exchange(state.isStoppedExternally, isStopped) == isStopped) continue;

        // The signal arrived between the two checks. No record of the server may fall into the frozen period.
        state.process->setFrozen(isStopped);
        recordFrozen(server, isStopped, isStopped ? monotonicNow() : previousCheck);
    }
}

void ServerSupervisor::send(NodeId server, const control::ControlCommand& controlCommand) {
    if (!isAlive(server)) return;

    ServerProcess& child = *m_servers.at(server).process;
    const std::uint64_t sequence = child.sendCommand(controlCommand);
    if (!child.isFrozen()) m_responses.expectAck(server, sequence);
}

void ServerSupervisor::applySetting(const control::ControlCommand& setting) {
    m_settings[setting.index()] = setting;
    for (const auto& [server, state] : m_servers)
        send(server, setting);
}

void ServerSupervisor::sendBarrier() {
    for (const auto& [server, state] : m_servers)
        if (!state.process->isFrozen()) send(server, control::Barrier{});
}

void ServerSupervisor::setTrigger(const control::SetTrigger& trigger) {
    m_trigger = trigger;
    for (auto& [server, state] : m_servers) {
        if (trigger.events.empty()) state.pausedFor.invalidate();
        send(server, trigger);
    }
}

void ServerSupervisor::resume(NodeId server) {
    if (!isAlive(server)) return;
    m_servers.at(server).pausedFor.invalidate();
    m_servers.at(server).process->sendCommand(control::Resume{});
}

bool ServerSupervisor::admit(NodeId server, const control::AdmitClient& admission) {
    if (!isAlive(server)) return true;

    // The count stays the same if the control channel is full.
    const std::uint64_t before = process(server).sentCommandCount();
    return m_servers.at(server).process->sendCommand(admission) > before;
}

void ServerSupervisor::catchUp() {
    const VirtualTime now = monotonicNow();
    readReports();
    while (!m_servers.empty() && publishTrace(now)) {
    }
}

bool ServerSupervisor::publishTrace(VirtualTime upTo) {
    constexpr std::size_t BytesPerRead = 2UZ << 20U;
    detectStopSignals();

    bool hasUnread = false;
    bool hasStoppedEarly = false;
    for (const auto& [server, state] : m_servers) {
        readApacheLog(server);
        const bool isBacklogged = m_trace.isBacklogged(server);
        const bool hasMore = !isBacklogged && state.process->readTrace(BytesPerRead);
        m_trace.collector().setHasUnfedInput(server, state.process->isAlive() && (isBacklogged || hasMore));
        hasUnread = hasUnread || isBacklogged || hasMore;
        hasStoppedEarly = hasStoppedEarly || hasMore;
    }

    const VirtualTime before = std::exchange(m_publishedUpTo, m_trace.publish(upTo));
    const bool isMakingProgress = hasStoppedEarly || m_publishedUpTo > before;
    return hasUnread && isMakingProgress && m_publishedUpTo < upTo;
}

void ServerSupervisor::readApacheLog(NodeId server) {
    if (std::optional<ApacheLog>& log = m_servers.at(server).apacheLog)
        for (const trace::EmittedEvent& event : log->readEvents())
            m_trace.collector().addEvent(monotonicNow(), server, event);
}

void ServerSupervisor::readReports() {
    for (const auto& [server, state] : m_servers)
        state.process->readReports();
}

void ServerSupervisor::onStatus(NodeId server) {
    Server& state = m_servers.at(server);
    const bool alive = state.process->status().role != trace::Role::Down;
    if (state.process->status().serving) state.dataFiles.onServing();
    if (!alive) {
        onExited(server);
        m_responses.stopWaitingFor(server);
    }

    if (const NodeId current = leader(); std::exchange(m_leader, current) != current) {
        m_hasHadLeader = m_hasHadLeader || current;
        emit leaderChanged(current);
    }
    if (std::exchange(state.announcedAlive, alive) != alive) announceEndpoints();
}

/// Reserves the server's ports, so that another cluster cannot take them before the server restarts.
void ServerSupervisor::onExited(NodeId server) {
    readApacheLog(server);
    Exit ending = m_requestedExit.value_or(Exit{trace::ExitKind::Crash, monotonicNow()});
    if (process(server).hasShutDown()) ending.kind = trace::ExitKind::Shutdown;
    m_trace.onServerEnded(server, ending.at, ending.kind);

    m_servers.at(server).dataFiles.onExited();
    const ServerPorts& ports = m_files.entryOf(server).ports;
    m_servers.at(server).ports.blockPorts({ports.clientPort, ports.quorumPort, ports.electionPort});
}

void ServerSupervisor::announceEndpoints() {
    QList<ReplicaEndpoint> out;
    for (const auto& [server, state] : m_servers)
        out.append(state.process->isAlive() ? ReplicaEndpoint{server, clientPort(server), state.process->pid()}
                                            : ReplicaEndpoint{server});
    emit endpointsChanged(out);
}

void ServerSupervisor::measureUsage() {
    QList<ReplicaUsage> out;
    for (auto& [server, state] : m_servers) {
        if (!state.process->isAlive()) continue;
        if (const auto usage = state.monitor.sample(state.process->pid())) out.append({server, *usage});
    }
    emit usageMeasured(out);
}

}  // namespace qs::backend

#include "moc_server_supervisor.cpp"
