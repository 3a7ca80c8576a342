// Makes external text safe to write to a terminal, a log, an XML report or a JSON document.
#pragma once

#include <ostream>
#include <string>
#include <string_view>

namespace qs {

/// Returns `text` as one line of valid UTF-8. Replaces each byte of the following with \xHH: invalid UTF-8, control
/// characters (C0, DEL and C1), and the noncharacters U+FFFE and U+FFFF, which XML forbids.
std::string toPrintable(std::string_view text);
/// Like toPrintable(), but keeps line feeds.
std::string toPrintableLines(std::string_view text);

/// Serializes an nlohmann::json value as one line of printable ASCII. Invalid UTF-8 becomes U+FFFD. Use this instead
/// of dump(), which throws on invalid UTF-8 and does not escape DEL and C1.
template <class Json>
std::string toPrintableJson(const Json& value) {
    return value.dump(-1, ' ', true, Json::error_handler_t::replace);
}

/// Passes everything written to a stream through toPrintableLines() for the lifetime of this object. Each write is
/// escaped separately, so a character must not be split across two writes.
class PrintableStreamFilter : private std::streambuf {
public:
    explicit PrintableStreamFilter(std::ostream& stream) : m_stream(stream), m_target(stream.rdbuf(this)) {}
    PrintableStreamFilter(const PrintableStreamFilter&) = delete;
    PrintableStreamFilter& operator=(const PrintableStreamFilter&) = delete;
    /// Restores the original buffer and keeps the error state of the stream.
    ~PrintableStreamFilter() override;

private:
    std::streamsize xsputn(const char* text, std::streamsize size) override;
    int_type overflow(int_type c) override;
    int sync() override { return m_target->pubsync(); }

    std::ostream& m_stream;
    std::streambuf* const m_target;
};

}  // namespace qs
