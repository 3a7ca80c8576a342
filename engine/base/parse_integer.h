// Strict parsing of integers.
#pragma once

#include <charconv>
#include <optional>
#include <string_view>

namespace qs {

/// Returns the integer that makes up the whole of `text`, or nullopt if the text is malformed or out of range for T.
template <class T>
std::optional<T> parseInteger(std::string_view text, int base = 10) {
    T value = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value, base);
    if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
    return value;
}

}  // namespace qs
