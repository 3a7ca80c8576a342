#include "app/backend/daemon/daemon_backend.h"

#include <signal.h>

#include <QCoreApplication>
#include <QFile>
#include <QFileInfo>
#include <QProcess>
#include <algorithm>
#include <iterator>
#include <utility>

#include "app/backend/daemon/daemon_socket.h"
#include "app/backend/local/own_lines.h"
#include "app/common/save_file.h"
#include "engine/base/io/trusted_path.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int AgainMs = 16;
constexpr qint64 MaxAttempts = 20'000 / AgainMs;  ///< most connection attempts while a new keeper starts
/// Most connection attempts after the new keeper has ended. It ends if another keeper runs the ensemble, and that one
/// may still accept.
constexpr qint64 TriesAfterAll = 4'000 / AgainMs;
constexpr int SilentMs = 2'000;  ///< silence of the keeper after which the log mentions it
constexpr qint64 MaxDaemonLogBytes = qint64{1} << 20;
constexpr int ServersEndMs = 5'000;  ///< time for all servers to shut down by themselves
constexpr qint64 ReadAtOnce = qint64{1} << 20;
constexpr qint64 ReadBufferBytes = 4 * ReadAtOnce;
constexpr std::size_t RecordsAtOnce = 4096;

/// The command line of the keeper.
QStringList argumentsFor(const LocalEnsembleOptions& options) {
    QStringList out{u"--headless"_s, u"--detach"_s, u"--backend"_s, u"local"_s};
    const auto* own = std::get_if<OwnServers>(&options.servers);
    if (!own) return out << u"--configs"_s << folderOf(options);
    out << u"--data-dir"_s << own->folder << u"--replicas"_s << QString::number(own->voters) << u"--observers"_s
        << QString::number(own->observers) << u"--client-port"_s << QString::number(own->clientPort) << u"--listen"_s
        << options.listen.toString();
    // The lines can contain secrets, so they are passed in the environment. The empty --set keeps the daemon from
    // reusing the lines that are stored in the directory.
    return out << u"--set"_s << QString();
}

}  // namespace

DaemonBackend::DaemonBackend(const LocalEnsembleOptions& options) : m_options(options), m_suite(settingOf(options)) {}

DaemonBackend::~DaemonBackend() {
    if (m_socket) m_socket->disconnect(this);
}

QString DaemonBackend::daemonLogPath() const {
    return folderOf(m_options) + u"/manager.log"_s;
}

void DaemonBackend::start() {
    m_socket = std::make_unique<QLocalSocket>();
    m_socket->setReadBufferSize(ReadBufferBytes);
    m_again = std::make_unique<QTimer>();
    m_again->setSingleShot(true);
    connect(m_socket.get(), &QLocalSocket::connected, this, &DaemonBackend::onConnected);
    connect(m_socket.get(), &QLocalSocket::readyRead, this, &DaemonBackend::read);
    connect(m_socket.get(), &QLocalSocket::disconnected, this, &DaemonBackend::onDisconnected);
    connect(m_socket.get(), &QLocalSocket::errorOccurred, this, [this] {
        if (m_stage == Stage::Searching) onRefused();
    });
    connect(m_again.get(), &QTimer::timeout, this, [this] { isConnected() ? read() : connectOnce(); });
    if (daemonSocketPath(folderOf(m_options)).isEmpty()) return giveUp(qs::makeText<Phrase::DaemonHasNoDirectory>());
    connectOnce();
}

void DaemonBackend::connectOnce() {
    const QString found = findDaemonSocket(folderOf(m_options));
    m_socket->connectToServer(found.isEmpty() ? daemonSocketPath(folderOf(m_options)) : found);
}

void DaemonBackend::onConnected() {
    if (m_stage != Stage::Searching) return;
    m_stage = Stage::Connected;
    QTimer::singleShot(SilentMs, m_socket.get(), [this] {
        if (m_stage == Stage::Connected) emit logged(qs::makeText<Phrase::DaemonUnresponsive>());
    });
}

