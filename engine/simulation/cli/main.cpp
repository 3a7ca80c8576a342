// quorumscope-sim: runs the simulator headless, fuzzes and model-checks the protocols, and reads recorded traces.
//
// Exit codes:
// 0: success
// 1: an expectation failed, or a fuzz seed had too little activity
// 2: invalid input, or an output file could not be written
// 3: an invariant was violated, or a QS_CHECK failed
#include <clocale>
#include <ctime>
#include <filesystem>
#include <iostream>

#include "engine/base/cli/command_line.h"
#include "engine/base/io/output_file.h"
#include "engine/base/io/standard_streams.h"
#include "engine/base/mutant.h"
#include "engine/base/platform/platform.h"
#include "engine/base/printable.h"
#include "engine/simulation/cli/compare_report.h"
#include "engine/simulation/cli/input_file.h"
#include "engine/simulation/cli/report.h"
#include "engine/simulation/cli/trace_file.h"
#include "engine/simulation/cli/trace_json.h"
#include "engine/simulation/fuzz/fuzz_campaign.h"
#include "engine/simulation/model_check/runner/model_checker.h"
#include "engine/simulation/scenario/line_reader.h"
#include "engine/simulation/scenario/scenario_runner.h"
#include "engine/trace/recording/recorder.h"

