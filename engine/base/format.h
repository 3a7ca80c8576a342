// Text formatting for the engine: fmt::format(), extended to the engine's own types.
#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <concepts>
#include <string_view>

namespace qs {

/// A type for which argument-dependent lookup finds a toString() function, such as NodeId or Zxid.
template <class T>
concept HasToString = requires(const T& value) {
    { toString(value) } -> std::convertible_to<std::string_view>;
};

}  // namespace qs

/// Formats a value as toString() does. The placeholder takes no format specification.
template <qs::HasToString T>
struct fmt::formatter<T> {
    constexpr auto parse(format_parse_context& context) { return context.begin(); }
    auto format(const T& value, format_context& context) const {
        // Avoid fmt::format_to(), which in fmt 9 instantiates the entire formatting code in every module.
        const auto text = toString(value);
        return std::copy(text.begin(), text.end(), context.out());
    }
};
