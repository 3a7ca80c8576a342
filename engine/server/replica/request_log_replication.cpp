#include "engine/server/replica/request_log_replication.h"

#include <utility>

#include "engine/server/replica/admin_commands.h"
#include "engine/server/replica/client_connections.h"
#include "engine/server/replica/session_manager.h"
#include "engine/server/replica/write_path.h"

namespace qs::replica {

namespace {

/// Returns whether the request resumes a session. If so, the leader restarts the session's timeout. It must already do
/// that when the request arrives, or it could propose the expiry right behind the resumption.
bool touchResumed(const request_log::ClientRequest& request, StepContext& ctx) {
    const auto* resume = std::get_if<request_log::ResumeSession>(&request.op);
    if (resume) ctx.sessions.tracker().touch(request.session, resume->timeoutMs, ctx.now);
    return resume != nullptr;
}

/// Writes the server list to /zookeeper/config, where clients expect it. All servers have the same list, and the tree's
/// digest leaves that znode out.
template <class DurableState>
DurableState withConfigZnode(DurableState durable, const ReplicaConfig& config) {
    if (const zab::EnsemblePtr& ensemble = config.peer.ensemble; ensemble && config.peer.publishesEnsemble)
        durable.snapshot.tree.setConfigZnode(ensemble->text, Zxid{}, config.peer.configMtimeMs);
    return durable;
}

}  // namespace

template <class Consensus>
RequestLogReplication<Consensus>::RequestLogReplication(const ReplicaConfig& config,
                                                        const typename Consensus::DurableState& durable)
    : m_peer({config.peer.self, config.peer.membership, config.peer.tickTime, config.peer.initTimeout(),
              config.peer.syncTimeout(), config.peer.commitLogCount, config.validationOptions, config.peer.variant,
              WorkBudget(config.sliceBudget).windowBytes(), config.randomSeed, config.isProduction},
             withConfigZnode(durable, config)),
      m_configText(config.peer.ensemble ? config.peer.ensemble->text : std::string()) {}

template <class Consensus>
ReplicationStatus RequestLogReplication<Consensus>::status() const {
    return {m_peer.role(),
            m_peer.phase(),
            m_peer.config().membership,
            m_configText,
            m_peer.responsiveReplicas(),
            0,
            m_leadingSince.value_or(VirtualTime{})};
}

template <class Consensus>
trace::NodeProgress RequestLogReplication<Consensus>::progress() const {
    const request_log::Term term = Consensus::termOf(m_peer);
    return {m_peer.role(), term.round(), term.proposer(), latestZxid()};
}

template <class Consensus>
void RequestLogReplication<Consensus>::start(StepContext& ctx) {
    m_peer.start(nextStep(ctx));
    handleEffects(ctx);
}

template <class Consensus>
void RequestLogReplication<Consensus>::step(const Input& input, StepContext& ctx) {
    if (const auto* fired = std::get_if<protocols::TimerFired>(&input)) {
        if (fired->timer == TimerKind::SessionTick) return ctx.sessions.onTick(ctx);
        if (fired->timer == TimerKind::ContainerTick) return onContainerTick(ctx);
        if (fired->timer == TimerKind::Heartbeat) reportSessions(ctx);
    } else if (const auto* received = std::get_if<typename Consensus::Received>(&input)) {
        if (const auto* report = std::get_if<request_log::SessionReport>(&received->message))
            ctx.sessions.touch(report->touchedSessions, ctx.now);
        if (const auto* forward = std::get_if<request_log::Forward>(&received->message))
            touchResumed(*forward->request, ctx);
    }
    m_peer.step(input, nextStep(ctx));
    handleEffects(ctx);
}

template <class Consensus>
void RequestLogReplication<Consensus>::submit(protocols::Request&& request, StepContext& ctx) {
    m_peer.submit({{}, request.session, request.cxid, std::move(request.op), std::move(request.identities)},
                  nextStep(ctx));
    handleEffects(ctx);
}

template <class Consensus>
void RequestLogReplication<Consensus>::resumeSession(ClientConnection& c, StepContext& ctx) {
    request_log::ClientRequest request{
        {}, c.session, 0, request_log::ResumeSession{c.timeoutMs, latestZxid().value}, {}};
    touchResumed(request, ctx);
    m_peer.submit(std::move(request), nextStep(ctx));
    handleEffects(ctx);
}

template <class Consensus>
void RequestLogReplication<Consensus>::closeSessions(const std::vector<SessionId>& expired, StepContext& ctx) {
    for (const SessionId session : expired) {
        ++ctx.statistics.staleSessionsExpired;
        ctx.emitEvent(trace::SessionExpired{session});
        m_peer.propose(request_log::ExpireSession{session}, nextStep(ctx));
    }
    handleEffects(ctx);
}

template <class Consensus>
void RequestLogReplication<Consensus>::reportSessions(StepContext& ctx) {
    const NodeId leader = Consensus::termOf(m_peer).proposer();
    if (!leader || leader == m_peer.config().self) return;

    request_log::SessionReport report{ctx.sessions.takeTouched()};
    if (!report.touchedSessions.empty()) nextStep(ctx).send(leader, std::move(report));
}

/// A new leader gives each TTL znode its full TTL, because the previous leader's clock may have been behind.
template <class Consensus>
void RequestLogReplication<Consensus>::onContainerTick(StepContext& ctx) {
    if (!m_leadingSince) return;
    ctx.out.push_back(protocols::SetTimer{TimerKind::ContainerTick, ctx.config.containerCheckInterval});
    std::vector<std::string> paths = tree().findExpired(ctx.wallMs()).paths;
    paths.resize(std::min(paths.size(), ctx.config.maxContainersPerCheck));
    for (std::string& path : paths) {
        const tree::Znode& znode = *tree().find(path);
        if (znode.kind != tree::ZnodeKind::Ttl || (ctx.now - *m_leadingSince).ms() > znode.ttlMs())
            m_peer.propose(request_log::CleanUp{std::move(path)}, nextStep(ctx));
    }
    handleEffects(ctx);
}

/// Not reentrant, so that the driver receives the disk writes in the order of their IDs.
template <class Consensus>
void RequestLogReplication<Consensus>::handleEffects(StepContext& ctx) {
    if (std::exchange(m_isHandlingEffects, true)) return;
    const overload handle{
        [&](OneOf<typename Consensus::Send, typename Consensus::Persist, protocols::SetTimer,
                  protocols::CancelTimer> auto& e) { ctx.out.emplace_back(std::move(e)); },
        [&](protocols::Emit& e) { passEvent(std::move(e), ctx); },
        [&](request_log::Executed& e) { onExecuted(e, ctx); },
        [&](request_log::ServingChanged& e) { onServingChanged(e.isServing, ctx); },
        [&](request_log::LeadershipChanged& e) { onLeadershipChanged(e.isLeader, ctx); },
    };
    // The list keeps its capacity. An effect is moved out first, because handling it can reallocate the list.
    for (std::size_t i = 0; i < m_effects.size(); ++i) {
        typename Consensus::Effect effect = std::move(m_effects[i]);
        std::visit(handle, effect);
    }
    m_effects.clear();
    m_isHandlingEffects = false;
}

template <class Consensus>
void RequestLogReplication<Consensus>::onExecuted(request_log::Executed& executed, StepContext& ctx) {
    const request_log::ClientRequest* request = executed.execution.hasEffect ? executed.entry->request() : nullptr;
    const request_log::RequestId& own = m_peer.lastRequestId();
    const bool isAwaited =
        request && request->id.server == own.server && request->id.boot == own.boot && request->id > m_lastOrphaned;
    deliver(executed.execution.txn, std::move(executed.execution.outcome), std::move(executed.tree), isAwaited, ctx);
    if (executed.execution.isResumptionOutdated) {
        if (isAwaited) ctx.sessions.onResumptionOutdated(request->session, ctx);
    } else if (request && touchResumed(*request, ctx)) {
        if (isAwaited) ctx.sessions.onResumed(request->session, tree().sessions().find(request->session), ctx);
    } else if (isAwaited &&
               std::holds_alternative<protocols::SyncRequest>(std::get<protocols::ForwardedOp>(request->op))) {
        ctx.writePath.onSyncReply(ctx);
    }
    finishDelivery(ctx);
}

template <class Consensus>
void RequestLogReplication<Consensus>::onServingChanged(bool isServing, StepContext& ctx) {
    m_isServing = isServing;
    if (isServing) return ctx.adminCommands.onServiceUp(ctx.now, ctx.statistics);
    stopServing(ctx);
    m_lastOrphaned = m_peer.lastRequestId();
}

template <class Consensus>
void RequestLogReplication<Consensus>::onLeadershipChanged(bool isLeader, StepContext& ctx) {
    m_leadingSince = isLeader ? std::optional(ctx.now) : std::nullopt;
    if (!isLeader) {
        ctx.out.push_back(protocols::CancelTimer{TimerKind::ContainerTick});
        return ctx.sessions.stopTracking(ctx);
    }
    ctx.sessions.startLeading(ctx);
    ctx.out.push_back(protocols::SetTimer{TimerKind::ContainerTick, ctx.config.containerCheckInterval});
}

#define QS_INSTANTIATE(Consensus) template class RequestLogReplication<Consensus>;
QS_FOR_EACH_CONSENSUS_MODULE(QS_INSTANTIATE)
#undef QS_INSTANTIATE

}  // namespace qs::replica
