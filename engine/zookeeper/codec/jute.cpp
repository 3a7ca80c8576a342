#include "engine/zookeeper/codec/jute.h"

#include "engine/base/format.h"

namespace qs::codec {

void JuteWriter::writeValue(const tree::Data& data) {
    if (data) {
        writeValue(*data);
    } else {
        writeInt32(-1);
    }
}

/// Most responses have a stat, so its members are written in one piece.
void JuteWriter::writeValue(const tree::Stat& stat) {
    writeNumbers(stat.czxid.value, stat.mzxid.value, stat.ctimeMs, stat.mtimeMs, stat.version, stat.cversion,
                 stat.aversion, stat.ephemeralOwner.value, stat.dataLength, stat.numChildren, stat.pzxid.value);
}

std::string JuteWriter::takeFrame() {
    JuteWriter length;
    length.writeCount(m_out.size());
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

std::optional<std::string_view> JuteReader::viewBuffer() {
    bool null = false;
    const std::size_t n = length("invalid buffer length", null);
    const std::string_view bytes = take(n);
    return null || !ok() ? std::nullopt : std::optional(bytes);
}

tree::Data JuteReader::readBuffer() {
    const auto bytes = viewBuffer();
    return bytes ? tree::Data(*bytes) : nullptr;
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
