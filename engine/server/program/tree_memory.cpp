#include "engine/server/program/tree_memory.h"

#include <sys/mman.h>

#include <algorithm>
#include <cstddef>
#include <thread>

#ifdef QS_MIMALLOC
#include <mimalloc.h>
#endif

// Added in Linux 5.14. Older kernel headers lack the constant, and older kernels reject it.
#ifndef MADV_POPULATE_WRITE
#define MADV_POPULATE_WRITE 23
#endif

namespace qs::server {

#ifdef QS_MIMALLOC

namespace {

// Bytes per madvise() call. Other threads can map memory between calls.
constexpr std::size_t ChunkBytes = 8UZ << 20U;
constexpr std::size_t ArenaAlignment = 64UZ << 20U;  // size and alignment unit of an allocator arena

std::size_t roundedUp(std::size_t bytes) {
    return (bytes + ArenaAlignment - 1) / ArenaAlignment * ArenaAlignment;
}

/// Reserves address space aligned to ArenaAlignment without committing memory. Returns null on failure.
char* reserve(std::size_t bytes) {
    void* const found = ::mmap(nullptr, bytes + ArenaAlignment, PROT_READ | PROT_WRITE,
                               MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (found == MAP_FAILED) return nullptr;
    const auto at = reinterpret_cast<std::uintptr_t>(found);
    const std::size_t before = roundedUp(at) - at;
    char* const out = static_cast<char*>(found) + before;
    if (before > 0) ::munmap(found, before);
    ::munmap(out + bytes, ArenaAlignment - before);
    return out;
}

/// Prefaults all pages of an area. Stops early if the process is exiting or madvise() fails, for example without
/// MADV_POPULATE_WRITE support.
void touch(char* address, std::size_t bytes, const std::stop_token& stop) {
    for (std::size_t at = 0; at < bytes && !stop.stop_requested(); at += ChunkBytes)
        if (::madvise(address + at, std::min(ChunkBytes, bytes - at), MADV_POPULATE_WRITE) != 0) return;
}

}  // namespace

void reserveTreeMemory(std::uint64_t snapshotBytes) {
    static bool expected = false;  // reserve memory only once, because a server that reloads its data reuses it
    if (snapshotBytes < ArenaAlignment || expected) return;
    const std::size_t bytes =
        roundedUp(snapshotBytes + snapshotBytes / 2);  // small znodes take more space in memory than in the file
    char* const address = reserve(bytes);
    if (!address) return;
    // The area is declared as not committed, so that the allocator returns freed memory to the system.
    expected = mi_manage_os_memory(address, bytes, false, false, true, -1);
    if (!expected) {
        ::munmap(address, bytes);
        return;
    }
    // A background thread prefaults the pages while the snapshot is read, so that the reader does not stall on page
    // faults. The tree needs at least `snapshotBytes` bytes.
    static const std::jthread touching([address, snapshotBytes](const std::stop_token& stop) {
        touch(address, snapshotBytes / ChunkBytes * ChunkBytes, stop);
    });
}

#else

void reserveTreeMemory(std::uint64_t) {}

#endif

}  // namespace qs::server
