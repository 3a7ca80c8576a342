#include "app/backend/remote/remote_line.h"

#include <QCoreApplication>
#include <QThread>
#include <QTimer>
#include <algorithm>

#include "app/common/handoff.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int CloseMs = 5000;  ///< time for a session to end, before its connection is dropped
constexpr int LeaveMs = 2000;  ///< the same for the last session, for which the end of the program may wait

const QString LeavingName = u"leavingLine"_s;

client::ClientConfig configFor(const client::ConnectString& ensemble) {
    client::ClientConfig out;
    for (std::size_t i = 1; i <= ensemble.servers.size(); ++i)
        out.servers.push_back(NodeId{static_cast<std::uint8_t>(i)});
    out.chroot = ensemble.chroot;
    out.timeoutMs = 10'000;
    out.backoff = VirtualTime::ofMs(1000);
    out.sendTimeout = VirtualTime::ofMs(10'000);
    out.readOnly = true;
    return out;
}

/// Sorts the names, and removes duplicates and those that cannot be the name of a child.
void sanitizeChildren(std::vector<std::string>& names) {
    std::erase_if(names, [](const std::string& name) {
        return name.empty() || name == "." || name == ".." || name.find('/') != name.npos;
    });
    std::ranges::sort(names);
    names.erase(std::unique(names.begin(), names.end()), names.end());
}

void waitForLeavingLines() {
    for (QThread* thread : qApp->findChildren<QThread*>(LeavingName, Qt::FindDirectChildrenOnly))
        thread->wait();
}

}  // namespace

RemoteLine::RemoteLine(const client::ConnectString& ensemble, const std::optional<Tls>& tls)
    : m_ensemble(ensemble), m_tls(tls) {
    auto* own = new QThread;
    moveToThread(own);
    connect(own, &QThread::finished, this, &QObject::deleteLater);
    connect(own, &QThread::finished, own, &QObject::deleteLater);
    own->start();
}

void RemoteLine::post(std::function<void()> task) {
    const std::lock_guard lock(m_mutex);
    m_posted.push_back(std::move(task));
    QMetaObject::invokeMethod(this, &RemoteLine::runPosted, Qt::QueuedConnection);
}

void RemoteLine::runPosted() {
    std::vector<std::function<void()>> tasks;
    {
        const std::lock_guard lock(m_mutex);
        tasks.swap(m_posted);
    }
    for (const auto& task : tasks)
        task();
}

void RemoteLine::open(int opening) {
    post([this, opening] { openSocket(opening); });
}

void RemoteLine::submit(const client::Request& request) {
    post([this, request] {
        ++m_submitted;
        if (request.watch) m_watchRequests.insert(m_submitted);
        m_socket->submit(request);
    });
}

void RemoteLine::leave() {
    thread()->setObjectName(LeavingName);
    thread()->setParent(qApp);
    qRemovePostRoutine(waitForLeavingLines);
    qAddPostRoutine(waitForLeavingLines);
    post([this] {
        // A new connection would also send the writes that wait, which the user has given up.
        if (!m_socket->connected()) return thread()->quit();
        closeSession();
        connect(m_socket, &ClientSocket::stepped, this, [this] {
            if (!m_socket->connected()) thread()->quit();
        });
        QTimer::singleShot(LeaveMs, this, [this] { thread()->quit(); });
    });
}

void RemoteLine::closeSession() {
    m_socket->disconnect(this);
    client::Request close;
    close.verb = client::Verb::Close;
    m_socket->submit(close);
}

/// A watch fires once. Further events are dropped, so that a server cannot flood the GUI thread with them.
client::Effects RemoteLine::sanitized(const client::Effects& effects) {
    client::Effects out;
    for (const client::Effect& effect : effects) {
        if (std::holds_alternative<client::WatchEvent>(effect)) {
            if (m_watches == 0) continue;
            --m_watches;
        }
        out.push_back(effect);
        if (auto* response = std::get_if<client::Response>(&out.back())) {
            m_watches += m_watchRequests.erase(response->request);
            sanitizeChildren(response->children);
        }
    }
    return out;
}

void RemoteLine::openSocket(int opening) {
    if (m_socket) {
        closeSession();
        QTimer::singleShot(CloseMs, m_socket, &QObject::deleteLater);
    }
    const auto addressOf = [this](NodeId server) {
        const client::ServerAddress& address = m_ensemble.servers[server.value - 1U];
        return ServerEndpoint{QString::fromStdString(address.host), address.port};
    };
    m_socket = new ClientSocket(configFor(m_ensemble), addressOf, {}, this);
    m_socket->setTls(m_tls);
    m_submitted = 0;
    m_watchRequests.clear();
    connect(m_socket, &ClientSocket::stepped, this, [this, opening](const client::Effects& effects) {
        const client::Client& machine = m_socket->machine();
        const auto step = std::make_shared<Step>(Step{sanitized(effects), machine.session(), machine.established()});
        handoff::handOver();
        emit stepped(opening, step);
    });
    connect(m_socket, &ClientSocket::lost, this,
            [this, opening](NodeId server, QAbstractSocket::SocketError error, const QString& why) {
                handoff::handOver();
                emit lost(opening, server, error, why);
            });
    m_socket->start();
}

}  // namespace qs::app

#include "moc_remote_line.cpp"
