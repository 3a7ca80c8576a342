#include "engine/server/program/server.h"

#include <algorithm>
#include <asio/post.hpp>
#include <cerrno>
#include <cstring>
#include <random>
#include <utility>

#include "engine/base/format.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/server/files/log.h"
#include "engine/server/files/start_state.h"
#include "engine/server/program/environment.h"
#include "engine/server/program/request_log_server.h"
#include "engine/server/program/tree_memory.h"
#include "engine/server/program/zab_server.h"

namespace qs::server {

namespace {

/// How long to wait for the data directory lock. A killed server may hold it briefly after its process appears to be
/// gone.
constexpr std::chrono::seconds LockTimeout{2};

std::int64_t wallMs() {
    const auto since = std::chrono::system_clock::now().time_since_epoch();
    return std::chrono::duration_cast<std::chrono::milliseconds>(since).count();
}

std::uint64_t randomNumber() {
    std::random_device noise;
    return std::uniform_int_distribution<std::uint64_t>()(noise);
}

/// Returns how long deferred work may delay peer packets. The limit is short, because delaying the PINGs that arrive
/// every half tick could break the quorum or expire the sessions of other servers' clients.
TimeSlicer::Clock::duration maxHold(const config::ZooConfig& config) {
    return config.isEnsemble() ? std::chrono::microseconds(config.tickTime.us / 4) : TimeSlicer::Clock::duration::max();
}

/// An Error has no error number, but a failed system call always ends its message with the result of strerror().
bool isOutOfSpace(const std::string& failure) {
    return failure.ends_with(std::strerror(ENOSPC)) || failure.ends_with(std::strerror(EDQUOT));
}

/// Returns the reason for a trace::DiskFailed record. If the disk is full, one of its parts is Phrase::DiskFull.
Text tracedFailure(const std::string& failure) {
    if (!isOutOfSpace(failure)) return failure;

    const std::string repetition = std::string(": ") + std::strerror(ENOSPC);
    return makeText<Phrase::AfterFault>(makeText<Phrase::DiskFull>(), failure.substr(0, failure.rfind(repetition)));
}

trace::EnsembleSettings settingOf(Protocol protocol, const zab::Config& config) {
    trace::EnsembleSettings out;
    out.protocol = protocol;
    out.membership = config.membership;
    out.timeLimits.tick = config.tickTime;
    out.timeLimits.initLimit = config.initLimit;
    out.timeLimits.syncLimit = config.syncLimit;
    out.timeLimits.finalizeWait = config.finalizeWait;
    out.timeLimits.maxNotificationInterval = config.maxNotificationInterval;
    return out;
}

}  // namespace

Result<std::unique_ptr<Server>> Server::start(asio::io_context& loop, config::ZooConfig config, NodeId self,
                                              HistoryScope scope, SupervisorHooks supervisor) {
    if (supervisor.traceLevel != trace::TraceLevel::Off) {
        for (const auto& [id, line] : config.ensemble.servers)
            if (!id.canBeTraced())
                return Error{config.filePath, fmt::format("server IDs must be between 1 and {} when tracing is on",
                                                          NodeId::MaxTraceableId)};
    }
    // Session IDs from server 255 would collide with the ephemeralOwner values that encode TTL znodes.
    if (config.isEnsemble() && config.extendedTypesEnabled && self.value == NodeId::Max)
        return Error{config.filePath, "the server ID must be at most 254 when extendedTypesEnabled is set"};
    auto directory = openDataDirectory(config, LockTimeout);
    // A full disk belongs in the trace. After any other error, the directory may belong to a running server.
    if (!directory && !isOutOfSpace(directory.error().message())) return directory.error();

    const replica::ReplicaConfig replica =
        makeReplicaConfig(config, self, wallMs(), randomNumber(), supervisor.traceLevel);
    std::unique_ptr<TraceRecorder> recorder;
    if (supervisor.traceLevel != trace::TraceLevel::Off) {
        recorder = std::make_unique<TraceRecorder>(self, settingOf(config.protocol, replica.peer));
        if (!directory) recorder->onFailed(tracedFailure(directory.error().message()));
        // Send the trace now, because reading the disk can be slow.
        QS_TRY(supervisor.traceQueue->append(recorder->takeSections()));
    }
    QS_TRY(directory);

    DataDirectory files = std::move(directory).value();
    reserveTreeMemory(files.largestSnapshotBytes());
    Startup startup{loop, std::move(config), replica, std::move(files), std::move(supervisor), std::move(recorder)};
    if (!traitsOf(startup.config.protocol).hasRequestLog) return ZabServer::start(startup, scope);
    return std::visit([&]<class Consensus>(Consensus) { return RequestLogServer<Consensus>::start(startup); },
                      registry::consensusModuleOf(startup.config.protocol));
}

Server::Server(Startup& startup, replica::Replica&& replica)
    : m_loop(startup.loop),
      m_config(startup.config),
      m_members(startup.replica.peer.self, m_config.ensemble),
      m_replica(std::move(replica)),
      m_clients(
          m_loop, m_config, startup.supervisor.peerPolicy, [this](const replica::Input& input) { feed(input); },
          [this](const Text& notice) { traceNotice(notice); }, m_replica),
      m_timeSlicer(m_loop, maxHold(m_config),
                   {[this] { m_clients.serveReadyConnections(); },
                    [this] { flush(); },
                    {[this] { return reportDurable(); }, [this] { return runDeferredWork(); },
                     [this] { return resumePausedConnections(); }}}),
      m_supervisor(std::move(startup.supervisor)),
      m_recorder(std::move(startup.recorder)),
      m_poller(ReadPoller::of(m_loop.get_executor())),
      m_begin(Clock::now()),
      m_timers([this](TimerKind kind, VirtualTime time) { wakeAt(kind, time); }),
      m_adminServer(m_loop, httpHandler(adminResponse)),
      m_metricsServer(m_loop, httpHandler(metricsResponse)) {
    for (auto& wakeUp : m_wakeUps)
        wakeUp.emplace(m_loop);
    if (m_recorder) m_traceSender.emplace(m_loop, *m_supervisor.traceQueue, *m_recorder, traceCallbacks());
}

TraceSender::Callbacks Server::traceCallbacks() {
    TraceSender::Callbacks out;
    out.captureTree = [this](Zxid) {
        return [tree = std::make_shared<const tree::Tree>(m_replica.tree())] { return tree; };
    };
    out.onRecorderState = [this](control::RecorderState state) { m_clients.setRecorderState(state); };
    out.onTraceEnded = m_supervisor.onTraceEnded;
    return out;
}

Server::~Server() = default;

/// Returns the client address from this server's configuration entry, or else from clientPort. The port is 0 if neither
/// is set.
config::HostPort Server::clientAddress() const {
    const bool inList = m_config.isEnsemble() && m_members.ownEntry().clientAddress;
    return inList ? *m_members.ownEntry().clientAddress : m_config.clientAddress.value_or(config::HostPort{});
}

Result<void> Server::errorAt(const config::HostPort& address, const Result<void>& result) {
    return result.ok() ? result : Error{fmt::format("{}:{}", address.host, address.port), result.error().message()};
}

Result<void> Server::listen() {
    if (m_config.isEnsemble()) QS_TRY(listenForPeers());
    const config::HostPort client = clientAddress();
    if (client.port == 0) return Error{{}, "clientPort is not set"};
    QS_TRY(errorAt(client, m_clients.listen(client)));
    if (const auto& admin = m_config.adminAddress) QS_TRY(errorAt(*admin, m_adminServer.listen(*admin)));
    if (const auto& metrics = m_config.metricsAddress) QS_TRY(errorAt(*metrics, m_metricsServer.listen(*metrics)));
    return {};
}

void Server::executeCommand(const control::ControlCommand& command) {
    std::visit(overload{
                   [&](const OneOf<control::CutLink, control::DelayLink> auto& o) {
                       m_faults.apply(o);
                       applyLinkFaults(o.peer);
                   },
                   [&](const control::ResetLink& o) { resetConnections(o.peer); },
                   [&](const control::ExpireSession& o) { feed(replica::ExpireSession{o.session}); },
                   [&](const control::DropClient& o) { m_clients.dropConnection(o.session); },
                   [&](const control::DropResponse& o) { feed(replica::DropResponse{o.session}); },
                   [&](const control::SetClientFault& o) { m_clients.setFault(o); },
                   [&](const control::RequireAdmission&) { m_clients.requireAdmission(); },
                   [&](const control::HoldRequests& o) { m_replica.holdRequests(o.pattern); },
                   [&](const control::AdmitClient& o) {
                       if (o.lost == LostMessage::Request) m_clients.dropUnadmitted(o.connection);
                       m_clients.admit(o.connection);
                       feed(replica::AdmitRequest{o.connection, o.lost});
                   },
                   [&](const control::SetDiskFault& o) { disk().setFault(o.kind, o.syncDelay); },
                   [&](const control::SetReadTracing& o) { m_replica.setTracesAllReads(o.isOn); },
                   [&](const control::SetTrigger& o) {
                       if (m_recorder) m_recorder->setTrigger(o);
                       if (o.events.empty()) m_isPaused = false;
                   },
                   [](const control::Barrier&) {},
                   [&](const control::Resume&) { m_isPaused = false; },
                   [&](const control::Reconfigure& o) {
                       if (!m_isPaused) feed(replica::Reconfigure{o.members, o.fromVersion});
                   },
               },
               command);
}

DiskWriter::Callbacks Server::diskCallbacks() {
    DiskWriter::Callbacks out;
    out.onDurable = [this](std::uint64_t id) {
        asio::post(m_loop, [this, id] {
            m_durable = std::max(m_durable, id);
            reportDurable();
        });
    };
    out.onFailed = [this](const std::string& reason) { asio::post(m_loop, [this, reason] { fail(reason); }); };
    out.onLogSynced = [this](const std::string& file, std::chrono::milliseconds duration) {
        if (duration.count() > m_config.fsyncWarningThreshold.ms()) logSlowSync(file, duration);
    };
    return out;
}

/// Logs at most one line per second, because a low threshold can match every sync. Source: ZooKeeper's FileTxnLog.
void Server::logSlowSync(const std::string& file, std::chrono::milliseconds duration) {
    if (Clock::now() < m_nextSlowSyncLine) {
        ++m_unloggedSlowSyncs;
        return;
    }
    m_nextSlowSyncLine = Clock::now() + std::chrono::seconds(1);

    std::string line = fmt::format(
        "fsync-ing the write ahead log {} took {} ms, which will adversely affect operation latency "
        "(fsync.warningthresholdms is {})",
        file, duration.count(), m_config.fsyncWarningThreshold.ms());
    if (const std::uint64_t omitted = std::exchange(m_unloggedSlowSyncs, 0))
        line += fmt::format("; {} more since the previous warning", omitted);
    logLine(LogLevel::Warn, line);
}

void Server::begin() {
    for (const control::ControlCommand& command : m_supervisor.startupCommands)
        executeCommand(command);
    replica::Effects effects;
    m_replica.start(effects);
    for (replica::Effect& effect : effects)
        execute(effect);
    updateStatus();
    flushSoon();
}

VirtualTime Server::now() const {
    return VirtualTime{std::chrono::duration_cast<std::chrono::microseconds>(Clock::now() - m_begin).count()};
}

void Server::feed(const replica::Input& input) {
    if (!m_failure.empty()) return;
    // The inputs of each protocol form a variant of their own.
    const bool isProtocolInput = std::visit(
        [](const auto& each) {
            return requires {
                each.index();
            };
        },
        input);
    if (m_recorder && !isProtocolInput) m_recorder->updateClock();
    const VirtualTime at = now();
    if (std::exchange(m_originReadMs, at.ms()) != at.ms()) m_originMs = wallMs() - at.ms();
    m_replica.setClockOrigin(m_originMs);
    replica::Effects effects =
        std::exchange(m_effects, {});  // moved out, because executing the effects may call feed() again
    m_expiryLog.onInput(input, at);
    m_replica.step(input, at, effects);
    m_clients.scheduleClientSlices(m_replica.yieldedConnections());
    for (const ConnectionId connection : m_replica.gatedConnections())
        m_clients.requestAdmission(connection);
    for (replica::Effect& effect : effects)
        execute(effect);
    effects.clear();
    m_effects = std::move(effects);
    // ClientConnectionManager has its own budget for client work. A long client step also delays background work, so
    // its duration is charged to the background time slice as well.
    const std::chrono::microseconds taken((now() - at).us);
    if (isProtocolInput || taken > TimeBudget) m_timeSlicer.chargeTime(taken);
    m_timeSlicer.holdInput(m_replica.isPreparingCommit());
    m_timeSlicer.setUrgentMode(m_replica.areWritesDelayed());
    if (m_replica.hasDeferredWork()) m_timeSlicer.schedule();
    updateStatus();
    flushSoon();
}

void Server::execute(replica::Effect& effect) {
    std::visit(overload{
                   [&](protocols::SetTimer& e) {
                       if (m_recorder) m_recorder->onTimerSet(e);
                       m_timers.set(e.timer, now() + e.delay);
                   },
                   [&](protocols::CancelTimer& e) {
                       if (m_recorder) m_recorder->onTimerCanceled(e.timer);
                       m_timers.cancel(e.timer);
                   },
                   [&](protocols::Emit& e) {
                       logEvent(e.event);
                       if (m_recorder) m_recorder->onEventEmitted(e.event);
                   },
                   [&](replica::ClientSend& e) { m_clients.send(std::move(e)); },
                   [&](replica::ClientClose& e) { m_clients.close(e.connection); },
                   [&](replica::EnvironmentRequest& e) { replyWithEnvironment(e); },
                   [&](auto&) { executeProtocolEffect(effect); },
               },
               effect);
}

void Server::logEvent(const trace::EmittedEvent& emitted) {
    const auto info = [](const std::string& line) { logLine(LogLevel::Info, line); };
    if (std::holds_alternative<trace::Notice>(emitted.event)) {
        // The protocol's own notices, such as the reason for an election, are all logged.
        const Phrase phrase = emitted.text->phrase;
        const bool isAboutClient = phrase == Phrase::RefusingClient || phrase == Phrase::MalformedRequest;
        if (!isAboutClient || m_clientNotices.admits(emitted.text->english)) info(emitted.text->english);
    }
    if (const auto* sync = std::get_if<trace::SyncChosen>(&emitted.event))
        info(fmt::format("synchronizing server {} with {}", sync->learner, sync->mode));
    m_expiryLog.onEvent(emitted, m_replica.tree());

    // Clients decide how many sessions there are, so logging each requires a supervisor that rotates the log.
    if (!m_recorder) return;
    if (const auto* opened = std::get_if<trace::SessionOpened>(&emitted.event))
        info(fmt::format("{} session {} with a timeout of {} ms", opened->resumed ? "resumed" : "opened",
                         opened->session, opened->timeoutMs));
}

void Server::traceNotice(const Text& notice) {
    if (!m_recorder) return;

    m_recorder->updateClock();
    m_recorder->onEventEmitted({trace::Notice{}, nullptr, notice});
    flushSoon();
}

HttpServer::Handler Server::httpHandler(std::optional<HttpResponse> (*respond)(std::string_view,
                                                                               const MonitoredServer&)) {
    return [this, respond](std::string_view path, int socket) {
        const replica::ProcessEnvironment environment = processEnvironment();
        return m_replica.inspect([&](const replica::StepContext& ctx) {
            const auto members = config::parseServerList(ctx.replication.status().configText);
            const auto mayListPaths = [&] { return admitsAccepted(m_supervisor.peerPolicy, socket); };
            return respond(path,
                           {ctx, environment, members ? *members : m_config.ensemble, m_status.leader, mayListPaths});
        });
    };
}

replica::ProcessEnvironment Server::processEnvironment() {
    replica::ProcessEnvironment info =
        collectEnvironment(m_config, m_config.isEnsemble() ? &m_members.ownEntry() : nullptr);
    const DiskWriter::DiskTimings times = disk().timings();
    info.logSyncTimes = times.logSyncTimes;
    info.snapshotTimes = times.snapshotTimes;
    info.connectionsRefused = m_clients.counts().refusedConnections;
    info.connectionsDropped = m_clients.counts().droppedConnections;
    info.sessionlessTimeouts = m_clients.counts().sessionlessTimeouts;
    return info;
}

void Server::replyWithEnvironment(const replica::EnvironmentRequest& request) {
    std::string response = m_replica.formatAdminResponse(request.adminCommand, processEnvironment());
    if (!response.empty()) m_clients.send({request.connection, std::move(response)});
    if (request.adminCommand != "srst") return;
    disk().resetTimings();
    m_clients.resetCounts();
}

/// Runs one slice of the replica's deferred work. Returns true if more remains.
bool Server::runDeferredWork() {
    if (m_replica.hasDeferredWork() && m_timeSlicer.hasTimeLeft()) feed(replica::ClientSlice{});
    return m_replica.hasDeferredWork();
}

void Server::wakeAt(TimerKind kind, VirtualTime time) {
    asio::steady_timer& wakeUp = *m_wakeUps.at(static_cast<std::size_t>(kind));
    wakeUp.expires_at(m_begin + std::chrono::microseconds(time.us));
    wakeUp.async_wait([this, kind](const asio::error_code& error) {
        if (error || !m_timers.onWakeUp(kind, now())) return;
        if (m_recorder) {
            m_recorder->updateClock();
            m_recorder->onTimerFired(kind);
        }
        onTimerFired(kind);
    });
}

void Server::updateStatus() {
    const control::Status now = afterStep();
    const bool sameRole = now.role == m_status.role && now.phase == m_status.phase;
    if (sameRole && now.serving == m_status.serving) return;
    m_status = now;
    flushTrace();
    if (m_supervisor.onStatus) m_supervisor.onStatus(now);
    if (!sameRole) logLine(LogLevel::Info, fmt::format("{}, {}{}", now.role, now.phase, describeProgress(now)));
}

/// Schedules one flush after all pending inputs, so that their output is sent together.
void Server::flushSoon() {
    if (std::exchange(m_flushing, true)) return;
    const auto flushNow = [this] {
        m_flushing = false;
        flush();
    };
    if (!m_poller.runAfterPollRound(flushNow)) asio::post(m_loop, flushNow);
}

void Server::flushTrace() {
    if (m_traceSender) m_traceSender->flush();
}

/// Holds back all output that has not been sent yet. To other processes, a fault that is injected during the pause has
/// therefore occurred at the trigger's event.
void Server::pauseAtTrigger() {
    if (!m_recorder || !m_recorder->takeTriggerMatch() || m_recorder->trigger().events.empty()) return;
    if (m_recorder->trigger().sendsToPeersFirst) flushProtocol();
    m_isPaused = true;
    m_supervisor.pause([this] { return m_isPaused; });
    flushTrace();
}

void Server::flush() {
    flushTrace();
    for (const ConnectionId connection : m_clients.takeAdmissionRequests())
        m_supervisor.requestAdmission(connection);
    pauseAtTrigger();
    flushProtocol();
    m_clients.flush();
    m_timeSlicer.endIteration();
}

Result<void> Server::failIfError(const Result<void>& result) {
    if (!result.ok()) fail(result.error().message());
    return result;
}

void Server::fail(const std::string& reason) {
    if (!m_failure.empty()) return;
    m_failure = reason;
    if (m_recorder) {
        m_recorder->updateClock();
        m_recorder->onFailed(tracedFailure(reason));
        flushTrace();
    }
    m_loop.stop();
}

}  // namespace qs::server
