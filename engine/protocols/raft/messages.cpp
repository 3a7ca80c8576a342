#include "engine/protocols/raft/messages.h"

#include "engine/base/overload.h"
#include "engine/base/phrases.h"

namespace qs::raft {

namespace {

/// Returns a MessageSent event. `index` is the last entry that the message carries or confirms, and `count` is the
/// number of its entries or sessions.
trace::EmittedEvent sent(MessageKind kind, Term term, Text detail, Index index = 0, std::size_t count = 0) {
    using enum MessageKind;
    // On the election channel, a message replaces one that is still waiting, so a cut link does not accumulate the
    // messages that timers repeat.
    const bool isRepeated = kind == Heartbeat || kind == PreVote || kind == PreVoted || kind == RequestVote ||
                            kind == Denied || kind == Rejected;

    trace::MessageSent event{};
    event.kind = kind;
    event.channel = isRepeated ? trace::Channel::Election : trace::Channel::Datagram;
    event.content = trace::SentSlot{
        .ballot = toBallot(term), .slot = index, .count = static_cast<std::uint32_t>(count), .label = {}};
    return {.event = event, .text = std::move(detail)};
}

trace::EmittedEvent describeAppend(const AppendEntries& m) {
    const Text context = makeText<Phrase::AppendContext>(m.term, m.prevLogIndex, m.prevLogTerm, m.leaderCommit);
    if (m.entries.empty()) {
        const MessageKind kind = m.isHeartbeat ? MessageKind::Heartbeat : MessageKind::AppendEntries;
        return sent(kind, m.term, context);
    }

    const Index first = m.prevLogIndex + 1;
    const Index last = m.prevLogIndex + m.entries.size();
    Text detail =
        first == last ? makeText<Phrase::OneEntry>(last, context) : makeText<Phrase::EntryRange>(first, last, context);
    return sent(MessageKind::AppendEntries, m.term, std::move(detail), last, m.entries.size());
}

}  // namespace

trace::EmittedEvent describe(const Message& message) {
    using Kind = MessageKind;
    constexpr Term NoTerm = 0;
    constexpr Index NoIndex = 0;
    const overload toEvent{
        [](const RequestVote& m) {
            const Kind kind = m.isPreVote ? Kind::PreVote : Kind::RequestVote;
            return sent(kind, m.term, makeText<Phrase::TermAndLastEntry>(m.term, m.lastLogIndex, m.lastLogTerm));
        },
        [](const RequestVoteReply& m) {
            if (!m.voteGranted) return sent(Kind::Denied, m.term, m.reason);
            const Kind kind = m.isPreVote ? Kind::PreVoted : Kind::Voted;
            return sent(kind, m.term, makeText<Phrase::InTerm>(m.term));
        },
        [](const AppendEntries& m) { return describeAppend(m); },
        [](const AppendEntriesReply& m) {
            if (!m.success) return sent(Kind::Rejected, m.term, m.reason);
            const Kind kind = m.isHeartbeat ? Kind::Heartbeat : Kind::Appended;
            return sent(kind, m.term, makeText<Phrase::MatchesUpTo>(m.term, m.index), m.index);
        },
        [](const InstallSnapshot& m) {
            const Index last = lastIncludedIndex(*m.state);
            const Text detail = makeText<Phrase::TermAndLastEntry>(m.term, last, lastIncludedTerm(*m.state));
            return sent(Kind::InstallSnapshot, m.term.round(), detail, last);
        },
        [](const Forward& m) { return sent(Kind::Forward, NoTerm, m.request->label()); },
        [](const SessionReport& m) { return sent(Kind::Heartbeat, NoTerm, {}, NoIndex, m.touchedSessions.size()); },
    };
    return std::visit(toEvent, message);
}

const Entry* entryOf(const Message& message) {
    const auto* append = std::get_if<AppendEntries>(&message);
    if (!append || append->entries.empty()) return nullptr;
    return append->entries.back().get();
}

QS_DEFINE_SPECIAL_MEMBERS(Message);

}  // namespace qs::raft
