// The inbox of a replica: messages under way to it, and its timers. For each item and each possible action there is an
// offer: a command, or the reason why there is none. ZAB's connections are first in, first out, so only the first
// waiting message of a connection can be delivered. The fault model allows loss and repetition of single messages for
// votes alone.
#pragma once

#include <QString>
#include <optional>
#include <vector>

#include "app/model/history/trace_index.h"
#include "app/model/store/command_sink.h"
#include "app/model/store/view_state.h"
#include "engine/trace/command/command.h"

namespace qs::app {

struct InboxItem {
    enum class State {
        InFlight,             ///< a message that arrives next in its connection
        InFlightQueued,       ///< a message on its way behind another one in its connection
        ArrivedAtFrozenNode,  ///< a message that has arrived at a frozen process
        Held,                 ///< a message kept by a hold, and the first in its connection
        BehindHeld,           ///< a message that waits behind a held one in its connection
        Cut,                  ///< a message that waits because the link is cut
        TimerRunning,         ///< a timer that runs
        TimerHeld,            ///< a timer that is held; its time may be over
    };
    NodeId node;             ///< the replica that the inbox belongs to
    std::uint64_t sent = 0;  ///< seq of the MessageSent record; 0: a timer
    trace::MessageSent message{};
    NodeId from;
    trace::TimerKind timer{};
    State state = State::InFlight;
    VirtualTime due;  ///< time of arrival for InFlight, After and ArrivedAtFrozenNode; for a timer, the time at which
                      ///< it runs out
    bool isTimer() const { return sent == 0; }
};

/// Messages to `node` in the order of sending, then its timers. Messages of kinds that the view hides are left out
/// unless they wait for a hold or a cut.
std::vector<InboxItem> inboxOf(const TraceIndex& index, NodeId node, const ViewState& view);

/// A command, or the reason why there is none.
struct InboxAction {
    std::optional<command::Command> command = {};
    QString disabledReason = {};  ///< the reason; empty: there is a command
};
InboxAction deliverAction(const InboxItem& item, const TraceIndex& index);
InboxAction holdAction(const InboxItem& item);
InboxAction releaseAction(const InboxItem& item, const TraceIndex& index);
/// `outside`: faults outside the fault model are allowed.
InboxAction dropAction(const InboxItem& item, const TraceIndex& index, bool allowOutOfModel);
InboxAction duplicateAction(const InboxItem& item, const TraceIndex& index, bool allowOutOfModel);
bool isOutsideModel(const InboxItem& item);
/// The offer, unless the window shows the past or `sink` refuses such commands.
InboxAction ifPermitted(const InboxAction& action, const TraceIndex& index, const CommandSink& sink);

/// The item in words, like "PROPOSAL 1:5 create /a", "vote for 3, round 2" or "timer syncLimit".
QString inboxItemText(const InboxItem& item, const TraceIndex& index);
/// Returns the sender and receiver of a message, such as "P2 to A2", or the node of a timer.
QString inboxRouteText(const InboxItem& item, const TraceIndex& index);
/// The state of the item in words, like "on its way, 0.006 s left".
QString inboxStateText(const InboxItem& item, VirtualTime now);

/// Returns the selector of the messages that a hold applies to.
command::MessageSelector selectorOf(const trace::HoldChanged& hold, const trace::Tables& tables);
/// Whether the hold keeps all messages of its link, not only those of one kind, zxid or path.
bool holdsAll(const trace::HoldChanged& hold);
/// Whether all messages and all timers are held.
bool isManualDelivery(const TraceIndex& index);

}  // namespace qs::app
