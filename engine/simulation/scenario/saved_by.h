// The first line of a saved run, which names the release that has written it. It is a comment, so any release opens a
// run whose statements it knows.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace qs::scenario {

/// Returns the line for this release, with its line break.
std::string savedByLine();
/// Returns the version in the first line of the scenario if it is newer than this release, or else nullopt.
std::optional<std::string> newerReleaseOf(std::string_view scenario);

}  // namespace qs::scenario
