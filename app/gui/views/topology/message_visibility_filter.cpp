#include "app/gui/views/topology/message_visibility_filter.h"

#include "app/model/store/replay.h"

namespace qs::views {

namespace {

/// Returns the sequence number of the node's last restart up to the cursor, or 0 if it has not restarted.
std::uint64_t lastRestartSeqOf(NodeId node, const model::TraceIndex& index) {
    const analysis::RoleHistory& roles = index.intervals().roles();
    if (!roles.contains(node)) return 0;

    // The first span is the time before the node's first start.
    const std::vector<analysis::NodeSpan>& spans = roles.spans(node);
    for (std::size_t i = spans.size(); i-- > 2;) {
        const bool isRestart = spans[i].isAlive && !spans[i - 1].isAlive;
        if (isRestart && spans[i].seq <= index.shownState().seq()) return spans[i].seq;
    }
    return 0;
}

/// Returns true if the message can reach a later process of its receiver. A datagram is addressed to the node, and a
/// real server sends a waiting vote when it has reconnected. Other messages end with their connection.
bool outlivesReceiver(const model::InFlightMessage& flight) {
    const trace::Channel channel = flight.message.channel;
    return channel == trace::Channel::Datagram || (channel == trace::Channel::Election && !flight.isBlocked);
}

}  // namespace

MessageVisibilityFilter::MessageVisibilityFilter(const model::TraceIndex& index, bool isPartitioned) {
    for (const auto& [from, sender] : index.nodes()) {
        m_restartSeqs[from.value] = lastRestartSeqOf(from, index);
        for (const auto& [to, receiver] : index.nodes()) {
            if (from == to || !receiver.isAlive) continue;
            const std::uint64_t bit = std::uint64_t{1} << to.value;
            const bool cut = index.isLinkCut(from, to);
            if (!cut) m_open[from.value] |= bit;
            if (!cut || !isPartitioned) m_visible[from.value] |= bit;
        }
    }
}

bool MessageVisibilityFilter::isMessageVisible(const model::InFlightMessage& flight,
                                               const model::ViewState& state) const {
    const MessageKind kind = flight.message.kind;
    const Links& links = typeOf(kind).isRepeatedVote ? m_open : m_visible;
    if (!NodeSet{links[flight.from.value]}.contains(flight.message.to)) return false;
    if (flight.sentSeq < m_restartSeqs[flight.message.to.value] && !outlivesReceiver(flight)) return false;

    const bool waitsInHistory = flight.isBlocked && !state.isReplayingAction();
    if (state.replay() && !waitsInHistory) return state.replay()->flights.contains(flight.sentSeq);
    if (flight.message.opensSession && !flight.isBlocked && !state.arePingsShown()) return false;
    return state.isMessageKindShown(kind);
}

}  // namespace qs::views
