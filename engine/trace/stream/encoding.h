// The encodings that trace streams and recordings share. trace-formats.md specifies them.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "engine/base/little_endian.h"
#include "engine/base/result.h"
#include "engine/trace/record/ensemble_settings.h"
#include "engine/trace/record/record.h"

namespace qs::tree {
class Tree;
}

namespace qs::trace {

/// Returns the CRC-32 (zlib) of a header or section.
std::uint32_t sectionChecksum(std::string_view bytes);
/// Returns true if `bytes` has this checksum. A fuzzing build accepts any checksum, because almost every mutated input
/// would fail.
bool hasChecksum(std::string_view bytes, std::uint32_t checksum);

/// Returns the integer that represents a field of an event.
template <class T>
auto integerOf(const T& field) {
    if constexpr (std::is_same_v<T, bool>) {
        return static_cast<std::uint8_t>(field ? 1 : 0);
    } else if constexpr (std::is_same_v<T, NodeId>) {
        return field.toByte();
    } else if constexpr (std::is_enum_v<T>) {
        return std::to_underlying(field);
    } else if constexpr (std::is_integral_v<T>) {
        return field;
    } else if constexpr (requires { field.index; }) {
        return field.index;
    } else if constexpr (requires { field.us; }) {
        return field.us;
    } else {
        return field.value;
    }
}

/// Appends little-endian values to a string.
class Encoder {
public:
    /// Requires: `out` outlives the encoder.
    explicit Encoder(std::string& out) : m_out(out) {}

    template <class T>
    void integer(T value) {
        appendLittleEndian(m_out, value);
    }
    /// Appends the size of a container as a u32.
    void count(std::size_t size) { integer(static_cast<std::uint32_t>(size)); }
    void bytes(std::string_view value) {
        count(value.size());
        m_out += value;
    }
    /// Appends a tag, and then the literal text, or the name of the phrase and its arguments.
    void text(const Text& value);
    /// Appends a field of an event.
    template <class T>
    void field(const T& value) {
        integer(integerOf(value));
    }
    /// Includes the coverage only if it is incomplete. The caller must write the matching format version.
    void settings(const EnsembleSettings& settings);
    /// Appends the record's node, event number and fields.
    void event(const Record& record);
    /// Appends the record as a complete section of a trace stream.
    void recordSection(const Record& record);
    /// Appends the transaction's tree digest and log entry.
    void txn(const tree::Txn& txn);
    /// Appends the checksum of the output from offset `begin` on.
    void checksum(std::size_t begin) { integer(sectionChecksum(std::string_view(m_out).substr(begin))); }

private:
    std::string& m_out;
};

/// The values that the fields of an event may have.
struct FieldLimits {
    NodeSet members;
    Protocol protocol = DefaultProtocol;   ///< Determines the content of the messages that two protocols share.
    std::uint32_t textCount = UINT32_MAX;  ///< Every TextRef is less than this.
    std::uint32_t txnCount = UINT32_MAX;   ///< Every TxnRef is less than this.
    bool mayLackFields = false;            ///< The input is one event. The fields beyond its end keep their defaults.
};

/// Reads the output of Encoder from untrusted bytes. It records the first error, after which all reads return 0.
class Decoder {
public:
    /// Starts reading at offset `at`. Errors add `baseOffset` to the offset in `bytes`.
    Decoder(std::string_view bytes, std::size_t at, std::uint64_t baseOffset = 0)
        : m_bytes(bytes), m_at(at), m_baseOffset(baseOffset) {}

    template <class T>
    T integer() {
        m_valueAt = m_at;
        if (!ok() || sizeof(T) > m_bytes.size() - m_at) [[unlikely]]
            return failAtEnd(), T{};
        m_at += sizeof(T);
        return static_cast<T>(readLittleEndian({m_bytes.data() + m_valueAt, sizeof(T)}));
    }
    std::string_view bytes();
    bool boolean();
    /// Reads a text whose tag has been read. Its phrases may be nested `maxDepth` deep.
    Text text(std::uint8_t tag, int maxDepth);
    /// Reads a time that is neither negative nor infinite.
    VirtualTime timestamp();
    EnsembleSettings settings(bool hasCoverage);
    /// Reads the node and the event of `record`. Validates nodes, table indices and all enumerators except error codes.
    /// A ServerAdded event adds its node to `limits.members`.
    void event(Record& record, FieldLimits& limits);
    /// Returns null after an error.
    tree::TxnPtr txn();
    /// Reads the tree after transaction `zxid`. Returns null after an error.
    std::shared_ptr<const tree::Tree> snapshot(Zxid zxid);
    /// Reads a checksum and verifies it against the bytes from `begin` to the current position.
    void verifyChecksum(std::size_t begin);

    /// Reports an error at the most recently read value.
    void fail(std::string problem) { fail(std::move(problem), m_valueAt); }
    void fail(std::string problem, std::size_t at);
    bool ok() const { return !m_error; }
    /// Returns the first error, whose location is "byte N". Requires: !ok().
    const Error& error() const { return *m_error; }
    std::size_t at() const { return m_at; }
    bool atEnd() const { return m_at == m_bytes.size(); }

private:
    void failAtEnd();

    std::string_view m_bytes;
    std::size_t m_at;
    std::uint64_t m_baseOffset;
    std::size_t m_valueAt = 0;
    std::optional<Error> m_error;
};

}  // namespace qs::trace
