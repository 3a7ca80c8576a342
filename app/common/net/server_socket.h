// Connects to a ZooKeeper server on its clientPort or, with TLS, on its secureClientPort.
#pragma once

#include <QSslConfiguration>
#include <QTcpSocket>
#include <functional>
#include <optional>

namespace qs::net {

/// A server's client address.
struct ServerEndpoint {
    QString host;  ///< host name or IP address
    quint16 port = 0;
};

struct TlsOptions {
    QSslConfiguration configuration;  ///< CA certificates, and the client's certificate and key
    bool verifyHostname = true;       ///< reject certificates that do not match the host name
};

/// Creates an unconnected socket, which uses plain TCP if `tls` is nullopt.
QTcpSocket* makeSocket(const std::optional<TlsOptions>& tls, QObject* parent);
/// Connects a socket created by makeSocket(). Calls `ready` once data can be sent, which is after the handshake if TLS
/// is used. On failure, the socket disconnects and errorString() describes the error.
void connectSocket(QTcpSocket& socket, const ServerEndpoint& endpoint, const std::function<void()>& ready);

}  // namespace qs::net
