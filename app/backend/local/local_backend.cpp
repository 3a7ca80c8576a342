#include "app/backend/local/local_backend.h"

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <chrono>
#include <functional>
#include <utility>

#include "app/backend/local/extra_config.h"
#include "app/backend/net/listen_address.h"
#include "app/backend/net/port_block.h"
#include "engine/base/phrases.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int FrameMs = 16;
constexpr int CloseSessionsTimeoutMs = 1'000;  ///< total time allowed for closing all sessions
constexpr std::chrono::seconds ControlAckTimeout{3};
/// Maximum delay before a server's trace record reaches this process. All older records are assumed to have arrived.
constexpr VirtualTime MaxReportDelay = VirtualTime::ofMs(20);
/// The session timeout of built-in clients, in ticks. The simulator uses the same value.
constexpr int SessionTicks = 8;

}  // namespace

QString replicaProgramPath() {
    return QCoreApplication::applicationDirPath() + u"/quorumscope-replica"_s;
}

QString directoryOf(const LocalBackendOptions& options) {
    return std::visit([](const auto& servers) { return servers.directory; }, options.servers);
}

std::map<NodeId, QString> logFilesOf(const LocalBackendOptions& options) {
    const auto* set = std::get_if<ServerSet>(&options.servers);
    std::map<NodeId, QString> out;
    for (const NodeId server : settingsOf(options).membership.allMembers().nodes())
        out[server] = set ? set->servers.at(server).logPath : ServerFiles::logPath(directoryOf(options), server);
    return out;
}

trace::EnsembleSettings settingsOf(const LocalBackendOptions& options) {
    trace::EnsembleSettings out{};
    if (const auto* managed = std::get_if<ManagedClusterOptions>(&options.servers)) {
        const auto lines = parseExtraConfig(managed->extraConfig);
        out = {Membership::ofSize(managed->voters, managed->observers), lines ? lines->limits : TimeLimits{}};
        out.protocol = protocolOf(managed->extraConfig);
    } else {
        const auto& set = std::get<ServerSet>(options.servers);
        out = {set.membership, set.limits};
        out.protocol = set.protocol;
    }
    // The checkers allow one extra tick, because a process may be delayed on a busy machine.
    ++out.timeLimits.initLimit;
    ++out.timeLimits.syncLimit;
    return out;
}

LocalBackend::LocalBackend(const LocalBackendOptions& options)
    : m_options(options),
      m_responses(ControlAckTimeout),
      m_trace(settingsOf(options), std::bind_front(&LocalBackend::onBatch, this), this),
      m_servers(settingsOf(options).membership, m_trace, m_responses, this) {
    connect(&m_trace, &LocalTraceSource::messageLogged, this, &LocalBackend::messageLogged);
    connect(&m_trace, &LocalTraceSource::rateMeasured, this, &LocalBackend::rateMeasured);
    connect(&m_servers, &ServerSupervisor::leaderChanged, this, &LocalBackend::leaderChanged);
    connect(&m_servers, &ServerSupervisor::endpointsChanged, this, &LocalBackend::endpointsChanged);
    connect(&m_servers, &ServerSupervisor::usageMeasured, this, &LocalBackend::usageMeasured);
    connect(&m_servers, &ServerSupervisor::serverExited, this, [this](const Text& message) {
        if (m_stopped) return;
        if (!m_servers.hasFailedToStart()) return emit messageLogged(message);
        stop();  // The cluster failed to start, probably because of a configuration, disk or port problem.
        emit failed(message);
    });
    connect(&m_frameTimer, &QTimer::timeout, this, [this] {
        if (!isConsumerBehind()) m_trace.publish(monotonicNow() - MaxReportDelay);
        m_responses.deliverReady();
        m_servers.applyBackpressure();
    });
}

LocalBackend::~LocalBackend() = default;

void LocalBackend::start() {
    if (!m_servers.empty() || m_stopped) return;
    if (!std::visit([this](const auto& servers) { return prepare(servers); }, m_options.servers)) {
        m_stopped = true;
        return;
    }
    for (const NodeId server : m_servers.membership().allMembers().nodes()) {
        if (const Text error = m_servers.start(server); !error.empty()) {
            stop();
            emit failed(error);
            return;
        }
    }
    m_frameTimer.start(FrameMs);
    startClients();
    emit speedChanged(1.0, {});
    m_servers.announceEndpoints();
}

void LocalBackend::stop() {
    m_stopped = true;
    m_frameTimer.stop();
    if (m_clients) m_clients->closeAll(QDeadlineTimer(CloseSessionsTimeoutMs));
    m_target.reset();
    m_clients.reset();
    m_servers.shutDown();
}

