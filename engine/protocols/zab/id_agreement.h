// The leader's part in agreeing on the ensemble ID. ensemble_id.h describes the algorithm, which is single-decree Paxos
// carried by the packets of discovery and synchronization. Neither the Zab paper nor ZooKeeper has it.
#pragma once

#include "engine/protocols/zab/core.h"

namespace qs::zab {

class IdAgreement {
public:
    IdAgreement() = default;
    /// `ownId` is the ID on the leader's disk.
    explicit IdAgreement(const EnsembleId& ownId) : m_id(ownId) {}

    /// Returns the ensemble ID. Until propose() is called, it is the best candidate so far.
    const EnsembleId& id() const { return m_id; }

    /// Considers the ID that a voter reported in FOLLOWERINFO. Call this only before propose().
    void onReported(const EnsembleId& reported);
    /// Records that a voter that reported an ID has promised the epoch.
    void onPromised(NodeId voter) { m_promised.insert(voter); }
    /// Selects and persists the ID for `epoch`, which a quorum must have promised. The learners receive the ID later,
    /// with DIFF, TRUNC or SNAP.
    void propose(Core& core, Epoch epoch, Effects& out);
    /// Records that a voter has acknowledged NEWLEADER. `reported` is the ID from that voter's FOLLOWERINFO.
    void onNewLeaderAck(NodeId voter, const EnsembleId& reported);
    /// Marks the ID as agreed if a quorum has persisted it. `isDurable` is true if the ID is on the leader's disk.
    void tryToAgree(Core& core, bool isDurable, Effects& out);

private:
    EnsembleId m_id;
    NodeSet m_promised;   ///< voters that promised the epoch and reported their ID
    NodeSet m_persisted;  ///< voters that have m_id on disk
};

}  // namespace qs::zab
