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

/// Returns how long deferred work may hold back peer packets. PINGs arrive every half tick and keep the quorum and the
/// peers' client sessions alive.
TimeSlicer::Clock::duration maxHold(const config::ZooConfig& config) {
    return config.isEnsemble() ? std::chrono::microseconds(config.tick.us / 4) : TimeSlicer::Clock::duration::max();
}

trace::EnsembleSettings settingOf(const zab::Config& config) {
    trace::EnsembleSettings out;
    out.membership = config.membership;
    out.limits.tick = config.tick;
    out.limits.initLimit = config.initLimit;
    out.limits.syncLimit = config.syncLimit;
    out.limits.finalizeWait = config.finalizeWait;
    out.limits.maxNotificationInterval = config.maxNotificationInterval;
    return out;
}

}  // namespace

Result<std::unique_ptr<Server>> Server::start(asio::io_context& loop, config::ZooConfig config, NodeId self,
                                              HistoryScope scope, Supervisor supervisor) {
    if (supervisor.level != trace::Level::Off) {
        if (config.reconfigEnabled) logLine(Level::Warn, "reconfigEnabled is ignored while tracing is on");
        config.reconfigEnabled = false;
        for (const auto& [id, line] : config.ensemble.servers)
            if (!id.canBeTraced())
                return Error{config.file,
                             fmt::format("server IDs must be between 1 and {} when tracing is on", NodeId::MaxTraced)};
    }
    // Session IDs from server 255 would collide with the owner encoding of TTL znodes.
    if (config.isEnsemble() && config.extendedTypes && self.value == NodeId::Max)
        return Error{config.file, "the server ID must be at most 254 when extendedTypesEnabled is set"};
    auto directory = openDirectory(config, LockTimeout);
    if (!directory) return directory.error();
    DataDirectory files = std::move(directory).value();
    node::ReplicaConfig replica = replicaConfig(config, self, wallMs());
    replica.traceLevel = supervisor.level;
    replica.sliceBudget = ClientConnectionManager::SliceBudget;
    if (config.isEnsemble()) replica.zab.newEnsembleId = randomId();
    std::unique_ptr<Recorder> recorder;
    if (supervisor.level != trace::Level::Off) {
        recorder = std::make_unique<Recorder>(self, settingOf(replica.zab));
        supervisor.trace(recorder->take());  // before reading the disk, which can be slow
    }
    const storage::HistoryLimit recent{zab::Config{}.commitLogCount};
    // A trace contains every transaction above the snapshot.
    const bool whole = scope == HistoryScope::Whole || supervisor.level != trace::Level::Off;
    const storage::HistoryLimit keep = whole ? storage::HistoryLimit{} : recent;
    reserveTreeMemory(files.largestSnapshotBytes());
    auto recovered = readDisk(config, files, keep);
    if (!recovered) return recovered.error();
    storage::Recovered found = std::move(recovered).value();
    if (recorder) recorder->recovered(found);
    std::unique_ptr<Server> out(new Server(loop, config, replica, found, std::move(supervisor), std::move(recorder)));
    std::string problem = out->listen();
    if (problem.empty()) problem = prepareDisk(config, files, found);
    if (!problem.empty()) return Error{{}, problem};
    out->begin(std::move(files), std::move(found.store));
    return out;
}

