// Base of the runs of a swarm over Paxos, over the AP store and with recipes: the faults that strike them.
#pragma once

#include <string>
#include <vector>

#include "engine/simulation/fuzz/judged_run.h"

namespace qs::campaign {

class StormRun : protected JudgedRun {
protected:
    static constexpr VirtualTime Slice = VirtualTime::ofMs(10);
    static constexpr VirtualTime LongestStorm = VirtualTime::ofMs(4000);

    StormRun(const SeedOptions& options, const Rng& rng, const sim::LabConfig& config);

    std::string anyOf(const NodeSet& nodes);
    std::string anyNode() { return anyOf(m_config.membership().all()); }
    std::string anyLink();

    /// Draws a command that brings or ends a fault. `kinds`: kinds of messages that a fault may single out; an empty
    /// one stands for all.
    std::string drawStormFault(const std::vector<std::string>& kinds);

    // Kinds of faults that this seed uses, beside crashes and freezes.
    bool m_badDisks = false;
    bool m_badMessages = false;
    bool m_badComputers = false;

private:
    std::string drawProcessFault();
    std::string drawMessageFault(const std::vector<std::string>& kinds);
    std::string drawComputerFault();
    std::string drawDiskFault();
};

}  // namespace qs::campaign
