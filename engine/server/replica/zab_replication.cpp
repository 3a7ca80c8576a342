#include "engine/server/replica/zab_replication.h"

#include <algorithm>
#include <utility>

#include "engine/base/mutant.h"
#include "engine/base/overload.h"
#include "engine/server/replica/admin_commands.h"
#include "engine/server/replica/client_connections.h"
#include "engine/server/replica/session_manager.h"
#include "engine/server/replica/write_path.h"

namespace qs::replica {

namespace {

/// The mutant DeliversNewestFirst.
void reverseDeliveries(zab::Effects& effects) {
    const auto isOther = [](const zab::Effect& e) { return !std::holds_alternative<zab::Delivered>(e); };
    const auto firstDelivery = std::stable_partition(effects.begin(), effects.end(), isOther);
    std::reverse(firstDelivery, effects.end());
}

}  // namespace

ZabReplication::ZabReplication(const zab::Config& config, const zab::DurableState& durable) : m_peer(config, durable) {}

/// A ZooKeeper leader starts its epoch at the zxid (epoch, 0), although no transaction has that zxid
/// (zookeeper-protocol.md 9.20).
Zxid ZabReplication::servedZxid() const {
    if (!m_peer.serving()) return appliedZxid();

    const Zxid epochStart = Zxid::of(m_peer.epoch(), 0);
    return std::max(appliedZxid(), epochStart);
}

ReplicationStatus ZabReplication::status() const {
    const zab::Core& core = m_peer.core();
    const zab::Leader* leader = m_peer.asLeader();
    const bool hasConfigText = core.ensemble() && core.config.publishesEnsemble;
    return {.role = m_peer.role(),
            .phase = m_peer.phase(),
            .membership = core.membership(),
            .configText = hasConfigText ? core.ensemble()->text : "",
            .learners = leader ? leader->syncedLearners() : NodeSet(),
            .pendingSyncCount = m_leader.pendingSyncCount(),
            .leadingSince = m_leader.startedAt()};
}

trace::NodeProgress ZabReplication::progress() const {
    return {.role = m_peer.role(), .term = m_peer.epoch().value, .position = m_peer.core().history().lastZxid()};
}

// --- Inputs --------------------------------------------------------------------------------------------------------

void ZabReplication::start(StepContext& ctx) {
    zab::Effects effects;
    m_peer.start(effects);
    handleEffects(effects, ctx);
}

void ZabReplication::step(const zab::Input& input, StepContext& ctx) {
    if (const auto* fired = std::get_if<zab::TimerFired>(&input)) {
        // These timers belong to the replica, and all others to the peer.
        ZabContext zabContext{ctx, *this};
        if (fired->timer == trace::TimerKind::SessionTick) return ctx.sessions.onTick(ctx);
        if (fired->timer == trace::TimerKind::ContainerTick) return m_leader.onContainerTick(zabContext);
        if (fired->timer == trace::TimerKind::ReadOnlyWait) return m_readOnlyMode.onWaitExpired(m_peer, m_view, ctx);
    }

    const auto* received = std::get_if<zab::Received>(&input);
    const auto* packet = received ? std::get_if<zab::QuorumPacket>(&received->message) : nullptr;
    if (!packet) return feed(input, ctx);

    // A packet from the leader may need attention first. The processor passes every packet on to the peer.
    ZabContext zabContext{ctx, *this};
    m_learner.receive(input, *packet, zabContext);
}

void ZabReplication::feed(const zab::Input& input, StepContext& ctx) {
    // Borrow a buffer, so that a step allocates no memory for its effects.
    if (m_spareEffects.empty()) m_spareEffects.emplace_back();
    zab::Effects effects = std::move(m_spareEffects.back());
    m_spareEffects.pop_back();

    m_peer.step(input, ctx.now, effects);
    handleEffects(effects, ctx);

    effects.clear();
    m_spareEffects.push_back(std::move(effects));
}

void ZabReplication::send(NodeId to, zab::QuorumPacket packet, StepContext& ctx) {
    feed(zab::SendPacket{to, std::move(packet)}, ctx);
}

// --- Requests ------------------------------------------------------------------------------------------------------

/// Only the leader turns requests into transactions, because it alone decides their order (zookeeper-protocol.md 2.8).
void ZabReplication::submit(zab::Request&& request, StepContext& ctx) {
    ZabContext zabContext{ctx, *this};
    if (m_peer.leading()) {
        m_leader.onRequest(ctx.config.peer.self, std::move(request), zabContext);
    } else {
        m_learner.forward(std::move(request), zabContext);
    }
}

/// Only the leader knows whether a session is alive, so a learner asks it with REVALIDATE (zookeeper-protocol.md 9.9).
void ZabReplication::resumeSession(ClientConnection& c, StepContext& ctx) {
    ZabContext zabContext{ctx, *this};
    if (m_peer.leading()) return resumeSessionOnLeader(c, zabContext);

    m_learner.forward(zab::Revalidate{c.session, c.timeoutMs, std::nullopt}, zabContext);

    // Without the barrier, the result of a write from an earlier connection could be taken for that of a new write.
    ctx.writePath.sendBarrier(c, ctx);
}

/// Takes the same steps as a learner, but needs no packet to learn whether the session is alive.
void ZabReplication::resumeSessionOnLeader(ClientConnection& c, ZabContext& ctx) {
    const zab::Revalidate packet{c.session, c.timeoutMs, std::nullopt};
    const bool isAlive = ctx.sessions.tracker().touch(c.session, c.timeoutMs, ctx.now);
    if (isAlive) m_leader.onRevalidate(ctx.config.peer.self, packet, ctx);

    ctx.writePath.sendBarrier(c, ctx);
    ctx.sessions.onResumed(packet.session, isAlive, ctx);
}

void ZabReplication::closeSessions(const std::vector<SessionId>& expired, StepContext& ctx) {
    ZabContext zabContext{ctx, *this};
    m_leader.closeSessions(expired, zabContext);
}

void ZabReplication::reconfigure(const Reconfigure& change, StepContext& ctx) {
    ZabContext zabContext{ctx, *this};
    m_leader.reconfigure(change, zabContext);
}

// --- Long transactions ---------------------------------------------------------------------------------------------

/// Notes a long transaction when it is logged, so that isPreparingCommit() is cheap while there is none.
void ZabReplication::rememberIfLong(const zab::Persist& persist, const WorkBudget& budget) {
    const auto* append = std::get_if<zab::AppendTxn>(&persist.op);
    if (append && isLongTxn(*append->txn, budget)) m_lastLongTxn = append->txn->zxid;
}

bool ZabReplication::isPreparingCommit(const WorkBudget& budget) const {
    if (!hasUnappliedLongTxn() || !m_peer.serving()) return false;

    const tree::TxnPtr next = m_peer.core().nextToApply();
    if (!next || m_peer.core().isAppliedAhead(next)) return false;
    return isLongTxn(*next, budget);
}

void ZabReplication::runDeferredWork(StepContext& ctx) {
    ZabContext zabContext{ctx, *this};
    if (!isPreparingCommit(ctx.budget)) return m_leader.runDeferredWork(zabContext);

    // Apply one time slice of the next transaction to a copy of the tree, so that its commit is quick.
    m_peer.applyAhead(ctx.budget.changesPerSlice());

    // A follower gets the COMMIT from its leader. An observer already has it, and has waited for the last slice.
    const bool isCommitDue = m_learner.hasPostponedCommit() && !isPreparingCommit(ctx.budget);
    if (isCommitDue) m_learner.runPostponedCommit(zabContext);
}

// --- Effects of the peer -------------------------------------------------------------------------------------------

/// Handles the effects in order. Those that need I/O go to the driver, and the others are upcalls to this replica.
void ZabReplication::handleEffects(zab::Effects& effects, StepContext& ctx) {
    if (ctx.config.readOnlyMode) m_readOnlyMode.followRole(m_peer, m_view, ctx);
    if (QS_MUTANT(DeliversNewestFirst)) reverseDeliveries(effects);

    ZabContext zabContext{ctx, *this};
    const auto passToDriver = [&ctx](auto& e) { ctx.out.emplace_back(std::move(e)); };
    const overload handle{
        [&](OneOf<zab::Send, zab::SetTimer, zab::CancelTimer, zab::Dial, zab::CloseConnection, zab::RestartReplica,
                  zab::EnsembleChanged> auto& e) { passToDriver(e); },
        [&](zab::Persist& e) {
            rememberIfLong(e, ctx.budget);
            passToDriver(e);
        },
        [&](zab::Emit& e) { passEvent(std::move(e), ctx); },
        [&](zab::Delivered& e) { onDelivered(e, zabContext); },
        [&](zab::ServiceUp& e) { onServiceUp(e.isLeader, zabContext); },
        [&](zab::ServiceDown&) { onServiceDown(ctx); },
        [&](zab::PacketForReplica& e) { onPacket(e.from, std::move(e.packet), zabContext); },
    };
    for (zab::Effect& effect : effects)
        std::visit(handle, effect);
}

/// Handles a committed transaction, which the peer has applied to its tree.
void ZabReplication::onDelivered(zab::Delivered& delivered, ZabContext& ctx) {
    // A transaction does not name the server that received its request, so any transaction may be the result of one.
    const bool mayBeLocal = true;
    deliver(delivered.txn, std::move(delivered.outcome), std::move(delivered.state), mayBeLocal, ctx);

    m_leader.onDelivered(ctx);
    finishDelivery(ctx);
}

/// The peer has completed synchronization, so its tree has all transactions of the earlier epochs.
void ZabReplication::onServiceUp(bool isLeader, ZabContext& ctx) {
    ctx.adminCommands.onServiceUp(ctx.now, ctx.statistics);
    m_learner.start(ctx.now);
    if (!isLeader) return;

    ctx.sessions.startLeading(ctx);
    m_leader.start(ctx);
}

/// The peer has lost its leader or its quorum. The next leader may or may not commit the requests in flight.
void ZabReplication::onServiceDown(StepContext& ctx) {
    stopServing(ctx);
    m_leader.stop();
    m_learner.stop();
}

/// Handles the packets that are not part of ZAB itself. The peer only carries them.
void ZabReplication::onPacket(NodeId from, zab::QuorumPacket&& packet, ZabContext& ctx) {
    if (auto* request = std::get_if<zab::Request>(&packet)) return m_leader.onRequest(from, std::move(*request), ctx);
    if (std::holds_alternative<zab::Sync>(packet)) return m_learner.onSyncResponse(ctx);

    // A learner asks with REVALIDATE whether a session is alive, and the leader responds with the same packet.
    if (const auto* revalidate = std::get_if<zab::Revalidate>(&packet)) {
        const bool isResponse = revalidate->isSessionValid.has_value();
        if (isResponse) return ctx.sessions.onResumed(revalidate->session, *revalidate->isSessionValid, ctx);
        return m_leader.onRevalidate(from, *revalidate, ctx);
    }

    // The leader sends PING, and a learner responds with a PING that lists its active sessions.
    if (const auto* ping = std::get_if<zab::Ping>(&packet)) {
        if (m_peer.leading()) return ctx.sessions.touch(ping->touchedSessions, ctx.now);
        return m_learner.reportSessions(ping->zxid, ctx);
    }
}

}  // namespace qs::replica
