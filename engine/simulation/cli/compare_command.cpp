// `quorumscope compare`, as far as it prints text. The application adds the option --report.
#include <iostream>

#include "engine/base/io/output_file.h"
#include "engine/simulation/cli/compare_report.h"
#include "engine/simulation/cli/input_file.h"
#include "engine/simulation/cli/subcommand.h"
#include "engine/simulation/scenario/scenario.h"

namespace qs::cli {

namespace {

struct CompareOptions {
    std::string file;
    std::string historyPrefix;
    bool printsJson = false;
};

bool hasViolations(const compare::ComparedSystem& system) {
    return std::ranges::any_of(system.checkerStatuses(), [](const auto& check) { return check.violationCount > 0; });
}

Result<int> compareSystems(const CompareOptions& options) {
    const auto text = InputFile::open(options.file, "comparison", scenario::MaxScenarioBytes);
    if (!text) return text.error();
    const auto plan = compare::parsePlan(text->bytes(), options.file);
    if (!plan) return plan.error();

    compare::Comparison comparison(*plan);
    do {
        comparison.runSlice(plan->endTime);
        for (compare::ComparedSystem& system : comparison.systems())
            system.takeBatch();  // Discard the unused trace to bound memory use.
        if (const auto exceeded = comparison.exceededLimit()) return Error{options.file, *exceeded};
    } while (comparison.now() < plan->endTime);

    std::cout << (options.printsJson ? toJson(comparison) + "\n" : describe(comparison));
    if (!options.historyPrefix.empty()) {
        int number = 0;
        for (const compare::ComparedSystem& system : comparison.systems())
            QS_TRY(io::saveFile(options.historyPrefix + "-" + std::to_string(++number), historyJsonLines(system)));
    }
    return std::ranges::any_of(comparison.systems(), hasViolations) ? ExitViolation : 0;
}

}  // namespace

Subcommand addCompareCommand(Command program) {
    const auto options = std::make_shared<CompareOptions>();
    const Command command =
        program.addCommand("compare", "Compare two to four systems under the same workload and faults",
                           "Examples:\n"
                           "  quorumscope compare partition.comparison\n"
                           "  quorumscope compare partition.comparison --report report.html");
    command.addOption("FILE", "", "Comparison file", fileName(options->file)).required();
    command.addOption("--history", "PREFIX",
                      "Write each system's client history in Jepsen format to files with this prefix",
                      fileName(options->historyPrefix));
    command.addFlag("--json", "Print JSON instead of text", options->printsJson);
    return {command, [options] { return compareSystems(*options); }};
}

}  // namespace qs::cli
