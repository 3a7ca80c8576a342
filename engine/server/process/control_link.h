// The server's end of the control channel (engine/server/control/channel.h) to its supervisor, the process that started
// it. Reports status and trace, receives orders, and notices when the supervisor is gone.
#pragma once

#include <array>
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
#include "engine/trace/record/level.h"

namespace qs::host {

class ControlLink {
public:
    /// Opens the channel on the descriptor whose number is in the environment variable control::DescriptorVariable.
    /// Returns null if the variable is not set. `onEnd` is called when the supervisor's end is closed. Errors: the
    /// variable holds no number of an open descriptor.
    static Result<std::unique_ptr<ControlLink>> open(asio::io_context& loop, std::function<void()> onEnd);
    /// Sets the function that carries out orders. An order counts as carried out when `onCommand` returns.
    void setCommandHandler(std::function<void(const control::ControlCommand&)> onCommand) {
        m_onCommand = std::move(onCommand);
    }

    /// The trace level in the environment variable control::TraceVariable; Off if it is not set. Errors name the
    /// variable.
    static Result<trace::Level> requestedTraceLevel();
    /// The orders in the environment variable control::CommandsVariable, which are in force from the start; none if it
    /// is not set. Errors name the variable.
    static Result<std::vector<control::ControlCommand>> initialCommands();

    /// Sends a status without blocking. If the supervisor reads slowly, the newest status replaces one that has not
    /// left yet.
    void sendStatus(const control::Status& status);
    /// Sends sections of the trace, and blocks until the channel has taken all of them or is closed. Sections that the
    /// channel has taken arrive even if this process is killed.
    void sendTrace(const std::string& sections);

private:
    ControlLink(asio::io_context& loop, int descriptor, std::function<void()> onEnd);
    void listen();
    void onBytes(std::string_view bytes);
    void appendUpdates();
    void write();
    void writeWhenReady();

    asio::posix::stream_descriptor m_descriptor;
    std::function<void()> m_onEnd;
    std::function<void(const control::ControlCommand&)> m_onCommand;
    std::array<char, 256> m_readBuffer{};
    std::string m_line;
    std::uint64_t m_commandCount = 0;  ///< number of orders received, including malformed ones
    bool m_donePending = false;        ///< the supervisor must still be told the new m_commandCount
    std::string m_out;
    std::size_t m_written = 0;  ///< bytes of m_out that the channel has taken
    bool m_waiting = false;     ///< the channel is full; nothing is written until it can take more
    bool m_closed = false;
    std::optional<control::Status> m_pendingStatus;
};

}  // namespace qs::host
