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

namespace qs::simulator {

/// A peer message, a reply to a dial, or a connection close reaches its receiver.
struct MessageArrival {
    std::uint64_t messageId = 0;
    /// The event is ignored unless this value still equals InFlightMessage::arrivalGeneration.
    std::uint32_t arrivalGeneration = 0;
};
struct DialArrival {
    std::uint64_t dialId = 0;
};
struct TimerDue {
    NodeId node;
    trace::TimerKind timer;
    std::uint64_t generation = 0;
};
struct DiskSyncCompleted {
    NodeId node;
    std::uint32_t incarnation = 0;
};
/// An event from a client that arrives at a replica: a connection attempt, data, or a close notification.
struct ClientToNodeDelivery {
    enum class Kind : std::uint8_t { Opened, Bytes, Closed };
    ConnectionId connection;
    Kind kind = Kind::Bytes;
    std::string bytes;
    std::uint64_t causeSeq = 0;    ///< The sequence number of the trace record that caused the event.
    bool countsAsTraffic = false;  ///< True if ClientNetwork::inFlightCount() includes the event.
};
/// An event from a replica that arrives at a simulated client: the result of a connection attempt, data, or a close
/// notification.
struct NodeToClientDelivery {
    enum class Kind : std::uint8_t { Opened, Refused, Bytes, Closed };
    ConnectionId connection;
    Kind kind = Kind::Bytes;
    std::string bytes;
    std::uint64_t causeSeq = 0;    ///< The sequence number of the trace record that caused the event.
    bool countsAsTraffic = false;  ///< True if ClientNetwork::inFlightCount() includes the event.
};
struct ClientTimerDue {
    std::string client;
    std::uint64_t generation = 0;
    std::uint64_t causeSeq = 0;  ///< The sequence number of the trace record that caused the client to arm the timer.
};

/// A client that holds the distributed lock is due to write to the fenced resource. The event is ignored if the
/// client's fencing token has changed.
struct LockWriteDue {
    std::string client;
    Zxid fencingToken;
    std::uint64_t causeSeq = 0;  ///< The seq of the record that caused the write to be scheduled.
};

/// A slow node has finished processing an event and can take the next one from its backlog.
struct NodeReady {
    NodeId node;
};

/// A replica continues work that did not fit into its last time slice.
struct SliceDue {
    NodeId node;
    std::uint32_t incarnation = 0;
    ConnectionId connection;     ///< The paused connection, or null for the replica's deferred work.
    std::uint64_t causeSeq = 0;  ///< The seq of the record that caused the work.
};

/// The FaultInjector learns that a replica has held a request or has shut a connection's gate, and responds.
struct GateReached {
    NodeId node;
    std::uint32_t incarnation = 0;
    ConnectionId connection;
    std::uint64_t causeSeq = 0;  ///< The seq of the record that caused the replica's step.
};
/// See executor::FaultTarget::setInjectorTimer().
struct InjectorTimerDue {};

using ScheduledEvent =
    std::variant<MessageArrival, DialArrival, TimerDue, DiskSyncCompleted, ClientToNodeDelivery, NodeToClientDelivery,
                 ClientTimerDue, LockWriteDue, NodeReady, SliceDue, GateReached, InjectorTimerDue>;

/// A priority queue of scheduled events. The binary heap holds small entries that point to the events, so reordering
/// does not move the events.
class EventQueue {
public:
    void scheduleAt(VirtualTime when, ScheduledEvent event) {
        std::uint32_t slot = 0;
        if (m_free.empty()) {
            slot = static_cast<std::uint32_t>(m_planned.size());
            m_planned.push_back(std::move(event));
        } else {
            slot = m_free.back();
            m_free.pop_back();
            m_planned[slot] = std::move(event);
        }
        m_heap.push_back({when, ++m_order, slot});
        std::push_heap(m_heap.begin(), m_heap.end(), IsLater());
    }
    bool empty() const { return m_heap.empty(); }
    /// Returns the time of the earliest event. The queue must not be empty.
    VirtualTime nextEventTime() const { return m_heap.front().at; }
    /// Removes and returns the earliest event. The queue must not be empty.
    ScheduledEvent pop() {
        std::pop_heap(m_heap.begin(), m_heap.end(), IsLater());
        return takeLast();
    }
    /// Removes and returns the earliest event that satisfies `wanted`, if any. Takes linear time.
    template <class Wanted>
    std::optional<ScheduledEvent> takeFirstMatching(const Wanted& wanted) {
        auto first = m_heap.end();
        for (auto it = m_heap.begin(); it != m_heap.end(); ++it)
            if ((first == m_heap.end() || IsLater()(*first, *it)) && wanted(m_planned[it->slot])) first = it;
        if (first == m_heap.end()) return std::nullopt;
        std::iter_swap(first, std::prev(m_heap.end()));
        ScheduledEvent out = takeLast();
        std::make_heap(m_heap.begin(), m_heap.end(), IsLater());
        return out;
    }
    struct TimedEvent {
        VirtualTime at;
        ScheduledEvent event;
    };
    /// Removes and returns all events that satisfy `wanted`, in order. Scans the whole queue.
    template <class Wanted>
    std::vector<TimedEvent> takeAllMatching(const Wanted& wanted) {
        const auto taken =
            std::partition(m_heap.begin(), m_heap.end(), [&](const Entry& e) { return !wanted(m_planned[e.slot]); });
        std::sort(taken, m_heap.end(), IsLater());
        std::vector<TimedEvent> out;
        for (auto left = m_heap.end() - taken; left > 0; --left)
            out.push_back({m_heap.back().at, takeLast()});
        std::make_heap(m_heap.begin(), m_heap.end(), IsLater());
        return out;
    }

private:
    struct Entry {
        VirtualTime at;
        std::uint64_t order = 0;
        std::uint32_t slot = 0;  ///< An index into m_planned.
    };
    struct IsLater {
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
    std::vector<std::uint32_t> m_free;  ///< The unused slots in m_planned.
    std::uint64_t m_order = 0;
};

}  // namespace qs::simulator
