#include "app/backend/local/local_ensemble.h"

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QFileInfo>
#include <algorithm>
#include <chrono>
#include <utility>

#include "app/backend/local/own_lines.h"
#include "app/backend/net/port_block.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int FrameMs = 16;
constexpr int CapMs = 5'000;  ///< time between two checks of the logs' lengths
constexpr int MeasureMs = 1'000;
constexpr int AllEndMs = 3'000;    ///< time for all servers together to shut down by themselves
constexpr int AllCloseMs = 1'000;  ///< time for all clients together to end their sessions
constexpr std::chrono::seconds ObeyPatience{3};
/// Records of this age are assumed to have arrived, because servers report without delay.
constexpr VirtualTime Hearing = VirtualTime::ofMs(20);

/// The reports of a server are not read while this many of its records wait in the collector.
constexpr std::size_t MostWaitingRecords = 100'000;
constexpr VirtualTime RateEvery = VirtualTime::ofMs(500);

/// The present time of the clock that the servers use in their records, too.
VirtualTime monotonic() {
    const auto since = std::chrono::steady_clock::now().time_since_epoch();
    return VirtualTime{std::chrono::duration_cast<std::chrono::microseconds>(since).count()};
}

}  // namespace

QString replicaProgram() {
    return QCoreApplication::applicationDirPath() + u"/quorumscope-replica"_s;
}

QString folderOf(const LocalEnsembleOptions& options) {
    return std::visit([](const auto& servers) { return servers.folder; }, options.servers);
}

std::map<NodeId, QString> logsOf(const LocalEnsembleOptions& options) {
    std::map<NodeId, QString> out;
    for (const NodeId server : settingOf(options).membership.all().nodes()) {
        out[server] = std::visit(overload{
                                     [&](const OwnServers& own) { return ServerFiles::logIn(own.folder, server); },
                                     [&](const ServerSet& set) { return set.servers.at(server).log; },
                                 },
                                 options.servers);
    }
    return out;
}

trace::Setting settingOf(const LocalEnsembleOptions& options) {
    trace::Setting out = std::visit(overload{
                                        [](const OwnServers& own) {
                                            const auto lines = readOwnLines(own.ownLines);
                                            return trace::Setting{Membership::ofSize(own.voters, own.observers),
                                                                  lines ? lines->limits : TimeLimits{}};
                                        },
                                        [](const ServerSet& set) {
                                            return trace::Setting{set.membership, set.limits};
                                        },
                                    },
                                    options.servers);
    // The checks allow a process one tick more than its configuration does: it may be late on a busy machine.
    ++out.limits.initLimit;
    ++out.limits.syncLimit;
    return out;
}

LocalEnsemble::LocalEnsemble(const LocalEnsembleOptions& options)
    : m_options(options),
      m_membership(settingOf(options).membership),
      m_answers(ObeyPatience),
      m_collector(monotonic()),
      m_suite(settingOf(options)) {}

LocalEnsemble::~LocalEnsemble() = default;

void LocalEnsemble::start() {
    if (!m_servers.empty() || m_ended) return;
    m_rateSince = monotonic();
    if (!std::visit([this](const auto& servers) { return prepare(servers); }, m_options.servers)) {
        m_ended = true;
        return;
    }
    for (const NodeId server : m_membership.all().nodes()) {
        Server& s = m_servers[server];
        const ServerEntry& entry = m_entries.at(server);
        s.process = std::make_unique<ServerProcess>(m_options.program, entry.config, entry.log, trace::Level::Protocol);
        connect(s.process.get(), &ServerProcess::told, this,
                [this, server](const std::string& sections) { onTold(server, sections); });
        connect(s.process.get(), &ServerProcess::statusChanged, this, [this, server] { onStatus(server); });
        connect(s.process.get(), &ServerProcess::obeyed, this,
                [this, server](std::uint64_t orders) { m_answers.obeyed(server, orders); });
        // Queued: the slot may end the ensemble and destroy the ServerProcess that emits the signal.
        connect(
            s.process.get(), &ServerProcess::endedByItself, this,
            [this, server](const Text& why) { onEndedByItself(server, why); }, Qt::QueuedConnection);
    }
    for (const auto& [server, s] : m_servers) {
        if (const Text problem = startServer(server); !problem.empty()) {
            stop();
            emit failed(problem);
            return;
        }
    }
    m_publishing = std::make_unique<QTimer>();
    connect(m_publishing.get(), &QTimer::timeout, this, [this] {
        if (!consumerBehind()) publish(monotonic() - Hearing);
        m_answers.sayWhatIsDone();
        for (const auto& [server, s] : m_servers)
            s.process->setListening(m_collector.waiting(server) < MostWaitingRecords);
    });
    m_publishing->start(FrameMs);
    m_capping = std::make_unique<QTimer>();
    connect(m_capping.get(), &QTimer::timeout, this, [this] {
        for (const auto& [server, s] : m_servers)
            s.process->capLog();
    });
    m_capping->start(CapMs);
    m_measuring = std::make_unique<QTimer>();
    connect(m_measuring.get(), &QTimer::timeout, this, &LocalEnsemble::measureUsage);
    m_measuring->start(MeasureMs);
    startClients();
    emit paceChanged(1.0, {});
    announceEndpoints();
}

