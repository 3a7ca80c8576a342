// Shrinks the records of a list before they are compressed, which makes compression several times faster. An event is
// stored as its difference from the previous event of the same type. trace-formats.md specifies the format.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "engine/trace/stream/encoding.h"

namespace qs::trace {

/// Use one object for each list.
class RecordPacker {
public:
    /// The numbers that precede the event: the differences of seq and time, and the distance to the cause.
    using Prefix = std::array<std::uint64_t, 3>;

    void pack(const Prefix& prefix, const Record& record, std::string& out);
    /// Reads one record, and returns it as in an unpacked list. The result is valid until the next call.
    std::string_view unpack(Decoder& in);

private:
    static constexpr std::size_t MaxWords = (sizeof(Record) + 3) / 4;
    using Words = std::array<std::uint32_t, MaxWords>;

    std::vector<Words> m_previous = std::vector<Words>(256);  ///< By event number.
    std::string m_plain;
};

}  // namespace qs::trace
