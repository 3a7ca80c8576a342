#include "engine/simulation/simulator/scheduler.h"

#include "engine/base/overload.h"
#include "engine/simulation/simulator/client_network.h"
#include "engine/simulation/simulator/node_manager.h"
#include "engine/simulation/simulator/peer_connections.h"
#include "engine/simulation/simulator/sim_clients.h"

namespace qs::simulator {

void Scheduler::attach(Journal& journal, const Network& network, PeerConnections& peers, NodeManager& nodes,
                       ClientNetwork& clientNetwork, SimClients& clients) {
    std::tie(m_journal, m_network, m_peers, m_nodes, m_clientNetwork, m_clients) =
        std::tuple(&journal, &network, &peers, &nodes, &clientNetwork, &clients);
}

bool Scheduler::step() {
    if (m_queue.empty()) return false;
    m_journal->setTime(std::max(m_journal->now(), m_queue.nextEventTime()));
    ++m_handled;
    deliver(m_queue.pop());
    m_nodes->advanceMembership();
    return true;
}

bool Scheduler::settle() {
    constexpr int MaxEvents = 10'000;  // Guards against an endless chain of events.
    int done = 0;
    for (; done < MaxEvents; ++done) {
        const auto next = m_queue.takeFirstMatching([this](const ScheduledEvent& event) { return needsNoTime(event); });
        if (!next) break;
        deliver(*next);
        m_nodes->advanceMembership();
    }
    return done > 0;
}

void Scheduler::deliver(const ScheduledEvent& event) {
    m_journal->setCause(0);
    if (m_clientNetwork->deferIfPartitioned(event)) return;
    if (const NodeId receiver = receiverOf(event)) return m_nodes->receive(receiver, event);
    dispatch(event);
}

void Scheduler::dispatch(const ScheduledEvent& event) {
    std::visit(overload{
                   [&](const MessageArrival& e) { m_peers->handle(e); },
                   [&](const DialArrival& e) { m_peers->handle(e); },
                   [&](const TimerDue& e) { m_nodes->handle(e); },
                   [&](const DiskSyncCompleted& e) { m_nodes->handle(e); },
                   [&](const NodeReady& e) { m_nodes->handle(e); },
                   [&](const SliceDue& e) { m_nodes->handle(e); },
                   [&](const ClientToNodeDelivery& e) { m_clientNetwork->handle(e); },
                   [&](const NodeToClientDelivery& e) { m_clientNetwork->handle(e); },
                   [&](const ClientTimerDue& e) { m_clients->handle(e); },
                   [&](const LockWriteDue& e) { m_clients->handle(e); },
               },
               event);
}

/// Returns the node whose process handles the event, if any. NodeReady events have no receiver, so that they are never
/// added to a node's backlog.
NodeId Scheduler::receiverOf(const ScheduledEvent& event) const {
    return std::visit(overload{
                          [&](const MessageArrival& e) { return m_network->receiver(e); },
                          [&](const DialArrival& e) { return m_peers->receiver(e); },
                          [](const TimerDue& e) { return e.node; },
                          [](const DiskSyncCompleted& e) { return e.node; },
                          [](const SliceDue& e) { return e.node; },
                          [&](const ClientToNodeDelivery& e) {
                              const ClientLink* link = m_clientNetwork->find(e.connection);
                              return link ? link->node : NodeId{};
                          },
                          [](const NodeToClientDelivery&) { return NodeId{}; },
                          [](const ClientTimerDue&) { return NodeId{}; },
                          [](const LockWriteDue&) { return NodeId{}; },
                          [](const NodeReady&) { return NodeId{}; },
                      },
                      event);
}

bool Scheduler::needsNoTime(const ScheduledEvent& event) const {
    if (const auto* flight = std::get_if<MessageArrival>(&event))
        return m_network->isDeliverableBackgroundTraffic(*flight, m_journal->now());
    return !isOneOf<TimerDue, ClientTimerDue, LockWriteDue>(event);
}

}  // namespace qs::simulator
