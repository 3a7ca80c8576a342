#include "engine/analysis/request_tracker.h"

#include <algorithm>

#include "engine/analysis/commit_tracker.h"
#include "engine/analysis/program_name.h"
#include "engine/base/containers.h"
#include "engine/trace/record/multi_operations.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::analysis {

using codec::Opcode;
using command::ClientVerb;

namespace {

constexpr std::size_t MaxWaiting = 10'000;
/// The error reported for a request that was canceled before it was sent. Servers never return it.
constexpr tree::ErrorCode OperationTimeout{-7};
/// The number of recent transactions that errorOfMulti() searches.
constexpr std::uint32_t MaxSearchDepth = 4096;

/// Maps each opcode to the command verb that sends it. The check operation is omitted because it occurs only inside a
/// multi.
constexpr std::pair<Opcode, ClientVerb> VerbsByOpcode[] = {
    {Opcode::Create, ClientVerb::Create},
    {Opcode::Create2, ClientVerb::Create},
    {Opcode::CreateContainer, ClientVerb::Create},
    {Opcode::CreateTtl, ClientVerb::Create},
    {Opcode::SetData, ClientVerb::Set},
    {Opcode::Delete, ClientVerb::Delete},
    {Opcode::GetData, ClientVerb::Get},
    {Opcode::Exists, ClientVerb::Exists},
    {Opcode::GetChildren, ClientVerb::List},
    {Opcode::GetChildren2, ClientVerb::List},
    {Opcode::Sync, ClientVerb::Sync},
    {Opcode::CloseSession, ClientVerb::Close},
    {Opcode::Multi, ClientVerb::Multi},
    {Opcode::SetAcl, ClientVerb::SetAcl},
    {Opcode::GetAcl, ClientVerb::GetAcl},
    {Opcode::Auth, ClientVerb::Auth},
    {Opcode::AddWatch, ClientVerb::AddWatch},
    {Opcode::RemoveWatches, ClientVerb::RemoveWatches},
};

/// Returns the lowest-numbered node, which a client tries first, or a null ID if the selection refers to nodes by role.
NodeId firstOf(const command::NodeSelection& nodes) {
    NodeId out;
    for (const command::NodeSelector& each : nodes.set) {
        const bool all = each.kind == command::NodeSelector::Kind::All;
        const NodeId node = all ? NodeId{1} : each.node;
        if (!node || !nodes.excluded.empty()) return {};
        if (!out || node < out) out = node;
    }
    return out;
}

/// Returns the path that a server sees for a client's path. A request without a path stays without one.
std::string withChroot(const std::string& chroot, const std::string& path) {
    if (chroot.empty() || path.empty()) return path;
    return path == "/" ? chroot : chroot + path;
}

bool canConnectTo(const BuiltInClient& client, NodeId node) {
    return !client.pinnedNode || client.pinnedNode == node;
}

bool haveSameOptions(const BuiltInClient& a, const BuiltInClient& b) {
    return a.chroot == b.chroot && a.pinnedNode == b.pinnedNode && a.firstNode == b.firstNode;
}

/// Returns whether this kind of request is stored in an external client's history.
bool isTracked(ClientVerb verb) {
    using enum ClientVerb;
    return verb != Close && verb != Auth && verb != AddWatch && verb != RemoveWatches;
}

/// Returns the error of the operation that failed in a multi, or Ok if the multi succeeded or was not found. The error
/// is read from the transaction because the response to a failed multi does not include it.
tree::ErrorCode errorOfMulti(SessionId session, std::int32_t xid, const trace::Tables& tables) {
    const auto count = static_cast<std::uint32_t>(tables.txnCount());
    for (std::uint32_t back = 1; back < count && back <= MaxSearchDepth; ++back) {
        const tree::TxnPtr& txn = tables.txn({count - back});
        if (txn->session == session && txn->cxid == xid) return errorOf(*txn);
    }
    return tree::ErrorCode::Ok;
}

}  // namespace

std::optional<ClientVerb> verbForOpcode(std::int32_t opcode) {
    for (const auto& [known, verb] : VerbsByOpcode)
        if (known == static_cast<Opcode>(opcode)) return verb;
    return std::nullopt;
}

const std::string& RequestTracker::builtInClientNameOf(SessionId session) const {
    static const std::string noName;
    if (auto* named = findValue(m_names, session)) return *named;
    auto* guessed = findValue(m_guesses, session);
    return guessed ? *guessed : noName;
}

