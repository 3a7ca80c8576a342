#include "app/backend/local/server_supervisor.h"

#include <utility>

#include "engine/base/phrases.h"

namespace qs::app {

ServerSupervisor::ServerSupervisor(Membership membership, LocalTraceSource& traceSource, ResponseQueue& responses,
                                   QObject* parent)
    : QObject(parent), m_membership(std::move(membership)), m_trace(traceSource), m_responses(responses) {
    connect(&m_usageTimer, &QTimer::timeout, this, &ServerSupervisor::measureUsage);
}

void ServerSupervisor::createServers(const QString& program, ServerEntries entries, std::optional<ServerFiles> files) {
    m_entries = std::move(entries);
    m_files = std::move(files);
    for (const NodeId server : m_membership.allMembers().nodes()) {
        const ServerEntry& entry = m_entries.at(server);
        auto* child = new ServerProcess(program, entry.configPath, entry.logPath);
        m_servers[server].process.reset(child);
        connect(child, &ServerProcess::traceReceived, this,
                [this, server](const std::string& sections) { m_trace.feed(server, sections); });
        connect(child, &ServerProcess::statusChanged, this, [this, server] { onStatus(server); });
        connect(child, &ServerProcess::commandsAcknowledged, this,
                [this, server](std::uint64_t count) { m_responses.acknowledge(server, count); });
        const auto onExit = [this, server, log = entry.logPath.toStdString()](const Text& reason) {
            emit serverExited(makeText<Phrase::ServerExited>(server, reason, log));
        };
        // Use a queued connection, because the slot may destroy the ServerProcess that emits the signal.
        connect(child, &ServerProcess::exitedUnexpectedly, this, onExit, Qt::QueuedConnection);
        connect(&m_logTimer, &QTimer::timeout, child, &ServerProcess::rotateLog);
    }
    m_logTimer.start(std::chrono::seconds(5));
    m_usageTimer.start(std::chrono::seconds(1));
}

void ServerSupervisor::shutDown() {
    constexpr int GracePeriodMs = 3'000;
    m_logTimer.stop();
    m_usageTimer.stop();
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
    m_files.reset();
}

NodeId ServerSupervisor::leader() const {
    NodeId out;
    Epoch newest;
    for (const auto& [server, s] : m_servers) {
        const control::Status& now = s.process->status();
        if (now.role != trace::Role::Leading || !now.serving || (out && now.epoch < newest)) continue;
        out = server;
        newest = now.epoch;
    }
    return out;
}

bool ServerSupervisor::hasFailedToStart() const {
    NodeSet voters;
    for (const auto& [server, s] : m_servers)
        if (s.process->isAlive() && m_membership.voters.contains(server)) voters.insert(server);
    return !m_hasServed && !m_membership.isQuorum(voters);
}

std::string ServerSupervisor::statusText() const {
    std::string out;
    for (const auto& [server, s] : m_servers) {
        const control::Status& now = s.process->status();
        const auto format = [&, id = server, isFrozen = s.process->isFrozen()](auto term) {
            return trace::formatNodeStatus(id, now.role, term, m_trace.lastZxid(id), now.serving, isFrozen);
        };
        const bool hasBallots = now.phase >= trace::Phase::PreVote;
        out += (out.empty() ? "" : "; ") +
               (hasBallots ? format(Ballot::of(now.epoch.value, now.leader)) : format(now.epoch));
    }
    return out;
}

Text ServerSupervisor::start(NodeId server, std::vector<control::ControlCommand> faults) {
    if (m_tracesReads) faults.emplace_back(control::SetReadTracing{true});
    Server& s = m_servers.at(server);
    s.ports.release();
    m_trace.onServerStarting(server);
    const QString error = s.process->start(faults);
    if (error.isEmpty()) return {};
    onExited(server);
    return makeText<Phrase::ServerFailedToStart>(server, error.toStdString());
}

/// Kills the server. The trace records the crash at the time SIGKILL was sent, because other servers notice the crash
/// before ServerProcess reports the exit.
void ServerSupervisor::kill(NodeId server) {
    m_killedAt = monotonicNow();
    m_servers.at(server).process->kill();
    m_killedAt.reset();
}

void ServerSupervisor::freeze(NodeId server) {
    m_servers.at(server).process->freeze();
    m_responses.stopWaitingFor(server);
    m_trace.write(server, {trace::NodeFrozen{}});
}

void ServerSupervisor::thaw(NodeId server) {
    m_servers.at(server).process->thaw();
    m_trace.write(server, {trace::NodeThawed{}});
}

void ServerSupervisor::send(NodeId server, const control::ControlCommand& controlCommand) {
    ServerProcess& child = *m_servers.at(server).process;
    if (!child.isAlive()) return;
    const std::uint64_t sequence = child.sendCommand(controlCommand);
    if (!child.isFrozen()) m_responses.expectAck(server, sequence);
}

void ServerSupervisor::setReadTracing(bool on) {
    m_tracesReads = on;
    for (const auto& [server, s] : m_servers)
        send(server, control::SetReadTracing{on});
}

void ServerSupervisor::applyBackpressure() {
    for (const auto& [server, s] : m_servers)
        s.process->setReadEnabled(!m_trace.isBacklogged(server));
}

void ServerSupervisor::onStatus(NodeId server) {
    Server& s = m_servers.at(server);
    const bool alive = s.process->status().role != trace::Role::Down;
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
    m_trace.onServerEnded(server, m_killedAt.value_or(monotonicNow()));
    const ServerPorts& ports = m_entries.at(server).ports;
    m_servers.at(server).ports.reservePorts({ports.clientPort, ports.quorumPort, ports.electionPort});
}

void ServerSupervisor::announceEndpoints() {
    QList<ReplicaEndpoint> out;
    for (const auto& [server, s] : m_servers)
        out.append({server, s.process->isAlive() ? clientPort(server) : quint16{0}});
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
