// Entries, logs and messages for the tests and the fuzz target of Raft.
#pragma once

#include "engine/protocols/raft/consensus.h"
#include "tests/engine/protocols/multipaxos/samples.h"

namespace qs::raft::samples {

using multipaxos::samples::configOf;
using multipaxos::samples::One;
using multipaxos::samples::Three;
using multipaxos::samples::Two;

inline EntryPtr noOp(Term term) {
    return std::make_shared<const Entry>(multipaxos::samples::entryOf(Leads{}, toBallot(term)));
}

/// Returns a state with one entry for each of the `terms`. Its currentTerm is the last one.
inline DurableState withLog(const std::vector<Term>& terms) {
    DurableState out;
    for (const Term term : terms)
        out.log.append(noOp(term));
    out.vote.currentTerm = out.log.lastTerm();
    return out;
}

/// Like withLog(), but all entries are in the snapshot.
inline DurableState withSnapshot(const std::vector<Term>& terms) {
    DurableState out = withLog(terms);
    for (const Term term : terms)
        execute(out.snapshot, *noOp(term));
    out.log.compact(out.snapshot);
    return out;
}

/// Returns one message of each type that has a frame.
inline std::vector<Message> messages() {
    const LeaderContact contact{VirtualTime{7}, VirtualTime{8}, {Two, 1, 9}, VirtualTime{10}};
    return {RequestVote{3, 4, 2, true},
            RequestVoteReply{3, true, false},
            AppendEntries{4, 2, 1, 3, false, contact, {noOp(3), noOp(3)}},
            AppendEntriesReply{3, false, 5, 2, 4, true, VirtualTime{6}, VirtualTime{7}},
            SessionReport{{{SessionId{8}, 9}}},
            Forward{multipaxos::samples::request({One, 1, 2})}};
}

}  // namespace qs::raft::samples
