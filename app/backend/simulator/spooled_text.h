// A text buffer for long runs. Only the tail is kept in memory. The rest is stored in an unlinked temporary file, which
// is deleted when this process exits.
#pragma once

#include <QTemporaryFile>
#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

namespace qs::backend {

class SpooledText {
public:
    /// The tail is moved to the file once it reaches this size. If the file cannot be written, the text stays in
    /// memory.
    static constexpr std::size_t MaxInMemoryBytes = std::size_t{256} << 10U;

    std::size_t size() const { return m_spooled + m_tail.size(); }
    void append(std::string_view text);
    /// Requires: `size` is at most size().
    void truncate(std::size_t size);
    /// Returns the whole text, or only the in-memory tail if the file cannot be read.
    std::string read() const;

private:
    void spool();

    std::unique_ptr<QTemporaryFile> m_file;  ///< created on first use
    std::size_t m_spooled = 0;               ///< number of bytes in the file
    std::string m_tail;
    bool m_failed = false;  ///< the file could not be written
};

}  // namespace qs::backend
