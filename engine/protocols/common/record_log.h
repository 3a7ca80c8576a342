// An append-only file of checksummed records, for protocols that do not use ZooKeeper's file formats.
//
//   file    = magic write+
//   write   = u32 length of the records, u32 CRC-32 of the records, u32 CRC-32 of these 8 bytes, record+
//   record  = u32 length of the content, content
//
// The numbers are little-endian. The first write holds the complete state and replaces the file atomically. A crash can
// tear the last appended write. That write was never acknowledged, so recovery discards it. Damage to any earlier
// write is treated as corruption.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "engine/base/result.h"

namespace qs::protocols {

/// The size of the length and the checksums that precede the records of a write.
inline constexpr std::size_t BatchHeaderBytes = 12;

/// Appends `content` with its length prefix. A record has no checksum until encodeRecordBatch() wraps it in a write.
void appendRecord(std::string& records, std::string_view content);
std::string encodeRecord(std::string_view content);
/// Encodes `records` as a single write. There must be at least one record.
std::string encodeRecordBatch(std::string_view records);
/// Returns the length of the records from the header at the start of `bytes`, or 0 if it is incomplete or corrupt.
std::size_t decodeBatchHeader(std::string_view bytes);
/// Returns the records of the write at the start of `bytes`, or an empty view if the write is incomplete or corrupt.
std::string_view decodeRecordBatch(std::string_view bytes);

/// Calls `apply` with the content of each record in `file`, starting at byte `offset`, which follows the magic.
/// Returns the length of the file without its torn write, if any. Fails with an error that names `fileName` and the
/// byte offset if the file is corrupt or `apply` returns false.
Result<std::size_t> readRecordLog(std::string_view file, std::size_t offset, std::string_view fileName,
                                  const std::function<bool(std::string_view)>& apply);

}  // namespace qs::protocols
