// Formats the results of deployments as text or JSON.
#pragma once

#include <span>
#include <string>

#include "engine/simulation/compare/outage.h"

namespace qs::cli {

std::string describe(std::span<const compare::DeploymentResult> results);
std::string toJson(std::span<const compare::DeploymentResult> results);

}  // namespace qs::cli
