#include "app/model/state/zab_state.h"

#include <algorithm>

#include "app/model/state/cluster_state.h"
#include "engine/base/containers.h"
#include "engine/base/overload.h"

namespace qs::model {

namespace {

constexpr VirtualTime CommittedRetention = VirtualTime::ofMs(1500);
/// The limit on committed proposals per epoch. Every keyframe copies them, and a busy ensemble commits thousands per
/// second.
constexpr std::size_t MaxCommittedProposals = 64;

/// Matches the trace events that ZabState does not handle.
template <class E>
concept UnhandledEvent = !trace::InFamily<E, trace::LogEvents> && !trace::InFamily<E, trace::ZabEvents>;

}  // namespace

// --- Proposals -----------------------------------------------------------------------------------------------------

ProposalState* ZabState::proposal(trace::TxnRef txn) {
    const auto it = std::ranges::find(m_proposals.rbegin(), m_proposals.rend(), txn, &ProposalState::txn);
    return it == m_proposals.rend() ? nullptr : &*it;
}

ProposalState* ZabState::proposal(Zxid zxid, NodeId leader) {
    const auto it = std::find_if(m_proposals.rbegin(), m_proposals.rend(),
                                 [&](const auto& p) { return p.zxid == zxid && p.leader == leader; });
    return it == m_proposals.rend() ? nullptr : &*it;
}

void ZabState::advance(VirtualTime now) {
    // The newest commit stays, because its tally and its caption may still be shown.
    const auto it = std::ranges::find_if(m_proposals.rbegin(), m_proposals.rend(), &ProposalState::isCommitted);
    if (it == m_proposals.rend()) return;

    const trace::TxnRef newest = it->txn;
    std::erase_if(m_proposals, [&](const ProposalState& p) {
        return p.isCommitted && (p.isEpochOver || p.txn != newest) && now - p.committedAt > CommittedRetention;
    });
}

void ZabState::endLeadership(NodeId leader) {
    m_undecided.erase(leader);
    std::erase_if(m_proposals, [&](const ProposalState& p) { return p.leader == leader && !p.isCommitted; });
    for (ProposalState& p : m_proposals)
        p.isEpochOver = p.isEpochOver || p.leader == leader;
}

void ZabState::onAck(NodeId leader, NodeId from, Zxid zxid) {
    ProposalState* p = proposal(zxid, leader);
    if (p && !p->syncedLate.contains(from)) p->ackedBy.insert(from);
}

void ZabState::changeRole(NodeState& node, const trace::RoleChanged& e) {
    const bool keepsLeading = e.role == trace::Role::Leading && e.epoch.value == node.term;
    if (node.role == trace::Role::Leading && !keepsLeading) endLeadership(node.id);

    if (e.role == trace::Role::Looking && node.role != trace::Role::Looking) node.zab.peerVotes.clear();
    if (e.role == trace::Role::Looking) node.zab.candidacy = {node.id, e.lastZxid, 0, e.epoch};
    node.leader = e.leader;
}

void ZabState::onDiskLost(NodeId node) {
    for (ProposalState& p : m_proposals)
        p.persistedBy.erase(node);
}

int ZabState::uncommittedProposalCount(NodeId leader) const {
    return valueOr(m_undecided, leader);
}

void ZabState::onProposed(const trace::Proposed& e, const trace::Record& r, const trace::Tables& tables) {
    if (opensSession(e.txn, tables)) return;

    ProposalState p;
    p.zxid = e.zxid;
    p.txn = e.txn;
    p.leader = r.node;
    p.proposedAt = r.at;
    p.closesSession = std::holds_alternative<tree::CloseSessionTxn>(tables.txn(e.txn)->body);
    p.loggedBy.insert(r.node);
    m_proposals.push_back(p);
    ++m_undecided[r.node];
}

void ZabState::markJointQuorums(NodeId leader, const trace::ServerConfiguration& configuration) {
    if (configuration.latest().voters == configuration.active.voters) return;
    for (ProposalState& p : m_proposals) {
        if (p.leader != leader || p.isCommitted || p.zxid < configuration.proposedVersion) continue;
        p.oldVoters = configuration.active.voters;
        p.newVoters = configuration.latest().voters;
    }
}

void ZabState::onPersisted(const NodeState& node, const trace::Persisted& e) {
    switch (e.what) {
        case trace::PersistedKind::Txn:
            if (ProposalState* p = proposal(e.txn)) {
                p->persistedBy.insert(node.id);
                // The leader's own ACK has no record if the followers have already formed a quorum.
                if (p->isCommitted && !p->isEpochOver && p->leader == node.id) p->ackedBy.insert(node.id);
            }
            break;
        case trace::PersistedKind::Truncation:
        case trace::PersistedKind::Snapshot:
            for (ProposalState& p : m_proposals)
                if (p.zxid <= e.zxid) p.persistedBy.insert(node.id);
            break;
        case trace::PersistedKind::AcceptedEpoch:
        case trace::PersistedKind::CurrentEpoch:
            break;
    }
}

void ZabState::onCommitted(const trace::Committed& e, VirtualTime at) {
    ProposalState* p = proposal(e.txn);
    if (!p) return;

    if (!p->isCommitted) --m_undecided[p->leader];
    p->isCommitted = true;
    p->committedAt = at;

    // The rule must not depend on when advance() was called, so that a replay reaches the same state.
    std::erase_if(m_proposals, [&e](const ProposalState& each) {
        return each.isCommitted && each.zxid.value + MaxCommittedProposals <= e.zxid.value &&
               each.zxid.epoch() == e.zxid.epoch();
    });
}

// --- Applying records ----------------------------------------------------------------------------------------------

void ZabState::apply(const trace::Record& r, NodeState& node, const trace::Tables& tables) {
    using namespace trace;
    std::visit(overload{
                   [](const UnhandledEvent auto&) {},
                   [](const OneOf<Applied, TreeReset, SnapshotStarted, ServingStarted, ServingStopped, EpochProposed,
                                  EpochEstablished, PacketRejected> auto&) {},
                   [&](const TxnLogged& e) {
                       if (ProposalState* p = proposal(e.txn)) p->loggedBy.insert(r.node);
                   },
                   [&](const Persisted& e) { onPersisted(node, e); },
                   [&](const Proposed& e) { onProposed(e, r, tables); },
                   [&](const Committed& e) { onCommitted(e, r.at); },
                   [&](const RoleChanged& e) { changeRole(node, e); },
                   [&](const VoteChanged& e) {
                       node.zab.vote = {e.voteFor, e.zxid, e.round, e.peerEpoch};
                       if (e.voteFor == node.id) node.zab.candidacy = node.zab.vote;
                   },
                   [&](const SyncChosen& e) {
                       for (ProposalState& p : m_proposals)
                           if (p.isCommitted) p.syncedLate.insert(e.learner);
                   },
                   [&](const ProposalAcked& e) {
                       if (ProposalState* p = proposal(e.zxid, r.node)) p->ackedBy.insert(e.by);
                   },
                   [&](const ReadOnlyChanged& e) { node.isReadOnly = e.on; },
               },
               r.event);
}

}  // namespace qs::model
