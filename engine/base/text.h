// A translatable message. It stores the English text together with the phrase and arguments that produced it, so that
// the GUI can translate the message without parsing English.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace qs {

/// Identifies a message template with placeholders %1, %2 and so on. phrases.h lists them. Phrase{} means none.
enum class Phrase : std::uint16_t;

struct Text {
    std::string english;
    /// The message template, or Phrase::None for untranslated text such as a path, a name or a number.
    Phrase phrase{};
    std::vector<Text> parts;  ///< One argument per placeholder, in placeholder order.

    Text() = default;
    Text(std::string literal) : english(std::move(literal)) {}
    Text(std::string_view literal);
    Text(const char* literal);
    /// Formats the English text. makeText() in phrases.h is a shorthand. Requires: one part per placeholder.
    Text(Phrase phraseId, std::vector<Text> arguments);

    // Copying, assigning and destroying a Text recurses through `parts`. These functions are defined out of line to
    // avoid code bloat.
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
