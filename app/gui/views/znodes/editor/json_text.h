// Formats JSON (RFC 8259) by changing only its whitespace. QJsonDocument would also sort keys and round numbers.
#pragma once

#include <string>
#include <string_view>

namespace qs::views {

/// Pretty-prints valid JSON with one value per line. Only whitespace between tokens changes. Indentation is capped at
/// 16 levels.
std::string formattedJson(std::string_view text);
/// The inverse of formattedJson(). Returns the tokens of the valid JSON `text` with the whitespace of `before`.
std::string restoreJsonWhitespace(std::string_view text, std::string_view before);

}  // namespace qs::views
