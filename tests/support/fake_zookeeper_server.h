// A fake ZooKeeper server with a single znode, /folder, that has any number of children. It runs on a separate thread
// and lists the children in the order they were given.
#pragma once

#include <QPointer>
#include <QTcpServer>
#include <QTcpSocket>
#include <QThread>
#include <atomic>

#include "app/common/handoff.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::test {

class FakeZooKeeperServer {
public:
    /// `text` is the data of every znode. If it is not empty, it also appears in ACLs and four-letter word responses.
    explicit FakeZooKeeperServer(std::string text = {}) : m_server(new QTcpServer), m_text(std::move(text)) {
        if (!m_server->listen(QHostAddress::LocalHost)) qFatal("no free port");
        m_address = QStringLiteral("127.0.0.1:%1").arg(m_server->serverPort());
        QObject::connect(m_server, &QTcpServer::newConnection, m_server, [this] { accept(); });
        QObject::connect(&m_thread, &QThread::finished, m_server, &QObject::deleteLater);
        QObject::connect(&m_thread, &QThread::finished, &handoff::releaseFence);
        m_server->moveToThread(&m_thread);
        m_thread.start();
    }
    ~FakeZooKeeperServer() {
        m_thread.quit();
        m_thread.wait();
        handoff::acquireFence();
    }

    const QString& address() const { return m_address; }
    /// Replaces the children and fires the child watch.
    void setNames(const std::vector<std::string>& names) {
        const auto change = [&] {
            handoff::acquireFence();
            m_names = names;
            if (QTcpSocket* watcher = std::exchange(m_watcher, nullptr))
                send(*watcher, codec::encodeWatcherEvent({tree::WatchEventType::NodeChildrenChanged, "/folder"}));
            handoff::releaseFence();
        };
        handoff::releaseFence();
        QMetaObject::invokeMethod(m_server, change, Qt::BlockingQueuedConnection);
        handoff::acquireFence();
    }

    std::atomic<int> closedSessions = 0;
    std::atomic<int> childRequests = 0;             ///< Number of stat or data requests for a child.
    std::atomic<bool> stallsChildRequests = false;  ///< If true, stops responding at the first child request.
    std::atomic<bool> isEndless = false;            ///< Every znode has the same children as /folder.

private:
    static void send(QTcpSocket& socket, const std::string& frame) { socket.write(QByteArray::fromStdString(frame)); }

    void accept() {
        QTcpSocket* socket = m_server->nextPendingConnection();
        auto respond = [this, socket, frames = codec::FrameReader(), hasSession = false]() mutable {
            frames.feed(socket->readAll().toStdString());
            while (const auto payload = frames.next()) {
                const std::string frame = std::exchange(hasSession, true)
                                              ? reply(*socket, codec::decodeRequest(*payload).value())
                                              : codec::encodeConnectResponse({30'000, SessionId{1}, {}});
                const bool isStalled = stallsChildRequests && childRequests > 0;
                if (!isStalled) send(*socket, frame);
            }
            if (frames.isBroken()) respondToFourLetterWord(*socket);
        };
        QObject::connect(socket, &QTcpSocket::readyRead, socket, respond);
    }

    /// Sends one response that is valid for both srvr and cons.
    void respondToFourLetterWord(QTcpSocket& socket) const {
        if (!m_text.empty()) {
            const std::string line = m_text.substr(0, m_text.find('\n'));
            send(socket, "Zookeeper version: " + m_text + "\nZxid: 0x1\nMode: " + m_text + "\nNode count: 1\n /" +
                             line + ":1[1](queued=0,recved=1,sent=1,sid=0x1,lop=" + line + ",est=1,to=1)\n");
        }
        socket.close();
    }

    std::string reply(QTcpSocket& socket, const codec::DecodedRequest& frame) {
        codec::ReplyBody body;
        if (!m_text.empty()) {
            body.data = tree::Data(m_text);
            body.acl = {{tree::AllPermissions, "world", "anyone"}, {tree::AllPermissions, m_text, m_text}};
        }
        if (std::holds_alternative<tree::CloseSessionRequest>(frame.request)) ++closedSessions;

        std::string path;
        if (const auto* exists = std::get_if<codec::ExistsRequest>(&frame.request)) path = exists->path;
        if (const auto* get = std::get_if<codec::GetDataRequest>(&frame.request)) path = get->path;
        if (path == "/" || path == "/folder" || isEndless)
            body.stat.numChildren = path == "/" ? 1 : static_cast<int>(m_names.size());
        if (path.starts_with("/folder/")) ++childRequests;

        if (const auto* list = std::get_if<codec::GetChildrenRequest>(&frame.request)) {
            if (list->path == "/") body.children = {"folder"};
            if (list->path == "/folder" || isEndless) {
                body.children = m_names;
                m_watcher = &socket;
            }
        }
        return codec::encodeReply({frame.xid, {}}, frame.opcode, body);
    }

    QThread m_thread;
    QTcpServer* m_server;  ///< Lives on m_thread, as do m_names and m_watcher.
    const std::string m_text;
    QString m_address;
    std::vector<std::string> m_names;
    QPointer<QTcpSocket> m_watcher;
};

}  // namespace qs::test
