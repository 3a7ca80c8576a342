// Translatable text whose English pattern appears at the call site:
//
//     return tr("is leading epoch %1", e.epoch);
//
// Transcripts print a Description with english(), and the GUI translates it (app/common/strings/translation.h).
// tests/tidy/translations.py extracts the patterns of tr() and trPlural() from this directory into the translation
// context "Trace", together with comments for translators, which start with "//:".
//
// Unlike a phrase (engine/base/phrases.h), a pattern has no identifier and is never stored in a trace, so rewording it
// recompiles one file and does not affect the trace format.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/base/phrases.h"

namespace qs::trace {

/// A translatable description. If `pattern` is set, the description is that pattern with `arguments` substituted.
/// Otherwise, it is `text` followed by all `arguments`.
struct Description {
    Text text;
    const char* pattern = nullptr;           ///< a string literal in which %1 to %9 refer to `arguments`
    std::optional<std::size_t> pluralCount;  ///< the value of %n, which also selects the plural form
    std::vector<Description> arguments;

    Description() = default;
    explicit Description(Text value) : text(std::move(value)) {}

    std::string english() const;
};

/// A string literal whose placeholders are checked at compile time. The literal must use every argument, and must
/// contain %n if and only if `HasCount` is true.
template <std::size_t Arguments, bool HasCount>
struct TranslationPattern {
    consteval TranslationPattern(const char* literal) : english(literal) {
        unsigned used = 0;  // bit 0 for %n, bit i for %i
        for (const char* c = literal; *c != 0; ++c) {
            if (*c == '%' && c[1] == 'n') used |= 1U;
            if (*c == '%' && c[1] >= '1' && c[1] <= '9') used |= 1U << (c[1] - '0');
        }
        if (used != (2U << Arguments) - (HasCount ? 1 : 2)) throw "the placeholders do not match the arguments";
    }
    const char* english;
};

/// Concatenates descriptions, texts, strings, integers and values that have a toString().
template <class... Args>
Description concat(Args&&... args) {
    Description out;
    out.arguments.reserve(sizeof...(Args));
    [[maybe_unused]] const auto add = [&out]<class T>(T&& value) {
        if constexpr (std::is_convertible_v<T, Description>) {
            out.arguments.push_back(std::forward<T>(value));
        } else {
            out.arguments.push_back(Description(toTextArgument(std::forward<T>(value))));
        }
    };
    (add(std::forward<Args>(args)), ...);
    return out;
}

/// Returns a translatable pattern with its arguments, which have the types that concat() accepts.
template <class... Args>
Description tr(TranslationPattern<sizeof...(Args), false> pattern, Args&&... args) {
    Description out = concat(std::forward<Args>(args)...);
    out.pattern = pattern.english;
    return out;
}

/// Like tr(), but for a plural pattern such as "%n byte(s)". In English, the suffix "(s)" is removed if `count` is 1
/// and becomes "s" otherwise.
template <class... Args>
Description trPlural(TranslationPattern<sizeof...(Args), true> pattern, std::size_t count, Args&&... args) {
    Description out = concat(std::forward<Args>(args)...);
    out.pattern = pattern.english;
    out.pluralCount = count;
    return out;
}

}  // namespace qs::trace