Server::Server(asio::io_context& loop, const config::ZooConfig& config, const node::ReplicaConfig& replica,
               const storage::Recovered& found, Supervisor supervisor, std::unique_ptr<Recorder> recorder)
    : m_loop(loop),
      m_poller(ReadPoller::of(loop.get_executor())),
      m_config(config),
      m_begin(Clock::now()),
      m_sender{replica.zab.self, replica.zab.ensemble ? replica.zab.ensemble->text : std::string()},
      m_members(replica.zab.self, config.ensemble),
      m_replica(replica, found.state, VirtualTime{}),
      m_timers([this](TimerKind kind, VirtualTime time) { wakeAt(kind, time); }),
      m_clients(
          loop, m_config, [this](const node::Input& input) { feed(input); }, m_replica),
      m_timeSlicer(loop, maxHold(config),
                   {[this] { m_clients.resume(); },
                    [this] { flush(); },
                    {[this] { return reportDurable(); }, [this] { return runDeferredWork(); },
                     [this] { return m_quorum && m_quorum->resume(); }}}),
      m_electionPort(loop),
      m_sinceSnapshot(found.sinceSnapshot),
      m_supervisor(std::move(supervisor)),
      m_recorder(std::move(recorder)) {
    if (m_supervisor.inputs)
        m_inputLogHeader = std::make_unique<replay::Header>(replay::Header{replica, found.state, 0});
    const zab::Core& core = m_replica.peer().core();
    if (const zab::EnsemblePtr& active = core.ensemble()) {
        const zab::EnsemblePtr& proposed = core.proposedEnsemble();
        m_members.update(active->list, proposed ? &proposed->list : nullptr);
    }
    for (auto& wakeUp : m_wakeUps)
        wakeUp.emplace(loop);
    if (!config.isEnsemble()) return;
    ElectionConnectionManager::Callbacks votes;
    votes.received = [this](NodeId from, const codec::ElectionNotification& n) {
        if (const auto vote = wire::decodeVote(n)) feed(zab::Input{zab::Received{from, 0, *vote}});
    };
    votes.connected = [this](NodeId peer, control::LinkName link) {
        if (m_recorder) m_recorder->electionConnected(peer, link);
    };
    votes.sent = [this](NodeId to, const zab::Notification& vote, bool waits) {
        const std::uint64_t name = m_recorder ? m_recorder->voteSent(to, vote, waits) : 0;
        flushTrace();
        return name;
    };
    votes.released = [this](std::uint64_t vote) {
        m_recorder->voteReleased(vote);
        flushTrace();
    };
    votes.dropped = [this](std::uint64_t vote, trace::DropReason reason) { m_recorder->voteDropped(vote, reason); };
    votes.unreachable = [this](NodeId peer) {
        const bool isAwaited = m_config.finalizeWait || m_startupWait.isActive(now());
        if (!isAwaited) feed(zab::Input{zab::Unreachable{peer}});
    };
    m_election = std::make_unique<ElectionConnectionManager>(m_electionPort, m_config, m_sender, m_members, m_faults,
                                                             std::move(votes));
    m_quorum =
        std::make_unique<QuorumConnectionManager>(loop, m_config, m_sender, m_members, m_faults, m_timeSlicer,
                                                  [this](zab::Input input) { feed(node::Input{std::move(input)}); });
}

Server::~Server() = default;

/// Returns the client address from this server's configuration entry, or else from clientPort. The port is 0 if there
/// is none.
config::HostPort Server::clientAddress() const {
    const bool inList = m_election && m_members.own().client;
    return inList ? *m_members.own().client : m_config.client.value_or(config::HostPort{});
}

std::string Server::listen() {
    const auto at = [](const config::HostPort& where, const std::string& problem) {
        return problem.empty() ? problem : fmt::format("{}:{}: {}", where.host, where.port, problem);
    };
    if (m_election) {
        const config::ServerLine& own = m_members.own();
        if (std::string problem = at(own.election, m_election->listen()); !problem.empty()) return problem;
        if (std::string problem = at(own.quorum, m_quorum->resolveOwnAddress()); !problem.empty()) return problem;
    }
    const config::HostPort client = clientAddress();
    if (client.port == 0) return "clientPort is not set";
    return at(client, m_clients.listen(client));
}

