// Guesses the word that a user meant to type.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace qs::cli {

/// Returns the first of the `words` that `typed` abbreviates, or else the one with the fewest differences. Returns
/// nullopt if every word differs in more than a third of the typed characters.
std::optional<std::string> similarWord(std::string_view typed, const std::vector<std::string>& words);

}  // namespace qs::cli
