// Counts the memory that the calling thread allocates with malloc(), calloc() and realloc(). The counts are the same in
// every run on every machine, so a test can assert on them. Timings cannot be used that way because they depend on
// system load.
//
// Include this header in only one source file per program, because it replaces these three functions globally. Requires
// glibc.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

extern "C" {
void* __libc_malloc(std::size_t size);
void* __libc_calloc(std::size_t count, std::size_t size);
void* __libc_realloc(void* block, std::size_t size);
}

namespace qs::test {

struct Allocations {
    std::uint64_t blocks = 0;
    std::uint64_t bytes = 0;
    Allocations operator-(const Allocations& before) const { return {blocks - before.blocks, bytes - before.bytes}; }
};

/// Total over the lifetime of this thread. Each realloc() counts the block again with its new size.
inline thread_local Allocations allocated;
/// The size of the largest block that this thread has allocated since the variable was last reset.
inline thread_local std::size_t largestBlock = 0;

inline void countAllocation(std::size_t size) {
    largestBlock = std::max(largestBlock, size);
    ++allocated.blocks;
    allocated.bytes += size;
}

}  // namespace qs::test

extern "C" {
void* malloc(std::size_t size) noexcept {
    qs::test::countAllocation(size);
    return __libc_malloc(size);
}
void* calloc(std::size_t count, std::size_t size) noexcept {
    qs::test::countAllocation(count * size);
    return __libc_calloc(count, size);
}
void* realloc(void* block, std::size_t size) noexcept {
    qs::test::countAllocation(size);
    return __libc_realloc(block, size);
}
}
