#include "engine/trace/command/tokens.h"

#include "engine/base/format.h"
#include "engine/base/parse_integer.h"
#include "engine/base/phrases.h"

namespace qs::command {

namespace {

int columnOf(std::size_t index) {
    return static_cast<int>(index) + 1;
}

/// Reads the escape sequence whose backslash precedes `i`, and advances `i` past it. Returns false if it is invalid.
bool readEscape(std::string_view line, std::size_t& i, std::string& out) {
    if (i >= line.size()) return false;
    const char c = line[i++];
    switch (c) {
        case '"':
        case '\\':
            out += c;
            return true;
        case 'n':
            out += '\n';
            return true;
        case 't':
            out += '\t';
            return true;
        case 'x': {
            const auto byte = parseInteger<std::uint8_t>(line.substr(i, 2), 16);
            if (!byte || i + 2 > line.size()) return false;
            out += static_cast<char>(*byte);
            i += 2;
            return true;
        }
        default:
            return false;
    }
}

/// Requires: line[i] is the opening quote.
Result<Token> readQuoted(std::string_view line, std::size_t& i) {
    Token token;
    token.column = columnOf(i);
    token.quoted = true;
    for (++i; i < line.size();) {
        const char c = line[i++];
        if (c == '"') return token;
        if (c != '\\') {
            token.text += c;
            continue;
        }
        const std::size_t at = i - 1;
        if (!readEscape(line, i, token.text)) {
            return errorAtColumn(columnOf(at), makeText<Phrase::ExpectedEscape>("\\\" \\\\ \\n \\t \\xHH"));
        }
    }
    return errorAtColumn(token.column, makeText<Phrase::QuoteNotClosed>());
}

/// Returns the UTF-8 length of the first character if it is an accented Latin, Greek, Cyrillic or Chinese letter.
/// Returns 0 for other characters, which may be invisible. Requires: !text.empty().
std::size_t letterLength(std::string_view text) {
    const auto first = static_cast<unsigned char>(text[0]);
    const bool isShort = (first >= 0xc3 && first <= 0xc8) || (first >= 0xce && first <= 0xd1);
    const bool isChinese = first >= 0xe4 && first <= 0xe9;
    if (!isShort && !isChinese) return 0;

    const std::size_t length = isShort ? 2 : 3;
    if (text.size() < length) return 0;
    for (std::size_t i = 1; i < length; ++i)
        if ((static_cast<unsigned char>(text[i]) & 0xc0) != 0x80) return 0;
    return length;
}

}  // namespace

Error errorAtColumn(int column, Text text) {
    return {makeText<Phrase::Column>(column), std::move(text)};
}

Result<std::vector<Token>> tokenize(std::string_view line, bool allowComments) {
    std::vector<Token> out;
    for (std::size_t i = 0; i < line.size();) {
        const char c = line[i];
        if (c == ' ' || c == '\t' || c == '\r') {
            ++i;
        } else if (allowComments && c == '#') {
            break;
        } else if (c == '"') {
            auto token = readQuoted(line, i);
            QS_TRY(token);
            out.push_back(*token);
        } else {
            const std::size_t start = i;
            while (i < line.size() && line[i] != ' ' && line[i] != '\t' && line[i] != '\r')
                ++i;
            out.push_back({std::string(line.substr(start, i - start)), columnOf(start), false});
        }
    }
    return out;
}

/// Quotes and escapes `text`. Non-ASCII letters are not escaped, so that Chinese paths remain readable.
std::string quote(std::string_view text) {
    std::string out = "\"";
    for (std::size_t at = 0; at < text.size(); ++at) {
        const char c = text[at];
        const auto byte = static_cast<unsigned char>(c);
        if (const std::size_t length = letterLength(text.substr(at)); length > 0) {
            out += text.substr(at, length);
            at += length - 1;
        } else if (c == '"' || c == '\\') {
            out += '\\';
            out += c;
        } else if (c == '\n') {
            out += "\\n";
        } else if (c == '\t') {
            out += "\\t";
        } else if (byte < 0x20 || byte >= 0x7f) {
            out += fmt::format("\\x{:02x}", byte);
        } else {
            out += c;
        }
    }
    return out + '"';
}

std::string quoteIfNeeded(std::string_view text) {
    bool plain = !text.empty() && text.front() != '-';
    for (const char c : text) {
        plain = plain && c > ' ' && c < 0x7f && c != '"' && c != '\\' && c != '#';
    }
    return plain ? std::string(text) : quote(text);
}

}  // namespace qs::command
