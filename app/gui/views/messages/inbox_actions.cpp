#include "app/gui/views/messages/inbox_actions.h"

#include <algorithm>

#include "app/model/run/manual_delivery.h"

namespace qs::views {

namespace {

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
    return InboxAction::tr(
        "Outside the fault model: a connection never drops or duplicates individual messages. To do so anyway, select "
        "\"Allow drops and duplicates\".");
}

QString messagesOnlyReason() {
    return InboxAction::tr("Only messages can be dropped or duplicated.");
}

}  // namespace

InboxAction deliverAction(const InboxItem& item, const model::TraceIndex& index) {
    using enum InboxItem::State;
    switch (item.state) {
        case Held:
            return {command::Deliver{queueHeadSelector(item, index)}};
        case InFlight:
            return {model::deliverCommand(item.sender, item.message, item.sentSeq)};
        case ArrivedAtFrozenNode:
            return InboxAction::disabled(
                InboxAction::tr("The message has arrived, but the frozen process cannot read it."));
        case QueuedInFlight:
        case QueuedBehindHeld:
            return InboxAction::disabled(
                InboxAction::tr("Connections are FIFO. Deliver the earlier messages on this connection first."));
        case OnCutLink:
            return InboxAction::disabled(InboxAction::tr("The link is cut. Heal it first."));
        case TimerRunning:
        case TimerHeld:
            if (index.node(item.node).isFrozen) return InboxAction::disabled(InboxAction::tr("The process is frozen."));
            return {command::FireTimer{item.timerKind, command::selectNode(item.node)}};
    }
    return {};
}

InboxAction holdAction(const InboxItem& item) {
    using enum InboxItem::State;
    if (item.state == TimerRunning) return {command::inject(FaultKind::Timers, command::selectNode(item.node))};
    if (item.state == TimerHeld)
        return InboxAction::disabled(InboxAction::tr("The timers on this node are already held."));
    if (item.state == ArrivedAtFrozenNode)
        return InboxAction::disabled(InboxAction::tr("The message has already arrived and cannot be held."));
    if (item.state != InFlight && item.state != QueuedInFlight)
        return InboxAction::disabled(InboxAction::tr("The message is already blocked."));
    return {command::hold(selectorByContent(item))};
}

InboxAction releaseAction(const InboxItem& item, const model::TraceIndex& index) {
    using enum InboxItem::State;
    if (item.state == TimerHeld) return {command::clear(FaultKind::Timers, command::selectNode(item.node))};
    if (item.state == OnCutLink)
        return {command::clear(FaultKind::Cut, command::selectNode(item.sender), command::selectNode(item.node))};

    const Fault* hold = item.isTimer() ? nullptr : holdOf(item, index);
    if (!hold && item.state == QueuedBehindHeld)
        return InboxAction::disabled(InboxAction::tr("This message is not held. It is queued behind another message."));
    if (!hold) return InboxAction::disabled(InboxAction::tr("This item is not held."));
    return {command::recoveryFrom(*hold)};
}

bool isLossOutsideFaultModel(const InboxItem& item) {
    return !trace::isLossy(item.message.channel);
}

InboxAction dropAction(const InboxItem& item, const model::TraceIndex& index, bool allowOutOfModel) {
    if (item.isTimer()) return InboxAction::disabled(messagesOnlyReason());
    if (item.state == InboxItem::State::ArrivedAtFrozenNode)
        return InboxAction::disabled(InboxAction::tr("The message has already arrived and cannot be dropped."));
    if (isLossOutsideFaultModel(item) && !allowOutOfModel) return InboxAction::disabled(outOfModelReason());
    return {command::Drop{uniqueSelector(item, index)}};
}

InboxAction duplicateAction(const InboxItem& item, const model::TraceIndex& index, bool allowOutOfModel) {
    if (item.isTimer()) return InboxAction::disabled(messagesOnlyReason());
    if (item.state == InboxItem::State::ArrivedAtFrozenNode)
        return InboxAction::disabled(InboxAction::tr("The message has already arrived."));
    if (isLossOutsideFaultModel(item) && !allowOutOfModel) return InboxAction::disabled(outOfModelReason());
    return {command::Duplicate{uniqueSelector(item, index)}};
}

InboxAction disableIfNotPermitted(const InboxAction& action, const model::CommandSink& sink) {
    const QString reason = action.command ? sink.disabledReason(*action.command) : QString();
    return reason.isEmpty() ? action : InboxAction::disabled(reason);
}

}  // namespace qs::views
