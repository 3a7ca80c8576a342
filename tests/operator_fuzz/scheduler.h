// The event loop of the operator fuzzer. It runs in virtual time and owns the random number generator for disks and the
// network.
#pragma once

#include <functional>
#include <map>

#include "engine/base/rng.h"
#include "engine/base/virtual_time.h"

namespace qs::fuzz {

class Scheduler {
public:
    explicit Scheduler(Rng rng) : m_rng(rng) {}

    VirtualTime now() const { return m_now; }
    Rng& rng() { return m_rng; }
    VirtualTime randomDelay(std::int64_t maxMs) { return VirtualTime{m_rng.uniformBetween(100, maxMs * 1000)}; }
    VirtualTime networkLatency() { return randomDelay(10); }
    /// Schedules a task. Tasks that are due at the same time run in the order in which they were scheduled.
    void scheduleAfter(VirtualTime delay, std::function<void()> task) {
        m_tasks.emplace(m_now + delay, std::move(task));
    }
    /// Runs tasks until `end`, or until `stop` returns true.
    void runUntil(VirtualTime end, const std::function<bool()>& stop) {
        while (!m_tasks.empty() && m_tasks.begin()->first <= end && !stop()) {
            const auto task = m_tasks.extract(m_tasks.begin());
            m_now = task.key();
            task.mapped()();
        }
        if (!stop()) m_now = end;
    }

private:
    Rng m_rng;
    VirtualTime m_now;
    std::multimap<VirtualTime, std::function<void()>> m_tasks;
};

}  // namespace qs::fuzz
