// `quorumscope fuzz`, which runs a campaign of random faults.
#include <ctime>
#include <iostream>

#include "engine/base/mutant.h"
#include "engine/simulation/cli/report.h"
#include "engine/simulation/cli/scenario_files.h"
#include "engine/simulation/cli/subcommand.h"
#include "engine/simulation/fuzz/fuzz_campaign.h"
#include "engine/simulation/scenario/line_reader.h"

namespace qs::cli {

namespace {

/// The maximum number of failures to shrink per campaign. Further failures most likely have the same cause.
constexpr std::size_t MaxFailuresToShrink = 3;

struct FuzzCommandOptions {
    fuzz::FuzzOptions campaign;
    std::string seeds = "1..20";
    std::string protocol = "zab";
    std::string outputDirectory;
    bool printsJson = false;
};

/// Returns the deliberate bug that the test driver has enabled, or null if there is none.
const Mutant* activeMutant() {
    for (const Mutant& mutant : mutants())
        if (isMutantActive(mutant.name)) return &mutant;
    return nullptr;
}

Result<fuzz::FuzzOptions> campaignOf(const FuzzCommandOptions& options) {
    const std::string& range = options.seeds;
    const auto dots = range.find("..");
    const auto first = dots == std::string::npos ? std::nullopt : scenario::parseNumber(range.substr(0, dots));
    const auto last = first ? scenario::parseNumber(range.substr(dots + 2), *first) : std::nullopt;
    if (!last) return Error{"--seeds", "expected A..B with A <= B, found " + range};

    fuzz::FuzzOptions out = options.campaign;
    out.firstSeed = *first;
    out.lastSeed = *last;
    out.protocol = parseProtocol(options.protocol).value();
    // The campaign stops at the first violation of the invariant that must detect the mutant.
    if (const Mutant* mutant = activeMutant()) out.targetCheckId = mutant->killingCheckerId;
    if (out.injectsAtRequests && out.useRecipes) return Error{{}, "--inject cannot be combined with --recipes"};
    if (traitsOf(out.protocol).hasLeader) return out;

    const std::string requirement = " requires --protocol " + protocolKeywords(&ProtocolTraits::hasLeader);
    if (out.useRecipes) return Error{{}, "--recipes" + requirement};
    if (out.isProductionOnly) return Error{{}, "--server-settings" + requirement};
    if (out.injectsAtRequests) return Error{{}, "--inject" + requirement};
    return out;
}

/// Returns the command that repeats a seed of the campaign, without the option --seeds.
std::string replayCommandOf(const fuzz::FuzzOptions& campaign) {
    const Mutant* mutant = activeMutant();
    std::string out = mutant ? "quorumscope-sim-mutants" : "quorumscope";
    out += " fuzz --servers " + std::to_string(campaign.replicaCount);
    if (campaign.protocol != DefaultProtocol) out += " --protocol " + std::string(toString(campaign.protocol));
    if (campaign.isProductionOnly) out += " --server-settings";
    if (campaign.injectsAtRequests) out += " --inject";
    if (campaign.useRecipes) out += " --recipes";
    if (mutant) out += " --mutant " + std::string(mutant->name);
    return out;
}

Result<void> saveFailures(const std::string& directory, const fuzz::FuzzResult& result) {
    for (const auto& failure : result.failures) {
        // A failed check on the fuzzer itself has no scenario to save.
        if (failure.reproducingScenario.empty()) continue;
        QS_TRY(saveScenario(directory, scenarioFileName(failure), failure.reproducingScenario));
    }
    return {};
}

Result<int> runCampaign(const FuzzCommandOptions& options) {
    const auto campaign = campaignOf(options);
    QS_TRY(campaign);

    const std::clock_t begin = std::clock();
    fuzz::FuzzResult result = fuzz::runFuzzCampaign(*campaign);
    const double cpuSeconds = static_cast<double>(std::clock() - begin) / CLOCKS_PER_SEC;
    const bool savesFailures = !options.outputDirectory.empty();
    if (savesFailures) result.shrinkFailures(MaxFailuresToShrink);

    const std::string replay = replayCommandOf(*campaign);
    if (options.printsJson) {
        std::cout << toJson(result, replay, cpuSeconds, options.outputDirectory) << "\n";
    } else {
        std::cout << describe(result, replay);
    }
    if (savesFailures) QS_TRY(saveFailures(options.outputDirectory, result));

    if (!result.failures.empty()) return ExitViolation;
    return result.lowActivitySeeds.empty() ? 0 : ExitFailed;
}

}  // namespace

Subcommand addFuzzCommand(Command program) {
    const auto options = std::make_shared<FuzzCommandOptions>();
    const Command command =
        program.addCommand("fuzz", "Inject random faults into simulated ensembles, one run per seed",
                           "Examples:\n"
                           "  quorumscope fuzz --seeds 1..500 --servers 5\n"
                           "  quorumscope fuzz --protocol raft --seeds 1..100 --output failures\n\n"
                           "Each run has client load, and is checked against all invariants. The report gives\n"
                           "the command that replays each failed seed. To test your own program, use fault-test.\n\n"
                           "Exit codes:\n"
                           "  0  No invariant was violated\n"
                           "  1  A run had too little activity to test anything\n"
                           "  2  The input is invalid, or the output cannot be written\n"
                           "  3  An invariant was violated");
    std::vector<std::string> protocols;
    for (const Protocol each : AllProtocols)
        protocols.emplace_back(toString(each));

    fuzz::FuzzOptions& campaign = options->campaign;
    command.addOption("--seeds", "A..B", "Range of seeds (default: 1..20)", anyText(options->seeds));
    command.addOption("--servers", "N", "Number of replicas that vote, 1 to 9 (default: 3)",
                      integer(campaign.replicaCount, 1, 9));
    command.addOption("--protocol", "PROTOCOL", (protocolKeywords() + " (default: zab)").c_str(),
                      oneOf(options->protocol, protocols));
    command.addFlag("--recipes", "Run recipe clients and check for stale fencing tokens and duplicate names",
                    campaign.useRecipes);
    command.addFlag("--server-settings", "Use only the production settings and limits of a server process",
                    campaign.isProductionOnly);
    command.addFlag("--inject", "Also inject faults at selected client requests", campaign.injectsAtRequests);
    command.addOption("--output", "DIR",
                      "Save failing seeds as scenarios in this directory and minimize the first three",
                      fileName(options->outputDirectory));
    command.addFlag("--hash", "", campaign.hashAllTraces).group("");  // The tests compare the traces of two builds.
    command.addFlag("--json", "Print JSON instead of text", options->printsJson);
    return {command, [options] { return runCampaign(*options); }};
}

}  // namespace qs::cli
