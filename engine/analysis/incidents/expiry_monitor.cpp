#include "engine/analysis/incidents/expiry_monitor.h"

#include <algorithm>

#include <ranges>

#include "engine/base/containers.h"
#include "engine/base/phrases.h"

namespace qs::analysis {

namespace {

constexpr std::size_t MaxAwaitedClients = 1024;

}  // namespace

ExpiryMonitor::ExpiryMonitor(const trace::EnsembleSettings& settings, const ClientDirectory& sessions,
                             const ProcessMonitor& processes, SymptomSink& sink)
    : m_settings(settings), m_sessions(sessions), m_processes(processes), m_sink(sink) {}

void ExpiryMonitor::apply(const trace::Record& record, TableView tables) {
    for (const TracedSession* ended : m_sessions.justEnded()) {
        if (ended->end == SessionEnd::Expired) onExpired(*ended, record.node);
        m_decisions.erase(ended->id);
        m_disconnected.erase(ended->id);
    }

    if (const auto* fired = trace::as<trace::TimerFired>(record)) {
        if (typeOf(fired->timer).purpose == TimerPurpose::SessionExpiry) m_lastSessionTick[record.node] = record.seq;
    } else if (const auto* opened = trace::as<trace::SessionOpened>(record)) {
        m_disconnected.erase(opened->session);
    } else if (const auto* expired = trace::as<trace::SessionExpired>(record)) {
        onDecided(record, expired->session);
    } else if (const auto* gone = trace::as<trace::ClientDisconnected>(record)) {
        onDisconnected(record, *gone, tables.text(gone->reason).phrase);
    }
}

void ExpiryMonitor::onDecided(const trace::Record& record, SessionId session) {
    // Without timers, a cause is recorded only if it is a command.
    const bool seesTimers = m_settings.coverage.timers == trace::Evidence::Recorded;
    const bool isTimeout = seesTimers ? record.cause == m_lastSessionTick[record.node] : record.cause == 0;
    m_decisions[session] = {record.at, record.node, !isTimeout && !m_processes.isInGap(record.node)};
}

void ExpiryMonitor::onExpired(const TracedSession& session, NodeId appliedBy) {
    auto* decided = findValue(m_decisions, session.id);
    const Decision decision = decided ? *decided : Decision{session.endedAt, appliedBy};

    Expiry expiry = m_disconnected[session.id];
    expiry.session = session.id;
    expiry.client = session.client;
    expiry.timeout = session.timeout;
    expiry.requestedTimeout = session.requestedTimeout;
    expiry.leader = decision.leader;
    expiry.isForced = decision.isForced;
    expiry.ephemeralCount = session.ephemerals.size();
    expiry.ephemerals.assign_range(session.ephemerals | std::views::take(Expiry::MaxEphemerals));

    // A server that the client has left may not have noticed that yet, so only the newest connection counts.
    const ConnectionSpan* connection = session.connections.empty() ? nullptr : &session.connections.back();
    if (!connection) {
        expiry.disconnectedAt = {};
    } else if (!connection->isOpen()) {
        // A server closes a connection that has been silent for the session's timeout, about when the leader decides.
        const Phrase reason = connection->closeReason.phrase;
        const bool wasOpenUntilTimeout =
            reason == Phrase::ClientIdle || decision.at - connection->closedAt < m_settings.timeLimits.tick;
        if (!wasOpenUntilTimeout) expiry.disconnectedAt = connection->closedAt;
        const auto isElsewhere = [connection](const ConnectionSpan& each) { return each.node != connection->node; };
        expiry.knowsOtherServers = std::ranges::any_of(session.connections, isElsewhere);
        expiry.wasDisconnectedByServer = reason != Phrase::ClientClosed;
        expiry.silence = {std::max(connection->closedAt - connection->silence, VirtualTime{}), connection->closedAt};
    }

    const VirtualTime start = decision.isForced ? decision.at : std::max(decision.at - session.timeout, VirtualTime{});
    if (m_expiries.size() == MaxAwaitedClients) m_expiries.pop_front();
    m_expiries.push_back(
        {.node = connection ? connection->node : NodeId{}, .start = start, .end = decision.at, .detail = expiry});
    m_sink.report(m_expiries.back());
}

void ExpiryMonitor::onDisconnected(const trace::Record& record, const trace::ClientDisconnected& gone, Phrase reason) {
    const SessionId id = gone.session ? gone.session : gone.unresumedSession;
    const TracedSession* session = m_sessions.find(id);
    if (!id || (session && session->end == SessionEnd::Closed)) return;

    if (session && session->end == SessionEnd::None) {
        const bool hasMovedOn = !gone.unresumedSession && !session->connections.empty() &&
                                session->connections.back().id != gone.connection;
        if (hasMovedOn) return;

        auto* decided = findValue(m_decisions, id);
        const VirtualTime deadline = decided ? decided->at : VirtualTime::never();
        return addEvidence(m_disconnected[id], deadline, record, reason);
    }

    const auto expiry =
        std::ranges::find(m_expiries, id, [](const Symptom& each) { return each.as<Expiry>()->session; });
    if (expiry == m_expiries.end()) return;

    Expiry& evidence = std::get<Expiry>(expiry->detail);
    addEvidence(evidence, expiry->end, record, reason);
    evidence.knowsOtherServers = evidence.knowsOtherServers || record.node != expiry->node;

    const bool endsLastConnection =
        !gone.unresumedSession && record.node == expiry->node && evidence.disconnectedAt.isNever();
    if (endsLastConnection)
        evidence.silence = {std::max(record.at - VirtualTime::ofMs(gone.silenceMs), VirtualTime{}), record.at};
    m_sink.report(*expiry);
    if (reason == Phrase::SessionExpired) m_expiries.erase(expiry);
}

void ExpiryMonitor::addEvidence(Expiry& expiry, VirtualTime deadline, const trace::Record& record,
                                Phrase reason) const {
    if (reason == Phrase::SessionExpired) expiry.returnedAt = record.at;

    const VirtualTime openedAt = m_sessions.justClosed().empty() ? record.at : m_sessions.justClosed().front().openedAt;
    if (trace::as<trace::ClientDisconnected>(record)->unresumedSession && openedAt <= deadline) {
        expiry.triedServers.insert(record.node);
        expiry.lastAttemptAt = std::max(expiry.lastAttemptAt, std::min(record.at, deadline));
    }

    for (const ReceivedRequest& request : m_sessions.pendingRequests().aborted())
        expiry.waitingTime = std::max(expiry.waitingTime, record.at - request.receivedAt);
}

}  // namespace qs::analysis
