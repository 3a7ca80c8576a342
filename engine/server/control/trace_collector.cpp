#include "engine/server/control/trace_collector.h"

#include <utility>

#include "engine/base/containers.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/trace/record/fields.h"
#include "engine/trace/stream/stream_writer.h"
#include "engine/zookeeper/tree/content_hash.h"
#include "engine/zookeeper/tree/placeholder_txn.h"

namespace qs::control {

using trace::Channel;
using trace::DropReason;
using trace::Event;
using trace::Record;

namespace {

/// Maximum number of takeRecords() calls for which the receipt of a message waits for the sender's record.
constexpr int MaxSenderWaits = 100;
/// Maximum number of takeRecords() calls that wait for a process to start, or to report its state.
constexpr int MaxStartupWaits = 600;
/// How long a process may take to exit after its connections have closed. A JVM usually needs about 20 ms.
constexpr VirtualTime MaxExitDelay = VirtualTime::ofMs(500);
/// Transit time assumed for a message whose arrival has not been reported yet.
constexpr VirtualTime DefaultTransitTime = VirtualTime::ofMs(1);
constexpr std::size_t BatchSize = 4096;
constexpr std::size_t MaxClosedClients = 1024;

/// Returns true if another server's log may supply missing details of this transaction, such as its content or its
/// predecessors. An incomplete entry is added to the shared table only when a record refers to it. A snapshot from a
/// server's disk waits only for the other disks that the trace begins with.
bool isIncomplete(const trace::TxnEntry& entry, bool hasBegun) {
    return entry.treeAfterTxn ? !hasBegun : tree::isPlaceholder(*entry.txn);
}

/// A placeholder has only a zxid, which the files of another ensemble may also have used. Returns the transaction with
/// that zxid in the history of `committed`, or nullopt if `entry` is no placeholder or the tables have no such
/// transaction. An Apache leader that has committed nothing yet names its snapshot after the start of its epoch. That
/// zxid stands for the last transaction of the earlier epochs, or for the empty history.
std::optional<trace::TxnRef> committedTxnFor(const trace::TxnEntry& entry, trace::TxnRef committed,
                                             const trace::Tables& tables) {
    if (!tree::isPlaceholder(*entry.txn)) return std::nullopt;

    const Zxid zxid = entry.txn->zxid;
    trace::TxnRef at = committed;
    while (tables.txn(at) && tables.zxid(at) > zxid)
        at = tables.previous(at);
    if (zxid.counter() == 0 && !entry.treeAfterTxn) return at;

    const bool isFound = tables.txn(at) && tables.zxid(at) == zxid && !tree::isPlaceholder(*tables.txn(at));
    return isFound ? std::optional(at) : std::nullopt;
}

/// A cluster that has lost data gives the zxids of the lost transactions to new ones. `earlier` may be null.
bool reusesZxid(const tree::Txn& txn, const tree::TxnPtr& earlier) {
    if (!earlier || tree::isPlaceholder(txn) || tree::isPlaceholder(*earlier)) return false;
    return tree::fingerprint(txn) != tree::fingerprint(*earlier);
}

bool isVoteOrPromise(const Record& record) {
    return isOneOf<trace::SlotAccepted, trace::BallotPromised, trace::VoteSaved>(record.event);
}

bool hasNewEntries(VoteTracker known, const std::vector<Record>& found) {
    const auto isNewEntry = [&known](const Record& r) { return trace::as<trace::SlotAccepted>(r) && known.apply(r); };
    return std::ranges::any_of(found, isNewEntry);
}

/// Returns the promise on a disk. A server ends the report of its disk with the record that has the highest ballot.
Event promiseIn(const Record& last) {
    const auto* vote = trace::as<trace::SlotAccepted>(last);
    return vote ? Event{trace::BallotPromised{vote->ballot}} : last.event;
}

}  // namespace

// --- Input ---------------------------------------------------------------------------------------------------------

Result<void> TraceCollector::feed(NodeId server, std::string_view sections) {
    if (sections.starts_with(trace::StreamMagic)) {
        if (auto* before = findValue(m_current, server)) m_runs.at(*before).ended = true;
        Run& run = m_runs[++m_lastRun];
        m_current[server] = m_lastRun;
        m_inputs[server].isStarting = false;
        run.node = server;
        auto reader = trace::StreamReader::open(sections);
        if (!reader) return reader.error();
        run.reader = std::move(reader).value();
        run.isInferred = !run.reader->settings().coverage.isComplete();
        if (m_knownServers) run.reader->allowAnyNode();
        return readInto(run);
    }
    auto* current = findValue(m_current, server);
    if (!current || !m_runs.at(*current).reader) return Error{"byte 0", "missing trace header"};
    Run& run = m_runs.at(*current);
    run.awaited = 0;
    run.reader->continueWith(sections);
    return readInto(run);
}

Result<void> TraceCollector::readInto(Run& run) {
    for (;;) {
        auto read = run.reader->next(BatchSize);
        if (!read) {
            run.reader.reset();
            return read.error();
        }
        for (const Text& text : read->texts)
            run.texts.emplace_back(text, m_journal.internText(text));
        run.entries.append_range(read->txns);
        internComplete(run);
        if (read->records.empty()) return {};

        Input& input = m_inputs[run.node];
        input.completeUpTo = read->endTime;
        input.awaited = 0;
        for (const Record& record : read->records) {
            run.waiting.push_back(record);
            if (const auto* gap = trace::as<trace::TraceGap>(record)) input.isInGap = gap->on;
            if (trace::as<trace::NodeStarted>(record)) input.isInGap = false;
            if (trace::as<trace::DiskRead>(record)) m_expected.erase(run.node);
            const auto* e = trace::as<trace::MessageReceived>(record);
            if (!e) continue;
            const auto name = WireMessageId::unpack(e->sent);
            m_arrivals[{e->channel, name.link, e->from, run.node}].push_back({name.messageNumber, record.at});
        }
    }
}

std::uint64_t TraceCollector::addEvent(VirtualTime at, NodeId server, const trace::EmittedEvent& what,
                                       std::uint64_t cause) {
    return enqueue(at, server, trace::withTexts(what.event, internExternalText(what.text.value_or(Text())), {}), cause);
}

std::uint64_t TraceCollector::addEvent(VirtualTime at, const trace::Event& event, const std::pair<Text, Text>& texts,
                                       std::uint64_t cause) {
    const std::uint64_t out = enqueue(
        at, {}, trace::withTexts(event, internExternalText(texts.first), internExternalText(texts.second)), cause);
    if (cause == 0 && m_internalClients.contains(texts.first.english)) m_eventClients[out] = texts.first.english;
    return out;
}

trace::TextRef TraceCollector::internExternalText(const Text& text) {
    auto& texts = m_runs.at(ExternalRun).texts;
    texts.emplace_back(text, m_journal.internText(text));
    return {static_cast<std::uint32_t>(texts.size() - 1)};
}

std::uint64_t TraceCollector::enqueue(VirtualTime at, NodeId server, const trace::Event& event, std::uint64_t cause) {
    Record record;
    record.seq = ++m_lastEventId;
    record.at = at;
    record.cause = cause;
    record.node = server;
    record.event = event;
    m_runs.at(ExternalRun).waiting.push_back(record);
    return record.seq;
}

void TraceCollector::onProcessStarting(VirtualTime at, NodeId server, std::uint64_t cause) {
    m_startedBy[server] = cause;
    m_inputs[server] = {.completeUpTo = at, .isStarting = true};
    if (!m_begun) m_expected.insert(server);
}

void TraceCollector::onTraceEnded(NodeId server) {
    const Input input = std::exchange(m_inputs[server], {});
    auto* current = findValue(m_current, server);
    if (!current || input.isInGap) return;
    m_runs.at(*current).waiting.push_back({0, input.completeUpTo, 0, server, Event{trace::TraceGap{true}}});
}

void TraceCollector::onProcessExited(VirtualTime at, NodeId server, std::uint64_t cause, trace::ExitKind how) {
    m_expected.erase(server);
    m_inputs.erase(server);
    const auto current = m_current.find(server);
    if (current == m_current.end()) return;
    Run& run = m_runs.at(current->second);
    run.ended = true;
    if (!run.waiting.empty()) at = std::max(at, run.waiting.back().at + VirtualTime{1});
    m_current.erase(current);

    const Event killed{trace::NodeKilled{0, how}};
    if (cause == 0) {
        run.waiting.push_back({0, at, 0, server, killed});  // Here, next() can move it before its effects.
    } else {
        addEvent(at, server, {killed}, cause);
    }
}

// --- Record ordering ---

bool TraceCollector::hasBegun() {
    if (m_begun) return true;
    m_begun = m_expected.empty() || ++m_waited >= MaxStartupWaits;
    if (m_begun) internRecoveredHistories();
    return m_begun;
}

/// The servers start from different snapshots. Beginning with the oldest lets one server's log connect the snapshots of
/// the others, so that all have one history.
void TraceCollector::internRecoveredHistories() {
    std::multimap<Zxid, Run*> bySnapshot;
    for (auto& [id, run] : m_runs)
        if (!run.entries.empty() && run.entries.front().treeAfterTxn)
            bySnapshot.emplace(run.entries.front().txn->zxid, &run);
    for (const auto& [zxid, run] : bySnapshot)
        internComplete(*run);
    for (auto& [id, run] : m_runs)
        internComplete(run);
}

/// Returns the time up to which records can be written. Later records may depend on what a process has yet to report.
VirtualTime TraceCollector::watermark() {
    VirtualTime out = VirtualTime::never();
    for (auto& [server, input] : m_inputs) {
        const bool isIncomplete = input.isStarting || input.hasUnfedInput || input.isInGap;
        if (isIncomplete && ++input.awaited < MaxStartupWaits) out = std::min(out, input.completeUpTo);
    }
    return out;
}

trace::Batch TraceCollector::takeRecords(VirtualTime upTo) {
    if (!upTo.isNever()) {
        if (!hasBegun()) return m_journal.takeBatch();
        upTo = std::min(upTo, watermark());
    }
    m_journal.evictCommitted(m_committed);
    while (Run* run = next(upTo))
        writeNextRecord(*run);
    if (Run& external = m_runs.at(ExternalRun); external.waiting.empty()) external.texts.resize(1);
    std::erase_if(m_runs, [](const auto& run) { return run.second.ended && run.second.waiting.empty(); });
    if (!upTo.isNever()) m_journal.setTime(std::max(m_journal.now(), upTo - m_origin));
    m_committed = std::max(m_committed, trace::lastCommitIn(m_journal.pendingRecords()));
    return m_journal.takeBatch();
}

std::size_t TraceCollector::pendingRecordCount(NodeId server) const {
    std::size_t out = 0;
    for (const auto& [id, run] : m_runs)
        if (run.node == server) out += run.waiting.size();
    return out;
}

TraceCollector::Run* TraceCollector::next(VirtualTime& upTo) {
    VirtualTime first = VirtualTime::never();
    for (const auto& [id, run] : m_runs)
        if (!run.waiting.empty()) first = std::min(first, run.waiting.front().at);
    if (first > upTo) return nullptr;
    Run* tied = nullptr;
    Run* awaited = nullptr;
    for (auto& [id, run] : m_runs) {
        if (run.waiting.empty() || run.waiting.front().at != first) continue;
        if (Run* exited = lateExitBehind(run.waiting.front())) {
            exited->waiting.front().at = first;
            return exited;
        }

        const Blocker blocker = blockerOf(run, run.waiting.front(), upTo);
        if (blocker.wait == Wait::No) return &run;
        if (blocker.wait == Wait::Tie && !tied) tied = &run;
        if (blocker.wait == Wait::Process) awaited = &m_runs.at(blocker.process);
    }
    if (!awaited) return tied;
    ++awaited->awaited;
    upTo = first;
    return nullptr;
}

NodeId TraceCollector::vanishedPeerOf(const Record& record) const {
    const auto* closed = trace::as<trace::ConnectionClosed>(record);
    if (!closed || record.cause != 0) return {};

    auto* link = findValue(m_links, keyOf(LinkName{closed->connection}, record.node, closed->peer));
    const bool isOpenAtPeer = link && link->open.contains(closed->peer);
    return isOpenAtPeer ? closed->peer : NodeId();
}

/// The kernel closes the connections of a process before it reports the exit, so peers and clients notice it first.
TraceCollector::Run* TraceCollector::lateExitBehind(const Record& effect) {
    const NodeId server = trace::as<trace::RequestAbandoned>(effect) ? effect.node : vanishedPeerOf(effect);
    if (!server) return nullptr;

    for (auto& [id, run] : m_runs) {
        if (run.node != server || run.waiting.empty()) continue;

        const Record& upcoming = run.waiting.front();
        return trace::as<trace::NodeKilled>(upcoming) && upcoming.at - effect.at < MaxExitDelay ? &run : nullptr;
    }
    return nullptr;
}

/// Returns what `record` is waiting for. A received message waits for its sender's record, which may be fed later. A
/// connection that has closed waits until the peer shows that it is still running, or exits.
TraceCollector::Blocker TraceCollector::blockerOf(const Run& run, const Record& record, VirtualTime upTo) const {
    if (const NodeId peer = vanishedPeerOf(record)) {
        auto* process = findValue(m_current, peer);
        const bool isSilent = process && m_runs.at(*process).waiting.empty();
        if (isSilent && upTo - record.at < MaxExitDelay) return {Wait::Process, *process};
    }

    const auto* e = trace::as<trace::MessageReceived>(record);
    if (!e || m_inGap.contains(e->from)) return {};
    const auto name = WireMessageId::unpack(e->sent);
    auto* lane = findValue(m_messages, {e->channel, name.link, e->from, run.node});
    if (lane && lane->sent >= name.messageNumber) return {};
    for (const auto& [id, from] : m_runs)
        if (from.node == e->from && !from.waiting.empty() && from.waiting.front().at <= record.at) return {Wait::Tie};
    auto* sender = findValue(m_current, e->from);
    if (!sender) return {};
    const Run& from = m_runs.at(*sender);
    if (!from.waiting.empty() || from.awaited >= MaxSenderWaits) return {};
    return {Wait::Process, *sender};
}

// --- Output --------------------------------------------------------------------------------------------------------

void TraceCollector::writeNextRecord(Run& run) {
    Record record = run.waiting.front();
    run.waiting.pop_front();
    m_journal.setTime(std::max(m_journal.now(), record.at - m_origin));
    m_journal.setCause(seqOf(run, record.cause));
    bool isAboutUnknownServer = false;
    const auto rename = [&](const char*, auto& field) {
        using Field = std::remove_reference_t<decltype(field)>;
        if constexpr (std::is_same_v<Field, NodeId>)
            if (field && m_knownServers && !m_knownServers->contains(field)) isAboutUnknownServer = true;
        if constexpr (std::is_same_v<Field, trace::TextRef>) field = mergedText(run, field);
        if constexpr (std::is_same_v<Field, trace::TxnRef>) field = mergedTxn(run, field);
        if constexpr (std::is_same_v<Field, ConnectionId>) {
            field = mergedConnection(run.node, field);
        }
    };
    auto* connected = std::get_if<trace::ClientConnected>(&record.event);
    const InternalClient* connecting = connected ? findInternalClient(run.node, connected->connection) : nullptr;
    if (connected) {
        m_clients[{run.node, connected->connection}] = {++m_lastClient};
        connected->external = !connecting;
    }
    if (const auto* gone = trace::as<trace::ClientDisconnected>(record)) forgetClient(run.node, gone->connection);
    const auto* call = std::get_if<trace::ClientCall>(&record.event);
    if (call && m_journal.cause() == 0) m_journal.setCause(causeOfRequest(run.node, call->connection));
    if (&run == &m_runs.at(ExternalRun) && m_journal.cause() == 0) m_journal.setCause(causeOfEvent(record.seq));
    InternalClient* recipient = nullptr;
    if (const auto* response = trace::as<trace::ClientReturn>(record))
        recipient = findInternalClient(run.node, response->connection);
    if (const auto* event = trace::as<trace::WatchFired>(record))
        recipient = findInternalClient(run.node, event->connection);
    if (const auto* expired = trace::as<trace::SessionExpired>(record)) {
        // Only an expiry requested by a command needs its cause set here. A timeout already has its timer as the cause.
        const auto ordered = m_ending.extract(expired->session);
        if (ordered && m_journal.cause() == 0) m_journal.setCause(seqOf(m_runs.at(ExternalRun), ordered.mapped()));
    }
    trace::visitFields(record.event, rename);
    if (connecting) connected->peer = m_journal.internText(connecting->name);
    run.seqs.push_back(isAboutUnknownServer ? 0 : write(run, record));
    if (recipient) recipient->lastReceivedSeq = run.seqs.back();
}

TraceCollector::InternalClient* TraceCollector::findInternalClient(NodeId server, ConnectionId connection) {
    const std::pair from(server, portOf(connection));
    const auto own =
        std::ranges::find_if(m_internalClients, [&](const auto& each) { return each.second.from == from; });
    return own == m_internalClients.end() ? nullptr : &own->second;
}

/// Returns the cause of a client's next step: its last response or watch event, or a later command. Returns 0 if
/// neither is known.
std::uint64_t TraceCollector::causeOfStep(InternalClient& client) const {
    return std::max(client.lastReceivedSeq, newestOf(client.stepCauses));
}

/// Returns the sequence number of the newest entry in `commands` that has been written to the trace, or 0 if there is
/// none. Removes the older entries.
std::uint64_t TraceCollector::newestOf(std::deque<std::uint64_t>& commands) const {
    const Run& run = m_runs.at(ExternalRun);
    while (commands.size() > 1 && seqOf(run, commands[1]) != 0)
        commands.pop_front();
    return commands.empty() ? 0 : seqOf(run, commands.front());
}

std::uint64_t TraceCollector::causeOfEvent(std::uint64_t eventId) {
    const auto client = m_eventClients.extract(eventId);
    return client ? causeOfStep(m_internalClients.at(client.mapped())) : 0;
}

/// If no command has triggered a request, the client is running a recipe, and the cause is its last response or watch
/// event.
std::uint64_t TraceCollector::causeOfRequest(NodeId server, ConnectionId connection) {
    InternalClient* own = findInternalClient(server, connection);
    if (!own) return 0;
    return own->requestCauses.empty() ? causeOfStep(*own) : newestOf(own->requestCauses);
}

std::uint64_t TraceCollector::seqOf(const Run& run, std::uint64_t own) {
    return own < run.seqs.size() ? run.seqs[own] : 0;
}

trace::TextRef TraceCollector::mergedText(Run& run, trace::TextRef text) {
    auto& [content, merged] = run.texts.at(text.index);
    if (m_journal.tables().translatableText(merged).empty()) merged = m_journal.internText(content);
    return merged;
}

trace::TxnRef TraceCollector::mergedTxn(Run& run, trace::TxnRef txn) {
    while (run.txns.size() <= txn.index)
        internNext(run);
    return run.txns.at(txn.index);
}

void TraceCollector::internNext(Run& run) {
    const trace::TxnEntry& entry = run.entries.front();
    const Zxid zxid = entry.txn->zxid;
    auto* known = findValue(m_txnsByZxid, zxid);
    if (known && reusesZxid(*entry.txn, m_journal.tables().txn(*known))) {
        m_txnsByZxid.erase(zxid);
        known = nullptr;
    }
    const std::optional<trace::TxnRef> existing =
        known ? *known : committedTxnFor(entry, m_committed, m_journal.tables());
    const trace::TxnRef txn =
        existing ? *existing : m_journal.internTxn(entry.txn, run.txns.at(entry.previous.index), entry.treeAfterTxn);
    // Changed files may hold a snapshot of another ensemble, whose zxid this one will use for another transaction.
    const bool isOwnSnapshot = entry.treeAfterTxn && !m_damaged.contains(run.node);
    if (isOwnSnapshot && m_journal.tables().treeAfter(txn)) m_txnsByZxid.emplace(zxid, txn);
    run.txns.push_back(txn);
    run.entries.pop_front();
}

void TraceCollector::internComplete(Run& run) {
    // A new stream of the same process repeats the last transactions of the previous one, but not their snapshot.
    for (const auto& [id, earlier] : m_runs) {
        if (&earlier == &run) break;
        if (earlier.node == run.node && !earlier.entries.empty() && earlier.entries.front().treeAfterTxn) return;
    }
    while (!run.entries.empty() && !isIncomplete(run.entries.front(), m_begun))
        internNext(run);
}

/// A few more records can refer to a connection that has closed, so it is forgotten only after many others.
void TraceCollector::forgetClient(NodeId server, ConnectionId connection) {
    m_closedClients.emplace_back(server, connection);
    if (m_closedClients.size() <= MaxClosedClients) return;
    m_clients.erase(m_closedClients.front());
    m_closedClients.pop_front();
}

/// Writes a record to the merged trace and returns its sequence number, or 0 if the record is omitted.
std::uint64_t TraceCollector::write(Run& run, Record record) {
    // An exit must not complete a disk report that it has cut short.
    if (const auto* e = trace::as<trace::NodeKilled>(record)) return onKilled(record.node, e->how);
    if (run.found) {
        if (const auto* e = trace::as<trace::Persisted>(record)) {
            trace::RecoveredState& found = *run.found;
            if (e->what == trace::PersistedKind::AcceptedEpoch) found.acceptedEpoch = e->epoch;
            if (e->what == trace::PersistedKind::CurrentEpoch) found.currentEpoch = e->epoch;
            if (e->what == trace::PersistedKind::Snapshot) found.snapshotTxn = e->txn;
            if (e->what == trace::PersistedKind::Txn) found.logTxns.push_back(e->txn);
            return 0;
        }
        if (isVoteOrPromise(record)) {
            run.foundVotes.push_back(record);
            return 0;
        }
        finishDiskReport(run);
    }
    const NodeId node = record.node;
    if (trace::as<trace::NodeStarted>(record)) return onStarted(run.node);
    if (const auto* e = trace::as<trace::TraceGap>(record)) return onGap(node, *e);
    if (const auto* e = trace::as<trace::ConnectionOpened>(record)) {
        if (e->channel == Channel::Quorum) return onOpened(node, *e);
        onVoteLink(node, *e);
        return 0;
    }
    if (const auto* e = trace::as<trace::ConnectionClosed>(record)) return onClosed(node, *e);
    if (const auto* e = trace::asFault(record, FaultKind::Cut)) return onLinkChanged(*e);
    if (const auto* e = trace::as<trace::MessageSent>(record)) return onSent(node, *e);
    if (const auto* e = trace::as<trace::MessageReceived>(record)) return onReceived(node, *e);
    if (auto* e = std::get_if<trace::MessageReleased>(&record.event)) {
        e->sent = seqOf(run, e->sent);
        return onReleased(node, *e);
    }
    if (auto* e = std::get_if<trace::MessageDropped>(&record.event)) {
        if (e->reason == DropReason::Unrecorded) {
            const auto last = WireMessageId::unpack(e->sent);
            m_messages[{e->channel, last.link, run.node, node}].sent = last.messageNumber;
            return 0;
        }
        e->sent = seqOf(run, e->sent);
        if (e->sent == 0) return 0;
        m_waitingVotes.erase(e->sent);
    }
    if (const auto* e = trace::as<trace::DiskRead>(record)) {
        run.found.emplace();
        run.lastFoundSlot = e->last.value;
    }
    if (isVoteOrPromise(record)) m_votes[node].apply(record);
    if (trace::as<trace::DiskDamaged>(record)) m_damaged.insert(node);
    if (const auto* e = trace::as<trace::Persisted>(record)) {
        m_disks[node].apply(*e);
        // The leader is the first to start an epoch.
        if (run.isInferred && e->what == trace::PersistedKind::CurrentEpoch)
            m_txnsByZxid.emplace(Zxid::of(e->epoch, 0), e->txn);
    }
    if (auto* e = std::get_if<trace::TimerSet>(&record.event)) e->due = e->due - m_origin;
    return writeEvent(node, record.event);
}

/// Completes a process's disk report and records anything that the trace did not already contain.
void TraceCollector::finishDiskReport(Run& run) {
    const trace::RecoveredState found = *std::exchange(run.found, std::nullopt);
    const std::uint64_t cause = m_journal.cause();
    const bool isDamaged = m_damaged.erase(run.node) > 0;
    m_disks[run.node].reconcile(run.node, found, isDamaged, m_journal);
    VoteTracker& known = m_votes[run.node];
    VoteTracker onDisk;
    for (const Record& vote : run.foundVotes)
        onDisk.apply(vote);
    if (isDamaged && (onDisk.isBehind(known, run.lastFoundSlot) || hasNewEntries(known, run.foundVotes))) {
        writeEvent(run.node, trace::DiskLost{m_journal.internText(makeText<Phrase::DiskLostVotes>())});
        // The entries are left out, because the server did not vote for them if they come from another ensemble.
        if (!run.foundVotes.empty()) writeEvent(run.node, promiseIn(run.foundVotes.back()));
        known = onDisk;
        run.foundVotes.clear();
    }
    for (const Record& vote : std::exchange(run.foundVotes, {}))
        if (known.apply(vote)) writeEvent(run.node, vote.event);
    m_journal.setCause(cause);
}

std::uint64_t TraceCollector::onStarted(NodeId node) {
    if (m_alive.contains(node)) onKilled(node);  // the previous process's exit was not reported
    auto* by = findValue(m_startedBy, node);
    if (by) m_journal.setCause(seqOf(m_runs.at(ExternalRun), *by));
    m_alive.insert(node);
    std::erase_if(m_clients, [node](const auto& client) { return client.first.first == node; });
    std::erase_if(m_closedClients, [node](const auto& client) { return client.first == node; });
    return writeEvent(node, Event{trace::NodeStarted{++m_incarnations[node]}});
}

ConnectionId TraceCollector::mergedConnection(NodeId server, ConnectionId connection) const {
    return valueOr(m_clients, {server, connection});
}

std::optional<std::pair<NodeId, std::uint16_t>> TraceCollector::clientEndpoint(ConnectionId client) const {
    const auto isIt = [client](const auto& each) { return each.second == client; };
    const auto it = std::ranges::find_if(m_clients, isIt);
    if (it == m_clients.end()) return std::nullopt;
    return std::pair(it->first.first, portOf(it->first.second));
}

/// Records that a process was killed. Its connections close, and its inbound messages and queued votes are dropped.
std::uint64_t TraceCollector::onKilled(NodeId node, trace::ExitKind how) {
    m_inGap.erase(node);
    if (m_alive.erase(node) == 0) return 0;
    const std::uint64_t killed = writeEvent(node, Event{trace::NodeKilled{m_incarnations.at(node), how}});
    m_journal.setCause(killed);
    std::vector<trace::ConnectionClosed> ends;
    for (const auto& [key, link] : m_links) {
        if (!link.open.contains(node)) continue;
        const NodeId other = key.second.first == node ? key.second.second : key.second.first;
        ends.push_back({other, Channel::Quorum, key.first.packedValue});
    }
    for (const trace::ConnectionClosed& end : ends)
        onClosed(node, end);
    for (const auto& [lane, messages] : m_messages)
        if (lane.to == node) dropInFlight(lane, DropReason::ReceiverDown);
    std::erase_if(m_leftBySender, [&](const Lane& lane) { return lane.to == node && (m_messages.erase(lane), true); });
    dropWaitingVotes(node, DropReason::ConnectionBroken);
    return killed;
}

/// The node reports no arrivals during a gap, so no message may stay in flight to it.
std::uint64_t TraceCollector::onGap(NodeId node, const trace::TraceGap& e) {
    const std::uint64_t gap = writeEvent(node, Event{e});
    if (!e.on) {
        m_inGap.erase(node);
        return gap;
    }

    m_inGap.insert(node);
    m_journal.setCause(gap);
    for (const auto& [lane, messages] : m_messages)
        if (lane.to == node) dropInFlight(lane, DropReason::Unrecorded);
    dropWaitingVotes(node, DropReason::Unrecorded);
    return gap;
}

void TraceCollector::dropWaitingVotes(NodeId sender, DropReason reason) {
    for (const auto& [sent, link] : m_waitingVotes)
        if (link.first == sender) writeEvent(sender, Event{trace::MessageDropped{sent, reason, Channel::Election}});
    std::erase_if(m_waitingVotes, [sender](const auto& vote) { return vote.second.first == sender; });
}

// --- Connections and messages --------------------------------------------------------------------------------------

std::uint64_t TraceCollector::onOpened(NodeId node, trace::ConnectionOpened e) {
    const LinkName name{e.connection};
    const LinkKey key = keyOf(name, node, e.peer);
    auto it = m_links.find(key);
    if (it == m_links.end() || it->second.open.contains(node) || it->second.closed.contains(node)) {
        for (const Lane& lane :
             {Lane{Channel::Quorum, name, node, e.peer}, Lane{Channel::Quorum, name, e.peer, node}}) {
            dropInFlight(lane, DropReason::ConnectionBroken);
            m_messages.erase(lane);
        }
        it = m_links.insert_or_assign(key, Link{++m_lastLink, {}, {}, 0}).first;
    }
    Link& link = it->second;
    link.open.insert(node);
    if (m_journal.cause() == 0) m_journal.setCause(link.lastSeq);
    return link.lastSeq = writeEvent(node, Event{trace::ConnectionOpened{e.peer, Channel::Quorum, link.number}});
}

std::uint64_t TraceCollector::onClosed(NodeId node, trace::ConnectionClosed e) {
    const LinkName name{e.connection};
    const auto it = m_links.find(keyOf(name, node, e.peer));
    if (it == m_links.end() || !it->second.open.contains(node)) return 0;
    Link& link = it->second;
    if (m_journal.cause() == 0 && !link.closed.empty()) m_journal.setCause(link.lastSeq);
    const std::uint64_t closed = writeEvent(node, Event{trace::ConnectionClosed{e.peer, Channel::Quorum, link.number}});
    link.lastSeq = closed;
    link.open.erase(node);
    link.closed.insert(node);
    const Lane in{Channel::Quorum, name, e.peer, node};
    dropInFlight(in, DropReason::ConnectionBroken);
    if (!link.open.empty()) return closed;
    m_messages.erase(in);
    m_messages.erase({Channel::Quorum, name, node, e.peer});
    m_links.erase(it);
    return closed;
}

std::uint64_t TraceCollector::onSent(NodeId node, trace::MessageSent e) {
    if (e.expectedAt.isNever()) {
        const std::uint64_t sent = writeEvent(node, Event{e});
        m_waitingVotes[sent] = {node, e.to};
        return sent;
    }
    const bool vote = e.channel == Channel::Election;
    const Lane lane{e.channel, vote ? m_voteLinks[{node, e.to}] : LinkName{e.connection}, node, e.to};
    auto* link = findValue(m_links, keyOf(lane.link, node, e.to));
    e.connection = !vote && link ? link->number : 0;
    e.expectedAt = expectedArrival(lane);
    const std::uint64_t sent = writeEvent(node, Event{e});
    markInFlight(lane, sent);
    const bool closed = vote ? m_leftByReceiver.contains(lane) : link && link->closed.contains(e.to);
    dropIfUndeliverable(lane, closed);
    return sent;
}

/// Drops the in-flight messages in one direction of a connection if they cannot be delivered. `closed` is true if the
/// receiver has closed the connection.
void TraceCollector::dropIfUndeliverable(const Lane& lane, bool closed) {
    if (closed) {
        dropInFlight(lane, DropReason::ConnectionBroken);
    } else if (!m_alive.contains(lane.to)) {
        dropInFlight(lane, DropReason::ReceiverDown);
    } else if (m_inGap.contains(lane.to)) {
        dropInFlight(lane, DropReason::Unrecorded);
    }
}

/// Returns the arrival time of the next message in one direction of a connection, or never() if the link is cut.
VirtualTime TraceCollector::expectedArrival(const Lane& lane) {
    if (m_cuts.contains({lane.from, lane.to})) return VirtualTime::never();
    return arrivalOf(lane, m_messages[lane].sent + 1);
}

const TraceCollector::Arrival* TraceCollector::findArrival(const Lane& lane, std::uint32_t number) const {
    auto* found = findValue(m_arrivals, lane);
    if (!found) return nullptr;
    const std::deque<Arrival>& arrivals = *found;
    const std::uint32_t index = number - arrivals.front().messageNumber;
    if (arrivals.back().messageNumber - arrivals.front().messageNumber == arrivals.size() - 1)
        return index < arrivals.size() ? &arrivals[index] : nullptr;
    // The numbers are not consecutive if two connections have had the same name.
    const auto arrival = std::ranges::find(arrivals, number, &Arrival::messageNumber);
    return arrival == arrivals.end() ? nullptr : &*arrival;
}

VirtualTime TraceCollector::arrivalOf(const Lane& lane, std::uint32_t number) const {
    const Arrival* arrival = findArrival(lane, number);
    return arrival ? std::max(m_journal.now(), arrival->at - m_origin) : m_journal.now() + DefaultTransitTime;
}

/// Records that one direction of a link was cut or healed. In-flight messages are held until the link is healed.
std::uint64_t TraceCollector::onLinkChanged(const trace::FaultChanged& e) {
    const std::uint64_t changed = writeEvent({}, Event{e});
    const bool cut = e.on;
    const bool isChange = cut ? m_cuts.insert({e.from, e.to}).second : m_cuts.erase({e.from, e.to}) > 0;
    if (!isChange) return changed;
    for (const auto& [lane, messages] : m_messages) {
        if (lane.from != e.from || lane.to != e.to) continue;
        for (const auto& [number, sent] : messages.inFlight) {
            if (cut && findArrival(lane, number)) continue;  // the message arrived before the cut
            if (cut) {
                writeEvent(e.from, Event{trace::MessageHeld{sent}});
            } else {
                writeEvent(e.from, Event{trace::MessageReleased{sent, arrivalOf(lane, number)}});
            }
        }
    }
    return changed;
}

void TraceCollector::markInFlight(const Lane& lane, std::uint64_t sent) {
    Messages& messages = m_messages[lane];
    messages.inFlight.emplace_back(++messages.sent, sent);
}

/// Records that a vote was sent after waiting for a connection.
std::uint64_t TraceCollector::onReleased(NodeId node, trace::MessageReleased e) {
    const auto waiting = m_waitingVotes.find(e.sent);
    if (waiting == m_waitingVotes.end()) return 0;
    const NodeId to = waiting->second.second;
    m_waitingVotes.erase(waiting);
    const Lane lane{Channel::Election, m_voteLinks[{node, to}], node, to};
    e.expectedAt = expectedArrival(lane);
    const std::uint64_t released = writeEvent(node, Event{e});
    markInFlight(lane, e.sent);
    dropIfUndeliverable(lane, m_leftByReceiver.contains(lane));
    return released;
}

std::uint64_t TraceCollector::onReceived(NodeId node, trace::MessageReceived e) {
    const WireMessageId name = WireMessageId::unpack(e.sent);
    const Lane lane{e.channel, name.link, e.from, node};
    if (const auto arrivals = m_arrivals.find(lane); arrivals != m_arrivals.end()) {
        // Arrivals before this one belong to omitted records.
        std::deque<Arrival>& queue = arrivals->second;
        const auto own = std::ranges::find(queue, name.messageNumber, &Arrival::messageNumber);
        if (own != queue.end()) queue.erase(queue.begin(), std::next(own));
        if (queue.empty()) m_arrivals.erase(arrivals);
    }
    auto* messages = findValue(m_messages, lane);
    if (!messages) return 0;
    auto& inFlight = messages->inFlight;
    const auto sent = std::ranges::lower_bound(inFlight, name.messageNumber, {}, [](auto each) { return each.first; });
    if (sent == inFlight.end() || sent->first != name.messageNumber) return 0;
    e.sent = sent->second;
    inFlight.erase(sent);
    m_journal.setCause(e.sent);
    return writeEvent(node, Event{e});
}

/// Drops the in-flight messages in one direction of a connection, except those whose arrival has been reported.
void TraceCollector::dropInFlight(const Lane& lane, DropReason reason) {
    auto* messages = findValue(m_messages, lane);
    if (!messages) return;
    const std::uint64_t cause = m_journal.cause();
    for (const auto& [number, sent] : std::exchange(messages->inFlight, {})) {
        if (findArrival(lane, number)) {
            // Keep the message, because the receiver has reported its arrival.
            messages->inFlight.emplace_back(number, sent);
            continue;
        }
        m_journal.setCause(sent);
        writeEvent(lane.to, Event{trace::MessageDropped{sent, reason, lane.channel}});
    }
    m_journal.setCause(cause);
}

/// Records that `node` switched to a new election connection. Each server reports its own switch, and votes on the old
/// connection still arrive until the receiver has switched too.
void TraceCollector::onVoteLink(NodeId node, const trace::ConnectionOpened& e) {
    const LinkName link{e.connection};
    const LinkName before = std::exchange(m_voteLinks[{node, e.peer}], link);
    const Lane in{Channel::Election, before, e.peer, node};
    const Lane out{Channel::Election, before, node, e.peer};
    if (before != LinkName{}) {
        dropInFlight(in, DropReason::ConnectionBroken);
        m_leftByReceiver.insert(in);
        const bool receiverLeft = m_leftByReceiver.erase(out) > 0;
        auto* there = findValue(m_voteLinks, {e.peer, node});
        if (receiverLeft || (there && *there == link)) {
            dropInFlight(out, DropReason::ConnectionBroken);
            m_messages.erase(out);
        } else {
            m_leftBySender.insert(out);
        }
    }
    std::erase_if(m_leftBySender, [&](const Lane& lane) {
        if (lane.from != e.peer || lane.to != node || lane.link == link) return false;
        dropInFlight(lane, DropReason::ConnectionBroken);
        m_messages.erase(lane);
        m_leftByReceiver.erase(lane);
        m_leftByReceiver.erase({lane.channel, lane.link, lane.to, lane.from});
        return true;
    });
    // Connection names recur when a port is reused, so an earlier connection may have had the same name.
    const Lane sending{Channel::Election, link, node, e.peer};
    dropInFlight(sending, DropReason::ConnectionBroken);
    m_messages.erase(sending);
    m_leftBySender.erase(sending);
    m_leftByReceiver.erase(sending);
    m_leftByReceiver.erase({Channel::Election, link, e.peer, node});
}

TraceCollector::TraceCollector(VirtualTime origin) : m_origin(origin) {
    m_runs[ExternalRun];
}

}  // namespace qs::control
