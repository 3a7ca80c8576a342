// The `ensemble` line of a scenario: the configuration of a Lab as words KEY=VALUE.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/simulation/scenario/line_reader.h"
#include "engine/simulation/simulator/simulator.h"

namespace qs::scenario {

using Weights = std::map<NodeId, std::uint32_t>;
using Groups = std::vector<NodeSet>;

/// Text forms of weights ("1:2,3:0", node:weight) and of groups ("1,2|3,4,5"). Membership::problem()
/// checks whether they fit the voters.
std::optional<Weights> parseWeights(std::string_view text);
std::string formatWeights(const Weights& weights);
std::optional<Groups> parseGroups(std::string_view text);
std::string formatGroups(const Groups& groups);

/// Reads the protocol and the settings after `ensemble`, up to the end of the line.
void readEnsemble(LineReader& in, sim::SimulatorConfig& config);
/// Reads a whole `ensemble` line. Errors: the place is "line:column", and the text says what was expected there.
Result<sim::SimulatorConfig> parseEnsembleLine(std::string_view line);
/// Writes a whole `ensemble` line without a line end. Rare settings appear only if they differ from the default.
std::string formatEnsembleLine(const sim::SimulatorConfig& config);

}  // namespace qs::scenario
