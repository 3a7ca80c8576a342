// Tracks whether a replica's history matches its leader's. Comparing zxids is not enough. Another program may have
// written to the disk using the same zxids, or a leader that never served may have sent a snapshot with transactions
// that no other server has. In both cases, the learner replaces its data with the leader's snapshot. ZooKeeper 3.8
// learners only log the digest mismatch and keep the diverged data.
#pragma once

#include <cstdint>

#include "engine/base/state_encoding.h"

namespace qs::zab {

class HistoryMatchTracker {
public:
    /// Compares the tree digests after a transaction. `leaderDigest` is the digest in the transaction, or 0 if it has
    /// none.
    void compareDigests(std::uint64_t leaderDigest, std::uint64_t localDigest) {
        if (leaderDigest == 0) return;

        if (leaderDigest == localDigest) {
            m_mismatches = 0;
            m_hasRequested = false;
        } else {
            ++m_mismatches;
        }
    }
    /// Returns true if this replica's data has diverged from the leader's.
    bool hasDiverged() const { return m_mismatches >= MismatchThreshold; }
    /// Returns true if the learner should disconnect and request a snapshot. The learner requests a snapshot only once.
    /// If the digests still differ afterward, it keeps following, because the ensemble may need it for a quorum.
    bool shouldRequestSnapshot() const { return hasDiverged() && !m_hasRequested; }

    /// Requests that the next synchronization replace the whole history.
    void requestSnapshot() {
        m_snapshotRequested = true;
        m_hasRequested = true;
    }
    void clearSnapshotRequest() { m_snapshotRequested = false; }
    bool isSnapshotRequested() const { return m_snapshotRequested; }

    /// Call this when a snapshot has replaced the history. Its contents may be uncommitted until this replica starts
    /// serving.
    void onSnapshotInstalled() {
        m_mismatches = 0;
        m_isCommitted = false;
    }
    void onServing() { m_isCommitted = true; }
    /// Returns true if the base snapshot of the history contains only committed transactions.
    bool isBaseCommitted() const { return m_isCommitted; }

    void appendState(StateEncoding& out) const { out.add(m_snapshotRequested, m_isCommitted); }

private:
    /// Number of consecutive digest mismatches that indicate divergence. A few are expected, because an Apache
    /// ZooKeeper leader computes wrong digests for some requests.
    static constexpr int MismatchThreshold = 10;

    int m_mismatches = 0;         ///< transactions since the digests last matched
    bool m_hasRequested = false;  ///< a snapshot has been requested since the digests last matched
    bool m_snapshotRequested = false;
    bool m_isCommitted = true;
};

}  // namespace qs::zab
