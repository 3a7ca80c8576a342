// Reads files in the format gzip (RFC 1952), in which ZooKeeper can write its snapshots.
#pragma once

#include <string>
#include <string_view>

#include "engine/base/result.h"

namespace qs::codec {

/// The content of a gzip file with one member of less than 4 GiB, as Java's GZIPOutputStream writes it. Errors: the
/// file is damaged.
Result<std::string> gunzip(std::string_view file);

}  // namespace qs::codec
