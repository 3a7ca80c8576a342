#include "app/cli/headless_run.h"

#include <poll.h>
#include <unistd.h>

#include <QCoreApplication>
#include <QTimer>
#include <cerrno>
#include <cstring>
#include <utility>

#include "app/backend/net/listen_address.h"
#include "app/cli/diagnostic.h"
#include "engine/base/printable.h"

namespace qs::app {

namespace {

constexpr const char* Help =
    "kill NODES, restart NODES, freeze NODES, thaw NODES, poweroff NODES, slow NODES TIME|ok, skew NODES TIME, drift "
    "NODES N, cut LINK, heal LINK, heal all, hold [KIND] LINK, release [KIND] LINK, release all, deliver [KIND] LINK, "
    "drop [KIND] LINK, duplicate [KIND] LINK, hold timers NODES, release timers NODES, delay LINK TIME|ok, clog LINK "
    "TIME, reset LINK, drop client NAME, cut client NAME [at NODES], heal client NAME, delay client NAME TIME|ok, "
    "expire client NAME, disk NODES full|failing|slow N|hold|sync|crash N|poweroff N|lying|wipe|rot|ok, fire TIMER "
    "NODES, client NAME at NODES, client NAME: REQUEST, status, help, quit, end (also stops a reattached cluster). "
    "NODES is [any] SET [not SET]. SET is a node ID, leader, follower, followers, observers, minority, majority, all, "
    "or a comma-separated list of these. LINK is SET->SET or SET<->SET";

// How long to wait for a leader before executing commands without one.
constexpr int StartTimeoutMs = 30'000;
constexpr int ReattachTimeoutMs = 5'000;  ///< how long to wait for a leader in a cluster that was already running

/// Writes to standard output. Returns 0 on success, or the errno value. EINTR means that SIGINT or SIGTERM arrived
/// while standard output was full.
int writeAll(const QByteArray& bytes) {
    qsizetype done = 0;
    while (done < bytes.size()) {
        const ssize_t count =
            ::write(STDOUT_FILENO, bytes.constData() + done, static_cast<size_t>(bytes.size() - done));
        if (count > 0) done += count;
        if (count < 0 && errno != EINTR && errno != EAGAIN) return errno;
        if (done == bytes.size()) break;
        if (QuitSignals::lastSignalNumber() != 0) return EINTR;
        pollfd output{STDOUT_FILENO, POLLOUT, 0};  // The parent process may have made the descriptor non-blocking.
        ::poll(&output, 1, -1);
    }
    return 0;
}

}  // namespace

HeadlessRun::HeadlessRun(const AnyBackendOptions& kind, std::unique_ptr<TraceFile> trace, bool asDaemon,
                         const std::optional<scenario::Scenario>& play)
    : m_trace(std::move(trace)),
      m_backend(makeBackend(kind)),
      m_dispatcher(m_backend),
      m_scenario(play),
      m_input(STDIN_FILENO),
      m_host(advertisedHost(listenAddressOf(kind))),
      m_warning(exposureWarning(listenAddressOf(kind))),
      m_attached(capabilitiesOf(kind).runsInBackground),
      m_isLeaderless(settingsOf(kind).protocol == Protocol::Eventual) {
    connectEnsemble();
    if (asDaemon) {
        const QString directory = directoryOf(std::get<LocalBackendOptions>(kind));
        m_daemonServer = std::make_unique<DaemonServer>(directory, settingsOf(kind), m_backend, m_dispatcher);
        connect(m_daemonServer.get(), &DaemonServer::shutdownRequested, this, [this] { finish(0); });
    }
    if (m_scenario) {
        playWith(kind);
    } else {
        connectInput();
    }
    connect(&m_quit, &QuitSignals::quitRequested, this, [this] { finish(m_scenario ? 1 : 0); });
}

void HeadlessRun::connectInput() {
    connect(&m_input, &AsyncLineReader::lineRead, this, &HeadlessRun::enqueueLine);
    connect(&m_input, &AsyncLineReader::lineTooLong, this, [this] {
        m_lines.enqueue(QByteArray(AsyncLineReader::MaxLineBytes + 1, ' '));
        proceed();
    });
    connect(&m_input, &AsyncLineReader::readFailed, this, [this](int error) {
        if (!m_daemonServer) failStream("read standard input", error);
    });
    connect(&m_input, &AsyncLineReader::inputEnded, this, [this] {
        if (m_daemonServer) return;
        m_lines.enqueue(QByteArray());
        proceed();
    });
}

// --- Scenarios

void HeadlessRun::playWith(const AnyBackendOptions& kind) {
    m_input.setEnabled(false);
    const auto end = [this](const scenario::ScenarioReport& report) { endPlay(report); };
    connect(&m_backend.backend(), &Backend::scenarioEnded, this, end);
    if (capabilitiesOf(kind).canPlayScenarios) return;
    m_localRunner = std::make_unique<LocalScenarioRunner>(*m_scenario, settingsOf(kind), m_dispatcher, end);
    connect(&m_backend.backend(), &Backend::clientResponseReceived, this,
            [this](const client::ResponseWithClientName& response) { m_localRunner->observe(response); });
}

void HeadlessRun::endPlay(const scenario::ScenarioReport& report) {
    if (m_finished) return;
    print(QString::fromStdString(scenario::toText(*m_scenario, report)).trimmed());
    m_report = report;
    finish(report.exitCode());
}

HeadlessRun::~HeadlessRun() = default;

void HeadlessRun::connectEnsemble() {
    Backend* backend = &m_backend.backend();
    connect(backend, &Backend::endpointsChanged, this, &HeadlessRun::onEndpoints);
    connect(backend, &Backend::leaderChanged, this, [this](NodeId leader) {
        if (leader) serve();
    });
    connect(backend, &Backend::batchReady, this, &HeadlessRun::onBatch);
    connect(backend, &Backend::messageLogged, this,
            [](const Text& line) { printDiagnostic(QString::fromStdString(line.english)); });
    connect(backend, &Backend::startFailed, this, [this](const Text& text) { finish(failWith(text.english)); });
    connect(backend, &Backend::failed, this, [this](const Text& text) {
        if (m_finished) return;
        printDiagnostic(QStringLiteral("quorumscope: the ensemble stopped: ") + QString::fromStdString(text.english));
        // Finish from the event loop, so that the response to the command that caused the failure is printed first.
        QTimer::singleShot(0, this, [this] { finish(1); });
    });
}

void HeadlessRun::start() {
    if (!m_warning.isEmpty()) printDiagnostic(m_warning);
    m_backend.start();
    const int timeoutMs = m_attached ? ReattachTimeoutMs : StartTimeoutMs;
    QTimer::singleShot(timeoutMs, this, [this, timeoutMs] {
        if (m_serving || m_finished) return;
        printDiagnostic(QStringLiteral("no leader elected within %1 s; running commands anyway").arg(timeoutMs / 1000));
        m_startTimedOut = true;
        if (m_localRunner) m_localRunner->startSteps();
        proceed();
    });
}

void HeadlessRun::stop() {
    m_backend.stop();
    QCoreApplication::sendPostedEvents(this, QEvent::MetaCall);
}

void HeadlessRun::enqueueLine(const QByteArray& text) {
    const QByteArray trimmed = text.trimmed();
    if (trimmed.isEmpty() || trimmed.startsWith('#')) return;
    m_lines.enqueue(trimmed);
    proceed();
}

void HeadlessRun::proceed() {
    while ((m_serving || m_startTimedOut) && !m_busy && !m_finished && !m_lines.isEmpty())
        handle(m_lines.dequeue());
    m_input.setEnabled(!m_scenario && !m_finished && m_lines.size() < MaxWaitingLines);
}

void HeadlessRun::handle(const QByteArray& text) {
    if (text.isNull()) {
        finish(0);
    } else if (text == "quit") {
        respond(true, QStringLiteral("quit"));
        finish(0);
    } else if (text == "end") {
        respond(true, QStringLiteral("end"));
        m_backend.call(&DaemonControl::stopCluster);
        finish(0);
    } else if (text == "help") {
        respond(true, QString::fromUtf8(Help));
    } else if (text == "status") {
        m_busy = true;
        m_dispatcher.reportStatus(makeResponseCallback());
    } else if (text.size() > AsyncLineReader::MaxLineBytes) {
        respond(false, QStringLiteral("command too long (limit: %1 bytes)").arg(AsyncLineReader::MaxLineBytes));
    } else if (const auto command = command::parse(text.toStdString()); command.ok()) {
        m_busy = true;
        m_dispatcher.execute(command.value(), trace::CommandSource::User, makeResponseCallback());
    } else {
        respond(false, QString::fromStdString(command.error().message()));
    }
}

CommandDispatcher::ResponseCallback HeadlessRun::makeResponseCallback() {
    return [this](bool ok, const Text& text) {
        m_busy = false;
        respond(ok, QString::fromStdString(text.english));
        proceed();
    };
}

void HeadlessRun::onEndpoints(const QList<ReplicaEndpoint>& endpoints) {
    m_addresses.clear();
    for (const ReplicaEndpoint& each : endpoints)
        if (each.port != 0) m_addresses.append(QStringLiteral("%1:%2").arg(m_host, QString::number(each.port)));
    if (m_isLeaderless && !m_addresses.isEmpty()) serve();
    if (!m_daemonServer || m_finished) return;
    if (const Text error = m_daemonServer->listen(); !error.empty()) finish(failWith(error.english));
}

void HeadlessRun::serve() {
    if (m_serving) return;
    m_serving = true;
    print(QStringLiteral("serving ") + m_addresses.join(QLatin1Char(',')));
    if (!m_startTimedOut && m_localRunner) m_localRunner->startSteps();
    proceed();
}

void HeadlessRun::onBatch(const trace::BatchPtr& batch) {
    m_backend.backend().acknowledge();
    for (const trace::Violation& violation : batch->violations) {
        printDiagnostic(QStringLiteral("invariant %1 violated at record %2: %3")
                            .arg(QString::fromStdString(violation.checkerId))
                            .arg(violation.recordSeq)
                            .arg(QString::fromStdString(violation.text.english)));
    }
    if (m_localRunner) m_localRunner->observe(*batch);
    if (m_daemonServer) m_daemonServer->feed(*batch);
    if (m_trace && !m_trace->write(*batch)) {
        printDiagnostic(QStringLiteral("quorumscope: ") + m_trace->errorString());
        m_trace.reset();
        m_traceFailed = true;
        finish(2);
    }
}

void HeadlessRun::respond(bool ok, const QString& text) {
    m_hadError = m_hadError || !ok;
    QString line = (ok ? QStringLiteral("ok ") : QStringLiteral("error ")) + text;
    line.replace(QLatin1Char('\n'), QLatin1Char(' '));
    print(line.trimmed());
}

/// Prints a line to standard output. A write error ends an interactive run. A scenario continues after a write error,
/// because its exit code still reports the result.
void HeadlessRun::print(const QString& line) {
    const int error = writeAll(QByteArray::fromStdString(toPrintableLines(line.toStdString()) + '\n'));
    if (error == 0) return;
    failStream("write to standard output", error);
    if (!m_scenario) finish(0);
}

void HeadlessRun::failStream(const char* what, int error) {
    if (std::exchange(m_streamFailed, true)) return;
    printDiagnostic(QString::asprintf("quorumscope: cannot %s: %s", what, std::strerror(error)));
}

void HeadlessRun::finish(int status) {
    if (m_finished) return;
    m_finished = true;
    if (m_daemonServer) m_daemonServer->close();
    QCoreApplication::exit(status == 0 && m_attached && m_hadError ? 1 : status);
}

}  // namespace qs::app

#include "moc_headless_run.cpp"
