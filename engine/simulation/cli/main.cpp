// quorumscope-sim, the test driver. It offers the subcommands of `quorumscope` that need only the engine, for builds
// without Qt, with other compilers, or with mutants. Its `run` is `quorumscope run --fast`. It is not installed.
#include <clocale>

#include "engine/base/io/standard_streams.h"
#include "engine/base/mutant.h"
#include "engine/simulation/cli/fast_run.h"
#include "engine/simulation/cli/input_file.h"
#include "engine/simulation/cli/subcommand.h"

namespace {

using namespace qs;

#ifdef QS_MUTANTS
constexpr const char* Program = "quorumscope-sim-mutants";
#else
constexpr const char* Program = "quorumscope-sim";
#endif

Result<int> playFile(const cli::FastRunOptions& options) {
    const auto text = cli::InputFile::open(options.scenarioFile, "scenario", scenario::MaxScenarioBytes);
    if (!text) return text.error();
    const auto branches = scenario::parseBranches(text->bytes(), options.scenarioFile, options.selection);
    if (!branches) return branches.error();
    return cli::playAtFullSpeed(options, *branches);
}

cli::Subcommand addRunCommand(cli::Command program) {
    const auto options = std::make_shared<cli::FastRunOptions>();
    const cli::OptionValue seed =
        cli::integer([options](std::uint64_t value) { options->selection.seed = value; }, 0, UINT64_MAX);
    const cli::Command command = program.addCommand("run", "Run a scenario, as `quorumscope run --fast` does");
    command.addOption("FILE", "", "Scenario file", cli::anyText(options->scenarioFile)).required();
    command.addOption("--seed", "N", "Override the scenario's seed", seed);
    command.addOption("--recording", "FILE", "Write a recording to FILE", cli::fileName(options->recordingFile));
    command.addOption("--trace-json", "FILE", "Write the trace to FILE as JSON Lines",
                      cli::fileName(options->traceJsonFile));
    cli::addFastRunOptions(command, *options);
    return {command, [options] { return playFile(*options); }};
}

int dispatch(int argc, char** argv) {
    cli::CommandLine line(Program, "Runs the simulator's subcommands of quorumscope in tests.");
    const cli::Command program = line.root();
    const std::vector<cli::Subcommand> subcommands{
        addRunCommand(program),        cli::addCompareCommand(program).subcommand,
        cli::addFuzzCommand(program),  cli::addModelCheckCommand(program),
        cli::addTraceCommand(program), cli::addCheckCommand(program),
        cli::addListCommand(program)};
    std::string mutant;
    if (!mutants().empty()) {
        for (const cli::Subcommand& each : subcommands)
            each.command.addOption("--mutant", "NAME", "Enable this injected bug", cli::anyText(mutant));
    }
    if (const auto exitCode = line.parseOrReport(argc, argv)) return *exitCode;

    return cli::runAction(Program, [&]() -> Result<int> {
        if (!activateMutant(mutant)) return Error{"--mutant", "no such mutant: " + mutant};
        const auto selected = std::ranges::find(subcommands, line.selected(), &cli::Subcommand::command);
        if (selected == subcommands.end()) return Error{{}, "expected a subcommand; see --help"};
        return selected->action();
    });
}

}  // namespace

// NOLINTNEXTLINE(bugprone-exception-escape): Any other exception is a bug, which should produce a core dump.
int main(int argc, char** argv) {
    io::prepareStandardStreams();
    // Use the user's locale, as the GUI does. Traces must be identical in every locale (determinism check M-01).
    std::setlocale(LC_ALL, "");
    return io::finishStandardOutput(Program, dispatch(argc, argv));
}
