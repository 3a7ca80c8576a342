// The messages in flight and the running timers, as a list of items.
#pragma once

#include <tuple>
#include <vector>

#include "app/model/index/trace_index.h"
#include "app/model/store/view_state.h"

namespace qs::views {

struct InboxItem {
    enum class State {
        InFlight,             ///< The next message to arrive on its connection.
        QueuedInFlight,       ///< A message in flight behind another on the same connection.
        ArrivedAtFrozenNode,  ///< A message that has arrived at a frozen process.
        Held,                 ///< A held message that is first on its connection.
        QueuedBehindHeld,     ///< A message queued behind a held message.
        OnCutLink,            ///< A message queued on a cut link.
        TimerRunning,         ///< A running timer.
        TimerHeld,            ///< A held timer, which may be overdue.
    };
    NodeId node;  ///< The receiver of the message, or the owner of the timer.
    /// The sequence number of the message's MessageSent record, or 0 if the item is a timer.
    std::uint64_t sentSeq = 0;
    trace::MessageSent message{};
    NodeId sender;
    trace::TimerKind timerKind{};
    State state = State::InFlight;
    /// The arrival time of a message that is in flight or has arrived, or the deadline of a timer.
    VirtualTime dueTime;
    int repeatCount = 1;  ///< The number of heartbeats that the item stands for.

    bool isTimer() const { return sentSeq == 0; }
    std::tuple<std::uint64_t, NodeId, TimerKind> key() const { return {sentSeq, node, timerKind}; }
};

/// Returns the messages in the order they were sent, followed by the timers. Messages of a kind that the view filters
/// out are included only if they are held or queued on a cut link. The oldest heartbeat on a link stands for the later
/// ones of its kind, unless they are selected.
std::vector<InboxItem> inboxOf(const model::TraceIndex& index, const model::ViewState& view);

}  // namespace qs::views
