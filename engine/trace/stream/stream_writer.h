// Writes a trace as a versioned little-endian stream, which stream_reader.h reads. Given the same batch boundaries, the
// same seed and commands produce identical bytes on every machine, compiler and build type.
//
//   stream  = header section*
//   header  = "QSTRACE8" u64 voters u64 observers          node sets; bit n represents node n
//             u32 count (u8 node u32 weight)*              explicit voter weights
//             u32 count (u64 group)*                       voter groups, as node sets
//             i64 tick u32 initLimit u32 syncLimit i64 finalizeWait i64 maxNotificationInterval i64 connectTimeout
//             u32 startCounter i32 firstSequence u8 protocol u8 variant u64 proposers u64 learners
//             u8 readQuorum u8 writeQuorum u8 siblings crc
//                                                          times are in microseconds; see base/protocol.h for protocol
//                                                          and variant; the Paxos acceptors are the voters
//   section = text crc                                     the next text, numbered from 1
//           | u8 'X' u32 previous u64 digest u32 length entry crc
//                                                          the next transaction, numbered from 1, with the index of its
//                                                          predecessor and the digest of the leader's tree after it;
//                                                          see codec/txn_record.h for the entry
//           | u8 'S' u32 length snapshot crc               the tree after the preceding transaction (codec/snapshot.h);
//                                                          only if that transaction has no predecessor because tracing
//                                                          started after the ensemble did
//           | u8 'R' u64 seq i64 us u64 cause u8 node u8 event fields crc
//                                                          a record; event is the index in the Event variant (record.h)
//   text    = u8 'T' u32 length bytes                      literal text
//           | u8 'P' u32 length name text*                 a phrase name (base/phrases.h) and one text per placeholder
//   fields  = the event's fields in QS_FIELDS order: integers at their native width, enums as their underlying type,
//             bools and nodes as u8 (0 for no node), and times, other IDs, zxids and references as their integer value
//   crc     = u32 CRC-32 (zlib) of the preceding header or section
#pragma once

#include <string>
#include <string_view>

#include "engine/trace/record/batch.h"
#include "engine/trace/record/ensemble_settings.h"

namespace qs::trace {

inline constexpr std::string_view StreamMagic = "QSTRACE8";

class StreamWriter {
public:
    /// Appends the header to `out`, which also receives all later batches. Requires: `out` outlives the writer.
    StreamWriter(std::string& out, const EnsembleSettings& settings);
    /// Appends the texts and transactions of the batch, then its records.
    void write(const Batch& batch);

private:
    std::string& m_out;
};

/// Returns the checksum of a header or section.
std::uint32_t sectionChecksum(std::string_view bytes);

}  // namespace qs::trace
