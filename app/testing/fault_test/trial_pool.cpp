#include "app/testing/fault_test/trial_pool.h"

#include <QThread>
#include <QTimer>
#include <algorithm>
#include <numeric>
#include <set>

#include "app/common/strings/plain_error.h"
#include "engine/base/containers.h"

namespace qs::testing {

TrialPool::TrialPool(const FaultTestOptions& options, QString directory, std::function<bool()> isInterrupted)
    : m_options(options), m_directory(std::move(directory)), m_isInterrupted(std::move(isInterrupted)) {
    if (options.maxTime) m_deadline.setRemainingTime(options.maxTime->ms());
}

VirtualTime TrialPool::withinMaxTime(VirtualTime time) const {
    return m_deadline.isForever() ? time : std::min(time, VirtualTime::ofMs(m_deadline.remainingTime()));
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

VirtualTime TrialPool::forecast(const std::vector<Task>& tasks, int jobs,
                                const std::map<std::size_t, VirtualTime>& ended,
                                const std::map<std::size_t, FaultTrial>& trials,
                                const std::vector<std::size_t>& waiting) const {
    struct Totals {
        double measured = 1;
        double estimated = 1;
    };
    Totals ofAll;
    std::map<std::string, Totals> byKind;
    const auto addSample = [&](const Task& task, VirtualTime duration) {
        for (Totals* totals : {&ofAll, &byKind[task.kind]}) {
            totals->measured += static_cast<double>(duration.us);
            totals->estimated += static_cast<double>(task.estimate.us);
        }
    };
    const auto corrected = [&](const Task& task) {
        const Totals totals = valueOr(byKind, task.kind, ofAll);
        return VirtualTime{
            static_cast<std::int64_t>(static_cast<double>(task.estimate.us) * totals.measured / totals.estimated)};
    };
    for (const auto& [index, duration] : ended)
        addSample(tasks[index], duration);

    // Failures end last, because they wait for their limit. A trial that is far overdue is probably one.
    std::vector<Task> rest;
    for (const auto& [index, trial] : trials) {
        if (ended.contains(index)) continue;

        const Task& task = tasks[index];
        const VirtualTime age = VirtualTime::ofMs(trial.elapsedMs());
        VirtualTime duration = corrected(task);
        if (age > duration + duration) {
            duration = task.estimate + task.limit;
            addSample(task, duration);
        }
        rest.push_back({.steps = {}, .limit = {}, .estimate = std::max(duration, age) - age});
    }
    for (const std::size_t index : waiting)
        rest.push_back({.steps = {}, .limit = {}, .estimate = corrected(tasks[index])});
    return estimate(rest, jobs);
}

Result<std::size_t> TrialPool::run(const std::vector<Task>& tasks, int jobs, const Handler& handle,
                                   const Rank& rankOf) {
    constexpr int WakeUpIntervalMs = 20;
    QTimer wakeUp;  // The limits of a trial expire without an event.
    wakeUp.start(WakeUpIntervalMs);

    std::map<std::size_t, FaultTrial> trials;  // By their index in `tasks`.
    const auto hasRoom = [&] {
        const auto isBusy = [this](const auto& each) { return each.second.elapsedMs() < m_busyMs; };
        return std::ssize(trials) < jobs && std::ranges::count_if(trials, isBusy) < QThread::idealThreadCount();
    };

    const auto hasTimeFor = [this](const Task& task) {
        if (m_deadline.isForever() || task.need == Need::MustRun) return true;
        return (task.estimate + m_reserve).ms() < m_deadline.remainingTime();
    };

    std::map<std::size_t, VirtualTime> durations;
    std::vector<std::size_t> waiting(tasks.size());
    std::iota(waiting.begin(), waiting.end(), 0);
    while (!waiting.empty() || !trials.empty()) {
        if (m_isInterrupted()) return plainError(tr("the test was interrupted, so the results are incomplete"));
        if (m_deadline.hasExpired())
            std::erase_if(trials, [&tasks](const auto& each) { return tasks[each.first].need == Need::Optional; });

        if (!waiting.empty() && hasRoom()) {
            const auto next = rankOf ? std::ranges::min_element(waiting, {}, rankOf) : waiting.begin();
            const std::size_t index = *next;
            waiting.erase(next);
            if (!hasTimeFor(tasks[index])) continue;

            FaultTrial& trial = trials.try_emplace(index, m_options, m_directory).first->second;
            QS_TRY(trial.start(tasks[index].steps, tasks[index].limit));
            continue;
        }

        const auto ended = std::ranges::find_if(trials, [](auto& each) { return each.second.poll(); });
        if (ended == trials.end()) {
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
            continue;
        }

        durations[ended->first] = VirtualTime::ofMs(ended->second.elapsedMs());
        m_timeLeft = forecast(tasks, jobs, durations, trials, waiting);
        QS_TRY(handle(ended->first, ended->second));
        trials.erase(ended);
    }
    return tasks.size() - durations.size();
}

}  // namespace qs::testing
