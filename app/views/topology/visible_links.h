// The directed links on which the canvas shows messages.
#pragma once

#include <array>

#include "app/model/history/trace_index.h"
#include "app/model/store/view_state.h"

namespace qs::app {

/// Not shown are messages of the kinds that the view hides, messages to nodes that do not run, and messages between the
/// sides of a partition. Messages that open a session are hidden with the heartbeats, unless they wait. On cut links
/// that make no sides, all but votes are shown: they wait there until the link heals.
class VisibleLinks {
public:
    VisibleLinks() = default;
    /// `sides`: the cut links are those between the sides of a partition.
    VisibleLinks(const TraceIndex& index, bool isPartitioned);

    bool shows(const InFlightMessage& flight, const ViewState& state) const {
        const MessageKind kind = flight.message.kind;
        const auto& links = kind == MessageKind::Notification ? m_open : m_visible;
        if (flight.message.opensSession && !flight.held && !state.isShown(MessageKind::Ping)) return false;
        return state.isShown(kind) && (links[flight.from.value] >> flight.message.to.value & 1U) != 0;
    }
    bool operator==(const VisibleLinks&) const = default;

private:
    /// For each sender the receivers, as NodeSet::bits().
    using Links = std::array<std::uint64_t, NodeId::MaxTraced + 1>;
    Links m_open{};     ///< links to running nodes that are not cut
    Links m_visible{};  ///< m_open, and the cut links on which messages wait in sight
};

}  // namespace qs::app
