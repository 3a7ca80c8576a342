// Reads the sites that a trace records.
#pragma once

#include <string_view>

#include "engine/base/sites.h"

namespace qs::command {

/// Returns the sites that the text of a `sites` command defines. Any other text, which only a damaged recording can
/// contain, yields no sites.
Sites sitesDefinedBy(std::string_view commandText);

}  // namespace qs::command
