#include "engine/base/text_decoder.h"

#include <iconv.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>
#include <utility>

namespace qs {

namespace {

struct ByteOrderMark {
    std::string_view bytes;
    const char* encoding;
};
constexpr std::array ByteOrderMarks{
    ByteOrderMark{.bytes = "\xef\xbb\xbf", .encoding = nullptr},
    ByteOrderMark{.bytes = "\xff\xfe", .encoding = "UTF-16LE"},
    ByteOrderMark{.bytes = "\xfe\xff", .encoding = "UTF-16BE"},
};

constexpr std::size_t Utf16UnitBytes = 2;
constexpr std::string_view ReplacementCharacter = "\xef\xbf\xbd";

}  // namespace

std::string_view TextDecoder::decode(std::string_view bytes) {
    const bool isEnd = bytes.empty();
    if (!m_incomplete.empty()) {
        m_joined = std::exchange(m_incomplete, {}).append(bytes);
        bytes = m_joined;
    }

    if (!m_hasStarted) bytes = withoutMark(bytes, isEnd);
    if (m_encoding) bytes = converted(bytes, isEnd);
    return withLineFeeds(bytes, isEnd);
}

std::string_view TextDecoder::withoutMark(std::string_view bytes, bool isEnd) {
    for (const ByteOrderMark& mark : ByteOrderMarks) {
        if (bytes.starts_with(mark.bytes)) {
            m_hasByteOrderMark = true;
            m_encoding = mark.encoding;
            bytes.remove_prefix(mark.bytes.size());
            break;
        }
        if (!isEnd && mark.bytes.starts_with(bytes)) {
            m_incomplete = bytes;
            return {};
        }
    }
    m_hasStarted = true;
    return bytes;
}

std::string_view TextDecoder::converted(std::string_view bytes, bool isEnd) {
    // Each code unit, even an incomplete one, takes at most three bytes in UTF-8.
    m_converted.resize((bytes.size() / Utf16UnitBytes + 1) * ReplacementCharacter.size());
    char* in = const_cast<char*>(bytes.data());  // NOLINT(*-const-cast): iconv() does not write to its input.
    std::size_t inLeft = bytes.size();
    char* out = m_converted.data();
    std::size_t outLeft = m_converted.size();

    iconv_t converter = ::iconv_open("UTF-8", m_encoding);
    const bool isOpen = reinterpret_cast<std::intptr_t>(converter) != -1;
    while (inLeft > 0) {
        if (isOpen) ::iconv(converter, &in, &inLeft, &out, &outLeft);
        const bool continuesInNextChunk = isOpen && errno == EINVAL && !isEnd;
        if (inLeft == 0 || continuesInNextChunk) break;

        m_isDamaged = true;
        out = std::ranges::copy(ReplacementCharacter, out).out;
        outLeft -= ReplacementCharacter.size();
        const std::size_t skipped = std::min(inLeft, Utf16UnitBytes);
        in += skipped;
        inLeft -= skipped;
    }
    if (isOpen) ::iconv_close(converter);

    m_incomplete = bytes.substr(bytes.size() - inLeft);
    return {m_converted.data(), out};
}

std::string_view TextDecoder::withLineFeeds(std::string_view text, bool isEnd) {
    if (m_returnCount == 0 && !text.contains('\r')) return text;

    m_lines.clear();
    while (!text.empty()) {
        if (text.front() == '\r') {
            ++m_returnCount;
            text.remove_prefix(1);
            continue;
        }

        // Several carriage returns before a line feed are one line break. Each terminal on the way adds one.
        if (text.front() != '\n') m_lines.append(m_returnCount, '\n');
        m_returnCount = 0;
        const std::string_view piece = text.substr(0, text.find('\r'));
        m_lines += piece;
        text.remove_prefix(piece.size());
    }
    if (isEnd) m_lines.append(std::exchange(m_returnCount, 0), '\n');
    return m_lines;
}

Result<std::string> decodeText(std::string_view bytes, const std::string& file) {
    TextDecoder decoder;
    std::string out(decoder.decode(bytes));
    out += decoder.decode({});

    if (decoder.isDamaged()) return Error{file, "the text is not valid UTF-16; save it as UTF-8"};
    if (std::string_view(out).substr(0, Utf16UnitBytes).contains('\0'))
        return Error{file, "found a NUL byte; if the text is UTF-16 or UTF-32, save it as UTF-8"};
    return out;
}

}  // namespace qs
