// The server's end of the control channel (engine/server/control/channel.h) to its supervisor, the parent process. It
// sends the status, receives control commands, and detects when the supervisor exits.
#pragma once

#include <asio/io_context.hpp>
#include <asio/posix/stream_descriptor.hpp>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.h"
#include "engine/server/control/channel.h"
#include "engine/server/control/control_command.h"
#include "engine/server/control/trace_queue.h"
#include "engine/trace/record/level.h"

namespace qs::server {

class ControlLink {
public:
    /// Opens the channel on the descriptor given by the environment variable control::DescriptorEnvVar. Returns null
    /// if the variable is unset, or an error if it is not an open descriptor. `onEnd` is called when the supervisor
    /// closes the channel. `commandCount` is the commandCount() of this process's previous link, if it had one.
    static Result<std::unique_ptr<ControlLink>> open(asio::io_context& loop, std::function<void()> onEnd,
                                                     std::uint64_t commandCount = 0);
    /// Returns the number of commands that the process has received.
    std::uint64_t commandCount() const { return m_commandCount; }
    /// Sets the handler for control commands. The link calls `flushTrace` before it acknowledges commands.
    void setCommandHandler(std::function<void(const control::ControlCommand&)> onCommand,
                           std::function<void()> flushTrace) {
        m_onCommand = std::move(onCommand);
        m_flushTrace = std::move(flushTrace);
    }

    /// Returns the trace level from the environment variable control::TraceLevelEnvVar, or Off if it is unset. Returns
    /// an error if the value is invalid.
    static Result<trace::TraceLevel> requestedTraceLevel();
    /// Opens the queue on the descriptor given by the environment variable control::TraceDescriptorEnvVar. Returns an
    /// error if it is not an open descriptor.
    static Result<std::unique_ptr<control::TraceQueue>> openTraceQueue();
    /// Returns the startup commands from the environment variable control::CommandsEnvVar, if it is set. Returns an
    /// error if one is malformed.
    static Result<std::vector<control::ControlCommand>> initialCommands();

    /// Sends a status without blocking. If the supervisor is slow, the newest status replaces any unsent one.
    void sendStatus(const control::Status& status);
    /// See control::Untraced.
    void reportUntraced() { send(control::Untraced{}); }
    /// See control::RequireAdmission.
    void requestAdmission(ConnectionId connection) { send(control::ClientWaiting{connection}); }
    /// Reports a pause, and blocks the event loop while `isPaused` returns true. Control commands are still executed.
    void pause(const std::function<bool()>& isPaused);

private:
    ControlLink(asio::io_context& loop, int descriptor, std::function<void()> onEnd, std::uint64_t commandCount);
    void listen();
    /// Executes the commands that have arrived. Returns false if the channel has closed or is corrupt.
    bool read();
    /// Sends the records and then CommandsCompleted, if there have been commands since the last one.
    void acknowledge();
    void send(const control::Report& report);
    void writeBlocking();
    Result<void> executeCommands();
    void appendUpdates();
    void write();
    void writeWhenReady();

    asio::posix::stream_descriptor m_descriptor;
    std::function<void()> m_onEnd;
    std::function<void(const control::ControlCommand&)> m_onCommand;
    std::function<void()> m_flushTrace;
    control::CommandCodec m_commands;
    std::uint64_t m_commandCount;
    std::uint64_t m_acknowledgedCount = 0;  ///< the commands whose records are in the trace queue
    bool m_donePending = false;             ///< the new m_acknowledgedCount has not been reported yet
    std::string m_out;
    std::size_t m_written = 0;  ///< bytes of m_out already written
    bool m_waiting = false;     ///< the channel is full, so writing is paused until it becomes writable
    bool m_closed = false;
    std::optional<control::Status> m_pendingStatus;
};

}  // namespace qs::server