bool LocalBackend::prepare(const ManagedClusterOptions& managed) {
    const auto reject = [this](const Error& error) {
        emit startFailed(error.message());
        return false;
    };
    if (const auto lines = parseExtraConfig(managed.extraConfig); !lines) return reject(lines.error());
    // Check whether the directory is in use before checking the ports. Servers running in the directory also occupy the
    // ports, and an error that suggests other ports would be misleading.
    if (const auto error = ServerFiles::checkNotInUse(managed.directory)) return reject(*error);
    auto ports = choosePorts(managed);
    if (!ports) return false;
    auto files = ServerFiles::open(managed.directory, {m_servers.membership(),
                                                       TimeLimits{},
                                                       *std::move(ports),
                                                       {},
                                                       false,
                                                       managed.extraConfig,
                                                       m_options.listenAddress.toString()});
    if (!files) return reject(files.error());
    const ServerEntries entries = files->servers();
    m_servers.createServers(m_options.programPath, entries, std::move(files).value());
    return true;
}

bool LocalBackend::prepare(const ServerSet& set) {
    for (const auto& [server, entry] : set.servers) {
        for (const quint16 port : {entry.ports.clientPort, entry.ports.quorumPort, entry.ports.electionPort}) {
            if (port == 0 || findFreePortBlock(port, 1) == port) continue;
            emit startFailed(qs::makeText<Phrase::ServerPortInUse>(entry.configPath.toStdString(), port, server));
            return false;
        }
    }
    m_servers.createServers(m_options.programPath, set.servers);
    return true;
}

std::optional<std::vector<ServerPorts>> LocalBackend::choosePorts(const ManagedClusterOptions& managed) {
    const int count = m_servers.membership().allMembers().size();
    if (const PortBlockResult clients = probePortBlock(managed.clientPort, count); clients.busyPort != 0) {
        emit startFailed(portInUseText(clients, count));
        return std::nullopt;
    }
    const quint16 peers = findFreePortBlock(managed.clientPort + count, 2 * count);
    if (peers == 0) {
        emit startFailed(qs::makeText<Phrase::NoPortsForServers>(2 * count, managed.clientPort + count, MaxPort));
        return std::nullopt;
    }
    std::vector<ServerPorts> out;
    out.reserve(static_cast<std::size_t>(count));
    for (int i = 0; i < count; ++i) {
        out.push_back({static_cast<quint16>(managed.clientPort + i), static_cast<quint16>(peers + 2 * i),
                       static_cast<quint16>(peers + 2 * i + 1)});
    }
    return out;
}

void LocalBackend::startClients() {
    const auto timeoutMs = static_cast<std::int32_t>(SessionTicks * settingsOf(m_options).timeLimits.tick.ms());
    LocalClients* clients = &m_clients.emplace([this](NodeId server) { return m_servers.clientPort(server); },
                                               localConnectAddress(m_options.listenAddress), timeoutMs,
                                               m_servers.membership().allMembers().nodes());
    m_target.emplace(m_servers, m_trace, *clients);
    connect(clients, &LocalClients::aboutToConnect, this,
            [this](const std::string& client, NodeId server, quint16 port) {
                m_trace.collector().registerClient(client, server, port);
            });
    connect(clients, &LocalClients::aboutToRunRecipeStep, this, [this](const std::string& client) {
        if (m_trace.cause() != 0) m_trace.collector().expectRecipeClientStep(client, m_trace.cause());
    });
    connect(clients, &LocalClients::eventOccurred, this, [this](const recipe::RecipeClients::RecordEvent& note) {
        m_trace.collector().addEvent(monotonicNow(), note.event, {note.text, note.detail}, m_trace.cause());
    });
    connect(clients, &LocalClients::responseReceived, this,
            [this](const client::ResponseWithClientName& response, SessionId session) {
                if (response.zxid != Zxid{})
                    m_trace.write({}, {trace::ResponseReceived{session, response.error, response.zxid}});
                if (m_clients->recipes().contains(response.client)) return;
                if (response.withdrawn || response.connectionLoss) m_target->recordAbandonedRequest(response);
                emit messageLogged(client::formatResponse(response));
                emit clientResponseReceived(response);
            });
}

void LocalBackend::onBatch(trace::BatchPtr batch) {
    if (m_target) m_target->trackClients(*batch);
    emitBatch(std::move(batch));
}

void LocalBackend::execute(const command::Command& command, trace::CommandSource source) {
    const Result<Text> result =
        m_target ? m_target->execute(command, source) : Error{{}, qs::makeText<Phrase::EnsembleNotRunning>()};
    const auto respond = [this,
                          text = QString::fromStdString(command::formatRedacted(command))](const Result<Text>& r) {
        emit commandFinished(text, r.ok(), r.ok() ? r.value() : r.error().text);
    };
    m_responses.enqueue([respond, result] { respond(result); },
                        [respond](NodeId late) {
                            respond(Error{{}, qs::makeText<Phrase::NotExecutedYet>(late)});
                        });
}

void LocalBackend::setReadTracing(bool on) {
    m_servers.setReadTracing(on);
    // The signal follows once the servers have executed the command. A server that is late will execute it eventually.
    const auto announce = [this, on](auto...) { emit readTracingChanged(on); };
    m_responses.enqueue(announce, announce);
}

void LocalBackend::reportStatus() {
    m_responses.enqueue([this] {
        emit statusReported(m_servers.empty() ? u"the cluster is not running"_s
                                              : QString::fromStdString(m_servers.statusText()));
    });
}

}  // namespace qs::app

#include "moc_local_backend.cpp"
