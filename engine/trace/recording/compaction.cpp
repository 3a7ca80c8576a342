#include "engine/trace/recording/compaction.h"

#include <algorithm>
#include <set>
#include <tuple>

#include "engine/base/containers.h"
#include "engine/base/overload.h"
#include "engine/trace/command/command.h"

namespace qs::trace {

namespace {

using Records = std::vector<const Record*>;

/// Events that set the state of a node, so that only the latest one of each type and node matters.
using NodeStateEvents = EventFamily<NodeStarted, DiskLost, DiskDamaged, VoteChanged, ReadOnlyChanged, ServingStarted,
                                    ServingStopped, BallotStarted, ValueProposed, BallotAbandoned, BallotPromised,
                                    ValueAccepted, ValueLearned, VotesRead, ServerAdded, ServerRemoved, VoteSaved,
                                    SnapshotInstalled, EntriesAppended, WallClockChanged, SitesChanged>;
/// Events that set the state of a recipe client, so that only the latest one of each type and client matters.
using ClientStateEvents = EventFamily<ClientLearned, ClientChanged>;
/// Events that a checkpoint does not need, or whose effect is in its log positions.
using TransientEvents =
    EventFamily<MessageDuplicated, ConnectionOpened, ConnectionClosed, DiskRead, DiskFailed, Notice, SnapshotStarted,
                Applied, TreeReset, UnsupportedOpcode, Authenticated, WatchRestored, ResponseReceived, RequestAbandoned,
                EpochProposed, EpochEstablished, SyncChosen, PacketRejected, VersionsRead, HandoffChanged,
                RequestDeclined, RequestExecuted, RuleApplied, ClusterStopping>;

/// The number of committed proposals whose records are retained.
constexpr std::size_t RetainedCommits = 4;
/// The maximum number of Multi-Paxos slots whose records are retained.
constexpr std::size_t MaxRetainedSlots = 4096;
/// The limit for the transactions in retained messages. A frozen server can have any number of them on their way.
constexpr std::size_t MaxCarriedBytes = 8UZ << 20U;

/// The records that set a connection's watches on one path.
using WatchRecords = std::map<tree::WatcherType, const Record*>;

struct ConnectionRecords {
    NodeId node;
    SessionId session;
    bool isOpen = true;
    Records lifetime;                 ///< The connect, the handshake and the end.
    const Record* name = nullptr;     ///< The latest command that named the client.
    const Record* process = nullptr;  ///< The latest command that named the client's process. A rename does not.
    std::map<std::int32_t, const Record*> calls;
    std::map<std::string, WatchRecords> watches;
};

struct ProposalRecords {
    NodeId leader;
    Records records;
};

struct MessageRecords {
    const Record* sent = nullptr;
    const Record* held = nullptr;
    const Record* released = nullptr;
};

class Compactor {
public:
    explicit Compactor(const Segment& segment) : m_segment(segment), m_clients(segment.checkpoint.clients) {}

    void add(const Record& r) {
        m_record = &r;
        std::visit([this](const auto& event) { on(event); }, r.event);
    }
    /// Returns the retained records in order. `committed` tells which sessions still exist.
    std::vector<Record> retained(const tree::Tree& committed, bool hasCommitted) const;
    const std::map<std::string, ClientProgress>& clients() const { return m_clients; }

private:
    /// An event type, a node, and two numbers and a text that identify what the event describes.
    using Key = std::tuple<std::size_t, NodeId, std::uint64_t, std::uint64_t, std::string>;

    Key keyOf(std::uint64_t a = 0, std::uint64_t b = 0, const std::string& text = {}) const {
        return {m_record->event.index(), m_record->node, a, b, text};
    }
    Records& retainAs(const Key& key) { return m_latest[key] = {m_record}; }
    const std::string& textOf(TextRef ref) const { return m_segment.tables.text(ref); }
    ConnectionRecords* openConnection(ConnectionId id) {
        auto* found = findValue(m_open, id);
        return found ? &m_connections[*found] : nullptr;
    }
    void close(ConnectionRecords& connection);
    void addToProposal(Zxid zxid) {
        if (auto* found = findValue(m_proposals, zxid)) found->records.push_back(m_record);
    }
    void endLeadership();
    void addToSlot(std::uint64_t slot, const Record* record);

