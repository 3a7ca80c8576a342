// Base of the runs of a swarm over Paxos, over the AP store and with recipes: the faults that strike them.
#pragma once

#include <string>
#include <vector>

#include "engine/simulation/fuzz/fuzz_run.h"

namespace qs::campaign {

class FaultInjectionRun : protected FuzzRun {
protected:
    static constexpr VirtualTime StepDuration = VirtualTime::ofMs(10);
    static constexpr VirtualTime MaxFaultPhase = VirtualTime::ofMs(4000);

    FaultInjectionRun(const SeedOptions& options, std::uint64_t salt, DrawConfig drawConfig)
        : FuzzRun(options, salt, drawConfig) {}

    std::string anyOf(const NodeSet& nodes);
    std::string anyNode() { return anyOf(m_config.membership().all()); }
    std::string anyLink();

    /// Draws a command that brings or ends a fault. `kinds`: kinds of messages that a fault may single out; an empty
    /// one stands for all.
    std::string drawRandomFault(const std::vector<std::string>& kinds);

    // Kinds of faults that this seed uses, beside crashes and freezes.
    const bool m_diskFaults = m_rng.chance(1, 2);
    const bool m_messageFaults = m_rng.chance(2, 3);
    const bool m_machineFaults = m_rng.chance(2, 3);

private:
    std::string drawProcessFault();
    std::string drawMessageFault(const std::vector<std::string>& kinds);
    std::string drawMachineFault();
    std::string drawDiskFault();
};

/// One seed of a swarm over Paxos: proposers are handed values while faults strike; then the faults end, one proposer
/// goes on alone, and it and every learner must come to know what is chosen.
SeedResult runPaxosSeed(const SeedOptions& options);
/// One seed of a swarm over the AP store: clients at every server write, read and delete while faults strike. Then the
/// faults end, and all servers must come to hold the same data.
SeedResult runStoreSeed(const SeedOptions& options);
/// One seed of a swarm whose clients run recipes: a lock, unique names, a registry, a configuration centre and an
/// election, while faults strike servers, connections and clients. The recipes must keep their promises all the time.
/// Then the faults end, and all clients must come to agree.
SeedResult runRecipeSeed(const SeedOptions& options);

}  // namespace qs::campaign
