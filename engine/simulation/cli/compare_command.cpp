// `quorumscope compare`, as far as it prints text. The application adds the option --output.
#include <iostream>

#include "engine/base/io/output_file.h"
#include "engine/base/io/read_text.h"
#include "engine/simulation/cli/compare_report.h"
#include "engine/simulation/cli/deployment_report.h"
#include "engine/simulation/cli/subcommand.h"
#include "engine/simulation/scenario/scenario.h"

namespace qs::cli {

namespace {

struct CompareOptions {
    std::string file;
    std::vector<std::string> deployments;
    std::string jepsenPrefix;
    bool printsJson = false;
};

Result<int> compareSystems(const CompareOptions& options) {
    const auto text = io::readText(options.file, scenario::MaxScenarioBytes, io::PipePolicy::Allow);
    QS_TRY(text);
    const auto plan = compare::parsePlan(*text, options.file);
    QS_TRY(plan);

    compare::Comparison comparison(*plan);
    do {
        comparison.runSlice(plan->endTime);
        for (compare::ComparedSystem& system : comparison.systems())
            system.takeBatch();  // Discard the unused trace to bound memory use.
        if (const auto exceeded = comparison.exceededLimit()) return Error{options.file, *exceeded};
    } while (comparison.now() < plan->endTime);

    std::cout << (options.printsJson ? toJson(comparison) + "\n" : describe(comparison));
    if (!options.jepsenPrefix.empty()) {
        int number = 0;
        for (const compare::ComparedSystem& system : comparison.systems())
            QS_TRY(io::saveFile(options.jepsenPrefix + "-" + std::to_string(++number), historyJsonLines(system)));
    }
    return comparison.hasViolation() ? ExitViolation : 0;
}

Result<int> compareDeployments(const CompareOptions& options) {
    const auto deployments = compare::parseDeployments(options.deployments);
    QS_TRY(deployments);

    std::vector<compare::DeploymentResult> results;
    for (const compare::Deployment& deployment : *deployments)
        results.push_back(compare::measure(deployment));

    std::cout << (options.printsJson ? toJson(results) + "\n" : describe(results));
    return std::ranges::any_of(results, &compare::DeploymentResult::hasViolation) ? ExitViolation : 0;
}

Result<int> runComparison(const CompareOptions& options) {
    if (!options.deployments.empty()) return compareDeployments(options);
    if (options.file.empty()) return Error{{}, "compare needs a FILE or --sites; see quorumscope compare --help"};
    return compareSystems(options);
}

}  // namespace

CompareCommand addCompareCommand(Command program) {
    const auto options = std::make_shared<CompareOptions>();
    const Command command = program.addCommand(
        "compare", "Compare systems under the same faults, or deployments across data centers",
        "A DEPLOYMENT places servers in the sites East, West and North:\n"
        "  [PROTOCOL] N[+N[+N]] [observers=N+N+N] [leader=SITE] [readonly=on] [round-trips=T,T,T]\n"
        "The first numbers are the voters. The round trips are East-West, East-North and West-North\n"
        "(default: 60ms,20ms,50ms).\n\n"
        "Examples:\n"
        "  quorumscope compare partition.comparison\n"
        "  quorumscope compare --sites 3+2 --sites 2+2+1\n"
        "  quorumscope compare --sites 3+2 --sites 2+2+1 --output slide.png");
    const Option file = command.addOption("FILE", "", "Comparison file", fileName(options->file));
    const Option jepsen = command.addOption(
        "--jepsen", "PREFIX", "Write each system's client history in Jepsen format to files with this prefix",
        fileName(options->jepsenPrefix));
    command
        .addOption("--sites", "DEPLOYMENT", "Fail and isolate each site of this deployment; may be given twice",
                   appendedTo(options->deployments))
        .repeatable()
        .excludes(file)
        .excludes(jepsen);
    command.addFlag("--json", "Print JSON instead of text", options->printsJson);
    return {.subcommand = {command, [options] { return runComparison(*options); }},
            .deployments = {options, &options->deployments}};
}

}  // namespace qs::cli
