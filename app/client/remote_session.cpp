#include "app/client/remote_session.h"

#include <QCoreApplication>
#include <QThread>
#include <QTimer>
#include <algorithm>

#include "app/common/handoff.h"
#include "app/common/strings/to_qstring.h"

namespace qs::client {

using namespace Qt::StringLiterals;

namespace {

constexpr int CloseTimeoutMs = 5000;  ///< time allowed for a session to close before its connection is dropped
/// Time allowed for the last session to close, which may delay application exit.
constexpr int ShutdownTimeoutMs = 2000;

const QString ClosingThreadName = u"closingSession"_s;

ClientConfig configFor(const ConnectString& ensemble, const std::optional<SaslCredentials>& sasl) {
    ClientConfig out;
    for (std::size_t i = 1; i <= ensemble.servers.size(); ++i)
        out.servers.push_back(NodeId{static_cast<std::uint8_t>(i)});
    out.chroot = ensemble.chroot;
    out.timeoutMs = 10'000;
    out.reconnectBackoff = VirtualTime::ofMs(1000);
    out.sendTimeout = VirtualTime::ofMs(10'000);
    out.allowReadOnly = true;
    if (sasl) out.sasl = digestMd5Mechanism(*sasl);
    return out;
}

/// Sorts the names and removes duplicates and invalid child names.
void sanitizeChildren(std::vector<std::string>& names) {
    std::erase_if(names, [](const std::string& name) {
        return name.empty() || name == "." || name == ".." || name.contains('/');
    });
    std::ranges::sort(names);
    names.erase(std::unique(names.begin(), names.end()), names.end());
}

void waitForClosingSessions() {
    for (QThread* thread : qApp->findChildren<QThread*>(ClosingThreadName, Qt::FindDirectChildrenOnly))
        thread->wait();
}

}  // namespace

RemoteSession::RemoteSession(const ConnectString& ensemble, const std::optional<net::TlsOptions>& tls)
    : m_ensemble(ensemble), m_tls(tls) {
    auto* worker = new QThread;
    moveToThread(worker);
    connect(worker, &QThread::finished, this, &QObject::deleteLater);
    connect(worker, &QThread::finished, worker, &QObject::deleteLater);
    worker->start();
}

void RemoteSession::post(std::function<void()> task) {
    const std::lock_guard lock(m_mutex);
    m_posted.push_back(std::move(task));
    QMetaObject::invokeMethod(this, &RemoteSession::runPosted, Qt::QueuedConnection);
}

void RemoteSession::runPosted() {
    std::vector<std::function<void()>> tasks;
    {
        const std::lock_guard lock(m_mutex);
        tasks.swap(m_posted);
    }
    for (const auto& task : tasks)
        task();
}

void RemoteSession::open(int generation, const std::optional<SaslCredentials>& sasl) {
    post([this, generation, sasl] { openSocket(generation, sasl); });
}

void RemoteSession::submit(const Request& request) {
    post([this, request] {
        ++m_submitted;
        if (request.watch) m_watchRequests.insert(m_submitted);
        m_socket->submit(request);
    });
}

void RemoteSession::closeAndDelete() {
    thread()->setObjectName(ClosingThreadName);
    thread()->setParent(qApp);
    qRemovePostRoutine(waitForClosingSessions);
    qAddPostRoutine(waitForClosingSessions);

    post([this] {
        // Do not reconnect just to close the session. Reconnecting would also send the pending writes, which the user
        // has abandoned.
        if (!m_socket->isConnected()) return thread()->quit();

        closeSession();
        connect(m_socket, &net::ClientSocket::inputProcessed, this, [this] {
            if (!m_socket->isConnected()) thread()->quit();
        });
        QTimer::singleShot(ShutdownTimeoutMs, this, [this] { thread()->quit(); });
    });
}

void RemoteSession::closeSession() {
    m_socket->disconnect(this);
    m_socket->submit({Verb::Close});
}

/// Drops watch events in excess of the number of watches set, so that a server cannot flood the GUI thread.
Effects RemoteSession::sanitized(const Effects& effects) {
    Effects out;
    for (const Effect& effect : effects) {
        if (std::holds_alternative<WatchEvent>(effect)) {
            if (m_watches == 0) continue;
            --m_watches;
        }

        out.push_back(effect);
        if (auto* response = std::get_if<Response>(&out.back())) {
            m_watches += m_watchRequests.erase(response->requestNumber);
            sanitizeChildren(response->children);
        }
    }
    return out;
}

void RemoteSession::openSocket(int generation, const std::optional<SaslCredentials>& sasl) {
    if (m_socket) {
        closeSession();
        QTimer::singleShot(CloseTimeoutMs, m_socket, &QObject::deleteLater);
    }

    const auto addressOf = [this](NodeId server) {
        const ServerAddress& address = m_ensemble.servers[server.value - 1U];
        return net::ServerEndpoint{toQString(address.host), address.port};
    };
    m_socket = new net::ClientSocket(configFor(m_ensemble, sasl), addressOf, {}, this);
    m_socket->setTls(m_tls);
    m_submitted = 0;
    m_watchRequests.clear();

    connect(m_socket, &net::ClientSocket::inputProcessed, this, [this, generation](const Effects& effects) {
        const Client& machine = m_socket->stateMachine();
        const auto step = std::make_shared<StepResult>(
            StepResult{sanitized(effects), machine.session(), machine.isEstablished(), machine.refusal()});
        handoff::releaseFence();
        emit stepCompleted(generation, step);
    });
    connect(m_socket, &net::ClientSocket::connectionLost, this,
            [this, generation](NodeId server, QAbstractSocket::SocketError error, const QString& reason) {
                handoff::releaseFence();
                emit connectionLost(generation, server, error, reason);
            });

    m_socket->start();
}

}  // namespace qs::client

#include "moc_remote_session.cpp"
