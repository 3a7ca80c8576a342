#include "engine/trace/command/process_label.h"

namespace qs::command {

namespace {

constexpr std::uint32_t LetterCount = 26;
constexpr std::size_t MaxLabelLength = 6;

}  // namespace

std::string processLabel(std::uint32_t number, std::int64_t processId) {
    if (number == 0 && processId != 0) return 'P' + std::to_string(processId);

    std::string out;
    for (; number > 0; number = (number - 1) / LetterCount)
        out.insert(out.begin(), static_cast<char>('A' + (number - 1) % LetterCount));
    return out;
}

std::uint32_t processNumberOf(std::string_view label) {
    if (label.size() > MaxLabelLength) return 0;

    std::uint32_t out = 0;
    for (const char letter : label) {
        if (letter < 'A' || letter > 'Z') return 0;
        out = out * LetterCount + static_cast<std::uint32_t>(letter - 'A' + 1);
    }
    return out;
}

}  // namespace qs::command
