// The control channel carries output from a replica to its supervisor, the process that started it.
//   channel = (status '\n' | "DONE" SPACE count '\n' | "PAUSED\n" | "CLIENT" SPACE connection '\n' | "UNTRACED\n")*
// Status lines are described in status.h. The count is the number of control commands (control_command.h) handled since
// startup, including malformed ones. DONE follows the records of those commands, and of the input that was ready when
// they arrived.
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
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "engine/server/control/status.h"

namespace qs::control {

/// Environment variable that holds the file descriptor of the control channel. The replica exits when the channel
/// closes.
inline constexpr const char* DescriptorEnvVar = "QUORUMSCOPE_CONTROL_FD";
/// Environment variable that sets a replica's trace level to "protocol" or "full" (trace::Level). If it is unset, the
/// replica sends no trace.
inline constexpr const char* TraceLevelEnvVar = "QUORUMSCOPE_TRACE";
/// Environment variable that holds the file descriptor of the TraceQueue. It must be set if the trace level is.
inline constexpr const char* TraceDescriptorEnvVar = "QUORUMSCOPE_TRACE_FD";

/// The line that a replica sends when a trigger (SetTrigger) pauses it. It follows the records that matched.
inline constexpr std::string_view PausedLine = "PAUSED";
/// The line that a replica sends when it permanently stops tracing.
inline constexpr std::string_view UntracedLine = "UNTRACED";

/// Returns the DONE line without a trailing newline.
std::string formatDoneLine(std::uint64_t commandCount);
/// Returns the line for a client that waits for AdmitClient, without a trailing newline. It follows the ClientConnected
/// record.
std::string formatClientLine(ConnectionId connection);

class ChannelReader {
public:
    struct CommandsCompleted {
        std::uint64_t commandCount = 0;
    };
    struct Paused {};
    struct Untraced {};
    struct ClientWaiting {
        ConnectionId connection;
    };
    using Message = std::variant<Status, CommandsCompleted, Paused, Untraced, ClientWaiting>;

    void feed(std::string_view bytes) { m_in += bytes; }
    /// Reads the next line. Returns nullopt if more bytes are needed, or an error if the
    /// input is malformed. Errors are not recoverable.
    Result<std::optional<Message>> next();

private:
    static constexpr std::size_t MaxLineBytes = 1024;

    std::string m_in;
    std::size_t m_offset = 0;  ///< number of bytes of m_in that have been read
};

}  // namespace qs::control
