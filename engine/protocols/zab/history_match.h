// Fit: how well the history of a replica fits that of its leaders. Zxids alone do not show all: another program may
// have written to the disk under zxids that the ensemble has used, too, and a leader that never served may have sent a
// snapshot of transactions that nobody else has. A learner then takes the snapshot of its leader in place of all that
// it has. Departs from ZooKeeper 3.8, whose learners log a wrong digest and go on, and keep such a snapshot for ever.
#pragma once

#include <cstdint>

#include "engine/base/state_encoding.h"

namespace qs::zab {

class HistoryMatch {
public:
    /// Compares the trees after a transaction. `leaders`: digest that the transaction carries; 0: none.
    void compare(std::uint64_t leaderDigest, std::uint64_t localDigest) {
        if (leaderDigest == 0) return;
        m_mismatches = leaderDigest == localDigest ? 0 : m_mismatches + 1;
        if (leaderDigest == localDigest) m_hasRequested = false;
    }
    /// Whether this replica holds other data than the leaders of its last transactions.
    bool hasDiverged() const { return m_mismatches >= MismatchThreshold; }
    /// Whether the learner should leave its leader and ask for a snapshot. It does so once. If that does not help, it
    /// stays, because the ensemble may need it.
    bool shouldRequestSnapshot() const { return hasDiverged() && !m_hasRequested; }

    /// The next synchronisation should replace the whole history.
    void requestSnapshot() { m_snapshotRequested = m_hasRequested = true; }
    void clearSnapshotRequest() { m_snapshotRequested = false; }
    bool isSnapshotRequested() const { return m_snapshotRequested; }

    /// A snapshot has replaced the history. Until this replica serves, no quorum need have what the snapshot holds.
    void onSnapshotInstalled() {
        m_mismatches = 0;
        m_isCommitted = false;
    }
    void onServing() { m_isCommitted = true; }
    /// Whether a quorum has all transactions up to the base of the history.
    bool isCommitted() const { return m_isCommitted; }

    void appendState(StateEncoding& out) const { out.add(m_snapshotRequested, m_isCommitted); }

private:
    /// Number of transactions in a row with another digest that show other data. A few are no sign: Apache's leader
    /// computes wrong digests for some requests.
    static constexpr int MismatchThreshold = 10;

    int m_mismatches = 0;         ///< transactions since the digests last agreed
    bool m_hasRequested = false;  ///< a snapshot was asked for since the digests last agreed
    bool m_snapshotRequested = false;
    bool m_isCommitted = true;
};

}  // namespace qs::zab
