// overload{f, g, ...} combines lambdas into one visitor for std::visit. Without a catch-all lambda, an unhandled
// alternative is a compile error.
#pragma once

namespace qs {

template <class... Fs>
struct overload : Fs... {
    using Fs::operator()...;
};
template <class... Fs>
overload(Fs...) -> overload<Fs...>;  // Clang 14 needs this deduction guide.

}  // namespace qs
