#include "engine/simulation/simulator/scheduler.h"

#include "engine/base/overload.h"
#include "engine/simulation/simulator/executor.h"
#include "engine/simulation/simulator/simulation.h"

namespace qs::simulator {

bool Scheduler::step() {
    if (m_queue.empty()) return false;
    m_sim->journal.setTime(std::max(m_sim->journal.now(), m_queue.nextEventTime()));
    ++m_handled;
    deliver(m_queue.pop());
    m_sim->nodes.advanceMembership();
    return true;
}

bool Scheduler::settle() {
    constexpr int MaxEvents = 10'000;  // Guards against an endless chain of events.
    int done = 0;
    for (; done < MaxEvents; ++done) {
        const auto next = m_queue.takeFirstMatching([this](const ScheduledEvent& event) { return needsNoTime(event); });
        if (!next) break;
        deliver(*next);
        m_sim->nodes.advanceMembership();
    }
    return done > 0;
}

void Scheduler::deliver(const ScheduledEvent& event) {
    m_sim->journal.setCause(0);
    if (m_sim->clientNetwork.deferIfPartitioned(event)) return;
    if (const NodeId receiver = receiverOf(event)) return m_sim->nodes.receive(receiver, event);
    dispatch(event);
}

void Scheduler::dispatch(const ScheduledEvent& event) {
    std::visit(
        overload{
            [&](const MessageArrival& e) { m_sim->peerConnections.handle(e); },
            [&](const DialArrival& e) { m_sim->peerConnections.handle(e); },
            [&](const OneOf<TimerDue, DiskSyncCompleted, NodeReady, SliceDue> auto& e) { m_sim->nodes.handle(e); },
            [&](const ClientToNodeDelivery& e) { m_sim->clientNetwork.handle(e); },
            [&](const NodeToClientDelivery& e) { m_sim->clientNetwork.handle(e); },
            [&](const ClientTimerDue& e) { m_sim->clients.handle(e); },
            [&](const LockWriteDue& e) { m_sim->clients.handle(e); },
            [&](const GateReached& e) { askInjector(*m_sim, e); },
            [&](const InjectorTimerDue&) { fireInjectorTimer(*m_sim); },
        },
        event);
}

/// Returns the node whose process handles the event, if any. NodeReady events have no receiver, so that they are never
/// added to a node's backlog.
NodeId Scheduler::receiverOf(const ScheduledEvent& event) const {
    return std::visit(
        overload{
            [&](const MessageArrival& e) { return m_sim->network.receiver(e); },
            [&](const DialArrival& e) { return m_sim->peerConnections.receiver(e); },
            [](const OneOf<TimerDue, DiskSyncCompleted, SliceDue, GateReached> auto& e) { return e.node; },
            [&](const ClientToNodeDelivery& e) {
                const ClientLink* link = m_sim->clientNetwork.find(e.connection);
                return link ? link->node : NodeId{};
            },
            [](const OneOf<NodeToClientDelivery, ClientTimerDue, LockWriteDue, NodeReady, InjectorTimerDue> auto&) {
                return NodeId{};
            },
        },
        event);
}

bool Scheduler::needsNoTime(const ScheduledEvent& event) const {
    if (const auto* flight = std::get_if<MessageArrival>(&event))
        return m_sim->network.isDeliverableBackgroundTraffic(*flight, m_sim->journal.now());
    return !isOneOf<TimerDue, ClientTimerDue, LockWriteDue, InjectorTimerDue>(event);
}

}  // namespace qs::simulator
