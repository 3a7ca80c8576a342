#include "engine/protocols/zab/id_agreement.h"

namespace qs::zab {

/// Keeps the most recently proposed ID, because a quorum may already have persisted it (Paxos Made Simple, 2.2, P2c).
/// Proposing any other ID could give the ensemble two agreed IDs.
void IdAgreement::onReported(const EnsembleId& reported) {
    m_id = preferredId(m_id, reported);
}

/// Proposes no ID if too few voters have reported theirs, because a quorum may have agreed on an ID that this leader
/// has not seen.
void IdAgreement::propose(Core& core, Epoch epoch, Effects& out) {
    m_promised.insert(core.config.self);

    if (!m_id.agreed) {
        const bool mayPropose = core.advertisedEnsembleId() && core.isQuorum(m_promised);
        if (mayPropose) {
            const std::uint64_t value = m_id.value != 0 ? m_id.value : core.config.newEnsembleId;
            m_id = {.value = value, .proposalEpoch = epoch, .agreed = false};
        } else {
            m_id = {};
        }
    }
    core.saveEnsembleId(m_id, out);
}

/// A voter persists the leader's ID before it acknowledges NEWLEADER, unless it already has another agreed ID.
void IdAgreement::onNewLeaderAck(NodeId voter, const EnsembleId& reported) {
    const bool hasOtherAgreedId = reported.agreed && reported.value != m_id.value;
    if (!hasOtherAgreedId) m_persisted.insert(voter);
}

/// Unless the ensemble includes Apache ZooKeeper servers, the ID is agreed when the epoch is established. The leader
/// saves the agreed ID before its first transaction, and each follower saves it before its first ACK. A quorum
/// therefore knows the ID before any write is acknowledged.
void IdAgreement::tryToAgree(Core& core, bool isDurable, Effects& out) {
    const bool isProposalPending = m_id.value != 0 && !m_id.agreed;
    if (!isProposalPending) return;

    if (isDurable) m_persisted.insert(core.config.self);
    if (!core.isQuorum(m_persisted)) return;

    m_id.agreed = true;
    core.saveEnsembleId(m_id, out);
}

}  // namespace qs::zab
