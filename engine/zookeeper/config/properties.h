// Reads Java properties files, with comments, continued lines and escapes. Where a key stands several times, the last
// one counts. Source: java.util.Properties.load. Departs: escapes of Unicode characters are not decoded, and white
// space after a value is removed.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace qs::config {

struct Property {
    int line = 0;  ///< number of the property's first line, from 1
    std::string key;
    std::string value;           ///< without the white space around it
    std::vector<int> overrides;  ///< earlier lines with the same key, which do not count
};

/// Whether the next line continues `line`, which is the case if it ends in an odd number of backslashes.
bool isContinued(std::string_view line);

/// The properties of a text, in its order, each key once. A line without a separator is a key with an empty value.
std::vector<Property> readProperties(std::string_view text);

}  // namespace qs::config
