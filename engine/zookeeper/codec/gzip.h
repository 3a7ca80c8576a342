// Decompresses gzip files (RFC 1952), which ZooKeeper can use for snapshots.
#pragma once

#include <string>
#include <string_view>

#include "engine/base/result.h"

namespace qs::codec {

/// Decompresses a single-member gzip file of less than 4 GiB, as written by Java's GZIPOutputStream. Fails if the file
/// is corrupt.
Result<std::string> gunzip(std::string_view file);

}  // namespace qs::codec
