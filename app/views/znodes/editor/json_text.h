// Checks and formats JSON (RFC 8259) without building its values, which takes QJsonDocument ten times as long.
#pragma once

#include <QJsonParseError>
#include <optional>
#include <string>
#include <string_view>

namespace qs::app {

/// The first error that keeps `text` from being a JSON object or array, with its offset in bytes; nullopt: there is
/// none.
std::optional<QJsonParseError> jsonErrorIn(std::string_view text);
/// The text with one value a line. Only white space between tokens changes. Indentation stops growing
/// at 16 levels. Requires: jsonErrorIn() finds nothing.
std::string formattedJson(std::string_view text);
/// The inverse of formattedJson(): the tokens of `text`, which may be broken JSON, with the white space of `before`.
std::string withWhitespaceOf(std::string_view text, std::string_view before);

}  // namespace qs::app
