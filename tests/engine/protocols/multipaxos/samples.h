// Sample entries, states and messages for the Multi-Paxos tests and for the fuzzer's seed corpus.
#pragma once

#include "engine/protocols/multipaxos/effects.h"

namespace qs::multipaxos::samples {

inline constexpr NodeId One{1};
inline constexpr NodeId Two{2};
inline constexpr SessionId Session{7};
inline const Ballot First = Ballot::of(1, One);
inline const Ballot Second = Ballot::of(2, Two);

inline Entry entryOf(Entry::Command command, Ballot origin = First, std::int64_t timeMs = 1000) {
    return {std::move(command), origin, timeMs, {}};
}

/// All requests have the same xid, as those of a client that restarts its xids on every connection may.
inline Entry write(RequestId id, tree::WriteRequest request) {
    return entryOf(makeRequest({id, Session, 1, machine::ForwardedOp{std::move(request)}, {}}));
}

inline Entry resume(RequestId id) {
    return entryOf(makeRequest({id, Session, 0, ResumeSession{4000}, {}}));
}

inline tree::CreateRequest create(const char* path, tree::CreateMode mode = tree::CreateMode::Persistent) {
    return {path, tree::Data("x"), *tree::openAcl(), static_cast<std::int32_t>(mode)};
}

/// Returns a state in which the first request of server 1 has opened the session.
inline ReplicatedState withSession() {
    ReplicatedState out;
    execute(out, entryOf(Leads{}));
    execute(out, write({One, 1, 1}, tree::CreateSessionRequest{4000}));
    return out;
}

/// Returns withSession() and a vote for every kind of entry. The vote in slot 5 creates /a.
inline DurableState withVotes() {
    DurableState out{withSession(), 3, Second};
    for (const Entry& entry : {entryOf(NoOp{}), entryOf(Leads{}), write({One, 1, 2}, create("/a")), resume({Two, 1, 1}),
                               entryOf(ExpireSession{Session}), entryOf(CleanUp{"/c"})})
        out.apply(SaveVote{out.lastSlot() + 1, {First, std::make_shared<const Entry>(entry)}});
    return out;
}

/// Returns one message of every type except Snapshot, as server 1 could send it.
inline std::vector<Message> messages() {
    const std::map<Slot, Vote> votes = withVotes().votes;
    const EntryPtr entry = votes.at(5).entry;
    return {PreVote{Second, 3, true},
            Prepare{First, 3},
            Promise{Second, 3, votes},
            Reject{Second},
            Forward{std::get<RequestPtr>(entry->command)},
            Accept{First, 5, entry},
            Accepted{Second, 5},
            Chosen{First, 6},
            Heartbeat{{First, 6}, VirtualTime{250}},
            HeartbeatReply{Second, {{Session, 4000}}},
            Ask{4},
            Entries{5, {entry, votes.at(6).entry}}};
}

}  // namespace qs::multipaxos::samples
