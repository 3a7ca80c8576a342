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
    static constexpr std::size_t MaxInMemoryBytes = 256UZ << 10U;

    std::size_t size() const { return m_spooledBytes + m_tail.size(); }
    void append(std::string_view text);
    /// Requires: `size` is at most size().
    void truncate(std::size_t size);
    /// Returns the whole text, or only the in-memory tail if the file cannot be read.
    std::string read() const;

private:
    /// Moves the tail to the file. Returns false, and keeps the tail, if the file cannot be created or written.
    bool spool();

    std::unique_ptr<QTemporaryFile> m_file;  ///< created on first use
    std::size_t m_spooledBytes = 0;          ///< the valid part of the file, which truncate() does not shorten
    std::string m_tail;
    bool m_canSpool = true;  ///< false from the first failure of spool() on
};

}  // namespace qs::backend
