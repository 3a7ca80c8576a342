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
    // A promise for another ballot does not stop its acceptor from voting in the ballots in between. (P-06)
    if (promise.ballot != m_ballot || hasQuorum()) return;
    m_promisers.insert(from);
    if (promise.firstOpen > m_firstReported) {
        m_firstReported = promise.firstOpen;
        m_source = from;
    }
    // If an entry was chosen, every later ballot has proposed it, and some promiser has voted for it. The vote with the
    // highest ballot is therefore that entry, whereas a lower one may have lost. (Paxos Made Simple, 2.2, P2c; P-06)
    for (const auto& [slot, vote] : promise.votes) {
        Vote& known = m_reported[slot];
        if (QS_MUTANT(MultiPaxosAdoptsFirstVote) ? !known.entry : vote.ballot > known.ballot) known = vote;
    }
}

void Proposer::recover(Slot firstOpen, Acceptor& acceptor, const Step& step) {
    // Any two quorums intersect, so only the reports of a quorum show every entry that may have been chosen. Those
    // reports say nothing about the slots below m_firstReported. (P-06)
    QS_CHECK_PROTOCOL(m_phase == trace::Phase::Prepare && hasQuorum() && firstOpen >= m_firstReported);
    m_phase = trace::Phase::Recovery;
    m_nextSlot = m_firstUnpersisted = firstOpen;
    for (auto vote = m_reported.lower_bound(firstOpen); vote != m_reported.end(); ++vote) {
        // Nothing can have been chosen in a slot without a report. It needs an entry all the same, because replicas
        // execute the slots in order. (Paxos Made Simple, 3)
        while (m_nextSlot + m_waiting.size() < vote->first)
            propose(NoOp{}, acceptor, step);
        proposeOrWait(std::move(vote->second), acceptor, step);
    }
    m_reported.clear();
    propose(Leads{}, acceptor, step);
}

// --- Phase 2 -------------------------------------------------------------------------------------------------------

void Proposer::establish(const ReplicatedState& state) {
    QS_CHECK_PROTOCOL(m_phase == trace::Phase::Recovery && state.leader == m_ballot);
    m_phase = trace::Phase::Accept;
    if (m_config.variant == ProtocolVariant::ResultsInSlots) m_speculative = state;
    m_sequencer.start(m_config.membership, state);
}

void Proposer::onForward(const RequestPtr& request, Acceptor& acceptor, const Step& step) {
    m_sequencer.add(request, [&](const RequestPtr& next) { propose(next, acceptor, step); });
}

void Proposer::propose(Entry::Command command, Acceptor& acceptor, const Step& step) {
    Entry entry{std::move(command), m_ballot, step.wallMs, m_config.rules};
    if (m_speculative) entry.result = execute(*m_speculative, entry).txn;
    proposeOrWait({{}, std::make_shared<const Entry>(std::move(entry))}, acceptor, step);
}

/// The window applies to recovery too. Otherwise, each new ballot would send the whole backlog ahead of its heartbeats.
void Proposer::proposeOrWait(Vote&& vote, Acceptor& acceptor, const Step& step) {
    if (m_waiting.empty() && !isWindowFull()) return sendAccept(vote, acceptor, step);
    m_waiting.push_back(std::move(vote));
}

void Proposer::proposeWaiting(Acceptor& acceptor, const Step& step) {
    for (; !m_waiting.empty() && !isWindowFull(); m_waiting.pop_front())
        sendAccept(m_waiting.front(), acceptor, step);
}

/// Each slot is used once, so a ballot never has two entries for a slot. (P-05)
void Proposer::sendAccept(const Vote& vote, Acceptor& acceptor, const Step& step) {
    QS_CHECK_PROTOCOL(m_phase != trace::Phase::Prepare);
    const EntryPtr& entry = vote.entry;
    const Accept message{m_ballot, m_nextSlot++, entry};
    step.emitEvent(trace::SlotProposed{m_ballot, message.slot, entry->fingerprint(), vote.ballot, entry->kind(), {}},
                   nullptr, entry->label());
    for (const NodeId member : m_config.membership.allMembers().nodes())
        if (member != m_config.self) step.send(member, message);
    acceptor.accept(message, step);
    m_proposals.push_back({message.slot, entry, acceptor.lastPersistId(), step.now});
    m_proposedBytes += entry->size();
}

void Proposer::onAccepted(NodeId from, Slot slot) {
    if (m_proposals.empty() || slot < m_proposals.front().slot || slot >= m_nextSlot) return;
    m_proposals[slot - m_proposals.front().slot].acceptors.insert(from);
}

/// A vote that is only in memory could be forgotten in a crash, after it has helped to choose an entry. (P-01)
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
    m_proposedBytes -= out.entry->size();
    return out;
}

void Proposer::resend(NodeId voter, VirtualTime lostBefore, const Step& step) {
    const auto last = m_resentAt.find(voter);
    if (QS_MUTANT(MultiPaxosNeverRetransmits) || (last != m_resentAt.end() && last->second >= lostBefore)) return;
    for (const Proposal& proposal : m_proposals) {
        if (proposal.sentAt >= lostBefore) return;
        // A replica that misses a chosen entry asks for it.
        if (proposal.acceptors.contains(voter) || m_config.membership.isQuorum(proposal.acceptors)) continue;
        step.send(voter, Accept{m_ballot, proposal.slot, proposal.entry});
        m_resentAt[voter] = step.now;
    }
}

Proposer::Proposer(const Config& config, Ballot ballot) : m_config(config), m_ballot(ballot) {}

}  // namespace qs::multipaxos
