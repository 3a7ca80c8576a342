#include "engine/zookeeper/codec/file_window.h"

#include <algorithm>
#include <utility>

namespace qs::codec {

namespace {

constexpr std::size_t InitialBufferBytes = 64UZ * 1024;  ///< The buffer doubles when it is full.

}  // namespace

ByteSource memorySource(std::string_view file) {
    return [file](std::span<char> into) mutable -> Result<std::size_t> {
        const std::size_t count = file.copy(into.data(), into.size());
        file.remove_prefix(count);
        return count;
    };
}

FileWindow::FileWindow(ByteSource source) : m_source(std::move(source)), m_buffer(InitialBufferBytes, '\0') {}

bool FileWindow::ensureAvailable(std::size_t count) {
    while (bytes().size() < count)
        if (!readMore()) return false;
    return true;
}

bool FileWindow::readMore() {
    if (m_ended || m_error) return false;
    if (m_begin > 0) {
        std::ranges::copy(bytes(), m_buffer.begin());
        m_end -= std::exchange(m_begin, 0);
    }
    if (m_end == m_buffer.size()) m_buffer.resize(2 * m_end);
    const auto count = m_source(std::span(m_buffer).subspan(m_end));
    if (!count) {
        m_error = count.error();
        return false;
    }
    m_end += *count;
    m_ended = *count == 0;
    return !m_ended;
}

}  // namespace qs::codec
