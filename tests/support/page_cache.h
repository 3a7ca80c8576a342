// Measures how much of a file the operating system has cached.
#pragma once

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <QString>
#include <algorithm>
#include <vector>

namespace qs::test {

/// Returns the number of bytes of the file that are in the page cache.
inline std::size_t bytesInPageCache(const QString& path) {
    const int fd = ::open(qPrintable(path), O_RDONLY);
    struct stat info {};
    if (fd < 0 || ::fstat(fd, &info) != 0) qFatal("cannot open %s", qPrintable(path));
    const auto page = static_cast<std::size_t>(::sysconf(_SC_PAGESIZE));
    const auto size = static_cast<std::size_t>(info.st_size);
    void* const mapping = ::mmap(nullptr, size, PROT_READ, MAP_SHARED, fd, 0);
    std::vector<unsigned char> pages((size + page - 1) / page);
    if (mapping == MAP_FAILED || ::mincore(mapping, size, pages.data()) != 0)
        qFatal("cannot query the pages of %s", qPrintable(path));
    ::munmap(mapping, size);
    ::close(fd);
    return static_cast<std::size_t>(std::ranges::count_if(pages, [](unsigned char each) { return (each & 1U) != 0; })) *
           page;
}

}  // namespace qs::test
