// The built-in clients of a simulation. Each is a session state machine in a simulated process that can be frozen or
// killed. A client sends the requests that commands give it, or runs a recipe.
//
// In basic Raft, a client follows a redirect to the leader, even if that is none of its own servers. It has no session
// to keep alive, so it reconnects only when it has a request.
#pragma once

#include <deque>
#include <map>

#include "engine/client/recipes/recipe_clients.h"
#include "engine/client/session/client.h"
#include "engine/client/session/command_adapter.h"
#include "engine/simulation/simulator/scheduler.h"

namespace qs::simulator {

struct SimClient {
    client::Client stateMachine;
    command::StartClient startCommand;  ///< The command that started the client.
    std::vector<NodeId> servers;        ///< The servers that the client dials.
    ConnectionId connection = {};       ///< The connection that is open or being opened, if any.
    std::uint64_t timerGeneration = 0;
    std::uint32_t dialCount = 0;  ///< The number of connections that a misbehaving client has opened.
    /// A second connection on which a misbehaving client is about to resume its session.
    ConnectionId duplicateConnection = {};
    trace::ClientProcessState processState = trace::ClientProcessState::Running;
    std::uint64_t requestCount = 0;  ///< The number of requests that commands have submitted.
    /// The request number of the client's close-session request, or 0 if there is none or it was withdrawn.
    std::uint64_t closeRequestNumber = 0;
    std::deque<ScheduledEvent> backlog = {};  ///< Events that arrived while the process was frozen.

    NodeId leaderHint = {};    ///< The leader that a redirect has named. The next connection goes there.
    NodeId redirectedTo = {};  ///< The server of the latest connection if a redirect has led to it, or else unset.
    bool isDormant = false;    ///< The timer for the next connection attempt has expired, but there is no request.
};

class SimClients {
public:
    void attach(Journal& journal, Scheduler& scheduler, const Network& network, const NodeManager& nodes,
                ClientNetwork& clientNetwork);

    const std::map<std::string, SimClient>& all() const { return m_clients; }
    /// Returns null if no built-in client has this name.
    const SimClient* find(const std::string& name) const;
    const recipes::RecipeClients& recipes() const { return m_recipes; }
    std::vector<client::ResponseWithClientName> takeResponses() { return std::exchange(m_responses, {}); }

    /// start(), submit(), runRecipe() and applyAction() require a command that the executor has already validated.
    void start(const command::StartClient& start, std::vector<NodeId> servers);
    void submit(const command::ClientRequest& request);
    Text runRecipe(const command::RunRecipe& recipe);
    void applyAction(const std::string& name, command::ClientAction::Kind action);

    /// Takes `name` by value because the connection that stores it may be erased.
    void receive(std::string name, const NodeToClientDelivery& event);
    void handle(const ClientTimerDue& due);
    void handle(const LockWriteDue& due);

private:
    bool isBasic() const;
    void step(const std::string& name, const client::Input& input);
    void leaveForeignServer(const std::string& name);
    void apply(const std::string& name, const client::Effects& effects);
    void apply(const recipes::RecipeClients::Effects& effects);
    void dial(SimClient& c, NodeId server);
    void send(SimClient& c, const std::string& bytes);
    void onResponse(SimClient& c, const client::Response& response);

    Journal* m_journal = nullptr;
    Scheduler* m_scheduler = nullptr;
    const Network* m_network = nullptr;
    const NodeManager* m_nodes = nullptr;
    ClientNetwork* m_clientNetwork = nullptr;
    std::map<std::string, SimClient> m_clients;
    recipes::RecipeClients m_recipes;
    std::vector<client::ResponseWithClientName> m_responses;
};

}  // namespace qs::simulator
