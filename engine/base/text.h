// A text that the program composes: its English words, and the phrase and the parts of which they were made. The window
// says the same in its own language from phrase and parts, and never has to understand the English words.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace qs {

/// Names a sentence, or a part of one, with its places %1, %2 ... phrases.h lists them all. Phrase{}: none.
enum class Phrase : std::uint16_t;

struct Text {
    std::string english;
    Phrase phrase{};          ///< none: the words are the same in every language, such as a path, a name or a number
    std::vector<Text> parts;  ///< one for each place of the phrase, in the order of their numbers

    Text() = default;
    Text(std::string literal) : english(std::move(literal)) {}
    Text(std::string_view literal);
    Text(const char* literal);
    /// Composes the English words. phrases.h has a shorter form, say(). Requires: a part for each place of the phrase.
    Text(Phrase phraseId, std::vector<Text> arguments);

    // These are recursive, so inlining them would add much code wherever a Text or an Error is used.
    Text(const Text& other);
    Text(Text&& other) noexcept = default;
    Text& operator=(const Text& other);
    Text& operator=(Text&& other) noexcept;
    ~Text();

    bool empty() const { return english.empty(); }
    bool operator==(const Text& other) const;
    bool operator<(const Text& other) const;
};

}  // namespace qs
