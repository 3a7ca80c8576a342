#include "engine/server/control/channel.h"

#include <limits>
#include <utility>

#include "engine/base/format.h"
#include "engine/base/parse_integer.h"

namespace qs::control {

namespace {

constexpr std::string_view DonePrefix = "DONE ";
constexpr std::string_view ClientPrefix = "CLIENT ";
constexpr std::string_view TracePrefix = "TRACE ";

/// Parses a number from 0 to `max`. `what` names the number in the error message.
Result<std::uint64_t> parseNumber(std::string_view text, std::uint64_t max, const char* what) {
    if (const auto out = parseInteger<std::uint64_t>(text); out && *out <= max) return *out;
    return Error{{}, fmt::format("expected {}, found \"{}\"", what, text)};
}

}  // namespace

std::string formatDoneLine(std::uint64_t commandCount) {
    return fmt::format("{}{}", DonePrefix, commandCount);
}

std::string formatClientLine(ConnectionId connection) {
    return fmt::format("{}{}", ClientPrefix, connection.value);
}

std::string formatTraceLine(std::string_view sections) {
    return fmt::format("{}{}", TracePrefix, sections.size());
}

Result<std::optional<ChannelReader::Message>> ChannelReader::next() {
    constexpr std::size_t MaxIdleBufferBytes = std::size_t{4} << 20U;
    const std::string_view in = std::string_view(m_in).substr(m_offset);
    const std::size_t end = in.find('\n');
    if (end == std::string_view::npos) {
        if (in.size() > MaxLineBytes) return Error{{}, "line too long"};
        m_in.erase(0, std::exchange(m_offset, 0));
        if (m_in.capacity() > MaxIdleBufferBytes) m_in.shrink_to_fit();
        return std::optional<Message>();
    }
    const std::string_view line = in.substr(0, end);
    if (line.starts_with(DonePrefix)) {
        const auto commandCount =
            parseNumber(line.substr(DonePrefix.size()), std::numeric_limits<std::uint64_t>::max(), "a command count");
        if (!commandCount) return commandCount.error();
        m_offset += end + 1;
        return std::optional<Message>(CommandsCompleted{*commandCount});
    }
    if (line.starts_with(ClientPrefix)) {
        const auto connection = parseNumber(line.substr(ClientPrefix.size()), UINT32_MAX, "a connection");
        if (!connection) return connection.error();
        m_offset += end + 1;
        return std::optional<Message>(ClientWaiting{{static_cast<std::uint32_t>(*connection)}});
    }
    if (line == PausedLine) {
        m_offset += end + 1;
        return std::optional<Message>(Paused{});
    }
    if (!line.starts_with(TracePrefix)) {
        const auto status = parseStatus(line);
        if (!status) return status.error();
        m_offset += end + 1;
        return std::optional<Message>(*status);
    }
    const auto length = parseNumber(line.substr(TracePrefix.size()), MaxFrameBytes, "a trace frame length");
    if (!length) return length.error();
    if (in.size() - end - 1 < *length) {
        m_in.erase(0, std::exchange(m_offset, 0));
        return std::optional<Message>();
    }
    m_offset += end + 1 + *length;
    return std::optional<Message>(TraceSections{in.substr(end + 1, *length)});
}

}  // namespace qs::control
