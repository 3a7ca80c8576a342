// The acceptor of a Multi-Paxos peer. One promise covers all slots. Every write to the peer's disk goes through this
// class. Source: Lamport, "Paxos Made Simple", sections 2.2 and 3.
#pragma once

#include "engine/protocols/multipaxos/effects.h"

namespace qs::multipaxos {

class Acceptor {
public:
    explicit Acceptor(const DurableState& durable);

    Ballot promisedBallot() const { return m_promised; }
    /// Promises to accept nothing below `ballot`. Requires: `ballot` is at least promisedBallot().
    void promise(Ballot ballot, const Step& step);
    /// Returns the votes from `firstOpen` on as a PROMISE for `ballot`. This promises nothing by itself. All slots
    /// below `firstOpen` must be chosen, and it must not be below the last argument of trim().
    Promise report(Ballot ballot, Slot firstOpen) const;
    /// Votes for the entry. Requires: its ballot is at least promisedBallot().
    void accept(const Accept& proposal, const Step& step);
    /// Stores the entry as the vote of its slot, but in memory only. Observers, which do not vote, call this instead of
    /// accept().
    void remember(const Accept& proposal);
    /// Returns the latest vote in the slot, or null if there is none.
    const Vote* voteIn(Slot slot) const;
    /// Drops the votes below `firstOpen`, which this peer has executed, from memory, and extends chosenVotes() up to
    /// that slot. The votes stay on disk until a durable snapshot covers them.
    void trim(Slot firstOpen);
    /// Records that the slot before `firstOpen` came from another replica. This peer's votes up to that slot may differ
    /// from the chosen entries.
    void onFetched(Slot firstOpen) { m_chosenVotes.first = firstOpen; }
    /// Returns the latest executed slots in which this peer's own votes were the chosen entries.
    ChosenVotes chosenVotes() const { return m_chosenVotes; }

    /// Starts a disk write, and returns its ID.
    std::uint64_t persist(DurableOp op, const Step& step);
    /// The ID of the last write. A response that reports a promise or a vote must wait for it.
    std::uint64_t lastPersistId() const { return m_lastPersistId; }

private:
    Ballot m_promised;
    std::map<Slot, Vote> m_votes;
    ChosenVotes m_chosenVotes;
    std::uint64_t m_lastPersistId = 0;
};

}  // namespace qs::multipaxos
