#include "engine/base/printable.h"

#include "engine/base/format.h"
#include "engine/base/utf8.h"

namespace qs {

namespace {

/// Returns the length of the multibyte UTF-8 sequence that starts with `lead`.
std::size_t multibyteLength(unsigned char lead) {
    if (lead < 0xe0) return 2;
    if (lead < 0xf0) return 3;
    return 4;
}

/// Returns the length in bytes of the first character of `text`, or 0 if its first byte must be escaped.
std::size_t printableLength(std::string_view text) {
    const auto lead = static_cast<unsigned char>(text.front());
    if (lead < 0x80) return lead >= 0x20 && lead != 0x7f ? 1 : 0;
    const std::string_view character = text.substr(0, multibyteLength(lead));
    if (findInvalidUtf8(character)) return 0;
    const bool isC1 = lead == 0xc2 && static_cast<unsigned char>(character[1]) < 0xa0;
    return isC1 || character == "\xef\xbf\xbe" || character == "\xef\xbf\xbf" ? 0 : character.size();
}

std::string escapeUnprintable(std::string_view text, bool keepLineFeeds) {
    std::string out;
    out.reserve(text.size());
    while (!text.empty()) {
        const auto byte = static_cast<unsigned char>(text.front());
        const std::size_t length = keepLineFeeds && byte == '\n' ? 1 : printableLength(text);
        if (length > 0) {
            out += text.substr(0, length);
        } else {
            out += fmt::format("\\x{:02x}", byte);
        }
        text.remove_prefix(length > 0 ? length : 1);
    }
    return out;
}

}  // namespace

std::string toPrintable(std::string_view text) {
    return escapeUnprintable(text, false);
}

std::string toPrintableLines(std::string_view text) {
    return escapeUnprintable(text, true);
}

PrintableStreamFilter::~PrintableStreamFilter() {
    const std::ios::iostate state = m_stream.rdstate();
    m_stream.rdbuf(m_target);
    m_stream.setstate(state);
}

std::streamsize PrintableStreamFilter::xsputn(const char* text, std::streamsize size) {
    const std::string escaped = toPrintableLines({text, static_cast<std::size_t>(size)});
    const auto length = static_cast<std::streamsize>(escaped.size());
    return m_target->sputn(escaped.data(), length) == length ? size : 0;
}

PrintableStreamFilter::int_type PrintableStreamFilter::overflow(int_type c) {
    if (c == traits_type::eof()) return traits_type::not_eof(c);
    const char byte = traits_type::to_char_type(c);
    return xsputn(&byte, 1) == 1 ? c : traits_type::eof();
}

}  // namespace qs
