#include "app/gui/views/messages/inbox.h"

#include <QCoreApplication>
#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "app/common/strings/to_qstring.h"
#include "app/model/run/manual_delivery.h"
#include "app/model/state/role_timers.h"
#include "app/model/store/txn_text.h"
#include "app/model/text/paxos_text.h"
#include "app/model/text/slot_text.h"

namespace qs::views {

namespace {

/// Translation context for this file.
class Inbox {
    Q_DECLARE_TR_FUNCTIONS(Inbox)
};

bool carriesTxnAbout(const trace::MessageSent& message, const std::string& pattern, const model::TraceIndex& index) {
    return message.txn() && tree::affectsPath(index.tables().txn(message.txn())->body, pattern);
}

bool holdMatches(const Fault& hold, const InboxItem& item, const model::TraceIndex& index) {
    if (hold.from != item.sender || hold.to != item.node) return false;
    if (hold.messageKind() && hold.messageKind() != item.message.kind) return false;
    if (hold.zxid() && hold.zxid() != item.message.zxid()) return false;
    return hold.text.empty() || carriesTxnAbout(item.message, hold.text, index);
}

const Fault* holdOf(const InboxItem& item, const model::TraceIndex& index) {
    const auto holds = index.shownState().faults().of(FaultKind::Hold);
    const auto it = std::ranges::find_if(holds, [&](const Fault& hold) { return holdMatches(hold, item, index); });
    return it == holds.end() ? nullptr : &*it;
}

command::MessageSelector selectorOf(const InboxItem& item) {
    command::MessageSelector out;
    out.from = command::selectNode(item.sender);
    out.to = command::selectNode(item.node);
    out.kind = item.message.kind;
    return out;
}

/// Selects messages with the item's sender, receiver and kind, and with its zxid if it has one.
command::MessageSelector selectorByContent(const InboxItem& item) {
    command::MessageSelector out = selectorOf(item);
    if (item.message.zxid() != Zxid{}) out.zxid = item.message.zxid();
    return out;
}

/// Returns true if messages of this kind are repeated with the same content. A vote, for example, is resent until the
/// election ends.
bool isRepeated(MessageKind kind) {
    return typeOf(kind).isRepeatedVote || trace::isHeartbeat(kind);
}

bool hasSameRouteAndKind(const model::InFlightMessage& flight, const InboxItem& item) {
    return flight.from == item.sender && flight.message.to == item.node && flight.message.kind == item.message.kind;
}

/// Returns a selector that matches only the message in `item`. If another message could have the same sender, receiver,
/// kind and zxid, the selector also names the item's MessageSent record.
command::MessageSelector uniqueSelector(const InboxItem& item, const model::TraceIndex& index) {
    command::MessageSelector out = selectorByContent(item);
    const auto isIdentical = [&item](const auto& entry) {
        const auto& [sentSeq, flight] = entry;
        return sentSeq != item.sentSeq && hasSameRouteAndKind(flight, item) &&
               flight.message.zxid() == item.message.zxid();
    };

    // The content identifies a message only if the message has a zxid and is never resent. Otherwise an identical
    // message, such as another forwarded request, may be in flight by the time the command runs.
    const bool isUnique =
        out.zxid && !isRepeated(item.message.kind) && std::ranges::none_of(index.inFlightMessages(), isIdentical);
    if (!isUnique) out.sentSeq = item.sentSeq;
    return out;
}

/// Returns a selector for the message in `item`, which is first in its connection's queue. If a message of the same
/// kind is held on another connection of the same link, the selector also names the item's MessageSent record.
command::MessageSelector queueHeadSelector(const InboxItem& item, const model::TraceIndex& index) {
    const auto isHeldOnOtherConnection = [&item](const auto& entry) {
        const model::InFlightMessage& flight = entry.second;
        return flight.isBlocked && hasSameRouteAndKind(flight, item) &&
               flight.message.connection != item.message.connection;
    };

    command::MessageSelector out = selectorOf(item);
    if (std::ranges::any_of(index.inFlightMessages(), isHeldOnOtherConnection)) out.sentSeq = item.sentSeq;
    return out;
}

QString outOfModelReason() {
    return Inbox::tr(
        "Outside the fault model: a connection never drops or duplicates individual messages. To do so anyway, select "
        "\"Allow drops and duplicates\".");
}

QString messagesOnlyReason() {
    return Inbox::tr("Only messages can be dropped or duplicated.");
}

/// Identifies a FIFO message queue by sender, receiver, channel and connection. Datagrams can be reordered, so each
/// datagram forms its own queue, identified by its sequence number.
using Lane = std::tuple<NodeId, NodeId, trace::Channel, std::uint64_t>;

/// Returns true if a Paxos timer appears to be canceled. The trace does not record cancellations, so a timer counts as
/// canceled if it is overdue or if a quorum has already accepted the ballot that it would resend.
bool wasCancelled(TimerKind kind, const model::TimerState& timer, NodeId node, const model::TraceIndex& index) {
    const TimerPurpose purpose = typeOf(kind).purpose;
    if (purpose != TimerPurpose::Retransmission && purpose != TimerPurpose::Retry) return false;
    if (timer.dueAt < index.now()) return true;
    if (purpose != TimerPurpose::Retransmission || !traitsOf(index.settings().protocol).hasRoles) return false;

    const model::PaxosState& paxos = index.shownState().paxos();
    const model::PaxosNodeState& view = paxos.node(node);
    const auto ballot = paxos.ballots().find(view.ballot);
    return view.learnedValue.index != 0 && ballot != paxos.ballots().end() &&
           paxos.rules().isQuorum(ballot->second.acceptedBy);
}

InboxItem::State stateOf(const model::InFlightMessage& flight, const InboxItem& item, bool first,
                         const model::TraceIndex& index) {
    using enum InboxItem::State;
    if (!flight.isBlocked) {
        if (index.node(item.node).isFrozen && flight.endAt <= index.now()) return ArrivedAtFrozenNode;
        return first ? InFlight : QueuedInFlight;
    }

    if (index.isLinkCut(item.sender, item.node)) return OnCutLink;
    return first ? Held : QueuedBehindHeld;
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
    std::set<Lane> begun;
    std::map<std::tuple<NodeId, NodeId, MessageKind>, std::size_t> oldestHeartbeats;

    for (const auto& [sent, flight] : index.inFlightMessages()) {
        const trace::MessageSent& message = flight.message;
        const std::uint64_t lane = message.channel == trace::Channel::Datagram ? sent : message.connection;
        const bool first = begun.insert({flight.from, message.to, message.channel, lane}).second;
        if (!view.isMessageKindShown(message.kind) && !flight.isBlocked) continue;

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
        item.state = stateOf(flight, item, first, index);
    }

    for (const auto& [id, node] : index.nodes())
        addTimers(out, id, index);
    return out;
}

// --- Actions -------------------------------------------------------------------------------------------------------

InboxAction deliverAction(const InboxItem& item, const model::TraceIndex& index) {
    using enum InboxItem::State;
    switch (item.state) {
        case Held:
            return {command::Deliver{queueHeadSelector(item, index)}};
        case InFlight:
            return {model::deliverCommand(item.sender, item.message, item.sentSeq)};
        case ArrivedAtFrozenNode:
            return {{}, Inbox::tr("The message has arrived, but the frozen process cannot read it.")};
        case QueuedInFlight:
        case QueuedBehindHeld:
            return {{}, Inbox::tr("Connections are FIFO. Deliver the earlier messages on this connection first.")};
        case OnCutLink:
            return {{}, Inbox::tr("The link is cut. Heal it first.")};
        case TimerRunning:
        case TimerHeld:
            if (index.node(item.node).isFrozen) return {{}, Inbox::tr("The process is frozen.")};
            return {command::FireTimer{item.timerKind, command::selectNode(item.node)}};
    }
    return {};
}

InboxAction holdAction(const InboxItem& item) {
    using enum InboxItem::State;
    if (item.state == TimerRunning) return {command::inject(FaultKind::Timers, command::selectNode(item.node))};
    if (item.state == TimerHeld) return {{}, Inbox::tr("The timers on this node are already held.")};
    if (item.state == ArrivedAtFrozenNode)
        return {{}, Inbox::tr("The message has already arrived and cannot be held.")};
    if (item.state != InFlight && item.state != QueuedInFlight)
        return {{}, Inbox::tr("The message is already blocked.")};
    return {command::hold(selectorByContent(item))};
}

InboxAction releaseAction(const InboxItem& item, const model::TraceIndex& index) {
    using enum InboxItem::State;
    if (item.state == TimerHeld) return {command::clear(FaultKind::Timers, command::selectNode(item.node))};
    if (item.state == OnCutLink)
        return {
            command::clear(FaultKind::Cut, command::selectNode(item.sender), command::selectNode(item.node), false)};

    const Fault* hold = item.isTimer() ? nullptr : holdOf(item, index);
    if (!hold && item.state == QueuedBehindHeld)
        return {{}, Inbox::tr("This message is not held. It is queued behind another message.")};
    if (!hold) return {{}, Inbox::tr("This item is not held.")};
    return {command::recoveryFrom(*hold)};
}

bool isLossOutsideFaultModel(const InboxItem& item) {
    return !trace::isLossy(item.message.channel);
}

InboxAction dropAction(const InboxItem& item, const model::TraceIndex& index, bool allowOutOfModel) {
    if (item.isTimer()) return {{}, messagesOnlyReason()};
    if (item.state == InboxItem::State::ArrivedAtFrozenNode)
        return {{}, Inbox::tr("The message has already arrived and cannot be dropped.")};
    if (isLossOutsideFaultModel(item) && !allowOutOfModel) return {{}, outOfModelReason()};
    return {command::Drop{uniqueSelector(item, index)}};
}

InboxAction duplicateAction(const InboxItem& item, const model::TraceIndex& index, bool allowOutOfModel) {
    if (item.isTimer()) return {{}, messagesOnlyReason()};
    if (item.state == InboxItem::State::ArrivedAtFrozenNode) return {{}, Inbox::tr("The message has already arrived.")};
    if (isLossOutsideFaultModel(item) && !allowOutOfModel) return {{}, outOfModelReason()};
    return {command::Duplicate{uniqueSelector(item, index)}};
}

InboxAction disableIfNotPermitted(const InboxAction& action, const model::CommandSink& sink) {
    const QString reason = action.command ? sink.disabledReason(*action.command) : QString();
    return reason.isEmpty() ? action : InboxAction{{}, reason};
}

// --- Text ----------------------------------------------------------------------------------------------------------

QString inboxItemText(const InboxItem& item, const model::TraceIndex& index) {
    if (item.isTimer()) {
        if (typeOf(item.timerKind).purpose == TimerPurpose::Retransmission) return Inbox::tr("timer: resend");
        return Inbox::tr("timer %1").arg(toQString(item.timerKind));
    }

    const trace::MessageSent& message = item.message;
    if (const auto* vote = message.vote()) {
        if (vote->senderRole != trace::Role::Looking)
            return Inbox::tr("node %1 already leads").arg(vote->voteFor.value);
        return vote->voteFor ? Inbox::tr("vote for %1, round %2").arg(toQString(vote->voteFor)).arg(vote->round)
                             : Inbox::tr("leader query");
    }
    if (const auto* ballot = message.ballot()) return model::ballotMessageText(message.kind, *ballot, index.tables());

    QString out = toQString(message.kind);
    if (message.slot())
        return (out + u' ' + model::slotMessageDetail(message.kind, *message.slot(), index.tables())).trimmed();
    if (message.zxid() != Zxid{}) out += u' ' + toQString(formatPosition(index.settings().protocol, message.zxid()));
    if (message.txn()) out += u' ' + model::TxnText::describe(index.tables().txn(message.txn())->body);
    return out;
}

QString inboxRouteText(const InboxItem& item, const model::TraceIndex& index) {
    const QString node = model::nodeDisplayName(item.node, index.tables());
    return item.isTimer() ? node : model::nodeDisplayName(item.sender, index.tables()) + u'→' + node;
}

QString inboxStateText(const InboxItem& item, VirtualTime now) {
    using enum InboxItem::State;
    const VirtualTime left{std::max<std::int64_t>(item.dueTime.us - now.us, 0)};
    switch (item.state) {
        case InFlight:
        case QueuedInFlight:
            return Inbox::tr("%1 left").arg(toQString(left));
        case ArrivedAtFrozenNode:
            return Inbox::tr("unread: frozen");
        case Held:
            return Inbox::tr("held");
        case QueuedBehindHeld:
            return Inbox::tr("queued");
        case OnCutLink:
            return Inbox::tr("link is cut");
        case TimerRunning:
            return left.us > 0 ? Inbox::tr("%1 left").arg(toQString(left)) : Inbox::tr("reset");
        case TimerHeld:
            return left.us > 0 ? Inbox::tr("held, %1 left").arg(toQString(left)) : Inbox::tr("held");
    }
    return {};
}

// --- Manual mode ---------------------------------------------------------------------------------------------------

bool holdsAllMessages(const Fault& fault) {
    return fault.kind == FaultKind::Hold && !fault.messageKind() && !fault.zxid() && fault.text.empty();
}

bool isManualDelivery(const model::TraceIndex& index) {
    const trace::ActiveFaults& faults = index.shownState().faults();
    const std::size_t nodes = index.nodes().size();
    return std::cmp_equal(std::ranges::count_if(faults.all(), holdsAllMessages), nodes * (nodes - 1)) &&
           faults.of(FaultKind::Timers).size() == nodes;
}

}  // namespace qs::views
