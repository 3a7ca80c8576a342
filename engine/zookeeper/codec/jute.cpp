#include "engine/zookeeper/codec/jute.h"

#include <array>
#include <bit>
#include <cstring>

#include "engine/base/format.h"

namespace qs::codec {

namespace {

/// Returns a word whose first `bytes` bytes in memory are the low bytes of `value` in big-endian order.
std::uint64_t inNetworkOrder(std::uint64_t value, std::size_t bytes) {
    value <<= 64 - 8 * bytes;
    return std::endian::native == std::endian::little ? __builtin_bswap64(value) : value;
}

/// Concatenates the numbers in big-endian order, each at the width of its type.
template <class... Numbers>
auto packed(Numbers... numbers) {
    std::array<char, (sizeof(Numbers) + ...)> out;
    char* at = out.data();
    const auto put = [&at](auto number) {
        const std::uint64_t word = inNetworkOrder(static_cast<std::uint64_t>(number), sizeof number);
        std::memcpy(std::exchange(at, at + sizeof number), &word, sizeof number);
    };
    (put(numbers), ...);
    return out;
}

}  // namespace

void JuteWriter::bigEndian(std::uint64_t value, int bytes) {
    const std::uint64_t word = inNetworkOrder(value, static_cast<std::size_t>(bytes));
    m_out.append(reinterpret_cast<const char*>(&word), static_cast<std::size_t>(bytes));
}

void JuteWriter::writeString(std::string_view v) {
    writeInt32(static_cast<std::int32_t>(v.size()));
    m_out += v;
}

void JuteWriter::writeBuffer(const tree::Data& v) {
    if (v) {
        writeString(*v);
    } else {
        writeInt32(-1);
    }
}

void JuteWriter::writeStrings(const std::vector<std::string>& v) {
    writeInt32(static_cast<std::int32_t>(v.size()));
    for (const auto& s : v)
        writeString(s);
}

void JuteWriter::writeAcl(const std::vector<tree::Acl>& v) {
    writeInt32(static_cast<std::int32_t>(v.size()));
    for (const auto& a : v) {
        writeInt32(a.perms);
        writeString(a.scheme);
        writeString(a.id);
    }
}

void JuteWriter::writeStat(const tree::Stat& v) {
    const auto bytes = packed(v.czxid.value, v.mzxid.value, v.ctimeMs, v.mtimeMs, v.version, v.cversion, v.aversion,
                              v.ephemeralOwner.value, v.dataLength, v.numChildren, v.pzxid.value);
    static_assert(sizeof bytes == 68);
    m_out.append(bytes.data(), bytes.size());
}

void JuteWriter::writeIdentities(const tree::Identities& v) {
    writeInt32(static_cast<std::int32_t>(v.size()));
    for (const tree::Identity& identity : v) {
        writeString(identity.scheme);
        writeString(identity.id);
    }
}

std::string JuteWriter::takeFrame() {
    JuteWriter length;
    length.writeInt32(static_cast<std::int32_t>(m_out.size()));
    m_out.insert(0, length.m_out);
    return take();
}

Error errorAtByte(std::uint64_t offset, std::string text) {
    return {fmt::format("byte {}", offset), std::move(text)};
}

void JuteReader::setError(const char* problem) {
    if (!m_problem) m_problem = problem;
}

Error JuteReader::error(const char* what) const {
    QS_CHECK(!ok());
    return errorAtByte(m_at, fmt::format("{}: {}", what, m_problem));
}

std::string_view JuteReader::take(std::size_t bytes) {
    if (!ok() || bytes > remaining()) {
        setError("unexpected end of record");
        return {};
    }
    const std::string_view out = m_bytes.substr(m_at, bytes);
    m_at += bytes;
    return out;
}

template <std::size_t Bytes>
std::uint64_t JuteReader::bigEndian() {
    if (!ok() || Bytes > remaining()) {
        take(Bytes);
        return 0;
    }
    std::uint64_t value = 0;
    std::memcpy(&value, m_bytes.data() + m_at, Bytes);
    m_at += Bytes;
    if constexpr (std::endian::native == std::endian::little) value = __builtin_bswap64(value);
    return value >> (64 - 8 * Bytes);
}

bool JuteReader::readBool() {
    return bigEndian<1>() != 0;
}
std::int32_t JuteReader::readInt32() {
    return static_cast<std::int32_t>(bigEndian<4>());
}
std::int64_t JuteReader::readInt64() {
    return static_cast<std::int64_t>(bigEndian<8>());
}

std::size_t JuteReader::length(const char* what, bool& null) {
    const std::int32_t n = readInt32();
    null = ok() && n == -1;
    if (ok() && (n < -1 || (n > 0 && static_cast<std::size_t>(n) > remaining()))) setError(what);
    return ok() && n > 0 ? static_cast<std::size_t>(n) : 0;
}

std::string JuteReader::readString() {
    bool null = false;
    const std::size_t n = length("invalid string length", null);
    if (null) setError("unexpected null string");
    return std::string(take(n));
}

std::string JuteReader::readNullableString() {
    bool null = false;
    const std::size_t n = length("invalid string length", null);
    return std::string(take(n));
}

tree::Data JuteReader::readBuffer() {
    bool null = false;
    const std::size_t n = length("invalid buffer length", null);
    const std::string_view bytes = take(n);
    return null || !ok() ? nullptr : tree::Data(bytes);
}

std::size_t JuteReader::count(std::size_t minimum, bool& null) {
    const std::int32_t n = readInt32();
    null = ok() && n == -1;
    if (!ok() || null) return 0;
    if (n < 0 || static_cast<std::size_t>(n) > remaining() / minimum) {
        setError("invalid vector length");
        return 0;
    }
    // Limit the element count to bound memory use, because a decoded element can be eight times the size of its
    // encoding.
    constexpr std::int32_t MaxElements = 2'000'000;
    if (n > MaxElements) {
        setError("a vector has more than 2000000 elements");
        return 0;
    }
    return static_cast<std::size_t>(n);
}

std::vector<std::string> JuteReader::readStrings() {
    constexpr std::size_t EmptyString = 4;
    bool null = false;
    std::vector<std::string> out;
    for (std::size_t n = count(EmptyString, null); n > 0 && ok(); --n)
        out.push_back(readString());
    if (null) setError("unexpected null string vector");
    return out;
}

std::vector<tree::Acl> JuteReader::readAcl() {
    constexpr std::size_t EmptyAcl = 12;
    bool null = false;
    std::vector<tree::Acl> out;
    for (std::size_t n = count(EmptyAcl, null); n > 0 && ok(); --n)
        out.push_back({.perms = readInt32(), .scheme = readNullableString(), .id = readNullableString()});
    return out;
}

tree::Identities JuteReader::readIdentities() {
    constexpr std::size_t EmptyIdentity = 8;
    bool null = false;
    tree::Identities out;
    for (std::size_t n = count(EmptyIdentity, null); n > 0 && ok(); --n)
        out.push_back({.scheme = readString(), .id = readString()});
    return out;
}

tree::Stat JuteReader::readStat() {
    tree::Stat s;
    s.czxid = readZxid();
    s.mzxid = readZxid();
    s.ctimeMs = readInt64();
    s.mtimeMs = readInt64();
    s.version = readInt32();
    s.cversion = readInt32();
    s.aversion = readInt32();
    s.ephemeralOwner = SessionId{readInt64()};
    s.dataLength = readInt32();
    s.numChildren = readInt32();
    s.pzxid = readZxid();
    return s;
}

}  // namespace qs::codec
