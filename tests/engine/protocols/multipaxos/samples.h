// Sample entries, states and messages for the Multi-Paxos tests and for the fuzzer's seed corpus.
#pragma once

#include "engine/protocols/multipaxos/effects.h"
#include "tests/support/durations.h"

namespace qs::multipaxos::samples {

inline constexpr NodeId One{1};
inline constexpr NodeId Two{2};
inline constexpr NodeId Three{3};
inline constexpr SessionId Session{7};
inline const Ballot First = Ballot::of(1, One);
inline const Ballot Second = Ballot::of(2, Two);
inline const Ballot Third = Ballot::of(3, Three);

/// Returns the settings of one of three voters. Its heartbeat interval is 250 ms, and its syncLimit is 2 s.
inline Config configOf(NodeId self, std::size_t windowBytes = 1000) {
    return {self,
            Membership::ofSize(3, 0),
            VirtualTime::ofMs(500),
            VirtualTime::ofMs(5000),
            VirtualTime::ofMs(2000),
            10,
            {},
            ProtocolVariant(),
            windowBytes};
}

/// Collects the effects of steps.
class Output {
public:
    Step step(test::Time now = {}) { return {now, 0, m_effects}; }
    void clear() { m_effects.clear(); }
    template <class Type>
    std::vector<Type> all() const {
        std::vector<Type> out;
        for (const Effect& effect : m_effects)
            if (const auto* each = std::get_if<Type>(&effect)) out.push_back(*each);
        return out;
    }
    template <class Type>
    std::vector<Type> sent(NodeId to) const {
        std::vector<Type> out;
        for (const Send& send : all<Send>())
            if (const auto* each = std::get_if<Type>(&send.message); each && send.to == to) out.push_back(*each);
        return out;
    }

private:
    Effects m_effects;
};

inline Entry entryOf(Entry::Command command, Ballot origin = First, std::int64_t timeMs = 1000) {
    return {std::move(command), origin, timeMs, {}};
}

inline EntryPtr shared(Entry::Command command) {
    return std::make_shared<const Entry>(entryOf(std::move(command)));
}

inline RequestPtr request(RequestId id) {
    return makeRequest({id, Session, 0, ResumeSession{4000}, {}});
}

/// All requests have the same xid, as those of a client that restarts its xids on every connection may.
inline Entry write(RequestId id, tree::WriteRequest op) {
    return entryOf(makeRequest({id, Session, 1, protocols::ForwardedOp{std::move(op)}, {}}));
}

inline Entry resume(RequestId id) {
    return entryOf(request(id));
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
            Prepare{First, 3, true},
            Promise{Second, 3, votes},
            Reject{Second},
            Forward{std::get<RequestPtr>(entry->command)},
            Accept{First, 5, entry},
            Accepted{Second, 5},
            Chosen{First, 6},
            Heartbeat{{First, 6, VirtualTime{250}, VirtualTime{700}}, VirtualTime{900}, {Two, 1, 4}},
            HeartbeatReply{Second, VirtualTime{800}, VirtualTime{900}},
            Ask{4},
            Entries{5, {entry, votes.at(6).entry}},
            PromiseKeepAlive{Second, 3},
            SessionReport{{{Session, 4000}}}};
}

}  // namespace qs::multipaxos::samples
