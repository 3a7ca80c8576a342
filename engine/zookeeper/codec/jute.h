// Jute, ZooKeeper's record encoding: big-endian integers, length-prefixed buffers and strings, counted vectors.
// Source: ZooKeeper 3.8 zookeeper-jute BinaryInputArchive, BinaryOutputArchive; zookeeper-protocol.md 1.
//
//   bool    1 byte              buffer   i32 length (-1: null), bytes
//   int     4 bytes             ustring  as buffer, UTF-8
//   long    8 bytes             vector   i32 count (-1: null), elements
#pragma once

#include <array>
#include <bit>
#include <concepts>
#include <cstdint>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/base/for_each_member.h"
#include "engine/base/result.h"
#include "engine/zookeeper/tree/acl.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::codec {

inline std::uint64_t swapIfLittleEndian(std::uint64_t word) {
    return std::endian::native == std::endian::little ? std::byteswap(word) : word;
}

/// Appends encoded values to a byte string.
class JuteWriter {
public:
    JuteWriter() = default;
    /// Continues after `bytes`, and reuses their capacity.
    explicit JuteWriter(std::string bytes) : m_out(std::move(bytes)) {}

    /// Writes each value according to its type: a bool, a number or enumerator of 4 or 8 bytes, a string, tree::Data, a
    /// vector, or an aggregate of these. Consecutive numbers are cheaper in one call. Never pass a std::size_t, whose
    /// width varies.
    template <class... Values>
    void write(const Values&... values) {
        if constexpr ((std::integral<Values> && ...)) {
            writeNumbers(values...);
        } else {
            (writeValue(values), ...);
        }
    }
    void writeInt32(std::int32_t v) { writeNumbers(v); }
    void writeInt64(std::int64_t v) { writeNumbers(v); }
    /// Writes the number of elements of a vector.
    void writeCount(std::size_t count) { writeInt32(static_cast<std::int32_t>(count)); }
    /// Adds bytes that are already encoded.
    void writeRaw(std::string_view v) { m_out += v; }
    /// Overwrites the bytes at `offset` with those of `other`. Requires: they fit within the existing bytes.
    void overwrite(std::size_t offset, const JuteWriter& other) {
        other.m_out.copy(&m_out[offset], other.m_out.size());
    }
    const std::string& bytes() const { return m_out; }
    /// Reserves capacity for `bytes` bytes in total.
    void reserve(std::size_t bytes) { m_out.reserve(bytes); }
    /// Discards the content but keeps the capacity.
    void clear() { m_out.clear(); }
    /// Returns the bytes and leaves the writer empty.
    std::string take() { return std::exchange(m_out, {}); }
    /// Like take(), but prepends the length as an i32.
    std::string takeFrame();

private:
    template <class... Numbers>
    void writeNumbers(Numbers... numbers) {
        static_assert(((sizeof(Numbers) >= 4 || std::same_as<Numbers, bool>)&&...), "Jute has no short integers");
        std::array<char, (sizeof(Numbers) + ...)> packed;
        char* at = packed.data();
        const auto put = [&at](auto number) {
            const std::uint64_t word =
                swapIfLittleEndian(static_cast<std::uint64_t>(number) << (64 - 8 * sizeof number));
            std::memcpy(std::exchange(at, at + sizeof number), &word, sizeof number);
        };
        (put(numbers), ...);
        m_out.append(packed.data(), packed.size());
    }

    void writeValue(const tree::Data& data);
    void writeValue(const tree::Stat& stat);
    template <class T>
    void writeValue(const T& value) {
        if constexpr (std::is_integral_v<T> || std::is_enum_v<T>) {
            writeNumbers(value);
        } else if constexpr (std::is_convertible_v<const T&, std::string_view>) {
            writeCount(std::string_view(value).size());
            m_out += value;
        } else if constexpr (requires { value.begin(); }) {
            writeCount(value.size());
            for (const auto& element : value)
                writeValue(element);
        } else {
            forEachMember(value, [&](const auto& member) { writeValue(member); });
        }
    }

    std::string m_out;
};

/// Returns an error at an offset in a file, stream or record.
Error errorAtByte(std::uint64_t offset, std::string text);

/// Decodes values from bytes that must outlive the reader. After the first error, every read returns an empty value.
/// Lengths and counts are checked against the remaining bytes before memory is allocated.
///
/// It is safe to put several reads in one braced initializer list, which is evaluated from left to right. Do not put
/// several reads in the arguments of one function call, whose evaluation order is unspecified.
class JuteReader {
public:
    explicit JuteReader(std::string_view bytes) : m_bytes(bytes) {}

    bool readBool() { return bigEndian<1>() != 0; }
    std::int32_t readInt32() { return static_cast<std::int32_t>(bigEndian<4>()); }
    std::int64_t readInt64() { return static_cast<std::int64_t>(bigEndian<8>()); }
    std::uint32_t readUint32() { return static_cast<std::uint32_t>(bigEndian<4>()); }
    std::uint64_t readUint64() { return bigEndian<8>(); }
    Zxid readZxid() { return Zxid{readUint64()}; }
    /// Reads a string. Fails if it is null.
    std::string readString();
    /// Reads a string and treats null as empty. Use this for fields that clients may send as null or empty, such as the
    /// ID of an `auth` ACL.
    std::string readNullableString();
    tree::Data readBuffer();
    /// Reads a buffer without copying it. Returns nullopt if it is null.
    std::optional<std::string_view> viewBuffer();
    /// Reads a vector of strings. As in ZooKeeper, fails if the vector is null.
    std::vector<std::string> readStrings();
    /// Reads an ACL and treats a null vector as empty. Request validation rejects an empty ACL.
    std::vector<tree::Acl> readAcl();
    tree::Stat readStat();
    tree::Identities readIdentities();
    void skip(std::size_t bytes) { take(bytes); }
    /// Reads all remaining bytes.
    std::string readRemaining() { return std::string(take(remaining())); }
    /// Reports that a decoded value is invalid. Only the first error is kept.
    void setError(const char* problem);

    bool ok() const { return m_problem == nullptr; }
    /// Returns the first error, formatted as "byte 12: <what>: <reason>". Requires: !ok().
    Error error(const char* what) const;
    /// Returns the offset of the next read or, after an error, the end of the last successful read.
    std::size_t offset() const { return m_at; }
    std::size_t remaining() const { return m_bytes.size() - m_at; }

private:
    template <std::size_t Bytes>
    std::uint64_t bigEndian() {
        if (!ok() || Bytes > remaining()) {
            take(Bytes);
            return 0;
        }
        std::uint64_t word = 0;
        std::memcpy(&word, m_bytes.data() + m_at, Bytes);
        m_at += Bytes;
        return swapIfLittleEndian(word) >> (64 - 8 * Bytes);
    }
    std::string_view take(std::size_t count);
    std::size_t length(const char* what, bool& null);
    /// Reads the element count of a vector whose elements take at least `minimum` bytes each. Sets `null` for a null
    /// vector.
    std::size_t count(std::size_t minimum, bool& null);

    std::string_view m_bytes;
    std::size_t m_at = 0;
    const char* m_problem = nullptr;
};

}  // namespace qs::codec
