#include "tests/operator_fuzz/file_server.h"

#include <fstream>
#include <utility>

#include "engine/base/format.h"
#include "engine/base/io/read_file.h"
#include "engine/base/overload.h"
#include "engine/protocols/common/outbox.h"
#include "engine/server/files/ensemble_files.h"
#include "engine/server/files/start_state.h"
#include "engine/server/files/whole_file.h"
#include "engine/server/net/election_connection_manager.h"
#include "engine/server/net/replica_timers.h"
#include "engine/server/storage/memory_files.h"
#include "engine/server/wire/peer_packets.h"
#include "tests/support/results.h"

namespace qs::fuzz {

namespace fs = std::filesystem;

namespace {

constexpr std::int64_t WallMs = 1'700'000'000'000;  ///< The wall-clock time at virtual time 0.
/// The maximum interval between the votes of a LOOKING server. ZooKeeper's default is longer than a whole run.
constexpr VirtualTime VoteInterval = VirtualTime::ofMs(1000);
constexpr std::int32_t SessionTimeoutMs = 600'000;  ///< Long enough that no session expires during a run.
constexpr std::int64_t MaxWriteMs = 15;

/// A file system that records which directories have been synced.
struct RecordingFileSystem : server::FileSystem {
    std::error_code syncDirectory(const fs::path& directory) override {
        synced.insert(directory);
        return {};
    }
    std::set<fs::path> synced;
};

}  // namespace

std::string readBytes(const fs::path& file) {
    constexpr std::size_t MaxBytes = 256UZ << 20U;
    const auto bytes = io::readFile(file.string(), MaxBytes);
    return bytes ? *bytes : std::string();
}

struct FileServer::Process {
    /// The connection of the server's only client.
    struct Client {
        ConnectionId connection;  ///< Unset while the client is disconnected.
        codec::FrameReader replies;
        bool hasConnectResponse = false;
        std::int32_t lastXid = 0;
        /// The paths that pending requests create, keyed by xid.
        std::map<std::int32_t, std::string> createdPaths;
    };
    /// The election connections, together with the objects that must outlive them.
    struct Election {
        wire::SenderInfo speaker;
        server::PeerAddressBook members;
        std::unique_ptr<server::Transport> port;
        server::LinkFaults faults = {};  ///< Always empty, because PeerNetwork injects the faults.
        std::unique_ptr<server::ElectionConnectionManager> links = {};
    };

    /// Executes the first `count` file operations.
    void write(const storage::FileSteps& steps, std::size_t count = SIZE_MAX) {
        for (std::size_t i = 0; i < std::min(count, steps.size()); ++i) {
            const std::string problem = test::messageOf(files.execute(steps[i].op));
            QS_CHECK(problem.empty());
        }
    }
    storage::FileSteps snapshotSteps() { return store.snapshotAndRollLog(*replica.peer().core().takeSnapshot()); }

