// The file in which a server of the AP store keeps its versions: a log, which is written anew from time to time.
//
//   file    = "QSSTORE1" write+
//   write   = u32 length of the records, u32 CRC-32 of the records, record+
//   record  = u32 length of the content, content
//   content = 'V' entry                                        a version, encoded as in codec/txn_record.h
//           | 'B' u16 count, seen, (u32 length, entry)+        siblings; see version_set.h
//             seen = (u16 node, u32 counter) for each count
//           | 'F' stamp u8 fullyReplicated                     PurgeTombstones
//           | 'S' stamp stamp u32                              Durable::stableUpTo, newest and counter
//   stamp   = i64 ms, u32 counter, u16 node                    node 256 means none
//
// All numbers are little-endian. The first write is the whole state, and replaces the file at once. A crash may spoil
// the last of the others, which was confirmed to nobody, so the log ends before it. Any other damage is rot.
#pragma once

#include <string>
#include <string_view>

#include "engine/base/result.h"
#include "engine/protocols/eventual/effects.h"

namespace qs::eventual {

inline constexpr const char* StoreFile = "store.log";

std::string encodeRecord(const DurableOp& op);
/// The bytes that append these records with one write. Requires: there is a record.
std::string encodeWrite(const std::string& records);
/// A whole file with this state.
std::string encodeState(const Durable& state);

struct DecodedLog {
    Durable state;
    std::size_t size = 0;  ///< length of the readable part in bytes
};
/// Errors: the file does not begin as such a file does, or has rotted.
Result<DecodedLog> decodeLog(std::string_view bytes);

}  // namespace qs::eventual
