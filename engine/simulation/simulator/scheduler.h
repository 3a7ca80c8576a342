// The event loop of a simulation. Advances virtual time and passes each event to the component that handles it.
#pragma once

#include <tuple>

#include "engine/simulation/simulator/event_queue.h"
#include "engine/trace/record/journal.h"

namespace qs::simulator {

using trace::Journal;
class ClientNetwork;
class Network;
class NodeManager;
class PeerConnections;
class SimClients;
struct Simulation;

class Scheduler {
public:
    void attach(Simulation& simulation) { m_sim = &simulation; }

    void scheduleAt(VirtualTime when, ScheduledEvent&& event) { m_queue.scheduleAt(when, std::move(event)); }
    /// Removes and returns the events that match, in order.
    template <class Predicate>
    std::vector<EventQueue::TimedEvent> cancel(const Predicate& matches) {
        return m_queue.takeAllMatching(matches);
    }
    std::optional<VirtualTime> nextEventTime() const {
        return m_queue.empty() ? std::nullopt : std::optional(m_queue.nextEventTime());
    }
    /// The number of events that step() has handled.
    std::uint64_t handledEventCount() const { return m_handled; }

    /// Advances the clock to the next event and delivers it. Returns false if no event is scheduled.
    bool step();
    /// Delivers pending events without advancing the clock. Timers are excluded, as are peer messages other than
    /// background traffic (InFlightMessage::isBackgroundTraffic). Returns false if no event was delivered.
    bool settle();
    /// Dispatches the event. If its receiver is a partitioned client or a frozen or busy node, queues the event
    /// instead.
    void deliver(const ScheduledEvent& event);
    /// Calls the handler of the event.
    void dispatch(const ScheduledEvent& event);

private:
    NodeId receiverOf(const ScheduledEvent& event) const;
    bool needsNoTime(const ScheduledEvent& event) const;

    Simulation* m_sim = nullptr;
    EventQueue m_queue;
    std::uint64_t m_handled = 0;
};

}  // namespace qs::simulator
