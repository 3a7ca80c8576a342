#include "engine/server/replica/read_only_mode.h"

#include <algorithm>

#include "engine/base/phrases.h"
#include "engine/server/replica/client_connections.h"
#include "engine/server/replica/session_manager.h"

namespace qs::replica {

void ReadOnlyMode::followRole(const zab::Peer& peer, std::optional<TreeView>& view, StepContext& ctx) {
    const bool isLooking = peer.role() == trace::Role::Looking;
    if (isLooking == m_isLooking) return;
    m_isLooking = isLooking;

    if (isLooking) {
        // Without a wait, every ordinary election would expose clients to uncommitted data. The time is ZooKeeper's.
        constexpr VirtualTime MinWait = VirtualTime::ofMs(2000);
        const VirtualTime wait = std::max(MinWait, ctx.config.peer.tickTime);
        return ctx.out.push_back(zab::SetTimer{trace::TimerKind::ReadOnlyWait, wait});
    }

    ctx.out.push_back(zab::CancelTimer{trace::TimerKind::ReadOnlyWait});
    if (m_isActive) leave(view, ctx);
}

void ReadOnlyMode::onWaitExpired(const zab::Peer& peer, std::optional<TreeView>& view, StepContext& ctx) {
    if (!m_isLooking || m_isActive) return;
    m_isActive = true;

    // Without a leader, the server cannot tell which of its logged transactions are committed.
    view = TreeView{peer.core().treeWithLogApplied(), peer.core().history().lastZxid()};
    ctx.emitEvent(trace::ReadOnlyChanged{true, view->zxid});

    // No leader knows the sessions that are opened from now on, so this server must expire them itself.
    ctx.sessions.startTracking(ctx);
}

/// Closes all connections and discards all watches and local sessions, because clients may have read data that was
/// never committed.
void ReadOnlyMode::leave(std::optional<TreeView>& view, StepContext& ctx) {
    ctx.connections.closeAll(makeText<Phrase::NoLongerReadOnly>(), ctx);
    ctx.sessions.stopTracking(ctx);
    ctx.emitEvent(trace::ReadOnlyChanged{false, view->zxid});

    m_isActive = false;
    view.reset();
}

}  // namespace qs::replica
