#include "engine/server/program/trace_recorder.h"

#include <chrono>

#include "engine/base/containers.h"

namespace qs::server {

using trace::Channel;
using trace::Event;

void shortenLogForTracing(zab::DurableState& state) {
    constexpr std::size_t MaxTracedLogBytes = 8UZ << 20U;
    const PersistentVector<tree::TxnPtr>& log = state.history.log();
    std::size_t folded = log.size();
    for (std::size_t bytes = 0; folded > 0 && bytes < MaxTracedLogBytes; --folded)
        bytes += sizeof(tree::Txn) + tree::heapSize(log[folded - 1]->body);
    if (folded == 0) return;
    if (!state.diskSnapshotZxid) state.diskSnapshotZxid = state.history.baseSnapshot().zxid();
    zab::Snapshot base{state.history.baseSnapshot().tree, log[folded - 1]};
    for (std::size_t i = 0; i < folded; ++i)
        base.tree.apply(*log[i]);
    state.history.rebase(std::make_shared<const zab::Snapshot>(std::move(base)));
}

TraceRecorder::TraceRecorder(NodeId self, const trace::EnsembleSettings& setting, std::size_t maxStreamBytes)
    : m_self(self), m_setting(setting), m_maxStreamBytes(maxStreamBytes) {
    m_writer.emplace(m_out, setting);
    updateClock();
    m_started = m_journal.write(m_self, Event{trace::NodeStarted{}});
}

void TraceRecorder::updateClock() {
    const auto since = std::chrono::steady_clock::now().time_since_epoch();
    m_journal.setTime(VirtualTime{std::chrono::duration_cast<std::chrono::microseconds>(since).count()});
    m_journal.setCause(0);
}

void TraceRecorder::onRecovered(const storage::RecoveryResult& found) {
    updateClock();
    m_journal.setCause(m_started);
    const zab::History& history = found.state.history;
    m_journal.write(m_self, Event{trace::DiskRead{found.state.diskSnapshotZxid.value_or(history.baseSnapshot().zxid()),
                                                  history.lastZxid(), found.logFileCount, found.hadTornTail,
                                                  found.hadUnfinishedOperation}});
    m_persists.recordRecovery(m_self, found.state, false, m_journal);
}

void TraceRecorder::onRecovered(const request_log::ReplicatedState& snapshot, request_log::Slot lastSlot,
                                bool hadTornWrite) {
    updateClock();
    m_journal.setCause(m_started);
    m_journal.write(m_self, Event{trace::DiskRead{snapshot.tree.lastZxid(), Zxid{lastSlot}, 1, hadTornWrite, false}});
    if (snapshot.lastTxn)
        m_lastExecuted = m_journal.internTxn(snapshot.lastTxn, {}, std::make_shared<const tree::Tree>(snapshot.tree));
}

void TraceRecorder::onReceived(NodeId from, std::uint32_t connection, MessageKind kind) {
    const bool vote = connection == 0;
    Link& link = vote ? m_voteLinks[from] : m_links[connection];
    const control::WireMessageId name{link.name, ++link.received};
    const trace::MessageReceived record{name.packedValue(), from, kind, vote ? Channel::Election : Channel::Quorum};
    m_journal.setCause(m_journal.write(m_self, Event{record}));
}

void TraceRecorder::onTimerFired(TimerKind timer) {
    const auto set = m_timers.find(timer);
    if (set != m_timers.end()) {
        m_journal.setCause(set->second);
        m_timers.erase(set);
    }
    m_journal.setCause(m_journal.write(m_self, Event{trace::TimerFired{timer}}));
}

void TraceRecorder::onConnectionOpened(NodeId peer, std::uint32_t connection, control::LinkName link) {
    m_links[connection] = {link, peer};
    m_journal.setCause(
        m_journal.write(m_self, Event{trace::ConnectionOpened{peer, Channel::Quorum, link.packedValue}}));
}

void TraceRecorder::onConnectionClosed(NodeId peer, std::uint32_t connection) {
    const auto it = m_links.find(connection);
    if (it == m_links.end()) return;
    const trace::ConnectionClosed record{peer, Channel::Quorum, it->second.name.packedValue};
    m_links.erase(it);
    const std::uint64_t seq = m_journal.write(m_self, Event{record});
    if (m_journal.cause() == 0) m_journal.setCause(seq);
}

void TraceRecorder::onPersistsDurable(std::uint64_t id) {
    m_persists.recordDurable(m_self, id, m_journal);
    for (; !m_pendingWrites.empty() && m_pendingWrites.front().id <= id; m_pendingWrites.pop_front()) {
        m_journal.setCause(m_pendingWrites.front().cause);
        if (const auto& event = m_pendingWrites.front().whenDurable)
            m_journal.setCause(m_journal.write(m_self, *event));
    }
}

/// Only the first SnapData packet of a snapshot is recorded, because a real connection sends the whole snapshot as one
/// message.
void TraceRecorder::onPacketSent(NodeId to, std::uint32_t connection, const zab::QuorumPacket& packet) {
    auto* link = findValue(m_links, connection);
    const auto* piece = std::get_if<zab::SnapData>(&packet);
    if (!link || (piece && piece->pieceNumber > 1)) return;
    trace::EmittedEvent described = zab::describe(packet);
    std::get<trace::MessageSent>(described.event).opensSession = zab::opensSession(packet, m_journal.tables());
    writeSent(std::move(described), to, *link);
}

void TraceRecorder::onMessageSent(NodeId to, std::uint32_t connection, trace::EmittedEvent described) {
    writeSent(std::move(described), to, m_links.at(connection));
}

void TraceRecorder::writeSent(trace::EmittedEvent described, NodeId to, Link& link) {
    ++link.sent;
    auto& event = std::get<trace::MessageSent>(described.event);
    event.to = to;
    event.channel = Channel::Quorum;
    event.connection = link.name.packedValue;
    event.expectedAt = m_journal.now();
    m_journal.write(m_self, described);
}

void TraceRecorder::onElectionConnected(NodeId peer, control::LinkName link) {
    m_voteLinks[peer] = {link, peer};
    m_journal.write(m_self, Event{trace::ConnectionOpened{peer, Channel::Election, link.packedValue}});
}

std::uint64_t TraceRecorder::onVoteSent(NodeId to, const zab::Notification& vote, bool queued) {
    trace::EmittedEvent described = zab::describe(vote);
    auto& event = std::get<trace::MessageSent>(described.event);
    event.to = to;
    event.expectedAt = queued ? VirtualTime::never() : m_journal.now();
    const std::uint64_t seq = m_journal.write(m_self, described);

    if (!queued) {
        ++m_voteLinks[to].sent;
        return 0;
    }
    m_waitingVotes[++m_lastVote] = {to, seq};
    return m_lastVote;
}

void TraceRecorder::onVoteReleased(std::uint64_t vote) {
    const WaitingVote waiting = m_waitingVotes.extract(vote).mapped();
    Link& link = m_voteLinks[waiting.to];
    ++link.sent;

    if (waiting.sentSeq == 0) return writeUnrecordedMessages(Channel::Election, link);
    m_journal.write(m_self, Event{trace::MessageReleased{waiting.sentSeq, m_journal.now()}});
}

void TraceRecorder::onVoteDropped(std::uint64_t vote, trace::DropReason reason) {
    const WaitingVote waiting = m_waitingVotes.extract(vote).mapped();
    if (waiting.sentSeq != 0)
        m_journal.write(m_self, Event{trace::MessageDropped{waiting.sentSeq, reason, Channel::Election}});
}

/// The supervisor matches a receipt to its message by counting the MessageSent records of the connection.
void TraceRecorder::writeUnrecordedMessages(Channel channel, const Link& link) {
    if (link.sent == 0 || !link.peer) return;
    const control::WireMessageId last{link.name, link.sent};
    m_journal.write(link.peer,
                    Event{trace::MessageDropped{last.packedValue(), trace::DropReason::Unrecorded, channel}});
}

void TraceRecorder::onPersistSubmitted(const zab::Persist& persist) {
    m_persists.recordSubmitted(m_self, persist, m_journal);
}

void TraceRecorder::onPersistSubmitted(std::uint64_t id, std::optional<trace::EmittedEvent> whenDurable) {
    m_pendingWrites.push_back({id, std::move(whenDurable), m_journal.cause()});
}

void TraceRecorder::onTimerSet(const zab::SetTimer& set) {
    const auto [it, isNew] = m_timers.try_emplace(set.timer);
    if (isNew) it->second = m_journal.write(m_self, Event{trace::TimerSet{set.timer, m_journal.now() + set.delay}});
}

void TraceRecorder::onTimerCanceled(TimerKind timer) {
    m_timers.erase(timer);
}

void TraceRecorder::onEventEmitted(const trace::EmittedEvent& what) {
    const bool called = std::holds_alternative<trace::ClientCall>(what.event);
    // If several client requests arrive together, do not record one request as the cause of the next.
    if (called && m_journal.cause() == m_lastCall) m_journal.setCause(0);
    if (what.txn && traitsOf(m_setting.protocol).hasRequestLog) {
        const bool isNext = m_journal.tables().zxid(m_lastExecuted).value + 1 == what.txn->zxid.value;
        m_lastExecuted = m_journal.internTxn(what.txn, isNext ? m_lastExecuted : trace::TxnRef{});
    }
    if (isOneOf<trace::Applied, trace::TreeReset>(what.event)) m_lastApplied = what.txn;
    const std::uint64_t seq = m_journal.write(m_self, what, m_persists.lastSubmittedTxn());
    if (called && m_journal.cause() == 0) m_journal.setCause(m_lastCall = seq);
}

void TraceRecorder::onSnapshotStarted(Zxid zxid) {
    m_journal.write(m_self, Event{trace::SnapshotStarted{zxid}});
}

void TraceRecorder::onFailed(const Text& reason) {
    m_journal.write(m_self, Event{trace::DiskFailed{m_journal.internText(reason), false}});
}

const std::string& TraceRecorder::takeSections() {
    constexpr std::size_t MaxRetainedBytes = 1UZ << 20U;
    if (m_filter.isArmed()) {
        for (const trace::Record& record : m_journal.pendingRecords())
            m_hasMatch = m_filter.matches(record, m_journal.tables()) || m_hasMatch;
    }

    const trace::Batch batch = m_journal.takeBatch();
    if (m_gap) {
        m_writer->write(m_gap->filter(batch, m_journal.tables()));
        m_streamBytes += memorySize(batch);
    } else {
        m_writer->write(batch);
        m_streamBytes += m_out.size();
    }
    std::swap(m_taken, m_out);
    m_out.clear();
    if (m_out.capacity() > MaxRetainedBytes) m_out.shrink_to_fit();

    if (m_streamBytes <= m_repeated + m_maxStreamBytes) return m_taken;

    // A new stream cannot refer to records in this one, so it waits until no disk write or vote is pending.
    const bool canStartStream = m_persists.isIdle() && m_waitingVotes.empty();
    if (m_gap) {
        restartJournal();  // This only frees memory.
    } else if (canStartStream) {
        startNewStream();
    }
    return m_taken;
}

void TraceRecorder::startNewStream() {
    trace::Journal next;
    next.setTime(m_journal.now());
    m_persists.switchJournal(next, m_journal.tables(), m_committed);
    if (m_lastExecuted) m_lastExecuted = next.internTxn(m_journal.tables().txn(m_lastExecuted), {});
    switchJournal(std::move(next));

    m_writer.emplace(m_out, m_setting);
    m_writer->write(m_journal.takeBatch());
    m_repeated = m_out.size();
}

void TraceRecorder::switchJournal(trace::Journal next) {
    m_journal = std::move(next);
    ++m_stream;
    m_streamBytes = m_repeated = 0;

    m_started = m_lastCall = 0;
    for (PendingWrite& write : m_pendingWrites)
        write.cause = 0;
    for (auto& [timer, setBy] : m_timers)
        setBy = 0;
    for (auto& [id, vote] : m_waitingVotes)
        vote.sentSeq = 0;
}

// --- Gaps ----------------------------------------------------------------------------------------------------------

void TraceRecorder::beginGap() {
    m_out.clear();  // It may hold the beginning of a new stream.
    m_writer.emplace(m_out, m_setting);
    m_gap.emplace(m_self, m_journal.now());
}

void TraceRecorder::restartJournal() {
    trace::Journal next;
    next.setTime(m_journal.now());
    const trace::TxnRef applied = m_lastApplied ? next.internTxn(m_lastApplied, {}) : trace::TxnRef{};
    next.write(m_self, Event{trace::TreeReset{applied, appliedZxid()}});
    if (applied) next.write(m_self, Event{trace::Applied{applied, appliedZxid()}});

    if (traitsOf(m_setting.protocol).hasRequestLog) {
        m_lastExecuted = applied;
    } else {
        m_persists.restartAt(m_self, applied, next, m_journal.tables());
    }
    switchJournal(std::move(next));
}

trace::Batch TraceRecorder::endGap() {
    m_gap.reset();
    updateClock();
    restartJournal();

    for (const auto& [connection, link] : m_links)
        writeUnrecordedMessages(Channel::Quorum, link);
    for (const auto& [peer, link] : m_voteLinks)
        writeUnrecordedMessages(Channel::Election, link);
    m_journal.write(m_self, Event{trace::TraceGap{false}});
    return m_journal.takeBatch();
}

}  // namespace qs::server
