#include "app/model/recipes/watched_reads.h"

#include <algorithm>
#include <set>

#include "app/model/store/text.h"

namespace qs::app {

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

}  // namespace

std::vector<WatchedRead> watchedReads(const std::string& path, tree::WatchKind kind, const TraceIndex& index,
                                      const ClientInfo& clients) {
    std::vector<WatchedRead> out;
    for (const SessionId session : activeSessions(index)) {
        const auto readPoints = clients.sessions.lastAppliedAtReads(session, path, kind, index.now());
        if (readPoints.empty()) continue;
        const RecipeClient* recipeClient = index.shownState().recipes().clientOf(session);
        if (recipeClient && recipeClient->state == trace::ClientProcessState::Dead) continue;
        const bool isFrozen = recipeClient && recipeClient->state == trace::ClientProcessState::Frozen;
        out.push_back({clientNameOrSessionId(session, clients.requests), session, readPoints, isFrozen});
    }
    std::ranges::sort(out, {}, &WatchedRead::clientLabel);
    return out;
}

QString clientNameOrSessionId(SessionId session, const RequestTracker& requests) {
    const std::string& name = requests.builtInClientNameOf(session);
    return name.empty() ? shortSessionName(session, requests) : toQString(name);
}

const NodeState* newestReplica(const TraceIndex& index) {
    if (const NodeId leader = index.leader()) return &index.node(leader);
    const NodeState* best = nullptr;
    for (const auto& [id, node] : index.nodes())
        if (node.isAlive && (!best || node.lastAppliedZxid > best->lastAppliedZxid)) best = &node;
    return best;
}

}  // namespace qs::app
