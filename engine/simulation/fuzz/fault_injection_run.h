// The base class of the Paxos, AP store and recipe fuzz runs. Generates random faults for these runs.
#pragma once

#include <string>
#include <vector>

#include "engine/simulation/fuzz/fuzz_run.h"

namespace qs::fuzz {

/// Returns the settings that all of these runs share: the protocol, the size, the seed and a random latency.
simulator::SimulatorConfig drawBaseConfig(Protocol protocol, const SeedOptions& options, Rng& rng);

class FaultInjectionRun : protected FuzzRun {
protected:
    static constexpr VirtualTime StepDuration = VirtualTime::ofMs(10);
    static constexpr VirtualTime MaxFaultPhaseDuration = VirtualTime::ofMs(4000);

    FaultInjectionRun(const SeedOptions& options, std::uint64_t salt, ConfigGenerator drawConfig)
        : FuzzRun(options, salt, drawConfig) {}

    std::string randomNodeOf(const NodeSet& nodes);
    std::string randomNode() { return randomNodeOf(m_config.membership().allMembers()); }
    std::string randomLink();

    /// Returns a random command that injects or clears a fault. `kinds` lists the message kinds that a fault may
    /// target; an empty string means all kinds.
    std::string drawFaultCommand(const std::vector<std::string>& kinds);
    /// Clears all faults except crashes.
    void clearFaults();

    // The fault types that this run injects in addition to crashes and freezes. Each is enabled at random.
    const bool m_usesDiskFaults = m_rng.withProbability(1, 2);
    const bool m_usesMessageFaults = m_rng.withProbability(2, 3);
    const bool m_usesMachineFaults = m_rng.withProbability(2, 3);

private:
    std::string drawProcessFault();
    std::string drawMessageFault(const std::vector<std::string>& kinds);
    std::string drawMachineFault();
    std::string drawDiskFault();
};

/// Fuzzes Paxos with one seed. Values are proposed while faults are injected. The faults are then cleared, and only one
/// proposer remains active. That proposer and every learner must learn the chosen value.
SeedResult fuzzPaxosWithSeed(const SeedOptions& options);
/// Fuzzes the AP store with one seed. Clients of every server write, read and delete while faults are injected. The
/// faults are then cleared, and all servers must converge.
SeedResult fuzzStoreWithSeed(const SeedOptions& options);
/// Fuzzes the recipes with one seed. Clients run a lock, a naming service, a registry, configuration management and
/// leader election while faults hit servers, connections and clients. The recipes' invariants must hold throughout. The
/// faults are then cleared, and all clients must converge.
SeedResult fuzzRecipesWithSeed(const SeedOptions& options);

}  // namespace qs::fuzz
