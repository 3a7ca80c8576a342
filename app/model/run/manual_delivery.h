// Helpers for manual delivery: choosing the next message and building the command that delivers it.
#pragma once

#include <algorithm>
#include <optional>

#include "app/model/run/live_status.h"
#include "app/model/state/cluster_state.h"
#include "engine/trace/command/command.h"
#include "engine/trace/record/record.h"

namespace qs::model {

/// Returns the command that delivers exactly this message. `sent` is the sequence number of its MessageSent record.
inline command::Deliver deliverCommand(NodeId from, const trace::MessageSent& message, std::uint64_t sent) {
    command::MessageSelector out;
    out.from = command::selectNode(from);
    out.to = command::selectNode(message.to);
    out.kind = message.kind;
    out.sentSeq = sent;
    return {out};
}

/// Returns the selected message or, if none is selected, the oldest message that is not held. Returns nullptr if there
/// is no such message. `selected` is the sequence number of the selected record.
inline const InFlightMessage* nextToDeliver(const ClusterState& state, std::uint64_t selected) {
    const auto& inFlightMessages = state.inFlightMessages();
    auto next = inFlightMessages.find(selected);
    if (next == inFlightMessages.end())
        next = std::ranges::find_if(inFlightMessages, [](const auto& each) { return !each.second.isBlocked; });
    return next == inFlightMessages.end() ? nullptr : &next->second;
}

/// Returns the command for the next step of manual delivery. This is the command suggested by the current hint, if any.
/// Otherwise it delivers the message chosen by nextToDeliver(). Returns nullopt if there is no message to deliver.
std::optional<command::Command> nextManualStepCommand(const ClusterState& state, std::uint64_t selected,
                                                      const LiveStatus& live);

}  // namespace qs::model