/// Applies a configuration change to the members, ports and files. Existing clients stay connected even if the client
/// port changes. The server fails if it cannot save the configuration for its next start.
void Server::onEnsembleChanged(const zab::EnsembleChanged& ensemble) {
    const config::ServerLine before = m_members.own();
    const config::HostPort clientBefore = clientAddress();
    m_members.update(ensemble.active->list, ensemble.proposed ? &ensemble.proposed->list : nullptr);
    m_election->updateEnsemble(ensemble.active);
    const config::ServerLine& own = m_members.own();
    const auto logFailure = [](const char* what, const std::string& problem) {
        if (!problem.empty()) logLine(Level::Error, fmt::format("{}: {}", what, problem));
    };
    if (own.election != before.election) logFailure("cannot listen on the new election port", m_election->listen());
    if (own.quorum != before.quorum) logFailure("cannot resolve the new quorum address", m_quorum->resolveOwnAddress());
    const config::HostPort client = clientAddress();
    if (client.port != 0 && client != clientBefore)
        logFailure("cannot listen on the new client port", m_clients.listen(client));
    if (const std::string problem = saveEnsemble(m_config, m_sender.self, ensemble); !problem.empty()) {
        const std::string fallbackError = saveEnsembleFallback(m_config, *ensemble.active);
        if (!fallbackError.empty()) return fail("cannot save the configuration: " + fallbackError);
        logLine(Level::Warn, "saved the configuration in dataDir because zoo.cfg could not be updated: " + problem);
    }
    std::string line = fmt::format("configuration {:#x} is active", ensemble.active->version());
    if (ensemble.proposed) line += fmt::format(", {:#x} is proposed", ensemble.proposed->version());
    logLine(Level::Info, line);
}

void Server::executeCommand(const control::ControlCommand& command) {
    std::visit(overload{
                   [&](const node::OneOf<control::CutLink, control::DelayLink> auto& o) {
                       m_faults.apply(o);
                       if (m_election) m_election->applyFaults(o.peer);
                       if (m_quorum) m_quorum->applyFaults(o.peer);
                   },
                   [&](const control::ResetLink& o) {
                       if (m_quorum) m_quorum->reset(o.peer);
                   },
                   [&](const control::ExpireSession& o) { feed(node::ExpireSession{o.session}); },
                   [&](const control::DropClient& o) { m_clients.drop(o.session); },
                   [&](const control::SetClientFault& o) { m_clients.setFault(o); },
                   [&](const control::SetDiskFault& o) { m_disk->setFault(o.change); },
               },
               command);
}

void Server::begin(DataDirectory files, storage::Store store) {
    DiskThread::Callbacks callbacks;
    callbacks.durable = [this](std::uint64_t id) { asio::post(m_loop, [this, id] { onDurable(id); }); };
    callbacks.failed = [this](const std::string& reason) { asio::post(m_loop, [this, reason] { fail(reason); }); };
    m_disk = std::make_unique<DiskThread>(std::move(files), std::move(store), std::move(callbacks));
    for (const control::ControlCommand& command : m_supervisor.commands)
        executeCommand(command);
    node::Effects effects;
    m_replica.start(effects);
    if (const auto inputLogHeader = std::exchange(m_inputLogHeader, nullptr)) {
        inputLogHeader->fingerprint = replay::fingerprintOf(effects, inputLogHeader->config.zab);
        m_supervisor.inputs(replay::encode(*inputLogHeader));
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
    m_clients.scheduleSlices(m_replica.yieldedConnections());
    if (m_supervisor.inputs) {
        const std::uint64_t done = replay::fingerprintOf(effects, m_replica.peer().core().config);
        m_supervisor.inputs(replay::encode(replay::Step{at, m_originMs, input, done}));
    }
    for (node::Effect& effect : effects)
        execute(effect);
    effects.clear();
    m_effects = std::move(effects);
    // ClientConnectionManager accounts for client time, but a long client step also delays other work.
    const std::chrono::microseconds taken((now() - at).us);
    if (std::holds_alternative<zab::Input>(input) || taken > TimeBudget) m_timeSlicer.spend(taken);
    m_timeSlicer.hold(m_replica.isPreparingCommit());
    m_timeSlicer.setUrgent(m_replica.delaysWrites());
    if (m_replica.hasDeferredWork()) m_timeSlicer.schedule();
    updateStatus();
    flushSoon();
}

void Server::record(const zab::Input& input) {
    if (std::holds_alternative<zab::Persisted>(input)) return;  // onDurable() has recorded it
    m_recorder->updateClock();
    std::visit(overload{
                   [&](const zab::ConnectionUp& e) {
                       m_recorder->opened(e.peer, e.connection, *m_quorum->nameOf(e.connection));
                   },
                   [&](const zab::ConnectionDown& e) { m_recorder->closed(e.peer, e.connection); },
                   [&](const zab::Received& e) { m_recorder->received(e.from, e.connection, e.message); },
                   [&](const zab::TimerFired& e) { m_recorder->timerFired(e.timer); },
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
                if (m_recorder) m_recorder->timerSet(e);
                m_timers.set(e.timer, now() + e.delay);
            },
            [&](zab::CancelTimer& e) {
                if (m_recorder) m_recorder->timerCancelled(e.timer);
                m_timers.cancel(e.timer);
            },
            [&](zab::Dial& e) { m_quorum->dial(e.peer); },
            [&](zab::CloseConnection& e) {
                if (e.connection == 0) return m_quorum->cancelDial(e.peer);
                m_outbox.onClosed(e.peer, e.connection);
                if (m_recorder) m_recorder->closed(e.peer, e.connection);
                m_quorum->close(e.connection);
            },
            [&](zab::Emit& e) {
                // Log why this server is starting a new election.
                if (std::holds_alternative<trace::Notice>(e.event.event)) logLine(Level::Info, e.event.text->english);
                if (m_recorder) m_recorder->emitted(e.event);
            },
            [&](const zab::EnsembleChanged& e) { onEnsembleChanged(e); },
            [&](const zab::RestartReplica& e) {
                m_restartRequest = e.source;
                m_loop.stop();
            },
            [&](node::ClientSend& e) { m_clients.send(std::move(e)); },
            [&](node::ClientClose& e) { m_clients.close(e.connection); },
            [&](const node::EnvironmentRequest& e) { replyWithEnvironment(e); },
        },
        effect);
}

