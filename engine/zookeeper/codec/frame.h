// Frames of the client protocol, and the four-letter words that may take the place of the first one.
// Source: ZooKeeper 3.8.6 NIOServerCnxn.readLength, command/FourLetterCommands; zookeeper-protocol.md 2, 8.
//
//   frame   i32 length (0..1048575), payload of that length
//   word    4 ASCII bytes at the start of a new connection, such as "ruok" or "srvr"; "stmk" is followed by an i64
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace qs::codec {

/// Longest payload that a server accepts, in bytes: the default of jute.maxbuffer.
inline constexpr std::size_t MaxFrame = 1048575;
/// The largest reply that the length field allows, in bytes. A reply may be longer than any request.
inline constexpr std::size_t MaxReply = INT32_MAX;
/// Size of the length in front of each payload, in bytes.
inline constexpr std::size_t LengthSize = 4;

/// Whether `first4`, the first four bytes of a fresh connection, are one of ZooKeeper's four-letter words.
bool isFourLetterWord(std::string_view first4);

/// Splits a byte stream into payloads. A length that is negative or too large breaks the stream for good.
class FrameReader {
public:
    FrameReader() = default;
    /// `maxFrame`: longest payload accepted, in bytes.
    explicit FrameReader(std::size_t maxFrame) : m_maxFrame(maxFrame) {}

    void feed(std::string_view bytes);
    /// The next whole payload; nullopt when more bytes are needed or the stream is broken.
    std::optional<std::string> next();
    bool broken() const { return m_broken; }
    /// Bytes received that next() has not returned yet. In a broken stream they begin with the invalid length.
    const std::string& buffered() const;
    /// The length of buffered(), in constant time.
    std::size_t bufferedSize() const { return m_buffer.size() - m_consumed; }

private:
    std::size_t m_maxFrame = MaxFrame;
    // Erasing the front of a string costs its whole length. Returned frames are therefore erased only when buffered()
    // is called or no whole frame is left; otherwise many small frames in one read would take quadratic time.
    mutable std::string m_buffer;
    mutable std::size_t m_consumed = 0;  ///< bytes of m_buffer already returned. Invariant: at most m_buffer.size()
    bool m_broken = false;
};

}  // namespace qs::codec
