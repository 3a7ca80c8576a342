// The turns of the work that does not come straight from a client: packets of other servers, reports of the disk, the
// replica's chores. One client can cause seconds of it. Once it has taken a Slice, the rest waits until the event loop
// has served the clients.
#pragma once

#include <asio/steady_timer.hpp>
#include <chrono>
#include <functional>
#include <optional>
#include <vector>

namespace qs::host {

/// Time for one kind of work in one round of the event loop.
inline constexpr std::chrono::milliseconds TimeBudget{2};

class TimeSlicer {
public:
    /// Does work that waits, as far as the turn allows. Returns whether some is left.
    using Work = std::function<bool()>;

    using Clock = std::chrono::steady_clock;
    /// The functions through which the turns reach the server.
    struct Callbacks {
        std::function<void()> serveClients;  ///< serves the waiting clients before a turn
        std::function<void()> flush;         ///< sends the output so far
        std::vector<Work> tasks;             ///< each is the first one in turn
        std::function<Clock::time_point()> now = Clock::now;
    };

    /// `maxHold`: see hold().
    TimeSlicer(asio::io_context& loop, Clock::duration maxHold, Callbacks callbacks);

    bool hasTime() const { return m_spent <= TimeBudget; }
    /// Whether packets and reports of the disk may be passed on now.
    bool acceptsInput() const { return hasTime() && !m_isHeld; }
    /// While `on`, they wait for the chores (node::Replica::isPreparingCommit()). After `maxHold` they pass although
    /// it is still on.
    void hold(bool on);
    /// While `on`, a turn lasts as long as the round before it, so that busy clients at most double the time of the
    /// work.
    void setUrgent(bool on);
    /// Counts time against the turn.
    void spend(Clock::duration time);
    /// Ends the turn with a round of the event loop, unless it has used up its time.
    void endRound();
    /// Gives the works a turn soon.
    void schedule();

private:
    void runSlice();
    void runTasks();

    asio::steady_timer m_timer;
    Clock::duration m_maxHold;
    Callbacks m_callbacks;
    Clock::duration m_spent{};
    std::optional<Clock::time_point> m_holdBegin;  ///< nullopt: the hold is off
    /// End of the last turn, or beginning of the hurry if that is later; nullopt: there is no hurry.
    std::optional<Clock::time_point> m_roundBegin;
    bool m_isHeld = false;       ///< the hold is on, and younger than m_maxHold
    bool m_isScheduled = false;  ///< m_timer runs. Invariant: true if !hasTime()
};

}  // namespace qs::host
