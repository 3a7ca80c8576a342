// AppendFile: a file that is written at its end. A server writes its transaction logs, snapshots and epochs with it.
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
    bool ok() const { return m_fd >= 0; }

private:
    int m_fd = -1;
};

/// A file that grows at its end. Disk space can be reserved behind the end: it does not count in the file's size, and
/// closing the file frees it.
class AppendFile {
public:
    /// Whether writes go through the page cache or bypass it (O_DIRECT), which costs less if each write is synced.
    /// Direct writes whole sectors: until the file is closed, zeros may follow its content. A disk writes a sector
    /// completely or not at all, so nothing but zeros can follow after a power failure either. If the file system does
    /// not report support (statx, Linux 6.1), Direct acts like PageCache.
    enum class IoMode { PageCache, Direct };

    AppendFile() = default;
    AppendFile(const AppendFile&) = delete;
    AppendFile& operator=(const AppendFile&) = delete;
    ~AppendFile() { close(); }

    /// The name given to open(); empty: no file is open.
    const std::string& name() const { return m_name; }
    /// Opens a file, and closes the one that was open. `flags`: as in open(2). Returns false with errno set.
    bool open(const std::string& name, const std::filesystem::path& path, int flags, IoMode mode);
    /// Appends bytes. If the reserved disk space is used up, up to `preallocBytes` more bytes are reserved; 0: none.
    /// Returns false with errno set.
    bool append(std::string_view bytes, std::uint64_t preallocBytes);
    /// Syncs the content to the disk. Returns false with errno set.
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
    std::size_t m_sector = 0;              ///< sector size in bytes; 0: writes use the page cache
    std::unique_ptr<char, Free> m_buffer;  ///< buffer for Direct; begins with the partial last sector
    std::uint64_t m_size = 0;
    /// End of the reserved disk space, in bytes from the start of the file. The greatest value: reserving has failed,
    /// and is not tried again.
    std::uint64_t m_allocatedEnd = 0;
};

}  // namespace qs::host
