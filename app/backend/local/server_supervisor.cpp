#include "app/backend/local/server_supervisor.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "app/common/monotonic_clock.h"
#include "app/common/plain_error.h"
#include "app/common/save_file.h"
#include "app/net/listen_address.h"
#include "engine/analysis/leadership.h"
#include "engine/base/io/trusted_path.h"
#include "engine/base/phrases.h"
#include "engine/zookeeper/config/properties.h"

namespace qs::app {

namespace {

constexpr int GracePeriodMs = 3'000;  ///< time allowed for a graceful shutdown

}  // namespace

ServerSupervisor::ServerSupervisor(ServerSet servers, LocalTraceSource& traceSource, ResponseQueue& responses,
                                   QObject* parent)
    : QObject(parent),
      m_set(std::move(servers)),
      m_membership(m_set.membership, Zxid{m_set.newestList.version}),
      m_trace(traceSource),
      m_responses(responses) {
    connect(&m_usageTimer, &QTimer::timeout, this, &ServerSupervisor::measureUsage);
    connect(&m_usageTimer, &QTimer::timeout, this, &ServerSupervisor::detectStopSignals);
}

void ServerSupervisor::createServers(const QString& program) {
    m_program = program;
    m_trace.collector().setKnownServers(m_set.membership.allMembers());
    // Without this version, the trace would treat the outdated configuration of some server as a change.
    if (const Membership& members = m_set.membership; m_set.newestList.version != 0)
        m_trace.write({}, {trace::ConfigurationChanged{members.voters.bits(), members.observers.bits(),
                                                       Zxid{m_set.newestList.version}}});
    for (const auto& [server, entry] : m_set.servers) {
        createServer(server);
        if (m_set.membership.allMembers().contains(server)) continue;
        m_membership.addNonMember(server);
        recordAdded(server, false);
    }
    m_logTimer.start(std::chrono::seconds(5));
    m_usageTimer.start(std::chrono::seconds(1));
}

void ServerSupervisor::createServer(NodeId server) {
    const ServerEntry& entry = m_set.servers.at(server);
    const QStringList arguments = (m_set.isApache() ? QStringList{m_set.apacheHome} : QStringList())
                                  << entry.configPath;
    auto* child = new ServerProcess(m_program, arguments, m_set.directory, entry.logPath);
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

Result<config::ServerList> ServerSupervisor::serverListOf(const Membership& members) {
    if (!m_set.checkServers(members.allMembers()).ok()) (void)rereadFiles();
    for (const NodeId server : members.allMembers().nodes())
        if (const ServerEntry& entry = m_set.servers.at(server); entry.problem && entry.line.id != server)
            return *entry.problem;
    return m_set.serverListOf(members);
}

Result<void> ServerSupervisor::add(NodeId server, bool isObserver) {
    const auto members = serverListOf(m_membership.tracker().committed());
    const auto entry = members ? m_set.provisioner.create(server, *members) : members.error();
    QS_TRY(entry);
    m_set.servers[server] = *entry;
    createServer(server);
    m_membership.add(server, isObserver);
    recordAdded(server, isObserver);
    return {};
}

std::vector<NodeId> ServerSupervisor::advanceMembership() {
    if (!m_membership.isBusy()) return {};
    std::vector<NodeId> removed = m_membership.takeRemovedServers();
    for (const NodeId server : removed) {
        if (process(server).isAlive()) stop(server);
        m_servers.erase(server);
        m_set.servers.erase(server);
        m_trace.write(server, {trace::ServerRemoved{}});
        if (const auto error = m_set.provisioner.remove(server).failure())
            emit messageLogged(makeText<Phrase::ServerFilesNotDeleted>(server, error->message()));
        announceEndpoints();
    }
    NodeSet running;
    for (const auto& [server, s] : m_servers)
        if (s.process->isAlive() && !s.process->isFrozen() && !s.pausedFor.isValid()) running.insert(server);
    const auto next = m_membership.nextConfiguration(running);
    if (!next || !leader() || !running.contains(leader())) return removed;
    const auto list = serverListOf(*next);
    if (!list) return removed;
    std::string members = list->text();
    std::ranges::replace(members, '\n', ',');
    m_servers.at(leader()).process->sendCommand(
        control::Reconfigure{m_membership.tracker().committedVersion().value, members});
    return removed;
}

quint16 ServerSupervisor::clientPort(NodeId server) const {
    const auto found = m_set.servers.find(server);
    return found == m_set.servers.end() ? quint16{0} : found->second.ports.clientPort;
}

void ServerSupervisor::shutDown() {
    setTrigger({});
    m_logTimer.stop();
    m_usageTimer.stop();
    m_exitKind = trace::ExitKind::Shutdown;
    for (const auto& [server, s] : m_servers)
        s.process->terminate();
    const QDeadlineTimer deadline(GracePeriodMs);
    for (const auto& [server, s] : m_servers) {
        s.process->waitForExit(deadline);
        s.process->kill();
    }
    m_trace.publish(VirtualTime::never());
    m_servers.clear();
    measureUsage();  // Reports that no process is running.
}

NodeId ServerSupervisor::leader() const {
    analysis::NewestLeader newest;
    for (const auto& [server, s] : m_servers) {
        const control::Status& now = s.process->status();
        // Two Multi-Paxos leaders can have the same round, so the ballot decides.
        if (analysis::isServingLeader(now.role, now.serving))
            newest.add(server, Ballot::of(now.epoch.value, server).value);
    }
    return newest.node();
}

bool ServerSupervisor::hasFailedToStart() const {
    NodeSet voters;
    for (const auto& [server, s] : m_servers)
        if (s.process->isAlive() && membership().voters.contains(server)) voters.insert(server);
    return !m_hasServed && !membership().isQuorum(voters);
}

std::string ServerSupervisor::statusText() const {
    std::string out;
    for (const auto& [server, s] : m_servers) {
        const control::Status& now = s.process->status();
        const trace::NodeProgress progress{now.role, now.epoch.value, now.leader, m_trace.lastZxid(server)};
        out += (out.empty() ? "" : "; ") +
               trace::formatNodeStatus(m_set.protocol, server, progress, now.serving, s.process->isFrozen());
    }
    return out;
}

ServersReport ServerSupervisor::report() const {
    constexpr qint64 MaxNormalPauseMs = 1'000;  // A longer pause means that the trigger's owner has been suspended.
    ServersReport out{m_set.protocol, advertisedHost(m_set.listenAddress), {}};
    const auto edited = inspectServerSet(m_set.directory, m_set.configPaths(), m_set.apacheHome);
    NodeSet healthy;
    for (const auto& [server, s] : m_servers) {
        ServerStatus& status = out.servers.emplaceBack(ServerStatus{server, clientPort(server)});
        status.isMember = m_membership.tracker().committed().allMembers().contains(server);
        if (const auto problem = edited ? edited->checkServers(NodeSet::of(server)).failure() : std::nullopt)
            status.problem = QString::fromStdString(problem->message());
        status.hasCrashed = !s.process->isAlive() && m_trace.hasCrashed(server);
        if (!s.process->isAlive()) continue;
        status.pid = s.process->pid();
        status.role = s.process->status().role;
        status.isServing = s.process->status().serving;
        status.isFrozen = s.process->isFrozen() || (s.pausedFor.isValid() && s.pausedFor.hasExpired(MaxNormalPauseMs));
        status.needsRestart = readConfig(server) != s.config;
        status.lastZxid = m_trace.lastZxid(server).value;
        status.connectionCount = m_trace.connectionCount(server);
        status.residentBytes = ProcessMonitor().sample(status.pid).value_or(ProcessUsage{}).residentBytes;
        status.uptimeMs = s.uptime.elapsed();
        if (status.isHealthy()) healthy.insert(server);
    }
    out.leader = leader();
    // A leader notices the loss of its followers only after syncLimit.
    out.hasQuorum = out.leader && healthy.contains(out.leader) && m_membership.tracker().committed().isQuorum(healthy);
    out.needsClusterRestart = edited && !areCompatible(m_set, *edited);
    return out;
}

std::map<std::string, std::string> ServerSupervisor::readConfig(NodeId server) const {
    const auto text = readConfigFile(m_set.servers.at(server).configPath);
    std::map<std::string, std::string> out;
    for (const config::Property& each : config::readProperties(config::withoutServerList(text ? *text : "", true)))
        if (each.key != "peerType") out[each.key] = each.value;
    return out;
}

Result<ServerSet> ServerSupervisor::rereadFiles() {
    auto edited = inspectServerSet(m_set.directory, m_set.configPaths(), m_set.apacheHome);
    if (!edited) return edited;
    if (!areCompatible(m_set, *edited))
        return plainError(tr("the ports, members or timeouts have changed, so the whole cluster must be restarted"));
    for (auto& [server, entry] : m_set.servers) {
        if (!entry.problem || !edited->servers.contains(server)) continue;
        const QString logPath = entry.logPath;
        entry = edited->servers.at(server);
        entry.logPath = logPath;
    }
    return edited;
}

Result<void> ServerSupervisor::start(NodeId server, std::vector<control::ControlCommand> faults) {
    const Result<void> launched = launch(server, std::move(faults));
    return launched.ok() ? launched
                         : Error{{}, makeText<Phrase::ServerFailedToStart>(server, launched.error().message())};
}

Result<void> ServerSupervisor::launch(NodeId server, std::vector<control::ControlCommand> faults) {
    Server& s = m_servers.at(server);
    if (s.uptime.isValid() || m_set.servers.at(server).problem) {
        const auto edited = rereadFiles();
        QS_TRY(edited ? edited->checkServers(NodeSet::of(server)) : edited.error());
    }
    // The server will connect to the ports of all its peers, so none of them may belong to another cluster.
    for (const auto& [id, entry] : m_set.servers)
        for (const quint16 port : entry.usedPorts())
            if (!entry.problem && !m_servers.at(id).claims.claim(port, PortReservation::Claim::Running))
                return Error{{}, makeText<Phrase::ServerPortInUse>(entry.configPath.toStdString(), port, id)};
    if (m_set.ownsData) QS_TRY(m_set.provisioner.prepare(server));
    if (s.dataFiles.onStarting({m_set.servers.at(server).dataDir, m_set.servers.at(server).dataLogDir})) {
        m_trace.collector().onFilesChanged(server);
        emit messageLogged(
            tr("the data files of server %1 were changed outside Quorumscope").arg(server.value).toStdString());
    }
    s.config = readConfig(server);
    s.uptime.start();
    s.pausedFor.invalidate();
    s.isStoppedExternally = false;
    if (!m_trigger.events.empty()) faults.emplace_back(m_trigger);
    for (const auto& [type, setting] : m_settings)
        faults.push_back(setting);
    faults.emplace_back(control::RequireAdmission{});
    s.ports.release();
    m_trace.onServerStarting(server);
    const Result<void> started = s.process->start(faults);
    if (!started.ok()) onExited(server);
    return started;
}

/// Kills the server. The trace records the crash at the time SIGKILL was sent, because other servers notice the crash
/// before ServerProcess reports the exit.
void ServerSupervisor::kill(NodeId server) {
    Server& s = m_servers.at(server);
    s.dataFiles.onStopping(s.process->pid());
    m_killedAt = monotonicNow();
    s.process->kill();
    m_killedAt.reset();
}

void ServerSupervisor::stop(NodeId server) {
    ServerProcess& child = *m_servers.at(server).process;
    m_servers.at(server).dataFiles.onStopping(child.pid());
    m_killedAt = monotonicNow();
    m_exitKind = trace::ExitKind::Shutdown;
    child.sendCommand(control::SetTrigger{});
    child.terminate();
    child.waitForExit(QDeadlineTimer(GracePeriodMs));
    child.kill();
    m_killedAt.reset();
    m_exitKind = trace::ExitKind::Crash;
}

Result<void> ServerSupervisor::wipe(NodeId server) {
    const std::filesystem::path data = nativePath(m_set.servers.at(server).dataDir);
    std::error_code error;
    // A symbolic link may have been added since the cluster started.
    QS_TRY(io::checkDirectoryTreeOwnership(data));
    std::filesystem::remove_all(data / "version-2", error);
    if (error) return Error{(data / "version-2").string(), error.message()};
    m_servers.at(server).dataFiles.acceptChanges();  // The caller records this change.
    return {};
}

void ServerSupervisor::freeze(NodeId server) {
    m_servers.at(server).process->freeze();
    recordFrozen(server, true);
}

void ServerSupervisor::recordFrozen(NodeId server, bool isFrozen) {
    if (isFrozen) m_responses.stopWaitingFor(server);
    m_trace.write(server, {trace::FaultChanged{FaultKind::Frozen, isFrozen, server}});
}

void ServerSupervisor::thaw(NodeId server) {
    m_servers.at(server).isStoppedExternally = false;
    m_servers.at(server).process->thaw();
    recordFrozen(server, false);
}

/// Leaves out the servers that freeze() has stopped, because that signal takes effect only after a while.
void ServerSupervisor::detectStopSignals() {
    for (auto& [server, s] : m_servers) {
        if (!s.process->isAlive() || (s.process->isFrozen() && !s.isStoppedExternally)) continue;
        const bool isStopped = ProcessCounters::read(s.process->pid()).value_or(ProcessCounters{}).isStopped;
        if (std::exchange(s.isStoppedExternally, isStopped) == isStopped) continue;
        s.process->setFrozen(isStopped);
        recordFrozen(server, isStopped);
    }
}

void ServerSupervisor::send(NodeId server, const control::ControlCommand& controlCommand) {
    if (!m_servers.contains(server) || !process(server).isAlive()) return;
    ServerProcess& child = *m_servers.at(server).process;
    const std::uint64_t sequence = child.sendCommand(controlCommand);
    if (!child.isFrozen()) m_responses.expectAck(server, sequence);
}

void ServerSupervisor::applySetting(const control::ControlCommand& setting) {
    m_settings[setting.index()] = setting;
    for (const auto& [server, s] : m_servers)
        send(server, setting);
}

void ServerSupervisor::sendBarrier() {
    for (const auto& [server, s] : m_servers)
        if (!s.process->isFrozen()) send(server, control::Barrier{});
}

void ServerSupervisor::setTrigger(const control::SetTrigger& trigger) {
    m_trigger = trigger;
    for (auto& [server, s] : m_servers) {
        if (trigger.events.empty()) s.pausedFor.invalidate();
        send(server, trigger);
    }
}

void ServerSupervisor::resume(NodeId server) {
    const auto found = m_servers.find(server);
    if (found == m_servers.end() || !found->second.process->isAlive()) return;
    found->second.pausedFor.invalidate();
    found->second.process->sendCommand(control::Resume{});
}

bool ServerSupervisor::admit(NodeId server, const control::AdmitClient& admission) {
    if (!m_servers.contains(server) || !process(server).isAlive()) return true;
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
    constexpr std::size_t BytesPerRead = std::size_t{2} << 20U;
    bool hasUnread = false;
    bool hasStoppedEarly = false;
    for (const auto& [server, s] : m_servers) {
        const bool isBacklogged = m_trace.isBacklogged(server);
        const bool hasMore = !isBacklogged && s.process->readTrace(BytesPerRead);
        m_trace.collector().setHasUnfedInput(server, s.process->isAlive() && (isBacklogged || hasMore));
        hasUnread = hasUnread || isBacklogged || hasMore;
        hasStoppedEarly = hasStoppedEarly || hasMore;
    }

    const VirtualTime before = std::exchange(m_publishedUpTo, m_trace.publish(upTo));
    const bool isMakingProgress = hasStoppedEarly || m_publishedUpTo > before;
    return hasUnread && isMakingProgress && m_publishedUpTo < upTo;
}

void ServerSupervisor::readReports() {
    for (const auto& [server, s] : m_servers)
        s.process->readReports();
}

void ServerSupervisor::onStatus(NodeId server) {
    Server& s = m_servers.at(server);
    const bool alive = s.process->status().role != trace::Role::Down;
    if (s.process->status().serving) s.dataFiles.onServing();
    if (!alive) {
        onExited(server);
        m_responses.stopWaitingFor(server);
    }
    if (const NodeId current = leader(); std::exchange(m_leader, current) != current) {
        m_hasServed = m_hasServed || current;
        emit leaderChanged(current);
    }
    if (std::exchange(s.announcedAlive, alive) != alive) announceEndpoints();
}

/// Reserves the server's ports, so that another cluster cannot take them before the server restarts.
void ServerSupervisor::onExited(NodeId server) {
    m_trace.onServerEnded(server, m_killedAt.value_or(monotonicNow()), m_exitKind);
    m_servers.at(server).dataFiles.onExited();
    const ServerPorts& ports = m_set.servers.at(server).ports;
    m_servers.at(server).ports.blockPorts({ports.clientPort, ports.quorumPort, ports.electionPort});
}

void ServerSupervisor::announceEndpoints() {
    QList<ReplicaEndpoint> out;
    for (const auto& [server, s] : m_servers)
        out.append(s.process->isAlive() ? ReplicaEndpoint{server, clientPort(server), s.process->pid()}
                                        : ReplicaEndpoint{server});
    emit endpointsChanged(out);
}

void ServerSupervisor::measureUsage() {
    QList<ReplicaUsage> out;
    for (auto& [server, s] : m_servers) {
        if (!s.process->isAlive()) continue;
        if (const auto usage = s.monitor.sample(s.process->pid())) out.append({server, *usage});
    }
    emit usageMeasured(out);
}

}  // namespace qs::app

#include "moc_server_supervisor.cpp"
