#include "engine/server/program/request_log_server.h"

#include "engine/base/format.h"
#include "engine/base/overload.h"
#include "engine/server/files/log.h"

namespace qs::server {

namespace {

/// While more bytes than this wait for the disk, the server reads nothing from its peers.
constexpr std::size_t MaxUnsyncedBytes = 64UZ << 20U;
/// A log of this size is compacted even before snapCount is reached. Recovery reads the whole log into memory.
constexpr std::size_t MaxLogBytes = 64UZ << 20U;
/// After a server has fetched entries, recovery cannot execute its later entries, so it needs a snapshot this many
/// times sooner.
constexpr std::size_t UrgencyAfterFetch = 64;

}  // namespace

template <class Consensus>
Result<std::unique_ptr<Server>> RequestLogServer<Consensus>::start(Startup& startup) {
    const config::ZooConfig& config = startup.config;
    const Membership& membership = startup.replica.peer.membership;
    // A term cannot encode ID 0, and the sessions of server 255 would look like TTL znodes in a snapshot.
    if (membership.allMembers().contains(NodeId{0}) || membership.allMembers().contains(NodeId{NodeId::Max}))
        return Error{config.filePath,
                     fmt::format("server IDs must be between 1 and 254 with consensus={}", config.protocol)};
    for (const auto& [isSet, key] : {std::pair(config.reconfigEnabled, "reconfigEnabled"),
                                     std::pair(config.readOnlyModeEnabled, "readonlymode.enabled")})
        if (isSet) logLine(LogLevel::Warn, fmt::format("{} is ignored with consensus={}", key, config.protocol));

    const Store store(
        fmt::format("server {} with {}", startup.replica.peer.self, request_log::describeMembers(membership)));
    const auto found = store.recover(startup.files);
    if (!found) return Error{config.dataDir, found.error().message()};
    if (found->hadTornWrite)
        logLine(LogLevel::Warn, fmt::format("discarding the torn or corrupt last write at byte {} of {}",
                                            found->logBytes, Consensus::FileAndWireFormats.logFile));
    if (startup.recorder) {
        startup.recorder->onRecovered(found->state.snapshot, found->state.lastSlot(), found->hadTornWrite);
        for (const auto& op : found->state.operations())
            if (const auto event = describeDurable(op)) startup.recorder->onEventEmitted(*event);
    }
    std::unique_ptr<RequestLogServer> out(new RequestLogServer(startup, *found));
    QS_TRY(out->listen());
    QS_TRY(out->failIfError(startup.files.prepare()));
    for (const storage::FileStep& step : found->repairSteps)
        QS_TRY(out->failIfError(startup.files.execute(step.op)));
    out->m_disk = std::make_unique<DiskThread<Store>>(std::move(startup.files), store, out->diskCallbacks());
    out->begin();
    return std::unique_ptr<Server>(std::move(out));
}

template <class Consensus>
RequestLogServer<Consensus>::RequestLogServer(Startup& startup, const typename Store::Recovered& found)
    : Server(startup,
             replica::Replica(startup.replica, replica::RequestLogReplication<Consensus>(startup.replica, found.state),
                              VirtualTime{})),
      m_snapshotSlot(found.state.snapshot.firstOpenSlot() - 1),
      m_bytesSinceSnapshot(found.logBytes) {
    if (!m_config.isEnsemble()) return;
    MeshConnectionManager::Callbacks callbacks;
    callbacks.onConnectionUp = [this](const protocols::ConnectionUp& up) { feedPeerInput(up); };
    callbacks.onConnectionDown = [this](const protocols::ConnectionDown& down) { feedPeerInput(down); };
    callbacks.onMessage = [this](std::uint32_t connection, const request_log::MessageFrame& frame) -> Result<void> {
        Result<Message> message = Consensus::DecodeMessage(frame);
        QS_TRY(message);
        feedPeerInput(Received{frame.sender, connection, std::move(message).value()});
        return {};
    };
    callbacks.onSnapshot = [this](NodeId from, std::uint32_t connection, request_log::Snapshot&& snapshot) {
        feedPeerInput(Received{from, connection, std::move(snapshot)});
    };
    callbacks.onSnapshotSent = [this](NodeId to, std::uint32_t connection, const request_log::Snapshot& snapshot) {
        if (m_recorder) m_recorder->onMessageSent(to, connection, describe(Message{snapshot}));
    };
    callbacks.canReceive = [this] { return m_timeSlicer.canProcessInput() && !isDiskBehind(); };
    callbacks.ensembleId = [this] { return peer().state().ensembleId; };
    callbacks.flushSoon = [this] { flushSoon(); };
    m_mesh = std::make_unique<MeshConnectionManager>(m_loop, m_config, m_supervisor.peerPolicy, peer().config().self,
                                                     Consensus::FileAndWireFormats, m_faults, std::move(callbacks));
}

// --- Peers ---------------------------------------------------------------------------------------------------------

template <class Consensus>
Result<void> RequestLogServer<Consensus>::listenForPeers() {
    return errorAt(m_members.ownEntry().electionAddress, m_mesh->listen());
}

template <class Consensus>
void RequestLogServer<Consensus>::applyLinkFaults(NodeId peer) {
    if (m_mesh) m_mesh->applyFaults(peer);
    m_timeSlicer.schedule();
}

template <class Consensus>
void RequestLogServer<Consensus>::resetConnections(NodeId peer) {
    if (m_mesh) m_mesh->resetConnection(peer);
}

/// If the disk is behind, reportDurable() schedules the next time slice.
template <class Consensus>
bool RequestLogServer<Consensus>::resumePausedConnections() {
    return m_mesh && m_mesh->resumePausedConnections() && !isDiskBehind();
}

template <class Consensus>
void RequestLogServer<Consensus>::feedPeerInput(Input&& input) {
    const overload record{
        [&](const protocols::ConnectionUp& e) {
            m_recorder->onConnectionOpened(e.peer, e.connection, m_mesh->linkNameOf(e.connection));
        },
        [&](const protocols::ConnectionDown& e) { m_recorder->onConnectionClosed(e.peer, e.connection); },
        [&](const Received& e) {
            const trace::Event sent = describe(e.message).event;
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

/// While its disk is behind, a leader reads no session reports, so it must not expire sessions. The late tick then
/// extends their timeouts, as after any stall.
template <class Consensus>
void RequestLogServer<Consensus>::onTimerFired(TimerKind timer) {
    if (timer == TimerKind::SessionTick) {
        m_isSessionTickHeld = isDiskBehind();
        if (m_isSessionTickHeld) return;
    }
    feed(Input{protocols::TimerFired{timer}});
}

template <class Consensus>
void RequestLogServer<Consensus>::executeProtocolEffect(replica::Effect& effect) {
    if (auto* send = std::get_if<Send>(&effect))
        return m_outbox.send(std::move(*send), [this](const Send& each) { transmit(each); });
    submit(std::get<Persist>(std::move(effect)));
}

/// A message for a server without a connection is dropped, which a consensus module must allow.
template <class Consensus>
void RequestLogServer<Consensus>::transmit(const Send& send) {
    const std::uint32_t connection = m_mesh ? m_mesh->connectionTo(send.to) : 0;
    if (connection == 0) return;
    if (const auto* snapshot = std::get_if<request_log::Snapshot>(&send.message))
        return m_mesh->sendSnapshot(connection, *snapshot);
    if (m_recorder) m_recorder->onMessageSent(send.to, connection, describe(send.message));
    m_mesh->send(connection, encodeFrame(send.message));
}

template <class Consensus>
control::Status RequestLogServer<Consensus>::afterStep() {
    const request_log::Term term = Consensus::termOf(peer());
    return {peer().role(),      peer().phase(), term.proposer(), Epoch{term.round()}, peer().state().tree.lastZxid(),
            m_replica.serving()};
}

template <class Consensus>
std::string RequestLogServer<Consensus>::describeProgress(const control::Status& status) const {
    const ProtocolTraits& traits = traitsOf(m_config.protocol);
    const std::string term = formatTerm(m_config.protocol, status.epoch.value, status.leader);
    return fmt::format("{}, last executed {} {}", status.leader ? fmt::format(", {} {}", traits.termName, term) : "",
                       traits.positionName, status.lastZxid.value);
}

template <class Consensus>
void RequestLogServer<Consensus>::flushProtocol() {
    if (!m_pendingPersists.empty()) m_disk->submit(m_pendingPersists);
    saveSnapshotWhenDue();
    if (m_mesh) m_mesh->flush();
}

// --- Disk ----------------------------------------------------------------------------------------------------------

template <class Consensus>
void RequestLogServer<Consensus>::submit(Persist&& persist) {
    const request_log::Entry* entry = entryOf(persist.op);
    const std::size_t size = m_unsyncedSizes.emplace_back(entry ? entry->size() : 0);
    m_unsyncedBytes += size;
    m_bytesSinceSnapshot += size;
    if (const auto* state = Consensus::replacementIn(persist.op)) {
        m_snapshotSlot = state->snapshot.tree.lastZxid().value;
        m_bytesSinceSnapshot = 0;
    }
    if (m_recorder) m_recorder->onPersistSubmitted(persist.id, describeDurable(persist.op));
    m_pendingPersists.push_back(std::move(persist));
}

template <class Consensus>
bool RequestLogServer<Consensus>::isDiskBehind() const {
    return m_unsyncedBytes > MaxUnsyncedBytes;
}

template <class Consensus>
bool RequestLogServer<Consensus>::reportDurable() {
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
    m_outbox.onPersisted(m_durable, [this](const Send& send) { transmit(send); });
    feed(Input{protocols::Persisted{m_durable}});
    if (m_isSessionTickHeld) onTimerFired(TimerKind::SessionTick);
    return false;
}

/// The first snapshot is saved at once, because it stores the ensemble ID. Requires: m_pendingPersists is empty.
template <class Consensus>
void RequestLogServer<Consensus>::saveSnapshotWhenDue() {
    const Zxid executed = peer().state().tree.lastZxid();
    const std::uint64_t count = executed.value - m_snapshotSlot;
    const std::size_t urgency = Consensus::firstRecoverableSlot(peer()) > m_snapshotSlot + 1 ? UrgencyAfterFetch : 1;
    const bool isDue =
        m_snapshotSlot == 0 || urgency * count >= m_config.snapCount || urgency * m_bytesSinceSnapshot >= MaxLogBytes;
    if (count == 0 || !isDue || m_disk->isSavingSnapshot()) return;
    m_disk->saveSnapshot(std::make_shared<const typename Consensus::DurableState>(peer().checkpoint()));
    m_snapshotSlot = executed.value;
    m_bytesSinceSnapshot = 0;
    if (m_recorder) m_recorder->onSnapshotStarted(executed);
}

#define QS_INSTANTIATE(Consensus) template class RequestLogServer<Consensus>;
QS_FOR_EACH_CONSENSUS_MODULE(QS_INSTANTIATE)
#undef QS_INSTANTIATE

}  // namespace qs::server
