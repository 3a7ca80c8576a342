#include "engine/trace/recording/record_packer.h"

#include <bit>
#include <utility>

namespace qs::trace {

namespace {

constexpr std::size_t WordBytes = 4;
constexpr std::size_t MaxVarintBytes = 10;

/// Writes an unsigned LEB128 number, and returns its end.
char* writeVarint(char* out, std::uint64_t value) {
    for (; value >= 0x80; value >>= 7U)
        *out++ = static_cast<char>(value | 0x80U);
    *out++ = static_cast<char>(value);
    return out;
}

std::uint64_t readVarint(Decoder& in) {
    std::uint64_t out = 0;
    for (unsigned shift = 0; shift < 64; shift += 7) {
        const auto byte = in.integer<std::uint8_t>();
        out |= std::uint64_t{byte & 0x7fU} << shift;
        if (byte < 0x80) return out;
    }
    in.fail("number is too long");
    return 0;
}

}  // namespace

void RecordPacker::pack(const Prefix& prefix, const Record& record, std::string& out) {
    m_plain.clear();
    Encoder(m_plain).event(record);
    const std::size_t length = m_plain.size();
    m_plain.append(WordBytes, '\0');
    const char number = m_plain[1];
    Words& previous = m_previous[static_cast<std::uint8_t>(number)];
    Words differences{};
    std::uint64_t changed = 0;
    for (std::size_t i = 0; i * WordBytes < length; ++i) {
        const auto word = static_cast<std::uint32_t>(readLittleEndian({&m_plain[i * WordBytes], WordBytes}));
        differences[i] = word - std::exchange(previous[i], word);
        changed |= std::uint64_t{differences[i] != 0} << i;
    }
    std::array<char, (MaxWords + 6) * MaxVarintBytes> buffer;  // NOLINT(*-member-init): Clearing it would be slow.
    char* end = buffer.data();
    for (const std::uint64_t each : prefix)
        end = writeVarint(end, each);
    *end++ = number;
    *end++ = static_cast<char>(length);
    end = writeVarint(end, changed);
    for (; changed != 0; changed &= changed - 1)
        end = writeVarint(end, differences[static_cast<std::size_t>(std::countr_zero(changed))]);
    out.append(buffer.data(), static_cast<std::size_t>(end - buffer.data()));
}

std::string_view RecordPacker::unpack(Decoder& in) {
    m_plain.clear();
    for (std::size_t i = 0; i < std::tuple_size_v<Prefix>; ++i)
        appendLittleEndian(m_plain, readVarint(in));
    Words& words = m_previous[in.integer<std::uint8_t>()];
    const std::size_t length = in.integer<std::uint8_t>();
    if (length > MaxWords * WordBytes) return in.fail("event is too long"), std::string_view();
    const std::uint64_t changed = readVarint(in);
    for (std::size_t i = 0; i * WordBytes < length; ++i) {
        if ((changed >> i & 1U) != 0) words[i] += static_cast<std::uint32_t>(readVarint(in));
        appendLittleEndian(m_plain, words[i]);
    }
    return std::string_view(m_plain).substr(0, sizeof(Prefix) + length);
}

}  // namespace qs::trace
