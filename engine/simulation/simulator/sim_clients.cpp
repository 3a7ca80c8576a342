#include "engine/simulation/simulator/sim_clients.h"

#include <algorithm>
#include <utility>

#include "engine/base/containers.h"
#include "engine/base/overload.h"
#include "engine/protocols/common/redirect.h"
#include "engine/simulation/simulator/client_network.h"
#include "engine/simulation/simulator/network.h"
#include "engine/simulation/simulator/node_manager.h"
#include "engine/simulation/simulator/simulator_bounds.h"
#include "engine/trace/record/fields.h"

namespace qs::simulator {

namespace {

/// On every third connection, a misbehaving client reads responses only after this delay.
constexpr VirtualTime MisbehavingReadDelay = VirtualTime::ofMs(60);
/// The time that a misbehaving client waits before it reconnects.
constexpr VirtualTime MisbehavingBackoff = VirtualTime::ofMs(10);
/// A redirected client needs two connection attempts, which must fit into its send timeout with room to spare.
constexpr std::int64_t BasicAttemptsPerSendTimeout = 4;

}  // namespace

void SimClients::attach(Journal& journal, Scheduler& scheduler, const Network& network, const NodeManager& nodes,
                        ClientNetwork& clientNetwork) {
    std::tie(m_journal, m_scheduler, m_network, m_nodes, m_clientNetwork) =
        std::tuple(&journal, &scheduler, &network, &nodes, &clientNetwork);
}

const SimClient* SimClients::find(const std::string& name) const {
    return findValue(m_clients, name);
}

bool SimClients::isBasic() const {
    return m_nodes->config().variant.isBasic();
}

// --- Commands ------------------------------------------------------------------------------------------------------

void SimClients::start(const command::StartClient& start, std::vector<NodeId> servers) {
    const auto timeoutMs = static_cast<std::int32_t>(m_nodes->config().tickTime.ms() * SessionTimeoutTicks);
    auto config = client::configOf(start, servers, timeoutMs);
    if (start.misbehaving) config.reconnectBackoff = MisbehavingBackoff;
    if (isBasic() && start.sendTimeout.us > 0) {
        const VirtualTime share{start.sendTimeout.us / BasicAttemptsPerSendTimeout};
        config.reconnectBackoff = std::min(config.reconnectBackoff, share);
    }
    const auto [it, isNew] =
        m_clients.emplace(start.name, SimClient{client::Client(config), start, std::move(servers)});
    QS_CHECK(isNew);
    client::Effects effects;
    it->second.stateMachine.start(m_journal->now(), effects);
    apply(start.name, effects);
}

void SimClients::submit(const command::ClientRequest& request) {
    SimClient& c = m_clients.at(request.client);
    ++c.requestCount;
    if (request.verb == command::ClientVerb::Close && c.closeRequestNumber == 0) c.closeRequestNumber = c.requestCount;
    step(request.client, client::Submit{client::requestOf(request)});
    if (std::exchange(c.isDormant, false)) step(request.client, client::TimerFired{});
}

Text SimClients::runRecipe(const command::RunRecipe& recipe) {
    recipes::RecipeClients::Effects effects;
    const auto isTaken = [this](const std::string& name) { return find(name) || m_clientNetwork->isExternal(name); };
    Text response = m_recipes.run(recipe, isTaken, effects);
    apply(effects);
    return response;
}

void SimClients::applyAction(const std::string& name, command::ClientAction::Kind action) {
    SimClient& c = m_clients.at(name);
    const auto setState = [&](trace::ClientProcessState state) {
        c.processState = state;
        m_journal->setCause(m_journal->write({}, trace::ClientChanged{m_journal->internText(name), state}));
    };
    recipes::RecipeClients::Effects effects;
    switch (action) {
        case command::ClientAction::Kind::Release:
            m_recipes.release(name, effects);
            return apply(effects);
        case command::ClientAction::Kind::Restart:
            break;  // The executor refuses this for a built-in client.
        case command::ClientAction::Kind::Kill:
            setState(trace::ClientProcessState::Dead);
            m_recipes.remove(name, effects);
            apply(effects);
            c.backlog.clear();
            ++c.timerGeneration;
            if (c.connection) apply(name, {client::Close{}});
            return;
        case command::ClientAction::Kind::Freeze:
            setState(trace::ClientProcessState::Frozen);
            return m_recipes.freeze(name);
        case command::ClientAction::Kind::Thaw:
            setState(trace::ClientProcessState::Running);
            m_recipes.thaw(name, c.stateMachine.isEstablished(), effects);
            apply(std::exchange(effects, {}));
            for (const ScheduledEvent& event : std::exchange(c.backlog, {}))
                m_scheduler->dispatch(event);
            m_recipes.applySettings(name, effects);
            return apply(effects);
    }
}

// --- Events --------------------------------------------------------------------------------------------------------

// NOLINTNEXTLINE(performance-unnecessary-value-param): markReadByClient() can destroy the caller's string.
void SimClients::receive(std::string name, const NodeToClientDelivery& event) {
    SimClient& c = m_clients.at(name);
    if (c.processState == trace::ClientProcessState::Frozen) return c.backlog.push_back(event);
    if (c.connection != event.connection) return m_clientNetwork->markReadByClient(event, c.startCommand.misbehaving);
    const bool isClosed = event.kind == ToClientEventKind::Refused || event.kind == ToClientEventKind::Closed;
    m_clientNetwork->markReadByClient(event, isClosed);
    m_journal->setCause(event.causeSeq);
    if (event.kind == ToClientEventKind::Opened) return step(name, client::Connected{});
    if (event.kind == ToClientEventKind::Bytes) {
        c.leaderHint = isBasic() ? protocols::decodeRedirect(event.bytes) : NodeId{};
        if (c.leaderHint) return;

        step(name, client::BytesReceived{event.bytes});
        return leaveForeignServer(name);
    }
    c.connection = {};
    step(name, client::Disconnected{});
}

void SimClients::handle(const ClientTimerDue& due) {
    SimClient& c = m_clients.at(due.client);
    if (c.timerGeneration != due.generation) return;
    if (c.processState == trace::ClientProcessState::Frozen) return c.backlog.push_back(due);

    c.isDormant = isBasic() && !c.connection && c.stateMachine.pendingCount() == 0;
    if (c.isDormant) {
        c.leaderHint = {};
        return;
    }

    m_journal->setCause(due.causeSeq);
    step(due.client, client::TimerFired{});
}

/// A client that a redirect has led away from its own servers disconnects after its last response. Its next request
/// thus starts at one of those servers again.
void SimClients::leaveForeignServer(const std::string& name) {
    const SimClient& c = m_clients.at(name);
    const bool isAway = c.redirectedTo && !std::ranges::contains(c.servers, c.redirectedTo);
    if (!isAway || !c.stateMachine.isEstablished() || c.stateMachine.pendingCount() > 0) return;

    apply(name, {client::Close{}});
    step(name, client::Disconnected{});
}

void SimClients::handle(const LockWriteDue& due) {
    m_journal->setCause(due.causeSeq);
    recipes::RecipeClients::Effects effects;
    m_recipes.doWork(due.client, due.fencingToken, m_clients.at(due.client).stateMachine.isEstablished(), effects);
    apply(effects);
}

// --- Effects -------------------------------------------------------------------------------------------------------

void SimClients::step(const std::string& name, const client::Input& input) {
    client::Effects effects;
    m_clients.at(name).stateMachine.step(input, m_journal->now(), effects);
    apply(name, effects);
}

void SimClients::apply(const std::string& name, const client::Effects& effects) {
    SimClient& c = m_clients.at(name);
    recipes::RecipeClients::Effects recipeEffects;
    for (const client::Effect& effect : effects) {
        std::visit(
            overload{
                [&](const client::Dial& e) { dial(c, e.server); },
                [&](const client::SendBytes& e) { send(c, e.bytes); },
                [&](const client::Close&) {
                    if (!c.startCommand.misbehaving) m_clientNetwork->sendToNode(c.connection, ToNodeEventKind::Closed);
                    c.connection = {};
                },
                [&](const client::SetTimer& e) {
                    m_scheduler->scheduleAt(e.due, ClientTimerDue{name, ++c.timerGeneration, m_journal->cause()});
                },
                [&](const client::Response& e) { onResponse(c, e); },
                [](const OneOf<client::WatchEvent, client::SessionEstablished, client::SessionExpired> auto&) {},
            },
            effect);
        m_recipes.step(name, effect, recipeEffects);
    }
    apply(recipeEffects);
    if (!c.stateMachine.isClosed()) return;
    recipeEffects.clear();
    m_recipes.remove(name, recipeEffects);
    apply(recipeEffects);
}

void SimClients::apply(const recipes::RecipeClients::Effects& effects) {
    const std::uint64_t cause = m_journal->cause();
    for (const recipes::RecipeClients::Effect& effect : effects) {
        std::visit(
            overload{
                [&](const recipes::RecipeClients::StartRecipeClient& e) {
                    start({e.client, {{command::NodeSelector::all()}}}, m_nodes->membership().allMembers().nodes());
                },
                [&](const recipes::RecipeClients::SubmitClientRequest& e) {
                    step(e.client, client::Submit{e.request});
                },
                [&](const recipes::RecipeClients::ScheduleWork& e) {
                    m_scheduler->scheduleAt(m_journal->now() + recipes::Lock::WriteInterval,
                                            LockWriteDue{e.client, e.token, cause});
                },
                [&](const recipes::RecipeClients::KillRecipeClient& e) {
                    applyAction(e.client, command::ClientAction::Kind::Kill);
                    m_journal->setCause(cause);
                },
                [&](const recipes::RecipeClients::RecordEvent& e) {
                    m_journal->write(
                        {}, trace::withTexts(e.event, m_journal->internText(e.text), m_journal->internText(e.detail)));
                },
            },
            effect);
    }
}

/// A misbehaving client sometimes resumes its session on two connections at once, to the same or different servers.
void SimClients::dial(SimClient& c, NodeId server) {
    const auto open = [&](NodeId node) {
        const bool readsLate = c.startCommand.misbehaving && ++c.dialCount % 3 == 0;
        return m_clientNetwork->dial(c.startCommand.name, node, readsLate ? MisbehavingReadDelay : ClientLatency,
                                     c.startCommand.misbehaving);
    };
    c.duplicateConnection = {};
    if (c.startCommand.misbehaving && c.stateMachine.session() && c.dialCount % 4 >= 2)
        c.duplicateConnection = open(c.dialCount % 4 == 2 ? server : c.servers[c.dialCount % c.servers.size()]);

    c.redirectedTo = std::exchange(c.leaderHint, {});
    c.connection = open(c.redirectedTo ? c.redirectedTo : server);
}

/// Sends bytes to the server. If a misbehaving client has a duplicate connection, `bytes` is a connect request. The
/// client first sends that request and a write on the duplicate connection, and then abandons the duplicate.
void SimClients::send(SimClient& c, const std::string& bytes) {
    if (const ConnectionId twin = std::exchange(c.duplicateConnection, {})) {
        const tree::CreateRequest write{"/" + c.startCommand.name + "-twin", tree::Data("x"), *tree::openAcl()};
        m_scheduler->scheduleAt(m_journal->now() + ClientLatency,
                                ClientToNodeDelivery{twin, ToNodeEventKind::Bytes,
                                                     bytes + codec::encodeRequest(1, write), m_journal->cause()});
    }
    m_clientNetwork->sendToNode(c.connection, ToNodeEventKind::Bytes, bytes);
}

void SimClients::onResponse(SimClient& c, const client::Response& response) {
    if (response.withdrawn && response.requestNumber == c.closeRequestNumber) c.closeRequestNumber = 0;
    if (response.zxid != Zxid{})
        m_journal->write({}, trace::ResponseReceived{c.stateMachine.session(), response.error, response.zxid});
    // Responses to recipe requests are not reported, because no command is waiting for them.
    if (m_recipes.contains(c.startCommand.name)) return;
    client::ResponseWithClientName& named =
        m_responses.emplace_back(client::withClientName(c.startCommand.name, response));
    if (c.redirectedTo && !response.withdrawn) named.server = c.redirectedTo;
    if (!response.connectionLoss && !response.withdrawn) return;
    // An AP store server needs no quorum, so an unsent request means that the client could not reach any server.
    NodeSet running;
    for (const auto& [id, node] : m_nodes->all())
        if (node.isRunning() && !traitsOf(m_nodes->config().protocol).isLeaderless()) running.insert(id);
    const trace::AbandonReason outcome =
        client::abandonReasonOf(named, m_nodes->membership(), running, m_network->cutLinks());
    m_journal->write(named.server,
                     trace::RequestAbandoned{m_journal->internText(named.client), named.requestNumber, outcome});
}

}  // namespace qs::simulator
