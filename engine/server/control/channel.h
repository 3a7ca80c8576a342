// The control channel of a replica: the bytes that it sends to its supervisor, the process that started it.
//   channel = (status '\n' | "DONE" SPACE count '\n' | "TRACE" SPACE length '\n' bytes)*
// A status is described in status.h. The count is the number of orders (control_command.h) that the replica has handled
// since its start, including malformed ones. The bytes are sections of a trace stream
// (engine/trace/stream/stream_writer.h); sections with the stream's header begin a new stream. The records of such a
// stream differ from those of an ensemble's trace:
// - Times are those of the computer's monotonic clock.
// - NodeStarted has no incarnation. It is the cause of everything that the process does before its first input.
// - Connections between servers have their LinkName, and MessageReceived names a message by its MessageName.
// - ConnectionOpened also tells which election connection is used from then on.
// - A MessageSent whose expectedAt is never() is a vote that waits for a connection. It is released or dropped later.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "engine/server/control/status.h"

namespace qs::control {

/// Environment variable with the descriptor of a replica's control channel. The replica ends when the channel does.
inline constexpr const char* DescriptorVariable = "QUORUMSCOPE_CONTROL_FD";
/// Environment variable with the trace level of a replica: "protocol" or "full" (trace::Level). Without it the replica
/// sends no trace.
inline constexpr const char* TraceVariable = "QUORUMSCOPE_TRACE";

/// The DONE line, without its line end.
std::string doneLine(std::uint64_t commandCount);
/// The TRACE line and `sections` after it. Requires: `sections` is not empty.
std::string traceFrame(std::string_view sections);

class ChannelReader {
public:
    struct Sections {
        std::string bytes;
    };
    struct Done {
        std::uint64_t commandCount = 0;
    };
    using Message = std::variant<Status, Done, Sections>;

    void feed(std::string_view bytes) { m_in += bytes; }
    /// Reads the next status, DONE line or trace sections; nullopt: more bytes are needed. Errors: the bytes are none
    /// of these. After an error nothing can be read.
    Result<std::optional<Message>> next();

private:
    static constexpr std::size_t MaxLineBytes = 1024;
    static constexpr std::size_t MaxFrameBytes = std::size_t{256} << 20U;

    std::string m_in;
    std::size_t m_offset = 0;  ///< number of bytes of m_in that have been read
};

}  // namespace qs::control
