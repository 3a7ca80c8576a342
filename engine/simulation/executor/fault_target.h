// The interface between the command executor and a cluster. The simulator and the local cluster implement it.
#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/client/recipes/recipe_clients.h"
#include "engine/simulation/executor/membership_manager.h"
#include "engine/trace/command/select.h"
#include "engine/trace/record/active_faults.h"

namespace qs::executor {

class FaultInjector;

/// A directed link: (sender, receiver).
using Link = std::pair<NodeId, NodeId>;

struct NodeInfo {
    bool alive = false;
    bool frozen = false;
    bool diskFaulty = false;  ///< Includes a scheduled crash.
};

/// What commands can do to the processes of an external client.
enum class ProcessControl : std::uint8_t {
    None,
    Signal,   ///< A test has started the process, so it can be killed, frozen and thawed.
    Restart,  ///< `quorumscope run` has started the program, so it can also be restarted.
};

/// The state of a named client. A built-in client is run by Quorumscope; an external client is another program.
struct ClientInfo {
    /// The command that started a built-in client, otherwise null.
    const command::StartClient* startCommand = nullptr;
    recipes::RecipeClients::ProcessInfo process;  ///< Valid for a built-in client and the program under test.
    bool isClosing = false;                       ///< A built-in client has a pending request to close its session.
    bool isExternal = false;
    ProcessControl control = ProcessControl::None;  ///< This outlives the client's session.
    bool connected = false;
    NodeId server;  ///< None unless the client is connected. A local cluster knows it only for external clients.
    SessionId session;
    /// Zero unless the client is connected and has a session. A local cluster knows it only for external clients.
    VirtualTime sessionTimeout;
    /// The network fault for this client name. It can remain active after the client has exited.
    ClientFault fault;

    bool exists() const { return startCommand || isExternal; }
};

/// The cluster operations that commands need. The executor validates each command first, so implementations do not
/// check their arguments.
class FaultTarget {
public:
    virtual ~FaultTarget() = default;

    /// Validates and executes a command, and returns the response for the user.
    virtual Result<Text> execute(const command::Command& command, trace::CommandSource source) = 0;
    /// Writes a command to the trace and returns a value for setCause().
    virtual std::uint64_t record(const std::string& command, trace::CommandSource source) = 0;
    /// Sets the record that subsequent trace records name as their cause. `cause` is a value returned by record().
    virtual void setCause(std::uint64_t cause) = 0;

    virtual command::NodeRoles nodeRoles() const = 0;
    virtual NodeInfo node(NodeId id) const = 0;
    /// Starts the node.
    virtual Result<void> start(NodeId id) = 0;
    virtual void kill(NodeId id) = 0;
    virtual void stop(NodeId id) = 0;

    /// Returns an object with the active faults of all nodes or of all links.
    virtual const trace::ActiveFaults& faults(FaultScope scope) = 0;
    /// Injects or clears a fault of a node or link, and writes it to the trace.
    virtual void setFault(const Fault& fault) = 0;

    /// Replaces the sites that nodeRoles() reports, and writes them to the trace.
    virtual void setSites(const Sites& sites) = 0;

    virtual MembershipManager& membership() = 0;
    /// Returns why this cluster never allows a membership change, or an empty text if it does.
    virtual Text fixedMembershipReason() const { return {}; }
    /// Creates and starts a server, and passes it to membership().
    virtual Result<void> addServer(NodeId id, bool isObserver) = 0;

    /// Damages the files of a dead node.
    virtual Result<void> damageDisk(NodeId id, const command::DiskFault& damage) = 0;
    /// Whether the target implements startBlockedReason() and damageRejectionReason().
    virtual bool supportsDiskInspection() const { return false; }
    /// Returns why the node cannot start from its files, or an empty text if it can.
    virtual Text startBlockedReason(NodeId) const { return {}; }
    /// Returns why the node's files cannot be damaged in this way, or an empty text if they can.
    virtual Text damageRejectionReason(NodeId, const command::DiskFault&) const { return {}; }

    /// Returns false if the two nodes are known to have no quorum connection.
    virtual bool mayBeConnected(Link) const { return true; }
    /// Breaks the quorum connections of the link after `afterMessages` more messages.
    virtual void resetLink(Link link, std::uint32_t afterMessages) = 0;
    /// Removes all network faults except the cuts between nodes. Returns false if there were none.
    virtual bool healOtherFaults() = 0;

    virtual ClientInfo client(const std::string& name) const = 0;
    /// Returns the names of the built-in clients, and of the external clients that have a session.
    virtual std::set<std::string> clientNames() const = 0;
    /// Whether the two clients are the same, or belong to one instance of a program.
    virtual bool areTogether(const std::string& first, const std::string& second) const { return first == second; }
    /// Whether any client can have a ProcessControl.
    virtual bool controlsProcesses() const { return false; }
    virtual const recipes::RecipeClients& recipes() const = 0;
    /// Returns true if the session exists in the leader's session table. The cluster must have a leader.
    virtual bool hasSession(SessionId session) = 0;
    /// Whether the connection is open and belongs to an external client.
    virtual bool isOpen(ConnectionId connection) const = 0;
    /// Returns true if the name is in use, so that a command from `source` cannot assign it to an external client.
    virtual bool isNameTaken(const std::string& name, trace::CommandSource source) const = 0;
    virtual void startClient(const command::StartClient& start, std::vector<NodeId> servers) = 0;
    virtual void submit(const command::ClientRequest& request) = 0;
    /// Starts or updates the recipe and returns the response for the user.
    virtual Text runRecipe(const command::RunRecipe& recipe) = 0;
    virtual void applyClientAction(const std::string& name, command::ClientAction::Kind action) = 0;
    virtual void resetClient(const command::ResetClient& reset) = 0;
    /// Tells every running server to drop the response to the session's next write.
    virtual void dropResponse(SessionId session) = 0;
    virtual void setClientFault(const std::string& name, const ClientFault& fault) = 0;
    virtual void nameClient(ConnectionId connection, const std::string& name) = 0;
    virtual void expire(SessionId session) = 0;

    virtual FaultInjector& injector() = 0;
    /// Makes all servers, including those that start later, hold each matching request and report it to injector().
    virtual void holdRequests(const RequestPattern& pattern) = 0;
    /// Tells the server that the connection is to lose no message after all. A request that it holds passes.
    virtual void disarmGate(NodeId server, ConnectionId connection) = 0;
    /// Calls FaultInjector::onTimerFired() after the delay, and never inside a command. Replaces an earlier timer.
    virtual void setInjectorTimer(VirtualTime delay) = 0;
};

}  // namespace qs::executor
