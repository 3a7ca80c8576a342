#include "engine/simulation/fuzz/storm_run.h"

namespace qs::campaign {

StormRun::StormRun(const SeedOptions& options, const Rng& rng, const sim::LabConfig& config)
    : JudgedRun(options, rng, config),
      m_badDisks(m_rng.chance(1, 2)),
      m_badMessages(m_rng.chance(2, 3)),
      m_badComputers(m_rng.chance(2, 3)) {}

std::string StormRun::anyOf(const NodeSet& nodes) {
    const std::vector<NodeId> all = nodes.nodes();
    return toString(all[m_rng.below(all.size())]);
}

std::string StormRun::anyLink() {
    const std::string to = m_rng.chance(1, 4) ? std::string("all") : anyNode();
    const std::string from = m_rng.chance(1, 4) ? std::string("all") : anyNode();
    return from + "->" + to;
}

std::string StormRun::drawProcessFault() {
    switch (m_rng.below(8)) {
        case 0:
        case 1:
            return "kill " + anyNode();
        case 2:
        case 3:
        case 4:
            return "restart all";
        case 5:
            return "freeze " + anyNode();
        default:
            return "thaw all";
    }
}

std::string StormRun::drawMessageFault(const std::vector<std::string>& kinds) {
    const std::string link = anyLink();
    const std::string kind = kinds[m_rng.below(kinds.size())];
    const std::string which = kind.empty() ? link : kind + ' ' + link;
    switch (m_rng.below(10)) {
        case 0:
        case 1:
        case 2:
            return "drop " + which;
        case 3:
        case 4:
            return "duplicate " + which;
        case 5:
            return "hold " + which;
        case 6:
            return "release all";
        case 7: {
            const std::string by = std::to_string(m_rng.between(1, 100));
            return "delay " + anyLink() + ' ' + by + "ms exp";
        }
        case 8:
            return "cut " + anyLink();
        default:
            return "heal all";
    }
}

std::string StormRun::drawComputerFault() {
    switch (m_rng.below(6)) {
        case 0:
        case 1:
            return "poweroff " + anyNode();
        case 2: {
            const std::string cost = std::to_string(m_rng.between(1, 20));
            return "slow " + anyNode() + ' ' + cost + "ms";
        }
        case 3: {
            const std::string speed = std::to_string(m_rng.between(700, 1400));
            return "drift " + anyNode() + ' ' + speed;
        }
        case 4:
            return "slow all ok";
        default:
            return "restart all";
    }
}

std::string StormRun::drawDiskFault() {
    const std::string disk = "disk " + anyNode();
    switch (m_rng.below(6)) {
        case 0:
            return disk + " crash " + std::to_string(m_rng.below(12));
        case 1:
        case 2:
            return disk + " poweroff " + std::to_string(m_rng.below(12));
        case 3:
            return disk + " slow " + std::to_string(m_rng.between(2, 30));
        case 4:
            return disk + " failing";
        default:
            return "disk all ok";
    }
}

std::string StormRun::drawStormFault(const std::vector<std::string>& kinds) {
    if (m_badMessages && m_rng.chance(1, 2)) return drawMessageFault(kinds);
    if (m_badDisks && m_rng.chance(1, 3)) return drawDiskFault();
    if (m_badComputers && m_rng.chance(1, 3)) return drawComputerFault();
    return drawProcessFault();
}

}  // namespace qs::campaign
