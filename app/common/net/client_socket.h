// Runs a client::Client over a real socket. Process faults are emulated: a frozen client processes no input, and a
// killed client abandons its session. Not thread-safe.
#pragma once

#include <QDeadlineTimer>
#include <QHostAddress>
#include <QObject>
#include <QTimer>
#include <deque>
#include <functional>
#include <utility>

#include "app/common/net/server_socket.h"
#include "engine/client/session/client.h"
#include "engine/trace/record/record.h"

namespace qs::net {

class ClientSocket : public QObject {
    Q_OBJECT
public:
    using AddressLookup = std::function<ServerEndpoint(NodeId)>;
    /// `from` is the local address to bind to, or a null address to let the system choose.
    ClientSocket(client::ClientConfig config, AddressLookup addressOf, const QHostAddress& from = {},
                 QObject* parent = nullptr);

    /// Sets the TLS configuration for future connections. nullopt selects plain TCP.
    void setTls(const std::optional<TlsOptions>& tls) { m_tls = tls; }

    void start();
    void submit(const client::Request& request) { step(client::Submit{request}); }
    /// Aborts the connection, as a network failure would. A frozen client notices when it is thawed. The client must be
    /// connected.
    void breakConnection();
    bool isConnected() const;
    /// Waits until a pending close request has ended the session. Returns early if the connection is lost or `deadline`
    /// expires.
    void waitForClose(const QDeadlineTimer& deadline);
    const client::Client& stateMachine() const { return m_machine; }

    trace::ClientProcessState state() const { return m_state; }
    void freeze() { m_state = trace::ClientProcessState::Frozen; }
    void thaw() { m_state = trace::ClientProcessState::Running; }
    /// Processes all input that arrived while the client was frozen.
    void processBacklog();
    void kill();

signals:
    /// The client is about to connect from the local port `fromPort`, which is 0 if no port has been assigned yet.
    void aboutToConnect(qs::NodeId server, quint16 fromPort);
    /// A connection attempt failed or the connection was closed. `reason` is the system's error message.
    void connectionLost(qs::NodeId server, QAbstractSocket::SocketError error, const QString& reason);
    /// The client has processed an input and produced these effects. The connection and timer effects have already been
    /// applied.
    void inputProcessed(const qs::client::Effects& effects);

private:
    void handleInput(int generation, client::Input input);
    void step(const client::Input& input);
    void applyEffects(const client::Effects& effects);
    void connectTo(NodeId server);
    void closeGracefully();
    void dropSocket();
    void armTimer(VirtualTime due);

    client::Client m_machine;
    const AddressLookup m_addressOf;
    const QHostAddress m_from;
    std::optional<TlsOptions> m_tls;
    QTimer m_timer;
    QTcpSocket* m_socket = nullptr;  ///< connected or connecting, or null
    int m_generation = 0;            ///< incremented for each new connection
    trace::ClientProcessState m_state = trace::ClientProcessState::Running;
    /// Inputs that arrived while the client was frozen, each with the generation of its connection.
    std::deque<std::pair<int, client::Input>> m_backlog;
};

}  // namespace qs::net
