// Little-endian integers, for the trace stream and the files of Paxos and the AP store.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace qs {

template <class Integer>
void appendLittleEndian(std::string& out, Integer value) {
    for (std::size_t i = 0; i < sizeof value; ++i)
        out += static_cast<char>(static_cast<std::uint64_t>(value) >> (8 * i));
}

/// Decodes at most 8 bytes. Returns 0 if `bytes` is empty.
inline std::uint64_t readLittleEndian(std::string_view bytes) {
    std::uint64_t out = 0;
    for (std::size_t i = 0; i < bytes.size(); ++i)
        out |= std::uint64_t{static_cast<unsigned char>(bytes[i])} << (8 * i);
    return out;
}

}  // namespace qs