const std::string& RequestTracker::externalName(SessionId session) const {
    static const std::string noName;
    auto* found = findValue(m_externalNames, session);
    return found ? *found : noName;
}

const std::string& RequestTracker::clientNameOf(SessionId session) const {
    const std::string& builtInName = builtInClientNameOf(session);
    return builtInName.empty() ? externalName(session) : builtInName;
}

std::string RequestTracker::currentName(std::string client, std::uint64_t seq) const {
    for (const ClientRename& each : m_renamings)
        if (each.seq > seq && each.oldName == client) client = each.newName;
    return client;
}

std::string RequestTracker::nameAt(std::string client, std::uint64_t seq) const {
    for (auto each = m_renamings.rbegin(); each != m_renamings.rend() && each->seq > seq; ++each)
        if (each->newName == client) client = each->oldName;
    return client;
}

void RequestTracker::apply(const trace::Record& record) {
    const trace::Tables& tables = *m_tables;
    m_responses.clear();
    for (const ReceivedRequest& aborted : m_index->pendingRequests().aborted())
        if (auto open = m_inFlight.extract(aborted.key)) finishWithConnectionLoss(open.mapped(), record);
    for (const SessionId expired : m_index->commits().committedExpiries())
        onExpired(expired, record.at);

    if (const command::Command* command = trace::commandOf(record, tables)) {
        onCommand(record, *command);
    } else if (const auto* connected = trace::as<trace::ClientConnected>(record)) {
        m_connectionNames.erase(connected->connection);
    } else if (const auto* disconnected = trace::as<trace::ClientDisconnected>(record)) {
        m_connectionNames.erase(disconnected->connection);
    } else if (const auto* opened = trace::as<trace::SessionOpened>(record)) {
        onOpened(record, *opened);
    } else if (const auto* named = trace::as<trace::SessionNamed>(record)) {
        nameBuiltIn(named->session, tables.text(named->client));
        m_guesses.erase(named->session);
    } else if (const auto* inherited = trace::as<trace::SessionInherited>(record)) {
        if (inherited->processId != 0) nameExternal(inherited->session, tables.text(inherited->name));
    } else if (const auto* call = trace::as<trace::ClientCall>(record)) {
        const trace::TextRef path = trace::hasOperations(call->opcode) ? trace::TextRef() : call->path;
        onCall(record, *call, tables.text(path));
    } else if (const auto* response = trace::as<trace::ClientReturn>(record)) {
        onReturn(record, *response);
    } else if (const auto* abandoned = trace::as<trace::RequestAbandoned>(record)) {
        onAbandoned(record, *abandoned);
    }
    trackStoredData(record);
}

void RequestTracker::trackStoredData(const trace::Record& record) {
    const auto* committed = trace::as<trace::Committed>(record);
    if (committed && committed->zxid > m_tables->zxid(m_committed)) m_committed = committed->txn;
    m_disks.observe(record, *m_tables);
}

void RequestTracker::forgetTables() {
    m_committed = {};
    m_disks = {};
}

void RequestTracker::restore(const trace::Checkpoint& checkpoint) {
    for (const auto& [name, progress] : checkpoint.clients) {
        m_clients[name].requestCount = progress.requestCount;
        if (!progress.session) continue;
        nameBuiltIn(progress.session, name);
        std::erase_if(m_guesses, [&name = name](const auto& guess) { return guess.second == name; });
    }
}

std::vector<RequestOutcome> RequestTracker::unansweredRequests() const {
    std::vector<RequestOutcome> out;
    for (const auto& [key, tracked] : m_inFlight)
        if (!tracked.external) out.push_back(tracked.request);
    for (const auto& [client, waiting] : m_waiting)
        for (const TrackedRequest& tracked : waiting)
            out.push_back(tracked.request);
    return out;
}

std::set<std::string_view> RequestTracker::connectedClients() const {
    std::set<std::string_view> out;
    for (const ConnectionId id : m_index->openConnections())
        if (const ConnectionSpan* span = m_index->connection(id); !span->hasSessionExpired)
            out.insert(builtInClientNameOf(span->session));
    return out;
}

std::pair<bool, std::uint64_t> RequestTracker::rankOf(const std::string& client) const {
    return {m_hadSession.contains(client), m_clients.at(client).startCommandSeq};
}

void RequestTracker::nameBuiltIn(SessionId session, const std::string& client) {
    m_names[session] = client;
    m_hadSession.insert(client);
}

