// The directed links on which the topology view shows messages.
#pragma once

#include <array>

#include "app/model/index/trace_index.h"
#include "app/model/store/view_state.h"

namespace qs::views {

/// Decides which messages the topology view shows. The following messages are hidden:
/// - heartbeats, unless the user shows them
/// - messages to stopped nodes or across a partition
/// - messages to a process that has ended, even if its node has restarted
/// - messages that open a session, if heartbeats are hidden and the message is not held
/// - during a replay, the messages that it leaves out
///
/// On a cut link that is not part of a partition, all messages except votes are shown as waiting.
class MessageVisibilityFilter {
public:
    MessageVisibilityFilter() = default;
    /// `isPartitioned` is true if the cut links form a partition.
    MessageVisibilityFilter(const model::TraceIndex& index, bool isPartitioned);

    bool isMessageVisible(const model::InFlightMessage& flight, const model::ViewState& state) const;
    bool operator==(const MessageVisibilityFilter&) const = default;

private:
    /// A set of directed links. Element i is the bitmask (NodeSet::bits()) of the receivers of node i.
    using Links = std::array<std::uint64_t, NodeId::MaxTraceableId + 1>;
    Links m_open{};     ///< Uncut links to running nodes.
    Links m_visible{};  ///< m_open plus the cut links on which waiting messages are shown.
    /// For each node, the sequence number of the record with which it last restarted, or 0.
    std::array<std::uint64_t, NodeId::MaxTraceableId + 1> m_restartSeqs{};
};

}  // namespace qs::views
