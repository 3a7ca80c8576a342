// Session names for external programs. When a new session reuses a name, the old session gets a suffix, as in "ann #1".
#pragma once

#include <string>

namespace qs::analysis {

/// Separates a program name from its numeric suffix, as in "ann #1". Client names used in commands never contain this
/// separator.
inline constexpr const char* SuffixSeparator = " #";

/// Returns the program name for a session name, such as "ann" for both "ann" and "ann #1".
inline std::string programNameOf(const std::string& sessionName) {
    return sessionName.substr(0, sessionName.find(SuffixSeparator));
}

}  // namespace qs::analysis
