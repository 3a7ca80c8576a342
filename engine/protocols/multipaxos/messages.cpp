#include "engine/protocols/multipaxos/messages.h"

#include "engine/base/overload.h"

namespace qs::multipaxos {

namespace {

/// Returns a MessageSent event. `count` is the number of votes, entries or sessions in the message.
trace::EmittedEvent sent(MessageKind kind, Ballot ballot, Slot slot, std::size_t count = 0,
                         std::optional<Text> label = {}) {
    // On the election channel, a message replaces one that is still waiting, so a cut link does not accumulate the
    // periodic messages.
    const bool isPeriodic = kind == MessageKind::PreVote || kind == MessageKind::Heartbeat;

    trace::MessageSent event{};
    event.kind = kind;
    event.channel = isPeriodic ? trace::Channel::Election : trace::Channel::Datagram;
    event.content =
        trace::SentSlot{.ballot = ballot, .slot = slot, .count = static_cast<std::uint32_t>(count), .label = {}};
    return {.event = event, .text = std::move(label)};
}

}  // namespace

trace::EmittedEvent describe(const Message& message) {
    using Kind = MessageKind;
    constexpr Slot NoSlot = 0;
    constexpr std::size_t NoCount = 0;
    const overload toEvent{
        [](const PreVote& m) { return sent(Kind::PreVote, m.highest, m.firstOpen); },
        [](const Prepare& m) { return sent(Kind::Prepare, m.ballot, m.firstOpen); },
        [](const Promise& m) { return sent(Kind::Promise, m.ballot, m.firstOpen, m.votes.size()); },
        [](const PromiseKeepAlive& m) { return sent(Kind::Heartbeat, m.ballot, NoSlot); },
        [](const Reject& m) { return sent(Kind::Reject, m.highest, NoSlot); },
        [](const Forward& m) { return sent(Kind::Forward, {}, NoSlot, NoCount, m.request->label()); },
        [](const Accept& m) { return sent(Kind::Accept, m.ballot, m.slot, NoCount, m.entry->label()); },
        [](const Accepted& m) { return sent(Kind::Accepted, m.ballot, m.slot); },
        [](const Chosen& m) { return sent(Kind::Chosen, m.ballot, m.firstOpen - 1); },
        [](const Heartbeat& m) { return sent(Kind::Heartbeat, m.progress.ballot, m.progress.firstOpen - 1); },
        [](const HeartbeatReply& m) { return sent(Kind::Heartbeat, m.ballot, NoSlot); },
        [](const SessionReport& m) { return sent(Kind::Heartbeat, {}, NoSlot, m.touchedSessions.size()); },
        [](const Ask& m) { return sent(Kind::Ask, {}, m.firstOpen); },
        [](const Entries& m) { return sent(Kind::Entries, {}, m.first, m.entries.size()); },
        [](const Snapshot& m) { return sent(Kind::Snapshot, {}, m.state->firstOpenSlot() - 1); },
    };
    return std::visit(toEvent, message);
}

const Entry* entryOf(const Message& message) {
    const auto* accept = std::get_if<Accept>(&message);
    return accept ? accept->entry.get() : nullptr;
}

QS_DEFINE_SPECIAL_MEMBERS(Message);

}  // namespace qs::multipaxos
