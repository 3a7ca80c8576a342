// The on-disk log of an AP store server. The log is compacted periodically.
// It has the magic "QSSTORE1" and the layout of common/record_log.h.
//
//   content = 'V' entry                                        a version, encoded as in codec/txn_record.h
//           | 'B' u16 count, seen, (u32 length, entry)+        siblings; see version_set.h
//             seen = (u16 node, u32 counter) for each count
//           | 'F' stamp u8 isFullyReplicated                     PurgeTombstones
//           | 'S' stamp stamp u32                              Durable::stableUpTo, newestTimestamp and maxCounter
//   stamp   = i64 ms, u32 counter, u16 node                    node 256 means none
//
// All numbers are little-endian.
#pragma once

#include <string>
#include <string_view>

#include "engine/base/result.h"
#include "engine/protocols/eventual/effects.h"

namespace qs::eventual {

inline constexpr const char* StoreFileName = "store.log";

/// Encodes one record, without a checksum. Pass the records to protocols::encodeRecordBatch() before appending them to
/// the file.
std::string encodeRecord(const DurableOp& op);
/// Encodes a complete log file that contains `state`.
std::string encodeState(const Durable& state);

struct DecodedLog {
    Durable state;
    std::size_t validBytes = 0;  ///< length in bytes of the valid prefix of the log file
};
/// Decodes a log file. Returns an error if the file has the wrong magic number or is corrupt.
Result<DecodedLog> decodeLog(std::string_view bytes);

}  // namespace qs::eventual
