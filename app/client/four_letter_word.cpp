#include "app/client/four_letter_word.h"

#include <QCoreApplication>
#include <QTimer>

namespace qs::client {

namespace {

constexpr int TimeoutMs = 4000;

}  // namespace

QString responseTooLargeMessage(qint64 maxBytes) {
    return QCoreApplication::translate("ServerWord", "the response exceeds the limit of %1 KiB").arg(maxBytes >> 10);
}

void sendFourLetterWord(const net::ServerEndpoint& endpoint, const std::optional<net::TlsOptions>& tls,
                        const QByteArray& word, qint64 maxBytes, QObject* context,
                        const std::function<void(const QByteArray& response, const QString& error)>& done) {
    QTcpSocket* socket = net::makeSocket(tls, context);
    socket->setReadBufferSize(maxBytes + 1);
    auto* timeout = new QTimer(socket);

    // The response is complete when the server closes the connection.
    const auto finish = [socket, timeout, maxBytes, done](const QString& error) {
        socket->disconnect();
        timeout->stop();
        socket->deleteLater();
        if (socket->bytesAvailable() > maxBytes) return done({}, responseTooLargeMessage(maxBytes));
        const QByteArray response = socket->readAll();
        done(response, response.isEmpty() ? error : QString());
    };

    const auto onClosed = [finish, socket] { finish(socket->errorString()); };
    QObject::connect(socket, &QTcpSocket::disconnected, context, onClosed);
    QObject::connect(socket, &QTcpSocket::errorOccurred, context, onClosed);
    QObject::connect(socket, &QTcpSocket::readyRead, context, [finish, socket, maxBytes] {
        if (socket->bytesAvailable() > maxBytes) finish({});
    });
    QObject::connect(timeout, &QTimer::timeout, context, [finish] {
        finish(QCoreApplication::translate("ServerWord", "no response within %1 s").arg(TimeoutMs / 1000));
    });

    timeout->start(TimeoutMs);
    net::connectSocket(*socket, endpoint, [socket, word] { socket->write(word); });
}

}  // namespace qs::client