void RequestTracker::onOpened(const trace::Record& record, const trace::SessionOpened& opened) {
    const auto given = m_connectionNames.extract(opened.connection);
    if (auto* known = findValue(m_externalNames, opened.session)) {
        // A session that has lost its name to a newer one regains the name when it reconnects.
        const std::string program = programNameOf(*known);
        if (program != *known) nameExternal(opened.session, program);
    } else if (given) {
        nameExternal(opened.session, given.mapped());
    }

    const ConnectionSpan* span = m_index->connection(opened.connection);
    const bool isExternal = span && span->isExternal;
    const bool hasOwner = m_clients.contains(builtInClientNameOf(opened.session));
    if (!isExternal && !hasOwner) guessOwner(opened.session, record.node);
}

/// Guesses which built-in client owns a new session by picking the first client that could have opened it on this node.
void RequestTracker::guessOwner(SessionId session, NodeId node) {
    const std::set<std::string_view> connected = connectedClients();
    const std::string* first = nullptr;
    for (const auto& [name, client] : m_clients) {
        const bool needsSession = client.closedAt.isNever() && !connected.contains(name);
        if (!needsSession || !canConnectTo(client, node)) continue;
        if (!first || rankOf(name) <= rankOf(*first)) first = &name;
    }
    if (first) m_guesses[session] = *first;
}

void RequestTracker::onExpired(SessionId session, VirtualTime at) {
    releaseName(session);
    auto* client = findValue(m_clients, builtInClientNameOf(session));
    if (client) client->lostSessions.push_back({session, at});
}

void RequestTracker::onCommand(const trace::Record& record, const command::Command& command) {
    if (const auto* named = std::get_if<command::NameClient>(&command)) {
        onNamed(record, *named);
    } else if (const auto* start = std::get_if<command::StartClient>(&command)) {
        onStarted(record, *start);
    } else if (const auto* request = std::get_if<command::ClientRequest>(&command)) {
        onRequested(record, *request);
    }
}

void RequestTracker::onStarted(const trace::Record& record, const command::StartClient& start) {
    const bool hasOneNode = !start.nodes.isGroup() && start.nodes.set.size() == 1;
    const BuiltInClient started{.chroot = start.chroot,
                                .pinnedNode = hasOneNode ? start.nodes.set.front().node : NodeId{},
                                .firstNode = firstOf(start.nodes),
                                .startedAt = record.at,
                                .startCommandSeq = record.seq};

    // On a named cluster, a run can reuse the name of a client that an earlier run has removed.
    BuiltInClient& known = m_clients.try_emplace(start.name, started).first->second;
    const bool isSameClient = known.closedAt.isNever() && haveSameOptions(known, started);
    if (!isSameClient) known = started;
}

void RequestTracker::onRequested(const trace::Record& record, const command::ClientRequest& request) {
    BuiltInClient& client = m_clients[request.client];
    if (request.verb == ClientVerb::Close) client.isClosing = true;

    TrackedRequest tracked;
    tracked.number = ++client.requestCount;
    tracked.request.client = request.client;
    tracked.request.request = request;
    tracked.request.requestedAt = record.at;
    m_history.addPending(tracked.number, tracked.request, record.seq);

    std::deque<TrackedRequest>& waiting = m_waiting[request.client];
    waiting.push_back(std::move(tracked));
    if (waiting.size() > MaxWaiting) waiting.pop_front();
}

/// Handles a command that names a client. The new name also applies to the client's earlier sessions. The initial name
/// that a client gets when it connects does not count as a rename.
void RequestTracker::onNamed(const trace::Record& record, const command::NameClient& named) {
    const ConnectionSpan* span = m_index->connection(named.connection);
    const bool hasSession = span && span->session && span->closedAt.isNever();
    if (!hasSession) {
        m_connectionNames[named.connection] = named.name;
        return;
    }

    const std::string before = externalName(span->session);
    nameExternal(span->session, named.name);
    const trace::CommandSource source = std::get<trace::CommandIssued>(record.event).source;
    const bool isInitialName = before.empty() || source == trace::CommandSource::ExternalClient;
    if (isInitialName) return;

    m_renamings.push_back({record.seq, before, named.name});
    for (auto& [session, name] : m_externalNames)
        if (name == before || programNameOf(name) == before)
            renameExternal(session, named.name + name.substr(before.size()));
}

