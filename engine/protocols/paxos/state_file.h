// The durable state file of a Paxos node. Each part has its own checksummed sector, so corruption in one part does not
// affect the others. The file is always replaced as a whole.
//
//   file   = sector 'P' round promised                    u8, u32, u64
//            sector 'A' held [ballot value]               u8, u8: 0 = none, 1 = proposal, 2 = corrupt proposal
//            sector 'C' held [ballot value]               the chosen proposal, in the same form
//   sector = u32 CRC-32 of the rest, content, zeros       512 bytes
//   value  = u16 length, bytes
//
// All numbers are little-endian.
#pragma once

#include <string>
#include <string_view>

#include "engine/base/result.h"
#include "engine/protocols/paxos/effects.h"

namespace qs::paxos {

inline constexpr const char* StateFileName = "paxos.state";

/// Encodes a complete state file. No value may be longer than MaxValueBytes.
std::string encodeState(const PaxosDurableState& state);
/// Decodes a state file. A corrupt accepted proposal is flagged in the result. Returns an error if the round or the
/// promised ballot is corrupt. The node must not start in that case, because it could violate its promise.
Result<PaxosDurableState> decodeState(std::string_view bytes);

}  // namespace qs::paxos
