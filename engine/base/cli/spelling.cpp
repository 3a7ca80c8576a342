#include "engine/base/cli/spelling.h"

#include <algorithm>

namespace qs::cli {

namespace {

constexpr std::size_t MinAbbreviationLength = 3;
constexpr std::size_t CharactersPerTypo = 3;
/// No command or option is nearly this long. The limit bounds the table of editDistance().
constexpr std::size_t MaxTypedLength = 64;

/// Returns how many insertions, deletions, replacements and swaps of neighbors turn `a` into `b`. This is the optimal
/// string alignment distance.
std::size_t editDistance(std::string_view a, std::string_view b) {
    // distance[i][j] compares the first i characters of `a` with the first j characters of `b`.
    std::vector distance(a.size() + 1, std::vector<std::size_t>(b.size() + 1));
    for (std::size_t i = 0; i <= a.size(); ++i) {
        for (std::size_t j = 0; j <= b.size(); ++j) {
            if (i == 0 || j == 0) {
                distance[i][j] = i + j;
                continue;
            }
            const std::size_t replaced = distance[i - 1][j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1);
            distance[i][j] = std::min({replaced, distance[i - 1][j] + 1, distance[i][j - 1] + 1});

            const bool isSwapped = i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1];
            if (isSwapped) distance[i][j] = std::min(distance[i][j], distance[i - 2][j - 2] + 1);
        }
    }
    return distance[a.size()][b.size()];
}

}  // namespace

std::optional<std::string> similarWord(std::string_view typed, const std::vector<std::string>& words) {
    if (typed.size() > MaxTypedLength) return std::nullopt;
    if (std::ranges::contains(words, typed)) return std::string(typed);

    std::optional<std::string> out;
    std::size_t fewest = typed.size() / CharactersPerTypo + 1;
    for (const std::string& word : words) {
        const bool isAbbreviated = typed.size() >= MinAbbreviationLength && word.starts_with(typed);
        const std::size_t differences = isAbbreviated ? 0 : editDistance(typed, word);
        if (differences >= fewest) continue;
        fewest = differences;
        out = word;
    }
    return out;
}

}  // namespace qs::cli
