#include "app/model/recipes/beliefs.h"

#include <algorithm>
#include <set>

#include "app/model/store/text.h"

namespace qs::app {

namespace {

/// The sessions whose clients may know something now. An own client may be without a connection, and a frozen one does
/// not even know that its session is over.
std::set<SessionId> sessionsNow(const TraceIndex& index) {
    std::set<SessionId> out;
    for (const auto& [connection, client] : index.clients())
        if (client.session) out.insert(client.session);
    const NodeView* node = newestNode(index);
    for (const auto& [name, client] : index.shown().recipes().clients()) {
        const bool isOpen = node && node->tree.sessions().find(client.session);
        if (client.session && (isOpen || client.state == trace::ClientProcessState::Frozen)) out.insert(client.session);
    }
    return out;
}

}  // namespace

std::vector<Belief> beliefsAbout(const std::string& path, tree::WatchKind kind, const TraceIndex& index,
                                 const ClientInfo& clients) {
    std::vector<Belief> out;
    for (const SessionId session : sessionsNow(index)) {
        const auto readings = clients.sessions.readings(session, path, kind, index.now());
        if (readings.empty()) continue;
        const RecipeClient* own = index.shown().recipes().clientOf(session);
        if (own && own->state == trace::ClientProcessState::Dead) continue;
        const bool isFrozen = own && own->state == trace::ClientProcessState::Frozen;
        out.push_back({nameForCard(session, clients.requests), session, readings, isFrozen});
    }
    std::ranges::sort(out, {}, &Belief::who);
    return out;
}

QString nameForCard(SessionId session, const RequestTracker& requests) {
    const std::string& own = requests.clientOf(session);
    return own.empty() ? shortSessionName(session, requests) : spelt(own);
}

const NodeView* newestNode(const TraceIndex& index) {
    if (const NodeId leader = index.leader()) return &index.node(leader);
    const NodeView* best = nullptr;
    for (const auto& [id, node] : index.nodes())
        if (node.alive && (!best || node.applied > best->applied)) best = &node;
    return best;
}

}  // namespace qs::app
