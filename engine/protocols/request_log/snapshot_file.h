// The file that holds a ReplicatedState. It consists of the magic, one write in the layout of common/record_log.h whose
// bytes are the state without its tree (see replicated_state.h), and the tree in the format of codec/snapshot.h. There
// is no snapshot of slot 0.
#pragma once

#include <functional>

#include "engine/protocols/request_log/consensus.h"

namespace qs::request_log {

/// Encodes a snapshot file and passes it to `sink` in chunks. Stops if `sink` returns false.
void writeSnapshot(const ReplicatedState& state, const Formats& formats,
                   const std::function<bool(std::string_view)>& sink);
/// Fails if the file has the wrong magic or is corrupt.
Result<ReplicatedState> decodeSnapshot(std::string_view bytes, const Formats& formats);

}  // namespace qs::request_log
