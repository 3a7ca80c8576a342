// A text that may grow for days: all but its end lies in a file without a name, which disappears with this process.
#pragma once

#include <QTemporaryFile>
#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

namespace qs::app {

class SpooledText {
public:
    /// Length in bytes from which on the text in memory moves to the file. If the file cannot be written, the text
    /// stays in memory.
    static constexpr std::size_t MaxInMemoryBytes = std::size_t{256} << 10U;

    std::size_t size() const { return m_spooled + m_tail.size(); }
    void append(std::string_view text);
    /// Removes everything behind the first `size` bytes. Requires: the last append() began there.
    void truncate(std::size_t size);
    /// The whole text; if the file cannot be read, only the part in memory.
    std::string read() const;

private:
    void spool();

    std::unique_ptr<QTemporaryFile> m_file;  ///< null: there is none yet
    std::size_t m_spooled = 0;               ///< number of bytes in the file
    std::string m_tail;
    bool m_failed = false;  ///< the file could not be written
};

}  // namespace qs::app
