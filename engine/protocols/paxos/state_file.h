// The file in which a Paxos node keeps its durable state. Each part is sealed and has a sector of its own, so that rot
// in one part does not touch another. The file is always written as a whole, beside the old one.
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

inline constexpr const char* StateFile = "paxos.state";

/// Requires: no value is longer than MaxValueBytes.
std::string encodeState(const Durable& state);
/// An accepted proposal that cannot be read makes Durable::isFaulty true. Errors: the round or the promise cannot be
/// read; a node without them must not start, since it could break its promise.
Result<Durable> decodeState(std::string_view bytes);

}  // namespace qs::paxos
