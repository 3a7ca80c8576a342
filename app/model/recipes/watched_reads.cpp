#include "app/model/recipes/watched_reads.h"

#include <algorithm>
#include <set>

#include <ranges>

#include "app/common/strings/to_qstring.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::model {

namespace {

/// Returns the sessions whose clients may still have a cached value. This includes built-in clients that are
/// disconnected, or that are frozen and unaware that their session has expired.
std::set<SessionId> activeSessions(const TraceIndex& index) {
    std::set<SessionId> out;
    for (const auto& [connection, client] : index.clients())
        if (client.session) out.insert(client.session);

    const NodeState* node = newestReplica(index);
    for (const auto& [name, client] : index.shownState().recipes().clients()) {
        const bool isOpen = node && node->tree.sessions().find(client.session);
        if (client.session && (isOpen || client.state == trace::ClientProcessState::Frozen)) out.insert(client.session);
    }
    return out;
}

/// Returns the server's last applied transaction at each recent watch of this kind up to the cursor, newest first.
std::vector<trace::TxnRef> lastAppliedAtReads(SessionId session, const std::string& path, tree::WatchKind kind,
                                              const TraceIndex& index) {
    constexpr std::size_t MaxConnections = 8;
    constexpr std::size_t MaxWatches = 32;
    using std::views::reverse, std::views::take;

    std::vector<trace::TxnRef> out;
    for (const auto& connection : index.clientDirectory().session(session).connections | reverse | take(MaxConnections))
        for (const analysis::WatchSpan& watch : connection.watches | reverse | take(MaxWatches))
            if (watch.kind == kind && watch.startTime <= index.now() && index.tables().text(watch.path) == path)
                out.push_back(watch.lastApplied);
    return out;
}

bool isWatching(SessionId session, const std::string& path, tree::WatchKind kind, const TraceIndex& index) {
    const analysis::ConnectionSpan* span = index.clientDirectory().connectionOf(session, index.now());
    if (!span) return false;

    const auto latest =
        std::find_if(span->watches.rbegin(), span->watches.rend(), [&](const analysis::WatchSpan& watch) {
            return watch.kind == kind && watch.startTime <= index.now() && index.tables().text(watch.path) == path;
        });
    return latest != span->watches.rend() && latest->isSetAt(index.now());
}

}  // namespace

std::vector<WatchedRead> watchedReads(const std::string& path, tree::WatchKind kind, const TraceIndex& index,
                                      const ClientInfo& clients) {
    std::vector<WatchedRead> out;
    for (const SessionId session : activeSessions(index)) {
        const auto readPoints = lastAppliedAtReads(session, path, kind, index);
        if (readPoints.empty()) continue;

        const RecipeClient* recipeClient = index.shownState().recipes().clientOf(session);
        if (recipeClient && recipeClient->state == trace::ClientProcessState::Dead) continue;
        const bool isFrozen = recipeClient && recipeClient->state == trace::ClientProcessState::Frozen;
        const bool mayHaveReadAgain = !recipeClient && !isWatching(session, path, kind, index);
        out.push_back(
            {clientNameOrSessionId(session, clients.requests), session, readPoints, isFrozen, mayHaveReadAgain});
    }
    std::ranges::sort(out, {}, &WatchedRead::clientLabel);
    return out;
}

trace::TxnRef RecordedReads::latestOf(const WatchedRead& client, const trace::Tables& tables) const {
    const trace::TxnRef watched = client.lastAppliedAtReads.front();
    const auto read = std::ranges::find(reads, client.session, &Read::session);
    const bool isNewer =
        client.mayHaveReadAgain && read != reads.end() && tables.zxid(read->lastApplied) > tables.zxid(watched);
    return isNewer ? read->lastApplied : watched;
}

RecordedReads recordedReads(const std::string& path, command::ClientVerb verb, bool tracesAllReads,
                            const TraceIndex& index, const ClientInfo& clients) {
    constexpr std::ptrdiff_t MaxCalls = 20'000;
    const std::uint64_t shown = index.shownState().seq();
    const std::vector<ClientCallEntry>& calls = clients.calls.entries();
    const auto end = std::ranges::upper_bound(calls, shown, {}, &ClientCallEntry::beginSeq);
    const auto begin = end - std::min(MaxCalls, end - calls.begin());

    RecordedReads out;
    out.isComplete = tracesAllReads && begin == calls.begin() && !index.hasEarlierHistory();
    for (auto call = std::make_reverse_iterator(end); call != std::make_reverse_iterator(begin); ++call) {
        const auto* request = trace::as<trace::ClientCall>(index.records().at(call->beginSeq));
        if (!request || call->endSeq == 0 || call->endSeq > shown) continue;
        const std::string& target = index.tables().text(request->path);

        // The trace does not show which operations of a multiRead succeeded.
        const bool isMultiRead = static_cast<codec::Opcode>(request->opcode) == codec::Opcode::MultiRead;
        if (isMultiRead && target.contains(path)) out.isComplete = false;

        if (analysis::verbForOpcode(request->opcode) != verb || target != path) continue;
        const auto* response = trace::as<trace::ClientReturn>(index.records().at(call->endSeq));
        if (response && response->error == tree::ErrorCode::Ok)
            out.reads.push_back({request->session, call->lastApplied});
    }
    return out;
}

QString clientNameOrSessionId(SessionId session, const analysis::RequestTracker& requests) {
    if (!requests.directory().ownerOf(session).label.empty()) return clientListName(session, requests);

    const std::string& name = requests.builtInClientNameOf(session);
    return name.empty() ? shortSessionName(session, requests) : toQString(name);
}

const NodeState* newestReplica(const TraceIndex& index) {
    if (const NodeId leader = index.leader()) return &index.node(leader);

    const NodeState* best = nullptr;
    for (const auto& [id, node] : index.nodes()) {
        if (!node.isAlive || hasTentativeChanges(index, node)) continue;
        if (!best || node.lastAppliedZxid > best->lastAppliedZxid) best = &node;
    }
    return best;
}

std::set<std::string> watchedZnodes(const TraceIndex& index, std::size_t limit) {
    constexpr std::size_t MaxWatchesPerClient = 32;
    const NodeState* node = newestReplica(index);
    std::set<std::string> out;
    for (const auto& [connection, client] : index.clients()) {
        const analysis::ConnectionSpan* span = index.clientDirectory().connection(connection);
        if (!span || !node) continue;

        for (const auto& watch : std::span(span->watches).last(std::min(span->watches.size(), MaxWatchesPerClient))) {
            const std::string& path = index.tables().text(watch.path);
            const tree::Znode* znode = watch.kind == tree::WatchKind::DataWatch ? node->tree.find(path) : nullptr;
            if (znode && znode->kind != tree::ZnodeKind::Ephemeral && !path.starts_with("/zookeeper/"))
                out.insert(path);
            if (out.size() == limit) return out;
        }
    }
    return out;
}

}  // namespace qs::model