void LocalEnsemble::stop() {
    m_ended = true;
    m_publishing.reset();
    m_capping.reset();
    m_measuring.reset();
    if (m_clients) m_clients->closeAll(QDeadlineTimer(AllCloseMs));
    m_clients.reset();
    for (const auto& [server, s] : m_servers)
        s.process->askToEnd();
    const QDeadlineTimer enough(AllEndMs);
    for (const auto& [server, s] : m_servers) {
        s.process->waitForEnd(enough);
        s.process->kill();
    }
    publish(VirtualTime::never());
    m_servers.clear();
    measureUsage();  // reports that no process runs
    m_files.reset();
}

bool LocalEnsemble::prepare(const OwnServers& own) {
    const auto refuse = [this](const Error& error) {
        emit portsBusy(error.message());
        return false;
    };
    if (const auto lines = readOwnLines(own.ownLines); !lines) return refuse(lines.error());
    // The ports of servers that run in this folder are in use, too, and other ports would not help.
    if (const auto error = ServerFiles::inUse(own.folder)) return refuse(*error);
    auto ports = choosePorts(own);
    if (!ports) return false;
    auto files = ServerFiles::open(
        own.folder,
        {m_membership, TimeLimits{}, *std::move(ports), {}, false, own.ownLines, m_options.listen.toString()});
    if (!files) return refuse(files.error());
    m_files.emplace(std::move(files).value());
    m_entries = m_files->servers();
    return true;
}

bool LocalEnsemble::prepare(const ServerSet& set) {
    for (const auto& [server, entry] : set.servers) {
        for (const quint16 port : {entry.ports.client, entry.ports.quorum, entry.ports.election}) {
            if (port == 0 || findFreeBlock(port, 1) == port) continue;
            emit portsBusy(qs::say<Phrase::ServerPortInUse>(entry.config.toStdString(), port, server));
            return false;
        }
    }
    m_entries = set.servers;
    return true;
}

std::optional<std::vector<ServerPorts>> LocalEnsemble::choosePorts(const OwnServers& own) {
    const int count = m_membership.all().size();
    if (const PortBlock clients = probeBlock(own.clientPort, count); clients.busyPort != 0) {
        emit portsBusy(busyWords(clients, count));
        return std::nullopt;
    }
    const quint16 peers = findFreeBlock(own.clientPort + count, 2 * count);
    if (peers == 0) {
        emit portsBusy(qs::say<Phrase::NoPortsForServers>(2 * count, own.clientPort + count, LastPort));
        return std::nullopt;
    }
    std::vector<ServerPorts> out;
    for (int i = 0; i < count; ++i) {
        out.push_back({static_cast<quint16>(own.clientPort + i), static_cast<quint16>(peers + 2 * i),
                       static_cast<quint16>(peers + 2 * i + 1)});
    }
    return out;
}

Text LocalEnsemble::startServer(NodeId server) {
    Server& s = m_servers.at(server);
    s.unreadable = false;
    s.ports.release();
    m_collector.starting(monotonic(), server, m_cause);
    const QString problem = s.process->start(ordersFor(server));
    if (problem.isEmpty()) return Text();
    m_collector.ended(monotonic(), server, m_cause);
    holdPorts(server);
    return qs::say<Phrase::ServerDoesNotStart>(server, problem.toStdString());
}

/// The other servers notice the end of the process before it is announced here, so the trace has the time of the
/// signal.
void LocalEnsemble::killServer(NodeId server) {
    m_killedAt = monotonic();
    m_servers.at(server).process->kill();
    m_killedAt.reset();
}

/// Keeps the ports of a server that is down from other ensembles, so that the server can start again.
void LocalEnsemble::holdPorts(NodeId server) {
    const ServerPorts& ports = m_entries.at(server).ports;
    m_servers.at(server).ports.hold({ports.client, ports.quorum, ports.election});
}

void LocalEnsemble::onTold(NodeId server, const std::string& sections) {
    Server& s = m_servers.at(server);
    if (s.unreadable) return;
    const auto error = m_collector.feed(server, sections);
    if (!error) return;
    s.unreadable = true;
    emit logged(qs::say<Phrase::ServerUnreadable>(server, error->message()));
}

