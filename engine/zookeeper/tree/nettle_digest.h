// Hides a difference between nettle 3 and nettle 4, whose digest functions have no length parameter.
#pragma once

#include <cstddef>
#include <cstdint>
#include <type_traits>

namespace qs::tree {

/// Calls a digest function of nettle, which writes the hash of `context` to `out`. Requires: `size` is the full digest
/// size in bytes, and `out` is at least that large.
template <class Function, class Context>
void finishDigest(Function digest, Context& context, std::size_t size, std::uint8_t* out) {
    if constexpr (std::is_invocable_v<Function, Context*, std::uint8_t*>) {
        digest(&context, out);
    } else {
        digest(&context, size, out);
    }
}

}  // namespace qs::tree
