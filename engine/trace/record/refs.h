// References from records to the texts and transactions in Tables (tables.h).
#pragma once

#include <compare>
#include <cstdint>

namespace qs::trace {

/// The index of a text in Tables. Index 0 is the empty text.
struct TextRef {
    std::uint32_t index = 0;
    auto operator<=>(const TextRef&) const = default;
};
/// The index of a transaction in Tables. Index 0 is the empty history. Each entry links to its predecessor, so a TxnRef
/// identifies the entire history that ends with that transaction.
struct TxnRef {
    std::uint32_t index = 0;
    auto operator<=>(const TxnRef&) const = default;
    explicit operator bool() const { return index != 0; }
};

}  // namespace qs::trace
