#include "engine/protocols/multipaxos/proposer.h"

#include <utility>

#include "engine/base/containers.h"
#include "engine/base/mutant.h"

namespace qs::multipaxos {

Proposer::Proposer(const Config& config, Ballot ballot) : m_config(config), m_ballot(ballot) {}

// --- Phase 1 -------------------------------------------------------------------------------------------------------

/// One PREPARE covers all open slots, so phase 1 runs once per leader instead of once per entry. (Paxos Made Simple, 3)
void Proposer::prepare(Slot firstOpen, const Acceptor& acceptor, const Step& step) const {
    for (const NodeId voter : m_config.otherVoters().nodes())
        step.send(voter, Prepare{.ballot = m_ballot, .firstOpen = firstOpen}, acceptor.lastPersistId());
}

void Proposer::onPromise(NodeId from, const Promise& promise) {
    // A promise for another ballot does not stop its acceptor from voting in the ballots in between. (P-06)
    if (promise.ballot != m_ballot) return;
    if (hasQuorum()) return;  // Any quorum is enough.

    m_promisers.insert(from);
    const bool hasExecutedMore = promise.firstOpen > m_firstReported;
    if (hasExecutedMore) {
        m_firstReported = promise.firstOpen;
        m_source = from;
    }

    // If an entry was chosen, every later ballot has proposed it, and some promiser has voted for it. The vote with the
    // highest ballot is therefore that entry, whereas a lower one may have lost. (Paxos Made Simple, 2.2, P2c; P-06)
    for (const auto& [slot, vote] : promise.votes) {
        Vote& highest = m_reported[slot];
        bool isHigher = vote.ballot > highest.ballot;
        if (QS_MUTANT(MultiPaxosAdoptsFirstVote)) isHigher = !highest.entry;
        if (isHigher) highest = vote;
    }
}

void Proposer::recover(Slot firstOpen, Acceptor& acceptor, const Step& step) {
    // Any two quorums intersect, so only the reports of a quorum show every entry that may have been chosen. Those
    // reports say nothing about the slots below m_firstReported. (P-06)
    QS_CHECK_PROTOCOL(m_phase == trace::Phase::Prepare && hasQuorum());
    QS_CHECK_PROTOCOL(firstOpen >= m_firstReported);

    step.reportRule(RuleCase::MultiPaxosRecovers, m_promisers.size(), m_config.membership.voters.size(), firstOpen);
    m_phase = trace::Phase::Recovery;
    m_nextSlot = firstOpen;
    m_firstUnpersisted = firstOpen;

    for (auto& [slot, vote] : m_reported) {
        if (slot < firstOpen) continue;  // The slot is chosen and executed.

        // Nothing can have been chosen in a slot without a report. It needs an entry all the same, because replicas
        // execute the slots in order. (Paxos Made Simple, 3)
        while (firstFreeSlot() < slot)
            propose(NoOp{}, acceptor, step);
        proposeOrWait(std::move(vote), acceptor, step);
    }
    m_reported.clear();

    propose(Leads{}, acceptor, step);
}

// --- Phase 2 -------------------------------------------------------------------------------------------------------

void Proposer::establish(const ReplicatedState& state) {
    QS_CHECK_PROTOCOL(m_phase == trace::Phase::Recovery && state.leader == m_ballot);

    m_phase = trace::Phase::Accept;
    m_sequencer.start(m_config.membership, state);
    if (m_config.variant.isOff(Rule::MultiPaxosRequestsInSlots)) m_speculative = state;
}

void Proposer::onForward(const RequestPtr& request, Acceptor& acceptor, const Step& step) {
    m_sequencer.add(request, [&](const RequestPtr& next) { propose(next, acceptor, step); });
}

/// No promise has reported a vote in a free slot, so the leader may propose any entry there. (Paxos Made Simple, 3)
void Proposer::propose(Entry::Command command, Acceptor& acceptor, const Step& step) {
    Entry entry{.command = std::move(command), .origin = m_ballot, .timeMs = step.wallMs, .rules = m_config.rules};
    if (m_speculative) {
        step.reportRule(RuleCase::MultiPaxosProposesResult, firstFreeSlot());
        entry.result = execute(*m_speculative, entry).txn;
    }

    proposeOrWait({.ballot = {}, .entry = std::make_shared<const Entry>(std::move(entry))}, acceptor, step);
}

/// The window applies to recovery too. Otherwise, each new ballot would send the whole backlog ahead of its heartbeats.
void Proposer::proposeOrWait(Vote&& vote, Acceptor& acceptor, const Step& step) {
    const bool mustWait = isWindowFull() || !m_waiting.empty();
    if (mustWait) {
        m_waiting.push_back(std::move(vote));
    } else {
        sendAccept(vote, acceptor, step);
    }
}

void Proposer::proposeWaiting(Acceptor& acceptor, const Step& step) {
    while (!m_waiting.empty() && !isWindowFull()) {
        sendAccept(m_waiting.front(), acceptor, step);
        m_waiting.pop_front();
    }
}

/// Phase 2a. Proposes the entry in the next slot, and votes for it. (Paxos Made Simple, 2.2)
void Proposer::sendAccept(const Vote& vote, Acceptor& acceptor, const Step& step) {
    QS_CHECK_PROTOCOL(m_phase != trace::Phase::Prepare);

    // Each slot is used once, so a ballot never has two entries for a slot. (P-05)
    const Slot slot = m_nextSlot;
    ++m_nextSlot;

    if (vote.ballot) {
        step.reportRule(RuleCase::MultiPaxosAdoptsEntry, vote.ballot, slot);
    } else if (vote.entry->kind() == trace::EntryKind::Gap) {
        step.reportRule(RuleCase::MultiPaxosFillsGap, slot);
    } else {
        step.reportRule(RuleCase::MultiPaxosProposes, m_ballot, slot);
    }

    const EntryPtr& entry = vote.entry;
    const trace::SlotProposed proposed{.ballot = m_ballot,
                                       .slot = slot,
                                       .entry = entry->fingerprint(),
                                       .from = vote.ballot,
                                       .kind = entry->kind(),
                                       .label = {}};
    step.emitEvent(proposed, nullptr, entry->label());

    const Accept message{.ballot = m_ballot, .slot = slot, .entry = entry};
    for (const NodeId member : m_config.otherMembers().nodes())
        step.send(member, message);
    acceptor.accept(message, step);

    m_proposals.push_back(
        {.slot = slot, .entry = entry, .ownVotePersistId = acceptor.lastPersistId(), .sentAt = step.now});
    m_proposedBytes += entry->size();
}

void Proposer::onAccepted(NodeId from, Slot slot) {
    // A vote can arrive after its entry has been chosen without it.
    const bool isPending = !m_proposals.empty() && slot >= m_proposals.front().slot && slot < m_nextSlot;
    if (isPending) proposalIn(slot).acceptors.insert(from);
}

/// Counts the leader's own votes, but only the durable ones. A vote that is only in memory could be forgotten in a
/// crash, after it has helped to choose an entry. (P-01)
void Proposer::onPersisted(std::uint64_t id) {
    if (m_proposals.empty()) return;

    // The other acceptors may have chosen entries before this peer's votes for them were durable.
    m_firstUnpersisted = std::max(m_firstUnpersisted, m_proposals.front().slot);
    while (m_firstUnpersisted < m_nextSlot) {
        Proposal& proposal = proposalIn(m_firstUnpersisted);
        if (proposal.ownVotePersistId > id) return;

        proposal.acceptors.insert(m_config.self);
        ++m_firstUnpersisted;
    }
}

/// A later slot may be chosen first, but it waits, because entries are executed in order. (Paxos Made Simple, 3)
std::optional<Proposer::Proposal> Proposer::takeChosen() {
    if (m_proposals.empty() || !isChosen(m_proposals.front())) return std::nullopt;

    Proposal chosen = std::move(m_proposals.front());
    m_proposals.pop_front();
    m_proposedBytes -= chosen.entry->size();
    return chosen;
}

/// One slot that never gets its quorum would block all later ones. (P-13)
void Proposer::resend(NodeId voter, VirtualTime lostBefore, const Step& step) {
    if (QS_MUTANT(MultiPaxosNeverRetransmits)) return;

    auto* resentAt = findValue(m_resentAt, voter);
    const bool isResendInFlight = resentAt && *resentAt >= lostBefore;
    if (isResendInFlight) return;

    for (const Proposal& proposal : m_proposals) {
        if (proposal.sentAt >= lostBefore) return;  // This proposal and all later ones may still be in flight.

        // A replica that misses a chosen entry asks for it.
        const bool needsVote = !proposal.acceptors.contains(voter) && !isChosen(proposal);
        if (!needsVote) continue;

        step.send(voter, Accept{.ballot = m_ballot, .slot = proposal.slot, .entry = proposal.entry});
        m_resentAt[voter] = step.now;
    }
}

}  // namespace qs::multipaxos
