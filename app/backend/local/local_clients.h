// The built-in clients of a local cluster. Each client either sends requests on command or runs a recipe. Not
// thread-safe.
#pragma once

#include <QDeadlineTimer>
#include <QHostAddress>
#include <QObject>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <vector>

#include "engine/client/recipes/recipe_clients.h"
#include "engine/client/session/command_adapter.h"
#include "engine/simulation/executor/fault_target.h"

namespace qs::net {
class ClientSocket;
}

namespace qs::backend {

class LocalClients : public QObject {
    Q_OBJECT
public:
    using PortLookup = std::function<quint16(NodeId)>;
    /// `portOf` returns a server's client port, and `host` is the address of all servers. `timeoutMs` is the requested
    /// session timeout. Recipe clients connect to `servers`.
    LocalClients(PortLookup portOf, const QHostAddress& host, std::int32_t timeoutMs, std::vector<NodeId> servers,
                 QObject* parent = nullptr);
    ~LocalClients() override;

    /// Sets the servers of the recipe clients that start from now on.
    void setServers(std::vector<NodeId> servers) { m_servers = std::move(servers); }
    executor::ClientInfo clientInfo(const std::string& client) const;
    std::set<std::string> names() const;
    const recipes::RecipeClients& recipes() const { return m_recipeClients; }
    /// Starts a built-in client. This function and the four after it require a command that the executor has validated.
    void startClient(const command::StartClient& command, std::vector<NodeId> servers);
    void sendRequest(const command::ClientRequest& command);
    void resetConnection(const command::ResetClient& command);
    /// Starts or updates the recipe's clients, and returns the command's response. See recipes::RecipeClients::run().
    Text runRecipe(const command::RunRecipe& command, const std::function<bool(const std::string&)>& isTaken);
    void applyAction(const std::string& name, command::ClientAction::Kind action);
    /// Disconnects an existing client and frees its name. Returns its session, which stays open, or a null ID.
    SessionId remove(const std::string& name);
    /// Closes the sessions of all running clients, so that their ephemeral znodes do not outlive this process. Blocks
    /// until `deadline` at the latest. Call this once, at shutdown.
    void closeAll(const QDeadlineTimer& deadline);

signals:
    /// `client` is about to connect to `server` from the local port `fromPort`.
    void aboutToConnect(const std::string& client, qs::NodeId server, quint16 fromPort);
    void responseReceived(const qs::client::ResponseWithClientName& response, qs::SessionId session);
    /// `client` is about to execute a step of its recipe.
    void aboutToRunRecipeStep(const std::string& client);
    /// Reports a client event that should be recorded in the trace.
    void eventOccurred(const qs::recipes::RecipeClients::RecordEvent& what);

private:
    /// A client, and the command that started it.
    struct Client {
        command::StartClient startedBy;
        std::unique_ptr<net::ClientSocket> socket;
    };

    void reportState(const std::string& client, trace::ClientProcessState state);
    void handleClientEffects(const std::string& client, const client::Effects& effects);
    void applyEffects(const recipes::RecipeClients::Effects& effects);
    void scheduleWork(const recipes::RecipeClients::ScheduleWork& work);

    PortLookup m_portOf;
    const QHostAddress m_host;
    std::int32_t m_timeoutMs;
    std::vector<NodeId> m_servers;
    recipes::RecipeClients m_recipeClients;
    std::map<std::string, Client> m_clients;
};

}  // namespace qs::backend