    /// Applies the rule for the event's type. A type without a rule is a compile error.
    template <class E>
    void on(const E& event);
    void onCommand(const CommandIssued& e);
    void onFault(const FaultChanged& e);
    void onReceived(const MessageReceived& e);
    void onKilled();
    void onCommitted(const Committed& e);
    template <class E>
    void onConnectionEvent(ConnectionRecords& connection, const E& e);

    const Segment& m_segment;
    const Record* m_record = nullptr;  ///< The record that is being added.
    std::map<Key, Records> m_latest;
    std::map<std::uint64_t, MessageRecords> m_messages;  ///< The messages in flight, by MessageSent record.
    std::map<Zxid, ProposalRecords> m_proposals;
    std::vector<Zxid> m_committed;             ///< The committed proposals in m_proposals, oldest first.
    std::map<std::uint64_t, Records> m_slots;  ///< The open Multi-Paxos slots, and the last executed ones.
    std::uint64_t m_lastExecutedSlot = 0;
    std::map<std::pair<NodeId, Zxid>, const Record*> m_versions;  ///< The versions on each disk of an AP store.
    std::vector<ConnectionRecords> m_connections;                 ///< In the order of opening.
    std::map<ConnectionId, std::size_t> m_open;                   ///< Indices into m_connections.
    std::map<SessionId, const Record*> m_expiries;
    std::map<SessionId, const Record*> m_inherited;
    std::map<std::string, SessionId> m_recipeSessions;  ///< The latest session of each recipe client.
    std::map<std::string, ClientProgress> m_clients;
    std::map<std::string, const Record*> m_clientStarts;
    std::map<std::uint64_t, std::string> m_requesters;  ///< The client of each request command, by its record.
};

template <class E>
void Compactor::on([[maybe_unused]] const E& e) {
    if constexpr (NodeStateEvents::Contains<E>) {
        retainAs(keyOf());
    } else if constexpr (ClientStateEvents::Contains<E>) {
        retainAs(keyOf(0, 0, textOf(e.client)));
    } else if constexpr (OneOf<E, TimerSet, TimerFired>) {
        retainAs(keyOf(static_cast<std::uint64_t>(e.timer)));
    } else if constexpr (OneOf<E, ValueSubmitted, ValueChosen>) {
        retainAs(keyOf(e.value.index));
    } else if constexpr (OneOf<E, RecipeChanged>) {
        retainAs(keyOf(static_cast<std::uint64_t>(e.recipe)));
    } else if constexpr (OneOf<E, SessionNamed>) {
        retainAs(keyOf(0, 0, textOf(e.client)));
        m_recipeSessions[textOf(e.client)] = e.session;
    } else if constexpr (OneOf<E, ClientLockChanged>) {
        retainAs(keyOf(e.token == Zxid{}, 0, textOf(e.client)));
    } else if constexpr (OneOf<E, ResourceWritten>) {
        retainAs(keyOf(e.token < e.highest, 0, textOf(e.client)));
    } else if constexpr (OneOf<E, RoleChanged>) {
        retainAs(keyOf());
        if (e.role != Role::Leading) endLeadership();
    } else if constexpr (OneOf<E, TraceGap>) {
        retainAs(keyOf());
        endLeadership();  // The commits of the open proposals are in the gap.
    } else if constexpr (OneOf<E, ConfigurationChanged>) {
        retainAs(keyOf());
        // Each configuration must precede the removal of the servers that it excludes.
        m_latest.try_emplace({m_record->event.index(), {}, 1, e.version.value, {}}, Records{m_record});
    } else if constexpr (OneOf<E, NodeKilled>) {
        onKilled();
    } else if constexpr (OneOf<E, CommandIssued>) {
        onCommand(e);
    } else if constexpr (OneOf<E, FaultChanged>) {
        onFault(e);
    } else if constexpr (OneOf<E, MessageSent>) {
        m_messages[m_record->seq].sent = m_record;
    } else if constexpr (OneOf<E, MessageHeld, MessageReleased>) {
        if (auto* found = findValue(m_messages, e.sent))
            (OneOf<E, MessageHeld> ? found->held : found->released) = m_record;
    } else if constexpr (OneOf<E, MessageReceived>) {
        onReceived(e);
    } else if constexpr (OneOf<E, MessageDropped>) {
        m_messages.erase(e.sent);
    } else if constexpr (OneOf<E, Proposed>) {
        m_proposals[e.zxid] = {m_record->node, {m_record}};
    } else if constexpr (OneOf<E, TxnLogged, ProposalAcked>) {
        addToProposal(e.zxid);
    } else if constexpr (OneOf<E, Persisted>) {
        if (e.what == PersistedKind::Txn) addToProposal(e.zxid);
    } else if constexpr (OneOf<E, Committed>) {
        onCommitted(e);
    } else if constexpr (OneOf<E, SlotProposed, SlotAccepted, SlotExecuted>) {
        if (OneOf<E, SlotExecuted>) m_lastExecutedSlot = std::max(m_lastExecutedSlot, e.slot);
        if (!OneOf<E, SlotExecuted>) retainAs(keyOf());  // The end of a log that has fallen behind.
        addToSlot(e.slot, m_record);
    } else if constexpr (OneOf<E, FollowerProgressed>) {
        retainAs(keyOf(e.follower.toByte()));
    } else if constexpr (OneOf<E, VersionStored>) {
        m_versions.erase({m_record->node, e.replaced});
        m_versions[{m_record->node, m_segment.tables.zxid(e.txn)}] = m_record;
    } else if constexpr (OneOf<E, TombstonePurged>) {
        m_versions.erase({m_record->node, m_segment.tables.zxid(e.txn)});
    } else if constexpr (OneOf<E, SessionExpired>) {
        m_expiries[e.session] = m_record;
    } else if constexpr (OneOf<E, SessionInherited>) {
        m_inherited[e.session] = m_record;
    } else if constexpr (OneOf<E, ClientConnected>) {
        m_open[e.connection] = m_connections.size();
        m_connections.push_back({m_record->node, {}, true, {m_record}, nullptr, nullptr, {}, {}});
    } else if constexpr (OneOf<E, SessionOpened, ClientDisconnected, ClientCall, ClientReturn, WatchSet, WatchFired,
                               WatchRemoved>) {
        if (ConnectionRecords* connection = openConnection(e.connection)) onConnectionEvent(*connection, e);
    } else {
        static_assert(TransientEvents::Contains<E>);
    }
}

// --- Nodes and messages ----------------------------------------------------------------------------------------------

void Compactor::onKilled() {
    retainAs(keyOf());
    endLeadership();
    std::erase_if(m_open, [this](const auto& open) {
        ConnectionRecords& connection = m_connections[open.second];
        if (connection.node == m_record->node) close(connection);
        return !connection.isOpen;
    });
}

/// Keeps the latest start or end of each fault, but only the active holds, because their filters are unbounded.
void Compactor::onFault(const FaultChanged& e) {
    const std::uint64_t target =
        std::uint64_t{e.from.toByte()} << 16U | std::uint64_t{e.to.toByte()} << 8U | static_cast<std::uint64_t>(e.kind);
    if (e.kind != FaultKind::Hold) return void(retainAs(keyOf(target, 0, textOf(e.text))));
    const Key key = keyOf(static_cast<std::uint64_t>(e.detail) << 24U | target, static_cast<std::uint64_t>(e.amount),
                          textOf(e.text));
    if (!e.on) {
        m_latest.erase(key);
        return;
    }
    // The source of the command tells whether the hold is a fault or part of a presentation.
    m_latest[key].push_back(m_record);
    const Record* cause = m_segment.findRecord(m_record->cause);
    if (cause && as<CommandIssued>(*cause)) m_latest[key].push_back(cause);
}

/// A node remembers the latest vote, acknowledgment and Paxos message from each peer.
void Compactor::onReceived(const MessageReceived& e) {
    const auto message = m_messages.extract(e.sent);
    if (!message) return;
    const auto& sent = std::get<MessageSent>(message.mapped().sent->event);
    if (sent.slot() && sent.kind == MessageKind::Accepted)
        for (const Record* each : {message.mapped().sent, m_record})
            addToSlot(sent.slot()->slot, each);
    // The leader reports no ProposalAcked for a server that is not a voter yet. An ACK of NEWLEADER covers the whole
    // log.
    if (sent.kind == MessageKind::Ack) {
        const bool coversAll = sent.zxid().counter() == 0;
        auto proposal = coversAll ? m_proposals.begin() : m_proposals.find(sent.zxid());
        for (; proposal != m_proposals.end() && (coversAll || proposal->first == sent.zxid()); ++proposal)
            if (!std::ranges::contains(m_committed, proposal->first))
                proposal->second.records.insert(proposal->second.records.end(), {message.mapped().sent, m_record});
    }
    if (sent.vote() || sent.ballot() || sent.kind == MessageKind::Ack || sent.kind == MessageKind::Voted)
        retainAs(keyOf(e.from.toByte(), static_cast<std::uint64_t>(e.kind))).push_back(message.mapped().sent);
}

// --- Proposals -------------------------------------------------------------------------------------------------------

void Compactor::onCommitted(const Committed& e) {
    if (!m_proposals.contains(e.zxid)) return;
    addToProposal(e.zxid);
    m_committed.push_back(e.zxid);
    if (m_committed.size() <= RetainedCommits) return;
    m_proposals.erase(m_committed.front());
    m_committed.erase(m_committed.begin());
}

void Compactor::addToSlot(std::uint64_t slot, const Record* record) {
    m_slots[slot].push_back(record);
    while (!m_slots.empty() && m_slots.begin()->first + RetainedCommits <= m_lastExecutedSlot)
        m_slots.erase(m_slots.begin());
    if (m_slots.size() > MaxRetainedSlots) m_slots.erase(std::prev(m_slots.end()));
}

void Compactor::endLeadership() {
    std::erase_if(m_proposals, [this](const auto& each) { return each.second.leader == m_record->node; });
}

// --- Clients ---------------------------------------------------------------------------------------------------------

void Compactor::onCommand(const CommandIssued& e) {
    const command::Command* command = m_segment.tables.command(e);
    if (const auto* named = std::get_if<command::NameClient>(command)) {
        ConnectionRecords* connection = openConnection(named->connection);
        if (!connection) return;

        connection->name = m_record;
        if (named->processId != 0) connection->process = m_record;
    } else if (const auto* start = std::get_if<command::StartClient>(command)) {
        const Record*& known = m_clientStarts[start->name];
        if (!known || *commandOf(*known, m_segment.tables) != *command) known = m_record;
    } else if (const auto* set = std::get_if<command::SetFault>(command)) {
        // The holds that the command causes may be in the next segment, and onFault() needs their source.
        if (set->fault.kind == FaultKind::Hold) retainAs(keyOf());
    } else if (const auto* request = std::get_if<command::ClientRequest>(command)) {
        ++m_clients[request->client].requestCount;
        m_requesters[m_record->seq] = request->client;
        if (request->verb != command::ClientVerb::Close) return;
        m_clients.erase(request->client);
        m_clientStarts.erase(request->client);
    }
}

void Compactor::close(ConnectionRecords& connection) {
    connection.isOpen = false;
    connection.lifetime.push_back(m_record);
    connection.calls.clear();
    connection.watches.clear();
}

template <class E>
void Compactor::onConnectionEvent(ConnectionRecords& connection, const E& e) {
    if constexpr (OneOf<E, SessionOpened>) {
        connection.session = e.session;
        connection.lifetime.push_back(m_record);
    } else if constexpr (OneOf<E, ClientDisconnected>) {
        close(connection);
        m_open.erase(e.connection);
    } else if constexpr (OneOf<E, ClientCall>) {
        connection.calls[e.xid] = m_record;
        auto* requester = findValue(m_requesters, m_record->cause);
        const auto client = requester ? m_clients.find(*requester) : m_clients.end();
        if (client != m_clients.end()) client->second.session = e.session;
    } else if constexpr (OneOf<E, ClientReturn>) {
        connection.calls.erase(e.xid);
    } else {
        WatchRecords& watches = connection.watches[textOf(e.path)];
        if constexpr (OneOf<E, WatchSet>) {
            watches[tree::watcherTypeOf(e.kind)] = m_record;
        } else {
            std::erase_if(watches, [&](const auto& each) {
                const tree::WatchKind kind = std::get<WatchSet>(each.second->event).kind;
                if constexpr (OneOf<E, WatchRemoved>)
                    return tree::selects(e.type, kind);
                else
                    return tree::consumes(e.type, kind);
            });
        }
        if (watches.empty()) connection.watches.erase(textOf(e.path));
    }
}

// --- The result ------------------------------------------------------------------------------------------------------

std::vector<Record> Compactor::retained(const tree::Tree& committed, bool hasCommitted) const {
    Records all;
    const auto addAll = [&all](const Records& records) { all.append_range(records); };
    const auto exists = [&committed](SessionId session) { return committed.sessions().find(session) != nullptr; };
    std::map<NodeId, std::uint64_t> lostDisks;
    for (const auto& [key, records] : m_latest) {
        addAll(records);
        if (as<DiskLost>(*records.front())) lostDisks[records.front()->node] = records.front()->seq;
    }
    std::size_t carriedBytes = 0;
    for (auto each = m_messages.rbegin(); each != m_messages.rend(); ++each) {
        const MessageRecords& message = each->second;
        const auto* packet = std::get_if<SentPacket>(&std::get<MessageSent>(message.sent->event).content);
        const TxnDefinition* carried = packet ? m_segment.tables.find(packet->txn) : nullptr;
        if (carried && (carriedBytes += contentSize(*carried->entry.txn)) > MaxCarriedBytes) continue;
        addAll({message.sent, message.held, message.released});
    }
    for (const auto& [zxid, proposal] : m_proposals)
        addAll(proposal.records);
    for (const auto& [slot, records] : m_slots)
        addAll(records);
    for (const auto& [key, stored] : m_versions)
        if (stored->seq > lostDisks[stored->node]) all.push_back(stored);
    for (const auto& [name, start] : m_clientStarts)
        all.push_back(start);
    std::set<SessionId> ofRecipes;
    for (const auto& [name, session] : m_recipeSessions)
        ofRecipes.insert(session);
    for (const auto& [session, expiry] : m_expiries)
        if (exists(session) || ofRecipes.contains(session)) all.push_back(expiry);
    // Before the first commit of a run, the tree does not have the sessions of the previous run yet.
    for (const auto& [session, inherited] : m_inherited)
        if (exists(session) || !hasCommitted) all.push_back(inherited);
    // A session needs its newest connection even if that is closed, and the connections on which it got its name and
    // its process.
    std::set<SessionId> connected;
    std::set<SessionId> named;
    std::set<SessionId> withProcess;
    for (auto each = m_connections.rbegin(); each != m_connections.rend(); ++each) {
        const bool isNewest = connected.insert(each->session).second;
        const bool givesName = each->name && named.insert(each->session).second;
        const bool givesProcess = each->process && withProcess.insert(each->session).second;
        const bool isNeededBySession = exists(each->session) && (isNewest || givesName || givesProcess);
        if (!each->isOpen && !isNeededBySession) continue;

        addAll(each->lifetime);
        addAll({each->name, each->process});
        for (const auto& [xid, call] : each->calls)
            all.push_back(call);
        for (const auto& [path, watches] : each->watches)
            for (const auto& [type, record] : watches)
                all.push_back(record);
    }
    std::erase(all, nullptr);
    std::ranges::sort(all, {}, &Record::seq);
    all.erase(std::unique(all.begin(), all.end()), all.end());
    std::vector<Record> out;
    out.reserve(all.size());
    for (const Record* record : all)
        out.push_back(*record);
    return out;
}

}  // namespace

Checkpoint checkpointAfter(const Segment& segment, const tree::Tree& initial) {
    Checkpoint out{segment.summary.lastSeq, segment.summary.endTime, {}, segment.checkpoint.logs, {}};
    Compactor compactor(segment);
    for (const Record& record : segment.checkpoint.retained)
        compactor.add(record);
    for (const Record& record : segment.records) {
        compactor.add(record);
        if (record.node) out.logs[record.node].update(record, segment.tables);
    }
    const TxnRef committed = out.lastCommittedTxn(segment.tables);
    out.retained = compactor.retained(segment.tables.treeAfter(committed, initial), static_cast<bool>(committed));
    out.clients = compactor.clients();
    // The transaction at which a node started serving may be very old, and would need a tree of its own.
    for (Record& record : out.retained)
        if (auto* serving = std::get_if<ServingStarted>(&record.event))
            serving->txn = out.logs[record.node].lastAppliedTxn;
    return out;
}

DivergedTrees::Replicas divergedTreesAfter(const Segment& segment, const tree::Tree& initial) {
    const DivergedTrees::TreeAfter treeAfter = [&](TxnRef txn) { return segment.tables.treeAfter(txn, initial); };
    DivergedTrees trees(segment.checkpoint.divergedTrees);
    std::map<NodeId, LogPosition> logs = segment.checkpoint.logs;
    for (const Record& record : segment.records) {
        LogPosition& log = logs[record.node];
        trees.apply(record, log.lastAppliedTxn, segment.tables, treeAfter);
        log.update(record, segment.tables);
    }
    return trees.replicas();
}

}  // namespace qs::trace
