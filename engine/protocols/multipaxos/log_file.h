// The file that holds a replica's DurableState. It has the magic "QSPAXOS1" and the layout of common/record_log.h. The
// content of each record is in Jute:
//
//   content = i32 0, i32 boot number
//           | i32 1, i64 promised ballot
//           | i32 2, i64 slot, i64 ballot, entry (see entry.h)
//           | i32 3, snapshot (see replicated_state.h)
//
// A replica does not start from a corrupt file. If it forgot a vote, a new leader could replace a chosen entry.
#pragma once

#include "engine/protocols/multipaxos/effects.h"

namespace qs::multipaxos {

inline constexpr const char* LogFileName = "multipaxos.log";

std::string encodeRecord(const DurableOp& op);
/// Encodes a complete file that contains `state`.
std::string encodeLog(const DurableState& state);

struct DecodedLog {
    DurableState state;
    std::size_t validBytes = 0;  ///< The length of the file without its torn write, if any.
};
/// Fails if the file has the wrong magic or is corrupt.
Result<DecodedLog> decodeLog(std::string_view bytes);

}  // namespace qs::multipaxos
