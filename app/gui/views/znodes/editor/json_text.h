// Validates and formats JSON (RFC 8259) without building a DOM. QJsonDocument takes ten times as long.
#pragma once

#include <QJsonParseError>
#include <optional>
#include <string>
#include <string_view>

namespace qs::views {

/// Returns the first error and its byte offset, or nullopt if `text` is a valid JSON object or array.
std::optional<QJsonParseError> findJsonError(std::string_view text);
/// Pretty-prints valid JSON with one value per line. Only whitespace between tokens changes. Indentation is capped at
/// 16 levels.
std::string formattedJson(std::string_view text);
/// The inverse of formattedJson(). Returns the tokens of `text`, which may be invalid JSON, with the whitespace of
/// `before`.
std::string restoreJsonWhitespace(std::string_view text, std::string_view before);

}  // namespace qs::views
