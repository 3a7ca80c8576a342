// Makes the runs of one stage of a fault test, several at a time.
#pragma once

#include <functional>

#include <map>
#include "app/testing/fault_test/fault_trial.h"

namespace qs::testing {

class TrialPool {
    Q_DECLARE_TR_FUNCTIONS(TrialPool)
public:
    /// What --max-time may do to a task.
    enum class Need : std::uint8_t {
        Optional,    ///< The task is left out or killed.
        MustFinish,  ///< The task is left out, but never killed. Only its end tells a hang from a slow run.
        MustRun,
    };
    struct Task {
        std::string steps;
        VirtualTime limit;  ///< See FaultTrial::start().
        VirtualTime estimate = {};
        std::string kind = {};  ///< The estimates of tasks of one kind are probably wrong by the same factor.
        Need need = Need::Optional;
    };
    /// Receives the index of a task and its trial, which has ended.
    using Handler = std::function<Result<void>(std::size_t, const FaultTrial&)>;
    /// Receives the index of a task that has not started. Of the tasks with the lowest result, the first one is next.
    using Rank = std::function<int(std::size_t)>;

    /// `options` must outlive this object. The trials get their directories in `directory`.
    TrialPool(const FaultTestOptions& options, QString directory, std::function<bool()> isInterrupted);

    /// A trial that is older than this is probably waiting, and leaves its core to the next.
    void setBusyTime(qint64 ms) { m_busyMs = ms; }
    /// Unless it must run, no task starts later than its estimate, and `reserve`, before the end of --max-time.
    void setReserve(VirtualTime reserve) { m_reserve = reserve; }
    VirtualTime reserve() const { return m_reserve; }
    /// Returns how long run() probably takes.
    VirtualTime estimate(const std::vector<Task>& tasks, int jobs) const;
    /// Returns how long the current run() probably still takes, judging by its trials. Call this in the handler.
    VirtualTime timeLeft() const { return m_timeLeft; }
    /// Returns `time`, or what remains of --max-time if that is less.
    VirtualTime withinMaxTime(VirtualTime time) const;
    /// Runs at most `jobs` tasks at a time. Stops at the first error, and kills the trials that are in progress.
    /// Returns how many tasks --max-time has left out or killed.
    Result<std::size_t> run(const std::vector<Task>& tasks, int jobs, const Handler& handle, const Rank& rankOf = {});

private:
    /// Corrects the estimates by the durations of the tasks that have ended. Tasks are identified by their indices.
    VirtualTime forecast(const std::vector<Task>& tasks, int jobs, const std::map<std::size_t, VirtualTime>& ended,
                         const std::map<std::size_t, FaultTrial>& trials,
                         const std::vector<std::size_t>& waiting) const;

    const FaultTestOptions& m_options;
    const QString m_directory;
    const std::function<bool()> m_isInterrupted;
    QDeadlineTimer m_deadline{QDeadlineTimer::Forever};
    VirtualTime m_reserve;
    VirtualTime m_timeLeft;
    qint64 m_busyMs = 0;
};

}  // namespace qs::testing
