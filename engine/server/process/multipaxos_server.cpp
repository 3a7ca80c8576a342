#include "engine/server/process/multipaxos_server.h"

#include "engine/base/format.h"
#include "engine/base/overload.h"
#include "engine/server/files/log.h"

namespace qs::server {

namespace {

/// While more bytes than this wait for the disk, the server reads nothing from its peers.
constexpr std::size_t MaxUnsyncedBytes = std::size_t{64} << 20U;
/// A log of this size is compacted even before snapCount is reached. Recovery reads the whole log into memory.
constexpr std::size_t MaxLogBytes = std::size_t{64} << 20U;
/// After a server has fetched entries, recovery cannot execute its later votes, so it needs a snapshot this many times
/// sooner.
constexpr std::size_t UrgencyAfterFetch = 64;

}  // namespace

Result<std::unique_ptr<Server>> MultiPaxosServer::start(Startup& startup) {
    const config::ZooConfig& config = startup.config;
    const Membership& membership = startup.replica.peer.membership;
    // A ballot cannot encode ID 0, and the sessions of server 255 would look like TTL znodes in a snapshot.
    if (membership.allMembers().contains(NodeId{0}) || membership.allMembers().contains(NodeId{NodeId::Max}))
        return Error{config.filePath, "server IDs must be between 1 and 254 with consensus=multipaxos"};
    if (config.reconfigEnabled) logLine(LogLevel::Warn, "reconfigEnabled is ignored with consensus=multipaxos");
    if (config.readOnlyModeEnabled)
        logLine(LogLevel::Warn, "readonlymode.enabled is ignored with consensus=multipaxos");

    const std::string owner =
        fmt::format("server {} with {}", startup.replica.peer.self, multipaxos::describeMembers(membership));
    const auto found = storage::recoverVotes(startup.files, owner);
    if (!found) return Error{config.dataDir, found.error().message()};
    if (found->hadTornWrite)
        logLine(LogLevel::Warn, fmt::format("discarding the torn or corrupt last write at byte {} of {}",
                                            found->logBytes, multipaxos::LogFileName));
    if (startup.recorder) startup.recorder->onRecovered(*found);
    std::unique_ptr<MultiPaxosServer> out(new MultiPaxosServer(startup, *found));
    std::string problem = out->listen();
    if (problem.empty()) problem = startup.files.prepare();
    for (const storage::FileStep& step : found->repairSteps)
        if (problem.empty()) problem = startup.files.execute(step.op);
    if (!problem.empty()) return Error{{}, problem};
    out->m_disk =
        std::make_unique<DiskThread<storage::VoteStore>>(std::move(startup.files), found->store, out->diskCallbacks());
    out->begin();
    return std::unique_ptr<Server>(std::move(out));
}

MultiPaxosServer::MultiPaxosServer(Startup& startup, const storage::RecoveredVotes& found)
    : Server(startup, replica::Replica(startup.replica, found.state, VirtualTime{})),
      m_snapshotSlot(found.state.snapshot.firstOpenSlot() - 1),
      m_bytesSinceSnapshot(found.logBytes) {
    if (!m_config.isEnsemble()) return;
    MeshConnectionManager::Callbacks callbacks;
    callbacks.onInput = [this](multipaxos::Input&& input) { feedPeerInput(std::move(input)); };
    callbacks.onSent = [this](NodeId to, std::uint32_t connection, const multipaxos::Message& message) {
        if (m_recorder) m_recorder->onMessageSent(to, connection, message);
    };
    callbacks.canReceive = [this] { return m_timeSlicer.canProcessInput() && !isDiskBehind(); };
    callbacks.ensembleId = [this] { return peer().state().ensembleId; };
    callbacks.flushSoon = [this] { flushSoon(); };
    m_mesh =
        std::make_unique<MeshConnectionManager>(m_loop, m_config, peer().config().self, m_faults, std::move(callbacks));
}

// --- Peers ---------------------------------------------------------------------------------------------------------

std::string MultiPaxosServer::listenForPeers() {
    return errorAt(m_members.ownEntry().electionAddress, m_mesh->listen());
}

void MultiPaxosServer::applyLinkFaults(NodeId peer) {
    if (m_mesh) m_mesh->applyFaults(peer);
    m_timeSlicer.schedule();
}

void MultiPaxosServer::resetConnections(NodeId peer) {
    if (m_mesh) m_mesh->resetConnection(peer);
}

/// If the disk is behind, reportDurable() schedules the next time slice.
bool MultiPaxosServer::resumePausedConnections() {
    return m_mesh && m_mesh->resumePausedConnections() && !isDiskBehind();
}

void MultiPaxosServer::feedPeerInput(multipaxos::Input&& input) {
    const overload record{
        [&](const protocols::ConnectionUp& e) {
            m_recorder->onConnectionOpened(e.peer, e.connection, m_mesh->linkNameOf(e.connection));
        },
        [&](const protocols::ConnectionDown& e) { m_recorder->onConnectionClosed(e.peer, e.connection); },
        [&](const multipaxos::Received& e) {
            const trace::Event sent = multipaxos::describe(e.message).event;
            m_recorder->onReceived(e.from, e.connection, std::get<trace::MessageSent>(sent).kind);
        },
        [](const OneOf<protocols::TimerFired, protocols::Persisted> auto&) {},
    };
    if (m_recorder) {
        m_recorder->updateClock();
        std::visit(record, input);
    }
    feed(replica::Input{std::move(input)});
}

void MultiPaxosServer::onTimerFired(TimerKind timer) {
    feed(multipaxos::Input{protocols::TimerFired{timer}});
}

void MultiPaxosServer::executeProtocolEffect(replica::Effect& effect) {
    if (auto* send = std::get_if<multipaxos::Send>(&effect))
        return m_outbox.send(std::move(*send), [this](const multipaxos::Send& each) { transmit(each); });
    submit(std::get<multipaxos::Persist>(std::move(effect)));
}

void MultiPaxosServer::transmit(const multipaxos::Send& send) {
    if (m_mesh) m_mesh->send(send.to, send.message);
}

control::Status MultiPaxosServer::afterStep() {
    const Ballot ballot = peer().ballot();
    return {
        peer().role(),      peer().phase(), ballot.proposer(), Epoch{ballot.round()}, peer().state().tree.lastZxid(),
        m_replica.serving()};
}

void MultiPaxosServer::flushProtocol() {
    if (!m_pendingPersists.empty()) m_disk->submit(m_pendingPersists);
    saveSnapshotWhenDue();
    if (m_mesh) m_mesh->flush();
}

// --- Disk ----------------------------------------------------------------------------------------------------------

void MultiPaxosServer::submit(multipaxos::Persist&& persist) {
    const auto* saved = std::get_if<multipaxos::SaveVote>(&persist.op);
    const std::size_t size = m_unsyncedSizes.emplace_back(saved ? saved->vote.entry->size() : 0);
    m_unsyncedBytes += size;
    m_bytesSinceSnapshot += size;
    if (m_recorder) m_recorder->onPersistSubmitted(persist);
    m_pendingPersists.push_back(std::move(persist));
}

bool MultiPaxosServer::isDiskBehind() const {
    return m_unsyncedBytes > MaxUnsyncedBytes;
}

bool MultiPaxosServer::reportDurable() {
    if (m_outbox.lastDurableId() == m_durable) return false;
    if (!m_timeSlicer.canProcessInput()) return true;
    if (isDiskBehind()) m_timeSlicer.schedule();
    for (std::uint64_t id = m_outbox.lastDurableId(); id < m_durable; ++id) {
        m_unsyncedBytes -= m_unsyncedSizes.front();
        m_unsyncedSizes.pop_front();
    }
    if (m_recorder) {
        m_recorder->updateClock();
        m_recorder->onPersistsDurable(m_durable);
    }
    m_outbox.onPersisted(m_durable, [this](const multipaxos::Send& send) { transmit(send); });
    feed(multipaxos::Input{protocols::Persisted{m_durable}});
    return false;
}

/// The first snapshot is saved at once, because it stores the ensemble ID. Requires: m_pendingPersists is empty.
void MultiPaxosServer::saveSnapshotWhenDue() {
    const Zxid executed = peer().state().tree.lastZxid();
    const std::uint64_t count = executed.value - m_snapshotSlot;
    const std::size_t urgency = peer().chosenVotes().first > m_snapshotSlot + 1 ? UrgencyAfterFetch : 1;
    const bool isDue =
        m_snapshotSlot == 0 || urgency * count >= m_config.snapCount || urgency * m_bytesSinceSnapshot >= MaxLogBytes;
    if (count == 0 || !isDue || m_disk->isSavingSnapshot()) return;
    m_disk->saveSnapshot(std::make_shared<const multipaxos::DurableState>(peer().checkpoint()));
    m_snapshotSlot = executed.value;
    m_bytesSinceSnapshot = 0;
    if (m_recorder) m_recorder->onSnapshotStarted(executed);
}

}  // namespace qs::server
