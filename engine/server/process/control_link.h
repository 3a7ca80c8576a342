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
    void whenOrdered(std::function<void(const control::ControlCommand&)> onCommand) {
        m_onCommand = std::move(onCommand);
    }

    /// The trace level in the environment variable control::TraceVariable; Off if it is not set. Errors name the
    /// variable.
    static Result<trace::Level> wantedTrace();
    /// The orders in the environment variable control::OrdersVariable, which are in force from the start; none if it is
    /// not set. Errors name the variable.
    static Result<std::vector<control::ControlCommand>> firstOrders();

    /// Sends a status without blocking. If the supervisor reads slowly, the newest status replaces one that has not
    /// left yet.
    void say(const control::Status& status);
    /// Sends sections of the trace, and blocks until the channel has taken all of them or is closed. Sections that the
    /// channel has taken arrive even if this process is killed.
    void tell(const std::string& sections);

private:
    ControlLink(asio::io_context& loop, int descriptor, std::function<void()> onEnd);
    void listen();
    void hear(std::string_view bytes);
    void takeNews();
    void write();
    void writeWhenTaken();

    asio::posix::stream_descriptor m_descriptor;
    std::function<void()> m_onEnd;
    std::function<void(const control::ControlCommand&)> m_onCommand;
    std::array<char, 256> m_heard{};
    std::string m_line;
    std::uint64_t m_heardOrders = 0;  ///< number of orders received, including malformed ones
    bool m_saysDone = false;          ///< the supervisor must still be told the new m_heardOrders
    std::string m_out;
    std::size_t m_written = 0;  ///< bytes of m_out that the channel has taken
    bool m_waiting = false;     ///< the channel is full; nothing is written until it can take more
    bool m_over = false;
    std::optional<control::Status> m_next;
};

}  // namespace qs::host
