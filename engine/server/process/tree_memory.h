// Gets memory for a large tree while its snapshot is read. Getting it page by page would cost the reader more time than
// filling it, so a separate thread touches the pages ahead of the reader.
#pragma once

#include <cstdint>

namespace qs::host {

/// Prepares memory for a snapshot of `snapshotBytes`. Does nothing for a small snapshot, if memory was prepared before,
/// or in a build without mimalloc. Reserved memory that the tree does not fill costs only address space.
void reserveTreeMemory(std::uint64_t snapshotBytes);

}  // namespace qs::host
