// The order in which connections get their turns. A connection waits in proportion to the time that its turns take, so
// a client that asks for little passes a crowd that asks for much, and nobody waits for ever.
// Source: Demers, Keshav, Shenker, "Analysis and Simulation of a Fair Queueing Algorithm" (1989). The length of a turn
// is not known before it, so the mean of the connection's last ones stands in.
#pragma once

#include <chrono>
#include <map>

#include "engine/base/ids.h"

namespace qs::host {

class FairQueue {
public:
    using Duration = std::chrono::steady_clock::duration;

    /// The moving mean of the turns of one connection.
    class Cost {
    public:
        void note(Duration turn);
        Duration mean() const { return m_mean; }

    private:
        /// Limits for the time that a turn counts. Their ratio is the most turns that one connection can have while
        /// another one waits.
        static constexpr Duration Least = std::chrono::microseconds(8);
        static constexpr Duration Most = std::chrono::microseconds(512);

        Duration m_mean = Least;
    };

    /// Requires: the connection is not in the queue.
    void push(ConnectionId connection, Cost cost);
    /// Requires: !empty().
    ConnectionId pop();
    bool empty() const { return m_waiting.empty(); }
    std::size_t size() const { return m_waiting.size(); }

private:
    struct Entry {
        ConnectionId connection;
        Duration cost;
    };

    std::multimap<Duration, Entry> m_waiting;  ///< by the value of m_served at which the turn is earned
    Duration m_served{};  ///< time that each connection would have got so far, if all were served side by side
};

}  // namespace qs::host
