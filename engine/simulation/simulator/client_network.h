// The connections between clients and nodes, and the faults on them. Built-in clients are part of the simulation
// (sim_clients.h). External clients exchange bytes with the simulator's caller and are named after their sessions.
#pragma once

#include <list>
#include <map>
#include <optional>

#include "engine/simulation/simulator/scheduler.h"
#include "engine/simulation/simulator/simulator.h"

namespace qs::simulator {

using ToNodeEventKind = ClientToNodeDelivery::Kind;
using ToClientEventKind = NodeToClientDelivery::Kind;

/// The one-way latency between a built-in client and any node. External clients have no latency.
inline constexpr VirtualTime ClientLatency = VirtualTime::ofMs(1);

struct ClientLink {
    NodeId node;
    bool isExternal = true;
    std::string clientName = {};       ///< The client's name. An external client may have none.
    VirtualTime responseLatency = {};  ///< The delay before the client reads data that the node has sent.
    bool isMisbehaving = false;        ///< If true, the client disconnects without notifying the node.
    std::uint32_t nodeIncarnation = 0;
    bool isOpenAtNode = false;                          ///< The node has accepted the connection and has not closed it.
    bool closedSilently = false;                        ///< The node lost power without closing the connection.
    std::optional<std::uint32_t> bytesUntilReset = {};  ///< If set, the connection breaks after this many bytes.
    bool isBroken = false;
    SessionId session = {};           ///< The session of an external client, once the handshake is complete.
    VirtualTime sessionTimeout = {};  ///< Zero until the handshake is complete.
    /// Events deferred while the client was partitioned from the node, in arrival order.
    std::vector<ScheduledEvent> deferredEvents = {};
    VirtualTime lastArrivalAtNode = {};          ///< The latest scheduled arrival at the node.
    VirtualTime lastArrivalAtClient = {};        ///< The latest scheduled arrival at the client.
    std::size_t bytesInTransit = 0;              ///< Response bytes that a built-in client has not read yet.
    VirtualTime endedAt = VirtualTime::never();  ///< When an external client was notified of the close.
    bool closedByClient = false;                 ///< An external client has closed its end.

    /// Whether this is a connection that an external client still considers open.
    bool isOpenExternally() const { return isExternal && !closedByClient && endedAt.isNever(); }
};

class ClientNetwork {
public:
    void attach(Journal& journal, Scheduler& scheduler, NodeManager& nodes, SimClients& clients);

    /// Returns null if the connection does not exist.
    const ClientLink* find(ConnectionId connection) const;
    /// Opens a connection for an external client.
    void open(ConnectionId connection, NodeId node);
    /// Opens a connection for a built-in client.
    ConnectionId dial(const std::string& client, NodeId node, VirtualTime responseLatency, bool misbehaving);
    void sendToNode(ConnectionId connection, ToNodeEventKind what, const std::string& bytes = {});
    void sendToClient(ConnectionId connection, ToClientEventKind what, const std::string& bytes = {});
    void closeAtNode(ConnectionId connection);
    /// Closes both ends after `afterBytes` more bytes. An external connection always closes immediately.
    void reset(ConnectionId connection, std::uint32_t afterBytes);
    /// Records that a built-in client has read the event. If `done` is set, the client no longer needs the connection.
    void markReadByClient(const NodeToClientDelivery& event, bool done);
    /// Closes the connections of a process that has died. `backlog` holds the events that the process never handled.
    void onNodeDown(NodeId id, bool powerFailure, const std::list<ScheduledEvent>& backlog);

    /// Must be called for every event that is due. Returns true if the event was deferred because its client is
    /// partitioned from the node.
    bool deferIfPartitioned(const ScheduledEvent& event);
    void handle(const ClientToNodeDelivery& event);
    void handle(const NodeToClientDelivery& event);
    /// Returns the number of requests and responses in flight for built-in clients. Pings and handshakes are excluded,
    /// because a client that cannot reach a server repeats them forever.
    int inFlightCount() const { return m_traffic; }
    std::vector<ExternalClientOutput> takeOutput() { return std::exchange(m_output, {}); }

    /// Names or renames the external client of a connection.
    void setName(ConnectionId connection, const std::string& name);
    /// Keeps the mapping from sessions to client names up to date. Must be called for every event that a process emits.
    void trackSessions(const trace::EmittedEvent& emitted);
    /// Whether an external client with this name has a session or a connection.
    bool isExternal(const std::string& name) const;
    /// Returns true if an external client with this name has a connection, even one that no node has seen yet.
    bool hasOpenConnection(const std::string& name) const;
    /// Returns the newest open connection of the external client, if any.
    ConnectionId externalConnection(const std::string& name) const;
    /// Returns the session of a built-in or external client, if any.
    SessionId sessionOf(const std::string& name) const;
    /// Returns the name of the external client that has or had the session, or an empty string.
    std::string nameOf(SessionId session) const;
    /// Returns the names of external clients, keyed by open session. The names are unique.
    const std::map<SessionId, std::string>& sessionNames() const { return m_names; }

    const ClientFault& faultOf(const std::string& client) const;
    /// Replaces the client's network fault. Deferred events are delivered immediately if their link is no longer cut.
    /// Events in flight arrive within the new delay.
    void setFault(const std::string& client, const ClientFault& fault);
    void healAll();
    bool isCutOff(ConnectionId connection) const;

private:
    bool isCutOff(const ClientLink& link) const {
        return !link.isBroken && faultOf(link.clientName).unreachableNodes.contains(link.node);
    }
    VirtualTime earliestArrival(const ClientLink& link, bool atNode) const;
    VirtualTime nextArrival(ClientLink& link, bool atNode) const;
    void breakLink(ConnectionId connection);
    void forgetClosed(ConnectionId connection);
    void shortenDelay(const std::string& client);
    void releaseParked();
    void retire(SessionId session);
    void forgetFormerSessions(const std::string& client);

    Journal* m_journal = nullptr;
    Scheduler* m_scheduler = nullptr;
    NodeManager* m_nodes = nullptr;
    SimClients* m_clients = nullptr;
    std::map<ConnectionId, ClientLink> m_links;
    std::uint32_t m_lastConnection = 0;
    int m_traffic = 0;
    std::vector<ExternalClientOutput> m_output;
    std::map<SessionId, std::string> m_names;
    /// The client names of sessions that ended or were renamed while the client had a network fault. The names are kept
    /// because the client may try to resume those sessions. Every name is also a key in m_faults.
    std::map<SessionId, std::string> m_formerNames;
    std::map<std::string, ClientFault> m_faults;  ///< Active faults by client name.
};

}  // namespace qs::simulator
