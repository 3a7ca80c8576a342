#include "engine/server/program/zab_server.h"

#include <utility>

#include "engine/base/format.h"
#include "engine/base/overload.h"
#include "engine/server/files/ensemble_files.h"
#include "engine/server/files/linked_copy.h"
#include "engine/server/files/log.h"
#include "engine/server/files/start_state.h"

namespace qs::server {

Result<std::unique_ptr<Server>> ZabServer::start(Startup& startup, HistoryScope scope) {
    storage::HistoryLimit limit;
    if (scope != HistoryScope::Whole) limit.txnCount = zab::Config{}.commitLogCount;
    auto recovered = recoverStateFromDisk(startup.config, startup.files, limit);
    QS_TRY(recovered);
    storage::RecoveryResult found = std::move(recovered).value();
    if (startup.recorder && scope != HistoryScope::Whole) shortenLogForTracing(found.state);
    if (startup.recorder) startup.recorder->onRecovered(found);
    std::unique_ptr<ZabServer> out(new ZabServer(startup, found));
    QS_TRY(out->listen());
    QS_TRY(out->failIfError(prepareDiskForWriting(startup.config, startup.files, found)));
    out->m_disk = std::make_unique<DiskThread<storage::Store>>(std::move(startup.files), std::move(found.store),
                                                               out->diskCallbacks());
    out->begin();
    return std::unique_ptr<Server>(std::move(out));
}

ZabServer::ZabServer(Startup& startup, const storage::RecoveryResult& found)
    : Server(startup, replica::Replica(startup.replica, found.state, VirtualTime{})),
      m_sender{startup.replica.peer.self,
               startup.replica.peer.ensemble ? startup.replica.peer.ensemble->text : std::string()},
      m_electionPort(m_loop, m_supervisor.peerPolicy),
      m_sinceSnapshot(found.txnsSinceSnapshot) {
    const zab::Core& core = m_replica.peer().core();
    if (const zab::EnsemblePtr& active = core.ensemble()) {
        const zab::EnsemblePtr& proposed = core.proposedEnsemble();
        m_members.update(active->serverList, proposed ? &proposed->serverList : nullptr);
        if (m_recorder && core.canReconfigure())
            m_recorder->onEventEmitted({zab::EnsembleChanged{active, proposed}.toEvent()});
    }
    if (!m_config.isEnsemble()) return;
    ElectionConnectionManager::Callbacks votes;
    votes.onVoteReceived = [this](NodeId from, const codec::ElectionNotification& n) {
        if (const auto vote = wire::decodeVote(n)) feedPeerInput(zab::Received{from, 0, *vote});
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
        if (!isAwaited) feedPeerInput(zab::PeerUnreachable{peer});
    };
    m_election = std::make_unique<ElectionConnectionManager>(m_electionPort, m_config, m_sender, m_members, m_faults,
                                                             std::move(votes));
    m_quorum = std::make_unique<QuorumConnectionManager>(m_loop, m_config, m_supervisor.peerPolicy, m_sender, m_members,
                                                         m_faults, m_timeSlicer,
                                                         [this](zab::Input input) { feedPeerInput(std::move(input)); });
}

Result<void> ZabServer::listenForPeers() {
    const config::ServerLine& own = m_members.ownEntry();
    QS_TRY(errorAt(own.electionAddress, m_election->listen()));
    return errorAt(own.quorumAddress, m_quorum->resolveOwnAddress());
}

void ZabServer::applyLinkFaults(NodeId peer) {
    if (m_election) m_election->applyFaults(peer);
    if (m_quorum) m_quorum->applyFaults(peer);
}

void ZabServer::resetConnections(NodeId peer) {
    if (m_quorum) m_quorum->resetConnections(peer);
}

bool ZabServer::resumePausedConnections() {
    return m_quorum && m_quorum->resumePausedConnections();
}

/// Applies a configuration change to the members, ports and files. Existing clients stay connected even if the client
/// port changes. The server fails if it cannot save the configuration for its next start.
void ZabServer::onEnsembleChanged(const zab::EnsembleChanged& ensemble) {
    const config::ServerLine before = m_members.ownEntry();
    const config::HostPort clientBefore = clientAddress();
    m_members.update(ensemble.activeEnsemble->serverList,
                     ensemble.proposedEnsemble ? &ensemble.proposedEnsemble->serverList : nullptr);
    m_election->updateEnsemble(ensemble.activeEnsemble);
    const config::ServerLine& own = m_members.ownEntry();
    const auto logFailure = [](const char* what, const Result<void>& result) {
        if (!result.ok()) logLine(LogLevel::Error, fmt::format("{}: {}", what, result.error().message()));
    };
    if (own.electionAddress != before.electionAddress)
        logFailure("cannot listen on the new election port", m_election->listen());
    if (own.quorumAddress != before.quorumAddress)
        logFailure("cannot resolve the new quorum address", m_quorum->resolveOwnAddress());
    const config::HostPort client = clientAddress();
    if (client.port != 0 && client != clientBefore)
        logFailure("cannot listen on the new client port", m_clients.listen(client));
    // A server cannot start from a configuration that excludes it. A supervisor must be able to restart a server that
    // is joining or leaving, so that server keeps its previous file.
    const bool keepsFile = m_recorder && !ensemble.activeEnsemble->serverList.servers.contains(m_sender.self);
    const Result<void> saved = keepsFile ? Result<void>() : saveEnsemble(m_config, m_sender.self, ensemble);
    Result<void> kept = saveConfigVersions(m_config, ensemble);
    if (kept.ok() && !saved.ok()) kept = saveEnsembleFallback(m_config, *ensemble.activeEnsemble);
    if (!kept.ok()) return fail("cannot save the configuration: " + kept.error().message());
    if (!saved.ok()) {
        logLine(LogLevel::Warn,
                "saved the configuration in dataDir because zoo.cfg could not be updated: " + saved.error().message());
    }
    if (m_recorder) m_recorder->onEventEmitted({ensemble.toEvent()});
    std::string line = fmt::format("configuration {:#x} is active", ensemble.activeEnsemble->version());
    if (ensemble.proposedEnsemble) line += fmt::format(", {:#x} is proposed", ensemble.proposedEnsemble->version());
    logLine(LogLevel::Info, line);
}

void ZabServer::onTimerFired(TimerKind timer) {
    feed(zab::Input{zab::TimerFired{timer}});
}

void ZabServer::feedPeerInput(zab::Input&& input) {
    if (m_recorder) record(input);
    feed(replica::Input{std::move(input)});
}

void ZabServer::record(const zab::Input& input) {
    m_recorder->updateClock();
    std::visit(
        overload{
            [&](const zab::ConnectionUp& e) {
                m_recorder->onConnectionOpened(e.peer, e.connection, m_quorum->linkNameOf(e.connection));
            },
            [&](const zab::ConnectionDown& e) { m_recorder->onConnectionClosed(e.peer, e.connection); },
            [&](const zab::Received& e) { m_recorder->onReceived(e.from, e.connection, zab::kindOf(e.message)); },
            [](const auto&) {},
        },
        input);
}

void ZabServer::executeProtocolEffect(replica::Effect& effect) {
    std::visit(
        overload{
            [&](zab::Send& e) { m_outbox.send(std::move(e), [this](const zab::Send& send) { transmit(send); }); },
            [&](zab::Persist& e) { submit(std::move(e)); },
            [&](zab::Dial& e) { m_quorum->dial(e.peer); },
            [&](zab::CloseConnection& e) {
                if (e.connection == 0) return m_quorum->cancelDial(e.peer);
                m_outbox.onClosed(e.peer, e.connection);
                if (m_recorder) m_recorder->onConnectionClosed(e.peer, e.connection);
                m_quorum->close(e.connection);
            },
            [&](const zab::EnsembleChanged& e) { onEnsembleChanged(e); },
            [&](const zab::RestartReplica&) {
                m_requestsRestart = true;
                m_loop.stop();
            },
            [](const auto&) { QS_CHECK(false); },
        },
        effect);
}

void ZabServer::transmit(const zab::Send& send) {
    if (const auto* vote = std::get_if<zab::Notification>(&send.message)) {
        if (m_election) m_election->send(send.to, *vote);
    } else if (m_quorum) {
        const auto& packet = std::get<zab::QuorumPacket>(send.message);
        if (m_recorder) m_recorder->onPacketSent(send.to, send.connection, packet);
        m_quorum->send(send.connection, packet);
    }
}

void ZabServer::submit(zab::Persist&& persist) {
    if (std::holds_alternative<zab::AppendTxn>(persist.op)) ++m_sinceSnapshot;
    m_commitBatcher.onSubmitted(persist, m_replica);
    if (m_recorder) m_recorder->onPersistSubmitted(persist);
    if (const auto* save = std::get_if<zab::SaveSnapshot>(&persist.op); save && save->hasDiverged) backUpDivergedData();
    m_pendingPersists.push_back(std::move(persist));
}

bool ZabServer::reportDurable() {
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

void ZabServer::saveSnapshotWhenDue() {
    if (!m_replica.serving() || m_sinceSnapshot < m_config.snapCount || !failureReason().empty()) return;
    m_sinceSnapshot = 0;
    m_disk->submit(m_pendingPersists);
    const zab::SnapshotPtr snapshot = m_replica.peer().core().takeSnapshot();
    if (m_recorder) m_recorder->onSnapshotStarted(snapshot->zxid());
    m_disk->saveSnapshot(snapshot);
}

/// Backs up diverged data before the leader's snapshot replaces it, since the leader may be the one that is wrong.
void ZabServer::backUpDivergedData() {
    for (const std::filesystem::path& each : versionDirectories(m_config.dataDir, m_config.dataLogDir)) {
        const std::filesystem::path copy = unusedSiblingPath(each, ".other");
        if (const auto error = hardLinkDirectory(each, copy).failure()) return fail(error->message());
        logLine(LogLevel::Warn,
                "replacing diverged local data with the leader's snapshot; the old data is saved in " + copy.string());
    }
}

control::Status ZabServer::afterStep() {
    const zab::Peer& peer = m_replica.peer();
    m_startupWait.observe(peer);
    if (m_quorum) {
        const Result<void> listening = m_quorum->setListening(m_replica.acceptsLearners());
        if (!listening.ok()) fail("cannot listen on the quorum port: " + listening.error().message());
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
    if (m_recorder && m_replica.serving()) m_recorder->setCommittedZxid(peer.core().appliedZxid());
    return {peer.role(),        peer.phase(), peer.leader(), peer.epoch(), peer.core().history().lastZxid(),
            m_replica.serving()};
}

std::string ZabServer::describeProgress(const control::Status& status) const {
    std::string leader = status.leader ? fmt::format(", leader {}", status.leader) : "";
    if (status.leader && status.epoch.value != 0) leader += fmt::format(", epoch {}", status.epoch);
    return fmt::format("{}, last zxid {:#x}", leader, status.lastZxid.value);
}

void ZabServer::flushProtocol() {
    // After a failure, the pending writes may include a configuration that saveConfigVersions() has not recorded.
    if (!m_pendingPersists.empty() && failureReason().empty()) m_disk->submit(m_pendingPersists);
    if (m_quorum) m_quorum->flush();
}

}  // namespace qs::server
