// The sockets through which external clients connect to the simulator. Each replica has its own port. The gateway
// queues the requests of all connections as commands until the backend collects them.
//
// A crashed replica's port refuses connections and its existing connections are reset, so that client libraries fail
// over to another replica.
#pragma once

#include <QElapsedTimer>
#include <QHostAddress>
#include <QObject>
#include <functional>
#include <map>
#include <memory>
#include <vector>

#include "app/backend/api/backend.h"
#include "app/backend/gateway/external_connection.h"
#include "app/common/net/peer_program.h"
#include "app/common/net/port_block.h"
#include "app/common/net/port_reservation.h"

class QTcpServer;
class QTcpSocket;

namespace qs::backend {

class Gateway : public QObject {
    Q_OBJECT
public:
    static constexpr int MaxClientsPerReplica = 60;  ///< like ZooKeeper's maxClientCnxns

    /// What the clients of a replica observe.
    enum class NodeState {
        Running,     ///< The port is open, and pings are answered.
        Frozen,      ///< The port is open, but pings go unanswered.
        Crashed,     ///< The port is closed, and the connections are reset.
        PoweredOff,  ///< The port is closed, and pings go unanswered. The connections are reset at the next state.
    };

    /// `address` is the listen address.
    explicit Gateway(int replicas, const QHostAddress& address = QHostAddress(QHostAddress::LocalHost),
                     QObject* parent = nullptr);
    ~Gateway() override;

    /// Opens one port per replica, starting at `first`.
    net::PortBlockResult listen(quint16 first, BusyPortPolicy busyPortPolicy);
    /// Opens one port per replica, and lets the kernel choose the ports. Returns false if there are too few.
    bool listenOnFreePorts();
    /// Closes all ports and resets all connections without notifying the simulator.
    void closeAll();
    /// Reserves the connection IDs up to `upTo` for a scenario's connections.
    void reserveConnectionIds(ConnectionId upTo);
    /// Sets the secret for the session passwords of later connections. See ExternalConnection.
    void setSessionSecret(const std::string& secret) { m_sessionSecret = secret; }
    QList<ReplicaEndpoint> endpoints() const;
    QList<ExternalClient> clients() const;
    /// Returns the program that owns the connection. See PeerProgramFinder::find().
    net::PeerProgram programOf(ConnectionId connection);
    /// Returns the number of connections with queued commands.
    int pendingConnectionCount() const;

    /// Adds the port of the next replica. If it is in use, tick() retries it.
    void addReplica();
    /// Closes the replica's port permanently, and omits it from endpoints().
    void removeReplica(NodeId node);
    int replicaCount() const { return static_cast<int>(m_ports.size()); }
    /// Applies the state to the replica's port and connections.
    void setNodeState(NodeId node, NodeState state);
    /// Stops responding to pings on each connection for which `isIsolated` returns true.
    void applyIsolation(const std::function<bool(ConnectionId)>& isIsolated);
    void deliver(const std::vector<simulator::ExternalClientOutput>& outputs, VirtualTime virtualNow);
    /// Removes and returns the queued commands of all connections, preserving the order within each connection.
    std::vector<ExternalCommand> takeCommands();
    /// Resets a connection because the simulator rejected one of its commands. `reason` is logged.
    void rejectConnection(ConnectionId connection, const Text& reason);
    /// Aborts a client's connection, as a network failure would. The simulator sees an ordinary disconnect. Returns
    /// false if there is no such connection.
    bool abortConnection(ConnectionId connection);
    /// Handles due timeouts and pings, reads deferred input, and retries ports that another program had taken. Call
    /// this every few milliseconds and whenever virtual time reaches nextPingAt().
    void tick(VirtualTime virtualNow);
    VirtualTime nextPingAt() const;

signals:
    /// Also emitted from within setNodeState(), removeReplica(), applyIsolation() and tick(). The receiver may advance
    /// the simulation before these return.
    void commandsAvailable();
    void endpointsChanged(const QList<qs::ReplicaEndpoint>& endpoints);
    void clientsChanged(const QList<qs::ExternalClient>& clients);
    void messageLogged(const qs::Text& line);

private:
    struct Port {
        std::unique_ptr<QTcpServer> server;
        quint16 number = 0;
        NodeState state = NodeState::Running;
        bool isRemoved = false;

        bool isAlive() const { return state == NodeState::Running || state == NodeState::Frozen; }
        bool isSilent() const { return state == NodeState::Frozen || state == NodeState::PoweredOff; }
    };
    struct Client {
        ExternalConnection logic;
        QTcpSocket* socket;  ///< null once closed
        QString address;
        bool isIsolated = false;  ///< the client is partitioned from its replica, so its pings go unanswered
    };

    NodeId nodeAt(std::size_t index) const { return NodeId{static_cast<std::uint8_t>(index + 1)}; }
    Port& portOf(NodeId node) { return m_ports.at(static_cast<std::size_t>(node.value) - 1); }
    /// Opens the ports of all replicas. Returns 0 on success. On failure, closes all ports and returns the first one
    /// that could not be opened.
    quint16 openBlock(quint16 first);
    bool openPort(std::size_t index, int number);
    void reopenPorts();
    void accept(NodeId node);
    int countAt(NodeId node) const;
    /// Reads the available input, and ends the connection after a disconnect.
    void read(ConnectionId id, bool isDisconnected);
    void readFrom(Client& client);
    /// Writes the connection's pending output to its socket, and closes the socket if the connection has finished.
    void flushClient(Client& client);
    void closeSocket(Client& client);
    void removeClosedClients();
    void emitPendingSignals();

    const QHostAddress m_address;
    std::string m_sessionSecret;
    std::vector<Port> m_ports;
    std::optional<net::PortReservation> m_reservation;  ///< Set if the kernel chooses the ports.
    std::map<ConnectionId, Client> m_clients;
    /// The next connection ID. IDs are odd, because simulated clients use the even ones.
    std::uint32_t m_nextConnection = 1;
    QElapsedTimer m_clock;
    WallMs m_lastTick = 0;
    WallMs m_lastReopen = 0;
    bool m_clientsChanged = false;
    net::PeerProgramFinder m_programFinder;
};

}  // namespace qs::backend
