// Prefaults memory for a large tree while its snapshot is being read. Page faults cost more than filling the pages, so
// a separate thread touches the pages ahead of the reader.
#pragma once

#include <cstdint>

namespace qs::server {

/// Prepares memory for a snapshot of `snapshotBytes`. Does nothing for a small snapshot, after the first use, or in a
/// build without mimalloc. Unused reserved memory costs only address space.
void reserveTreeMemory(std::uint64_t snapshotBytes);

}  // namespace qs::server
