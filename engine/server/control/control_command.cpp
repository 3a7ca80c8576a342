#include "engine/server/control/control_command.h"

#include <sstream>

#include "engine/base/format.h"
#include "engine/base/overload.h"
#include "engine/base/parse_integer.h"

namespace qs::control {

namespace {

struct CommandReader {
    explicit CommandReader(std::string_view line) : in(std::string(line)) {}

    std::string word() {
        std::string out;
        in >> out;
        return out;
    }
    std::int64_t number(const char* what, std::int64_t min, std::int64_t max) {
        const std::string text = word();
        const auto out = parseInteger<std::int64_t>(text);
        if (out && *out >= min && *out <= max) return *out;
        fail(what, text);
        return min;
    }
    NodeId peer() { return NodeId{static_cast<std::uint8_t>(number("a server ID", 1, NodeId::MaxTraceableId))}; }
    VirtualTime delay() { return VirtualTime{number("a delay in microseconds", 0, MaxDelay.us)}; }

    /// Reads the next word, which must be `first` or `second`, and returns it.
    std::string either(const char* first, const char* second) {
        std::string text = word();
        if (text != first && text != second) fail(fmt::format("{} or {}", first, second), text);
        return text;
    }
    SessionId session() {
        const std::string text = word();
        const auto out = parseSessionId(text);
        if (!out) fail("a session ID", text);
        return out.value_or(SessionId{});
    }
    SetDiskFault disk() {
        const std::string text = word();
        for (const FaultType& type : allFaultTypes()) {
            if (type.group() != FaultKind::Disk || type.support == FaultSupport::Simulator || type.syntax.word != text)
                continue;
            return {type.kind, type.kind == FaultKind::DiskSlow ? delay() : VirtualTime()};
        }
        fail("a disk state", text);
        return {};
    }
    /// Reads a word that is "-" if it is empty.
    std::string optionalWord() {
        std::string text = word();
        return text == "-" ? std::string() : text;
    }
    std::string hexBytes() {
        const std::string text = optionalWord();
        std::string out;
        for (std::size_t i = 0; i < text.size(); i += 2) {
            const auto byte = parseInteger<std::uint8_t>(text.substr(i, 2), 16);
            if (!byte) fail("hexadecimal digits", text);
            out += static_cast<char>(byte.value_or(0));
        }
        return out;
    }
    void fail(std::string_view expected, const std::string& found) {
        if (problem.empty()) problem = fmt::format("expected {}, found \"{}\"", expected, found);
    }

    std::istringstream in;
    std::string problem;
};

ControlCommand read(CommandReader& reader) {
    const std::string verb = reader.word();
    if (verb == "cut" || verb == "heal")
        return CutLink{reader.peer(), reader.either("in", "out") == "in", verb == "cut"};
    if (verb == "delay") return DelayLink{reader.peer(), reader.delay()};
    if (verb == "reset") return ResetLink{reader.peer()};
    if (verb == "expire") return ExpireSession{reader.session()};
    if (verb == "drop") return DropClient{reader.session()};
    if (verb == "drop-response") return DropResponse{reader.session()};
    if (verb == "client")
        return SetClientFault{reader.session(), reader.either("open", "cut") == "cut", reader.delay()};
    if (verb == "disk") return reader.disk();
    if (verb == "trace") return SetReadTracing{reader.either("protocol", "full") == "full"};
    if (verb == "trigger")
        return SetTrigger{reader.optionalWord(), reader.optionalWord(), reader.hexBytes(),
                          reader.either("before", "after") == "after"};
    if (verb == "barrier") return Barrier{};
    if (verb == "resume") return Resume{};
    if (verb == "require-admission") return RequireAdmission{};
    if (verb == "hold") return HoldRequests{{reader.optionalWord(), reader.hexBytes()}};
    if (verb == "admit")
        return AdmitClient{
            {static_cast<std::uint32_t>(reader.number("a connection", 0, UINT32_MAX))},
            static_cast<LostMessage>(reader.number("a lost message", 0, static_cast<int>(LostMessage::Event)))};
    if (verb == "reconfig")
        return Reconfigure{static_cast<std::uint64_t>(reader.number("a version", 0, INT64_MAX)), reader.word()};
    reader.fail("a control command", verb);
    return {};
}

std::string word(const std::string& text) {
    return text.empty() ? "-" : text;
}

std::string hexWord(const std::string& bytes) {
    std::string out;
    for (const char byte : bytes)
        out += fmt::format("{:02x}", static_cast<std::uint8_t>(byte));
    return word(out);
}

std::string triggerLine(const SetTrigger& trigger) {
    return fmt::format("trigger {} {} {} {}", word(trigger.events), word(trigger.messageKind), hexWord(trigger.path),
                       trigger.sendsToPeersFirst ? "after" : "before");
}

}  // namespace

std::string toLine(const ControlCommand& command) {
    return std::visit(overload{
                          [](const CutLink& o) {
                              return fmt::format("{} {} {}", o.isCut ? "cut" : "heal", o.peer,
                                                 o.isIncoming ? "in" : "out");
                          },
                          [](const DelayLink& o) { return fmt::format("delay {} {}", o.peer, o.delay.us); },
                          [](const ResetLink& o) { return "reset " + toString(o.peer); },
                          [](const ExpireSession& o) { return "expire " + toString(o.session); },
                          [](const DropClient& o) { return "drop " + toString(o.session); },
                          [](const DropResponse& o) { return "drop-response " + toString(o.session); },
                          [](const SetClientFault& o) {
                              return fmt::format("client {} {} {}", o.session, o.isCut ? "cut" : "open", o.delay.us);
                          },
                          [](const SetDiskFault& o) {
                              const std::string line = fmt::format("disk {}", typeOf(o.kind).syntax.word);
                              return o.kind == FaultKind::DiskSlow ? fmt::format("{} {}", line, o.syncDelay.us) : line;
                          },
                          [](const SetReadTracing& o) { return std::string(o.isOn ? "trace full" : "trace protocol"); },
                          [](const SetTrigger& o) { return triggerLine(o); },
                          [](const RequireAdmission&) { return std::string("require-admission"); },
                          [](const HoldRequests& o) {
                              return fmt::format("hold {} {}", word(o.pattern.operation), hexWord(o.pattern.path));
                          },
                          [](const AdmitClient& o) {
                              return fmt::format("admit {} {}", o.connection.value, static_cast<int>(o.lost));
                          },
                          [](const Barrier&) { return std::string("barrier"); },
                          [](const Resume&) { return std::string("resume"); },
                          [](const Reconfigure& o) { return fmt::format("reconfig {} {}", o.fromVersion, o.members); },
                      },
                      command);
}

Result<ControlCommand> parseControlCommand(std::string_view line) {
    CommandReader reader(line);
    const ControlCommand out = read(reader);
    if (const std::string more = reader.word(); !more.empty()) reader.fail("end of line", more);
    if (!reader.problem.empty()) return Error{{}, reader.problem};
    return out;
}

QS_DEFINE_SPECIAL_MEMBERS(ControlCommand);

}  // namespace qs::control
