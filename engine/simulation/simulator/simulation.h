// The components of a simulation. The protocol state machines return effects. The components apply those effects to the
// simulated networks, disks and clocks, and write the trace.
#pragma once

#include "engine/simulation/executor/fault_injector.h"
#include "engine/simulation/simulator/client_network.h"
#include "engine/simulation/simulator/node_manager.h"
#include "engine/simulation/simulator/peer_connections.h"
#include "engine/simulation/simulator/sim_clients.h"

namespace qs::simulator {

/// Owns and connects the simulator's components. Copying a Simulation creates an independent checkpoint: each component
/// is copied by value, and its pointers to the other components are then updated.
struct Simulation {
    explicit Simulation(const SimulatorConfig& config)
        : network(Rng(config.seed), Rng(config.seed ^ 0xfa17ULL), config.latency, config.bandwidth), nodes(config) {
        if (traitsOf(config.protocol).hasRoles) journal.setPaxosRoles(config.paxosSettings.rules);
        attachParts();
    }
    Simulation(const Simulation& other)
        : journal(other.journal),
          scheduler(other.scheduler),
          network(other.network),
          peerConnections(other.peerConnections),
          nodes(other.nodes),
          clientNetwork(other.clientNetwork),
          clients(other.clients),
          injector(other.injector) {
        attachParts();
    }
    Simulation& operator=(const Simulation&) = delete;

    trace::Journal journal;
    Scheduler scheduler;
    Network network;
    PeerConnections peerConnections;
    NodeManager nodes;
    ClientNetwork clientNetwork;
    SimClients clients;
    executor::FaultInjector injector;

private:
    void attachParts() {
        scheduler.attach(*this);
        network.attach(journal, scheduler);
        peerConnections.attach(journal, scheduler, network, nodes);
        nodes.attach(journal, scheduler, network, peerConnections, clientNetwork);
        clientNetwork.attach(journal, scheduler, nodes, clients);
        clients.attach(journal, scheduler, network, nodes, clientNetwork);
    }
};

}  // namespace qs::simulator
