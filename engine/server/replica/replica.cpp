#include "engine/server/replica/replica.h"

#include "engine/base/overload.h"
#include "engine/base/phrases.h"

namespace qs::replica {

Replica::Replica(const ReplicaConfig& config, const zab::DurableState& durable, VirtualTime now)
    : Replica(config, ZabReplication(config.peer, durable), now) {}

Replica::Replica(const ReplicaConfig& config, AnyReplication&& replication, VirtualTime now)
    : m_config(config),
      m_now(now),
      m_budget(config.sliceBudget),
      m_replication(std::move(replication)),
      m_sessions(config, now),
      m_admin(now) {}

StepContext Replica::context(Effects& out) {
    Replication& protocol = std::visit([](Replication& each) -> Replication& { return each; }, m_replication);
    return {m_config,   m_now,    out,     m_budget, m_statistics, protocol, m_connections,
            m_sessions, m_access, m_reads, m_writes, m_watches,    m_admin};
}

void Replica::start(Effects& out) {
    StepContext ctx = context(out);
    ctx.replication.start(ctx);
}

void Replica::step(const Input& input, VirtualTime now, Effects& out) {
    m_now = now;
    m_budget.reset();
    m_watches.beginStep();
    m_access.beginStep();
    m_connections.beginStep();
    StepContext ctx = context(out);
    std::visit(
        overload{
            [&](const zab::Input& m) { std::get<ZabReplication>(m_replication).step(m, ctx); },
            [&]<class Message>(const request_log::InputOf<Message>& m) {
                const auto feed = [&](auto& protocol) {
                    if constexpr (requires { protocol.step(m, ctx); }) return protocol.step(m, ctx);
                    QS_CHECK(false);
                };
                std::visit(feed, m_replication);
            },
            [&](const ClientOpened& m) { m_connections.open(m, ctx); },
            [&](const ClientReceived& m) { m_connections.receive(m.connection, m.bytes, ctx); },
            [&](const ClientClosed& m) { m_connections.remove(m.connection, makeText<Phrase::ClientClosed>(), ctx); },
            [&](const ClientSlice& m) {
                m.connection ? m_connections.resume(m.connection, ctx) : runDeferredWork(ctx);
            },
            [&](const ExpireSession& m) { m_sessions.expire(m.session, ctx); },
            [&](const DropResponse& m) {
                if (ClientConnection* c = m_connections.find(connectionOf(m.session))) c->dropsNextResponse = true;
            },
            [&](const AdmitRequest& m) { m_connections.admit(m, ctx); },
            [&](const Reconfigure& m) {
                if (auto* zab = std::get_if<ZabReplication>(&m_replication)) zab->reconfigure(m, ctx);
            },
        },
        input);
}

bool Replica::hasDeferredWork() const {
    return replication().hasDeferredWork() || !m_watches.table().hasNoStaleWatches() || isPreparingCommit() ||
           m_reads.hasLongReads() || m_writes.canAdmitDelayedWrite(m_budget);
}

void Replica::runDeferredWork(StepContext& ctx) {
    m_watches.freeStaleWatches(m_budget.sliceWorkUnits());
    m_reads.runLongReads(ctx);
    m_budget.reset();  // Give the remaining work a full time slice of its own.
    if (m_writes.canAdmitDelayedWrite(m_budget)) return m_writes.admitNextDelayedWrite(ctx);
    if (m_watches.hasPendingEvents()) return m_watches.sendPendingEvents(EventSendMode::Sliced, ctx);
    ctx.replication.runDeferredWork(ctx);
}

bool Replica::awaitsLeader(ConnectionId connection) const {
    const ClientConnection* c = m_connections.find(connection);
    return c && !c->queue.empty() && c->queue.front().awaitsLeader();
}

bool Replica::awaitsDeferredWork(ConnectionId connection) const {
    const ClientConnection* c = m_connections.find(connection);
    return c && c->isParked;
}

std::size_t Replica::unreadBytes(ConnectionId connection) const {
    const ClientConnection* c = m_connections.find(connection);
    return c ? c->frameReader.bufferedSize() : 0;
}

VirtualTime Replica::idleTimeout(ConnectionId connection) const {
    const ClientConnection* c = m_connections.find(connection);
    return c ? c->idleTimeout() : SessionlessTimeout;
}

}  // namespace qs::replica
