// Append-only files for transaction logs, snapshots and epochs.
#pragma once

#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

namespace qs::host {

/// Owns an open file descriptor and closes it.
class Descriptor {
public:
    Descriptor() = default;
    explicit Descriptor(int fd) : m_fd(fd) {}
    Descriptor(Descriptor&& other) noexcept : m_fd(std::exchange(other.m_fd, -1)) {}
    Descriptor& operator=(Descriptor&& other) noexcept {
        std::swap(m_fd, other.m_fd);
        return *this;
    }
    ~Descriptor();
    int get() const { return m_fd; }
    bool isValid() const { return m_fd >= 0; }

private:
    int m_fd = -1;
};

/// An append-only file. Space can be preallocated past its end. That space does not count toward the file size and is
/// freed on close.
class AppendFile {
public:
    /// Selects buffered or direct I/O (O_DIRECT). Direct I/O is cheaper if every write is synced. It writes whole
    /// sectors, so the content may be followed by zeros until the file is closed. Sector writes are atomic, so the
    /// padding is still zeros after a power failure. Direct falls back to PageCache if the file system does not report
    /// support (statx, Linux 6.1).
    enum class IoMode { PageCache, Direct };

    AppendFile() = default;
    AppendFile(const AppendFile&) = delete;
    AppendFile& operator=(const AppendFile&) = delete;
    ~AppendFile() { close(); }

    /// Returns the name passed to open(), or an empty string if no file is open.
    const std::string& name() const { return m_name; }
    /// Closes the current file and opens another. `flags` are as for open(2). Returns false and sets errno on failure.
    bool open(const std::string& name, const std::filesystem::path& path, int flags, IoMode mode);
    /// Appends `bytes`. When the preallocated space runs out, reserves up to `preallocBytes` more (0 disables this).
    /// Returns false and sets errno on failure.
    bool append(std::string_view bytes, std::uint64_t preallocBytes);
    /// Syncs the file to disk. Returns false and sets errno on failure.
    bool sync();
    void close();

private:
    struct Free {
        void operator()(char* memory) const { std::free(memory); }
    };

    bool readLastSector();
    bool appendSectors(std::string_view bytes);
    void preallocate(std::uint64_t bytes, std::uint64_t preallocBytes);
    void releasePreallocation();

    std::string m_name;
    Descriptor m_file;
    std::size_t m_sector = 0;              ///< sector size in bytes, or 0 for buffered I/O
    std::unique_ptr<char, Free> m_buffer;  ///< for direct I/O; starts with the partial last sector
    std::uint64_t m_size = 0;
    /// File offset of the end of the preallocated space. The maximum value means that preallocation failed and is not
    /// retried.
    std::uint64_t m_allocatedEnd = 0;
};

}  // namespace qs::host
