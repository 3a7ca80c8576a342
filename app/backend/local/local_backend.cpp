#include "app/backend/local/local_backend.h"

#include <QDeadlineTimer>
#include <QFile>
#include <chrono>
#include <functional>
#include <numeric>
#include <utility>

#include "app/common/monotonic_clock.h"
#include "app/common/net/listen_address.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/phrases.h"
#include "engine/base/platform/installation.h"
#include "engine/trace/command/process_label.h"

namespace qs::backend {

using namespace Qt::StringLiterals;

namespace {

constexpr int FrameMs = 16;
constexpr int MembershipStepMs = 50;
constexpr int CloseSessionsTimeoutMs = 1'000;  ///< total time allowed for closing all sessions
constexpr std::chrono::seconds ControlAckTimeout{3};
/// Maximum delay before a server's trace record reaches this process. All older records are assumed to have arrived.
constexpr VirtualTime MaxReportDelay = VirtualTime::ofMs(20);
/// The trace that may wait for the consumer. The daemon's consumer pauses while it writes a checkpoint of a large tree.
constexpr std::size_t MaxUnackedBytes = 64UZ << 20U;
/// The session timeout of built-in clients, in ticks. The simulator uses the same value.
constexpr int SessionTicks = 8;

Result<Text> notRunningError() {
    return Error{{}, makeText<Phrase::EnsembleNotRunning>()};
}

}  // namespace

QString serverProgramPath(const ServerSet& servers) {
    const char* name = servers.isApache() ? "quorumscope-proxy" : "quorumscope-replica";
    return QFile::decodeName(platform::siblingProgram(name).c_str());
}

trace::EnsembleSettings settingsOf(const LocalBackendOptions& options) {
    trace::EnsembleSettings out{options.servers.membership, options.servers.limits};
    out.protocol = options.servers.protocol;
    out.coverage = options.servers.coverage();
    out.timeLimits.slackTicks = 1;
    return out;
}

LocalBackend::LocalBackend(const LocalBackendOptions& options)
    : m_options(options),
      m_responses(ControlAckTimeout),
      m_trace(settingsOf(options), std::bind_front(&LocalBackend::onBatch, this), this),
      m_servers(options.servers, m_trace, m_responses, this) {
    m_trace.inherit(options.inheritedWrite);
    connectSignals();

    connect(&m_frameTimer, &QTimer::timeout, this, [this] {
        const VirtualTime reported = monotonicNow() - MaxReportDelay;
        m_servers.readReports();
        if (canPublish()) m_servers.publishTrace(reported);
        m_responses.deliverReady();
    });

    m_admissionTimer.setSingleShot(true);
    connect(&m_admissionTimer, &QTimer::timeout, this, [this] {
        if (canPublish()) m_servers.catchUp();
    });

    connect(&m_membershipTimer, &QTimer::timeout, this, [this] {
        m_target->advanceMembership();
        m_runs->advance();
    });
}

void LocalBackend::connectSignals() {
    connect(&m_trace, &LocalTraceSource::messageLogged, this, &LocalBackend::messageLogged);
    connect(&m_trace, &LocalTraceSource::rateMeasured, this, &LocalBackend::rateMeasured);
    connect(&m_servers, &ServerSupervisor::messageLogged, this, &LocalBackend::messageLogged);
    connect(&m_servers, &ServerSupervisor::leaderChanged, this, &LocalBackend::leaderChanged);
    connect(&m_servers, &ServerSupervisor::endpointsChanged, this, &LocalBackend::endpointsChanged);
    connect(&m_servers, &ServerSupervisor::usageMeasured, &serverSignals, &ServerSignals::usageMeasured);
    connect(&m_servers, &ServerSupervisor::serverPaused, this,
            [this](NodeId server) { emit serverSignals.serverPaused(server, monotonicNow() - m_trace.origin()); });

    connect(&m_servers, &ServerSupervisor::serverExited, this, [this](const Text& message) {
        if (m_stopped) return;
        if (!m_servers.hasFailedToStart()) return emit messageLogged(message);

        stop();  // The cluster failed to start, probably because of a configuration, disk or port problem.
        emit failed(message);
    });
    connect(&m_servers, &ServerSupervisor::admissionRequested, this, [this](NodeId server, ConnectionId connection) {
        if (!m_target) return;
        m_target->admission().add(server, connection);
        m_admissionTimer.start();  // The client should not have to wait for the next frame.
    });
}

LocalBackend::~LocalBackend() = default;

void LocalBackend::start() {
    if (!m_servers.empty() || m_stopped) return;

    if (const Text error = findBusyPort(m_options.servers); !error.empty()) {
        m_stopped = true;
        emit startFailed(error);
        return;
    }

    for (const analysis::TracedSession& session : m_options.inheritedSessions) {
        const analysis::ClientProcess& client = session.client;
        const trace::SessionInherited inherited{
            session.id, static_cast<std::int32_t>(session.timeout.ms()), client.processId, {},
            {},         command::processNumberOf(client.label)};
        m_trace.collector().addEvent(monotonicNow(), inherited, {client.name, client.program});
    }

    m_servers.createServers(m_options.programPath);
    for (const NodeId server : m_servers.serverIds()) {
        if (const auto& problem = m_options.servers.servers.at(server).problem) {
            emit messageLogged(makeText<Phrase::ServerFailedToStart>(server, problem->message()));
        } else if (const auto error = m_servers.start(server).failure()) {
            stop();
            emit failed(error->text);
            return;
        }
    }

    m_frameTimer.start(FrameMs);
    m_membershipTimer.start(MembershipStepMs);
    startClients();
    m_target->externalNames().programs().keepNumber(0, m_labelCount);

    emit timeSignals.speedChanged(1.0, {});
    m_servers.announceEndpoints();
}

void LocalBackend::stop() {
    m_stopped = true;
    m_frameTimer.stop();
    m_admissionTimer.stop();
    m_membershipTimer.stop();

    if (m_clients) m_clients->closeAll(QDeadlineTimer(CloseSessionsTimeoutMs));
    // Each of these three refers to the following ones.
    m_runs.reset();
    m_target.reset();
    m_clients.reset();
    m_servers.shutDown();
}

void LocalBackend::startClients() {
    const auto timeoutMs = static_cast<std::int32_t>(SessionTicks * settingsOf(m_options).timeLimits.tick.ms());
    LocalClients* clients =
        &m_clients.emplace([this](NodeId server) { return m_servers.clientPort(server); },
                           net::localConnectAddress(m_options.servers.listenAddress), timeoutMs, m_servers.serverIds());
    m_runs.emplace(m_servers, *clients, m_target.emplace(m_servers, m_trace, *clients));

    connect(clients, &LocalClients::aboutToConnect, this,
            [this](const std::string& client, NodeId server, quint16 port) {
                m_trace.collector().registerClient(client, server, port);
            });
    connect(clients, &LocalClients::aboutToRunRecipeStep, this, [this](const std::string& client) {
        if (m_trace.cause() != 0) m_trace.collector().expectRecipeClientStep(client, m_trace.cause());
    });
    connect(clients, &LocalClients::eventOccurred, this, [this](const recipes::RecipeClients::RecordEvent& note) {
        m_trace.collector().addEvent(monotonicNow(), note.event, {note.text, note.detail}, m_trace.cause());
    });

    connect(clients, &LocalClients::responseReceived, this,
            [this](const client::ResponseWithClientName& response, SessionId session) {
                if (response.zxid != Zxid{})
                    m_trace.write({}, {trace::ResponseReceived{session, response.error, response.zxid}});
                if (m_clients->recipes().contains(response.client)) return;

                if (response.withdrawn || response.connectionLoss) m_target->recordAbandonedRequest(response);
                emit messageLogged(client::formatResponse(response));
                emit serverSignals.clientResponseReceived(response);
            });
}

void LocalBackend::onBatch(trace::BatchPtr batch) {
    if (m_target) m_target->trackClients(*batch);
    for (const trace::Record& record : batch->records)
        if (const auto* changed = trace::as<trace::ConfigurationChanged>(record))
            m_servers.membershipManager().observe(record.node, *changed);

    constexpr std::size_t BytesPerBatch = 16'384;  // The statuses of the checkers, and reserved memory.
    m_unackedBytes.push_back(BytesPerBatch + trace::memorySize(*batch));
    emitBatch(std::move(batch));

    const std::uint32_t labelCount = m_target ? m_target->externalNames().programs().lastNumber() : m_labelCount;
    if (std::exchange(m_labelCount, labelCount) != labelCount) emit labelCountChanged(labelCount);

    if (m_trace.losses().lastWrite() == m_lastWrite) return;
    m_lastWrite = m_trace.losses().lastWrite();
    emit lastWriteChanged(m_lastWrite);
}

bool LocalBackend::canPublish() {
    while (std::ssize(m_unackedBytes) > unackedBatchCount())
        m_unackedBytes.pop_front();

    return !isConsumerBehind() || std::reduce(m_unackedBytes.begin(), m_unackedBytes.end()) < MaxUnackedBytes;
}

void LocalBackend::execute(const command::Command& command, trace::CommandSource source) {
    const auto executeByName = [&](const command::Command& each) { return m_target->execute(each, source); };
    respond(redacted(command), m_target ? m_target->executeByLabel(command, executeByName) : notRunningError());
}

void LocalBackend::beginRun(const RunScope& scope) {
    const Result<Text> result = m_runs ? m_runs->begin(scope) : notRunningError();
    const bool hasBegun = result && result->empty();  // A text says what the run must wait for.
    if (hasBegun) updateReadTracing();
    respond({}, result);
}

void LocalBackend::executeInRun(const ScopedCommand& scoped) {
    respond(redacted(scoped.command), m_runs ? m_runs->execute(scoped) : notRunningError());
}

void LocalBackend::awaitServers() {
    if (!m_runs) return respond({}, notRunningError());

    m_servers.sendBarrier();
    const auto onComplete = [this] { emit commandFinished({}, true, {}); };
    // A late server is not an error. The text makes the caller repeat the call, as RunControl describes.
    const auto onTimeout = [this](NodeId late) { emit commandFinished({}, true, Text("server " + toString(late))); };
    m_responses.enqueue(onComplete, onTimeout);
}

void LocalBackend::endRun(qint64 run) {
    respond({}, m_runs ? m_runs->end(run) : notRunningError());
    updateReadTracing();
}

void LocalBackend::setTrigger(const control::SetTrigger& trigger) {
    m_servers.setTrigger(trigger);
    respond({}, Text());
}

void LocalBackend::respond(const trace::CommandPtr& command, const Result<Text>& result) {
    const auto finish = [this, command](const Result<Text>& r) {
        emit commandFinished(command, r.ok(), r.ok() ? r.value() : r.error().text);
    };
    m_responses.enqueue([finish, result] { finish(result); },
                        [finish](NodeId late) {
                            finish(Error{{}, makeText<Phrase::NotExecutedYet>(late)});
                        });
}

void LocalBackend::reportServers() {
    m_servers.readReports();
    m_servers.detectStopSignals();

    ServersReport report = m_servers.report();
    if (m_target) report.faults = m_target->activeFaults();
    if (m_target && !m_target->sites().empty()) report.sites = toQString(command::formatSites(m_target->sites()));

    // The trace trails the servers. A cluster must not look healthy before its data has been examined.
    if (m_trace.losses().isUndecided()) {
        report.hasQuorum = false;
        for (ServerStatus& server : report.servers)
            server.isServing = false;
    }

    report.violationCount = m_trace.violationCount();
    report.uncheckedReason = toQString(m_trace.uncheckedReason().english);
    emit serverSignals.serversReported(report);
}

void LocalBackend::setReadTracing(bool on) {
    m_userTracesReads = on;
    updateReadTracing();
}

void LocalBackend::updateReadTracing() {
    const bool on = m_userTracesReads || (m_runs && m_runs->isTestRunning());
    m_servers.applySetting(control::SetReadTracing{on});

    // The signal follows once the servers have executed the command. A server that is late will execute it eventually.
    const auto announce = [this, on](auto...) { emit serverSignals.readTracingChanged(on); };
    m_responses.enqueue(announce, announce);
}

void LocalBackend::reportStatus() {
    m_servers.catchUp();

    const auto report = [this](auto...) {
        emit statusReported(m_servers.empty() ? u"the cluster is not running"_s : toQString(m_servers.statusText()));
    };
    m_responses.enqueue(report, report);
}

}  // namespace qs::backend

#include "moc_local_backend.cpp"
