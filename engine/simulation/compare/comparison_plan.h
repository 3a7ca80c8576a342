// The plan of a comparison and its text format: two to four systems, one workload, and one shared command list.
//
//   comparison = scenario TEXT               the name, as in a scenario file (GRAMMAR.md)
//                system PROTOCOL SETTING...  two to four lines, like `ensemble` lines, with equal node counts;
//                                            see SystemPlan for read=sync
//                [ load SETTING... ]         see Workload
//                step...
//   step       = COMMAND | at TIME [COMMAND] | after TIME [COMMAND] | wait TIME | say TEXT
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/base/bilingual_text.h"
#include "engine/base/result.h"
#include "engine/simulation/compare/workload.h"
#include "engine/simulation/simulator/simulator.h"

namespace qs::compare {

/// The configuration and read mode of one system.
struct SystemPlan {
    simulator::SimulatorConfig config;
    /// Readers send a sync before each read (`read=sync`). Requires ProtocolTraits::hasLeader.
    bool syncsBeforeReads = false;
};

struct ComparisonPlan {
    BilingualText name;
    std::vector<SystemPlan> systems;
    Workload workload;
    std::vector<TimedCommand> script;  ///< Commands for all systems, in chronological order.
    VirtualTime endTime;
};

/// Parses a comparison file. Error locations have the form "file:line" or "file:line:column".
Result<ComparisonPlan> parsePlan(std::string_view text, const std::string& file);
/// Formats the arguments of a `system` line.
std::string format(const SystemPlan& system);

}  // namespace qs::compare
