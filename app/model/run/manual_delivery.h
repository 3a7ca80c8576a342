// Delivery by hand: what comes next, and the command that lets one message arrive at once and no other.
#pragma once

#include <algorithm>
#include <optional>

#include "app/model/run/live_status.h"
#include "app/model/state/cluster_state.h"
#include "engine/trace/command/command.h"
#include "engine/trace/record/record.h"

namespace qs::app {

/// `sent`: seq of the MessageSent record `message`.
inline command::Deliver deliverCommand(NodeId from, const trace::MessageSent& message, std::uint64_t sent) {
    command::MessageSelector out;
    out.from = command::selectNode(from);
    out.to = command::selectNode(message.to);
    out.kind = message.kind;
    out.sentSeq = sent;
    return {out};
}

/// The selected message or, if none is selected, the one that was sent first and is not held. Null: none is under way.
/// `selected`: seq of the selected record.
inline const InFlightMessage* nextToDeliver(const ClusterState& state, std::uint64_t selected) {
    const auto& inFlightMessages = state.inFlightMessages();
    auto next = inFlightMessages.find(selected);
    if (next == inFlightMessages.end())
        next = std::ranges::find_if(inFlightMessages, [](const auto& each) { return !each.second.held; });
    return next == inFlightMessages.end() ? nullptr : &next->second;
}

/// The step that comes next by hand: the one that a hint proposes or, without a hint, the delivery of nextToDeliver().
/// Nullopt: no message is under way.
inline std::optional<command::Command> nextStep(const ClusterState& state, std::uint64_t selected,
                                                const LiveStatus& live) {
    if (!live.hintedStep().isEmpty()) return command::parse(live.hintedStep().toStdString()).value();
    const InFlightMessage* next = nextToDeliver(state, selected);
    if (!next) return std::nullopt;
    return deliverCommand(next->from, next->message, next->sent);
}

}  // namespace qs::app
