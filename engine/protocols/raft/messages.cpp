#include "engine/protocols/raft/messages.h"

#include "engine/base/overload.h"
#include "engine/base/phrases.h"

namespace qs::raft {

namespace {

trace::EmittedEvent sent(MessageKind kind, Term term, Text detail, Index index = 0, std::size_t count = 0) {
    using enum MessageKind;
    trace::MessageSent event{};
    event.kind = kind;
    // On the election channel, a message replaces one that is still waiting, so a cut link does not accumulate the
    // messages that timers repeat.
    const bool isRepeated = kind == Heartbeat || kind == PreVote || kind == PreVoted || kind == RequestVote ||
                            kind == Denied || kind == Rejected;
    event.channel = isRepeated ? trace::Channel::Election : trace::Channel::Datagram;
    event.content = trace::SentSlot{toBallot(term), index, static_cast<std::uint32_t>(count), {}};
    return {event, nullptr, std::move(detail)};
}

trace::EmittedEvent describeAppend(const AppendEntries& m) {
    const Text context = makeText<Phrase::AppendContext>(m.term, m.prevLogIndex, m.prevLogTerm, m.leaderCommit);
    if (m.entries.empty())
        return sent(m.isHeartbeat ? MessageKind::Heartbeat : MessageKind::AppendEntries, m.term, context);
    const Index last = m.prevLogIndex + m.entries.size();
    return sent(MessageKind::AppendEntries, m.term,
                m.entries.size() == 1 ? makeText<Phrase::OneEntry>(last, context)
                                      : makeText<Phrase::EntryRange>(m.prevLogIndex + 1, last, context),
                last, m.entries.size());
}

}  // namespace

trace::EmittedEvent describe(const Message& message) {
    using Kind = MessageKind;
    const overload toEvent{
        [](const RequestVote& m) {
            return sent(m.isPreVote ? Kind::PreVote : Kind::RequestVote, m.term,
                        makeText<Phrase::TermAndLastEntry>(m.term, m.lastLogIndex, m.lastLogTerm));
        },
        [](const RequestVoteReply& m) {
            if (!m.voteGranted) return sent(Kind::Denied, m.term, m.reason);
            return sent(m.isPreVote ? Kind::PreVoted : Kind::Voted, m.term, makeText<Phrase::InTerm>(m.term));
        },
        [](const AppendEntries& m) { return describeAppend(m); },
        [](const AppendEntriesReply& m) {
            if (!m.success) return sent(Kind::Rejected, m.term, m.reason);
            return sent(m.isHeartbeat ? Kind::Heartbeat : Kind::Appended, m.term,
                        makeText<Phrase::MatchesUpTo>(m.term, m.index), m.index);
        },
        [](const InstallSnapshot& m) {
            const Index last = lastIncludedIndex(*m.state);
            return sent(Kind::InstallSnapshot, m.term.round(),
                        makeText<Phrase::TermAndLastEntry>(m.term, last, lastIncludedTerm(*m.state)), last);
        },
        [](const Forward& m) { return sent(Kind::Forward, 0, m.request->label()); },
        [](const SessionReport& m) { return sent(Kind::Heartbeat, 0, {}, 0, m.touchedSessions.size()); },
    };
    return std::visit(toEvent, message);
}

const Entry* entryOf(const Message& message) {
    const auto* append = std::get_if<AppendEntries>(&message);
    return append && !append->entries.empty() ? append->entries.back().get() : nullptr;
}

QS_DEFINE_SPECIAL_MEMBERS(Message);

}  // namespace qs::raft
