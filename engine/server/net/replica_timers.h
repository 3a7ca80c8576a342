// The timers of a replica, on top of an event loop. A replica restarts most timers long before they expire. Restarting
// only moves the deadline, which is checked at the wake-up that is already scheduled.
#pragma once

#include <array>
#include <functional>
#include <optional>
#include <utility>

#include "engine/base/timer_kind.h"
#include "engine/base/virtual_time.h"

namespace qs::server {

class ReplicaTimers {
public:
    static constexpr std::size_t TimerCount = static_cast<std::size_t>(LastTimerKind) + 1;
    /// Schedules a call to onWakeUp() at the given time. An earlier request for the same timer need not be canceled.
    using WakeUpScheduler = std::function<void(TimerKind, VirtualTime)>;

    explicit ReplicaTimers(WakeUpScheduler wakeAt) : m_wakeAt(std::move(wakeAt)) {}

    void set(TimerKind kind, VirtualTime deadline) {
        Timer& timer = at(kind);
        timer.deadline = deadline;
        if (timer.wakeUp && *timer.wakeUp <= deadline) return;
        timer.wakeUp = deadline;
        m_wakeAt(kind, deadline);
    }
    void cancel(TimerKind kind) { at(kind).deadline.reset(); }
    /// Handles a wake-up. Returns true if the timer has expired.
    bool onWakeUp(TimerKind kind, VirtualTime now) {
        Timer& timer = at(kind);
        // This wake-up is stale, because the timer was rescheduled.
        if (!timer.wakeUp || now < *timer.wakeUp) return false;
        const auto deadline = std::exchange(timer, {}).deadline;
        if (deadline && now < *deadline) set(kind, *deadline);
        return deadline && now >= *deadline;
    }

private:
    struct Timer {
        std::optional<VirtualTime> deadline;  ///< nullopt if the timer is not running
        std::optional<VirtualTime> wakeUp;    ///< nullopt if no wake-up is scheduled
    };
    Timer& at(TimerKind kind) { return m_timers.at(static_cast<std::size_t>(kind)); }

    WakeUpScheduler m_wakeAt;
    std::array<Timer, TimerCount> m_timers;
};

}  // namespace qs::server
