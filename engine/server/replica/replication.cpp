#include "engine/server/replica/replication.h"

#include <algorithm>
#include <utility>

#include "engine/base/mutant.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/server/replica/admin_commands.h"
#include "engine/server/replica/client_connections.h"
#include "engine/server/replica/leader_processor.h"
#include "engine/server/replica/session_manager.h"
#include "engine/server/replica/watch_manager.h"
#include "engine/server/replica/write_path.h"

namespace qs::node {

namespace {

void routePacket(NodeId from, zab::QuorumPacket&& packet, StepContext& ctx) {
    if (auto* request = std::get_if<zab::Request>(&packet))
        return ctx.leaderProcessor.onRequest(from, std::move(*request), ctx);
    if (const auto* m = std::get_if<zab::Revalidate>(&packet)) return ctx.sessions.onRevalidate(from, *m, ctx);
    if (const auto* ping = std::get_if<zab::Ping>(&packet)) return ctx.sessions.onPing(from, *ping, ctx);
    if (std::holds_alternative<zab::Sync>(packet)) ctx.writePath.onSyncReply(ctx);
}

}  // namespace

const tree::Tree& Replication::tree() const {
    return m_view && !QS_MUTANT(ReadsAheadOfZxid) ? m_view->tree : m_peer.core().tree();
}

Zxid Replication::servedZxid() const {
    return std::max(appliedZxid(), m_peer.serving() ? Zxid::of(m_peer.epoch(), 0) : Zxid{});
}

void Replication::start(StepContext& ctx) {
    zab::Effects effects;
    m_peer.start(effects);
    handleEffects(effects, ctx);
}

void Replication::feed(const zab::Input& input, StepContext& ctx) {
    zab::Effects effects = std::exchange(m_effects, {});
    m_peer.step(input, ctx.now, effects);
    handleEffects(effects, ctx);
    effects.clear();
    m_effects = std::move(effects);
}

/// An INFORM combines a PROPOSAL and its COMMIT. If the transaction needs several time slices, the proposal and the
/// commit are passed to the peer separately. The observer can then precompute the changes before the commit, as a
/// follower does.
void Replication::receive(const zab::Input& input, StepContext& ctx) {
    const auto& received = std::get<zab::Received>(input);
    const auto* packet = std::get_if<zab::QuorumPacket>(&received.message);
    const auto* inform = std::get_if<zab::Inform>(packet);
    if (std::get_if<zab::Proposal>(packet)) ++ctx.statistics.proposalsReceived;
    if (inform || std::get_if<zab::Commit>(packet)) ++ctx.statistics.commitsReceived;
    if (packet && m_informed) commitInformed(ctx);
    if (!inform || !m_peer.serving() || !isLongTxn(*inform->txn, ctx.budget)) return feed(input, ctx);
    m_informed = {received.from, received.connection, zab::Commit{inform->txn->zxid, inform->designatedLeader}};
    feed(zab::Received{received.from, received.connection, zab::Proposal{inform->txn}}, ctx);
}

void Replication::commitInformed(StepContext& ctx) {
    feed(*std::exchange(m_informed, std::nullopt), ctx);
}

void Replication::send(NodeId to, zab::QuorumPacket packet, StepContext& ctx) {
    feed(zab::SendPacket{to, std::move(packet)}, ctx);
}

void Replication::submit(zab::Request&& request, StepContext& ctx) {
    if (m_peer.leading()) return ctx.leaderProcessor.onRequest(ctx.config.zab.self, std::move(request), ctx);
    send(m_peer.leader(), std::move(request), ctx);
}

bool Replication::mustApplyAhead(const WorkBudget& budget) const {
    if (!hasUnappliedLongTxn() || !m_peer.serving()) return false;
    const tree::TxnPtr next = m_peer.core().nextToApply();
    return next && !m_peer.core().isAppliedAhead(next) && isLongTxn(*next, budget);
}

void Replication::applyAhead(StepContext& ctx) {
    m_peer.applyAhead(ctx.budget.changesPerSlice());
    if (m_informed && !mustApplyAhead(ctx.budget)) commitInformed(ctx);
}

void Replication::handleEffects(zab::Effects& effects, StepContext& ctx) {
    if (ctx.config.readOnlyMode) checkRole(ctx);
    if (QS_MUTANT(DeliversNewestFirst)) {
        const auto isOther = [](const zab::Effect& e) { return !std::holds_alternative<zab::Delivered>(e); };
        std::reverse(std::stable_partition(effects.begin(), effects.end(), isOther), effects.end());
    }
    const auto pass = [&ctx](auto& e) { ctx.out.push_back(std::move(e)); };
    const overload handle{
        [&](OneOf<zab::Send, zab::SetTimer, zab::CancelTimer, zab::Dial, zab::CloseConnection, zab::RestartReplica,
                  zab::EnsembleChanged> auto& e) { pass(e); },
        [&](zab::Persist& e) {
            const auto* append = std::get_if<zab::AppendTxn>(&e.op);
            if (append && isLongTxn(*append->txn, ctx.budget)) m_lastLongTxn = append->txn->zxid;
            pass(e);
        },
        [&](zab::Emit& e) {
            if (ctx.watches.hasPendingEvents() && std::holds_alternative<trace::Applied>(e.event.event))
                flushWatchEvents(ctx);
            ctx.adminCommands.observe(e.event, ctx.now, ctx.statistics);
            pass(e);
        },
        [&](zab::Delivered& e) { onDelivered(e, ctx); },
        [&](zab::ServiceUp& e) { onServiceUp(e.isLeader, ctx); },
        [&](zab::ServiceDown&) { onServiceDown(ctx); },
        [&](zab::PacketForReplica& e) { routePacket(e.from, std::move(e.packet), ctx); },
    };
    for (zab::Effect& effect : effects)
        std::visit(handle, effect);
}

/// Sends all pending watch events at once. This is necessary when the peer has applied further transactions, because
/// the reads queued behind the events must not see those transactions.
void Replication::flushWatchEvents(StepContext& ctx) {
    std::optional<TreeView> before = std::exchange(m_view, std::move(ctx.watches.pendingTreeView()));
    ctx.watches.sendPendingEvents(EventSendMode::AtOnce, ctx);
    m_view = std::move(before);
}

void Replication::onDelivered(zab::Delivered& delivered, StepContext& ctx) {
    const tree::TxnPtr& txn = delivered.txn;
    QS_CHECK(!m_view);
    m_view = TreeView{std::move(delivered.state), txn->zxid};
    // The timestamp comes from the leader's clock, which may be ahead of this server's.
    if (const std::int64_t took = ctx.wallMs() - txn->timeMs; took >= 0) ctx.statistics.propagationLatency.add(took);
    if (!QS_MUTANT(EventAfterAnswer)) ctx.watches.triggerWatches(std::move(delivered.outcome.changes), ctx);
    const ConnectionId connection = ctx.sessions.connectionOf(txn->session);
    if (const auto* create = std::get_if<tree::CreateSessionTxn>(&txn->body)) {
        ctx.sessions.onSessionCreated(txn->session, create->timeoutMs, connection, ctx);
    } else {
        const bool closes = std::holds_alternative<tree::CloseSessionTxn>(txn->body);
        // Send all watch events now if the connection is about to close, because it will get no further time slice.
        if (connection && closes) ctx.watches.sendEventsFor(connection, EventSendMode::AtOnce, ctx);
        if (connection) ctx.writePath.onCommitted(connection, txn, delivered.outcome, ctx);
        if (closes) ctx.sessions.onSessionClosed(txn->session, connection, ctx);
    }
    ctx.leaderProcessor.completeSyncs(ctx);
    if (QS_MUTANT(EventAfterAnswer)) ctx.watches.triggerWatches(std::move(delivered.outcome.changes), ctx);
    if (m_peer.leading()) ctx.leaderProcessor.compactSpeculativeTree(*this);
    if (ctx.watches.hasPendingEvents()) ctx.watches.pendingTreeView() = std::move(m_view);
    m_view.reset();
}

void Replication::onServiceUp(bool leading, StepContext& ctx) {
    ctx.adminCommands.onServiceUp(ctx.now, ctx.statistics);
    if (!leading) return;
    ctx.sessions.startLeading(ctx);
    ctx.leaderProcessor.start(ctx);
}

void Replication::onServiceDown(StepContext& ctx) {
    ctx.out.push_back(zab::CancelTimer{trace::TimerKind::ContainerTick});
    ctx.out.push_back(zab::CancelTimer{trace::TimerKind::SessionTick});
    ctx.connections.closeAll(makeText<Phrase::ServerStoppedServing>(), ctx);
    ctx.sessions.stop();
    ctx.writePath.stop();
    ctx.leaderProcessor.stop();
    m_informed.reset();
}

/// Detects that the peer has started or stopped looking for a leader.
void Replication::checkRole(StepContext& ctx) {
    constexpr VirtualTime MinWait = VirtualTime::ofMs(2000);
    const bool looking = m_peer.role() == trace::Role::Looking;
    if (std::exchange(m_looking, looking) == looking) return;
    if (looking) {
        ctx.out.push_back(zab::SetTimer{trace::TimerKind::ReadOnlyWait, std::max(MinWait, ctx.config.zab.tickTime)});
    } else {
        ctx.out.push_back(zab::CancelTimer{trace::TimerKind::ReadOnlyWait});
        if (m_readOnly) leaveReadOnly(ctx);
    }
}

void Replication::enterReadOnly(StepContext& ctx) {
    if (!m_looking || m_readOnly) return;
    m_readOnly = true;
    m_view = TreeView{m_peer.core().treeWithLogApplied(), m_peer.core().history().lastZxid()};
    ctx.emitEvent(trace::ReadOnlyChanged{true, m_view->zxid});
    ctx.sessions.startTracking(ctx);
}

/// Leaves read-only mode. Closes all connections and discards all watches and local sessions, because clients may have
/// read data that was never committed.
void Replication::leaveReadOnly(StepContext& ctx) {
    ctx.connections.closeAll(makeText<Phrase::NoLongerReadOnly>(), ctx);
    ctx.sessions.stopTracking(ctx);
    ctx.emitEvent(trace::ReadOnlyChanged{false, m_view->zxid});
    m_readOnly = false;
    m_view.reset();
}

}  // namespace qs::node
