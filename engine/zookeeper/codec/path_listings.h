// The four-letter words that list znode paths regardless of ACLs. The servers that Quorumscope starts, and the
// simulator, answer them only for the user who runs them.
#pragma once

#include <string>
#include <string_view>

namespace qs::codec {

inline bool listsPaths(std::string_view word) {
    return word == "dump" || word == "wchc" || word == "wchp";
}

/// Returns the response for other users. It starts like ZooKeeper's own refusal, which tools recognize.
inline std::string pathListingRefusal(std::string_view word) {
    return std::string(word) + " is not executed because it is not in the whitelist for other users.\n";
}

}  // namespace qs::codec
