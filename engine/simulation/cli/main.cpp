// quorumscope-sim, the test driver. It offers the subcommands of `quorumscope` that need only the engine, for builds
// without Qt, with other compilers, or with mutants. Its `run` is `quorumscope run --fast`. It is not installed.
#include <clocale>
#include <iostream>

#include "engine/base/io/read_text.h"
#include "engine/base/io/standard_streams.h"
#include "engine/base/mutant.h"
#include "engine/simulation/cli/fast_run.h"
#include "engine/simulation/cli/subcommand.h"
#include "engine/simulation/cli/trace_file.h"

namespace {

using namespace qs;

#ifdef QS_MUTANTS
constexpr const char* Program = "quorumscope-sim-mutants";
#else
constexpr const char* Program = "quorumscope-sim";
#endif

Result<int> playFile(const cli::FastRunOptions& options) {
    const auto text = io::readText(options.scenarioFile, scenario::MaxScenarioBytes, io::PipePolicy::Allow);
    QS_TRY(text);
    const auto branches = scenario::parseBranches(*text, options.scenarioFile, options.selection);
    QS_TRY(branches);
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

using RecordingReader = decltype(&cli::printTrace);

/// `quorumscope` also takes the name of a cluster, and does not load the whole file.
Result<int> readRecording(const std::string& file, RecordingReader read, bool asJson) {
    constexpr std::size_t MaxBytes = 1UZ << 31U;
    auto bytes = io::readFile(file, MaxBytes);
    QS_TRY(bytes);
    auto parsed = cli::parseRecording(std::move(bytes).value());
    if (!parsed) return Error{file, parsed.error().message()};

    trace::Recording recording = std::move(parsed).value();
    const Result<int> exitCode = read(recording, asJson, std::cout);
    if (!exitCode) return Error{file, exitCode.error().message()};
    return *exitCode;
}

cli::Subcommand addHistoryCommand(cli::Command history, const char* name, RecordingReader read) {
    const auto file = std::make_shared<std::string>();
    const auto asJson = std::make_shared<bool>();
    const cli::Command command = history.addCommand(name, "See `quorumscope help history`");
    command.addOption("FILE", "", "A recording", cli::anyText(*file)).required();
    command.addFlag("--json", "Print JSON", *asJson);
    return {command, [=] { return readRecording(*file, read, *asJson); }};
}

int dispatch(int argc, char** argv) {
    cli::CommandLine line(Program, "Runs the simulator's subcommands of quorumscope in tests.");
    const cli::Command program = line.root();
    const cli::Command history = program.addCommand("history", "Read a recording");
    const std::vector<cli::Subcommand> subcommands{addRunCommand(program),
                                                   cli::addCompareCommand(program).subcommand,
                                                   cli::addFuzzCommand(program),
                                                   cli::addModelCheckCommand(program),
                                                   addHistoryCommand(history, "trace", cli::printTrace),
                                                   addHistoryCommand(history, "check", cli::checkTrace),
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
