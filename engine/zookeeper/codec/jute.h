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

/// Encodes values at the end of a byte string.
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
    /// Replaces the bytes from `offset` on by those of `other`. Requires: there are as many.
    void overwrite(std::size_t offset, const Writer& other) { other.m_out.copy(&m_out[offset], other.m_out.size()); }
    const std::string& bytes() const { return m_out; }
    /// Reserves memory for that many bytes in all.
    void reserve(std::size_t bytes) { m_out.reserve(bytes); }
    /// Removes the bytes but keeps their memory.
    void clear() { m_out.clear(); }
    /// Returns the bytes and leaves the writer empty.
    std::string take() { return std::exchange(m_out, {}); }
    /// Does the same as take(), but puts the i32 length in front of the bytes.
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
    /// Reads a string. Errors: it is null.
    std::string string();
    /// Reads a null string as an empty one, for fields that clients may send either way, such as the id of an `auth`
    /// ACL.
    std::string stringOrNull();
    tree::Data buffer();
    /// Reads a vector of strings. Errors: it is null, as in ZooKeeper.
    std::vector<std::string> strings();
    /// Reads an ACL. A null vector reads as an empty one; in a request, validation refuses both.
    std::vector<tree::Acl> acl();
    tree::Stat stat();
    tree::Identities identities();
    void skip(std::size_t bytes) { take(bytes); }
    /// All remaining bytes.
    std::string rest() { return std::string(take(remaining())); }
    /// Reports an invalid value that was read. Only the first error is kept.
    void setError(const char* problem) { fail(problem); }

    bool ok() const { return m_problem == nullptr; }
    /// The first error, as "byte 12: WHAT: why". Requires: !ok().
    Error error(const char* what) const;
    /// Offset at which the next read begins; after an error, the offset after the last bytes that could be read.
    std::size_t offset() const { return m_at; }
    std::size_t remaining() const { return m_bytes.size() - m_at; }

private:
    template <std::size_t Bytes>
    std::uint64_t bigEndian();
    std::string_view take(std::size_t count);
    std::size_t length(const char* what, bool& null);
    /// Reads the number of elements of a vector, each of at least `minimum` bytes. `null`: the vector was null.
    std::size_t count(std::size_t minimum, bool& null);
    void fail(const char* problem);

    std::string_view m_bytes;
    std::size_t m_at = 0;
    const char* m_problem = nullptr;
};

}  // namespace qs::codec
