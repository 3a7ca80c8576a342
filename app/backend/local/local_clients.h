// The clients that an ensemble of server processes runs itself. Each makes the requests that commands give it, or runs
// a recipe. To be used from one thread only.
#pragma once

#include <QDeadlineTimer>
#include <QHostAddress>
#include <QObject>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "engine/base/result.h"
#include "engine/client/recipes/crew.h"
#include "engine/client/session/commanded.h"

namespace qs::app {

class ClientSocket;

class LocalClients : public QObject {
    Q_OBJECT
public:
    using PortOf = std::function<quint16(NodeId)>;
    /// `portOf`: the port at which a server listens for clients. `host`: the address of all servers. `timeoutMs`:
    /// session timeout to ask for. `servers`: those that clients of recipes use.
    LocalClients(PortOf portOf, const QHostAddress& host, std::int32_t timeoutMs, std::vector<NodeId> servers,
                 QObject* parent = nullptr);
    ~LocalClients() override;

    /// The reason for which the command cannot be executed: another client has the name, there is no such client, or it
    /// is closed or not connected. None: the command can be executed.
    std::optional<Error> refusal(const command::ClientStart& command) const;
    std::optional<Error> refusal(const command::ClientRequest& command) const;
    std::optional<Error> refusal(const command::ResetClient& command) const;
    std::optional<Error> refusal(const command::RunRecipe& command) const;
    std::optional<Error> refusal(const command::ClientAct& command) const;
    /// Executes the command. Requires: refusal() returns none for it. `servers`: the client tries them in turn. A
    /// client that this very command has started before goes on, and the result is false.
    bool start(const command::ClientStart& command, std::vector<NodeId> servers);
    void ask(const command::ClientRequest& command);
    void reset(const command::ResetClient& command);
    /// The next two return the answer to the command. `isTaken`: whether a client of any kind has a name.
    Text run(const command::RunRecipe& command, const std::function<bool(const std::string&)>& isTaken);
    Text act(const command::ClientAct& command);
    /// Ends the sessions of all clients that run, so that no ephemeral znode of theirs outlives this program. Waits for
    /// that until the time `enough` at most. To be called once, at the end.
    void closeAll(const QDeadlineTimer& enough);
    bool has(const std::string& client) const { return m_clients.contains(client); }
    /// Whether the client runs a recipe, so that no command has asked for what it does.
    bool runsRecipe(const std::string& client) const { return m_crew.has(client); }
    /// No session: there is no such client, or it has none.
    SessionId sessionOf(const std::string& client) const;

signals:
    /// `client` is about to connect to `server` from the local port `fromPort`.
    void dialling(const std::string& client, qs::NodeId server, quint16 fromPort);
    void answered(const qs::client::NamedAnswer& answer, qs::SessionId session);
    /// `client` is about to take a step of its recipe.
    void stepping(const std::string& client);
    /// Something that belongs into the trace has happened to a client.
    void noted(const qs::recipe::Crew::Note& what);

private:
    /// A client, and the command that started it.
    struct Client {
        command::ClientStart startedBy;
        std::unique_ptr<ClientSocket> socket;
    };

    /// Reason for which the client takes no command: it is closed, frozen or dead. Requires: there is such a client.
    std::optional<Error> idleError(const std::string& client) const;
    void change(const std::string& client, trace::ClientState state);
    void follow(const std::string& client, const client::Effects& effects);
    void carryOut(const recipe::Crew::Effects& effects);

    PortOf m_portOf;
    const QHostAddress m_host;
    std::int32_t m_timeoutMs;
    std::vector<NodeId> m_servers;
    recipe::Crew m_crew;  ///< those clients that run recipes
    std::map<std::string, Client> m_clients;
};

}  // namespace qs::app
