#include "app/model/state/raft_state.h"

#include "engine/base/containers.h"

namespace qs::model {

trace::FollowerProgressed RaftNodeState::progressOf(NodeId follower) const {
    return valueOr(progress, follower, {follower, noOpIndex, 0});
}

void RaftState::apply(const trace::Record& r) {
    if (!r.node) return;
    RaftNodeState& node = m_nodes[r.node];
    node.disk.apply(r);

    if (const auto* e = trace::as<trace::RoleChanged>(r)) {
        node.role = *e;
        if (e->role != trace::Role::Leading) node.votes = NodeSet::of(r.node);
        if (e->role != trace::Role::Leading || e->phase == trace::Phase::Elected) node.progress.clear();
        if (e->phase == trace::Phase::Elected) node.noOpIndex = node.log.lastIndex() + 1;
    }

    if (const auto* e = trace::as<trace::FollowerProgressed>(r)) node.progress.insert_or_assign(e->follower, *e);
    if (const auto* e = trace::as<trace::SlotProposed>(r)) node.log.replaceFrom(e->slot, e->slot, e->ballot.round());
    if (const auto* e = trace::as<trace::EntriesAppended>(r)) node.log.replaceFrom(e->first, e->last, e->term);
    if (const auto* e = trace::as<trace::TreeReset>(r)) node.log.replaceFrom(1, e->zxid.value, 0);

    if (trace::as<trace::NodeKilled>(r)) node.role.reset();
    if (!node.role) node.log = node.disk.log;
}

void RaftState::onMessageReceived(NodeId id, NodeId from, const trace::MessageSent& message) {
    RaftNodeState& node = m_nodes[id];
    const bool isPreVote = node.role && node.role->phase == trace::Phase::PreCandidate;
    const MessageKind grant = isPreVote ? MessageKind::PreVoted : MessageKind::Voted;
    if (message.kind != grant) return;

    const auto electionTerm = node.currentTerm() + (isPreVote ? 1 : 0);
    if (message.slot()->ballot.round() == electionTerm) node.votes.insert(from);
}

const RaftNodeState& RaftState::node(NodeId id) const {
    static const RaftNodeState initial;
    auto* found = findValue(m_nodes, id);
    return found ? *found : initial;
}

}  // namespace qs::model
