// Fit: how well the history of a replica fits that of its leaders. Zxids alone do not show all: another program may
// have written to the disk under zxids that the ensemble has used, too, and a leader that never served may have sent a
// snapshot of transactions that nobody else has. A learner then takes the snapshot of its leader in place of all that
// it has. Departs from ZooKeeper 3.8, whose learners log a wrong digest and go on, and keep such a snapshot for ever.
#pragma once

#include <cstdint>

#include "engine/base/state_encoding.h"

namespace qs::zab {

class Fit {
public:
    /// Compares the trees after a transaction. `leaders`: digest that the transaction carries; 0: none.
    void compare(std::uint64_t leaders, std::uint64_t own) {
        if (leaders == 0) return;
        m_differences = leaders == own ? 0 : m_differences + 1;
        if (leaders == own) m_hasRequested = false;
    }
    /// Whether this replica holds other data than the leaders of its last transactions.
    bool holdsOtherData() const { return m_differences >= ManyDifferences; }
    /// Whether the learner should leave its leader and ask for a snapshot. It does so once. If that does not help, it
    /// stays, because the ensemble may need it.
    bool shouldRequestSnapshot() const { return holdsOtherData() && !m_hasRequested; }

    /// The next synchronisation should replace the whole history.
    void requestSnapshot() { m_asks = m_hasRequested = true; }
    void endAsking() { m_asks = false; }
    bool asksForSnapshot() const { return m_asks; }

    /// A snapshot has replaced the history. Until this replica serves, no quorum need have what the snapshot holds.
    void replaced() {
        m_differences = 0;
        m_isCommitted = false;
    }
    void serves() { m_isCommitted = true; }
    /// Whether a quorum has all transactions up to the base of the history.
    bool isCommitted() const { return m_isCommitted; }

    void appendState(StateEncoding& out) const { out.add(m_asks, m_isCommitted); }

private:
    /// Number of transactions in a row with another digest that show other data. A few are no sign: Apache's leader
    /// computes wrong digests for some requests.
    static constexpr int ManyDifferences = 10;

    int m_differences = 0;        ///< transactions since the digests last agreed
    bool m_hasRequested = false;  ///< a snapshot was asked for since the digests last agreed
    bool m_asks = false;
    bool m_isCommitted = true;
};

}  // namespace qs::zab
