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

namespace qs::server {

/// Owns an open file descriptor and closes it.
class FileDescriptor {
public:
    FileDescriptor() = default;
    explicit FileDescriptor(int fd) : m_fd(fd) {}
    FileDescriptor(FileDescriptor&& other) noexcept : m_fd(std::exchange(other.m_fd, -1)) {}
    FileDescriptor& operator=(FileDescriptor&& other) noexcept {
        std::swap(m_fd, other.m_fd);
        return *this;
    }
    ~FileDescriptor();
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
    /// sectors, so the file may end with zero padding until it is closed. Sector writes are atomic, so a power failure
    /// cannot corrupt the padding. Direct falls back to PageCache unless statx() reports support for direct I/O (Linux
    /// 6.1 or later).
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
    FileDescriptor m_file;
    std::size_t m_sector = 0;  ///< sector size in bytes, or 0 for buffered I/O
    /// Write buffer for direct I/O; starts with the file's partial last sector.
    std::unique_ptr<char, Free> m_buffer;
    std::uint64_t m_size = 0;
    /// File offset of the end of the preallocated space. The maximum value means that preallocation failed and is not
    /// retried.
    std::uint64_t m_allocatedEnd = 0;
};

}  // namespace qs::server
