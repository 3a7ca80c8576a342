#include "engine/server/control/channel.h"

#include <utility>

#include "engine/base/format.h"
#include "engine/base/parse_integer.h"

namespace qs::control {

namespace {

constexpr std::string_view DonePrefix = "DONE ";
constexpr std::string_view ClientPrefix = "CLIENT ";

/// Parses a number from 0 to `max`. `what` names the number in the error message.
Result<std::uint64_t> parseNumber(std::string_view text, std::uint64_t max, const char* what) {
    if (const auto out = parseInteger<std::uint64_t>(text); out && *out <= max) return *out;
    return Error{{}, fmt::format("expected {}, found \"{}\"", what, text)};
}

Result<ChannelReader::Message> parseLine(std::string_view line) {
    using Message = ChannelReader::Message;
    if (line == PausedLine) return Message(ChannelReader::Paused{});
    if (line == UntracedLine) return Message(ChannelReader::Untraced{});

    if (line.starts_with(DonePrefix)) {
        const auto commandCount = parseNumber(line.substr(DonePrefix.size()), UINT64_MAX, "a command count");
        if (!commandCount) return commandCount.error();
        return Message(ChannelReader::CommandsCompleted{*commandCount});
    }
    if (line.starts_with(ClientPrefix)) {
        const auto connection = parseNumber(line.substr(ClientPrefix.size()), UINT32_MAX, "a connection");
        if (!connection) return connection.error();
        return Message(ChannelReader::ClientWaiting{{static_cast<std::uint32_t>(*connection)}});
    }

    const auto status = parseStatus(line);
    if (!status) return status.error();
    return Message(*status);
}

}  // namespace

std::string formatDoneLine(std::uint64_t commandCount) {
    return fmt::format("{}{}", DonePrefix, commandCount);
}

std::string formatClientLine(ConnectionId connection) {
    return fmt::format("{}{}", ClientPrefix, connection.value);
}

Result<std::optional<ChannelReader::Message>> ChannelReader::next() {
    const std::string_view in = std::string_view(m_in).substr(m_offset);
    const std::size_t end = in.find('\n');
    if (end == std::string_view::npos) {
        if (in.size() > MaxLineBytes) return Error{{}, "line too long"};
        m_in.erase(0, std::exchange(m_offset, 0));
        return std::optional<Message>();
    }

    const auto message = parseLine(in.substr(0, end));
    if (!message) return message.error();
    m_offset += end + 1;
    return std::optional(*message);
}

}  // namespace qs::control
