#include "app/testing/test_run/value_pattern.h"

#include <algorithm>
#include <cctype>

#include "engine/base/enum_names.h"

namespace qs::testing {

using namespace Qt::StringLiterals;

namespace {

constexpr char Escape = '\\';
constexpr std::size_t MinHexLength = 8;

/// Returns true for the characters that end a <value>.
bool isValueSeparator(char c) {
    return std::string_view("\"',; \t\n").contains(c);
}

/// Removes the wildcard at the start of `text`, if there is one. # is the short form of <number>.
std::optional<Wildcard> takeWildcard(std::string_view& text) {
    if (text.starts_with('#')) {
        text.remove_prefix(1);
        return Wildcard::Number;
    }

    for (int i = 0; i <= static_cast<int>(Wildcard::Any); ++i) {
        const auto wildcard = static_cast<Wildcard>(i);
        if (!text.starts_with(toString(wildcard))) continue;
        text.remove_prefix(toString(wildcard).size());
        return wildcard;
    }
    return std::nullopt;
}

/// Returns the length of the longest match at the start of `bytes`, or 0 if there is none.
std::size_t matchedLength(Wildcard wildcard, std::string_view bytes) {
    constexpr std::size_t MaxLength = 400;  // The largest double has 309 digits.
    const QString text = QString::fromLatin1(bytes.substr(0, MaxLength));
    const auto match = expressionOf(wildcard).match(text, 0, QRegularExpression::NormalMatch,
                                                    QRegularExpression::AnchorAtOffsetMatchOption);
    return static_cast<std::size_t>(match.capturedLength());
}

}  // namespace

std::string_view toString(Wildcard wildcard) {
    return enumName(wildcard, {"<uuid>", "<time>", "<address>", "<duration>", "<number>", "<hex>", "<word>", "<value>",
                               "<text>", "*"});
}

const QRegularExpression& expressionOf(Wildcard wildcard) {
    static const QString clock = uR"(\d\d:\d\d(?::\d\d(?:[.,]\d+)?)?(?!\d))"_s;
    static const QString day =
        uR"((?:(?:[A-Z][a-z]{2} )?(?:Jan|Feb|Ma[ry]|Apr|Ju[nl]|Aug|Sep|Oct|Nov|Dec) +\d\d? )?)"_s;
    static const std::array expressions{
        QRegularExpression(uR"([\da-fA-F]{8}(?:-[\da-fA-F]{4}){3}-[\da-fA-F]{12})"_s),
        QRegularExpression(uR"(\d{4}-\d\d-\d\d(?:[T ]%1(?:Z|[+-]\d\d:?\d\d)?)?|%2%1)"_s.arg(clock, day)),
        QRegularExpression(uR"(\d{1,3}(?:\.\d{1,3}){3})"_s),
        // As Go, Python and people write it. The bytes C2 B5 are the micro sign.
        QRegularExpression(
            uR"(\d:\d\d:\d\d(?:\.\d+)?|(?:\d+[hm])*\d+(?:\.\d+)? ?(?:(?:milli)?seconds?|secs?|(?:[mnu]|\xC2\xB5)?s)(?![A-Za-z\d]))"_s),
        QRegularExpression(uR"(-?\d+(?:\.\d+)?(?:[eE][-+]\d+)?)"_s)};
    return expressions.at(static_cast<std::size_t>(wildcard));
}

std::string escapePattern(std::string_view bytes) {
    std::string out;
    for (; !bytes.empty(); bytes.remove_prefix(1)) {
        std::string_view rest = bytes;
        if (bytes.front() == Escape || takeWildcard(rest)) out += Escape;
        out += bytes.front();
    }
    return out;
}

ValuePattern::ValuePattern(std::string_view text, Subject subject) : m_subject(subject) {
    while (!text.empty()) {
        if (const auto wildcard = takeWildcard(text)) {
            m_parts.push_back({*wildcard, {}});
            continue;
        }

        if (text.front() == Escape && text.size() > 1) text.remove_prefix(1);
        std::string& literal = m_parts.empty() ? m_prefix : m_parts.back().suffix;
        literal += text.front();
        text.remove_prefix(1);
    }
}

bool ValuePattern::accepts(Wildcard wildcard, char c) const {
    const auto byte = static_cast<unsigned char>(c);
    const bool isPath = m_subject == Subject::Path;
    if (isPath && c == '/') return false;

    if (wildcard == Wildcard::Hex) return std::isxdigit(byte) != 0 || c == 'x';
    // A random token may or may not contain the punctuation of Base64.
    if (wildcard == Wildcard::Word) return std::isalnum(byte) != 0 || std::string_view("-_+/").contains(c);
    if (wildcard == Wildcard::Text || (wildcard == Wildcard::Any && isPath)) return true;
    return !isValueSeparator(c);
}

std::vector<std::size_t> ValuePattern::endsOf(Wildcard wildcard, std::string_view bytes,
                                              const std::vector<std::size_t>& starts) const {
    std::vector<std::size_t> out;
    if (wildcard <= Wildcard::Number) {
        for (const std::size_t start : starts)
            if (const std::size_t length = matchedLength(wildcard, bytes.substr(start))) out.push_back(start + length);
        std::ranges::sort(out);
        return out;
    }

    std::size_t minLength = 1;
    if (wildcard == Wildcard::Hex) minLength = MinHexLength;
    if (wildcard == Wildcard::Any) minLength = 0;

    std::size_t unread = 0;  // A later start within the same run of characters adds no end.
    for (const std::size_t start : starts) {
        if (start < unread) continue;

        std::size_t last = start;
        while (last < bytes.size() && accepts(wildcard, bytes[last]))
            ++last;
        for (std::size_t end = start + minLength; end <= last; ++end)
            out.push_back(end);

        unread = last + 1;
    }
    return out;
}

bool ValuePattern::matches(std::string_view bytes) const {
    if (!bytes.starts_with(m_prefix)) return false;
    if (m_subject == Subject::Path && bytes == "/" && hasWildcards()) return false;

    std::vector<std::size_t> offsets{m_prefix.size()};
    for (const Part& part : m_parts) {
        const std::vector<std::size_t> ends = endsOf(part.wildcard, bytes, offsets);
        offsets.clear();
        for (const std::size_t end : ends)
            if (bytes.substr(end).starts_with(part.suffix)) offsets.push_back(end + part.suffix.size());
    }
    return !offsets.empty() && offsets.back() == bytes.size();
}

std::string ValuePattern::toGlob() const {
    std::string out = m_prefix;
    for (const Part& part : m_parts)
        out += (part.wildcard == Wildcard::Number ? '#' : '*') + part.suffix;
    return out;
}

}  // namespace qs::testing