void Server::replyWithEnvironment(const node::EnvironmentRequest& request) {
    node::ProcessEnvironment info = collectEnvironment(m_config, m_election ? &m_members.own() : nullptr);
    const DiskThread::Times times = m_disk->times();
    info.logSyncs = times.logSyncs;
    info.snapshots = times.snapshots;
    info.connectionsRefused = m_clients.counts().refused;
    info.connectionsDropped = m_clients.counts().dropped;
    info.sessionlessExpired = m_clients.counts().sessionless;
    std::string response = m_replica.describe(request.word, info);
    if (!response.empty()) m_clients.send({request.connection, std::move(response)});
    if (request.word != "srst") return;
    m_disk->resetTimes();
    m_clients.resetCounts();
}

void Server::transmit(const zab::Send& send) {
    if (const auto* vote = std::get_if<zab::Notification>(&send.message)) {
        if (m_election) m_election->send(send.to, *vote);
    } else if (m_quorum) {
        const auto& packet = std::get<zab::QuorumPacket>(send.message);
        if (m_recorder) m_recorder->sent(send.to, send.connection, packet);
        m_quorum->send(send.connection, packet);
    }
}

void Server::submit(zab::Persist&& persist) {
    if (std::holds_alternative<zab::AppendTxn>(persist.op)) ++m_sinceSnapshot;
    m_commitBatcher.onSubmitted(persist, m_replica);
    if (m_recorder) m_recorder->submitted(persist);
    if (const auto* save = std::get_if<zab::SaveSnapshot>(&persist.op); save && save->hasDiverged) backUpDivergedData();
    m_pendingPersists.push_back(std::move(persist));
}

void Server::onDurable(std::uint64_t id) {
    m_durable = std::max(m_durable, id);
    reportDurable();
}

/// Reports durable persists to the replica as far as the time slice allows. Returns true if more remain.
bool Server::reportDurable() {
    while (m_outbox.persisted() < m_durable && m_timeSlicer.acceptsInput()) {
        const std::uint64_t id = m_commitBatcher.nextBatchEnd(m_durable);
        if (m_recorder) {
            m_recorder->updateClock();
            m_recorder->durable(id);
        }
        m_outbox.onPersisted(id, [this](const zab::Send& send) { transmit(send); });
        feed(zab::Input{zab::Persisted{id}});
        saveSnapshotWhenDue();
    }
    return m_outbox.persisted() < m_durable;
}

