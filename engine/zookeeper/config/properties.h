// Reads Java properties files, including comments, line continuations and escapes. If a key is repeated, the last value
// wins.
// Source: java.util.Properties.load. Unlike Java, it does not decode Unicode escapes, and it trims trailing whitespace
// from values.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace qs::config {

struct Property {
    int line = 0;  ///< The 1-based line on which the property starts.
    std::string key;
    std::string value;                 ///< The value, with surrounding whitespace removed.
    std::string maskedValue;           ///< The value, with an underscore in place of each escaped byte.
    std::vector<int> overriddenLines;  ///< The numbers of earlier lines that have the same key.
};

/// Whether `line` ends in an odd number of backslashes, and so continues on the next line.
bool continuesOnNextLine(std::string_view line);

/// Escapes the characters that are special inside a value.
std::string escapedProperty(std::string_view value);

/// Returns the properties in file order, one per key. A line without a separator is a key with an empty value.
std::vector<Property> readProperties(std::string_view text);

}  // namespace qs::config
