// Schedules connections fairly. A connection waits in proportion to its expected work, so cheap requests overtake a
// backlog of expensive ones and no connection starves.
// Source: Demers, Keshav, Shenker, "Analysis and Simulation of a Fair Queueing Algorithm" (1989).
#pragma once

#include <cstdint>
#include <map>

#include "engine/base/ids.h"

namespace qs {

class FairQueue {
public:
    /// An amount of work, in any unit that is small compared with a time slice.
    using WorkUnits = std::uint64_t;

    /// Enqueues `connection`, which must not already be queued. `expected` is the estimated cost of its next request.
    /// The connection becomes due when every other connection could have received that much work.
    void push(ConnectionId connection, WorkUnits expected) { m_waiting.emplace(m_served + expected, connection); }
    /// Requires: !empty().
    ConnectionId front() const { return m_waiting.begin()->second; }
    /// Removes and returns front().
    ConnectionId pop() { return m_waiting.extract(m_waiting.begin()).mapped(); }
    void remove(ConnectionId connection) {
        std::erase_if(m_waiting, [connection](const auto& each) { return each.second == connection; });
    }
    /// Advances the queue's virtual time by the work done for a popped connection, divided among all connections.
    void charge(WorkUnits done) { m_served += 1 + done / (1 + m_waiting.size()); }
    bool empty() const { return m_waiting.empty(); }
    std::size_t size() const { return m_waiting.size(); }

private:
    /// The waiting connections, keyed by the virtual time (m_served) at which each one becomes due.
    std::multimap<WorkUnits, ConnectionId> m_waiting;
    WorkUnits m_served = 0;  ///< The work that each connection would have received under ideal fair sharing.
};

}  // namespace qs
