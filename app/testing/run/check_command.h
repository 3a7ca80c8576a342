// The shell command of --ready or --check, which says whether the program under test is working.
#pragma once

#include <QDeadlineTimer>

#include "app/process/program_process.h"

namespace qs::testing {

class CheckCommand {
public:
    CheckCommand(const char* option, QString command) : m_option(option), m_command(std::move(command)) {}

    /// Call this repeatedly. It runs the command until that succeeds, and then returns true once. If `isFinal` is set,
    /// the program has exited, so the first failure is an error.
    Result<bool> poll(const QString& hosts, bool isFinal);

private:
    const std::string m_option;
    const QString m_command;
    std::optional<process::ProgramProcess> m_attempt;
    bool m_isFinalAttempt = false;
    QDeadlineTimer m_nextAttempt{0};
};

}  // namespace qs::testing
