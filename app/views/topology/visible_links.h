// The directed links on which the topology view shows messages.
#pragma once

#include <array>

#include "app/model/history/trace_index.h"
#include "app/model/store/view_state.h"

namespace qs::app {

/// Decides which messages are visible. Hides filtered message kinds, messages to stopped nodes, and messages across a
/// partition. Messages that open a session are hidden whenever heartbeats are, unless they are held. On a cut link
/// outside a partition, all messages except votes are shown as waiting.
class VisibleLinks {
public:
    VisibleLinks() = default;
    /// `isPartitioned` is true if the cut links form a partition.
    VisibleLinks(const TraceIndex& index, bool isPartitioned);

    bool isMessageVisible(const InFlightMessage& flight, const ViewState& state) const {
        const MessageKind kind = flight.message.kind;
        const auto& links = kind == MessageKind::Notification ? m_open : m_visible;
        if (flight.message.opensSession && !flight.held && !state.isShown(MessageKind::Ping)) return false;
        return state.isShown(kind) && (links[flight.from.value] >> flight.message.to.value & 1U) != 0;
    }
    bool operator==(const VisibleLinks&) const = default;

private:
    /// The receivers of each sender, as NodeSet::bits().
    using Links = std::array<std::uint64_t, NodeId::MaxTraceableId + 1>;
    Links m_open{};     ///< Uncut links to running nodes.
    Links m_visible{};  ///< m_open plus the cut links on which waiting messages are shown.
};

}  // namespace qs::app
