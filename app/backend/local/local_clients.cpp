#include "app/backend/local/local_clients.h"

#include <QRandomGenerator>
#include <QTimer>
#include <chrono>
#include <utility>

#include "app/common/net/client_socket.h"
#include "engine/base/check.h"
#include "engine/base/overload.h"

namespace qs::backend {

/// Recipe clients use a random name suffix, because the servers may still have znodes from earlier runs.
LocalClients::LocalClients(PortLookup portOf, const QHostAddress& host, std::int32_t timeoutMs,
                           std::vector<NodeId> servers, QObject* parent)
    : QObject(parent),
      m_portOf(std::move(portOf)),
      m_host(host),
      m_timeoutMs(timeoutMs),
      m_servers(std::move(servers)),
      m_recipeClients('-' + QString::number(QRandomGenerator::global()->generate(), 36).toStdString()) {}
LocalClients::~LocalClients() = default;

std::set<std::string> LocalClients::names() const {
    std::set<std::string> out;
    for (const auto& [name, client] : m_clients)
        out.insert(name);
    return out;
}

executor::ClientInfo LocalClients::clientInfo(const std::string& client) const {
    executor::ClientInfo out;
    const auto it = m_clients.find(client);
    if (it == m_clients.end()) return out;
    const net::ClientSocket& socket = *it->second.socket;
    out.startCommand = &it->second.startedBy;
    out.process = {socket.state(), socket.stateMachine().isClosed()};
    out.connected = socket.isConnected();
    out.session = socket.stateMachine().session();
    return out;
}

void LocalClients::startClient(const command::StartClient& command, std::vector<NodeId> servers) {
    QS_CHECK(!m_clients.contains(command.name));
    const auto addressOf = [this](NodeId server) { return net::ServerEndpoint{m_host.toString(), m_portOf(server)}; };
    const client::ClientConfig config = client::configOf(command, std::move(servers), m_timeoutMs);
    // The server's trace identifies the client by its address and local port.
    auto* socket = new net::ClientSocket(config, addressOf, m_host);
    m_clients.emplace(command.name, Client{command, std::unique_ptr<net::ClientSocket>(socket)});
    connect(
        socket, &net::ClientSocket::aboutToConnect, this,
        [this, name = command.name](NodeId server, quint16 fromPort) { emit aboutToConnect(name, server, fromPort); });
    connect(socket, &net::ClientSocket::inputProcessed, this,
            [this, name = command.name](const client::Effects& effects) { handleClientEffects(name, effects); });
    socket->start();
}

void LocalClients::sendRequest(const command::ClientRequest& command) {
    m_clients.at(command.client).socket->submit(client::requestOf(command));
}

void LocalClients::resetConnection(const command::ResetClient& command) {
    m_clients.at(command.client).socket->breakConnection();
}

SessionId LocalClients::remove(const std::string& name) {
    recipes::RecipeClients::Effects effects;
    m_recipeClients.remove(name, effects);
    applyEffects(effects);
    const auto entry = m_clients.extract(name);
    net::ClientSocket& socket = *entry.mapped().socket;
    if (socket.state() != trace::ClientProcessState::Running) reportState(name, trace::ClientProcessState::Running);
    socket.kill();
    return socket.stateMachine().session();
}

void LocalClients::closeAll(const QDeadlineTimer& deadline) {
    std::vector<net::ClientSocket*> closing;
    for (const auto& [name, client] : m_clients) {
        net::ClientSocket& socket = *client.socket;
        if (socket.state() != trace::ClientProcessState::Running || !socket.stateMachine().isEstablished()) continue;
        // Prevents the client's recipe from sending further requests.
        disconnect(&socket, &net::ClientSocket::inputProcessed, this, nullptr);
        client::Request close;
        close.verb = client::Verb::Close;
        socket.submit(close);
        closing.push_back(&socket);
    }
    for (net::ClientSocket* socket : closing)
        socket->waitForClose(deadline);
}

/// Reports the responses and advances the client's recipe.
void LocalClients::handleClientEffects(const std::string& client, const client::Effects& effects) {
    const client::Client& machine = m_clients.at(client).socket->stateMachine();
    recipes::RecipeClients::Effects recipeEffects;
    for (const client::Effect& effect : effects) {
        if (const auto* response = std::get_if<client::Response>(&effect))
            emit responseReceived(client::withClientName(client, *response), machine.session());
        m_recipeClients.step(client, effect, recipeEffects);
    }
    if (machine.isClosed()) m_recipeClients.remove(client, recipeEffects);
    applyEffects(recipeEffects);
}

// --- Recipes and processes -------------------------------------------------------------------------------------------

Text LocalClients::runRecipe(const command::RunRecipe& command,
                             const std::function<bool(const std::string&)>& isTaken) {
    recipes::RecipeClients::Effects effects;
    Text response = m_recipeClients.run(command, isTaken, effects);
    applyEffects(effects);
    return response;
}

void LocalClients::applyAction(const std::string& name, command::ClientAction::Kind action) {
    using enum command::ClientAction::Kind;
    net::ClientSocket& client = *m_clients.at(name).socket;
    recipes::RecipeClients::Effects effects;
    switch (action) {
        case Release:
            m_recipeClients.release(name, effects);
            break;
        case Restart:
            break;  // The executor refuses this for a built-in client.
        case Kill:
            reportState(name, trace::ClientProcessState::Dead);
            client.kill();
            m_recipeClients.remove(name, effects);
            break;
        case Freeze:
            reportState(name, trace::ClientProcessState::Frozen);
            client.freeze();
            m_recipeClients.freeze(name);
            break;
        case Thaw:
            reportState(name, trace::ClientProcessState::Running);
            client.thaw();
            m_recipeClients.thaw(name, client.stateMachine().isEstablished(), effects);
            applyEffects(std::exchange(effects, {}));
            client.processBacklog();
            m_recipeClients.applySettings(name, effects);
            break;
    }
    applyEffects(effects);
}

void LocalClients::reportState(const std::string& client, trace::ClientProcessState state) {
    emit eventOccurred({trace::Event{trace::ClientChanged{{}, state}}, client});
}

void LocalClients::applyEffects(const recipes::RecipeClients::Effects& effects) {
    for (const recipes::RecipeClients::Effect& effect : effects) {
        std::visit(
            overload{
                [&](const recipes::RecipeClients::StartRecipeClient& e) {
                    emit aboutToRunRecipeStep(e.client);
                    startClient({e.client, {{command::NodeSelector::all()}}}, m_servers);
                },
                [&](const recipes::RecipeClients::SubmitClientRequest& e) {
                    emit aboutToRunRecipeStep(e.client);
                    m_clients.at(e.client).socket->submit(e.request);
                },
                [&](const recipes::RecipeClients::ScheduleWork& e) {
                    QTimer::singleShot(std::chrono::milliseconds(recipes::Lock::WriteInterval.ms()), this, [this, e] {
                        if (!m_clients.contains(e.client)) return;
                        recipes::RecipeClients::Effects next;
                        m_recipeClients.doWork(e.client, e.token,
                                               m_clients.at(e.client).socket->stateMachine().isEstablished(), next);
                        applyEffects(next);
                    });
                },
                [&](const recipes::RecipeClients::KillRecipeClient& e) {
                    applyAction(e.client, command::ClientAction::Kind::Kill);
                },
                [&](const recipes::RecipeClients::RecordEvent& e) { emit eventOccurred(e); },
            },
            effect);
    }
}

}  // namespace qs::backend

#include "moc_local_clients.cpp"