void LocalEnsemble::onStatus(NodeId server) {
    Server& s = m_servers.at(server);
    const bool alive = s.process->status().role != trace::Role::Down;
    if (!alive) {
        m_collector.ended(m_killedAt.value_or(monotonic()), server, m_cause);
        m_answers.awaitNothingOf(server);
        holdPorts(server);
    }
    if (const NodeId leads = leader(); leads != m_leader) {
        m_leader = leads;
        m_served = m_served || leads;
        emit leaderChanged(leads);
    }
    if (std::exchange(s.alive, alive) != alive) announceEndpoints();
}

/// Logs the end of a server. If the ensemble has never served and has no quorum left, ends it instead: its
/// configurations, disks or ports are probably at fault.
void LocalEnsemble::onEndedByItself(NodeId server, const Text& why) {
    if (m_ended) return;
    const Text line = qs::say<Phrase::ServerHasEnded>(server, why, m_entries.at(server).log.toStdString());
    NodeSet running;
    for (const auto& [id, s] : m_servers)
        if (s.process->alive() && m_membership.voters.contains(id)) running.insert(id);
    if (m_served || m_membership.isQuorum(running)) return emit logged(line);
    stop();
    emit failed(line);
}

void LocalEnsemble::announceEndpoints() {
    QList<Endpoint> out;
    for (const auto& [server, s] : m_servers)
        out.append({server, s.process->alive() ? m_entries.at(server).ports.client : quint16{0}});
    emit endpointsChanged(out);
}

/// The leader that serves, even if it is frozen; of several, the one with the highest epoch. No node: none serves.
NodeId LocalEnsemble::leader() const {
    NodeId out;
    Epoch newest;
    for (const auto& [server, s] : m_servers) {
        const control::Status& status = s.process->status();
        if (status.role != trace::Role::Leading || !status.serving || (out && status.epoch < newest)) continue;
        out = server;
        newest = status.epoch;
    }
    return out;
}

void LocalEnsemble::reportRun(const BilingualText&) {
    emit runReported(QString());
}

void LocalEnsemble::reportStatus() {
    m_answers.say([this] {
        std::string out;
        for (const auto& [server, s] : m_servers) {
            const control::Status& now = s.process->status();
            out += (out.empty() ? "" : "; ") +
                   trace::standingWords(server, now.role, now.epoch, s.lastZxid, now.serving, s.process->frozen());
        }
        emit statusReported(out.empty() ? u"the ensemble does not run"_s : QString::fromStdString(out));
    });
}

std::uint64_t LocalEnsemble::write(NodeId server, const trace::Emitted& what) {
    return m_collector.note(monotonic(), server, what, m_cause);
}

void LocalEnsemble::noteOfClient(const recipe::Crew::Note& what) {
    m_collector.note(monotonic(), what.event, {what.text, what.more}, m_cause);
}

void LocalEnsemble::noteLogs(const trace::Batch& batch) {
    for (const trace::Record& record : batch.records) {
        const auto server = m_servers.find(record.node);
        if (server == m_servers.end()) continue;
        if (const auto* logged = trace::as<trace::TxnLogged>(record)) server->second.lastZxid = logged->zxid;
        if (const auto* durable = trace::as<trace::Persisted>(record)) {
            const bool cuts = durable->what == trace::DurableKind::Truncation;
            server->second.lastZxid = cuts ? durable->zxid : std::max(server->second.lastZxid, durable->zxid);
        }
        if (trace::as<trace::DiskLost>(record)) server->second.lastZxid = {};
    }
}

void LocalEnsemble::measureRate(std::size_t records) {
    m_rateRecords += records;
    const VirtualTime since = monotonic() - m_rateSince;
    if (since < RateEvery) return;
    emit rateMeasured(static_cast<double>(m_rateRecords) * 1e6 / static_cast<double>(since.us), 1.0);
    m_rateSince = monotonic();
    m_rateRecords = 0;
}

void LocalEnsemble::measureUsage() {
    QList<ReplicaUsage> out;
    for (auto& [server, s] : m_servers) {
        if (!s.process->alive()) continue;
        if (const auto usage = s.meter.look(s.process->pid())) out.append({server, *usage});
    }
    emit usageMeasured(out);
}

/// Whether the trace knows the session as open. A client may learn of its session before the trace has told of it, so
/// the newest records are read first.
bool LocalEnsemble::isOpen(SessionId session) {
    if (!m_outside.isOpen(session)) publish(monotonic());
    return m_outside.isOpen(session);
}

void LocalEnsemble::publish(VirtualTime upTo) {
    trace::Batch batch = m_collector.take(upTo);
    measureRate(batch.records.size());
    noteLogs(batch);
    if (!m_ended) followClients(batch);
    const bool judgedBefore = !m_suite.isPartial();
    m_suite.observe(batch, m_collector.tables());
    if (judgedBefore && m_suite.isPartial()) emit logged(qs::say<Phrase::NotJudged>());
    sendUp(std::make_shared<const trace::Batch>(std::move(batch)));
}

}  // namespace qs::app

#include "moc_local_ensemble.cpp"
