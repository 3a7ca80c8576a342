// Reads the sites that a trace records.
#pragma once

#include <string_view>

#include "engine/base/sites.h"

namespace qs::command {

/// Returns the arguments of the `sites` command that defines the sites, such as "east=1,2 west=3 east<->west=70ms".
std::string formatSites(const Sites& sites);
/// Returns the sites that the text of a `sites` command defines. Any other text, which only a damaged recording can
/// contain, yields no sites.
Sites sitesDefinedBy(std::string_view commandText);

}  // namespace qs::command
