#include "engine/server/replay/replay.h"

#include "engine/base/format.h"
#include "engine/base/overload.h"
#include "engine/server/replay/input_log.h"
#include "engine/zookeeper/codec/frame.h"
#include "engine/zookeeper/codec/jute.h"

namespace qs::replay {

namespace {

/// Returns the next frame, or nullopt at the end of the log or at an incomplete frame.
std::optional<std::string_view> nextFrame(std::string_view& rest) {
    codec::JuteReader r(rest);
    const auto length = static_cast<std::uint32_t>(r.readInt32());
    if (!r.ok() || length > r.remaining()) return std::nullopt;
    const std::string_view out = rest.substr(codec::LengthPrefixBytes, length);
    rest.remove_prefix(codec::LengthPrefixBytes + length);
    return out;
}

std::string toText(const node::Input& input) {
    const overload describePeerInput{
        [](const zab::ConnectionUp& e) { return fmt::format("a new connection to {}", e.peer); },
        [](const zab::ConnectionDown& e) { return fmt::format("a closed connection to {}", e.peer); },
        [](const zab::PeerUnreachable& e) { return fmt::format("{} becoming unreachable", e.peer); },
        [](const zab::Received& e) { return fmt::format("{} from {}", zab::kindOf(e.message), e.from); },
        [](const zab::TimerFired& e) { return fmt::format("timer {}", e.timer); },
        [](const zab::Persisted& e) { return fmt::format("persist {} becoming durable", e.id); },
        [](const auto&) { return std::string("an internal input"); },
    };
    const auto on = [](std::string_view what, ConnectionId id) {
        return fmt::format("{} on client connection {}", what, id.value);
    };
    const overload describe{
        [&](const zab::Input& e) { return std::visit(describePeerInput, e); },
        [](const multipaxos::Input&) { return std::string("a Multi-Paxos input"); },
        [&](const node::ClientOpened& e) { return on("a connect", e.connection); },
        [&](const node::ClientReceived& e) { return on(fmt::format("{} bytes", e.bytes.size()), e.connection); },
        [&](const node::ClientClosed& e) { return on("a disconnect", e.connection); },
        [&](const node::ClientSlice& e) {
            return e.connection ? on("a time slice", e.connection) : "a time slice for deferred work";
        },
        [](const node::ExpireSession& e) { return fmt::format("a command to expire session {}", e.session); },
        [](const node::DropResponse& e) {
            return fmt::format("a command to drop a response to session {}", e.session);
        },
        [](const node::Reconfigure& e) { return "a command to reconfigure to " + e.members; },
    };
    return std::visit(describe, input);
}

std::string toText(const node::Effects& effects) {
    std::string out;
    const auto add = [&out](const std::string& what) { out += (out.empty() ? "" : ", ") + what; };
    const overload describe{
        [&](const zab::Send& e) { add(fmt::format("sends {} to {}", zab::kindOf(e.message), e.to)); },
        [&](const zab::Persist& e) { add(fmt::format("persists {}", e.id)); },
        [&](const zab::SetTimer& e) { add(fmt::format("sets timer {}", e.timer)); },
        [&](const zab::CancelTimer& e) { add(fmt::format("cancels timer {}", e.timer)); },
        [&](const zab::Dial& e) { add(fmt::format("dials {}", e.peer)); },
        [&](const zab::CloseConnection& e) { add(fmt::format("closes a connection to {}", e.peer)); },
        [](const zab::Emit&) {},
        [&](const zab::RestartReplica&) { add("requests a restart with a different history"); },
        [&](const zab::EnsembleChanged&) { add("changes the ensemble configuration"); },
        [](const node::MultiPaxosEffect auto&) { QS_CHECK(false); },
        [&](const node::ClientSend& e) { add(fmt::format("sends {} bytes to a client", e.bytes.size())); },
        [&](const node::ClientClose&) { add("closes a client connection"); },
        [&](const node::EnvironmentRequest& e) { add("requests process information for " + e.adminCommand); },
    };
    for (const node::Effect& effect : effects)
        std::visit(describe, effect);
    return out.empty() ? "does nothing" : out;
}

}  // namespace

Result<ReplayResult> replay(std::string_view log) {
    std::string_view rest = log;
    const auto at = [&](std::string_view frame, const Error& error) {
        return Error{fmt::format("byte {}", frame.data() - log.data()), error.message()};
    };
    const auto first = nextFrame(rest);
    if (!first) return Error{"byte 0", "not an input log"};
    const auto begin = decodeHeader(*first);
    if (!begin) return at(*first, begin.error());
    ReplayResult out;
    out.serverId = begin->config.peer.self;
    node::Replica replica(begin->config, begin->durableState, VirtualTime{});
    node::Effects effects;
    replica.start(effects);
    if (fingerprintOf(effects, begin->config.peer) != begin->effectsFingerprint) {
        out.divergence = "at startup, the replica now " + toText(effects);
        return out;
    }
    while (const auto frame = nextFrame(rest)) {
        const auto step = decodeStep(*frame);
        if (!step) return at(*frame, step.error());
        effects.clear();
        replica.setClockOrigin(step->clockOriginMs);
        replica.step(step->input, step->timestamp, effects);
        if (fingerprintOf(effects, begin->config.peer) != step->effectsFingerprint) {
            out.divergence = fmt::format("step {} at {}: after {}, the replica now {}", out.matchedStepCount + 1,
                                         step->timestamp, toText(step->input), toText(effects));
            return out;
        }
        ++out.matchedStepCount;
        out.endTime = step->timestamp;
    }
    return out;
}

}  // namespace qs::replay
