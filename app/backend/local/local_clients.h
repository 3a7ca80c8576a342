// The clients that an ensemble of server processes runs itself. Each makes the requests that commands give it, or runs
// a recipe. To be used from one thread only.
#pragma once

#include <QDeadlineTimer>
#include <QHostAddress>
#include <QObject>
#include <functional>
#include <map>
#include <memory>
#include <vector>

#include "engine/client/recipes/recipe_clients.h"
#include "engine/client/session/command_adapter.h"
#include "engine/simulation/executor/fault_target.h"

namespace qs::app {

class ClientSocket;

class LocalClients : public QObject {
    Q_OBJECT
public:
    using PortLookup = std::function<quint16(NodeId)>;
    /// `portOf`: the port at which a server listens for clients. `host`: the address of all servers. `timeoutMs`:
    /// session timeout to ask for. `servers`: those that clients of recipes use.
    LocalClients(PortLookup portOf, const QHostAddress& host, std::int32_t timeoutMs, std::vector<NodeId> servers,
                 QObject* parent = nullptr);
    ~LocalClients() override;

    executor::ClientInfo info(const std::string& client) const;
    const recipe::RecipeClients& recipes() const { return m_recipeClients; }
    /// The next five functions require a command that the executor has validated.
    void start(const command::ClientStart& command, std::vector<NodeId> servers);
    void sendRequest(const command::ClientRequest& command);
    void reset(const command::ResetClient& command);
    /// Returns the result of recipe::RecipeClients::run().
    Text run(const command::RunRecipe& command, const std::function<bool(const std::string&)>& isTaken);
    void applyAction(const std::string& name, command::ClientAction::Kind action);
    /// Ends the sessions of all clients that run, so that no ephemeral znode of theirs outlives this program. Waits for
    /// that until the time `enough` at most. To be called once, at the end.
    void closeAll(const QDeadlineTimer& deadline);

signals:
    /// `client` is about to connect to `server` from the local port `fromPort`.
    void aboutToConnect(const std::string& client, qs::NodeId server, quint16 fromPort);
    void responseReceived(const qs::client::NamedResponse& response, qs::SessionId session);
    /// `client` is about to take a step of its recipe.
    void aboutToStep(const std::string& client);
    /// Something that belongs into the trace has happened to a client.
    void traceEvent(const qs::recipe::RecipeClients::RecordEvent& what);

private:
    /// A client, and the command that started it.
    struct Client {
        command::ClientStart startedBy;
        std::unique_ptr<ClientSocket> socket;
    };

    void reportState(const std::string& client, trace::ClientProcessState state);
    void handleClientEffects(const std::string& client, const client::Effects& effects);
    void applyEffects(const recipe::RecipeClients::Effects& effects);

    PortLookup m_portOf;
    const QHostAddress m_host;
    std::int32_t m_timeoutMs;
    std::vector<NodeId> m_servers;
    recipe::RecipeClients m_recipeClients;  ///< those clients that run recipes
    std::map<std::string, Client> m_clients;
};

}  // namespace qs::app
