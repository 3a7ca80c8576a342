#include "app/gui/views/messages/inbox.h"

#include <map>
#include <set>
#include <tuple>

#include "app/model/state/role_timers.h"
#include "engine/base/containers.h"

namespace qs::views {

namespace {

/// Identifies a FIFO message queue by sender, receiver, channel and connection. Datagrams can be reordered, so each
/// datagram forms its own queue, identified by its sequence number.
using Lane = std::tuple<NodeId, NodeId, trace::Channel, std::uint64_t>;

/// Returns true if a Paxos timer appears to be canceled. The trace does not record cancellations, so a timer counts as
/// canceled if it is overdue or if a quorum has already accepted the ballot that it would resend.
bool wasCancelled(TimerKind kind, const model::TimerState& timer, NodeId node, const model::TraceIndex& index) {
    const TimerPurpose purpose = typeOf(kind).purpose;
    if (purpose != TimerPurpose::Retransmission && purpose != TimerPurpose::Retry) return false;
    if (timer.dueAt < index.now()) return true;
    if (purpose != TimerPurpose::Retransmission || !index.traits().hasRoles) return false;

    const model::PaxosState& paxos = index.shownState().paxos();
    const model::PaxosNodeState& state = paxos.node(node);
    auto* ballot = findValue(paxos.ballots(), state.ballot);
    return state.learnedValue.index != 0 && ballot && paxos.rules().isQuorum(ballot->acceptedBy);
}

InboxItem::State stateOf(const model::InFlightMessage& flight, const InboxItem& item, bool isFirstInLane,
                         const model::TraceIndex& index) {
    using enum InboxItem::State;
    if (!flight.isBlocked) {
        if (index.node(item.node).isFrozen && flight.endAt <= index.now()) return ArrivedAtFrozenNode;
        return isFirstInLane ? InFlight : QueuedInFlight;
    }

    if (index.isLinkCut(item.sender, item.node)) return OnCutLink;
    return isFirstInLane ? Held : QueuedBehindHeld;
}

void addTimers(std::vector<InboxItem>& out, NodeId node, const model::TraceIndex& index) {
    const model::NodeState& self = index.node(node);
    const bool isHeld = index.shownState().faults().has(FaultKind::Timers, node);
    for (const auto& [kind, timer] : self.timers) {
        if (!model::isTimerActiveInRole(kind, self) || wasCancelled(kind, timer, node, index)) continue;

        InboxItem& item = out.emplace_back();
        item.node = node;
        item.timerKind = kind;
        item.state = isHeld ? InboxItem::State::TimerHeld : InboxItem::State::TimerRunning;
        item.dueTime = timer.dueAt;
    }
}

}  // namespace

std::vector<InboxItem> inboxOf(const model::TraceIndex& index, const model::ViewState& view) {
    std::vector<InboxItem> out;
    std::set<Lane> seenLanes;
    std::map<std::tuple<NodeId, NodeId, MessageKind>, std::size_t> oldestHeartbeats;

    for (const auto& [sent, flight] : index.inFlightMessages()) {
        const trace::MessageSent& message = flight.message;
        const std::uint64_t lane = message.channel == trace::Channel::Datagram ? sent : message.connection;
        const bool isFirstInLane = seenLanes.insert({flight.from, message.to, message.channel, lane}).second;
        if (!view.isMessageKindShown(message.kind) && !flight.isBlocked) continue;

        // The oldest heartbeat stands for the later ones.
        if (trace::isHeartbeat(message.kind)) {
            const auto [oldest, isNew] =
                oldestHeartbeats.try_emplace({flight.from, message.to, message.kind}, out.size());
            if (!isNew && sent != view.selectedRecord()) {
                ++out[oldest->second].repeatCount;
                continue;
            }
        }

        InboxItem& item = out.emplace_back();
        item.node = message.to;
        item.sentSeq = sent;
        item.message = message;
        item.sender = flight.from;
        item.dueTime = flight.endAt;
        item.state = stateOf(flight, item, isFirstInLane, index);
    }

    for (const auto& [id, node] : index.nodes())
        addTimers(out, id, index);
    return out;
}

}  // namespace qs::views