void DaemonBackend::launchDaemon() {
    const auto* own = std::get_if<OwnServers>(&m_options.servers);
    const QString folder = folderOf(m_options);
    std::optional<Error> unsafe = own ? ServerFiles::claimFolder(folder) : io::checkTrustedPath(nativePath(folder));
    if (!unsafe) unsafe = io::checkOwnedTree(nativePath(daemonLogPath()));
    if (unsafe) return giveUp(unsafe->message());
    QProcess daemon;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QString::fromLatin1(ConfigLinesVariable), own ? own->ownLines : QString());
    daemon.setProcessEnvironment(environment);
    daemon.setProgram(QCoreApplication::applicationFilePath());
    daemon.setArguments(argumentsFor(m_options));
    daemon.setStandardInputFile(QProcess::nullDevice());
    daemon.setStandardOutputFile(QProcess::nullDevice());
    if (QFileInfo(daemonLogPath()).size() > MaxDaemonLogBytes) QFile::remove(daemonLogPath());
    m_logBegin = QFileInfo(daemonLogPath()).size();
    daemon.setStandardErrorFile(daemonLogPath(), QIODevice::Append);
    if (!daemon.startDetached(&m_daemonPid)) giveUp(daemon.errorString().toStdString());
}

/// Starts a keeper if this object has started none. Then tries again to connect, or gives up.
void DaemonBackend::onRefused() {
    if (m_stage == Stage::Ended) return;
    m_stage = Stage::Searching;
    if (m_daemonPid == 0) launchDaemon();
    const bool gone = m_daemonPid != 0 && ::kill(static_cast<pid_t>(m_daemonPid), 0) != 0;
    if (gone) ++m_triesAfterAll;
    if (m_stage == Stage::Ended) return;  // the keeper could not be started
    if (++m_tries < MaxAttempts && m_triesAfterAll < TriesAfterAll) return m_again->start(AgainMs);
    QFile log(daemonLogPath());
    const bool read = log.open(QIODevice::ReadOnly) && log.seek(m_logBegin);
    const QStringList lines = read ? QString::fromUtf8(log.readAll()).trimmed().split(u'\n') : QStringList();
    const QString prefix = u"quorumscope: "_s;
    const QString last = lines.isEmpty() ? QString() : lines.last();
    giveUp(last.startsWith(prefix) ? Text(last.mid(prefix.size()).toStdString())
                                   : qs::makeText<Phrase::DaemonUnreachable>());
}

void DaemonBackend::onDisconnected() {
    if (m_stage == Stage::Connected) return onRefused();  // the keeper was about to end when it accepted
    const bool wanted = m_stage == Stage::Ending;
    while (readOnce()) {
    }
    giveUp(wanted ? qs::makeText<Phrase::ClusterStopped>() : qs::makeText<Phrase::DaemonExited>());
}

void DaemonBackend::giveUp(const Text& why) {
    if (m_stage == Stage::Ended) return;
    sendUpTrace();
    m_stage = Stage::Ended;
    m_again->stop();
    failPendingRequests();
    emit endpointsChanged({});
    emit failed(why);
}

void DaemonBackend::completeNextRequest(bool ok, const Text& text) {
    const QString command = m_pending.isEmpty() ? QString() : m_pending.dequeue().shown;
    if (command.isEmpty()) {
        emit statusReported(QString::fromStdString(text.english));
    } else {
        emit commandFinished(command, ok, text);
    }
}

void DaemonBackend::failPendingRequests() {
    while (!m_pending.isEmpty())
        completeNextRequest(false, qs::makeText<Phrase::EnsembleNotRunning>());
}

void DaemonBackend::stop() {
    if (m_stage == Stage::Ending) m_socket->waitForDisconnected(ServersEndMs);
    m_stage = Stage::Ended;
    m_again.reset();
    failPendingRequests();
    if (!m_socket) return;
    m_socket->disconnect(this);
    m_socket->flush();
    m_socket.reset();
}

void DaemonBackend::end() {
    if (!isConnected()) return;
    m_stage = Stage::Ending;
    m_socket->write(daemon_protocol::encode(daemon_protocol::End{}));
}

/// The keeper needs the password of a command; the answer, which every log shows, has its hash.
void DaemonBackend::execute(const command::Command& command, trace::CommandSource) {
    sendRequest(
        {QString::fromStdString(command::format(command)), QString::fromStdString(command::formatRedacted(command))});
}

void DaemonBackend::reportStatus() {
    sendRequest({});
}

/// Sends the question, or leaves it in m_pending until a keeper has said Hello: one that is about to end accepts a
/// connection, too, and would lose it.
void DaemonBackend::sendRequest(const PendingRequest& request) {
    m_pending.enqueue(request);
    if (m_stage == Stage::Ended) return failPendingRequests();
    if (m_stage == Stage::Greeted || m_stage == Stage::Ending)
        m_socket->write(daemon_protocol::encode(daemon_protocol::Request{request.command}));
}

