#include "engine/server/files/append_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <limits>
#include <new>

namespace qs::server {

namespace {

constexpr std::size_t PageBytes = 4096;         ///< largest sector size of a disk, in bytes
constexpr std::size_t BufferBytes = 256 << 10;  ///< size of the buffer for writes that bypass the page cache

std::uint64_t roundedUp(std::uint64_t bytes, std::size_t to) {
    return (bytes + to - 1) / to * to;
}

// Linux 6.1 added the direct I/O alignments to statx(). They are read at their offsets in the kernel's ABI, so that a
// program built with older headers still uses direct I/O on a newer kernel.
constexpr unsigned DirectAlignmentMask = 0x2000;
constexpr std::size_t DirectAlignmentOffset = 0x98;
#ifdef STATX_DIOALIGN
static_assert(STATX_DIOALIGN == DirectAlignmentMask &&
              offsetof(struct statx, stx_dio_mem_align) == DirectAlignmentOffset);
#endif

struct DirectAlignment {
    std::uint32_t memory;  ///< stx_dio_mem_align
    std::uint32_t offset;  ///< stx_dio_offset_align
};

/// Writes all bytes at offset `at`. Returns false and sets errno on failure.
bool writeAll(int fd, std::string_view bytes, std::uint64_t at) {
    while (!bytes.empty()) {
        const ssize_t n = ::pwrite(fd, bytes.data(), bytes.size(), static_cast<off_t>(at));
        if (n < 0 && errno != EINTR) return false;
        if (n <= 0) continue;
        bytes.remove_prefix(static_cast<std::size_t>(n));
        at += static_cast<std::uint64_t>(n);
    }
    return true;
}

/// Returns the required alignment of offsets and lengths for direct I/O, in bytes. Returns 0 if the file system does
/// not support direct I/O for this file or the alignment does not divide PageBytes.
std::size_t sectorOf(const struct statx& info) {
    const auto divides = [](std::uint32_t align) { return align > 0 && PageBytes % align == 0; };
    if ((info.stx_mask & DirectAlignmentMask) == 0) return 0;
    DirectAlignment alignment{};
    std::memcpy(&alignment, reinterpret_cast<const char*>(&info) + DirectAlignmentOffset, sizeof alignment);
    return divides(alignment.memory) && divides(alignment.offset) ? alignment.offset : 0;
}

}  // namespace

FileDescriptor::~FileDescriptor() {
    if (m_fd >= 0) ::close(m_fd);
}

bool AppendFile::open(const std::string& name, const std::filesystem::path& path, int flags, IoMode mode) {
    close();
    if ((flags & O_TRUNC) != 0) flags |= O_NOFOLLOW;  // Never truncate the target of a symbolic link.
    m_file = FileDescriptor(::open(path.c_str(), flags | O_RDWR | O_CLOEXEC, 0644));
    struct statx info {};
    if (!m_file.isValid() || ::statx(m_file.get(), "", AT_EMPTY_PATH, STATX_SIZE | DirectAlignmentMask, &info) != 0)
        return false;
    m_size = m_allocatedEnd = info.stx_size;
    m_sector = mode == IoMode::Direct ? sectorOf(info) : 0;
    if (m_sector != 0 && !readLastSector()) return false;
    m_name = name;
    return true;
}

/// Switches to direct I/O and reads the partial last sector, which the next write must rewrite.
bool AppendFile::readLastSector() {
    if (::fcntl(m_file.get(), F_SETFL, O_DIRECT) != 0) return false;
    m_buffer.reset(static_cast<char*>(std::aligned_alloc(PageBytes, BufferBytes)));
    if (!m_buffer) throw std::bad_alloc();
    const std::size_t held = m_size % m_sector;
    const ssize_t count =
        held == 0 ? 0 : ::pread(m_file.get(), m_buffer.get(), m_sector, static_cast<off_t>(m_size - held));
    if (count >= 0 && static_cast<std::size_t>(count) != held) errno = EIO;
    return count == static_cast<ssize_t>(held);
}

bool AppendFile::append(std::string_view bytes, std::uint64_t preallocBytes) {
    if (preallocBytes > 0 && m_size + bytes.size() > m_allocatedEnd) preallocate(bytes.size(), preallocBytes);
    while (m_sector != 0 && !bytes.empty()) {
        const std::string_view piece = bytes.substr(0, BufferBytes - PageBytes);
        if (!appendSectors(piece)) return false;
        bytes.remove_prefix(piece.size());
    }
    if (!writeAll(m_file.get(), bytes, m_size)) return false;
    m_size += bytes.size();
    return true;
}

/// Appends bytes in whole sectors, rewriting the partial last sector.
bool AppendFile::appendSectors(std::string_view bytes) {
    const std::size_t held = m_size % m_sector;
    const std::size_t filled = held + bytes.size();
    const std::size_t padded = roundedUp(filled, m_sector);
    bytes.copy(m_buffer.get() + held, bytes.size());
    std::memset(m_buffer.get() + filled, 0, padded - filled);
    if (!writeAll(m_file.get(), {m_buffer.get(), padded}, m_size - held)) return false;
    const std::size_t last = filled / m_sector * m_sector;
    std::memmove(m_buffer.get(), m_buffer.get() + last, filled - last);
    m_size += bytes.size();
    m_allocatedEnd = std::max(m_allocatedEnd, roundedUp(m_size, m_sector));
    return true;
}

bool AppendFile::sync() {
    return ::fdatasync(m_file.get()) == 0;
}

void AppendFile::close() {
    if (m_allocatedEnd > m_size) releasePreallocation();
    m_file = FileDescriptor();
    m_buffer.reset();
    m_name.clear();
    m_size = m_allocatedEnd = m_sector = 0;
}

/// Preallocates `bytes` plus up to `preallocBytes`, limited to a small fraction of the free space. If this fails, each
/// write allocates what it needs.
void AppendFile::preallocate(std::uint64_t bytes, std::uint64_t preallocBytes) {
    constexpr std::uint64_t FreeSpaceDivisor = 16;
    struct statvfs disk {};
    if (::fstatvfs(m_file.get(), &disk) != 0) return;
    const std::uint64_t length =
        bytes + std::min<std::uint64_t>(preallocBytes, disk.f_bavail * disk.f_frsize / FreeSpaceDivisor);
    m_allocatedEnd = m_size + length;
    if (::fallocate(m_file.get(), FALLOC_FL_KEEP_SIZE, static_cast<off_t>(m_size), static_cast<off_t>(length)) == 0)
        return;
    releasePreallocation();
    m_allocatedEnd = std::numeric_limits<std::uint64_t>::max();  // do not try to preallocate this file again
}

/// Frees the preallocated disk space. If this fails, the space is freed at the next server start.
void AppendFile::releasePreallocation() {
    if (::ftruncate(m_file.get(), static_cast<off_t>(m_size)) == 0) m_allocatedEnd = m_size;
}

}  // namespace qs::server
