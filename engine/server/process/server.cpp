#include "engine/server/process/server.h"

#include <algorithm>
#include <asio/post.hpp>
#include <random>
#include <utility>

#include "engine/base/format.h"
#include "engine/base/overload.h"
#include "engine/server/files/ensemble_files.h"
#include "engine/server/files/linked_copy.h"
#include "engine/server/files/log.h"
#include "engine/server/files/start_state.h"
#include "engine/server/process/environment.h"
#include "engine/server/process/tree_memory.h"

namespace qs::host {

namespace {

/// How long to wait for the data directory lock. A killed server may hold it briefly after its process appears to be
/// gone.
constexpr std::chrono::seconds LockTimeout{2};

std::int64_t wallMs() {
    const auto since = std::chrono::system_clock::now().time_since_epoch();
    return std::chrono::duration_cast<std::chrono::milliseconds>(since).count();
}

/// Returns a nonzero random number.
std::uint64_t randomId() {
    std::random_device noise;
    return std::uniform_int_distribution<std::uint64_t>{1}(noise);
}

/// Returns how long deferred work may delay peer packets. The limit is short, because delaying the PINGs that arrive
/// every half tick could break the quorum or expire the sessions of other servers' clients.
TimeSlicer::Clock::duration maxHold(const config::ZooConfig& config) {
    return config.isEnsemble() ? std::chrono::microseconds(config.tickTime.us / 4) : TimeSlicer::Clock::duration::max();
}

trace::EnsembleSettings settingOf(const zab::Config& config) {
    trace::EnsembleSettings out;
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
        if (config.reconfigEnabled) logLine(LogLevel::Warn, "reconfigEnabled is ignored while tracing is on");
        config.reconfigEnabled = false;
        for (const auto& [id, line] : config.ensemble.servers)
            if (!id.canBeTraced())
                return Error{config.filePath, fmt::format("server IDs must be between 1 and {} when tracing is on",
                                                          NodeId::MaxTraceableId)};
    }
    // Session IDs from server 255 would collide with the ephemeralOwner values that encode TTL znodes.
    if (config.isEnsemble() && config.extendedTypesEnabled && self.value == NodeId::Max)
        return Error{config.filePath, "the server ID must be at most 254 when extendedTypesEnabled is set"};
    auto directory = openDataDirectory(config, LockTimeout);
    if (!directory) return directory.error();
    DataDirectory files = std::move(directory).value();
    node::ReplicaConfig replica = makeReplicaConfig(config, self, wallMs());
    replica.traceLevel = supervisor.traceLevel;
    replica.sliceBudget = ClientConnectionManager::SliceBudget;
    if (config.isEnsemble()) replica.peer.newEnsembleId = randomId();
    std::unique_ptr<TraceRecorder> recorder;
    if (supervisor.traceLevel != trace::TraceLevel::Off) {
        recorder = std::make_unique<TraceRecorder>(self, settingOf(replica.peer));
        supervisor.onTrace(recorder->takeSections());  // send the trace now, because reading the disk can be slow
    }
    const storage::HistoryLimit recent{zab::Config{}.commitLogCount};
    // Tracing needs the whole log in memory, because a trace contains every transaction after the snapshot.
    const bool whole = scope == HistoryScope::Whole || supervisor.traceLevel != trace::TraceLevel::Off;
    const storage::HistoryLimit keep = whole ? storage::HistoryLimit{} : recent;
    reserveTreeMemory(files.largestSnapshotBytes());
    auto recovered = recoverStateFromDisk(config, files, keep);
    if (!recovered) return recovered.error();
    storage::RecoveryResult found = std::move(recovered).value();
    if (recorder) recorder->onRecovered(found);
    std::unique_ptr<Server> out(new Server(loop, config, replica, found, std::move(supervisor), std::move(recorder)));
    std::string problem = out->listen();
    if (problem.empty()) problem = prepareDiskForWriting(config, files, found);
    if (!problem.empty()) return Error{{}, problem};
    out->begin(std::move(files), std::move(found.store));
    return out;
}

Server::Server(asio::io_context& loop, const config::ZooConfig& config, const node::ReplicaConfig& replica,
               const storage::RecoveryResult& found, SupervisorHooks supervisor,
               std::unique_ptr<TraceRecorder> recorder)
    : m_loop(loop),
      m_poller(ReadPoller::of(loop.get_executor())),
      m_config(config),
      m_begin(Clock::now()),
      m_sender{replica.peer.self, replica.peer.ensemble ? replica.peer.ensemble->text : std::string()},
      m_members(replica.peer.self, config.ensemble),
      m_replica(replica, found.state, VirtualTime{}),
      m_timers([this](TimerKind kind, VirtualTime time) { wakeAt(kind, time); }),
      m_clients(
          loop, m_config, [this](const node::Input& input) { feed(input); }, m_replica),
      m_timeSlicer(loop, maxHold(config),
                   {[this] { m_clients.serveReadyConnections(); },
                    [this] { flush(); },
                    {[this] { return reportDurable(); }, [this] { return runDeferredWork(); },
                     [this] { return m_quorum && m_quorum->resumePausedConnections(); }}}),
      m_electionPort(loop),
      m_sinceSnapshot(found.txnsSinceSnapshot),
      m_supervisor(std::move(supervisor)),
      m_recorder(std::move(recorder)) {
    if (m_supervisor.onInputFrame)
        m_inputLogHeader = std::make_unique<replay::InputLogHeader>(replay::InputLogHeader{replica, found.state, 0});
    const zab::Core& core = m_replica.peer().core();
    if (const zab::EnsemblePtr& active = core.ensemble()) {
        const zab::EnsemblePtr& proposed = core.proposedEnsemble();
        m_members.update(active->serverList, proposed ? &proposed->serverList : nullptr);
    }
    for (auto& wakeUp : m_wakeUps)
        wakeUp.emplace(loop);
    if (!config.isEnsemble()) return;
    ElectionConnectionManager::Callbacks votes;
    votes.onVoteReceived = [this](NodeId from, const codec::ElectionNotification& n) {
        if (const auto vote = wire::decodeVote(n)) feed(zab::Input{zab::Received{from, 0, *vote}});
    };
    votes.onConnected = [this](NodeId peer, control::LinkName link) {
        if (m_recorder) m_recorder->onElectionConnected(peer, link);
    };
    votes.onVoteSent = [this](NodeId to, const zab::Notification& vote, bool waits) {
        const std::uint64_t name = m_recorder ? m_recorder->onVoteSent(to, vote, waits) : 0;
        flushTrace();
        return name;
    };
    votes.onVoteReleased = [this](std::uint64_t vote) {
        m_recorder->onVoteReleased(vote);
        flushTrace();
    };
    votes.onVoteDropped = [this](std::uint64_t vote, trace::DropReason reason) {
        m_recorder->onVoteDropped(vote, reason);
    };
    votes.onPeerUnreachable = [this](NodeId peer) {
        const bool isAwaited = m_config.finalizeWait || m_startupWait.isActive(now());
        if (!isAwaited) feed(zab::Input{zab::PeerUnreachable{peer}});
    };
    m_election = std::make_unique<ElectionConnectionManager>(m_electionPort, m_config, m_sender, m_members, m_faults,
                                                             std::move(votes));
    m_quorum =
        std::make_unique<QuorumConnectionManager>(loop, m_config, m_sender, m_members, m_faults, m_timeSlicer,
                                                  [this](zab::Input input) { feed(node::Input{std::move(input)}); });
}

Server::~Server() = default;

/// Returns the client address from this server's configuration entry, or else from clientPort. The port is 0 if neither
/// is set.
config::HostPort Server::clientAddress() const {
    const bool inList = m_election && m_members.ownEntry().clientAddress;
    return inList ? *m_members.ownEntry().clientAddress : m_config.clientAddress.value_or(config::HostPort{});
}

std::string Server::listen() {
    const auto at = [](const config::HostPort& where, const std::string& problem) {
        return problem.empty() ? problem : fmt::format("{}:{}: {}", where.host, where.port, problem);
    };
    if (m_election) {
        const config::ServerLine& own = m_members.ownEntry();
        if (std::string problem = at(own.electionAddress, m_election->listen()); !problem.empty()) return problem;
        if (std::string problem = at(own.quorumAddress, m_quorum->resolveOwnAddress()); !problem.empty())
            return problem;
    }
    const config::HostPort client = clientAddress();
    if (client.port == 0) return "clientPort is not set";
    return at(client, m_clients.listen(client));
}

/// Applies a configuration change to the members, ports and files. Existing clients stay connected even if the client
/// port changes. The server fails if it cannot save the configuration for its next start.
void Server::onEnsembleChanged(const zab::EnsembleChanged& ensemble) {
    const config::ServerLine before = m_members.ownEntry();
    const config::HostPort clientBefore = clientAddress();
    m_members.update(ensemble.activeEnsemble->serverList,
                     ensemble.proposedEnsemble ? &ensemble.proposedEnsemble->serverList : nullptr);
    m_election->updateEnsemble(ensemble.activeEnsemble);
    const config::ServerLine& own = m_members.ownEntry();
    const auto logFailure = [](const char* what, const std::string& problem) {
        if (!problem.empty()) logLine(LogLevel::Error, fmt::format("{}: {}", what, problem));
    };
    if (own.electionAddress != before.electionAddress)
        logFailure("cannot listen on the new election port", m_election->listen());
    if (own.quorumAddress != before.quorumAddress)
        logFailure("cannot resolve the new quorum address", m_quorum->resolveOwnAddress());
    const config::HostPort client = clientAddress();
    if (client.port != 0 && client != clientBefore)
        logFailure("cannot listen on the new client port", m_clients.listen(client));
    if (const std::string problem = saveEnsemble(m_config, m_sender.self, ensemble); !problem.empty()) {
        const std::string fallbackError = saveEnsembleFallback(m_config, *ensemble.activeEnsemble);
        if (!fallbackError.empty()) return fail("cannot save the configuration: " + fallbackError);
        logLine(LogLevel::Warn, "saved the configuration in dataDir because zoo.cfg could not be updated: " + problem);
    }
    std::string line = fmt::format("configuration {:#x} is active", ensemble.activeEnsemble->version());
    if (ensemble.proposedEnsemble) line += fmt::format(", {:#x} is proposed", ensemble.proposedEnsemble->version());
    logLine(LogLevel::Info, line);
}

void Server::executeCommand(const control::ControlCommand& command) {
    std::visit(overload{
                   [&](const OneOf<control::CutLink, control::DelayLink> auto& o) {
                       m_faults.apply(o);
                       if (m_election) m_election->applyFaults(o.peer);
                       if (m_quorum) m_quorum->applyFaults(o.peer);
                   },
                   [&](const control::ResetLink& o) {
                       if (m_quorum) m_quorum->resetConnections(o.peer);
                   },
                   [&](const control::ExpireSession& o) { feed(node::ExpireSession{o.session}); },
                   [&](const control::DropClient& o) { m_clients.dropConnection(o.session); },
                   [&](const control::SetClientFault& o) { m_clients.setFault(o); },
                   [&](const control::SetDiskFault& o) { m_disk->setFault(o.diskChange); },
                   [&](const control::SetReadTracing& o) { m_replica.setTracesAllReads(o.isOn); },
               },
               command);
}

void Server::begin(DataDirectory files, storage::Store store) {
    DiskThread::Callbacks callbacks;
    callbacks.onDurable = [this](std::uint64_t id) { asio::post(m_loop, [this, id] { onDurable(id); }); };
    callbacks.onFailed = [this](const std::string& reason) { asio::post(m_loop, [this, reason] { fail(reason); }); };
    m_disk = std::make_unique<DiskThread>(std::move(files), std::move(store), std::move(callbacks));
    for (const control::ControlCommand& command : m_supervisor.startupCommands)
        executeCommand(command);
    node::Effects effects;
    m_replica.start(effects);
    if (const auto inputLogHeader = std::exchange(m_inputLogHeader, nullptr)) {
        inputLogHeader->effectsFingerprint = replay::fingerprintOf(effects, inputLogHeader->config.peer);
        m_supervisor.onInputFrame(replay::encode(*inputLogHeader));
    }
    for (node::Effect& effect : effects)
        execute(effect);
    updateStatus();
    flushSoon();
}

VirtualTime Server::now() const {
    return VirtualTime{std::chrono::duration_cast<std::chrono::microseconds>(Clock::now() - m_begin).count()};
}

void Server::feed(const node::Input& input) {
    if (!m_failure.empty()) return;
    if (m_recorder) {
        if (const auto* peerInput = std::get_if<zab::Input>(&input)) {
            record(*peerInput);
        } else {
            m_recorder->updateClock();
        }
    }
    const VirtualTime at = now();
    if (std::exchange(m_originReadMs, at.ms()) != at.ms()) m_originMs = wallMs() - at.ms();
    m_replica.setClockOrigin(m_originMs);
    node::Effects effects =
        std::exchange(m_effects, {});  // moved out, because executing the effects may call feed() again
    m_replica.step(input, at, effects);
    m_clients.scheduleClientSlices(m_replica.yieldedConnections());
    if (m_supervisor.onInputFrame) {
        const std::uint64_t done = replay::fingerprintOf(effects, m_replica.peer().core().config);
        m_supervisor.onInputFrame(replay::encode(replay::InputLogStep{at, m_originMs, input, done}));
    }
    for (node::Effect& effect : effects)
        execute(effect);
    effects.clear();
    m_effects = std::move(effects);
    // ClientConnectionManager has its own budget for client work. A long client step also delays background work, so
    // its duration is charged to the background time slice as well.
    const std::chrono::microseconds taken((now() - at).us);
    if (std::holds_alternative<zab::Input>(input) || taken > TimeBudget) m_timeSlicer.chargeTime(taken);
    m_timeSlicer.holdInput(m_replica.isPreparingCommit());
    m_timeSlicer.setUrgentMode(m_replica.areWritesDelayed());
    if (m_replica.hasDeferredWork()) m_timeSlicer.schedule();
    updateStatus();
    flushSoon();
}

void Server::record(const zab::Input& input) {
    // onDurable() has already recorded this input in the trace.
    if (std::holds_alternative<zab::Persisted>(input)) return;
    m_recorder->updateClock();
    std::visit(overload{
                   [&](const zab::ConnectionUp& e) {
                       m_recorder->onConnectionOpened(e.peer, e.connection, *m_quorum->linkNameOf(e.connection));
                   },
                   [&](const zab::ConnectionDown& e) { m_recorder->onConnectionClosed(e.peer, e.connection); },
                   [&](const zab::Received& e) { m_recorder->onReceived(e.from, e.connection, e.message); },
                   [&](const zab::TimerFired& e) { m_recorder->onTimerFired(e.timer); },
                   [](const auto&) {},
               },
               input);
}

void Server::execute(node::Effect& effect) {
    std::visit(
        overload{
            [&](zab::Send& e) { m_outbox.send(std::move(e), [this](const zab::Send& send) { transmit(send); }); },
            [&](zab::Persist& e) { submit(std::move(e)); },
            [&](zab::SetTimer& e) {
                if (m_recorder) m_recorder->onTimerSet(e);
                m_timers.set(e.timer, now() + e.delay);
            },
            [&](zab::CancelTimer& e) {
                if (m_recorder) m_recorder->onTimerCanceled(e.timer);
                m_timers.cancel(e.timer);
            },
            [&](zab::Dial& e) { m_quorum->dial(e.peer); },
            [&](zab::CloseConnection& e) {
                if (e.connection == 0) return m_quorum->cancelDial(e.peer);
                m_outbox.onClosed(e.peer, e.connection);
                if (m_recorder) m_recorder->onConnectionClosed(e.peer, e.connection);
                m_quorum->close(e.connection);
            },
            [&](zab::Emit& e) {
                // Log why this server is starting a new election.
                if (std::holds_alternative<trace::Notice>(e.event.event))
                    logLine(LogLevel::Info, e.event.text->english);
                if (m_recorder) m_recorder->onEventEmitted(e.event);
            },
            [&](const zab::EnsembleChanged& e) { onEnsembleChanged(e); },
            [&](const zab::RestartReplica& e) {
                m_restartRequest = e.source;
                m_loop.stop();
            },
            [](const node::MultiPaxosEffect auto&) { QS_CHECK(false); },
            [&](node::ClientSend& e) { m_clients.send(std::move(e)); },
            [&](node::ClientClose& e) { m_clients.close(e.connection); },
            [&](const node::EnvironmentRequest& e) { replyWithEnvironment(e); },
        },
        effect);
}

void Server::replyWithEnvironment(const node::EnvironmentRequest& request) {
    node::ProcessEnvironment info = collectEnvironment(m_config, m_election ? &m_members.ownEntry() : nullptr);
    const DiskThread::DiskTimings times = m_disk->timings();
    info.logSyncTimes = times.logSyncTimes;
    info.snapshotTimes = times.snapshotTimes;
    info.connectionsRefused = m_clients.counts().refusedConnections;
    info.connectionsDropped = m_clients.counts().droppedConnections;
    info.sessionlessTimeouts = m_clients.counts().sessionlessTimeouts;
    std::string response = m_replica.formatAdminResponse(request.adminCommand, info);
    if (!response.empty()) m_clients.send({request.connection, std::move(response)});
    if (request.adminCommand != "srst") return;
    m_disk->resetTimings();
    m_clients.resetCounts();
}

void Server::transmit(const zab::Send& send) {
    if (const auto* vote = std::get_if<zab::Notification>(&send.message)) {
        if (m_election) m_election->send(send.to, *vote);
    } else if (m_quorum) {
        const auto& packet = std::get<zab::QuorumPacket>(send.message);
        if (m_recorder) m_recorder->onPacketSent(send.to, send.connection, packet);
        m_quorum->send(send.connection, packet);
    }
}

void Server::submit(zab::Persist&& persist) {
    if (std::holds_alternative<zab::AppendTxn>(persist.op)) ++m_sinceSnapshot;
    m_commitBatcher.onSubmitted(persist, m_replica);
    if (m_recorder) m_recorder->onPersistSubmitted(persist);
    if (const auto* save = std::get_if<zab::SaveSnapshot>(&persist.op); save && save->hasDiverged) backUpDivergedData();
    m_pendingPersists.push_back(std::move(persist));
}

void Server::onDurable(std::uint64_t id) {
    m_durable = std::max(m_durable, id);
    reportDurable();
}

/// Reports completed disk writes to the replica until the time slice is used up. Returns true if more remain.
bool Server::reportDurable() {
    while (m_outbox.lastDurableId() < m_durable && m_timeSlicer.canProcessInput()) {
        const std::uint64_t id = m_commitBatcher.nextBatchEnd(m_durable);
        if (m_recorder) {
            m_recorder->updateClock();
            m_recorder->onPersistsDurable(id);
        }
        m_outbox.onPersisted(id, [this](const zab::Send& send) { transmit(send); });
        feed(zab::Input{zab::Persisted{id}});
        saveSnapshotWhenDue();
    }
    return m_outbox.lastDurableId() < m_durable;
}

/// Runs one slice of the replica's deferred work. Returns true if more remains.
bool Server::runDeferredWork() {
    if (m_replica.hasDeferredWork() && m_timeSlicer.hasTimeLeft()) feed(node::ClientSlice{});
    return m_replica.hasDeferredWork();
}

void Server::saveSnapshotWhenDue() {
    if (!m_replica.serving() || m_sinceSnapshot < m_config.snapCount) return;
    m_sinceSnapshot = 0;
    m_disk->submit(m_pendingPersists);
    const zab::SnapshotPtr snapshot = m_replica.peer().core().takeSnapshot();
    if (m_recorder) m_recorder->onSnapshotStarted(snapshot->zxid());
    m_disk->saveSnapshot(snapshot);
}

void Server::wakeAt(TimerKind kind, VirtualTime time) {
    asio::steady_timer& wakeUp = *m_wakeUps.at(static_cast<std::size_t>(kind));
    wakeUp.expires_at(m_begin + std::chrono::microseconds(time.us));
    wakeUp.async_wait([this, kind](const asio::error_code& error) {
        if (!error && m_timers.onWakeUp(kind, now())) feed(zab::Input{zab::TimerFired{kind}});
    });
}

/// Backs up diverged data before the leader's snapshot replaces it, since the leader may be the one that is wrong.
void Server::backUpDivergedData() {
    for (const std::filesystem::path& each : versionDirectories(m_config.dataDir, m_config.dataLogDir)) {
        const std::filesystem::path copy = unusedSiblingPath(each, ".other");
        if (const std::string problem = hardLinkDirectory(each, copy, {}); !problem.empty()) return fail(problem);
        logLine(LogLevel::Warn,
                "replacing diverged local data with the leader's snapshot; the old data is saved in " + copy.string());
    }
}

void Server::updateStatus() {
    const zab::Peer& peer = m_replica.peer();
    m_startupWait.observe(peer);
    if (m_quorum) {
        const std::string problem = m_quorum->setListening(m_replica.acceptsLearners());
        if (!problem.empty()) fail("cannot listen on the quorum port: " + problem);
    }
    if (peer.hasForeignData() && !std::exchange(m_loggedForeignData, true))
        logLine(LogLevel::Error,
                "the data in " + versionDirectory(m_config.dataDir).string() +
                    " belongs to a different ensemble than the other servers. Restart this server with the correct "
                    "data or with an empty directory. If this is the data to keep because the other servers started "
                    "empty, stop all servers, move version-2 aside on the others, and restart them");
    const bool diverged = peer.serving() && peer.core().historyMatchTracker.hasDiverged();
    if (diverged && !m_loggedDivergence)
        logLine(LogLevel::Error,
                "this server's data has diverged from the leader's. While the other servers are up, stop this server, "
                "move " +
                    versionDirectory(m_config.dataDir).string() +
                    " and its transaction log directory aside, and restart it to fetch the leader's data");
    m_loggedDivergence = diverged;
    const control::Status now{
        peer.role(), peer.phase(), peer.leader(), peer.epoch(), peer.core().history().lastZxid(), m_replica.serving()};
    const bool sameRole = now.role == m_status.role && now.phase == m_status.phase;
    if (sameRole && now.serving == m_status.serving) return;
    m_status = now;
    flushTrace();
    if (m_supervisor.onStatus) m_supervisor.onStatus(now);
    if (sameRole) return;
    std::string line = fmt::format("{}, {}", now.role, now.phase);
    if (now.leader) line += fmt::format(", leader {}, epoch {}", now.leader, now.epoch);
    logLine(LogLevel::Info, fmt::format("{}, last zxid {:#x}", line, now.lastZxid.value));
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
    if (!m_recorder) return;
    if (m_replica.serving()) m_recorder->setCommittedZxid(m_replica.peer().core().appliedZxid());
    if (const std::string sections = m_recorder->takeSections(); !sections.empty()) m_supervisor.onTrace(sections);
}

void Server::flush() {
    flushTrace();
    if (!m_pendingPersists.empty()) m_disk->submit(m_pendingPersists);
    if (m_quorum) m_quorum->flush();
    m_clients.flush();
    m_timeSlicer.endIteration();
}

void Server::fail(const std::string& reason) {
    if (!m_failure.empty()) return;
    m_failure = reason;
    if (m_recorder) {
        m_recorder->updateClock();
        m_recorder->onFailed(reason);
        flushTrace();
    }
    m_loop.stop();
}

}  // namespace qs::host
