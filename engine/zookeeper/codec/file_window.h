// FileWindow: reads a file from front to back, with one piece of it in memory at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "engine/base/result.h"

namespace qs::codec {

/// Function that copies the next bytes of a file to the front of `into` and returns their number, which is 0 only at
/// the end of the file. Requires: `into` is not empty.
using ByteSource = std::function<Result<std::size_t>(std::span<char> into)>;

/// Reads the bytes of `file`, which must outlive the function returned.
ByteSource memorySource(std::string_view file);

class FileWindow {
public:
    explicit FileWindow(ByteSource source);

    /// The piece in memory: bytes of the file from offset() on. Valid until readMore().
    std::string_view bytes() const { return std::string_view(m_buffer).substr(m_begin, m_end - m_begin); }
    std::size_t offset() const { return m_offset; }
    /// Removes the first `count` bytes from bytes().
    void drop(std::size_t count) {
        m_begin += count;
        m_offset += count;
    }
    /// Reads more of the file and appends it to bytes(). Returns false at the end of the file and after a read error.
    bool readMore();
    /// Reads until bytes() has at least `count` bytes. Returns false if the file ends earlier or a read fails.
    bool fill(std::size_t count);
    /// Reads the rest of the file into bytes(), up to a read error.
    void readAll() { fill(SIZE_MAX); }
    /// Read error, as ByteSource returned it; nullopt: none.
    const std::optional<Error>& error() const { return m_error; }

private:
    ByteSource m_source;
    std::string m_buffer;
    std::size_t m_begin = 0;   ///< begin of bytes() in m_buffer
    std::size_t m_end = 0;     ///< end of bytes() in m_buffer
    std::size_t m_offset = 0;  ///< offset of bytes() in the file
    bool m_ended = false;
    std::optional<Error> m_error;
};

}  // namespace qs::codec
