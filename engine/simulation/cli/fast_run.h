// `quorumscope run --fast`, which plays a scenario in the simulator at full speed. No clock or socket is involved, so
// the same file always produces the same trace.
#pragma once

#include <string>
#include <vector>

#include "engine/base/cli/command_line.h"
#include "engine/simulation/scenario/selection.h"

namespace qs::cli {

/// Each output file is written only if its name is not empty.
struct FastRunOptions {
    std::string scenarioFile;
    scenario::Selection selection;
    std::string recordingFile;
    std::string traceJsonFile;  ///< Only the test driver sets this, to compare a recording with the original trace.
    std::string transcriptFile;
    bool printsJson = false;
};

/// Adds --branch, --param and --transcript. The caller adds the scenario file, --seed and --recording, which
/// the other kinds of run have too.
void addFastRunOptions(Command run, FastRunOptions& out);

/// Plays each of the selected `branches`, prints its result, and writes the output files. Returns the worst exit code.
Result<int> playAtFullSpeed(const FastRunOptions& options, const std::vector<scenario::Scenario>& branches);

}  // namespace qs::cli
