#include "engine/protocols/multipaxos/acceptor.h"

#include "engine/base/mutant.h"

namespace qs::multipaxos {

Acceptor::Acceptor(const DurableState& durable) : m_promised(durable.promised), m_votes(durable.votes) {
    if (QS_MUTANT(MultiPaxosForgetsVotes)) m_votes.clear();
    if (QS_MUTANT(MultiPaxosReusesBallots)) m_promised = {};
}

void Acceptor::promise(Ballot ballot, const Step& step) {
    if (ballot == m_promised) return;
    m_promised = ballot;
    persist(SavePromise{ballot}, step);
}

Promise Acceptor::report(Ballot ballot, Slot firstOpen) const {
    return {ballot, firstOpen, {m_votes.lower_bound(firstOpen), m_votes.end()}};
}

void Acceptor::accept(const Accept& proposal, const Step& step) {
    const Vote* known = voteIn(proposal.slot);
    if (known && known->ballot == proposal.ballot) return;
    m_promised = proposal.ballot;
    remember(proposal);
    persist(SaveVote{proposal.slot, {proposal.ballot, proposal.entry}}, step);
}

void Acceptor::remember(const Accept& proposal) {
    m_votes.insert_or_assign(proposal.slot, Vote{proposal.ballot, proposal.entry});
}

const Vote* Acceptor::voteIn(Slot slot) const {
    const auto found = m_votes.find(slot);
    return found == m_votes.end() ? nullptr : &found->second;
}

void Acceptor::trim(Slot firstOpen) {
    m_votes.erase(m_votes.begin(), m_votes.lower_bound(firstOpen));
}

std::uint64_t Acceptor::persist(DurableOp op, const Step& step) {
    step.out.push_back(Persist{++m_lastPersistId, std::move(op)});
    return m_lastPersistId;
}

}  // namespace qs::multipaxos
