// Time-slices background work: peer packets, disk completions and the replica's deferred work. One client can cause
// seconds of such work, so after each TimeBudget it yields to the event loop to let clients be served.
#pragma once

#include <asio/steady_timer.hpp>
#include <chrono>
#include <functional>
#include <optional>
#include <vector>

namespace qs::server {

/// Time allowed for one kind of work per event loop iteration.
inline constexpr std::chrono::milliseconds TimeBudget{2};

class TimeSlicer {
public:
    /// Does as much pending work as the time slice allows. Returns true if work remains.
    using Task = std::function<bool()>;

    using Clock = std::chrono::steady_clock;
    /// Callbacks into the server.
    struct Callbacks {
        std::function<void()> serveClients;  ///< runs before each time slice
        std::function<void()> flush;         ///< sends the buffered output
        std::vector<Task> tasks;             ///< run in rotating order
        std::function<Clock::time_point()> now = Clock::now;
    };

    /// `maxHold` is the longest time for which holdInput() can delay peer packets and disk completions.
    TimeSlicer(asio::io_context& loop, Clock::duration maxHold, Callbacks callbacks);

    bool hasTimeLeft() const { return m_spent <= TimeBudget; }
    /// Returns true if peer packets and disk completions may be processed now.
    bool canProcessInput() const { return hasTimeLeft() && !m_isHeld; }
    /// While `on` is true, peer packets and disk completions wait for deferred work
    /// (replica::Replica::isPreparingCommit()), but for no longer than `maxHold`.
    void holdInput(bool on);
    /// While `on` is true, each time slice lasts as long as the preceding event loop iteration. Busy clients can then
    /// slow the background work by at most a factor of two.
    void setUrgentMode(bool on);
    /// Charges `time` to the current time slice.
    void chargeTime(Clock::duration time);
    /// Call this at the end of an event loop iteration. Resets the time slice unless it is used up.
    void endIteration();
    /// Schedules a time slice.
    void schedule();

private:
    void runSlice();
    void runTasks();

    asio::steady_timer m_timer;
    Clock::duration m_maxHold;
    Callbacks m_callbacks;
    Clock::duration m_spent{};
    /// When holdInput(true) took effect, or nullopt if input is not being delayed.
    std::optional<Clock::time_point> m_holdBegin;
    /// The end of the last time slice or the start of urgent mode, whichever is later. nullopt if not urgent.
    std::optional<Clock::time_point> m_roundBegin;
    bool m_isHeld = false;       ///< holdInput(true) is in effect and has not lasted longer than m_maxHold
    bool m_isScheduled = false;  ///< m_timer is running; always true if !hasTimeLeft()
};

}  // namespace qs::server
