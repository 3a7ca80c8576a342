// Words the results of deployments, for the command line and the window.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "engine/simulation/compare/outage.h"

namespace qs::compare {

/// Selects SiteService::writeLatency or SiteService::readLatency.
using Service = std::optional<VirtualTime> SiteService::*;

/// Returns "A" for the first deployment of a comparison, "B" for the second, and so on.
std::string deploymentLetter(std::size_t index);
/// Returns the title of a row, such as "East fails".
Text outageTitle(const Outage& outage);
/// Returns the sites whose clients still get the service, in ascending order.
std::vector<std::size_t> servedSites(const OutageResult& result, Service service);
/// Returns the text of a cell, such as "East and North" or "Nobody: 2 of 5 voters". `result` is null if the outage
/// does not apply.
Text servedSitesText(const Deployment& deployment, const OutageResult* result, Service service);

/// Returns sentences about the availability of each deployment, then about their latency and size, and then about any
/// result that needs an explanation. The first sentences match the deployments by index. Requires: all results are
/// complete.
std::vector<Text> conclusions(std::span<const DeploymentResult> results);

}  // namespace qs::compare
