// Reads a file sequentially through a sliding in-memory window.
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

/// Copies the next bytes of a file into `into` and returns their count, which is 0 only at the end of the file.
/// Requires: `into` is not empty.
using ByteSource = std::function<Result<std::size_t>(std::span<char> into)>;

/// Returns a source that reads from `file`, which must outlive it.
ByteSource memorySource(std::string_view file);

class FileWindow {
public:
    explicit FileWindow(ByteSource source);

    /// Returns the buffered bytes, which start at offset(). The view is valid until the next readMore().
    std::string_view bytes() const { return std::string_view(m_buffer).substr(m_begin, m_end - m_begin); }
    std::size_t offset() const { return m_offset; }
    /// Removes the first `count` bytes from bytes().
    void consume(std::size_t count) {
        m_begin += count;
        m_offset += count;
    }
    /// Reads more of the file and appends it to bytes(). Returns false at the end of the file and after a read error.
    bool readMore();
    /// Reads until bytes() has at least `count` bytes. Returns false if the file ends earlier or a read fails.
    bool ensureAvailable(std::size_t count);
    /// Reads the rest of the file into bytes(), stopping at a read error.
    void readToEnd() { ensureAvailable(SIZE_MAX); }
    /// Returns the error reported by the source, if any.
    const std::optional<Error>& error() const { return m_error; }

private:
    ByteSource m_source;
    std::string m_buffer;
    std::size_t m_begin = 0;   ///< start of bytes() in m_buffer
    std::size_t m_end = 0;     ///< end of bytes() in m_buffer
    std::size_t m_offset = 0;  ///< offset of bytes() in the file
    bool m_ended = false;
    std::optional<Error> m_error;
};

}  // namespace qs::codec
