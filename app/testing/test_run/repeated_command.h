// A shell command that runs again and again. It starts several times per second in each of many parallel runs, so it
// does without the reaper of a ProgramProcess, which costs ten times as much as a shell.
#pragma once

#include <QProcess>
#include <map>
#include <memory>
#include <optional>

#include "app/testing/test_run/instance_tracker.h"

namespace qs::testing {

class RepeatedCommand {
public:
    static constexpr VirtualTime Timeout = VirtualTime::ofMs(10'000);
    struct Attempt {
        std::optional<int> exitCode;  ///< As a shell reports it. Unset if the command was killed after the Timeout.
        Period period;
    };

    /// See process::environmentWith() for `variables`.
    RepeatedCommand(QString command, const std::map<std::string, QString>& variables);
    /// Kills the command's process group.
    ~RepeatedCommand();

    /// Call this regularly. It starts the command when that is due, and returns each attempt once, after its end. The
    /// pause between attempts grows with their duration, so that a slow command does not starve the program.
    std::optional<Attempt> poll(VirtualTime now);
    /// Makes the next attempt start without a pause.
    void hurry() { m_nextStart = {}; }
    /// Abandons the current attempt.
    void cancel();
    /// Returns the end of what the latest attempt has printed.
    QString output() const { return QString::fromUtf8(m_output).trimmed(); }

private:
    void start(VirtualTime now);

    const QString m_command;
    const QProcessEnvironment m_environment;
    std::unique_ptr<QProcess> m_process;  ///< Null between attempts.
    qint64 m_group = 0;
    VirtualTime m_startTime;
    VirtualTime m_nextStart;
    QByteArray m_newOutput;  ///< Of the current attempt.
    QByteArray m_output;
};

}  // namespace qs::testing
