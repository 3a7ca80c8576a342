// Turns the bytes of a text file or stream into text. Every reader of text uses it, so that no parser has to know how
// an editor saved its input.
//
// A byte order mark selects UTF-16, which iconv(3) converts to UTF-8. All other input keeps its bytes, so that a
// comment or a password in a legacy encoding does no harm. The mark is removed, and every line break becomes a line
// feed.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "engine/base/result.h"

namespace qs {

/// Decodes a stream that arrives in chunks of any size.
class TextDecoder {
public:
    /// Returns the text of the next bytes, without an incomplete character or line break at their end. Empty `bytes`
    /// end the stream, and return the rest. The result is valid until the next call, and may refer to `bytes`.
    std::string_view decode(std::string_view bytes);

    bool hasByteOrderMark() const { return m_hasByteOrderMark; }
    /// Whether invalid UTF-16 has been replaced with U+FFFD.
    bool isDamaged() const { return m_isDamaged; }

private:
    std::string_view withoutMark(std::string_view bytes, bool isEnd);
    std::string_view converted(std::string_view bytes, bool isEnd);
    std::string_view withLineFeeds(std::string_view text, bool isEnd);

    const char* m_encoding = nullptr;  ///< The name for iconv_open(), or null if the bytes need no conversion.
    std::string m_incomplete;          ///< The start of a mark or character that the next chunk continues.
    std::size_t m_returnCount = 0;     ///< The carriage returns at the end of the text so far.
    bool m_hasStarted = false;         ///< Whether it is known if the stream has a mark.
    bool m_hasByteOrderMark = false;
    bool m_isDamaged = false;

    // The buffers to which results refer.
    std::string m_joined;
    std::string m_converted;
    std::string m_lines;
};

/// Decodes a whole file. Fails if it is invalid UTF-16, or starts like UTF-16 without a mark. Errors name `file`.
Result<std::string> decodeText(std::string_view bytes, const std::string& file);

}  // namespace qs
