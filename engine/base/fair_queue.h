// The order in which connections get their turns. A connection waits in proportion to the work that its turn is
// expected to take, so one that asks for little passes a crowd that asks for much, and nobody waits for ever.
// Source: Demers, Keshav, Shenker, "Analysis and Simulation of a Fair Queueing Algorithm" (1989).
#pragma once

#include <cstdint>
#include <map>

#include "engine/base/ids.h"

namespace qs {

class FairQueue {
public:
    /// Any unit will do that is small against a turn.
    using Work = std::uint64_t;

    /// The connection is next once the others have been charged `expected` each. Requires: it is not in the queue.
    void push(ConnectionId connection, Work expected) { m_waiting.emplace(m_served + expected, connection); }
    /// Requires: !empty().
    ConnectionId front() const { return m_waiting.begin()->second; }
    /// Removes front(), and returns it.
    ConnectionId pop() { return m_waiting.extract(m_waiting.begin()).mapped(); }
    void remove(ConnectionId connection) {
        std::erase_if(m_waiting, [connection](const auto& each) { return each.second == connection; });
    }
    /// Counts work that was done for a connection after its pop().
    void charge(Work done) { m_served += 1 + done / (1 + m_waiting.size()); }
    bool empty() const { return m_waiting.empty(); }
    std::size_t size() const { return m_waiting.size(); }

private:
    std::multimap<Work, ConnectionId> m_waiting;  ///< by the value of m_served at which the turn is earned
    Work m_served = 0;  ///< work that each connection would have got so far, if all were served side by side
};

}  // namespace qs
