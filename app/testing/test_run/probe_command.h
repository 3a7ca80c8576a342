// A shell command that drives or examines the program under test. Its sessions get no faults.
#pragma once

#include <QDeadlineTimer>

#include "app/common/process/program_process.h"
#include "engine/simulation/scenario/scenario.h"

namespace qs::testing {

/// Steps run the first three probes. A SafetyMonitor runs the others all the time.
enum class Probe : std::uint8_t { Ready, Workload, Check, IsLeader, Invariant };
inline constexpr std::array AllProbes{Probe::Ready, Probe::Workload, Probe::Check, Probe::IsLeader, Probe::Invariant};
inline bool isMonitored(Probe probe) {
    return probe == Probe::IsLeader || probe == Probe::Invariant;
}
/// Returns the name of the option without its dashes, such as "ready".
std::string_view toString(Probe probe);
/// Returns the option, such as "--ready".
QString optionOf(Probe probe);
/// Returns the file beside a recording that has the output of a failed probe, if the report hides that output.
QString probeOutputFile(const QString& recording, Probe probe);
/// Returns the probe that the step waits for, or nullopt if there is none.
std::optional<Probe> probeOf(const scenario::StepAction& step);

/// The shell command of each probe that the user has given.
using ProbeCommands = std::map<Probe, QString>;

class ProbeCommand {
public:
    /// See process::environmentWith() for `variables`.
    ProbeCommand(Probe probe, QString command, std::map<std::string, QString> variables);

    /// Call this repeatedly. It runs the command, and returns true once that has exited. Returns an error if the
    /// command cannot start.
    Result<bool> pollExit();
    /// Call this repeatedly. It runs the command until that succeeds, and then returns true once. If `isFinal` is set,
    /// the program has exited, so the first failure is an error.
    Result<bool> pollSuccess(bool isFinal);
    /// Abandons the current attempt and runs the command again. Processes events until it has exited, or for a minute.
    void runToEnd();

    bool isRunning() const { return m_attempt.has_value(); }
    /// Returns true if an attempt has ended that began after the program's exit.
    bool hasFinalResult() const { return m_isFinalAttempt && !m_attempt; }
    /// Returns the end of the command's output if its last attempt has failed, or else nullopt.
    const std::optional<QString>& failure() const { return m_failure; }

private:
    const Probe m_probe;
    const QString m_command;
    const std::map<std::string, QString> m_variables;
    std::optional<process::ProgramProcess> m_attempt;
    bool m_isFinalAttempt = false;
    QDeadlineTimer m_nextAttempt{0};
    std::optional<QString> m_failure;
};

}  // namespace qs::testing
