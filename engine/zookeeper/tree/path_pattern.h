// Patterns for paths, by which commands and scenarios choose transactions.
#pragma once

#include <string_view>

namespace qs::tree {

/// Whether the path is the one that `pattern` names. A pattern that ends in "/*" names every path below the rest of it.
inline bool matchesPattern(std::string_view path, std::string_view pattern) {
    if (path == pattern) return true;
    return pattern.ends_with("/*") && path.size() >= pattern.size() &&
           path.starts_with(pattern.substr(0, pattern.size() - 1));
}

}  // namespace qs::tree
