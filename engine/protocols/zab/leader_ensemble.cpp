// The leader and its ensemble: the id that all disks share, and changes of the configuration.
#include "engine/protocols/zab/leader.h"

#include <algorithm>

#include "engine/base/mutant.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"

namespace qs::zab {

/// Chooses the id for this epoch. There is none if too few voters have told theirs, because a quorum may then have
/// agreed on an id of which this leader has not heard.
void Leader::proposeId(Core& core, Effects& out) {
    m_idTellers.insert(core.config.self);
    if (!m_id.agreed) {
        const bool isFree = core.idToTell() && core.isQuorum(m_idTellers);
        const std::uint64_t value = m_id.value != 0 ? m_id.value : core.config.newEnsembleId;
        m_id = isFree ? EnsembleId{value, m_epoch, false} : EnsembleId{};
    }
    core.saveId(m_id, out);
}

/// Notes that the id is agreed once a quorum has it on disk. In an ensemble without Apache's servers that is so when
/// the epoch is established. The leader then saves it before its first transaction, and a follower before its first
/// ACK, so that a quorum knows the agreed id before a client hears of any write.
void Leader::considerId(Core& core, Effects& out) {
    if (m_id.agreed || m_id.value == 0) return;
    if (core.isDurable(m_currentPersist)) m_idHolders.insert(core.config.self);
    if (!core.isQuorum(m_idHolders)) return;
    m_id.agreed = true;
    core.saveId(m_id, out);
}

/// Whether servers that vote only by the proposed configuration may have committed more than this leader holds. They
/// may if that configuration had come into force before all servers crashed. Then one of them must lead, and this
/// leader fails as soon as enough servers are here to elect it.
bool Leader::yieldsToNextEnsemble(const Core& core) {
    const EnsemblePtr& next = core.proposedEnsemble();
    if (!next) return false;
    NodeSet know = core.voters().without(m_epochAcks);  // voters that may have logged `next`
    NodeSet ahead = know;                               // voters that may have logged more than this leader
    NodeSet here;                                       // those of `know` that are here
    const std::pair<const NodeId, HistoryEnd>* best = nullptr;
    for (const auto& each : m_ends) {
        const auto& [node, end] = each;
        if (std::max(end.lastZxid, Zxid::of(end.currentEpoch, 0)).value >= next->version()) here.insert(node);
        if (end <= m_before || !next->membership.voters.contains(node)) continue;
        ahead.insert(node);
        if (!best || end > best->second) best = &each;
    }
    here.insert(core.config.self);
    know = know.unite(here);
    if (!best || !core.isQuorumInForce(know) || !next->membership.isQuorum(ahead)) return false;
    if (core.isQuorum(here)) {
        m_failure = say<Phrase::NextVoterIsAhead>();
        m_successor = Vote{best->first, best->second.lastZxid, best->second.currentEpoch};
    }
    return true;
}

bool Leader::staysIn(const Core& core, const Ensemble& ensemble) {
    const NodeId self = core.config.self;
    if (!ensemble.membership.voters.contains(self)) return false;
    const auto& now = core.ensemble()->list.servers;
    return !now.contains(self) || now.at(self).quorum == ensemble.list.servers.at(self).quorum;
}

/// The leader under the new configuration: this node if it stays. Otherwise a voter that has logged the
/// reconfiguration, or this node if there is none.
NodeId Leader::designated(const Core& core, const Ensemble& ensemble, const NodeSet& acks) {
    if (staysIn(core, ensemble)) return core.config.self;
    NodeSet others = acks.intersect(ensemble.membership.voters);
    others.erase(core.config.self);
    return others.empty() ? core.config.self : others.nodes().front();
}

}  // namespace qs::zab
