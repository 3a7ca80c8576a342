#include "engine/protocols/multipaxos/proposer.h"

#include <utility>

#include "engine/base/mutant.h"

namespace qs::multipaxos {

// --- Phase 1 -------------------------------------------------------------------------------------------------------

void Proposer::prepare(Slot firstOpen, const Acceptor& acceptor, const Step& step) const {
    for (const NodeId voter : m_config.membership.voters.nodes())
        if (voter != m_config.self) step.send(voter, Prepare{m_ballot, firstOpen}, acceptor.lastPersistId());
}

void Proposer::onPromise(NodeId from, const Promise& promise) {
    if (promise.ballot != m_ballot || hasQuorum()) return;
    m_promisers.insert(from);
    if (promise.firstOpen > m_firstReported) {
        m_firstReported = promise.firstOpen;
        m_source = from;
    }
    for (const auto& [slot, vote] : promise.votes) {
        Vote& known = m_reported[slot];
        if (QS_MUTANT(MultiPaxosAdoptsFirstVote) ? !known.entry : vote.ballot > known.ballot) known = vote;
    }
}

void Proposer::recover(Slot firstOpen, Acceptor& acceptor, const Step& step) {
    m_phase = trace::Phase::Recovery;
    m_nextSlot = m_firstUnpersisted = firstOpen;
    for (auto vote = m_reported.lower_bound(firstOpen); vote != m_reported.end(); ++vote) {
        while (m_nextSlot < vote->first)
            propose(NoOp{}, acceptor, step);
        proposeEntry(vote->second.entry, vote->second.ballot, acceptor, step);
    }
    m_reported.clear();
    propose(Leads{}, acceptor, step);
}

// --- Phase 2 -------------------------------------------------------------------------------------------------------

void Proposer::establish(const ReplicatedState& state) {
    m_phase = trace::Phase::Accept;
    if (m_config.putsResultsInSlots) m_speculative = state;
    for (const NodeId server : m_config.membership.allMembers().nodes())
        m_origins.emplace(server, Origin{state.lastRequestOf(server)});
}

void Proposer::onForward(const RequestPtr& request, Acceptor& acceptor, const Step& step) {
    const auto found = m_origins.find(request->id.server);
    if (found == m_origins.end() || request->id <= found->second.lastProposed) return;
    auto& [last, early] = found->second;
    if (!request->id.follows(last)) {
        early.emplace(request->id, request);
        return;
    }
    last = request->id;
    propose(request, acceptor, step);
    auto next = early.upper_bound(last);
    for (; next != early.end() && next->first.follows(last); ++next) {
        last = next->first;
        propose(next->second, acceptor, step);
    }
    early.erase(early.begin(), next);
}

void Proposer::propose(Entry::Command command, Acceptor& acceptor, const Step& step) {
    Entry entry{std::move(command), m_ballot, step.wallMs, m_config.rules};
    if (m_speculative) entry.result = execute(*m_speculative, entry).txn;
    proposeEntry(std::make_shared<const Entry>(std::move(entry)), {}, acceptor, step);
}

void Proposer::proposeEntry(const EntryPtr& entry, Ballot reportedBallot, Acceptor& acceptor, const Step& step) {
    const Accept message{m_ballot, m_nextSlot++, entry};
    step.emitEvent(trace::SlotProposed{m_ballot, message.slot, entry->fingerprint(), reportedBallot, entry->kind(), {}},
                   nullptr, entry->label());
    for (const NodeId member : m_config.membership.allMembers().nodes())
        if (member != m_config.self) step.send(member, message);
    acceptor.accept(message, step);
    m_proposals.push_back({message.slot, entry, acceptor.lastPersistId()});
}

void Proposer::onAccepted(NodeId from, Slot slot) {
    if (m_proposals.empty() || slot < m_proposals.front().slot || slot >= m_nextSlot) return;
    m_proposals[slot - m_proposals.front().slot].acceptors.insert(from);
}

void Proposer::onPersisted(std::uint64_t id) {
    if (m_proposals.empty()) return;
    const Slot first = m_proposals.front().slot;
    m_firstUnpersisted = std::max(m_firstUnpersisted, first);
    while (m_firstUnpersisted < m_nextSlot && m_proposals[m_firstUnpersisted - first].ownVotePersistId <= id)
        onAccepted(m_config.self, m_firstUnpersisted++);
}

std::optional<Proposer::Proposal> Proposer::takeChosen() {
    if (m_proposals.empty() || !m_config.membership.isQuorum(m_proposals.front().acceptors)) return std::nullopt;
    Proposal out = std::move(m_proposals.front());
    m_proposals.pop_front();
    return out;
}

void Proposer::retransmit(const Step& step) {
    if (QS_MUTANT(MultiPaxosNeverRetransmits)) return;
    for (Proposal& proposal : m_proposals) {
        if (!std::exchange(proposal.isOverdue, true) || m_config.membership.isQuorum(proposal.acceptors)) continue;
        for (const NodeId voter : m_config.membership.voters.without(proposal.acceptors).nodes())
            if (voter != m_config.self) step.send(voter, Accept{m_ballot, proposal.slot, proposal.entry});
    }
}

void Proposer::resendTo(NodeId voter, const Step& step) const {
    for (const Proposal& proposal : m_proposals)
        if (!proposal.acceptors.contains(voter)) step.send(voter, Accept{m_ballot, proposal.slot, proposal.entry});
}

}  // namespace qs::multipaxos
