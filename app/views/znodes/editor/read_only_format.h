// Display formats that cannot be converted back to bytes: numbers, other encodings, and hex dumps.
#pragma once

#include <QString>
#include <optional>
#include <string>
#include <string_view>

namespace qs::views {

enum class ReadOnlyFormat {
    HexDump,  ///< Offsets, hex bytes and characters.
    /// A decimal number, or a 32-bit or 64-bit integer in both byte orders, with its value as a timestamp if plausible.
    Numbers,
    Plain,  ///< Text that is not UTF-8, or has line endings or spaces that an editor would change.
};

/// Formats the data, or returns nullopt if the format does not apply. Long data is truncated with a closing note.
/// ReadOnlyFormat::Plain never applies to text that satisfies isEditableText().
std::optional<QString> formatReadOnly(const std::string& bytes, ReadOnlyFormat format);
/// Returns the first `length` bytes, or up to three fewer to avoid splitting a UTF-8 character.
std::string_view utf8Prefix(std::string_view bytes, std::size_t length);
/// Formats roughly the first `length` bytes of the data as text or as a hex dump.
QString previewText(std::string_view bytes, std::size_t length);

}  // namespace qs::views
