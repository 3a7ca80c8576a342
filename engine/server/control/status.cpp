#include "engine/server/control/status.h"

#include <sstream>

#include "engine/base/enum_names.h"
#include "engine/base/format.h"
#include "engine/base/parse_integer.h"

namespace qs::control {

namespace {

std::optional<NodeId> node(std::string_view word) {
    if (word == toString(NodeId{})) return NodeId{};
    const auto n = parseInteger<std::uint8_t>(word);
    return n && *n >= 1 && *n <= NodeId::MaxTraceableId ? std::optional(NodeId{*n}) : std::nullopt;
}

}  // namespace

std::string toLine(const Status& s) {
    return fmt::format("{} {} {} {} {} {}", s.role, s.phase, s.leader, s.epoch, s.lastZxid,
                       s.serving ? "serving" : "waiting");
}

Result<Status> parseStatus(std::string_view line) {
    std::istringstream fields{std::string(line)};
    std::string role, phase, leader, epoch, zxid, serving, more;
    fields >> role >> phase >> leader >> epoch >> zxid >> serving;
    const auto wrong = [](const char* what, const std::string& word) {
        return Error{{}, fmt::format("expected {}, found \"{}\"", what, word)};
    };
    const auto asRole = parseEnum<trace::Role>(role);
    if (!asRole) return wrong("a role", role);
    const auto asPhase = parseEnum<trace::Phase>(phase);
    if (!asPhase) return wrong("a phase", phase);
    const auto asLeader = node(leader);
    if (!asLeader) return wrong("a server ID or -", leader);
    const auto asEpoch = parseInteger<std::uint32_t>(epoch);
    if (!asEpoch) return wrong("an epoch", epoch);
    const auto asZxid = parseZxid(zxid);
    if (!asZxid) return wrong("a zxid", zxid);
    if (serving != "serving" && serving != "waiting") return wrong("serving or waiting", serving);
    if (fields >> more) return wrong("end of line", more);
    return Status{*asRole, *asPhase, *asLeader, Epoch{*asEpoch}, *asZxid, serving == "serving"};
}

}  // namespace qs::control
