#include "app/testing/fault_test/trial_pool.h"

#include <QThread>
#include <QTimer>
#include <algorithm>
#include <map>
#include <set>

#include "app/common/strings/plain_error.h"

namespace qs::testing {

TrialPool::TrialPool(const FaultTestOptions& options, QString directory, std::function<bool()> isInterrupted)
    : m_options(options), m_directory(std::move(directory)), m_isInterrupted(std::move(isInterrupted)) {
    if (options.maxTime) m_deadline.setRemainingTime(options.maxTime->ms());
}

VirtualTime TrialPool::estimate(const std::vector<Task>& tasks, int jobs) const {
    const VirtualTime startInterval = VirtualTime::ofMs(m_busyMs / QThread::idealThreadCount());
    std::multiset<VirtualTime> ends;  // Of the last task of each job.
    VirtualTime start;
    for (const Task& task : tasks) {
        if (std::ssize(ends) == jobs) start = std::max(start, ends.extract(ends.begin()).value());
        ends.insert(start + task.estimate);
        start = start + startInterval;
    }
    return ends.empty() ? VirtualTime() : *ends.rbegin();
}

Result<std::vector<std::size_t>> TrialPool::run(const std::vector<Task>& tasks, int jobs, const Handler& handle) const {
    constexpr int WakeUpIntervalMs = 20;
    QTimer wakeUp;  // The limits of a trial expire without an event.
    wakeUp.start(WakeUpIntervalMs);

    std::map<std::size_t, FaultTrial> trials;  // By their index in `tasks`.
    const auto hasRoom = [&] {
        const auto isBusy = [this](const auto& each) { return each.second.elapsedMs() < m_busyMs; };
        return std::ssize(trials) < jobs && std::ranges::count_if(trials, isBusy) < QThread::idealThreadCount();
    };

    const auto hasTimeFor = [this](const Task& task) {
        return m_deadline.isForever() || (task.estimate + m_reserve).ms() < m_deadline.remainingTime();
    };

    std::size_t next = 0;
    while ((next < tasks.size() || !trials.empty()) && !m_deadline.hasExpired()) {
        if (m_isInterrupted()) return plainError(tr("the test was interrupted, so the results are incomplete"));

        if (next < tasks.size() && !hasTimeFor(tasks[next])) {
            ++next;
            continue;
        }
        if (next < tasks.size() && hasRoom()) {
            FaultTrial& trial = trials.try_emplace(next, m_options, m_directory).first->second;
            QS_TRY(trial.start(tasks[next].steps, tasks[next].limit));
            ++next;
            continue;
        }

        const auto ended = std::ranges::find_if(trials, [](auto& each) { return each.second.poll(); });
        if (ended == trials.end()) {
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
            continue;
        }
        QS_TRY(handle(ended->first, ended->second));
        trials.erase(ended);
    }

    std::vector<std::size_t> killed;
    killed.reserve(trials.size());
    for (const auto& [index, trial] : trials)
        killed.push_back(index);
    return killed;
}

}  // namespace qs::testing
