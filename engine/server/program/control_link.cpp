#include "engine/server/program/control_link.h"

#include <fcntl.h>
#include <poll.h>

#include <array>
#include <asio/buffer.hpp>
#include <asio/post.hpp>
#include <cerrno>
#include <cstdlib>
#include <utility>

#include "engine/base/format.h"
#include "engine/base/parse_integer.h"
#include "engine/server/files/log.h"

namespace qs::server {

namespace {

/// Returns a duplicate of the descriptor that the environment variable names. The original stays open, because an
/// in-process restart of the server needs it. Child processes inherit neither.
Result<int> duplicateDescriptor(const char* variable) {
    const char* value = std::getenv(variable);
    const std::string_view named = value ? value : "";
    const int fd = parseInteger<int>(named).value_or(-1);
    const int own = fd >= 0 && ::fcntl(fd, F_SETFD, FD_CLOEXEC) == 0 ? ::fcntl(fd, F_DUPFD_CLOEXEC, 0) : -1;
    if (own < 0) return Error{variable, fmt::format("\"{}\" is not an open file descriptor", named)};
    return own;
}

}  // namespace

Result<std::unique_ptr<ControlLink>> ControlLink::open(asio::io_context& loop, std::function<void()> onEnd,
                                                       std::uint64_t commandCount) {
    if (!std::getenv(control::DescriptorEnvVar)) return std::unique_ptr<ControlLink>();
    const auto descriptor = duplicateDescriptor(control::DescriptorEnvVar);
    QS_TRY(descriptor);
    return std::unique_ptr<ControlLink>(new ControlLink(loop, *descriptor, std::move(onEnd), commandCount));
}

Result<std::unique_ptr<control::TraceQueue>> ControlLink::openTraceQueue() {
    const auto descriptor = duplicateDescriptor(control::TraceDescriptorEnvVar);
    QS_TRY(descriptor);
    return std::make_unique<control::TraceQueue>(*descriptor);
}

ControlLink::ControlLink(asio::io_context& loop, int descriptor, std::function<void()> onEnd,
                         std::uint64_t commandCount)
    : m_descriptor(loop, descriptor), m_onEnd(std::move(onEnd)), m_commandCount(commandCount) {
    m_descriptor.non_blocking(true);
    listen();
}

void ControlLink::listen() {
    m_descriptor.async_wait(asio::posix::stream_descriptor::wait_read, [this](const asio::error_code& error) {
        if (error == asio::error::operation_aborted || !read()) return;

        // The acknowledgment waits for the other input that is ready now, such as the close of a killed peer.
        asio::post(m_descriptor.get_executor(), [this] { acknowledge(); });
        listen();
    });
}

bool ControlLink::read() {
    std::array<char, 256> buffer{};
    asio::error_code error;
    while (!error)
        m_commands.feed({buffer.data(), m_descriptor.read_some(asio::buffer(buffer), error)});

    const Result<void> executed = executeCommands();
    if (!executed) logLine(LogLevel::Warn, "control channel: " + executed.error().message());
    if (executed && (error == asio::error::would_block || error == asio::error::interrupted)) return true;

    m_onEnd();
    return false;
}

void ControlLink::acknowledge() {
    if (m_acknowledgedCount == m_commandCount) return;

    if (m_flushTrace) m_flushTrace();
    m_acknowledgedCount = m_commandCount;
    m_donePending = true;
    if (!m_waiting) write();
}

void ControlLink::pause(const std::function<bool()>& isPaused) {
    m_out += control::ReportCodec::encode(control::Paused{});
    do {
        acknowledge();
        writeBlocking();
        pollfd channel{m_descriptor.native_handle(), POLLIN, 0};
        ::poll(&channel, 1, -1);
    } while (read() && isPaused());
    acknowledge();
}

Result<void> ControlLink::executeCommands() {
    for (;; ++m_commandCount) {
        const auto command = m_commands.next();
        QS_TRY(command);
        if (!*command) return {};
        if (m_onCommand) m_onCommand(**command);
    }
}

Result<std::vector<control::ControlCommand>> ControlLink::initialCommands() {
    const char* named = std::getenv(control::CommandsEnvVar);
    const std::string_view digits = named ? named : "";
    control::CommandCodec commands;
    for (std::size_t at = 0; at < digits.size(); at += 2) {
        const auto byte = parseInteger<std::uint8_t>(digits.substr(at, 2), 16);
        if (!byte) return Error{control::CommandsEnvVar, "expected hexadecimal digits"};
        commands.feed(std::string(1, static_cast<char>(*byte)));
    }

    std::vector<control::ControlCommand> out;
    for (;;) {
        const auto command = commands.next();
        if (!command) return Error{control::CommandsEnvVar, command.error().message()};
        if (!*command) return out;
        out.push_back(**command);
    }
}

Result<trace::TraceLevel> ControlLink::requestedTraceLevel() {
    const char* named = std::getenv(control::TraceLevelEnvVar);
    const std::string_view text = named ? named : "";
    if (text.empty()) return trace::TraceLevel::Off;
    if (text == "protocol") return trace::TraceLevel::Protocol;
    if (text == "full") return trace::TraceLevel::Full;
    return Error{control::TraceLevelEnvVar, fmt::format("expected protocol or full, found \"{}\"", text)};
}

void ControlLink::sendStatus(const control::Status& status) {
    m_pendingStatus = status;
    if (!m_waiting) write();
}

void ControlLink::send(const control::Report& report) {
    m_out += control::ReportCodec::encode(report);
    if (!m_waiting) write();
}

void ControlLink::writeBlocking() {
    for (write(); m_written < m_out.size() && !m_closed; write()) {
        pollfd channel{m_descriptor.native_handle(), POLLOUT, 0};
        if (::poll(&channel, 1, -1) < 0 && errno != EINTR) return;
    }
}

void ControlLink::appendUpdates() {
    if (std::exchange(m_donePending, false))
        m_out += control::ReportCodec::encode(control::CommandsCompleted{m_acknowledgedCount});
    if (m_pendingStatus) m_out += control::ReportCodec::encode(*std::exchange(m_pendingStatus, std::nullopt));
}

void ControlLink::write() {
    appendUpdates();
    while (m_written < m_out.size() && !m_closed) {
        asio::error_code error;
        const auto left = asio::buffer(m_out.data() + m_written, m_out.size() - m_written);
        m_written += m_descriptor.write_some(left, error);
        if (error == asio::error::would_block) return writeWhenReady();
        m_closed = error && error != asio::error::interrupted;
    }
    m_out.clear();
    m_written = 0;
}

void ControlLink::writeWhenReady() {
    if (std::exchange(m_waiting, true)) return;
    m_descriptor.async_wait(asio::posix::stream_descriptor::wait_write, [this](const asio::error_code& error) {
        if (error == asio::error::operation_aborted) return;
        m_waiting = false;
        write();
    });
}

}  // namespace qs::server
