// The names of a program's sessions. A session whose name a newer one has taken over is called like "ann #1".
#pragma once

#include <string>

namespace qs::app {

/// Stands before the number of such a session. Names in commands do not contain it.
inline constexpr const char* SuffixSeparator = " #";

/// The name of the program whose session has that name: "ann" for "ann" and for "ann #1".
inline std::string programOf(const std::string& sessionName) {
    return sessionName.substr(0, sessionName.find(SuffixSeparator));
}

}  // namespace qs::app
