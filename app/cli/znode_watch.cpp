#include "app/cli/znode_watch.h"

#include <QDateTime>
#include <QEventLoop>
#include <QJsonDocument>
#include <QJsonObject>

#include "app/cli/history_output.h"
#include "app/client/remote_client.h"
#include "app/common/net/client_socket.h"
#include "app/common/process/diagnostic.h"
#include "app/common/process/output_stream.h"
#include "app/common/process/quit_signals.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/io/standard_streams.h"
#include "engine/base/printable.h"

namespace qs::cli {

using namespace Qt::StringLiterals;

namespace {

/// The session timeout, and the time allowed for setting the first watch. Both match the other subcommands.
constexpr int WatchTimeoutMs = 10'000;
constexpr int WatchCloseTimeoutMs = 2000;
constexpr int PipeCheckIntervalMs = 200;

QString changeKeyword(tree::WatchEventType type) {
    using enum tree::WatchEventType;
    switch (type) {
        case NodeCreated:
            return u"created"_s;
        case NodeDeleted:
            return u"deleted"_s;
        case NodeDataChanged:
            return u"changed"_s;
        case NodeChildrenChanged:
            return u"children"_s;
    }
    return u"unknown"_s;
}

QString watchTimeText() {
    return QDateTime::currentDateTime().toString(u"yyyy-MM-dd HH:mm:ss.zzz"_s);
}

QByteArray changeLine(const client::WatchEvent& event, bool asJson) {
    if (!asJson) {
        const QString path = toQString(toPrintable(event.path));
        return u"%1  %2  %3"_s.arg(watchTimeText(), changeKeyword(event.type).leftJustified(8), path).toUtf8();
    }

    const QJsonObject json{{u"time"_s, isoTime(QDateTime::currentDateTime())},
                           {u"event"_s, changeKeyword(event.type)},
                           {u"path"_s, toQString(event.path)}};
    return printableJson(json);
}

client::ClientConfig watcherConfig(const client::ConnectString& ensemble) {
    client::ClientConfig out;
    for (std::size_t i = 1; i <= ensemble.servers.size(); ++i)
        out.servers.push_back(NodeId{static_cast<std::uint8_t>(i)});
    out.chroot = ensemble.chroot;
    out.timeoutMs = WatchTimeoutMs;
    return out;
}

/// Uses the socket on the calling thread instead of a RemoteClient. A slow reader of the output then slows down the
/// socket, and the events do not pile up in memory.
class ZnodeWatcher {
public:
    ZnodeWatcher(const client::ConnectString& ensemble, const ZnodeOptions& options)
        : m_options(options),
          m_watch(std::get<WatchZnode>(options.action)),
          m_socket(watcherConfig(ensemble), [&ensemble](NodeId server) {
              const client::ServerAddress& address = ensemble.servers[server.value - 1U];
              return net::ServerEndpoint{toQString(address.host), address.port};
          }) {}

    int run(const std::vector<std::string>& credentials) {
        const process::QuitSignals quitSignals;
        QObject::connect(&quitSignals, &process::QuitSignals::quitRequested, &m_loop, [this] { finish(0); });
        QObject::connect(&m_socket, &net::ClientSocket::inputProcessed, &m_loop,
                         [this](const client::Effects& effects) { onEffects(effects); });
        QTimer::singleShot(WatchTimeoutMs, &m_loop, [this] {
            if (m_state == State::Starting) fail(u"no server is reachable, or the ensemble has no quorum"_s);
        });

        // A quiet znode may never cause the write that would reveal a closed pipe.
        QTimer pipeCheck;
        pipeCheck.callOnTimeout([this] {
            if (io::isOutputClosed()) finish(0);
        });
        pipeCheck.start(PipeCheckIntervalMs);

        m_socket.start();
        for (const std::string& each : credentials)
            submit({.verb = client::Verb::Auth, .data = each});
        const int exitCode = m_loop.exec();

        if (m_socket.stateMachine().isEstablished()) {
            submit({.verb = client::Verb::Close});
            m_socket.waitForClose(QDeadlineTimer(WatchCloseTimeoutMs));
        }
        return exitCode;
    }

private:
    enum class State { Starting, Watching, Interrupted, Finished };