/// Assigns `name` to the external client that owns `session`. A restarted program reuses its name, and its old session
/// may still be alive. In that case, the old session's name gets a numeric suffix to keep names unique.
void RequestTracker::nameExternal(SessionId session, const std::string& name) {
    releaseName(session);
    const auto [holder, isFree] = m_named.try_emplace(name, session);
    if (!isFree) {
        const SessionId before = std::exchange(holder->second, session);
        renameExternal(before, name + SuffixSeparator + std::to_string(++m_nameReuseCounts[name]));
    }
    renameExternal(session, name);
}

/// Lets a later session take the name of this one without a suffix being added.
void RequestTracker::releaseName(SessionId session) {
    std::erase_if(m_named, [session](const auto& named) { return named.second == session; });
}

void RequestTracker::renameExternal(SessionId session, const std::string& name) {
    std::string& known = m_externalNames[session];
    for (auto& [call, tracked] : m_inFlight)
        if (tracked.external && tracked.request.client == known) tracked.request.client = name;
    m_history.changeClientName(known, name);
    known = name;
}

bool RequestTracker::matches(const TrackedRequest& tracked, const trace::ClientCall& call,
                             const std::string& path) const {
    const command::ClientRequest& request = tracked.request.request;
    if (verbForOpcode(call.opcode) != request.verb) return false;

    auto* client = findValue(m_clients, request.client);
    if (!client) return path == request.path;
    return path == withChroot(client->chroot, request.path);
}

/// Returns the clients that could have made the call, sorted by rankOf(). A client that is pinned to another node
/// qualifies only if no other client does, because only a redirect can have led it to this node.
std::vector<std::string> RequestTracker::possibleCallers(const trace::Record& record, const trace::ClientCall& call,
                                                         const std::string& path) const {
    std::vector<std::string> out;
    const auto isMatch = [&](const TrackedRequest& tracked) { return matches(tracked, call, path); };
    for (const auto& [name, waiting] : m_waiting)
        if (std::ranges::any_of(waiting, isMatch)) out.push_back(name);

    const auto isPinnedElsewhere = [&](const std::string& name) {
        return !canConnectTo(m_clients.at(name), record.node);
    };
    if (!std::ranges::all_of(out, isPinnedElsewhere)) std::erase_if(out, isPinnedElsewhere);

    std::ranges::sort(out, {}, [this](const std::string& name) { return rankOf(name); });
    return out;
}

bool RequestTracker::hasConfirmedConnection(const std::string& client) const {
    return std::ranges::any_of(m_index->openConnections(), [&](ConnectionId id) {
        const ConnectionSpan& span = *m_index->connection(id);
        auto* named = findValue(m_names, span.session);
        return !span.hasSessionExpired && named && *named == client;
    });
}

/// Counts the connections to `node` that have a lower ID, and that belong to built-in clients of unconfirmed name.
std::size_t RequestTracker::unconfirmedConnectionsBefore(ConnectionId connection, NodeId node) const {
    std::size_t count = 0;
    for (const ConnectionId id : m_index->openConnections()) {
        if (id >= connection) break;
        const ConnectionSpan& span = *m_index->connection(id);
        const bool isUnconfirmed = !span.isExternal && span.session && !m_names.contains(span.session);
        if (isUnconfirmed && span.node == node) ++count;
    }
    return count;
}

/// Returns the name of the client that made the call, or nullopt if it is unknown. An unnamed session is attributed to
/// a client with a matching unsent request. If several clients match, those that started earlier are assumed to have
/// the lower connection IDs.
std::optional<std::string> RequestTracker::callerOf(const trace::Record& record, const trace::ClientCall& call,
                                                    const std::string& path) {
    auto* known = findValue(m_names, call.session);
    if (known) return *known;

    std::vector<std::string> callers = possibleCallers(record, call, path);
    std::erase_if(callers, [this](const std::string& name) { return hasConfirmedConnection(name); });
    if (callers.empty()) return std::nullopt;

    const std::size_t rank = std::min(unconfirmedConnectionsBefore(call.connection, record.node), callers.size() - 1);
    const std::string& caller = callers[rank];
    nameBuiltIn(call.session, caller);
    std::erase_if(m_guesses, [&](const auto& guess) { return guess.second == caller; });
    return caller;
}

