// The scheduled events of a simulation, ordered by virtual time. Events that are due at the same time keep the order in
// which they were scheduled.
#pragma once

#include <algorithm>
#include <iterator>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "engine/base/ids.h"
#include "engine/base/virtual_time.h"
#include "engine/trace/record/record.h"

namespace qs::sim {

/// A peer message, a reply to a dial, or a connection close reaches its receiver.
struct MessageArrives {
    std::uint64_t flight = 0;
    /// The event is stale if InFlightMessage::attempt has changed since it was scheduled.
    std::uint32_t attempt = 0;
};
struct DialArrives {
    std::uint64_t dial = 0;
};
struct TimerDue {
    NodeId node;
    trace::TimerKind timer;
    std::uint64_t generation = 0;
};
struct DiskDone {
    NodeId node;
    std::uint32_t incarnation = 0;
};
/// A client's connection attempt, data or close reaches the replica.
struct ClientReachesNode {
    enum class What : std::uint8_t { Opened, Bytes, Closed };
    ConnectionId connection;
    What what = What::Bytes;
    std::string bytes;
    std::uint64_t cause = 0;  ///< seq of the record that caused the event
    bool counted = false;     ///< ClientNetwork::traffic() includes the event
};
/// A replica's acceptance, refusal, data or close reaches the simulated client.
struct NodeReachesClient {
    enum class What : std::uint8_t { Opened, Refused, Bytes, Closed };
    ConnectionId connection;
    What what = What::Bytes;
    std::string bytes;
    std::uint64_t cause = 0;  ///< seq of the record that caused the event
    bool counted = false;     ///< ClientNetwork::traffic() includes the event
};
struct ClientTimerDue {
    std::string client;
    std::uint64_t generation = 0;
    std::uint64_t cause = 0;  ///< seq of the record that led the client to arm the timer
};

/// The lock holder's next write is due, unless its fencing token has changed.
struct WorkDue {
    std::string client;
    Zxid token;
    std::uint64_t cause = 0;  ///< The seq of the record that caused the write to be scheduled.
};

/// A slow node has finished an event and takes the next one from its backlog.
struct NodeReady {
    NodeId node;
};

using ScheduledEvent = std::variant<MessageArrives, DialArrives, TimerDue, DiskDone, ClientReachesNode,
                                    NodeReachesClient, ClientTimerDue, WorkDue, NodeReady>;

/// A priority queue of scheduled events. The binary heap holds small entries that point to the events, so reordering
/// does not move the events.
class Schedule {
public:
    void at(VirtualTime when, ScheduledEvent what) {
        std::uint32_t slot = 0;
        if (m_free.empty()) {
            slot = static_cast<std::uint32_t>(m_planned.size());
            m_planned.push_back(std::move(what));
        } else {
            slot = m_free.back();
            m_free.pop_back();
            m_planned[slot] = std::move(what);
        }
        m_heap.push_back({when, ++m_order, slot});
        std::push_heap(m_heap.begin(), m_heap.end(), Later());
    }
    bool empty() const { return m_heap.empty(); }
    /// Requires: !empty().
    VirtualTime nextAt() const { return m_heap.front().at; }
    /// Requires: !empty().
    ScheduledEvent pop() {
        std::pop_heap(m_heap.begin(), m_heap.end(), Later());
        return takeLast();
    }
    /// Removes and returns the earliest event that satisfies `wanted`, if any. Takes linear time.
    template <class Wanted>
    std::optional<ScheduledEvent> popFirst(const Wanted& wanted) {
        auto first = m_heap.end();
        for (auto it = m_heap.begin(); it != m_heap.end(); ++it)
            if ((first == m_heap.end() || Later()(*first, *it)) && wanted(m_planned[it->slot])) first = it;
        if (first == m_heap.end()) return std::nullopt;
        std::iter_swap(first, std::prev(m_heap.end()));
        ScheduledEvent out = takeLast();
        std::make_heap(m_heap.begin(), m_heap.end(), Later());
        return out;
    }
    struct Due {
        VirtualTime at;
        ScheduledEvent what;
    };
    /// Removes and returns all events that satisfy `wanted`, in order. Scans the whole queue.
    template <class Wanted>
    std::vector<Due> popAll(const Wanted& wanted) {
        const auto taken =
            std::partition(m_heap.begin(), m_heap.end(), [&](const Entry& e) { return !wanted(m_planned[e.slot]); });
        std::sort(taken, m_heap.end(), Later());
        std::vector<Due> out;
        for (auto left = m_heap.end() - taken; left > 0; --left)
            out.push_back({m_heap.back().at, takeLast()});
        std::make_heap(m_heap.begin(), m_heap.end(), Later());
        return out;
    }

private:
    struct Entry {
        VirtualTime at;
        std::uint64_t order = 0;
        std::uint32_t slot = 0;  ///< index into m_planned
    };
    struct Later {
        bool operator()(const Entry& a, const Entry& b) const { return a.at != b.at ? a.at > b.at : a.order > b.order; }
    };
    ScheduledEvent takeLast() {
        const std::uint32_t slot = m_heap.back().slot;
        m_heap.pop_back();
        m_free.push_back(slot);
        return std::move(m_planned[slot]);
    }

    std::vector<Entry> m_heap;
    std::vector<ScheduledEvent> m_planned;
    std::vector<std::uint32_t> m_free;  ///< unused slots of m_planned
    std::uint64_t m_order = 0;
};

}  // namespace qs::sim
