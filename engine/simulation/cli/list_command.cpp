// `quorumscope list`, which prints the built-in scenarios or the checks.
#include <filesystem>
#include <iostream>

#include "engine/base/mutant.h"
#include "engine/base/printable.h"
#include "engine/simulation/cli/scenario_files.h"
#include "engine/simulation/cli/subcommand.h"
#include "engine/simulation/fuzz/fuzz_campaign.h"
#include "engine/simulation/scenario/scenario_runner.h"

namespace qs::cli {

namespace {

struct ListOptions {
    std::string what;
};

Result<int> listScenarios() {
    const std::string directory = findResourceDirectory("scenarios").string();
    std::vector<std::string> files;
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator(directory, error))
        if (entry.path().extension() == ".scenario") files.push_back(entry.path().string());
    if (error) return Error{directory, error.message()};

    std::ranges::sort(files);
    for (const std::string& file : files) {
        const auto parsed = readScenario(file);
        if (!parsed) return parsed.error();
        std::cout << toPrintable(file + "  " + parsed->name.text) << "\n";
    }
    return 0;
}

int listChecks() {
    std::vector<trace::CheckerStatus> checks;
    for (const Protocol protocol : AllProtocols) {
        for (const trace::CheckerStatus& each : invariants::initialStatuses(protocol))
            if (std::ranges::count(checks, each.id, &trace::CheckerStatus::id) == 0) checks.push_back(each);
    }
    const fuzz::FuzzerSelfChecks selfChecks;
    checks.insert(checks.end(), selfChecks.statuses().begin(), selfChecks.statuses().end());

    for (const trace::CheckerStatus& check : checks)
        std::cout << check.id << "  " << check.name << ": " << check.description << "\n";
    return 0;
}

int listMutants() {
    for (const Mutant& mutant : mutants()) {
        std::cout << mutant.name << "  " << mutant.killingCheckerId << "  "
                  << (mutant.referenceIds.empty() ? "-" : mutant.referenceIds) << "  " << mutant.description;
        if (!mutant.equivalenceNote.empty()) std::cout << " (equivalent " << mutant.equivalenceNote << ")";
        std::cout << "\n";
    }
    return 0;
}

Result<int> printList(const ListOptions& options) {
    if (options.what == "scenarios") return listScenarios();
    if (options.what == "checks") return listChecks();
    if (options.what == "mutants") return listMutants();
    return Error{{}, "expected scenarios or checks; to list clusters, run 'quorumscope cluster list'"};
}

}  // namespace

Subcommand addListCommand(Command program) {
    const auto options = std::make_shared<ListOptions>();
    const Command command = program.addCommand("list", "List the built-in scenarios or the checks",
                                               "Examples:\n"
                                               "  quorumscope list scenarios\n"
                                               "  quorumscope list checks");
    std::vector<std::string> kinds{"scenarios", "checks"};
    if (!mutants().empty()) kinds.emplace_back("mutants");
    command.addOption("WHAT", "", "scenarios or checks", oneOf(options->what, kinds));
    return {command, [options] { return printList(*options); }};
}

}  // namespace qs::cli
