// The sockets of the Lab's outside clients. Every replica has its own port. The gateway collects the requests
// of all connections as commands until the ensemble takes them.
// The port of a dead replica refuses connections, and the connections of its clients are reset, so that client
// libraries move on to another replica by themselves.
#pragma once

#include <QElapsedTimer>
#include <QHostAddress>
#include <QObject>
#include <functional>
#include <map>
#include <memory>
#include <vector>

#include "app/backend/api/backend.h"
#include "app/backend/net/peer_program.h"
#include "app/backend/net/port_block.h"
#include "app/backend/simulator/external_connection.h"

class QTcpServer;
class QTcpSocket;

namespace qs::app {

/// The reaction of Gateway::listen() to a port that is in use: it takes the next free block, or opens no port.
enum class BusyPortPolicy : std::uint8_t { NextBlock, Fail };

class Gateway : public QObject {
    Q_OBJECT
public:
    static constexpr int MaxClientsPerReplica = 60;  ///< most clients of one replica, like ZooKeeper's maxClientCnxns

    /// `address`: the address of this computer at which the ports are opened.
    explicit Gateway(int replicas, const QHostAddress& address = QHostAddress(QHostAddress::LocalHost),
                     QObject* parent = nullptr);
    ~Gateway() override;

    /// Opens the ports first .. first + replicas - 1. `busyPortPolicy`: the reaction if one of them is in use.
    PortBlock listen(quint16 first, BusyPortPolicy busyPortPolicy);
    /// Closes every port and resets every connection, without commands to the Lab.
    void closeAll();
    /// Keeps connection numbers up to `upTo` free for the connections of a scenario.
    void reserve(ConnectionId upTo);
    QList<Endpoint> endpoints() const;
    QList<ExternalClient> clients() const;
    /// The program that has the connection; not known if there are more than MaxProgramLookups connections.
    PeerProgram programOf(ConnectionId connection) const;
    /// Number of connections whose commands have not been taken yet.
    int pendingCount() const;
    /// Wall time for which a client has been waiting for its next reply, of all clients the longest; 0: none waits.
    WallMs longestWaitMs() const;

    /// Opens the port of a replica that is alive. Closes the port of a dead one, and resets its clients. `silent`: the
    /// replica is frozen, or its computer is off. The pings of its clients stay unanswered then, and the clients of a
    /// computer that is off are reset only when it is on again.
    void setNode(NodeId node, bool alive, bool silent);
    /// While the client of a connection is cut off, its pings stay unanswered, too. `isIsolated`: tells it for each
    /// connection.
    void applyIsolation(const std::function<bool(ConnectionId)>& isIsolated);
    void deliver(const std::vector<sim::ClientOutput>& outputs, VirtualTime virtualNow);
    /// Removes and returns the waiting commands of all connections. The commands of one connection are in order.
    std::vector<ExternalCommand> takeCommands();
    /// Resets a connection, because the Lab refused one of its commands. `why`: the reason, for the log.
    void rejectConnection(ConnectionId connection, const Text& reason);
    /// Breaks the connection of a client, as a network does. The Lab learns it like any other end of a connection.
    /// Returns false if there is no such connection.
    bool abortConnection(ConnectionId connection);
    /// Handles timeouts and pings that are due, reads input that was held back, and tries again to open ports that
    /// another program has taken. To be called every few milliseconds, and when virtual time reaches nextPing().
    void tick(VirtualTime virtualNow);
    VirtualTime nextPing() const;

signals:
    void commandsAvailable();
    void endpointsChanged(const QList<qs::app::Endpoint>& endpoints);
    void clientsChanged(const QList<qs::app::ExternalClient>& clients);
    void logged(const qs::Text& line);

private:
    struct Port {
        std::unique_ptr<QTcpServer> server;
        quint16 number = 0;
        bool alive = true;
        bool silent = false;
    };
    struct Client {
        ExternalConnection logic;
        QTcpSocket* socket;  ///< socket of the client; null once closed
        QString address;
        bool isIsolated = false;  ///< see applyIsolation()
    };

    NodeId nodeAt(std::size_t index) const { return NodeId{static_cast<std::uint8_t>(index + 1)}; }
    Port& portOf(NodeId node) { return m_ports.at(static_cast<std::size_t>(node.value) - 1); }
    /// Opens the port of every replica. Returns 0, or the first port that cannot be opened; then none is open.
    quint16 openBlock(quint16 first);
    void reopenPorts();
    void accept(NodeId node);
    int countAt(NodeId node) const;
    /// Reads the available input. If `disconnected`, this is the last input of the connection.
    void read(ConnectionId id, bool disconnected);
    void readFrom(Client& client);
    /// Writes the waiting output of a connection to its socket, and closes the socket if the connection has finished.
    void flushClient(Client& client);
    void closeSocket(Client& client);
    void log(const Client& client, const Text& what);
    void removeClosedClients();
    void emitPendingSignals();

    const QHostAddress m_address;
    std::vector<Port> m_ports;
    std::map<ConnectionId, Client> m_clients;
    /// Number of the next connection. It is odd, because simulated clients have the even numbers.
    std::uint32_t m_nextConnection = 1;
    QElapsedTimer m_clock;
    WallMs m_lastTick = 0;
    WallMs m_lastReopen = 0;
    bool m_clientsChanged = false;
};

}  // namespace qs::app
