// The control channel carries output from a replica to its supervisor, the process that started it.
// Each Report is one frame of engine/trace/stream/member_codec.h.
//
// The trace travels beside the channel, in a TraceQueue. Its frames are trace stream sections
// (engine/trace/stream/stream_writer.h), and a stream header starts a new stream. The records differ from those in an
// ensemble trace:
// - Times come from the machine's monotonic clock.
// - NodeStarted has no incarnation. It is the cause of everything the process does before its first input.
// - Connections between servers are identified by LinkName, and MessageReceived identifies a message by WireMessageId.
// - ConnectionOpened also indicates which election connection is used from then on.
// - A MessageSent whose expectedAt is never() is a vote waiting for a connection. It is released or dropped later.
// - A MessageDropped with DropReason::Unrecorded identifies the last message on a connection that has no MessageSent
//   record. Its node is the receiver.
#pragma once

#include <cstdint>
#include <variant>

#include "engine/server/control/status.h"
#include "engine/trace/stream/member_codec.h"

namespace qs::control {

/// Environment variable that holds the file descriptor of the control channel. The replica exits when the channel
/// closes.
inline constexpr const char* DescriptorEnvVar = "QUORUMSCOPE_CONTROL_FD";
/// Environment variable that sets a replica's trace level to "protocol" or "full" (trace::Level). If it is unset, the
/// replica sends no trace.
inline constexpr const char* TraceLevelEnvVar = "QUORUMSCOPE_TRACE";
/// Environment variable that holds the file descriptor of the TraceQueue. It must be set if the trace level is.
inline constexpr const char* TraceDescriptorEnvVar = "QUORUMSCOPE_TRACE_FD";

/// Follows the records of the control commands, and of the input that was ready when they arrived.
struct CommandsCompleted {
    std::uint64_t commandCount = 0;  ///< Since the start of the process.
};
/// A trigger (SetTrigger) has paused the replica. Follows the records that matched.
struct Paused {};
/// The replica has permanently stopped tracing.
struct Untraced {};
/// A client waits for AdmitClient. Follows the ClientConnected record.
struct ClientWaiting {
    ConnectionId connection;
};
using Report = std::variant<Status, CommandsCompleted, Paused, Untraced, ClientWaiting>;
using ReportCodec = trace::FrameCodec<Report>;

}  // namespace qs::control
