// `quorumscope list`, which prints the built-in scenarios or the checks.
#include <algorithm>
#include <filesystem>
#include <iostream>
#include <nlohmann/json.hpp>

#include "engine/base/format.h"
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
    bool printsJson = false;
};

void printEntry(const std::string& text, const nlohmann::ordered_json& json, bool asJson) {
    std::cout << (asJson ? toPrintableJson(json) : toPrintable(text)) << "\n";
}

Result<int> listScenarios(bool asJson) {
    const std::string directory = findResourceDirectory("scenarios").string();
    std::vector<std::string> files;
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator(directory, error))
        if (entry.path().extension() == ".scenario") files.push_back(entry.path().string());
    if (error) return Error{directory, error.message()};

    std::ranges::sort(files);
    for (const std::string& file : files) {
        const auto parsed = readScenario(file);
        QS_TRY(parsed);
        printEntry(file + "  " + parsed->name.text, {{"file", file}, {"title", parsed->name.text}}, asJson);
    }
    return 0;
}

int listChecks(bool asJson) {
    std::vector<trace::CheckerStatus> checks;
    for (const Protocol protocol : AllProtocols) {
        for (const trace::CheckerStatus& each : invariants::initialStatuses(protocol))
            if (!std::ranges::contains(checks, each.id, &trace::CheckerStatus::id)) checks.push_back(each);
    }
    const fuzz::FuzzerSelfChecks selfChecks;
    checks.append_range(selfChecks.statuses());

    for (const trace::CheckerStatus& check : checks) {
        printEntry(fmt::format("{}  {}: {}", check.id, check.name, check.description),
                   {{"id", check.id}, {"name", check.name}, {"description", check.description}}, asJson);
    }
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
    if (options.what == "scenarios") return listScenarios(options.printsJson);
    if (options.what == "checks") return listChecks(options.printsJson);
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
    command.addFlag("--json", "Print JSON, one object per line", options->printsJson);
    return {command, [options] { return printList(*options); }};
}

}  // namespace qs::cli