void DaemonBackend::read() {
    while (m_socket && m_stage != Stage::Ended) {
        if (consumerBehind()) return m_again->start(AgainMs);
        if (!readOnce()) return;
    }
}

/// Handles one message, or reads more bytes. False: nothing can be read at present, and the trace read so far has been
/// sent up.
bool DaemonBackend::readOnce() {
    if (m_stage == Stage::Ended) return false;
    auto message = m_said.next();
    if (!message) return giveUp(message.error().message()), false;
    if (*message) return take(**message);
    const QByteArray bytes = m_socket->isOpen() ? m_socket->read(ReadAtOnce) : QByteArray();
    if (bytes.isEmpty()) return sendUpTrace(), false;
    m_said.feed(bytes);
    return true;
}

/// Handles one message. False: nothing may be read after it.
bool DaemonBackend::take(const daemon_protocol::Message& message) {
    return std::visit(
        overload{
            [this](const daemon_protocol::Hello& m) {
                if (m.version != daemon_protocol::Version) {
                    giveUp(qs::makeText<Phrase::DaemonVersionMismatch>());
                    return false;
                }
                if (m_stage == Stage::Connected) {
                    m_stage = Stage::Greeted;
                    for (const PendingRequest& each : std::as_const(m_pending))
                        m_socket->write(daemon_protocol::encode(daemon_protocol::Request{each.command}));
                }
                emit speedChanged(1.0, {});
                return true;
            },
            [this](const daemon_protocol::Trace& m) { return takeTrace(m); },
            [this](const daemon_protocol::Response& m) { return completeNextRequest(m.ok, m.text), true; },
            [this](const daemon_protocol::Endpoints& m) { return emit endpointsChanged(m.endpoints), true; },
            [this](const daemon_protocol::Leader& m) { return emit leaderChanged(m.leader), true; },
            [this](const daemon_protocol::Rate& m) { return emit rateMeasured(m.records, 1.0), true; },
            [this](const daemon_protocol::Usage& m) { return emit usageMeasured(m.usage), true; },
            [this](const daemon_protocol::Line& m) { return emit logged(m.text), true; },
            [this](const daemon_protocol::Unseen& m) { return emit logged(m.why), true; },
            [this](const daemon_protocol::Over& m) { return giveUp(m.why), false; },
            [this](const auto&) { return giveUp(qs::makeText<Phrase::DaemonProtocolError>()), false; },
        },
        message);
}

bool DaemonBackend::takeTrace(const daemon_protocol::Trace& message) {
    m_pieces.assign(message.sections.constData(), static_cast<std::size_t>(message.sections.size()));
    if (!m_reader) {
        auto reader = trace::StreamReader::open(m_pieces);
        if (!reader) return giveUp(reader.error().message()), false;
        m_reader = std::move(reader).value();
        if (m_reader->settings().membership != settingOf(m_options).membership)
            return giveUp(qs::makeText<Phrase::ClusterMembershipDiffers>(folderOf(m_options).toStdString())), false;
    } else {
        m_reader->continueWith(m_pieces);
    }
    m_read.endTime = message.upTo;
    for (;;) {
        auto batch = m_reader->next(RecordsAtOnce);
        if (!batch) return giveUp(batch.error().message()), false;
        const bool last = batch->records.empty();
        std::ranges::move(batch->records, std::back_inserter(m_read.records));
        std::ranges::move(batch->texts, std::back_inserter(m_read.texts));
        std::ranges::move(batch->txns, std::back_inserter(m_read.txns));
        if (last) break;
    }
    if (m_read.records.size() >= RecordsAtOnce) sendUpTrace();
    return true;
}

void DaemonBackend::sendUpTrace() {
    const bool isNews = !m_read.records.empty() || !m_read.texts.empty() || !m_read.txns.empty();
    if (!isNews && m_read.endTime <= m_sentUpTo) return;
    m_sentUpTo = m_read.endTime;
    m_tables.append(m_read.texts, m_read.txns);
    m_suite.observe(m_read, m_tables);
    sendUp(std::make_shared<const trace::Batch>(std::exchange(m_read, {})));
}

}  // namespace qs::app

#include "moc_daemon_backend.cpp"
