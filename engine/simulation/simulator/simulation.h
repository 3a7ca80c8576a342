// The components of a simulation. The protocol state machines return effects. The components apply those effects to the
// simulated networks, disks and clocks, and write the trace.
#pragma once

#include "engine/simulation/simulator/client_network.h"
#include "engine/simulation/simulator/nodes.h"
#include "engine/simulation/simulator/peer_connections.h"
#include "engine/simulation/simulator/sim_clients.h"

namespace qs::sim {

/// Owns and connects the components. A copy is an independent checkpoint: each component is copied by value, and its
/// pointers to the other components are then updated.
struct Simulation {
    explicit Simulation(const SimulatorConfig& config)
        : network(Rng(config.seed), Rng(config.seed ^ 0xfa17ULL), config.latency), nodes(config) {
        if (config.protocol == Protocol::Paxos) journal.setPaxosRoles(config.paxosSettings.rules);
        attachParts();
    }
    Simulation(const Simulation& other)
        : journal(other.journal),
          scheduler(other.scheduler),
          network(other.network),
          peers(other.peers),
          nodes(other.nodes),
          clientNetwork(other.clientNetwork),
          clients(other.clients) {
        attachParts();
    }
    Simulation& operator=(const Simulation&) = delete;

    trace::Journal journal;
    Scheduler scheduler;
    Network network;
    PeerConnections peers;
    Nodes nodes;
    ClientNetwork clientNetwork;
    SimClients clients;

private:
    void attachParts() {
        scheduler.attach(journal, network, peers, nodes, clientNetwork, clients);
        network.attach(journal, scheduler);
        peers.attach(journal, scheduler, network, nodes);
        nodes.attach(journal, scheduler, network, peers, clientNetwork);
        clientNetwork.attach(journal, scheduler, nodes, clients);
        clients.attach(journal, scheduler, network, nodes, clientNetwork);
    }
};

}  // namespace qs::sim
