// References from records to the texts and transactions in Tables (tables.h).
#pragma once

#include <compare>
#include <cstdint>

namespace qs::trace {

/// Index of a text in Tables; 0 is the empty text.
struct TextRef {
    std::uint32_t index = 0;
    auto operator<=>(const TextRef&) const = default;
};
/// Index of a transaction in Tables; 0 is the empty history. Tables holds each transaction with its predecessor, so one
/// TxnRef stands for the whole history that ends with its transaction.
struct TxnRef {
    std::uint32_t index = 0;
    auto operator<=>(const TxnRef&) const = default;
    explicit operator bool() const { return index != 0; }
};

}  // namespace qs::trace
