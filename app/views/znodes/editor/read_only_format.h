// Ways to read data that no editor could write back: packed and encoded texts, numbers, other encodings, single bytes.
#pragma once

#include <QString>
#include <optional>
#include <string>
#include <string_view>

namespace qs::app {

enum class ReadOnlyFormat {
    HexDump,       ///< each byte as hex and as a character, with offsets
    Decompressed,  ///< the content of a gzip file
    Decoded,       ///< what the base64 text stands for
    Numbers,  ///< integers of 32 or 64 bits in both byte orders, or a decimal number, and the times that they may be
    Plain,    ///< text that is not UTF-8, or has line ends or spaces that an editor changes
};

/// The size in bytes that a gzip file gives for its content; nullopt: other data, or a file too large to be shown.
std::optional<std::size_t> decompressedSize(std::string_view bytes);
/// The content of a gzip file; nullopt: other data, or a file that is damaged or too large to be shown.
std::optional<std::string> decompress(std::string_view bytes);
/// The data as text, or the beginning of long data, which ends with a line that says so; nullopt: they cannot be read
/// so. Text that isEditableText() has no ReadOnlyFormat::Plain.
std::optional<QString> formatReadOnly(const std::string& bytes, ReadOnlyFormat format);
/// The first `length` bytes, or up to three fewer, so that no character of UTF-8 is cut.
std::string_view utf8Prefix(std::string_view bytes, std::size_t length);
/// About the first `length` bytes of the data or of their unpacked content, as text or else one by one.
QString previewText(std::string_view bytes, std::size_t length);

}  // namespace qs::app