namespace {

using namespace qs;

constexpr int ExpectationFailed = 1;
constexpr int BadInput = 2;
constexpr int Violation = 3;
constexpr std::size_t MaxPipeBytes = std::size_t{1} << 31;  ///< Size limit for a trace read from a pipe.
/// Limits memory use, because `run` keeps the whole trace in memory.
constexpr std::uint64_t MaxTraceRecords = 10'000'000;
/// The maximum number of failures to shrink per campaign. Further failures most likely have the same cause.
constexpr std::size_t MaxFailuresToShrink = 3;
#ifdef QS_MUTANTS
constexpr const char* Program = "quorumscope-sim-mutants";
#else
constexpr const char* Program = "quorumscope-sim";
#endif

int reportError(const std::string& text) {
    std::cerr << Program << ": " << toPrintable(text) << "\n";
    return BadInput;
}

/// Writes a file, or does nothing if the path is empty. On failure, prints the error and returns false.
bool writeFile(const std::string& path, const std::string& bytes, io::FileAccess access = io::FileAccess::Default) {
    if (path.empty()) return true;
    const auto error = io::saveFile(path, bytes, access).failure();
    if (error) reportError(error->message());
    return !error;
}

// --- run -----------------------------------------------------------------------------------------------------------

struct RunOptions {
    std::string file;
    std::optional<std::uint64_t> seed;
    std::vector<std::string> settings;  ///< Parameter overrides, each as NAME=VALUE.
    std::string branch;                 ///< The branch to run, or empty for all branches.
    std::string trace;
    std::string traceJson;
    std::string transcript;
};

bool writeTrace(const RunOptions& options, scenario::ScenarioRunner& runner) {
    const trace::Batch batch = runner.takeBatch();
    const auto recording =
        options.trace.empty() ? std::string() : trace::encodeRecording(runner.simulator().ensembleSettings(), batch);
    if (!recording) return reportError(options.trace + ": " + recording.error().message()), false;
    std::string json;
    if (!options.traceJson.empty()) {
        // Keep a full copy of the trace tables, because the simulator evicts old entries from its own.
        trace::Tables tables;
        tables.setPaxosRoles(runner.simulator().ensembleSettings().paxosRules);
        tables.append(batch.texts, batch.txns);
        json = cli::toJsonLines(batch, tables);
    }
    return writeFile(options.trace, *recording, io::FileAccess::OwnerOnly) && writeFile(options.traceJson, json);
}

/// Runs one branch, writes the requested trace files, appends to `transcript` and prints the result. Returns the exit
/// code.
int runBranch(const RunOptions& options, const scenario::Scenario& s, std::string& transcript) {
    using TranscriptMode = scenario::ScenarioRunner::TranscriptMode;
    const bool keepsTrace = !options.trace.empty() || !options.traceJson.empty();
    scenario::ScenarioRunner runner(s, options.transcript.empty() ? TranscriptMode::Narration : TranscriptMode::Full);
    if (keepsTrace) runner.setTraceLimit(MaxTraceRecords, "for --trace and --trace-json");
    while (!runner.finished()) {
        runner.step();
        // Discard the trace as the run proceeds, because a day-long recording may not fit in memory.
        if (!keepsTrace) runner.takeBatch();
        runner.takeCommands();
        runner.takeResponses();
        runner.simulator().takeClientOutput();
    }
    transcript += toPrintableLines(runner.transcript());
    if (!writeTrace(options, runner)) return BadInput;
    std::cout << scenario::toText(s, runner.report());
    return runner.report().exitCode();
}

/// Reads a scenario and applies the --set overrides.
Result<scenario::Scenario> readScenario(const std::string& file, const std::vector<std::string>& values = {}) {
    scenario::ParameterOverrides settings;
    for (const std::string& set : values) {
        const auto equals = set.find('=');
        if (equals == std::string::npos || equals == 0) return Error{"--set", "expected NAME=VALUE, found " + set};
        settings.insert_or_assign(set.substr(0, equals), set.substr(equals + 1));
    }
    const auto text = cli::InputFile::open(file, "scenario", scenario::MaxScenarioBytes);
    if (!text) return text.error();
    return scenario::parse(text->bytes(), file, settings);
}

int run(const RunOptions& options) {
    for (const std::string& output : {options.trace, options.traceJson, options.transcript}) {
        std::error_code missing;
        if (std::filesystem::equivalent(options.file, output, missing))
            return reportError(output + ": the output would overwrite the scenario");
    }
    auto parsed = readScenario(options.file, options.settings);
    if (!parsed) return reportError(parsed.error().message());
    scenario::Scenario s = std::move(parsed).value();
    if (options.seed) s.config.seed = *options.seed;
    std::vector<scenario::Scenario> branches = scenario::expandBranches(s);
    if (!options.branch.empty()) {
        const auto chosen = scenario::findBranch(s.branches, options.branch);
        if (!chosen) return reportError(options.file + ": no such branch: " + options.branch);
        branches = {branches[*chosen]};
    }
    if (branches.size() > 1 && (!options.trace.empty() || !options.traceJson.empty()))
        return reportError(options.file + ": a trace can record only one branch; select one with --branch");
    int worst = 0;
    std::string transcript;
    for (const scenario::Scenario& branchScenario : branches) {
        if (branches.size() > 1) transcript += "=== " + toPrintable(branchScenario.name.text) + "\n";
        const int exitCode = runBranch(options, branchScenario, transcript);
        if (exitCode == BadInput) return BadInput;
        worst = std::max(worst, exitCode);
    }
    return writeFile(options.transcript, transcript) ? worst : BadInput;
}

// --- trace, check --------------------------------------------------------------------------------------------------

struct TraceFileOptions {
    std::string file;
    bool json = false;
};

int printTrace(const TraceFileOptions& options) {
    const auto stream = cli::InputFile::open(options.file, "trace", MaxPipeBytes);
    if (!stream) return reportError(stream.error().message());
    const auto error = cli::printTrace(stream->bytes(), options.json, std::cout).failure();
    std::cout.flush();
    return error ? reportError(options.file + ": " + error->message()) : 0;
}

int checkTrace(const TraceFileOptions& options) {
    const auto stream = cli::InputFile::open(options.file, "trace", MaxPipeBytes);
    if (!stream) return reportError(stream.error().message());
    const auto checked = cli::checkTrace(stream->bytes());
    if (!checked) return reportError(options.file + ": " + checked.error().message());
    for (const auto& check : checked->checkerStatuses)
        std::cout << scenario::formatCheckStatus(check) << "\n";
    for (const auto& violation : checked->violations)
        std::cout << "record " << violation.recordSeq << " " << violation.checkerId << ": " << violation.text.english
                  << "\n";
    if (checked->isFromRecording)
        std::cout << "the file lacks the beginning of the run, so these results are those of the run itself\n";
    if (checked->isUnfinished) std::cout << "the file ends before the run, which is still running or was killed\n";
    const auto& checks = checked->checkerStatuses;
    const bool isViolated = std::ranges::any_of(checks, &trace::CheckerStatus::violationCount);
    const bool isChecked = std::ranges::any_of(checks, &trace::CheckerStatus::isObservable);
    std::cout << (isViolated  ? "violated: "
                  : isChecked ? "ok: "
                              : "not checked: ")
              << checked->recordCount << " records, " << toString(checked->endTime) << " of virtual time\n";
    return isViolated ? Violation : isChecked ? 0 : ExpectationFailed;
}

// --- fuzz ----------------------------------------------------------------------------------------------------------

struct FuzzArguments {
    fuzz::FuzzOptions options;
    std::string seeds = "1..20";
    std::string protocol = "zab";
    std::string out;
    bool json = false;
};

/// Parses "A..B". If the range is invalid, prints an error and returns false.
bool parseSeeds(const std::string& range, std::uint64_t& first, std::uint64_t& last) {
    const auto dots = range.find("..");
    const auto from = dots == std::string::npos ? std::nullopt : scenario::parseNumber(range.substr(0, dots));
    const auto to = from ? scenario::parseNumber(range.substr(dots + 2), *from) : std::nullopt;
    if (!to) reportError("--seeds: expected A..B with A <= B, found " + range);
    first = from.value_or(0);
    last = to.value_or(0);
    return to.has_value();
}

/// Returns the ID of the invariant that must detect the mutant (a deliberately injected bug), or an empty string if no
/// mutant is active. The fuzz campaign stops at the first violation of that invariant.
std::string killingInvariant(const std::string& mutant) {
    for (const Mutant& m : mutants())
        if (m.name == mutant) return std::string(m.killingCheckerId);
    return {};
}

bool createDirectory(const std::string& folder) {
    std::error_code error;
    std::filesystem::create_directories(folder, error);
    if (error) reportError(folder + ": " + error.message());
    return !error;
}

bool writeFailures(const std::string& folder, const fuzz::FuzzResult& result) {
    if (folder.empty() || result.failures.empty()) return true;
    if (!createDirectory(folder)) return false;
    for (const auto& failure : result.failures) {
        // A failed check on the fuzzer itself has no scenario to save.
        if (failure.reproducingScenario.empty()) continue;
        if (!writeFile(folder + "/" + cli::scenarioFileName(failure), failure.reproducingScenario)) return false;
    }
    return true;
}

int fuzz(FuzzArguments args, const std::string& mutant) {
    if (!parseSeeds(args.seeds, args.options.firstSeed, args.options.lastSeed)) return BadInput;
    args.options.targetCheckId = killingInvariant(mutant);
    args.options.protocol = parseProtocol(args.protocol).value();
    if (args.options.useRecipes && !traitsOf(args.options.protocol).hasLeader)
        return reportError("--recipes requires --protocol " + protocolKeywords(&ProtocolTraits::hasLeader));
    if (args.options.isProductionOnly && !traitsOf(args.options.protocol).hasLeader)
        return reportError("--production requires --protocol " + protocolKeywords(&ProtocolTraits::hasLeader));
    const std::clock_t begin = std::clock();
    fuzz::FuzzResult result = fuzz::runFuzzCampaign(args.options);
    const double cpu = static_cast<double>(std::clock() - begin) / CLOCKS_PER_SEC;
    if (!args.out.empty()) result.shrinkFailures(MaxFailuresToShrink);
    std::string replay = std::string(Program) + " fuzz --replicas " + std::to_string(args.options.replicaCount);
    if (args.options.protocol != DefaultProtocol) replay += " --protocol " + args.protocol;
    if (args.options.isProductionOnly) replay += " --production";
    if (args.options.useRecipes) replay += " --recipes";
    if (!mutant.empty()) replay += " --mutant " + mutant;
    std::cout << (args.json ? cli::toJson(result, replay, cpu, args.out) + "\n" : cli::describe(result, replay));
    if (!writeFailures(args.out, result)) return BadInput;
    if (!result.failures.empty()) return Violation;
    return result.lowActivitySeeds.empty() ? 0 : ExpectationFailed;
}

// --- model-check ---------------------------------------------------------------------------------------------------

struct ModelCheckArguments {
    model_check::ModelCheckOptions options;
    std::string file;
    std::vector<std::string> settings;
    std::string out;
    bool json = false;
};

int modelCheck(const ModelCheckArguments& args) {
    const auto parsed = readScenario(args.file, args.settings);
    if (!parsed) return reportError(parsed.error().message());
    const auto explored = model_check::modelCheck(*parsed, args.options);
    if (!explored) return reportError(explored.error().message());
    std::string file;
    if (explored->counterexample && !args.out.empty()) {
        if (!createDirectory(args.out)) return BadInput;
        file = args.out + "/model-check-" + explored->searchStats.violation->checkId + ".scenario";
        if (!writeFile(file, scenario::format(*explored->counterexample))) return BadInput;
    }
    std::cout << (args.json ? cli::toJson(*explored, file) + "\n" : cli::describe(*explored, file));
    return explored->searchStats.violation ? Violation : 0;
}

// --- compare -------------------------------------------------------------------------------------------------------

struct CompareArguments {
    std::string file;
    std::string history;
    bool json = false;
};

int compareSystems(const CompareArguments& args) {
    const auto text = cli::InputFile::open(args.file, "comparison", scenario::MaxScenarioBytes);
    if (!text) return reportError(text.error().message());
    const auto plan = compare::parsePlan(text->bytes(), args.file);
    if (!plan) return reportError(plan.error().message());
    compare::Comparison comparison(*plan);
    do {
        comparison.runSlice(plan->endTime);
        for (compare::ComparedSystem& system : comparison.systems())
            system.takeBatch();  // Discard the unused trace to bound memory use.
        if (const auto exceeded = comparison.exceededLimit()) return reportError(args.file + ": " + *exceeded);
    } while (comparison.now() < plan->endTime);
    std::cout << (args.json ? cli::toJson(comparison) + "\n" : cli::describe(comparison));
    int number = 0;
    for (const compare::ComparedSystem& system : comparison.systems()) {
        const std::string file = args.history + "-" + std::to_string(++number);
        if (!args.history.empty() && !writeFile(file, cli::historyJsonLines(system))) return BadInput;
    }
    const auto hasViolations = [](const compare::ComparedSystem& system) {
        return std::ranges::any_of(system.checkerStatuses(),
                                   [](const auto& check) { return check.violationCount > 0; });
    };
    return std::ranges::any_of(comparison.systems(), hasViolations) ? Violation : 0;
}

// --- list ----------------------------------------------------------------------------------------------------------

/// Returns the directory of the built-in scenarios. Searches the current directory, then the installed data directory,
/// then the source tree that contains the executable.
std::string findScenarioDirectory() {
    namespace fs = std::filesystem;
    const fs::path wanted = "resources/scenarios";
    std::error_code error;
    if (fs::is_directory(wanted, error)) return wanted.string();
    const fs::path program = platform::executablePath();
    const fs::path installed = program.parent_path().parent_path() / "share/quorumscope/scenarios";
    if (fs::is_directory(installed, error)) return installed.string();
    for (fs::path at = program.parent_path(); at.has_relative_path(); at = at.parent_path())
        if (fs::is_directory(at / wanted, error)) return (at / wanted).string();
    return wanted.string();
}

int listScenarios(const std::string& chosen) {
    std::error_code error;
    const std::string folder = chosen.empty() ? findScenarioDirectory() : chosen;
    std::vector<std::string> files;
    for (const auto& entry : std::filesystem::directory_iterator(folder, error)) {
        if (entry.path().extension() == ".scenario") files.push_back(entry.path().string());
    }
    if (error) return reportError(folder + ": " + error.message() + "; specify the directory with --scenarios");
    std::sort(files.begin(), files.end());
    for (const auto& file : files) {
        const auto parsed = readScenario(file);
        if (!parsed) return reportError(parsed.error().message());
        std::cout << toPrintable(file + "  " + parsed->name.text) << "\n";
    }
    return 0;
}

int list(const std::string& what, const std::string& folder) {
    if (what == "scenarios") return listScenarios(folder);
    if (what == "checks") {
        std::vector<trace::CheckerStatus> checks;
        for (const Protocol protocol : AllProtocols) {
            for (const trace::CheckerStatus& each : invariants::initialStatuses(protocol))
                if (std::ranges::count(checks, each.id, &trace::CheckerStatus::id) == 0) checks.push_back(each);
        }
        const fuzz::FuzzerSelfChecks meta;
        checks.insert(checks.end(), meta.statuses().begin(), meta.statuses().end());
        for (const auto& c : checks)
            std::cout << c.id << "  " << c.name << ": " << c.description << "\n";
        return 0;
    }
    for (const auto& m : mutants()) {
        std::cout << m.name << "  " << m.killingCheckerId << "  " << (m.referenceIds.empty() ? "-" : m.referenceIds)
                  << "  " << m.description;
        if (!m.equivalenceNote.empty()) std::cout << " (equivalent " << m.equivalenceNote << ")";
        std::cout << "\n";
    }
    return 0;
}

cli::OptionValue fileName(std::string& out) {
    return {[&out](const std::string& text) { return !(out = text).empty(); }, "a file name"};
}

cli::Command addRun(cli::Command program, RunOptions& out) {
    const cli::Command command = program.addCommand("run", "Run a scenario file");
    command.addOption("FILE", "", "The .scenario file to run", cli::anyText(out.file)).required();
    command.addOption("--seed", "N", "Override the scenario's seed",
                      cli::integer([&out](std::uint64_t seed) { out.seed = seed; }, 0, UINT64_MAX));
    command
        .addOption("--set", "NAME=VALUE", "Override a scenario parameter; may be repeated",
                   cli::appendedTo(out.settings))
        .repeatable();
    command.addOption("--branch", "NAME", "Run only this branch of the scenario", cli::anyText(out.branch));
    command.addOption("--trace", "OUT", "Write a recording to this file", fileName(out.trace));
    command.addOption("--trace-json", "OUT", "Write the trace to this file as JSON Lines", fileName(out.traceJson));
    command.addOption("--transcript", "OUT", "Write a human-readable transcript to this file",
                      fileName(out.transcript));
    return command;
}

cli::Command addFuzz(cli::Command program, FuzzArguments& out) {
    const cli::Command command = program.addCommand("fuzz", "Inject random faults under client load, one run per seed");
    command.addOption("--seeds", "A..B", "Range of seeds (default: 1..20)", cli::anyText(out.seeds));
    command.addOption("--replicas", "N", "Number of voters, 1 to 9 (default: 3)",
                      cli::integer(out.options.replicaCount, 1, 9));
    std::vector<std::string> protocols;
    for (const Protocol each : AllProtocols)
        protocols.emplace_back(toString(each));
    command.addOption("--protocol", "PROTOCOL", (protocolKeywords() + " (default: zab)").c_str(),
                      cli::oneOf(out.protocol, protocols));
    command.addFlag("--recipes", "Run recipe clients and check for stale fencing tokens and duplicate names",
                    out.options.useRecipes);
    command.addFlag("--production", "Use only the settings and limits of a server process",
                    out.options.isProductionOnly);
    command.addOption("--out", "DIR", "Save failing seeds as scenarios in this directory and minimize the first three",
                      fileName(out.out));
    command.addFlag("--hash", "Print a hash of each seed's trace", out.options.hashAllTraces);
    command.addFlag("--json", "Print JSON instead of text", out.json);
    return command;
}

cli::Command addModelCheck(cli::Command program, ModelCheckArguments& out) {
    const cli::Command command = program.addCommand(
        "model-check", "Explore all executions from a scenario's final state, up to a given depth",
        "Bounds are scenario parameters and default to 0: crashes, resets, transactions, timeouts (initLimit, "
        "leaderTick, syncLimit, redial) and resends. The scenario can set up the initial state with deliver KIND A->B, "
        "fire TIMER N, disk N sync, kill N, restart N, reset A<->B, client NAME at N, `expect leader` and `expect "
        "converged`.");
    command
        .addOption("--scenario", "FILE", "The scenario that defines the initial state and the bounds",
                   cli::anyText(out.file))
        .required();
    command.addOption("--depth", "N", "Maximum number of events per execution (default: 8)",
                      cli::integer(out.options.maxDepth));
    command.addOption("--states", "N", "Stop after this many distinct states (default: 50000000)",
                      cli::integer(out.options.maxStates, 1, 2'000'000'000));
    command
        .addOption("--set", "NAME=VALUE", "Override a bound in the scenario; may be repeated",
                   cli::appendedTo(out.settings))
        .repeatable();
    command.addOption("--out", "DIR", "Save the counterexample scenario in this directory", fileName(out.out));
    command.addFlag("--json", "Print JSON instead of text", out.json);
    return command;
}

cli::Command addCompare(cli::Command program, CompareArguments& out) {
    const cli::Command command =
        program.addCommand("compare", "Compare two to four systems under the same workload and faults");
    command.addOption("FILE", "", "The .comparison file to run", cli::anyText(out.file)).required();
    command.addOption("--history", "PREFIX",
                      "Write each system's client history in Jepsen format to files with this prefix",
                      fileName(out.history));
    command.addFlag("--json", "Print JSON instead of text", out.json);
    return command;
}

int dispatch(int argc, char** argv) {
    const PrintableStreamFilter output(std::cout);
    cli::CommandLine line(
        Program, "Runs Quorumscope's deterministic simulator from the command line.",
        "Exit codes: 0 success, 1 expectation failed, 2 invalid input or write error, 3 invariant violated.");
    const cli::Command program = line.root();

    RunOptions runOptions;
    const cli::Command runCommand = addRun(program, runOptions);

    TraceFileOptions recorded;
    const cli::Command traceCommand = program.addCommand("trace", "Print a trace file, one record per line");
    const cli::Command checkCommand =
        program.addCommand("check", "Check a trace file against all invariants; exit 3 on a violation");
    for (const cli::Command command : {traceCommand, checkCommand})
        command
            .addOption("FILE", "", "A recording, such as a --trace file or a cluster's history",
                       cli::anyText(recorded.file))
            .required();
    traceCommand.addFlag("--json", "Print JSON Lines instead of text", recorded.json);

    FuzzArguments fuzzArguments;
    const cli::Command fuzzCommand = addFuzz(program, fuzzArguments);
    ModelCheckArguments modelCheckArguments;
    const cli::Command modelCheckCommand = addModelCheck(program, modelCheckArguments);
    CompareArguments compareArguments;
    const cli::Command compareCommand = addCompare(program, compareArguments);

    std::string mutant;
    std::string what;
    std::string folder;
    std::vector<std::string> kinds{"scenarios", "checks"};
#ifdef QS_MUTANTS
    kinds.emplace_back("mutants");
    for (const cli::Command command : {runCommand, fuzzCommand, modelCheckCommand})
        command.addOption("--mutant", "NAME", "Enable this injected bug", cli::anyText(mutant));
#endif
    const cli::Command listCommand = program.addCommand("list", "List the available scenarios or checks");
    listCommand.addOption("WHAT", "", "scenarios or checks", cli::oneOf(what, kinds)).required();
    listCommand.addOption("--scenarios", "DIR", "Scenario directory (default: the built-in scenarios)",
                          cli::anyText(folder));

    if (const auto exitCode = line.parseOrReport(argc, argv)) return *exitCode;
    if (!activateMutant(mutant)) return reportError("--mutant: no such mutant: " + mutant);
    const cli::Command selected = line.selected();
    if (selected == runCommand) return run(runOptions);
    if (selected == traceCommand) return printTrace(recorded);
    if (selected == checkCommand) return checkTrace(recorded);
    if (selected == fuzzCommand) return fuzz(fuzzArguments, mutant);
    if (selected == modelCheckCommand) return modelCheck(modelCheckArguments);
    if (selected == compareCommand) return compareSystems(compareArguments);
    if (selected == listCommand) return list(what, folder);
    return reportError("expected a subcommand; see --help");
}

}  // namespace

// NOLINTNEXTLINE(bugprone-exception-escape): Any other exception is a bug, which should produce a core dump.
int main(int argc, char** argv) {
    io::prepareStandardStreams();
    // Use the user's locale, as the GUI does. Traces must be identical in every locale (determinism check M-01).
    std::setlocale(LC_ALL, "");
    try {
        return io::finishStandardOutput(Program, dispatch(argc, argv));
    } catch (const CheckFailed& failed) {
        std::cerr << Program << ": " << toPrintableLines(failed.what()) << "\n";
        return Violation;
    } catch (const std::bad_alloc&) {
        return reportError("out of memory");
    }
}
