// State that a ZAB peer keeps for mutants only: deliberately broken variants of the engine (engine/base/mutant.h). In
// shipped libraries the class is empty and its functions return constants, so that mutants cost nothing there.
#pragma once

#include <vector>

#include "engine/base/state_encoding.h"
#include "engine/protocols/zab/effects.h"

namespace qs::zab {

class Core;

#ifdef QS_MUTANTS

class MutantState {
public:
    /// Keeps later transactions and snapshots in memory instead of writing them to the disk. release() writes them,
    /// forget() drops them.
    void holdBack() { m_holdingBack = true; }
    /// Keeps `op` if operations are held back. Returns whether it did; the caller then does not persist `op`.
    bool takes(const DurableOp& op);
    void release(Core& core, Effects& out);
    void forget();
    /// Removes the last transaction from the history in memory while it is still on its way to the disk.
    static void dropLast(Core& core);

    void leaveOutOfWindow(Zxid zxid) { m_outOfWindow.push_back(zxid); }
    bool inWindow(Zxid zxid) const;

    void deafen() { m_deaf = true; }
    /// Whether the peer ignores all notifications.
    bool deaf() const { return m_deaf; }

    void appendState(StateEncoding& out) const;

private:
    bool m_holdingBack = false;
    std::vector<DurableOp> m_heldBack;
    std::vector<Zxid> m_outOfWindow;
    bool m_deaf = false;
};

#else

class MutantState {
public:
    void holdBack() {}
    bool takes(const DurableOp&) { return false; }
    void release(Core&, Effects&) {}
    void forget() {}
    static void dropLast(Core&) {}
    void leaveOutOfWindow(Zxid) {}
    bool inWindow(Zxid) const { return true; }
    void deafen() {}
    bool deaf() const { return false; }
    void appendState(StateEncoding&) const {}
};

#endif

}  // namespace qs::zab
