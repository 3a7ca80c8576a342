// Converts between enumerators and their names. The enumerators must have the values 0, 1, 2 and so on.
#pragma once

#include <optional>
#include <string_view>

namespace qs {

/// Whether `Value` is a declared enumerator. GCC and Clang print any other value as a cast, such as "(Color)3".
template <auto Value>
constexpr bool isEnumerator() {
    return std::string_view(__PRETTY_FUNCTION__).find("= (") == std::string_view::npos;
}

/// Returns the name of `value`, or "?" if it is not an enumerator. `names` must list one name for each enumerator, in
/// declaration order. A missing or surplus name is a compile error.
template <class Enum, std::size_t Count>
std::string_view enumName(Enum value, const std::string_view (&names)[Count]) {
    static_assert(isEnumerator<static_cast<Enum>(Count - 1)>(), "there are more names than enumerators");
    static_assert(!isEnumerator<static_cast<Enum>(Count)>(), "an enumerator has no name");
    const auto index = static_cast<std::size_t>(value);
    return index < Count ? names[index] : "?";
}

/// Returns the row of `value` in a table with one row for each enumerator. If `value` is not an enumerator, returns a
/// default row with the name "?".
template <class Enum, class Row, std::size_t Count>
const Row& enumRow(Enum value, const Row (&rows)[Count]) {
    static constexpr Row Unknown{.name = "?"};
    const auto index = static_cast<std::size_t>(value);
    return index < Count ? rows[index] : Unknown;
}

/// Returns the enumerator for which toString() returns `name`, or nullopt if there is none.
template <class Enum>
std::optional<Enum> parseEnum(std::string_view name) {
    for (int i = 0; toString(static_cast<Enum>(i)) != "?"; ++i)
        if (toString(static_cast<Enum>(i)) == name) return static_cast<Enum>(i);
    return std::nullopt;
}

}  // namespace qs
