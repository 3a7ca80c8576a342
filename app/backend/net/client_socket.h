// A client::Client with a real socket. Its process is only played: a frozen client takes in nothing, and a killed one
// leaves its session behind. To be used from one thread only.
#pragma once

#include <QDeadlineTimer>
#include <QHostAddress>
#include <QObject>
#include <QTimer>
#include <deque>
#include <functional>
#include <utility>

#include "app/backend/net/server_socket.h"
#include "engine/client/session/client.h"
#include "engine/trace/record/record.h"

namespace qs::app {

/// Returns the current time of the monotonic clock, which the servers also use for their records.
VirtualTime monotonicNow();

class ClientSocket : public QObject {
    Q_OBJECT
public:
    using AddressLookup = std::function<ServerEndpoint(NodeId)>;
    /// `from`: address of this computer from which the client connects; null: any.
    ClientSocket(client::ClientConfig config, AddressLookup addressOf, const QHostAddress& from = {},
                 QObject* parent = nullptr);

    /// Encrypts all further connections. None: plain TCP.
    void setTls(const std::optional<Tls>& tls) { m_tls = tls; }

    void start();
    void submit(const client::Request& request) { step(client::Submit{request}); }
    /// Ends the connection, as a broken network would. A frozen client hears of it when it goes on. Requires:
    /// connected().
    void breakConnection();
    bool connected() const;
    /// Waits until the client has ended its session, which it was asked to do. Gives up if the connection is lost, or
    /// at the time `enough`.
    void waitForClose(const QDeadlineTimer& deadline);
    const client::Client& machine() const { return m_machine; }

    trace::ClientProcessState state() const { return m_state; }
    void freeze() { m_state = trace::ClientProcessState::Frozen; }
    void thaw() { m_state = trace::ClientProcessState::Running; }
    /// Takes in all that has arrived while the process was frozen.
    void catchUp();
    void kill();

signals:
    /// The client is about to connect from the local port `fromPort`, which is 0 if the system has yet to choose it.
    void aboutToConnect(qs::NodeId server, quint16 fromPort);
    /// An attempt to connect failed, or the connection ended. `why`: the words of the system.
    void connectionLost(qs::NodeId server, QAbstractSocket::SocketError error, const QString& reason);
    /// The client has taken in an input, with these effects. This object has carried out those that concern the
    /// connection and the timer.
    void stepped(const qs::client::Effects& effects);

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
    std::optional<Tls> m_tls;
    QTimer m_timer;
    QTcpSocket* m_socket = nullptr;  ///< socket that is connected or connecting; null: none
    int m_generation = 0;            ///< number of connections so far, that of m_socket included
    trace::ClientProcessState m_state = trace::ClientProcessState::Running;
    /// Inputs that came while the process was frozen, each with the number of its connection.
    std::deque<std::pair<int, client::Input>> m_backlog;
};

}  // namespace qs::app
