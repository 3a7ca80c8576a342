#include "engine/protocols/multipaxos/acceptor.h"

#include "engine/base/containers.h"
#include "engine/base/mutant.h"

namespace qs::multipaxos {

Acceptor::Acceptor(const DurableState& durable) : m_promised(durable.promised), m_votes(durable.votes) {
    if (QS_MUTANT(MultiPaxosForgetsVotes)) m_votes.clear();
    if (QS_MUTANT(MultiPaxosReusesBallots)) m_promised = {};
}

/// An acceptor that forgot a promise could vote in a lower ballot after a candidate has counted on its report. The
/// candidate would then overwrite an entry that the lower ballot has chosen. (Paxos Made Simple, 2.2, phase 1b; P-03)
void Acceptor::promise(Ballot ballot, const Step& step) {
    QS_CHECK_PROTOCOL(ballot >= m_promised);
    if (ballot == m_promised) return;

    m_promised = ballot;
    persist(SavePromise{ballot}, step);
}

/// The candidate must propose any entry that may have been chosen, and only these votes show which entries those are.
/// (Paxos Made Simple, 2.2, phase 1b; P-07)
Promise Acceptor::report(Ballot ballot, Slot firstOpen) const {
    // A trimmed slot would look empty, and the candidate would fill it with a no-op. (P-07)
    QS_CHECK_PROTOCOL(firstOpen > m_chosenVotes.last);

    return {.ballot = ballot, .firstOpen = firstOpen, .votes = {m_votes.lower_bound(firstOpen), m_votes.end()}};
}

void Acceptor::accept(const Accept& proposal, const Step& step) {
    QS_CHECK_PROTOCOL(proposal.ballot >= m_promised);

    // A ballot has one entry per slot, so a repeated ACCEPT needs no second write. (P-05)
    const Vote* known = voteIn(proposal.slot);
    const bool isRepeated = known && known->ballot == proposal.ballot;
    if (isRepeated) return;

    // A vote raises the promise, because this acceptor may have missed the PREPARE. A delayed ACCEPT of a lower ballot
    // could otherwise replace the vote, which may be part of a quorum. (P-04)
    m_promised = proposal.ballot;
    remember(proposal);
    persist(SaveVote{.slot = proposal.slot, .vote = {proposal.ballot, proposal.entry}, .chosen = m_chosenVotes}, step);
}

void Acceptor::remember(const Accept& proposal) {
    m_votes.insert_or_assign(proposal.slot, Vote{proposal.ballot, proposal.entry});
}

const Vote* Acceptor::voteIn(Slot slot) const {
    return findValue(m_votes, slot);
}

void Acceptor::trim(Slot firstOpen) {
    QS_CHECK_PROTOCOL(firstOpen > m_chosenVotes.last);

    m_chosenVotes.last = firstOpen - 1;
    m_votes.erase(m_votes.begin(), m_votes.lower_bound(firstOpen));
}

std::uint64_t Acceptor::persist(DurableOp op, const Step& step) {
    ++m_lastPersistId;
    step.out.push_back(Persist{m_lastPersistId, std::move(op)});
    return m_lastPersistId;
}

}  // namespace qs::multipaxos
