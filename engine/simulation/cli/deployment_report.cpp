#include "engine/simulation/cli/deployment_report.h"

#include <nlohmann/json.hpp>

#include "engine/base/enum_names.h"
#include "engine/base/format.h"
#include "engine/base/printable.h"
#include "engine/simulation/compare/deployment_text.h"

namespace qs::cli {

namespace {

using compare::DeploymentResult;
using compare::OutageResult;
using compare::SiteService;
using DeploymentResults = std::span<const DeploymentResult>;
using CellText = std::function<std::string(const DeploymentResult&)>;

/// Pads the cells to the width of the longest possible texts.
std::string tableRow(const std::string& title, const std::vector<std::string>& cells) {
    std::string out = fmt::format("{:<29}", title);
    for (const std::string& cell : cells)
        out += fmt::format("{:<24}", cell);
    out.erase(out.find_last_not_of(' ') + 1);
    return out + '\n';
}

std::string tableRow(const std::string& title, DeploymentResults results, const CellText& textOf) {
    std::vector<std::string> cells;
    for (const DeploymentResult& result : results)
        cells.push_back(textOf(result));
    return tableRow(title, cells);
}

std::string tableHeading(const std::string& title, DeploymentResults results) {
    std::vector<std::string> letters;
    letters.reserve(results.size());
    for (std::size_t i = 0; i < results.size(); ++i)
        letters.push_back(compare::deploymentLetter(i));
    return '\n' + tableRow(title, letters);
}

std::string availabilityTable(const std::string& title, DeploymentResults results, compare::Service service) {
    std::string out = tableHeading(title, results);
    for (const compare::Outage& outage : compare::AllOutages) {
        const auto isMeasured = [&](const DeploymentResult& result) { return result.find(outage) != nullptr; };
        if (std::ranges::none_of(results, isMeasured)) continue;

        out += tableRow("  " + outageTitle(outage).english, results, [&](const DeploymentResult& result) {
            return servedSitesText(result.deployment, result.find(outage), service).english;
        });
    }
    return out;
}

std::string latencyTable(DeploymentResults results) {
    std::string out = tableHeading("Median write latency", results);
    for (std::size_t site = 0; site < Sites::MaxCount; ++site) {
        const auto hasServers = [&](const DeploymentResult& result) { return result.deployment.hasServers(site); };
        if (std::ranges::none_of(results, hasServers)) continue;

        out += tableRow(fmt::format("  Client in {}", DefaultSiteNames[site]), results, [&](const auto& result) {
            const std::optional<VirtualTime> latency = result.find({})->sites[site].writeLatency;
            return latency ? describeDuration(*latency) : std::string("-");
        });
    }
    return out;
}

nlohmann::json microsecondsOrNull(const std::optional<VirtualTime>& time) {
    return time ? nlohmann::json(time->us) : nlohmann::json();
}

nlohmann::json outageJson(const compare::Deployment& deployment, const OutageResult& result) {
    nlohmann::json sites = nlohmann::json::object();
    for (std::size_t site = 0; site < Sites::MaxCount; ++site) {
        if (!deployment.hasServers(site)) continue;

        const SiteService& service = result.sites[site];
        sites[std::string(DefaultSiteNames[site])] = {{"canWrite", service.writeLatency.has_value()},
                                                      {"canRead", service.readLatency.has_value()},
                                                      {"writeMedianUs", microsecondsOrNull(service.writeLatency)},
                                                      {"readMedianUs", microsecondsOrNull(service.readLatency)}};
    }

    nlohmann::json out{{"kind", std::string(enumName(result.outage.kind, {"none", "failure", "isolation"}))},
                       {"sites", sites},
                       {"lostWrites", result.lostWriteCount}};
    if (result.outage.kind != compare::Outage::Kind::None)
        out["site"] = std::string(DefaultSiteNames[result.outage.site]);
    if (result.violation) out["violation"] = result.violation->text.english;
    return out;
}

}  // namespace

std::string describe(DeploymentResults results) {
    std::string out;
    for (std::size_t i = 0; i < results.size(); ++i)
        out += fmt::format("{}: {}\n", compare::deploymentLetter(i), compare::format(results[i].deployment));

    out += availabilityTable("Who can write?", results, &SiteService::writeLatency);
    out += tableRow("  Acknowledged writes lost", results,
                    [](const DeploymentResult& result) { return std::to_string(result.lostWriteCount()); });
    out += availabilityTable("Who can read?", results, &SiteService::readLatency);
    out += latencyTable(results) + '\n';

    for (const Text& sentence : compare::conclusions(results))
        out += sentence.english + '\n';
    return out;
}

std::string toJson(DeploymentResults results) {
    nlohmann::json deployments = nlohmann::json::array();
    for (const DeploymentResult& result : results) {
        nlohmann::json outages = nlohmann::json::array();
        for (const OutageResult& each : result.outages)
            outages.push_back(outageJson(result.deployment, each));
        deployments.push_back({{"deployment", compare::format(result.deployment)}, {"outages", outages}});
    }
    return toPrintableJson(nlohmann::json{{"deployments", deployments}});
}

}  // namespace qs::cli