    void submit(const client::Request& request) {
        ++m_requestCount;
        if (request.verb == client::Verb::AddWatch) m_watchRequest = m_requestCount;
        m_socket.submit(request);
    }

    void onEffects(const client::Effects& effects) {
        for (const client::Effect& effect : effects)
            if (m_state != State::Finished) onEffect(effect);
        if (m_state == State::Finished) return;

        if (m_socket.stateMachine().refusal() != tree::ErrorCode::Ok)
            return fail(u"the ensemble has refused the session; only the window supports SASL"_s);
        if (m_state != State::Watching || m_socket.stateMachine().isEstablished()) return;

        m_state = State::Interrupted;
        report(u"the connection was lost; changes are missed until the watch is restored"_s);
    }

    void onEffect(const client::Effect& effect) {
        if (std::holds_alternative<client::SessionEstablished>(effect)) {
            // A resumed session restores its watch by itself, but only a response shows that the watch is in place.
            QMetaObject::invokeMethod(
                &m_loop, [this] { addWatch(); }, Qt::QueuedConnection);
        } else if (std::holds_alternative<client::SessionExpired>(effect)) {
            report(u"the session has expired; opening a new one"_s);
        } else if (const auto* response = std::get_if<client::Response>(&effect)) {
            onResponse(*response);
        } else if (const auto* event = std::get_if<client::WatchEvent>(&effect)) {
            print(*event);
        }
    }

    void addWatch() {
        submit(
            {.verb = client::Verb::AddWatch, .path = m_options.path.toStdString(), .recursive = m_watch.isRecursive});
    }

    void onResponse(const client::Response& response) {
        // The next session or connection repeats the request.
        if (response.connectionLoss || response.error == tree::ErrorCode::SessionExpired) return;
        if (response.error == tree::ErrorCode::Unimplemented)
            return fail(u"the server does not support persistent watches, which require ZooKeeper 3.6"_s);
        if (response.error != tree::ErrorCode::Ok) return fail(client::failureReason(response));
        if (response.requestNumber != m_watchRequest) return;

        if (m_state == State::Starting) report(u"watching "_s + m_options.path);
        if (m_state == State::Interrupted) report(u"the watch is restored; changes may have been missed"_s);
        m_state = State::Watching;
    }

    void print(const client::WatchEvent& event) {
        process::OutputStream& output = process::standardOutput();
        output.writeLine(changeLine(event, m_options.printsJson));

        const bool isLast = ++m_changeCount == m_watch.maxChanges;
        if (isLast || output.error() != 0) finish(0);
    }

    static void report(const QString& text) { process::printDiagnostic(watchTimeText() + u"  "_s + text); }

    void fail(const QString& reason) {
        finish(process::failWith((m_options.path + u": "_s + reason).toStdString(), process::ExitRefused));
    }

    void finish(int exitCode) {
        if (std::exchange(m_state, State::Finished) != State::Finished) m_loop.exit(exitCode);
    }

    const ZnodeOptions& m_options;
    const WatchZnode& m_watch;
    net::ClientSocket m_socket;
    QEventLoop m_loop;
    State m_state = State::Starting;
    std::uint64_t m_requestCount = 0;
    std::uint64_t m_watchRequest = 0;  ///< The number of the latest request that sets the watch.
    qint64 m_changeCount = 0;
};

}  // namespace

int watchZnode(const client::ConnectString& ensemble, const ZnodeOptions& options,
               const std::vector<std::string>& credentials) {
    return ZnodeWatcher(ensemble, options).run(credentials);
}

}  // namespace qs::cli
