// Path patterns that commands and scenarios use to select transactions.
#pragma once

#include <string_view>

namespace qs::tree {

/// Whether `path` matches `pattern`. A pattern that ends in "/*" matches all descendants of its prefix.
inline bool matchesPattern(std::string_view path, std::string_view pattern) {
    if (path == pattern) return true;
    return pattern.ends_with("/*") && path.size() >= pattern.size() &&
           path.starts_with(pattern.substr(0, pattern.size() - 1));
}

}  // namespace qs::tree
