// State that a ZAB peer needs only for its deliberate bugs (engine/base/mutant.h). A server process leaves it empty.
#pragma once

#include <vector>

#include "engine/base/state_encoding.h"
#include "engine/protocols/zab/effects.h"

namespace qs::zab {

class Core;

class MutantState {
public:
    /// Buffers subsequent transactions and snapshots in memory instead of writing them to disk. flushBufferedWrites()
    /// writes them, and discardBufferedWrites() drops them.
    void startBufferingWrites() { m_isBuffering = true; }
    bool isBufferingWrites() const { return m_isBuffering; }
    /// If write buffering is active, buffers `op` and returns true. The caller must then not persist `op`.
    bool tryBufferWrite(const DurableOp& op);
    void flushBufferedWrites(Core& core, Effects& out);
    void discardBufferedWrites();
    /// Removes the last transaction from the in-memory history while it is still being written to disk.
    static void dropLastTxnFromHistory(Core& core);

    void omitFromCommitLog(Zxid zxid) { m_omittedFromCommitLog.push_back(zxid); }
    /// Returns true unless omitFromCommitLog() was called for `zxid`. Does not consult the history.
    bool isInCommitLog(Zxid zxid) const;

    void ignoreNotifications() { m_ignoresNotifications = true; }
    bool ignoresNotifications() const { return m_ignoresNotifications; }

    void appendState(StateEncoding& out) const;

private:
    bool m_isBuffering = false;
    std::vector<DurableOp> m_bufferedWrites;
    std::vector<Zxid> m_omittedFromCommitLog;
    bool m_ignoresNotifications = false;
};

}  // namespace qs::zab