void RequestTracker::onCall(const trace::Record& record, const trace::ClientCall& call, const std::string& path) {
    if (!m_index->openConnections().contains(call.connection)) return;
    if (m_index->connection(call.connection)->isExternal) return onExternalCall(record, call, path);

    // The clients of recipes send requests without a command.
    const auto caller = callerOf(record, call, path);
    if (!caller || !m_clients.contains(*caller)) return;

    // A client also sends requests on its own, such as setWatches after a reconnect.
    std::deque<TrackedRequest>& waiting = m_waiting[*caller];
    const auto isMatch = [&](const TrackedRequest& tracked) { return matches(tracked, call, path); };
    const auto found = std::ranges::find_if(waiting, isMatch);
    if (found == waiting.end()) return;

    // A client's requests arrive in order, so those sent before `found` were lost in transit.
    for (auto lost = waiting.begin(); lost != found; ++lost)
        finishWithConnectionLoss(*lost, record);

    found->path = path;
    found->request.node = record.node;
    found->request.receivedAt = record.at;
    m_history.update(found->number, found->request, record.seq);
    m_inFlight[{call.connection, call.xid}] = std::move(*found);
    waiting.erase(waiting.begin(), std::next(found));
}

void RequestTracker::onExternalCall(const trace::Record& record, const trace::ClientCall& call,
                                    const std::string& path) {
    const auto verb = verbForOpcode(call.opcode);
    if (verb == ClientVerb::Close) releaseName(call.session);
    if (!verb || !isTracked(*verb)) return;

    auto name = m_externalNames.find(call.session);
    if (name == m_externalNames.end()) {
        const std::size_t count = m_externalNames.size();
        if (count == RequestHistory::MaxExternalClients) return;
        name = m_externalNames.emplace(call.session, DefaultNamePrefix + std::to_string(count + 1)).first;
    }

    TrackedRequest tracked;
    tracked.number = ++m_externalRequestCount;
    tracked.external = true;
    tracked.request.client = name->second;
    tracked.request.request.verb = *verb;
    tracked.request.request.path = path;
    tracked.request.node = record.node;
    tracked.request.requestedAt = record.at;
    m_history.addPending(tracked.number, tracked.request, record.seq);
    m_inFlight[{call.connection, call.xid}] = std::move(tracked);
}

void RequestTracker::onReturn(const trace::Record& record, const trace::ClientReturn& response) {
    auto open = m_inFlight.extract({response.connection, response.xid});
    if (!open) return;

    TrackedRequest& tracked = open.mapped();
    RequestOutcome& outcome = tracked.request;
    outcome.error = response.error;
    outcome.zxid = response.zxid;

    if (!tracked.external && response.error == tree::ErrorCode::Ok) {
        const ClientVerb verb = outcome.request.verb;
        if (verb == ClientVerb::Multi) outcome.error = errorOfMulti(response.session, response.xid, *m_tables);
        if (verb == ClientVerb::Get) outcome.getResult = readAt(record.node, tracked.path);
        if (verb == ClientVerb::Close) m_clients[outcome.client].closedAt = record.at;
    }
    finish(std::move(tracked), record);
}

ReadResult RequestTracker::readAt(NodeId node, const std::string& path) const {
    const invariants::DurableVersions::Versions& versions = m_disks.versions(node, path);
    if (!versions.empty()) return reconstructRead(versions, *m_tables);
    return reconstructRead(path, m_index->lastApplied(node), m_committed, *m_tables);
}

void RequestTracker::finishWithConnectionLoss(TrackedRequest& tracked, const trace::Record& record) {
    tracked.request.isOutcomeKnown = false;
    finish(std::move(tracked), record);
}

/// Handles a client's report that it abandoned a request. The server may already have reported the connection loss.
void RequestTracker::onAbandoned(const trace::Record& record, const trace::RequestAbandoned& abandoned) {
    auto* known = findValue(m_waiting, m_tables->text(abandoned.client));
    if (!known) return;
    std::deque<TrackedRequest>& waiting = *known;
    const auto tracked = std::ranges::find(waiting, abandoned.request, &TrackedRequest::number);
    if (tracked == waiting.end()) return;

    tracked->request.node = record.node;
    if (abandoned.outcome == trace::AbandonReason::OutcomeUnknown) {
        tracked->request.isOutcomeKnown = false;
    } else {
        tracked->request.error = OperationTimeout;
        tracked->request.cancelReason = abandoned.outcome;
    }
    finish(std::move(*tracked), record);
    waiting.erase(tracked);
}

void RequestTracker::finish(TrackedRequest tracked, const trace::Record& record) {
    tracked.request.respondedAt = record.at;
    m_history.update(tracked.number, tracked.request, record.seq);
    if (!tracked.external) m_responses.push_back(std::move(tracked.request));
}

}  // namespace qs::analysis