/// Runs one slice of the replica's deferred work. Returns true if more remains.
bool Server::runDeferredWork() {
    if (m_replica.hasDeferredWork() && m_timeSlicer.hasTime()) feed(node::ClientSlice{});
    return m_replica.hasDeferredWork();
}

void Server::saveSnapshotWhenDue() {
    if (!m_replica.serving() || m_sinceSnapshot < m_config.snapCount) return;
    m_sinceSnapshot = 0;
    m_disk->submit(m_pendingPersists);
    const zab::SnapshotPtr snapshot = m_replica.peer().core().snapshotNow();
    if (m_recorder) m_recorder->snapshotStarted(snapshot->zxid());
    m_disk->saveSnapshot(snapshot);
}

void Server::wakeAt(TimerKind kind, VirtualTime time) {
    asio::steady_timer& wakeUp = *m_wakeUps.at(static_cast<std::size_t>(kind));
    wakeUp.expires_at(m_begin + std::chrono::microseconds(time.us));
    wakeUp.async_wait([this, kind](const asio::error_code& error) {
        if (!error && m_timers.expire(kind, now())) feed(zab::Input{zab::TimerFired{kind}});
    });
}

/// Backs up diverged data before the leader's snapshot replaces it, since the leader may be the one that is wrong.
void Server::backUpDivergedData() {
    for (const std::filesystem::path& each : versionDirectories(m_config.dataDir, m_config.dataLogDir)) {
        const std::filesystem::path copy = unusedSiblingPath(each, ".other");
        if (const std::string problem = linkAll(each, copy, {}); !problem.empty()) return fail(problem);
        logLine(Level::Warn,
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
    if (peer.isForeign() && !std::exchange(m_loggedForeignData, true))
        logLine(Level::Error,
                "the data in " + versionDirectory(m_config.dataDir).string() +
                    " belongs to a different ensemble than the other servers. Restart this server with the correct "
                    "data or with an empty directory. If this is the data to keep because the other servers started "
                    "empty, stop all servers, move version-2 aside on the others, and restart them");
    const bool diverged = peer.serving() && peer.core().historyMatch.hasDiverged();
    if (diverged && !m_loggedDivergence)
        logLine(Level::Error,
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
    if (m_supervisor.status) m_supervisor.status(now);
    if (sameRole) return;
    std::string line = fmt::format("{}, {}", now.role, now.phase);
    if (now.leader) line += fmt::format(", leader {}, epoch {}", now.leader, now.epoch);
    logLine(Level::Info, fmt::format("{}, last zxid {:#x}", line, now.lastZxid.value));
}

/// Schedules one flush after all pending inputs, so that their output is sent together.
void Server::flushSoon() {
    if (std::exchange(m_flushing, true)) return;
    const auto flushNow = [this] {
        m_flushing = false;
        flush();
    };
    if (!m_poller.afterRound(flushNow)) asio::post(m_loop, flushNow);
}

void Server::flushTrace() {
    if (!m_recorder) return;
    if (m_replica.serving()) m_recorder->committed(m_replica.peer().core().appliedZxid());
    if (const std::string sections = m_recorder->take(); !sections.empty()) m_supervisor.trace(sections);
}

void Server::flush() {
    flushTrace();
    if (!m_pendingPersists.empty()) m_disk->submit(m_pendingPersists);
    if (m_quorum) m_quorum->flush();
    m_clients.flush();
    m_timeSlicer.endRound();
}

void Server::fail(const std::string& reason) {
    if (!m_failure.empty()) return;
    m_failure = reason;
    if (m_recorder) {
        m_recorder->updateClock();
        m_recorder->failed(reason);
        flushTrace();
    }
    m_loop.stop();
}

}  // namespace qs::host
