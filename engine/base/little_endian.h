// Little-endian integers, for the trace stream and the files of Paxos and the AP store.
#pragma once

#include <bit>
#include <cstdint>
#include <string>
#include <string_view>

namespace qs {

/// Converts between the native byte order and little-endian, in either direction.
constexpr std::uint64_t toLittleEndian(std::uint64_t value) {
    return std::endian::native == std::endian::little ? value : std::byteswap(value);
}

template <class Integer>
void appendLittleEndian(std::string& out, Integer value) {
    const std::uint64_t word = toLittleEndian(static_cast<std::uint64_t>(value));
    out.append(reinterpret_cast<const char*>(&word), sizeof value);
}

/// Decodes at most 8 bytes. Returns 0 if `bytes` is empty.
inline std::uint64_t readLittleEndian(std::string_view bytes) {
    std::uint64_t out = 0;
    bytes.copy(reinterpret_cast<char*>(&out), sizeof out);
    return toLittleEndian(out);
}

}  // namespace qs
