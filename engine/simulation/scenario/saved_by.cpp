#include "engine/simulation/scenario/saved_by.h"

#include <ranges>
#include <vector>

#include "engine/base/parse_integer.h"

namespace qs::scenario {

namespace {

constexpr std::string_view SavedByPrefix = "# Saved by Quorumscope ";

/// Returns the numbers of a version such as 1.10.2, or none if the text is not a version.
std::vector<unsigned> numbersOfVersion(std::string_view version) {
    std::vector<unsigned> out;
    for (const auto part : std::views::split(version, '.')) {
        const auto number = parseInteger<unsigned>(std::string_view(part));
        if (!number) return {};
        out.push_back(*number);
    }
    return out;
}

}  // namespace

std::string savedByLine() {
    return std::string(SavedByPrefix) + QS_VERSION "\n";
}

std::optional<std::string> newerReleaseOf(std::string_view scenario) {
    if (!scenario.starts_with(SavedByPrefix)) return std::nullopt;

    const std::string_view version = scenario.substr(0, scenario.find('\n')).substr(SavedByPrefix.size());
    if (numbersOfVersion(version) <= numbersOfVersion(QS_VERSION)) return std::nullopt;
    return std::string(version);
}

}  // namespace qs::scenario
