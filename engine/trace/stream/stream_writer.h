// Writes a trace as a versioned little-endian stream; stream_reader.h reads it back. The same seed and commands give
// the same bytes on every computer, with every compiler and build type, if they are written in the same batches.
//
//   stream  = header section*
//   header  = "QSTRACE7" u64 voters u64 observers          bit n of a set: node n belongs to it
//             u32 count (u8 node u32 weight)*              weights of the voters that have one set
//             u32 count (u64 group)*                       groups of voters, as sets
//             i64 tick u32 initLimit u32 syncLimit i64 finalizeWait i64 maxNotificationInterval i64 connectTimeout
//             u32 startCounter i32 firstSequence u8 protocol u8 variant u64 proposers u64 learners
//             seal                                         times in microseconds; protocol and variant as
//                                                          in base/protocol.h; proposers and learners of Paxos, whose
//                                                          acceptors are the voters
//   section = text seal                                      next text (1, 2, 3 ...)
//           | u8 'X' u32 previous u64 digest u32 length entry seal
//                                                          next transaction (1, 2, 3 ...). previous: number of its
//                                                          predecessor in the history; digest: digest of the leader's
//                                                          tree after the transaction; entry: as codec/txn_record.h
//                                                          writes it
//           | u8 'S' u32 length snapshot seal              the tree after the transaction just before this section, as
//                                                          codec/snapshot.h writes it. Only for a transaction without a
//                                                          previous one, when the ensemble is older than its trace
//           | u8 'R' u64 seq i64 us u64 cause u8 node u8 event fields seal
//                                                          record; event: its place in the variant of record.h
//   text    = u8 'T' u32 length bytes                        words as they are
//           | u8 'P' u32 length name text*                   name of a phrase (base/phrases.h), and a text for each of
//                                                          its places
//   fields  = the event's fields in the order of QS_FIELDS: integers as wide as their type, enums as their underlying
//             type, bool u8, nodes u8 (0: no node), times, other ids, zxids and references as the integer they hold
//   seal    = u32 CRC-32 (as zlib's) of the header or section before it
#pragma once

#include <string>
#include <string_view>

#include "engine/trace/record/batch.h"
#include "engine/trace/record/setting.h"

namespace qs::trace {

inline constexpr std::string_view StreamMagic = "QSTRACE7";

class StreamWriter {
public:
    /// Appends the header to `out`, and later each batch. Requires: `out` outlives the writer.
    StreamWriter(std::string& out, const Setting& setting);
    /// Appends the texts and transactions of the batch, then its records.
    void write(const Batch& batch);

private:
    std::string& m_out;
};

/// The checksum that follows a header or section with these bytes.
std::uint32_t sealOf(std::string_view bytes);

}  // namespace qs::trace
