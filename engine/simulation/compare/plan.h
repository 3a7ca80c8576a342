// The plan of a comparison and its text format: two to four systems, one workload, and one shared command list.
//
//   comparison = scenario TEXT               the name, as in a scenario file (resources/scenarios/GRAMMAR.md)
//                [ question TEXT ]           the question that the comparison answers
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

/// One of the systems: its servers, and how its clients read.
struct SystemPlan {
    sim::SimulatorConfig config;
    /// The readers send a sync before each read (`read=sync`). Requires: Protocol::Zab, which alone has one.
    bool syncsReads = false;
};

struct Plan {
    BilingualText name;
    BilingualText question;  ///< may be empty
    std::vector<SystemPlan> systems;
    Workload load;
    std::vector<TimedCommand> script;  ///< commands for all systems, in the order of their times
    VirtualTime end;
};

/// Errors: the place is "file:line" or "file:line:column".
Result<Plan> parsePlan(std::string_view text, const std::string& file);
/// The words behind `system`.
std::string format(const SystemPlan& system);
/// The text form, which gives the same plan.
std::string format(const Plan& plan);

}  // namespace qs::compare
