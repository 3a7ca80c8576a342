#include "engine/server/replica/zab_replication.h"

#include <algorithm>
#include <utility>

#include "engine/base/mutant.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/server/replica/admin_commands.h"
#include "engine/server/replica/client_connections.h"
#include "engine/server/replica/session_manager.h"
#include "engine/server/replica/write_path.h"

namespace qs::replica {

Zxid ZabReplication::servedZxid() const {
    return std::max(appliedZxid(), m_peer.serving() ? Zxid::of(m_peer.epoch(), 0) : Zxid{});
}

ReplicationStatus ZabReplication::status() const {
    const zab::Core& core = m_peer.core();
    const zab::Leader* leader = m_peer.asLeader();
    return {m_peer.role(),
            m_peer.phase(),
            core.membership(),
            core.ensemble() && core.config.publishesEnsemble ? core.ensemble()->text : "",
            leader ? leader->syncedLearners() : NodeSet(),
            m_leader.pendingSyncCount(),
            m_leader.startedAt()};
}

void ZabReplication::start(StepContext& ctx) {
    zab::Effects effects;
    m_peer.start(effects);
    handleEffects(effects, ctx);
}

void ZabReplication::step(const zab::Input& input, StepContext& ctx) {
    if (const auto* fired = std::get_if<zab::TimerFired>(&input)) {
        ZabContext zabContext{ctx, *this};
        if (fired->timer == trace::TimerKind::SessionTick) return ctx.sessions.onTick(ctx);
        if (fired->timer == trace::TimerKind::ContainerTick) return m_leader.onContainerTick(zabContext);
        if (fired->timer == trace::TimerKind::ReadOnlyWait) return enterReadOnly(ctx);
    }
    std::holds_alternative<zab::Received>(input) ? receive(input, ctx) : feed(input, ctx);
}

void ZabReplication::feed(const zab::Input& input, StepContext& ctx) {
    if (m_spareEffects.empty()) m_spareEffects.emplace_back();
    zab::Effects effects = std::move(m_spareEffects.back());
    m_spareEffects.pop_back();
    m_peer.step(input, ctx.now, effects);
    handleEffects(effects, ctx);
    effects.clear();
    m_spareEffects.push_back(std::move(effects));
}

/// An INFORM combines a PROPOSAL and its COMMIT. If the transaction needs several time slices, the proposal and the
/// commit are passed to the peer separately. The observer can then precompute the changes before the commit, as a
/// follower does.
void ZabReplication::receive(const zab::Input& input, StepContext& ctx) {
    const auto& received = std::get<zab::Received>(input);
    const auto* packet = std::get_if<zab::QuorumPacket>(&received.message);
    const auto* inform = std::get_if<zab::Inform>(packet);
    if (std::get_if<zab::Proposal>(packet)) ++ctx.statistics.proposalsReceived;
    if (inform || std::get_if<zab::Commit>(packet)) ++ctx.statistics.commitsReceived;
    // The leader's PINGs can be queued behind transactions for longer than a session timeout. Unlike in ZooKeeper, a
    // learner then reports its sessions without one.
    if (ctx.now - m_reportedAt > ctx.config.peer.tickTime && (inform || std::get_if<zab::Proposal>(packet)) &&
        m_peer.serving() && !m_peer.leading())
        reportSessions(appliedZxid(), ctx);
    if (packet && m_informed) commitInformed(ctx);
    if (!inform || !m_peer.serving() || !isLongTxn(*inform->txn, ctx.budget)) return feed(input, ctx);
    m_informed = {received.from, received.connection, zab::Commit{inform->txn->zxid, inform->designatedLeader}};
    feed(zab::Received{received.from, received.connection, zab::Proposal{inform->txn}}, ctx);
}

void ZabReplication::reportSessions(Zxid zxid, StepContext& ctx) {
    m_reportedAt = ctx.now;
    send(m_peer.leader(), zab::Ping{zxid, ctx.sessions.takeTouched()}, ctx);
}

void ZabReplication::commitInformed(StepContext& ctx) {
    feed(*std::exchange(m_informed, std::nullopt), ctx);
}

void ZabReplication::reconfigure(const Reconfigure& change, StepContext& ctx) {
    ZabContext zabContext{ctx, *this};
    m_leader.reconfigure(change, zabContext);
}

void ZabReplication::send(NodeId to, zab::QuorumPacket packet, StepContext& ctx) {
    feed(zab::SendPacket{to, std::move(packet)}, ctx);
}

void ZabReplication::forward(zab::QuorumPacket&& packet, StepContext& ctx) {
    if (!m_peer.serving()) return;
    m_window.add(std::move(packet));
    drainWindow(ctx);
}

void ZabReplication::drainWindow(StepContext& ctx) {
    while (auto packet = m_window.takeNext(ctx.budget.windowBytes()))
        send(m_peer.leader(), std::move(*packet), ctx);
}

void ZabReplication::submit(zab::Request&& request, StepContext& ctx) {
    if (!m_peer.leading()) return forward(std::move(request), ctx);
    ZabContext zabContext{ctx, *this};
    m_leader.onRequest(ctx.config.peer.self, std::move(request), zabContext);
}

void ZabReplication::resumeSession(ClientConnection& c, StepContext& ctx) {
    ZabContext zabContext{ctx, *this};
    const zab::Revalidate packet{c.session, c.timeoutMs, std::nullopt};
    const bool leading = m_peer.leading();
    const bool valid = leading && ctx.sessions.tracker().touch(c.session, c.timeoutMs, ctx.now);
    if (valid) m_leader.onRevalidate(ctx.config.peer.self, packet, zabContext);
    if (!leading) forward(packet, ctx);
    ctx.writePath.sendBarrier(c, ctx);
    if (leading) ctx.sessions.onResumed(packet.session, valid, ctx);
}

void ZabReplication::closeSessions(const std::vector<SessionId>& expired, StepContext& ctx) {
    ZabContext zabContext{ctx, *this};
    m_leader.closeSessions(expired, zabContext);
}

bool ZabReplication::isPreparingCommit(const WorkBudget& budget) const {
    if (!hasUnappliedLongTxn() || !m_peer.serving()) return false;
    const tree::TxnPtr next = m_peer.core().nextToApply();
    return next && !m_peer.core().isAppliedAhead(next) && isLongTxn(*next, budget);
}

void ZabReplication::runDeferredWork(StepContext& ctx) {
    ZabContext zabContext{ctx, *this};
    if (!isPreparingCommit(ctx.budget)) return m_leader.runDeferredWork(zabContext);
    // Apply one time slice of the next transaction to a copy of the tree, so that its commit is quick.
    m_peer.applyAhead(ctx.budget.changesPerSlice());
    if (m_informed && !isPreparingCommit(ctx.budget)) commitInformed(ctx);
}

void ZabReplication::handleEffects(zab::Effects& effects, StepContext& ctx) {
    if (ctx.config.readOnlyMode) checkRole(ctx);
    if (QS_MUTANT(DeliversNewestFirst)) {
        const auto isOther = [](const zab::Effect& e) { return !std::holds_alternative<zab::Delivered>(e); };
        std::reverse(std::stable_partition(effects.begin(), effects.end(), isOther), effects.end());
    }
    ZabContext zabContext{ctx, *this};
    const auto pass = [&ctx](auto& e) { ctx.out.emplace_back(std::move(e)); };
    const overload handle{
        [&](OneOf<zab::Send, zab::SetTimer, zab::CancelTimer, zab::Dial, zab::CloseConnection, zab::RestartReplica,
                  zab::EnsembleChanged> auto& e) { pass(e); },
        [&](zab::Persist& e) {
            const auto* append = std::get_if<zab::AppendTxn>(&e.op);
            if (append && isLongTxn(*append->txn, ctx.budget)) m_lastLongTxn = append->txn->zxid;
            pass(e);
        },
        [&](zab::Emit& e) { passEvent(std::move(e), ctx); },
        [&](zab::Delivered& e) {
            deliver(e.txn, std::move(e.outcome), std::move(e.state), true, ctx);
            m_leader.onDelivered(zabContext);
            finishDelivery(ctx);
        },
        [&](zab::ServiceUp& e) {
            ctx.adminCommands.onServiceUp(ctx.now, ctx.statistics);
            m_reportedAt = ctx.now;
            if (!e.isLeader) return;
            ctx.sessions.startLeading(ctx);
            m_leader.start(zabContext);
        },
        [&](zab::ServiceDown&) {
            stopServing(ctx);
            m_leader.stop();
            m_window = {};
            m_informed.reset();
        },
        [&](zab::PacketForReplica& e) { onPacket(e.from, std::move(e.packet), zabContext); },
    };
    for (zab::Effect& effect : effects)
        std::visit(handle, effect);
}

void ZabReplication::onPacket(NodeId from, zab::QuorumPacket&& packet, ZabContext& ctx) {
    if (auto* request = std::get_if<zab::Request>(&packet)) {
        m_leader.onRequest(from, std::move(*request), ctx);
    } else if (const auto* m = std::get_if<zab::Revalidate>(&packet)) {
        if (m->isSessionValid) return ctx.sessions.onResumed(m->session, *m->isSessionValid, ctx);
        m_leader.onRevalidate(from, *m, ctx);
    } else if (const auto* ping = std::get_if<zab::Ping>(&packet)) {
        if (m_peer.leading()) return ctx.sessions.touch(ping->touchedSessions, ctx.now);
        reportSessions(ping->zxid, ctx);
    } else if (std::holds_alternative<zab::Sync>(packet)) {
        if (m_window.onSyncResponse()) return drainWindow(ctx);
        ctx.writePath.onSyncReply(ctx);
    }
}

/// Detects that the peer has started or stopped looking for a leader.
void ZabReplication::checkRole(StepContext& ctx) {
    constexpr VirtualTime MinWait = VirtualTime::ofMs(2000);
    const bool looking = m_peer.role() == trace::Role::Looking;
    if (std::exchange(m_looking, looking) == looking) return;
    if (looking) {
        ctx.out.push_back(zab::SetTimer{trace::TimerKind::ReadOnlyWait, std::max(MinWait, ctx.config.peer.tickTime)});
    } else {
        ctx.out.push_back(zab::CancelTimer{trace::TimerKind::ReadOnlyWait});
        if (m_readOnly) leaveReadOnly(ctx);
    }
}

void ZabReplication::enterReadOnly(StepContext& ctx) {
    if (!m_looking || m_readOnly) return;
    m_readOnly = true;
    m_view = TreeView{m_peer.core().treeWithLogApplied(), m_peer.core().history().lastZxid()};
    ctx.emitEvent(trace::ReadOnlyChanged{true, m_view->zxid});
    ctx.sessions.startTracking(ctx);
}

/// Leaves read-only mode. Closes all connections and discards all watches and local sessions, because clients may have
/// read data that was never committed.
void ZabReplication::leaveReadOnly(StepContext& ctx) {
    ctx.connections.closeAll(makeText<Phrase::NoLongerReadOnly>(), ctx);
    ctx.sessions.stopTracking(ctx);
    ctx.emitEvent(trace::ReadOnlyChanged{false, m_view->zxid});
    m_readOnly = false;
    m_view.reset();
}

ZabReplication::ZabReplication(const zab::Config& config, const zab::DurableState& durable) : m_peer(config, durable) {}

}  // namespace qs::replica
