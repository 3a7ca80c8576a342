#include "engine/server/replica/replication.h"

#include <utility>

#include "engine/base/mutant.h"
#include "engine/base/phrases.h"
#include "engine/server/replica/admin_commands.h"
#include "engine/server/replica/client_connections.h"
#include "engine/server/replica/session_manager.h"
#include "engine/server/replica/watch_manager.h"
#include "engine/server/replica/write_path.h"

namespace qs::replica {

namespace {

/// Passes the result of a transaction to its session, and to the session's connection if this server has it.
void deliverToSession(const tree::TxnPtr& txn, const tree::ApplyOutcome& outcome, bool mayBeLocal, StepContext& ctx) {
    const ConnectionId connection = ctx.sessions.connectionOf(txn->session);
    if (const auto* create = std::get_if<tree::CreateSessionTxn>(&txn->body))
        return ctx.sessions.onSessionCreated(txn->session, create->timeoutMs, connection, ctx);

    const bool closesSession = std::holds_alternative<tree::CloseSessionTxn>(txn->body);
    if (connection) {
        // A connection that is about to close will get no further time slice for its watch events.
        if (closesSession) ctx.watches.sendEventsFor(connection, EventSendMode::AtOnce, ctx);
        if (mayBeLocal) ctx.writePath.onCommitted(connection, txn, outcome, ctx);
    }

    // This closes the connection, so it must follow the response.
    if (closesSession) ctx.sessions.onSessionClosed(txn->session, connection, ctx);
}

}  // namespace

/// The protocol's tree can be ahead of the transaction that is being delivered. A read from that tree would return data
/// that is newer than the zxid in its response, and could precede the watch event for that data.
const tree::Tree& Replication::tree() const {
    if (QS_MUTANT(ReadsAheadOfZxid)) return latestTree();
    return m_view ? m_view->tree : latestTree();
}

void Replication::deliver(const tree::TxnPtr& txn, tree::ApplyOutcome&& outcome, tree::Tree&& after, bool mayBeLocal,
                          StepContext& ctx) {
    QS_CHECK(!m_view);
    m_view = TreeView{std::move(after), txn->zxid};

    // The timestamp comes from the leader's clock, which may be ahead of this server's.
    const std::int64_t latencyMs = ctx.wallMs() - txn->timeMs;
    if (latencyMs >= 0) ctx.statistics.propagationLatency.add(latencyMs);

    // Watch events precede responses. Otherwise, a client could see new data while it still believes that its cached
    // data is current (Hunt 2.3, zookeeper-protocol.md 9.1).
    if (QS_MUTANT(EventAfterAnswer)) deliverToSession(txn, outcome, mayBeLocal, ctx);
    ctx.watches.triggerWatches(txn->zxid, std::move(outcome.changes), ctx);
    if (QS_MUTANT(EventAfterAnswer)) return;
    deliverToSession(txn, outcome, mayBeLocal, ctx);
}

void Replication::finishDelivery(StepContext& ctx) {
    // The reads that wait for the transaction's watch events may need this tree. See flushPendingEvents().
    if (ctx.watches.hasPendingEvents()) ctx.watches.pendingTreeView() = std::move(m_view);
    m_view.reset();
}

void Replication::passEvent(protocols::Emit&& emitted, StepContext& ctx) {
    const trace::Event& event = emitted.event.event;

    // An Applied event announces the delivery of the next transaction.
    if (ctx.watches.hasPendingEvents() && std::holds_alternative<trace::Applied>(event)) flushPendingEvents(ctx);
    ctx.adminCommands.observe(emitted.event, ctx.now, ctx.statistics);

    // Without a trace, nobody reads the events that every write causes. The end of a session is logged.
    const bool endsSession = std::holds_alternative<trace::Applied>(event) &&
                             std::holds_alternative<tree::CloseSessionTxn>(emitted.event.txn->body);
    const bool isRoutine = isOneOf<trace::Proposed, trace::ProposalAcked, trace::Committed, trace::Applied>(event);
    if (isRoutine && !endsSession && ctx.config.traceLevel == trace::TraceLevel::Off) return;
    ctx.out.push_back(std::move(emitted));
}

/// Sends the remaining watch events of the previous transaction, and serves the reads that are queued behind them.
/// Those reads get the tree as of that transaction, because they must not see the next one before its events.
void Replication::flushPendingEvents(StepContext& ctx) {
    std::optional<TreeView> currentView = std::move(m_view);
    m_view = std::move(ctx.watches.pendingTreeView());

    ctx.watches.sendPendingEvents(EventSendMode::AtOnce, ctx);

    m_view = std::move(currentView);
}

/// A server without a leader could serve ever older data, and cannot keep sessions alive. Closing the connections makes
/// the clients look for another server (zookeeper-protocol.md 9.19).
void Replication::stopServing(StepContext& ctx) {
    ctx.out.push_back(protocols::CancelTimer{trace::TimerKind::ContainerTick});
    ctx.out.push_back(protocols::CancelTimer{trace::TimerKind::SessionTick});

    ctx.connections.closeAll(makeText<Phrase::ServerStoppedServing>(), ctx);
    ctx.sessions.stop();
    ctx.writePath.stop();
}

}  // namespace qs::replica
