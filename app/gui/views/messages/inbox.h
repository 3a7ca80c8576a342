// The messages in flight and the running timers. Each action on an item yields either a
// command or the reason why the action is unavailable. ZAB connections are FIFO, so only the first queued message of a
// connection can be delivered. The fault model allows only votes to be dropped or duplicated individually.
#pragma once

#include <QString>
#include <optional>
#include <tuple>
#include <vector>

#include "app/model/index/trace_index.h"
#include "app/model/store/command_sink.h"
#include "app/model/store/view_state.h"
#include "engine/trace/command/command.h"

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

/// An action on an inbox item: either a command or the reason why the action is unavailable.
struct InboxAction {
    std::optional<command::Command> command = {};
    QString disabledReason = {};  ///< Empty if `command` is set.
};
InboxAction deliverAction(const InboxItem& item, const model::TraceIndex& index);
InboxAction holdAction(const InboxItem& item);
InboxAction releaseAction(const InboxItem& item, const model::TraceIndex& index);
/// Returns the action that drops the message. `allowOutOfModel` permits the drop even if it is outside the fault model.
InboxAction dropAction(const InboxItem& item, const model::TraceIndex& index, bool allowOutOfModel);
InboxAction duplicateAction(const InboxItem& item, const model::TraceIndex& index, bool allowOutOfModel);
bool isLossOutsideFaultModel(const InboxItem& item);
/// Returns `action`, or a disabled action if `sink` rejects the command.
InboxAction disableIfNotPermitted(const InboxAction& action, const model::CommandSink& sink);

/// Describes the item, such as "PROPOSAL 1:5 create /a", "vote for 3, round 2" or "timer syncLimit".
QString inboxItemText(const InboxItem& item, const model::TraceIndex& index);
/// Returns the sender and receiver of a message, such as "P2→A2", or the node of a timer.
QString inboxRouteText(const InboxItem& item, const model::TraceIndex& index);
/// Describes the item's state, such as "0.006 s left".
QString inboxStateText(const InboxItem& item, VirtualTime now);

/// Returns true if the fault is a hold that intercepts all messages on its link, rather than only one message kind,
/// zxid or path.
bool holdsAllMessages(const Fault& fault);
/// Returns true if all messages and timers are held.
bool isManualDelivery(const model::TraceIndex& index);

}  // namespace qs::views
