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
inline constexpr std::chrono::milliseconds Slice{2};

class Turns {
public:
    /// Does work that waits, as far as the turn allows. Returns whether some is left.
    using Work = std::function<bool()>;

    using Clock = std::chrono::steady_clock;
    /// The functions through which the turns reach the server.
    struct Calls {
        std::function<void()> others;  ///< serves the waiting clients before a turn
        std::function<void()> flush;   ///< sends the output so far
        std::vector<Work> works;       ///< each is the first one in turn
        std::function<Clock::time_point()> now = Clock::now;
    };

    /// `maxHold`: see hold().
    Turns(asio::io_context& loop, Clock::duration maxHold, Calls calls);

    bool hasTime() const { return m_spent <= Slice; }
    /// Whether packets and reports of the disk may be passed on now.
    bool isOpen() const { return hasTime() && !m_isHeld; }
    /// While `on`, they wait for the chores (node::Replica::preparesCommit()). After `maxHold` they pass although
    /// it is still on.
    void hold(bool on);
    /// While `on`, a turn lasts as long as the round before it, so that busy clients at most double the time of the
    /// work.
    void hurry(bool on);
    /// Counts time against the turn.
    void spend(Clock::duration time);
    /// Ends the turn with a round of the event loop, unless it has used up its time.
    void endRound();
    /// Gives the works a turn soon.
    void soon();

private:
    void take();
    void work();

    asio::steady_timer m_timer;
    Clock::duration m_maxHold;
    Calls m_calls;
    Clock::duration m_spent{};
    std::optional<Clock::time_point> m_holdBegin;  ///< nullopt: the hold is off
    /// End of the last turn, or beginning of the hurry if that is later; nullopt: there is no hurry.
    std::optional<Clock::time_point> m_roundBegin;
    bool m_isHeld = false;     ///< the hold is on, and younger than m_maxHold
    bool m_isPlanned = false;  ///< m_timer runs. Invariant: true if !hasTime()
};

}  // namespace qs::host
