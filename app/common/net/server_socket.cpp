#include "app/common/net/server_socket.h"

#include <QCoreApplication>
#include <QNetworkProxyFactory>
#include <QSslError>
#include <QSslSocket>
#include <algorithm>

namespace qs::net {

namespace {

/// By default, Qt routes every socket through the proxy in $http_proxy or $all_proxy. No ZooKeeper client does that.
void ignoreSystemProxy() {
    QNetworkProxyFactory::setUseSystemConfiguration(false);
}

}  // namespace

Q_COREAPP_STARTUP_FUNCTION(ignoreSystemProxy)

QTcpSocket* makeSocket(const std::optional<TlsOptions>& tls, QObject* parent) {
    if (!tls) return new QTcpSocket(parent);

    auto* socket = new QSslSocket(parent);
    socket->setSslConfiguration(tls->configuration);
    if (tls->verifyHostname) return socket;

    QObject::connect(socket, &QSslSocket::sslErrors, socket, [socket](const QList<QSslError>& errors) {
        const auto isNameMismatch = [](const QSslError& error) { return error.error() == QSslError::HostNameMismatch; };
        if (std::ranges::all_of(errors, isNameMismatch)) socket->ignoreSslErrors(errors);
    });
    return socket;
}

void connectSocket(QTcpSocket& socket, const ServerEndpoint& endpoint, const std::function<void()>& ready) {
    auto* secure = qobject_cast<QSslSocket*>(&socket);
    if (secure) {
        QObject::connect(secure, &QSslSocket::encrypted, secure, ready);
        secure->connectToHostEncrypted(endpoint.host, endpoint.port);
    } else {
        QObject::connect(&socket, &QTcpSocket::connected, &socket, ready);
        socket.connectToHost(endpoint.host, endpoint.port);
    }
    socket.setSocketOption(QAbstractSocket::LowDelayOption, 1);
}

}  // namespace qs::net
