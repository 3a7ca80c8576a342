// Jute, ZooKeeper's record encoding: big-endian integers, length-prefixed buffers and strings, counted vectors.
// Source: ZooKeeper 3.8 zookeeper-jute BinaryInputArchive, BinaryOutputArchive; zookeeper-protocol.md 1.
//
//   bool    1 byte              buffer   i32 length (-1: null), bytes
//   int     4 bytes             ustring  as buffer, UTF-8
//   long    8 bytes             vector   i32 count (-1: null), elements
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/base/result.h"
#include "engine/zookeeper/tree/acl.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::codec {

/// Appends encoded values to a byte string.
class Writer {
public:
    void boolean(bool v) { m_out += static_cast<char>(v ? 1 : 0); }
    void i32(std::int32_t v) { bigEndian(static_cast<std::uint32_t>(v), 4); }
    void i64(std::int64_t v) { bigEndian(static_cast<std::uint64_t>(v), 8); }
    void zxid(Zxid v) { bigEndian(v.value, 8); }
    void string(std::string_view v);
    void buffer(const tree::Data& v);
    void strings(const std::vector<std::string>& v);
    void acl(const std::vector<tree::Acl>& v);
    void stat(const tree::Stat& v);
    void identities(const tree::Identities& v);
    /// Adds bytes that are already encoded.
    void raw(std::string_view v) { m_out += v; }
    /// Overwrites the bytes at `offset` with those of `other`. Requires: they fit within the existing bytes.
    void overwrite(std::size_t offset, const Writer& other) { other.m_out.copy(&m_out[offset], other.m_out.size()); }
    const std::string& bytes() const { return m_out; }
    /// Reserves capacity for `bytes` bytes in total.
    void reserve(std::size_t bytes) { m_out.reserve(bytes); }
    /// Discards the content but keeps the capacity.
    void clear() { m_out.clear(); }
    /// Returns the bytes and leaves the writer empty.
    std::string take() { return std::exchange(m_out, {}); }
    /// Like take(), but prepends the length as an i32.
    std::string frame();

private:
    void bigEndian(std::uint64_t value, int bytes);
    std::string m_out;
};

/// Returns an error at an offset in a file, stream or record.
Error errorAtByte(std::uint64_t offset, std::string text);

/// Decodes values from bytes that must outlive the reader. After the first error every read returns an empty value.
/// Lengths and counts are checked against the remaining bytes before memory is allocated. Several reads may share one
/// braced initializer list, which is evaluated from left to right. Function arguments have no such order.
class Reader {
public:
    explicit Reader(std::string_view bytes) : m_bytes(bytes) {}

    bool boolean();
    std::int32_t i32();
    std::int64_t i64();
    Zxid zxid() { return Zxid{static_cast<std::uint64_t>(i64())}; }
    /// Reads a string. Fails if it is null.
    std::string string();
    /// Reads a string and treats null as empty. Use this for fields that clients may send as either, such as the ID of
    /// an `auth` ACL.
    std::string stringOrNull();
    tree::Data buffer();
    /// Reads a vector of strings. As in ZooKeeper, fails if the vector is null.
    std::vector<std::string> strings();
    /// Reads an ACL and treats a null vector as empty. Request validation rejects both.
    std::vector<tree::Acl> acl();
    tree::Stat stat();
    tree::Identities identities();
    void skip(std::size_t bytes) { take(bytes); }
    /// Reads all remaining bytes.
    std::string rest() { return std::string(take(remaining())); }
    /// Reports that a decoded value is invalid. Only the first error is kept.
    void setError(const char* problem) { fail(problem); }

    bool ok() const { return m_problem == nullptr; }
    /// Returns the first error, formatted as "byte 12: <what>: <reason>". Requires: !ok().
    Error error(const char* what) const;
    /// Returns the offset of the next read or, after an error, the end of the last successful read.
    std::size_t offset() const { return m_at; }
    std::size_t remaining() const { return m_bytes.size() - m_at; }

private:
    template <std::size_t Bytes>
    std::uint64_t bigEndian();
    std::string_view take(std::size_t count);
    std::size_t length(const char* what, bool& null);
    /// Reads the element count of a vector whose elements take at least `minimum` bytes each. Sets `null` for a null
    /// vector.
    std::size_t count(std::size_t minimum, bool& null);
    void fail(const char* problem);

    std::string_view m_bytes;
    std::size_t m_at = 0;
    const char* m_problem = nullptr;
};

}  // namespace qs::codec
