// The turns of the work that does not come straight from a client: packets of other servers, reports of the disk, the
// replica's chores. One client can cause seconds of it. Once it has taken a Slice, the rest waits until the event loop
// has served the clients.
#pragma once

#include <asio/steady_timer.hpp>
#include <chrono>
#include <functional>
#include <vector>

namespace qs::host {

/// Time for one kind of work in one round of the event loop.
inline constexpr std::chrono::milliseconds Slice{2};

class Turns {
public:
    /// Does work that waits, as far as the turn allows. Returns whether some is left.
    using Work = std::function<bool()>;

    /// `others`: runs before each turn. `works`: each is the first one in turn.
    Turns(asio::io_context& loop, std::function<void()> others, std::vector<Work> works);

    bool hasTime() const { return m_spent <= Slice; }
    /// Whether packets and reports of the disk may be passed on now.
    bool isOpen() const { return hasTime() && !m_isHeld; }
    /// While `on`, they wait for the chores (node::Replica::preparesCommit()).
    void hold(bool on) { m_isHeld = on; }
    /// Counts time against the turn.
    void spend(std::chrono::steady_clock::duration time);
    /// Ends the turn with a round of the event loop, unless it has used up its time.
    void endRound();
    /// Gives the works a turn soon.
    void soon();

private:
    void take();

    asio::steady_timer m_timer;
    std::function<void()> m_others;
    std::vector<Work> m_works;
    std::chrono::steady_clock::duration m_spent{};
    bool m_isHeld = false;
    bool m_isPlanned = false;  ///< m_timer runs. Invariant: true if !hasTime()
};

}  // namespace qs::host
