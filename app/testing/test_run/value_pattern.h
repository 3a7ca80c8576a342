// Patterns for znode paths, znode data and lines of output, in which a variable part still has a type.
// resources/docs/reference/GRAMMAR.md specifies them under "Value patterns".
#pragma once

#include <QRegularExpression>
#include <optional>
#include <string>
#include <vector>

namespace qs::testing {

enum class Wildcard : std::uint8_t { Uuid, Time, Address, Duration, Number, Hex, Word, Value, Text, Any };
/// Returns the wildcard as it appears in a pattern, such as "<uuid>".
std::string_view toString(Wildcard wildcard);
/// Returns the expression for the texts that the wildcard matches. Requires: `wildcard` is one of the first five.
const QRegularExpression& expressionOf(Wildcard wildcard);

/// Returns the pattern that matches only `bytes`.
std::string escapePattern(std::string_view bytes);

class ValuePattern {
public:
    /// In a path, no wildcard matches a slash.
    enum class Subject : std::uint8_t { Path, Data };

    /// Every text is a valid pattern.
    ValuePattern(std::string_view text, Subject subject);

    bool matches(std::string_view bytes) const;
    bool hasWildcards() const { return !m_parts.empty(); }
    /// Returns the bytes before the first wildcard.
    const std::string& prefix() const { return m_prefix; }
    /// Returns a pattern for matchesPathGlob() that matches at least the same paths.
    std::string toGlob() const;

    /// Returns the entries of a std::map whose keys match.
    template <class Map>
    std::vector<typename Map::const_iterator> findIn(const Map& map) const {
        std::vector<typename Map::const_iterator> out;
        for (auto each = map.lower_bound(m_prefix); each != map.end() && each->first.starts_with(m_prefix); ++each) {
            if (matches(each->first)) out.push_back(each);
            if (!hasWildcards()) break;
        }
        return out;
    }

private:
    /// A wildcard, and the bytes up to the next one.
    struct Part {
        Wildcard wildcard;
        std::string suffix;
    };

    bool accepts(Wildcard wildcard, char c) const;
    /// Returns the offsets at which the wildcard can end if it begins at one of `starts`. Both lists are sorted.
    std::vector<std::size_t> endsOf(Wildcard wildcard, std::string_view bytes,
                                    const std::vector<std::size_t>& starts) const;

    Subject m_subject;
    std::string m_prefix;
    std::vector<Part> m_parts;
};

}  // namespace qs::testing
