// Connections to a ZooKeeper server at its clientPort or, with TLS, at its secureClientPort.
#pragma once

#include <QSslConfiguration>
#include <QTcpSocket>
#include <functional>
#include <optional>

namespace qs::app {

/// The place at which a server listens for clients.
struct ServerEndpoint {
    QString host;  ///< name or address
    quint16 port = 0;
};

struct Tls {
    QSslConfiguration configuration;  ///< authorities, and the certificate and key of this client
    bool verifyHostname = true;       ///< refuses a server whose certificate has another host name
};

/// A socket that is not connected yet. None: plain TCP.
QTcpSocket* makeSocket(const std::optional<Tls>& tls, QObject* parent);
/// Connects the socket, which comes from makeSocket(). `ready`: called once it takes bytes, that is after a handshake
/// of TLS. If that fails, errorString() says why, and the socket disconnects.
void connectSocket(QTcpSocket& socket, const ServerEndpoint& endpoint, const std::function<void()>& ready);

}  // namespace qs::app
