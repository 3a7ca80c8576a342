#include "app/testing/test_run/repeated_command.h"

#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <utility>

#include "app/common/process/program_process.h"
#include "app/testing/test_run/report_output.h"

namespace qs::testing {

using namespace Qt::StringLiterals;

namespace {

constexpr VirtualTime MinPause = VirtualTime::ofMs(150);
constexpr VirtualTime MaxPause = VirtualTime::ofMs(600);
constexpr std::int64_t PausePerDuration = 4;
constexpr qsizetype MaxOutputBytes = 4000;

/// Follows the conventions of a shell for a command that cannot start or is killed.
int exitCodeOf(const QProcess& process) {
    constexpr int CannotExecute = 126;
    if (process.error() == QProcess::FailedToStart) return CannotExecute;
    if (process.exitStatus() == QProcess::CrashExit) return SignalExitBase + process.exitCode();
    return process.exitCode();
}

}  // namespace

RepeatedCommand::RepeatedCommand(QString command, const std::map<std::string, QString>& variables)
    : m_command(std::move(command)), m_environment(process::environmentWith(variables)) {}

RepeatedCommand::~RepeatedCommand() {
    cancel();
}

std::optional<RepeatedCommand::Attempt> RepeatedCommand::poll(VirtualTime now) {
    if (!m_process) {
        if (now >= m_nextStart) start(now);
        return std::nullopt;
    }

    const bool isRunning = m_process->state() != QProcess::NotRunning;
    if (isRunning && now < m_startTime + Timeout) return std::nullopt;

    Attempt out{.exitCode = {}, .period = {m_startTime, now}};
    if (!isRunning) out.exitCode = exitCodeOf(*m_process);
    cancel();
    m_output = m_newOutput;
    m_nextStart = now + std::clamp(VirtualTime{(now - m_startTime).us * PausePerDuration}, MinPause, MaxPause);
    return out;
}

void RepeatedCommand::start(VirtualTime now) {
    m_startTime = now;
    m_newOutput.clear();
    m_process = std::make_unique<QProcess>();
    m_process->setProcessEnvironment(m_environment);
    m_process->setProcessChannelMode(QProcess::MergedChannels);
    m_process->setStandardInputFile(QProcess::nullDevice());
    m_process->setChildProcessModifier([] { ::setsid(); });
    QObject::connect(m_process.get(), &QProcess::readyRead, [this, process = m_process.get()] {
        m_newOutput = (m_newOutput + process->readAll()).right(MaxOutputBytes);
    });

    m_process->start(u"/bin/sh"_s, {u"-c"_s, m_command});
    m_group = m_process->processId();
}

void RepeatedCommand::cancel() {
    if (!m_process) return;

    m_process->kill();
    if (m_group > 0) ::kill(static_cast<pid_t>(-m_group), SIGKILL);
    m_process->waitForFinished();
    m_process.reset();
}

}  // namespace qs::testing
