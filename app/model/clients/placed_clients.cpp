#include "app/model/clients/placed_clients.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "engine/base/containers.h"

namespace qs::model {

namespace {

bool isActiveAt(const analysis::BuiltInClient& client, VirtualTime t) {
    return client.startedAt <= t && t < client.closedAt;
}

/// Returns when the client lost its session, or nullopt if it has received a response since.
std::optional<VirtualTime> lostAt(const analysis::BuiltInClient& client,
                                  const std::optional<analysis::RequestOutcome>& last, VirtualTime now) {
    const auto later = std::ranges::upper_bound(client.lostSessions, now, {}, &analysis::LostSession::expiredAt);
    if (later == client.lostSessions.begin()) return {};

    const VirtualTime expiredAt = std::prev(later)->expiredAt;
    VirtualTime activeAt;
    if (last) activeAt = last->respondedAt.isNever() ? last->requestedAt : last->respondedAt;
    return activeAt <= expiredAt ? std::optional(expiredAt) : std::nullopt;
}

/// Returns the node at which to show a disconnected client, or a null ID if the client has sent no request or the node
/// is unknown.
NodeId lastNode(const std::string& name, const analysis::BuiltInClient& client, const ClusterState& state,
                const analysis::RequestTracker& requests) {
    const auto last = requests.history().lastRequest(name, state.seq());
    if (!last) return {};
    const NodeId node = last->node ? last->node : client.firstNode;
    return state.nodes().contains(node) ? node : NodeId{};
}

/// Returns the clients that have a session, each at the node of its newest connection.
std::vector<PlacedClient> connectedClients(const ClusterState& state, const analysis::RequestTracker& requests) {
    std::vector<PlacedClient> out;
    // Maps a session and client name to the client's index in `out`.
    std::map<std::pair<SessionId, std::string>, std::size_t> placed;
    for (const auto& [connection, view] : state.clients()) {
        if (!view.session) continue;
        const std::string& name =
            view.isExternal ? requests.externalName(view.session) : requests.builtInClientNameOf(view.session);
        PlacedClient client{view.node, name, connection, view.connectedSince};
        client.isExternal = view.isExternal;
        client.hasResponseInFlight = view.hasResponseInFlight;

        // A frozen node keeps the old connection of a client that has reconnected elsewhere, possibly with a new
        // session.
        const bool isBuiltIn = !view.isExternal && !name.empty();
        const std::pair key(isBuiltIn ? SessionId() : view.session, isBuiltIn ? name : std::string());
        const auto [at, isNew] = placed.try_emplace(key, out.size());
        if (isNew) {
            out.push_back(client);
        } else if (out[at->second].connectedSince <= client.connectedSince) {
            out[at->second] = client;
        }
    }
    return out;
}

}  // namespace

ClientLinkState linkStateOf(const ClusterState& state, const std::string& client, NodeId node) {
    const ClientFault fault = state.faults().ofClient(client);
    if (node && fault.unreachableNodes.contains(node)) return ClientLinkState::Cut;
    return fault.delay.us != 0 ? ClientLinkState::Delayed : ClientLinkState::Good;
}

std::vector<PlacedClient> clientsAt(const ClusterState& state, const analysis::RequestTracker& requests) {
    std::vector<PlacedClient> out = connectedClients(state, requests);

    // Add the built-in clients that are waiting for a session.
    std::set<std::string> names;
    for (const PlacedClient& client : out)
        names.insert(client.name);
    for (const auto& [name, client] : requests.clients()) {
        if (!isActiveAt(client, state.now()) || names.contains(name)) continue;
        const NodeId node = client.pinnedNode ? client.pinnedNode : lastNode(name, client, state, requests);
        if (node) out.push_back({node, name, {}});
    }

    for (PlacedClient& client : out) {
        client.linkState = linkStateOf(state, requests.directory().nameAt(client.name, state.seq()), client.node);
        const std::string key = client.isExternal
                                    ? analysis::RequestHistory::keyOf(state.clients().at(client.connection).session)
                                    : client.name;
        client.lastRequest = requests.history().lastRequest(key, state.seq());
        if (client.isExternal) continue;

        auto* process = findValue(state.recipes().clients(), client.name);
        if (process) {
            client.isFrozen = process->state == trace::ClientProcessState::Frozen;
            client.hasCrashed = process->state == trace::ClientProcessState::Dead;
        }

        auto* builtIn = findValue(requests.clients(), client.name);
        if (builtIn) client.sessionLostAt = lostAt(*builtIn, client.lastRequest, state.now());
    }

    std::ranges::sort(out, {}, [](const PlacedClient& c) { return std::tie(c.node, c.name, c.connection); });
    return out;
}

void findWatches(std::vector<PlacedClient>& clients, const ClusterState& state, const analysis::ClientDirectory& index,
                 const analysis::RequestTracker& requests, const trace::Tables& tables) {
    constexpr std::ptrdiff_t MaxWatches = 64;
    constexpr std::ptrdiff_t MaxEvents = 256;

    const std::vector<analysis::WatchEvent>& events = index.watchEvents();
    const auto eventsEnd = std::ranges::upper_bound(events, state.seq(), {}, &analysis::WatchEvent::seq);
    std::map<SessionId, const analysis::WatchEvent*> lastEvents;
    for (auto event = eventsEnd - std::min(MaxEvents, eventsEnd - events.begin()); event != eventsEnd; ++event)
        lastEvents[event->session] = &*event;

    // A disconnected client is known only by its name.
    std::map<std::string_view, const analysis::WatchEvent*> lastEventsByName;
    for (const auto& [session, event] : lastEvents) {
        const analysis::WatchEvent*& last = lastEventsByName[requests.builtInClientNameOf(session)];
        if (!last || last->seq < event->seq) last = event;
    }

    for (PlacedClient& client : clients) {
        const analysis::ConnectionSpan* connection = index.connection(client.connection);
        const analysis::WatchEvent* event =
            connection ? lastEvents[connection->session] : lastEventsByName[client.name];
        if (event) {
            client.watches.lastEvent = *event;
            client.watches.lastEventPath = tables.text(event->path);
        }
        if (!connection) continue;

        const auto end = std::ranges::upper_bound(connection->watches, state.seq(), {}, &analysis::WatchSpan::setSeq);
        const auto begin = end - std::min(MaxWatches, end - connection->watches.begin());
        for (auto watch = end; watch != begin && !client.watches.hasOthers;) {
            --watch;
            if (!watch->isSetAt(state.now())) continue;
            client.watches.hasOthers = !client.watches.newestPath.empty();
            if (!client.watches.hasOthers) client.watches.newestPath = tables.text(watch->path);
        }
    }
}

NodeId servingNodeOf(const std::string& client, const ClusterState& state, const analysis::RequestTracker& requests) {
    const ClientConnectionState* newest = nullptr;
    for (const auto& [connection, view] : state.clients()) {
        const bool isSameClient =
            view.session && !view.isExternal && requests.builtInClientNameOf(view.session) == client;
        if (isSameClient && (!newest || newest->connectedSince <= view.connectedSince)) newest = &view;
    }
    return newest ? newest->node : NodeId{};
}

std::string pinnedClientOf(NodeId node, const analysis::RequestTracker& requests) {
    std::string out;
    VirtualTime from;
    for (const auto& [name, client] : requests.clients()) {
        if (client.pinnedNode != node || !client.closedAt.isNever() || client.startedAt < from) continue;
        out = name;
        from = client.startedAt;
    }
    return out;
}

}  // namespace qs::model
