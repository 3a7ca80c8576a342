#include "engine/base/text.h"

#include <algorithm>
#include <tuple>

#include "engine/base/check.h"
#include "engine/base/phrases.h"

namespace qs {

namespace {

/// Whether each placeholder appears once, in ascending order. Because no argument is repeated, a formatted text is
/// never longer than its templates and arguments combined.
constexpr bool hasOrderedPlaceholders(Phrase phrase) {
    char next = '1';
    for (const char* c = englishTemplate(phrase); *c != 0; ++c)
        if (*c == '%' && *++c != next++) return false;
    return true;
}
constexpr bool allPlaceholdersOrdered() {
    for (std::size_t i = 0; i < std::size(PhraseTable); ++i)
        if (!hasOrderedPlaceholders(static_cast<Phrase>(i))) return false;
    return true;
}
static_assert(allPlaceholdersOrdered());

}  // namespace

Text::Text(Phrase phraseId, std::vector<Text> arguments) : phrase(phraseId), parts(std::move(arguments)) {
    QS_CHECK(parts.size() == placeholderCount(phrase));
    std::string_view remaining = englishTemplate(phrase);
    for (const Text& part : parts) {
        const std::size_t position = remaining.find('%');
        english.append(remaining.substr(0, position)).append(part.english);
        remaining.remove_prefix(position + 2);
    }
    english.append(remaining);
}

Text::Text(std::string_view literal) : english(literal) {}
Text::Text(const char* literal) : english(literal) {}
Text::Text(const Text& other) = default;
Text& Text::operator=(const Text& other) = default;
Text& Text::operator=(Text&& other) noexcept = default;
Text::~Text() = default;

bool Text::operator==(const Text& other) const {
    return english == other.english && phrase == other.phrase && parts == other.parts;
}

bool Text::operator<(const Text& other) const {
    return std::tie(english, phrase, parts) < std::tie(other.english, other.phrase, other.parts);
}

Text detail::composeText(Phrase phrase, std::initializer_list<PhraseArgument> arguments) {
    std::vector<Text> parts;
    parts.reserve(arguments.size());
    for (const PhraseArgument& argument : arguments)
        parts.push_back(argument.toText(argument.value));
    return Text(phrase, std::move(parts));
}

std::optional<Phrase> phraseFromName(std::string_view name) {
    const auto* found = std::ranges::find(PhraseTable, name, &PhraseEntry::name);
    if (name.empty() || found == std::end(PhraseTable)) return std::nullopt;
    return static_cast<Phrase>(found - std::begin(PhraseTable));
}

}  // namespace qs