    Mode mode;
    config::ZooConfig config;
    server::DataDirectory files;
    storage::Store store;
    std::size_t sinceSnapshot = 0;
    replica::Replica replica;
    server::ReplicaTimers timers;
    bool isExiting = false;  ///< If true, the replica receives no more inputs.
    std::vector<zab::Persist> pendingWrites = {};
    bool isWriteScheduled = false;
    protocols::Outbox<zab::PeerMessage> outbox = {};
    Client client = {};
    std::optional<Election> election = {};  ///< Empty for a standalone server.
};

FileServer::FileServer(NodeId id, fs::path folder, const Settings& settings, Scheduler& scheduler, PeerNetwork& network,
                       Observer& observer)
    : m_id(id),
      m_folder(std::move(folder)),
      m_settings(settings),
      m_scheduler(scheduler),
      m_network(network),
      m_observer(observer) {
    fs::create_directories(m_folder / "data");
    std::ofstream(m_folder / "zoo.cfg") << configText(Mode::Member);
    std::ofstream(m_folder / "alone.cfg") << configText(Mode::Standalone);
}

// NOLINTNEXTLINE(bugprone-exception-escape): Only a failed QS_CHECK throws.
FileServer::~FileServer() {
    terminate();
}

bool FileServer::isStandalone() const {
    return m_process && m_process->mode == Mode::Standalone;
}

bool FileServer::isServing() const {
    return m_process && !isStandalone() && !m_process->isExiting && peer().serving();
}

bool FileServer::acceptsLearners() const {
    return m_process && !isStandalone() && m_process->replica.acceptsLearners();
}

const zab::Peer& FileServer::peer() const {
    return m_process->replica.peer();
}

bool FileServer::hasPendingWrites() const {
    return !m_process->pendingWrites.empty();
}

// --- Configuration -------------------------------------------------------------------------------------------------

config::ServerLine FileServer::serverLineFor(NodeId id, bool observer) {
    const auto port = static_cast<std::uint16_t>(100 * id.value);
    return {id, {"h", port}, {"h", static_cast<std::uint16_t>(port + 1)}, observer, {}};
}

std::string FileServer::configText(Mode mode) const {
    std::string out = fmt::format(
        "tickTime=100\ninitLimit=20\nsyncLimit=4\nmaxSessionTimeout={}\nclientPort=2181\n"
        "forceSync=no\npreAllocSize=0\nsnapCount={}\nskipACL=yes\njute.maxbuffer={}\ndataDir={}\n",
        SessionTimeoutMs, m_settings.snapCount, PeerNetwork::MaxTxnBytes / 2, (m_folder / "data").string());
    if (mode == Mode::Standalone) return out;
    out += "reconfigEnabled=true\nstandaloneEnabled=false\n";
    NodeSet known = m_settings.initialVoters;
    known.insert(m_id);
    for (const NodeId n : known.nodes())
        out += fmt::format("server.{}=h:{}:{}\n", n, 100 * n.value, 100 * n.value + 1);
    return out;
}

Result<config::ZooConfig> FileServer::readConfig(Mode mode) const {
    const std::string file = (m_folder / (mode == Mode::Standalone ? "alone.cfg" : "zoo.cfg")).string();
    const auto readText = [](const std::string& path) -> Result<std::string> { return server::readFileOrEmpty(path); };
    return config::parseZooConfig(server::readFileOrEmpty(file), file, readText);
}

void FileServer::setConfigVersion(Zxid version) {
    const config::ZooConfig config = readConfig(Mode::Member).value();
    const auto active =
        std::make_shared<const zab::Ensemble>(zab::Ensemble(config.ensemble).withVersion(version.value));
    QS_CHECK(test::messageOf(server::saveEnsemble(config, m_id, {active, nullptr})).empty());
}

/// Creating a directory in place of the temporary file makes server::replaceFile() fail, even for root.
void FileServer::makeConfigReadOnly() {
    fs::create_directory(m_folder / "zoo.cfg.tmp");
}

void FileServer::setFallbackConfigReadOnly(bool readOnly) {
    m_fallbackConfigIsReadOnly = readOnly;
    std::error_code ignored;
    if (!readOnly) fs::remove(dataDirectory() / "zoo.cfg.kept.tmp", ignored);
    if (readOnly && m_process) fs::create_directory(dataDirectory() / "zoo.cfg.kept.tmp");
}

void FileServer::saveConfiguration(const zab::EnsembleChanged& ensemble) {
    Process& p = *m_process;
    p.election->members.update(ensemble.activeEnsemble->serverList,
                               ensemble.proposedEnsemble ? &ensemble.proposedEnsemble->serverList : nullptr);
    p.election->links->updateEnsemble(ensemble.activeEnsemble);
    m_observer.onConfiguration(*this, *ensemble.activeEnsemble);
    if (ensemble.proposedEnsemble) m_observer.onConfiguration(*this, *ensemble.proposedEnsemble);
    const std::string problem = test::messageOf(server::saveEnsemble(p.config, m_id, ensemble));
    QS_CHECK(test::messageOf(server::saveConfigVersions(p.config, ensemble)).empty());
    if (problem.empty()) return;
    if (!test::messageOf(server::saveEnsembleFallback(p.config, *ensemble.activeEnsemble)).empty())
        return exitAfterStep(false);
    m_observer.onConfigSavedInDataDir(*this);
}

// --- Process -------------------------------------------------------------------------------------------------------

void FileServer::start(Mode mode) {
    if (const std::string problem = tryStart(mode); !problem.empty()) m_observer.onStartFailed(*this, problem);
}

std::string FileServer::tryStart(Mode mode) {
    QS_CHECK(!m_process);
    ++m_starts;
    const bool standalone = mode == Mode::Standalone;
    const auto config = readConfig(mode);
    if (!config) return config.error().message();
    if (!fs::exists(dataDirectory())) m_diskEntryIsSynced = false;
    RecordingFileSystem fileSystem;
    auto opened = server::openDataDirectory(*config, {}, fileSystem);
    if (fileSystem.synced.contains(fs::absolute(m_folder / "data"))) m_diskEntryIsSynced = true;
    if (!opened) return opened.error().message();
    if (m_fallbackConfigIsReadOnly) fs::create_directory(dataDirectory() / "zoo.cfg.kept.tmp");

    replica::ReplicaConfig replica =
        server::makeReplicaConfig(*config, standalone ? NodeId{1} : m_id, WallMs,
                                  standalone ? 0 : m_scheduler.rng().next(), trace::TraceLevel::Full);
    replica.acceptsClientReconfig = true;  // As on a server that is not traced.
    replica.peer.commitLogCount = m_settings.commitLogCount;
    replica.peer.maxNotificationInterval = VoteInterval;
    const storage::HistoryLimit keep =
        mode == Mode::WholeLog ? storage::HistoryLimit{} : storage::HistoryLimit{m_settings.commitLogCount};
    server::DataDirectory files = std::move(opened).value();
    auto recovered = server::recoverStateFromDisk(*config, files, keep);
    if (!recovered) return recovered.error().message();
    storage::RecoveryResult found = std::move(recovered).value();
    if (std::string problem = test::messageOf(server::prepareDiskForWriting(*config, files, found)); !problem.empty())
        return problem;

    const auto wakeAt = [this](TimerKind kind, VirtualTime time) {
        scheduleAfter(time - m_scheduler.now(), [this, kind] {
            if (m_process->timers.onWakeUp(kind, m_scheduler.now())) handleInput(zab::Input{zab::TimerFired{kind}});
        });
    };
    m_process.reset(new Process{mode, *config, std::move(files), std::move(found.store), found.txnsSinceSnapshot,
                                replica::Replica(replica, found.state, m_scheduler.now()),
                                server::ReplicaTimers(wakeAt)});
    if (!standalone) openElectionPort(replica.peer.ensemble);
    replica::Effects effects;
    m_process->replica.start(effects);
    execute(effects);
    return {};
}

void FileServer::openElectionPort(const zab::EnsemblePtr& ensemble) {
    // To start a server that was removed from the ensemble, an operator must first add it to its own zoo.cfg.
    config::ServerList list = m_process->config.ensemble;
    list.servers.emplace(m_id, serverLineFor(m_id, false));
    m_process->election = Process::Election{
        {m_id, ensemble->text}, server::PeerAddressBook(m_id, list), m_network.createElectionTransport(m_id)};
    Process::Election& e = *m_process->election;
    const zab::EnsemblePtr& proposed = peer().core().proposedEnsemble();
    e.members.update(peer().core().ensemble()->serverList, proposed ? &proposed->serverList : nullptr);
    if (proposed) m_observer.onConfiguration(*this, *proposed);
    server::ElectionConnectionManager::Callbacks reports;
    reports.onVoteReceived = [this](NodeId from, const codec::ElectionNotification& n) {
        if (const auto vote = wire::decodeVote(n)) handleInput(zab::Input{zab::Received{from, 0, *vote}});
    };
    reports.onPeerUnreachable = [this](NodeId other) { handleInput(zab::Input{zab::PeerUnreachable{other}}); };
    reports.onConnected = [](NodeId, auto) {};
    reports.onVoteSent = [](NodeId, const zab::Notification&, bool) { return std::uint64_t{0}; };
    reports.onVoteReleased = [](std::uint64_t) {};
    reports.onVoteDropped = [](std::uint64_t, trace::DropReason) {};
    e.links = std::make_unique<server::ElectionConnectionManager>(*e.port, m_process->config, e.speaker, e.members,
                                                                  e.faults, reports);
    QS_CHECK(test::messageOf(e.links->listen()).empty());
}

void FileServer::scheduleAfter(VirtualTime delay, std::function<void()> task) {
    m_scheduler.scheduleAfter(delay, [this, starts = m_starts, task = std::move(task)] {
        if (m_process && m_starts == starts) task();
    });
}

void FileServer::handleInput(const replica::Input& input) {
    if (!m_process || m_process->isExiting) return;
    replica::Effects effects;
    m_process->replica.step(input, m_scheduler.now(), effects);
    execute(effects);
}

void FileServer::execute(replica::Effects& effects) {
    Process& p = *m_process;
    const auto handlers = overload{
        [&](zab::Send& e) { p.outbox.send(std::move(e), [this](const zab::Send& message) { transmit(message); }); },
        [&](zab::Persist& e) {
            if (std::holds_alternative<zab::AppendTxn>(e.op)) ++p.sinceSnapshot;
            p.pendingWrites.push_back(std::move(e));
        },
        [&](const zab::SetTimer& e) { p.timers.set(e.timer, m_scheduler.now() + e.delay); },
        [&](const zab::CancelTimer& e) { p.timers.cancel(e.timer); },
        [&](const zab::Dial& e) {
            scheduleAfter(m_scheduler.networkLatency(), [this, e] { m_network.connect(m_id, e.peer); });
        },
        [&](const zab::CloseConnection& e) {
            p.outbox.onClosed(e.peer, e.connection);
            m_network.close(e.connection, m_id);
        },
        [&](const zab::Emit& e) { m_observer.onEvent(*this, e.event); },
        [&](const zab::RestartReplica&) { exitAfterStep(true); },
        [&](const zab::EnsembleChanged& e) { saveConfiguration(e); },
        [](const OneOf<multipaxos::Send, multipaxos::Persist, raft::Consensus::Send, raft::Persist> auto&) {
            QS_CHECK(false);
        },
        [&](const replica::ClientSend& e) { onReply(e.bytes); },
        [&](const replica::ClientClose&) { p.client = {}; },
        [](const replica::EnvironmentRequest&) {},
    };
    for (replica::Effect& effect : effects)
        std::visit(handlers, effect);
    scheduleWrite();
}

void FileServer::transmit(const zab::Send& message) {
    const auto* vote = std::get_if<zab::Notification>(&message.message);
    if (vote) return m_process->election->links->send(message.to, *vote);
    m_network.send(m_id, message);
}

/// Ends the process after the current step. If `restarts` is set, starts a new process with the full log.
void FileServer::exitAfterStep(bool restarts) {
    if (std::exchange(m_process->isExiting, true)) return;
    scheduleAfter({}, [this, restarts] {
        crash();
        m_observer.onExited(*this, restarts);
        if (restarts) start(Mode::WholeLog);
    });
}

/// Ends the process without any further file operation.
void FileServer::terminate() {
    m_network.disconnect(m_id);
    m_process.reset();
}

// --- Disk ----------------------------------------------------------------------------------------------------------

void FileServer::scheduleWrite() {
    Process& p = *m_process;
    if (p.pendingWrites.empty() || std::exchange(p.isWriteScheduled, true)) return;
    scheduleAfter(m_scheduler.randomDelay(MaxWriteMs), [this, &p] {
        if (p.isExiting) return;
        p.isWriteScheduled = false;
        const std::vector<zab::Persist> batch = std::exchange(p.pendingWrites, {});
        p.write(p.store.write(batch));
        p.outbox.onPersisted(batch.back().id, [this](const zab::Send& message) { transmit(message); });
        handleInput(zab::Input{zab::Persisted{batch.back().id}});
        if (p.isExiting || !p.replica.serving() || hasPendingWrites() || p.sinceSnapshot < p.config.snapCount) return;
        p.sinceSnapshot = 0;
        p.write(p.snapshotSteps());
    });
}

/// Returns the file operations of the pending writes. A serving replica may also be about to save a snapshot.
storage::FileSteps FileServer::pendingSteps() {
    storage::FileSteps steps = m_process->store.write(m_process->pendingWrites);
    if (m_process->replica.serving() && m_scheduler.rng().withProbability(1, 4)) {
        const storage::FileSteps snapshot = m_process->snapshotSteps();
        steps.insert(steps.end(), snapshot.begin(), snapshot.end());
    }
    return steps;
}

void FileServer::crash() {
    if (!m_process) return;
    storage::FileSteps steps = pendingSteps();
    std::size_t done = m_scheduler.rng().uniformBelow(steps.size() + 1);
    if (auto* append = done < steps.size() ? std::get_if<storage::Append>(&steps[done].op) : nullptr) {
        append->bytes.resize(m_scheduler.rng().uniformBelow(append->bytes.size() + 1));  // Simulate a torn write.
        ++done;
    }
    m_process->write(steps, done);
    terminate();
}

void FileServer::losePower() {
    if (m_process) losePendingSteps();
    if (m_diskEntryIsSynced || !fs::exists(dataDirectory()) || m_scheduler.rng().withProbability(1, 2)) return;
    fs::remove_all(dataDirectory());
    m_observer.onUnsyncedDataLost(*this);
}

/// Ends the process during its pending file operations. storage::MemoryFiles decides what remains on the disk.
void FileServer::losePendingSteps() {
    const storage::FileSteps steps = pendingSteps();
    const std::size_t done = m_scheduler.rng().uniformBelow(steps.size() + 1);
    storage::MemoryFiles model;
    const std::vector<std::string> names = m_process->files.fileNames().value();
    for (const std::string& name : names) {
        model.execute(storage::Create{name});
        model.overwrite(name, readBytes(dataDirectory() / name));
    }
    model.execute(storage::SyncDirectory{});
    for (std::size_t i = 0; i < done; ++i)
        model.execute(steps[i].op);
    m_process->write(steps, done);
    const storage::FileContentMap written = model.readAllFiles();
    model.simulatePowerFailure(m_scheduler.rng());
    const storage::FileContentMap remaining = model.readAllFiles();
    terminate();
    if (remaining == written) return;
    for (const auto& [name, bytes] : written)
        if (!remaining.contains(name)) fs::remove(dataDirectory() / name);
    for (const auto& [name, bytes] : remaining)
        std::ofstream(dataDirectory() / name, std::ios::binary) << bytes;
    m_observer.onUnsyncedDataLost(*this);
}

// --- Client --------------------------------------------------------------------------------------------------------

void FileServer::send(const codec::Request& request, const std::string& createdPath) {
    if (!m_process || m_process->isExiting) return;
    Process::Client& client = m_process->client;
    if (!client.connection) {
        client.connection = ConnectionId{++m_lastClient};
        handleInput(replica::ClientOpened{client.connection});
        codec::ConnectRequest hello;
        hello.timeoutMs = SessionTimeoutMs;
        handleInput(replica::ClientReceived{client.connection, codec::encodeConnectRequest(hello)});
    }
    if (!client.connection) return;  // The server is not serving and has closed the connection.
    const std::int32_t xid = ++client.lastXid;
    if (!createdPath.empty()) client.createdPaths[xid] = createdPath;
    handleInput(replica::ClientReceived{client.connection, codec::encodeRequest(xid, request)});
}

void FileServer::onReply(const std::string& bytes) {
    Process::Client& client = m_process->client;
    client.replies.feed(bytes);
    while (const auto payload = client.replies.next()) {
        if (!std::exchange(client.hasConnectResponse, true)) continue;
        const auto header = codec::decodeReplyHeader(*payload);
        if (!header) continue;
        const auto path = client.createdPaths.extract(header->xid);
        if (path && header->error == tree::ErrorCode::Ok) m_observer.onAcknowledged(*this, path.mapped(), header->zxid);
    }
}

}  // namespace qs::fuzz
