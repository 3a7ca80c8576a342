// The phrases of which the engine and the ensembles compose their texts (text.h). The .def files list them, in the form
// PHRASE(Name, "English words with %1 and %2"). This is the only place of the words: transcripts and logs print them,
// and tests/tidy/translations.py gives them to the translators of the window. The places are numbered as they stand.
#pragma once

#include <iterator>
#include <optional>
#include <type_traits>

#include "engine/base/text.h"

namespace qs {

enum class Phrase : std::uint16_t {
    None,
#ifndef Q_MOC_RUN  // Qt's moc reads this header for the tests, and knows no #include inside an enum
#define PHRASE(name, english) name,
#include "engine/base/phrases_checks.def"
#include "engine/base/phrases_commands.def"
#include "engine/base/phrases_ensembles.def"
#include "engine/base/phrases_replicas.def"
#undef PHRASE
#endif
};

struct PhraseEntry {
    const char* name;     ///< the name of the enumerator; traces contain it
    const char* english;  ///< the words, with places
};

inline constexpr PhraseEntry Phrases[] = {
    {"", ""},
#define PHRASE(name, english) {#name, english},
#include "engine/base/phrases_checks.def"
#include "engine/base/phrases_commands.def"
#include "engine/base/phrases_ensembles.def"
#include "engine/base/phrases_replicas.def"
#undef PHRASE
};

constexpr const char* englishTemplate(Phrase phrase) {
    return Phrases[static_cast<std::size_t>(phrase)].english;
}

constexpr const char* nameOf(Phrase phrase) {
    return Phrases[static_cast<std::size_t>(phrase)].name;
}

/// The number of places in the phrase.
constexpr std::size_t placeholderCount(Phrase phrase) {
    std::size_t out = 0;
    for (const char* c = englishTemplate(phrase); *c != 0; ++c)
        out += *c == '%' ? 1 : 0;
    return out;
}

/// The phrase with that name; nullopt: this build has none.
std::optional<Phrase> phraseFromName(std::string_view name);

/// A part of a text: a text as it is, or the words that toString() has for a value.
template <class T>
Text toTextArgument(T&& value) {
    if constexpr (std::is_convertible_v<T, Text>) {
        return std::forward<T>(value);
    } else if constexpr (std::is_integral_v<std::remove_reference_t<T>>) {
        return std::to_string(value);
    } else {
        return toString(value);
    }
}

namespace detail {

/// A type-erased reference to an argument of makeText(). It keeps the code of the many instantiations of makeText()
/// small.
struct PhraseArgument {
    const void* value;
    Text (*toText)(const void* value);
};

template <class T>
Text argumentToText(const void* value) {
    return toTextArgument(*static_cast<const T*>(value));
}

Text composeText(Phrase phrase, std::initializer_list<PhraseArgument> arguments);

}  // namespace detail

/// Composes a text, as in say<Phrase::NodeIsDown>(node).
template <Phrase P, class... Parts>
Text makeText(const Parts&... parts) {
    static_assert(placeholderCount(P) == sizeof...(Parts), "the phrase needs exactly one argument per placeholder");
    return detail::composeText(P, {detail::PhraseArgument{&parts, detail::argumentToText<Parts>}...});
}

}  // namespace qs
