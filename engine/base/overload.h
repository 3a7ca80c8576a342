// overload{f, g, ...} combines lambdas into one visitor for std::visit. Without a catch-all lambda, an unhandled
// alternative is a compile error.
#pragma once

#include <concepts>
#include <variant>

namespace qs {

template <class... Fs>
struct overload : Fs... {
    using Fs::operator()...;
};

/// Lets one overload of a visitor handle several alternatives without being a catch-all.
template <class T, class... Alternatives>
concept OneOf = (std::same_as<T, Alternatives> || ...);

/// Returns true if `variant` holds one of the alternatives.
template <class... Alternatives, class Variant>
bool isOneOf(const Variant& variant) {
    return (std::holds_alternative<Alternatives>(variant) || ...);
}

}  // namespace qs
