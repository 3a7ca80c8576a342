// `quorumscope model-check`, which explores all executions of a small ensemble.
#include <iostream>

#include "engine/simulation/cli/report.h"
#include "engine/simulation/cli/scenario_files.h"
#include "engine/simulation/cli/subcommand.h"
#include "engine/simulation/model_check/runner/model_checker.h"

namespace qs::cli {

namespace {

constexpr std::uint64_t MaxStateLimit = 2'000'000'000;

struct ModelCheckCommandOptions {
    model_check::ModelCheckOptions search;
    std::string scenarioFile;
    scenario::ParameterOverrides bounds;
    std::string outputDirectory;
    bool printsJson = false;
};

/// Returns the file of the built-in example `typed`, unless there is none or a file has that name.
std::string resolveExample(const std::string& typed) {
    const std::filesystem::path example = findResourceDirectory("model_check") / (typed + ".scenario");
    std::error_code error;
    if (std::filesystem::exists(typed, error) || !std::filesystem::exists(example, error)) return typed;
    return example.string();
}

Result<int> checkModel(const ModelCheckCommandOptions& options) {
    const auto initial = readScenario(resolveExample(options.scenarioFile), options.bounds);
    QS_TRY(initial);
    const auto explored = model_check::modelCheck(*initial, options.search);
    QS_TRY(explored);

    std::string savedFile;
    if (explored->counterexample && !options.outputDirectory.empty()) {
        const std::string name = "model-check-" + explored->searchStats.violation->checkId + ".scenario";
        const auto saved = saveScenario(options.outputDirectory, name, scenario::format(*explored->counterexample));
        QS_TRY(saved);
        savedFile = *saved;
    }

    std::cout << (options.printsJson ? toJson(*explored, savedFile) + "\n" : describe(*explored, savedFile));
    return explored->searchStats.violation ? ExitViolation : 0;
}

}  // namespace

Subcommand addModelCheckCommand(Command program) {
    const auto options = std::make_shared<ModelCheckCommandOptions>();
    const Command command =
        program.addCommand("model-check", "Explore all executions from a scenario's final state, up to a given depth",
                           "Examples:\n"
                           "  quorumscope model-check one_write --depth 20\n\n"
                           "Bounds are scenario parameters and default to 0: crashes, resets, transactions,\n"
                           "timeouts (initLimit, leaderTick, syncLimit, redial) and resends. The scenario can\n"
                           "set up the initial state with deliver KIND A->B, fire TIMER N, disk N sync, kill N,\n"
                           "restart N, reset A<->B, client NAME at N, `expect leader` and `expect converged`.\n\n"
                           "Exit codes:\n"
                           "  0  No invariant was violated\n"
                           "  2  The input is invalid, or the output cannot be written\n"
                           "  3  An invariant was violated");
    command
        .addOption("FILE", "",
                   "The scenario that defines the initial state and the bounds, or one of the examples all_down, "
                   "first_election, next_epoch, one_write and paxos",
                   anyText(options->scenarioFile))
        .required();
    command.addOption("--depth", "N", "Maximum number of events per execution (default: 8)",
                      integer(options->search.maxDepth));
    command.addOption("--states", "N", "Stop after this many distinct states (default: 50000000)",
                      integer(options->search.maxStates, 1, MaxStateLimit));
    command
        .addOption("--param", "NAME=VALUE", "Override a bound in the scenario; may be repeated",
                   parameterOverride(options->bounds))
        .repeatable();
    command.addOption("--output", "DIR", "Save the counterexample scenario in this directory",
                      fileName(options->outputDirectory));
    command.addFlag("--json", "Print JSON instead of text", options->printsJson);
    return {command, [options] { return checkModel(*options); }};
}

}  // namespace qs::cli
