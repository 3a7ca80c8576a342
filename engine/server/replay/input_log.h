// The input log records every input of a replica with a fingerprint of its effects. A replica is deterministic, so the
// same inputs produce the same effects on any machine. The log consists of frames with an i32 length prefix:
//
//   begin  ustring "quorumscope inputs 7", the configuration, the durable state at start, i64 fingerprint of the first
//          effects
//   step   i64 time in us, i64 wall clock at time 0 in ms, the input, i64 fingerprint of its effects
#pragma once

#include <string>
#include <string_view>

#include "engine/base/result.h"
#include "engine/server/replica/replica.h"

namespace qs::replay {

struct InputLogHeader {
    node::ReplicaConfig config;
    zab::DurableState durableState;
    std::uint64_t effectsFingerprint = 0;
};
struct InputLogStep {
    VirtualTime timestamp;
    std::int64_t clockOriginMs = 0;
    node::Input input;
    std::uint64_t effectsFingerprint = 0;
};

/// Returns a fingerprint of the effects that a driver executes. Emit is excluded because it affects only the trace.
std::uint64_t fingerprintOf(const node::Effects& effects, const zab::Config& config);

/// Encodes a complete frame. A step's input must come from a driver, so it cannot be Propose or SendPacket.
std::string encode(const InputLogHeader& begin);
std::string encode(const InputLogStep& step);

/// Returns true if `start`, the first 64 bytes of a file, is the start of an input log of any version.
bool isStartOfInputLog(std::string_view start);

/// Decodes one frame without its length prefix. Returns an error if it is truncated or malformed.
Result<InputLogHeader> decodeHeader(std::string_view frame);
Result<InputLogStep> decodeStep(std::string_view frame);

}  // namespace qs::replay
