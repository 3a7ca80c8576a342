#include "app/cli/run_output.h"

#include <poll.h>
#include <unistd.h>

#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <cerrno>
#include <cstring>

#include "app/cli/diagnostic.h"
#include "app/cli/quit_signals.h"
#include "app/common/plain_text.h"
#include "engine/base/format.h"
#include "engine/base/printable.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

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

void RunOutput::printServing(const QString& hosts) {
    if (m_options.printsJson) return print("serving", {{u"hosts"_s, hosts}});
    if (m_options.program.isEmpty() || m_options.readsStatements() || m_options.isVerbose)
        print("serving " + hosts.toStdString());
}

void RunOutput::printResponse(bool ok, const QString& text, QJsonObject details) {
    if (!m_options.printsJson)
        return print(QString((ok ? u"ok "_s : u"error "_s) + text).replace(u'\n', u' ').trimmed().toStdString());
    details.insert(u"ok", ok);
    details.insert(u"text", text);
    print("response", details);
}

void RunOutput::printFault(VirtualTime time, const std::string& command, bool precedesFirstRequest) {
    if (m_options.printsJson || m_options.readsStatements()) return;
    print(fmt::format("fault at {}: {}{}", time, command,
                      precedesFirstRequest ? " (before the program's first request)" : ""));
}

void RunOutput::printOutcome(const RunOutcome& outcome, const std::optional<scenario::ScenarioResult>& result) {
    const bool isKept = !outcome.recording.isEmpty();
    if (m_options.printsJson) {
        QJsonArray faults;
        for (const auto& each : outcome.verdict.faults)
            faults.append(QString::fromStdString(each.command));
        return print("verdict", {{u"exitCode"_s, outcome.exitCode},
                                 {u"message"_s, QString::fromStdString(outcome.verdict.message)},
                                 {u"faults"_s, faults},
                                 {u"programFailed"_s, outcome.hasProgramFailed},
                                 {u"failedStep"_s, QString::fromStdString(outcome.failedStep)},
                                 {u"recording"_s, isKept ? QJsonValue(QFileInfo(outcome.recording).absoluteFilePath())
                                                         : QJsonValue()}});
    }
    const QString hint = u"To see what happened, run: quorumscope "_s + shellCommand({outcome.recording});
    if (!result) {  // Standard output has exactly one line for each statement.
        if (!outcome.verdict.message.empty()) printError(outcome.verdict.message);
        if (isKept) printDiagnostic(hint);
        return;
    }
    scenario::ScenarioReport report = result->report;
    const auto holds = [](const trace::CheckerStatus& check) { return check.violationCount == 0; };
    for (const trace::CheckerStatus& check : report.checkerStatuses)
        if (m_options.isVerbose && holds(check)) print(scenario::formatCheckStatus(check));
    std::erase_if(report.checkerStatuses, holds);
    print(QString::fromStdString(scenario::toText(result->scenario, report)).trimmed().toStdString());
    if (isKept) print(hint.toStdString());
}

void RunOutput::print(const std::string& lines) {
    write(QByteArray::fromStdString(toPrintableLines(lines)));
}

void RunOutput::print(const char* type, QJsonObject object) {
    object.insert(u"type", QLatin1String(type));
    write(QJsonDocument(object).toJson(QJsonDocument::Compact));
}

void RunOutput::write(const QByteArray& bytes) {
    if (const int error = writeAll(bytes + '\n'))
        fail(fmt::format("cannot write to standard output: {}", std::strerror(error)));
}

void RunOutput::fail(const std::string& message) {
    if (!std::exchange(m_hasFailed, true)) printError(message);
}

}  // namespace qs::app
