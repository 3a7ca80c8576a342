#include "app/backend/remote/server_word.h"

#include <QCoreApplication>
#include <QTimer>

namespace qs::app {

namespace {

constexpr int TimeoutMs = 4000;

}  // namespace

QString responseTooLarge(qint64 maxBytes) {
    return QCoreApplication::translate("ServerWord", "the response exceeds the limit of %1 KiB").arg(maxBytes >> 10);
}

void sendFourLetterWord(const ServerEndpoint& endpoint, const std::optional<Tls>& tls, const QByteArray& word,
                        qint64 maxBytes, QObject* context,
                        const std::function<void(const QByteArray& response, const QString& problem)>& done) {
    QTcpSocket* socket = makeSocket(tls, context);
    socket->setReadBufferSize(maxBytes + 1);
    auto* timeout = new QTimer(socket);
    // The server closes the connection after its answer.
    const auto end = [socket, timeout, maxBytes, done](const QString& problem) {
        socket->disconnect();
        timeout->stop();
        socket->deleteLater();
        if (socket->bytesAvailable() > maxBytes) return done({}, responseTooLarge(maxBytes));
        const QByteArray response = socket->readAll();
        done(response, response.isEmpty() ? problem : QString());
    };
    const auto endByItself = [end, socket] { end(socket->errorString()); };
    QObject::connect(socket, &QTcpSocket::disconnected, context, endByItself);
    QObject::connect(socket, &QTcpSocket::errorOccurred, context, endByItself);
    QObject::connect(socket, &QTcpSocket::readyRead, context, [end, socket, maxBytes] {
        if (socket->bytesAvailable() > maxBytes) end({});
    });
    QObject::connect(timeout, &QTimer::timeout, context, [end] {
        end(QCoreApplication::translate("ServerWord", "no response within %1 s").arg(TimeoutMs / 1000));
    });
    timeout->start(TimeoutMs);
    connectSocket(*socket, endpoint, [socket, word] { socket->write(word); });
}

}  // namespace qs::app
