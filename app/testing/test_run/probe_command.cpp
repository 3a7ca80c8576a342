#include "app/testing/test_run/probe_command.h"

#include <QCoreApplication>
#include <QThread>

#include "app/common/process/quit_signals.h"
#include "app/common/strings/to_qstring.h"
#include "engine/base/enum_names.h"
#include "engine/base/format.h"

namespace qs::testing {

using namespace Qt::StringLiterals;

namespace {

QString endOfOutput(const process::ProgramProcess& process) {
    constexpr qsizetype MaxBytesPerChannel = 2000;
    QStringList parts;
    for (const auto channel : {QProcess::StandardOutput, QProcess::StandardError})
        parts << QString::fromUtf8(process.captured(channel).right(MaxBytesPerChannel)).trimmed();
    return parts.join(u'\n').trimmed();
}

}  // namespace

std::string_view toString(Probe probe) {
    return enumName(probe, {"ready", "workload", "check", "is-leader", "invariant"});
}

QString optionOf(Probe probe) {
    return u"--"_s + toQString(probe);
}

QString probeOutputFile(const QString& recording, Probe probe) {
    return u"%1.%2.log"_s.arg(recording, toQString(probe));
}

std::optional<Probe> probeOf(const scenario::StepAction& step) {
    using Condition = scenario::ExpectProgram::Condition;
    const auto* expected = std::get_if<scenario::ExpectProgram>(&step);
    if (!expected) return std::nullopt;

    if (expected->condition == Condition::Ready) return Probe::Ready;
    if (expected->condition == Condition::Workload) return Probe::Workload;
    if (expected->condition == Condition::Check) return Probe::Check;
    if (expected->condition == Condition::Leadership || expected->condition == Condition::Takeover)
        return Probe::IsLeader;
    return std::nullopt;
}

ProbeCommand::ProbeCommand(Probe probe, QString command, std::map<std::string, QString> variables)
    : m_probe(probe), m_command(std::move(command)), m_variables(std::move(variables)) {}

Result<bool> ProbeCommand::pollExit() {
    if (!m_attempt) {
        m_attempt.emplace();
        QS_TRY(m_attempt->start({.arguments = {u"/bin/sh"_s, u"-c"_s, m_command},
                                 .variables = m_variables,
                                 .output = process::ProgramProcess::Output::Captured}));
    }
    if (m_attempt->isRunning()) return false;

    m_attempt->kill();  // This also collects the rest of the output.
    m_failure.reset();
    if (m_attempt->failure()) m_failure = endOfOutput(*m_attempt);
    m_attempt.reset();
    return true;
}

Result<bool> ProbeCommand::pollSuccess(bool isFinal) {
    constexpr int RetryDelayMs = 250;
    if (!m_attempt) {
        if (!m_nextAttempt.hasExpired()) return false;
        m_isFinalAttempt = isFinal;
    }

    const Result<bool> hasExited = pollExit();
    QS_TRY(hasExited);
    if (!*hasExited) return false;

    m_nextAttempt.setRemainingTime(RetryDelayMs);
    if (m_failure && m_isFinalAttempt) return Error{{}, fmt::format("the --{} command failed", toString(m_probe))};
    return !m_failure;
}

void ProbeCommand::runToEnd() {
    constexpr int TimeoutMs = 60'000;
    constexpr int PollIntervalMs = 5;
    m_attempt.reset();
    m_failure = QString();  // A failure without output, which remains if the command cannot start or does not exit.

    for (const QDeadlineTimer deadline(TimeoutMs); !deadline.hasExpired(); QThread::msleep(PollIntervalMs)) {
        const Result<bool> hasExited = pollExit();
        const bool isRunning = hasExited.ok() && !*hasExited;
        const bool isInterrupted = process::QuitSignals::lastSignalNumber() != 0;
        if (!isRunning || isInterrupted) break;

        QCoreApplication::processEvents();
    }
    m_attempt.reset();
}

}  // namespace qs::testing
