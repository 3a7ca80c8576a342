#include "app/model/state/slot_state.h"

#include <algorithm>

#include "engine/base/containers.h"

namespace qs::model {

namespace {

SlotProposal::Progress& progressForWrite(SlotProposal& proposal, NodeId node) {
    const auto found = std::ranges::find(proposal.voters, node, &SlotProposal::Progress::node);
    return found != proposal.voters.end() ? *found : proposal.voters.emplace_back(SlotProposal::Progress{node});
}

/// Returns the proposal with the highest ballot among those that match, or null if none does.
template <class Predicate>
const SlotProposal* highestProposal(const SlotInfo& slot, const Predicate& matches) {
    const SlotProposal* out = nullptr;
    for (const SlotProposal& each : slot.proposals)
        if (matches(each) && (!out || each.ballot > out->ballot)) out = &each;
    return out;
}

}  // namespace

SlotProposal::Progress SlotProposal::progressOn(NodeId node) const {
    const auto found = std::ranges::find(voters, node, &Progress::node);
    return found == voters.end() ? Progress{node} : *found;
}

NodeSet SlotProposal::acknowledgedBy() const {
    NodeSet out;
    for (const Progress& each : voters)
        if (each.acknowledgedSeq != 0) out.insert(each.node);
    return out;
}

const SlotProposal* SlotInfo::proposalIn(Ballot ballot, NodeId node) const {
    const auto lastSeqOf = [node](const SlotProposal& each) {
        const bool isOwn = !each.voters.empty() && each.voters.front().node == node;
        return std::max(each.progressOn(node).acceptedSeq, isOwn ? each.proposedSeq : 0);
    };

    const SlotProposal* out = nullptr;
    for (const SlotProposal& each : proposals)
        if (each.ballot == ballot && (!out || lastSeqOf(each) > lastSeqOf(*out))) out = &each;
    return out;
}

// --- Applying records ----------------------------------------------------------------------------------------------

void SlotState::apply(const trace::Record& r) {
    if (const auto* proposed = trace::as<trace::SlotProposed>(r)) {
        onProposed(r, *proposed);
    } else if (const auto* accepted = trace::as<trace::SlotAccepted>(r)) {
        onAccepted(r, *accepted);
    } else if (const auto* executed = trace::as<trace::SlotExecuted>(r)) {
        m_nodes[r.node].lastExecutedSlot = executed->slot;
        if (const SlotInfo& known = slot(executed->slot); known.firstExecutedSeq != 0) {
            if (known.entryExecutedBy(r.node) != executed->entry)
                slotForWrite(executed->slot).otherEntries[r.node] = executed->entry;
            return;
        }

        SlotInfo& info = slotForWrite(executed->slot);
        info.firstExecutedSeq = r.seq;
        info.executedEntry = executed->entry;
        info.isSkipped = !executed->hasEffect;
    } else if (const auto* reset = trace::as<trace::TreeReset>(r)) {
        m_nodes[r.node].lastExecutedSlot = reset->zxid.value;
    } else if (const auto* promised = trace::as<trace::BallotPromised>(r)) {
        SlotNodeState& node = m_nodes[r.node];
        node.promised = std::max(node.promised, promised->ballot);
        node.highestBallot = std::max(node.highestBallot, promised->ballot);
    } else if (const auto* role = trace::as<trace::RoleChanged>(r)) {
        Ballot& highest = m_nodes[r.node].highestBallot;
        highest = std::max(highest, Ballot::of(role->epoch.value, role->leader));
    } else if (trace::as<trace::BallotStarted>(r)) {
        SlotNodeState& node = m_nodes[r.node];
        node.lastProposedSlot = 0;
        node.adoptedCount = node.gapCount = 0;
    } else if (trace::as<trace::NodeKilled>(r)) {
        SlotNodeState& node = m_nodes[r.node];
        node.killedSeq = r.seq;
        node.highestBallot = node.promised;
    } else if (trace::as<trace::DiskLost>(r)) {
        m_nodes[r.node] = {};
        m_nodes[r.node].killedSeq = m_nodes[r.node].diskLostSeq = r.seq;
    }
}

void SlotState::onProposed(const trace::Record& r, const trace::SlotProposed& e) {
    SlotProposal& proposal = findOrAdd(e.slot, e.ballot, e.entry, e.label);
    proposal.proposedSeq = progressForWrite(proposal, r.node).receivedSeq = r.seq;
    proposal.adoptedFrom = e.from;

    SlotNodeState& leader = m_nodes[r.node];
    leader.lastProposedSlot = e.slot;
    if (e.from) ++leader.adoptedCount;
    if (!e.from && e.kind == trace::EntryKind::Gap) ++leader.gapCount;
}

void SlotState::onAccepted(const trace::Record& r, const trace::SlotAccepted& e) {
    SlotProposal::Progress& progress = progressForWrite(findOrAdd(e.slot, e.ballot, e.entry, e.label), r.node);
    progress.acceptedSeq = r.seq;
    if (r.node == e.ballot.proposer()) progress.acknowledgedSeq = r.seq;

    SlotNodeState& node = m_nodes[r.node];
    node.lastAcceptedSlot = std::max(node.lastAcceptedSlot, e.slot);
    node.promised = std::max(node.promised, e.ballot);
}

void SlotState::onMessageReceived(const trace::Record& r, NodeId from, const trace::MessageSent& message) {
    const trace::SentSlot* content = message.slot();
    const bool isVote = message.kind == MessageKind::Accepted;
    if (!content || (!isVote && message.kind != MessageKind::Accept)) return;

    const SlotProposal* known = slot(content->slot).proposalIn(content->ballot, isVote ? r.node : from);
    if (!known || !m_voters.contains(r.node) || content->ballot < node(r.node).highestBallot) return;

    SlotProposal& proposal = findOrAdd(content->slot, content->ballot, known->entry, known->label);
    if (isVote) {
        progressForWrite(proposal, from).acknowledgedSeq = r.seq;
    } else {
        progressForWrite(proposal, r.node).receivedSeq = r.seq;
    }
}

SlotInfo& SlotState::slotForWrite(std::uint64_t number) {
    m_firstSlot = m_slots.empty() ? number : std::min(m_firstSlot, number);
    m_lastSlot = std::max(m_lastSlot, number);
    SlotInfo* found = m_slots.findForWrite(number);
    return found ? *found : m_slots.insertNew(number, {});
}

SlotProposal& SlotState::findOrAdd(std::uint64_t slot, Ballot ballot, std::uint64_t entry, trace::TextRef label) {
    std::vector<SlotProposal>& proposals = slotForWrite(slot).proposals;
    const auto found = std::ranges::find_if(
        proposals, [=](const SlotProposal& each) { return each.ballot == ballot && each.entry == entry; });
    return found != proposals.end() ? *found : proposals.emplace_back(SlotProposal{ballot, entry, label});
}

// --- Queries -------------------------------------------------------------------------------------------------------

const SlotInfo& SlotState::slot(std::uint64_t number) const {
    static const SlotInfo unknown;
    const SlotInfo* found = m_slots.find(number);
    return found ? *found : unknown;
}

const SlotNodeState& SlotState::node(NodeId id) const {
    static const SlotNodeState initial;
    auto* found = findValue(m_nodes, id);
    return found ? *found : initial;
}

const SlotProposal* SlotState::voteOf(NodeId id, std::uint64_t number) const {
    return highestProposal(
        slot(number), [&](const SlotProposal& each) { return each.progressOn(id).acceptedSeq > node(id).diskLostSeq; });
}

const SlotProposal* SlotState::pendingVoteOf(NodeId id, std::uint64_t number) const {
    return highestProposal(slot(number), [&](const SlotProposal& each) {
        const SlotProposal::Progress progress = each.progressOn(id);
        return progress.receivedSeq > node(id).killedSeq && progress.acceptedSeq <= node(id).diskLostSeq;
    });
}

int SlotState::openProposalCount(NodeId leader) const {
    const SlotNodeState& state = node(leader);
    return static_cast<int>(state.lastProposedSlot - std::min(state.lastProposedSlot, state.lastExecutedSlot));
}

}  // namespace qs::model
