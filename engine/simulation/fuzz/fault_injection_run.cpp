#include "engine/simulation/fuzz/fault_injection_run.h"

#include "engine/base/format.h"
#include "engine/simulation/fuzz/fault_plan.h"

namespace qs::fuzz {

simulator::SimulatorConfig drawBaseConfig(Protocol protocol, const SeedOptions& options, Rng& rng) {
    static constexpr std::int64_t LatenciesMs[] = {2, 5, 10, 20};
    simulator::SimulatorConfig config;
    config.protocol = protocol;
    config.voterCount = options.replicaCount;
    config.seed = options.seed;
    config.latency = VirtualTime::ofMs(LatenciesMs[rng.uniformBelow(4)]);
    return config;
}

void FaultInjectionRun::clearFaults() {
    for (const std::string& text :
         withTableRecoveries({"heal all", "disk all ok", "slow all ok", "drift all 1000", "thaw all"}))
        execute(text);
}

std::string FaultInjectionRun::randomNodeOf(const NodeSet& nodes) {
    const std::vector<NodeId> all = nodes.nodes();
    return toString(all[m_rng.uniformBelow(all.size())]);
}

std::string FaultInjectionRun::randomLink() {
    const std::string to = m_rng.withProbability(1, 4) ? std::string("all") : randomNode();
    const std::string from = m_rng.withProbability(1, 4) ? std::string("all") : randomNode();
    return from + "->" + to;
}

std::string FaultInjectionRun::drawProcessFault() {
    const std::uint64_t roll = m_rng.uniformBelow(8);
    if (roll < 2) return "kill " + randomNode();
    if (roll < 5) return "restart all";
    if (roll < 6) return "freeze " + randomNode();
    return "thaw all";
}

std::string FaultInjectionRun::drawMessageFault(const std::vector<std::string>& kinds) {
    const std::string link = randomLink();
    const std::string& kind = kinds[m_rng.uniformBelow(kinds.size())];
    const std::string which = kind.empty() ? link : kind + ' ' + link;
    const std::uint64_t roll = m_rng.uniformBelow(10);
    if (roll < 3) return "drop " + which;
    if (roll < 5) return "duplicate " + which;
    if (roll < 6) return "hold " + which;
    if (roll < 7) return "release all";
    if (roll < 8) {
        const std::int64_t ms = m_rng.uniformBetween(1, 100);
        return fmt::format("delay {} {}ms exp", randomLink(), ms);
    }
    return roll < 9 ? "cut " + randomLink() : "heal all";
}

std::string FaultInjectionRun::drawMachineFault() {
    const std::uint64_t roll = m_rng.uniformBelow(6);
    if (roll < 2) return "poweroff " + randomNode();
    if (roll < 3) {
        const std::int64_t ms = m_rng.uniformBetween(1, 20);
        return fmt::format("slow {} {}ms", randomNode(), ms);
    }
    if (roll < 4) {
        const std::int64_t speed = m_rng.uniformBetween(700, 1400);
        return fmt::format("drift {} {}", randomNode(), speed);
    }
    return roll < 5 ? "slow all ok" : "restart all";
}

std::string FaultInjectionRun::drawDiskFault() {
    const std::string disk = "disk " + randomNode();
    const std::uint64_t roll = m_rng.uniformBelow(6);
    if (roll < 1) return fmt::format("{} crash {}", disk, m_rng.uniformBelow(12));
    if (roll < 3) return fmt::format("{} poweroff {}", disk, m_rng.uniformBelow(12));
    if (roll < 4) return fmt::format("{} slow {}ms", disk, 2 * m_rng.uniformBetween(1, 29));
    return roll < 5 ? disk + " failing" : "disk all ok";
}

std::string FaultInjectionRun::drawFaultCommand(const std::vector<std::string>& kinds) {
    if (auto fault = drawTableFault(m_config.membership(), m_rng)) return *fault;
    if (m_usesMessageFaults && m_rng.withProbability(1, 2)) return drawMessageFault(kinds);
    if (m_usesDiskFaults && m_rng.withProbability(1, 3)) return drawDiskFault();
    if (m_usesMachineFaults && m_rng.withProbability(1, 3)) return drawMachineFault();
    return drawProcessFault();
}

}  // namespace qs::fuzz
