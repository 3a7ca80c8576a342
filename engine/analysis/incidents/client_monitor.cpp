#include "engine/analysis/incidents/client_monitor.h"

#include <algorithm>

#include "engine/base/phrases.h"

namespace qs::analysis {

namespace {

/// Clients wait longer and longer between their attempts.
constexpr VirtualTime MaxRefusalPause = VirtualTime::ofMs(60'000);
constexpr std::size_t MaxAwaitedClients = 1024;

/// Returns nullopt if the reason is not the client's fault. `lastZxid` is the cluster's highest.
std::optional<RefusalReason> refusalOf(const Text& reason, Zxid lastZxid) {
    switch (reason.phrase) {
        case Phrase::SaslUnsupported:
            return RefusalReason::Sasl;
        case Phrase::TlsUnsupported:
            return RefusalReason::Tls;
        case Phrase::AuthenticationFailed:
            return RefusalReason::Authentication;
        case Phrase::TooManyConnections:
        case Phrase::TooManyConnectionsFromHost:
            return RefusalReason::ConnectionLimit;
        case Phrase::TooManyWatches:
        case Phrase::TooManyEvents:
            return RefusalReason::WatchLimit;
        case Phrase::InvalidFrameLength:
        case Phrase::UnknownOpcode:
            return RefusalReason::MalformedRequest;
        case Phrase::ClientIsAhead:
            // A server that merely lags behind the others refuses clients for the same reason.
            if (parseZxid(reason.parts.front().english) > lastZxid) return RefusalReason::ForeignZxid;
            return std::nullopt;
        default:
            return std::nullopt;
    }
}

}  // namespace

ClientMonitor::ClientMonitor(const trace::EnsembleSettings& settings, const SessionDirectory& sessions,
                             const ProcessMonitor& processes, SymptomSink& sink)
    : m_settings(settings),
      m_sessions(sessions),
      m_processes(processes),
      m_sink(sink),
      m_refusals(sink, MaxRefusalPause) {}

trace::EventTypeSet ClientMonitor::eventTypes() {
    using namespace trace;
    return EventTypeSet::of<Applied, ClientCall, TimerFired, SessionExpired, ClientDisconnected, Notice>();
}

void ClientMonitor::apply(const trace::Record& record, TableView tables) {
    if (trace::as<trace::Applied>(record)) {
        const TracedSession* ended = m_sessions.endedSession();
        if (!ended) return;

        if (ended->end == SessionEnd::Expired) onExpired(*ended, record.node);
        m_decisions.erase(ended->id);
    } else if (const auto* call = trace::as<trace::ClientCall>(record)) {
        m_lastCaller = call->session;
    } else if (const auto* fired = trace::as<trace::TimerFired>(record)) {
        if (typeOf(fired->timer).purpose == TimerPurpose::SessionExpiry) m_lastSessionTick[record.node] = record.seq;
    } else if (const auto* expired = trace::as<trace::SessionExpired>(record)) {
        onDecided(record, expired->session);
    } else if (const auto* gone = trace::as<trace::ClientDisconnected>(record)) {
        const Text& reason = tables.text(gone->reason);
        if (reason.phrase == Phrase::SessionExpired) onReturned(gone->session, record.at);
        // A refused TLS handshake also has a notice.
        if (reason.phrase != Phrase::TlsUnsupported) onRefused(record, reason, gone->session);
    } else if (const auto* notice = trace::as<trace::Notice>(record)) {
        const Text& text = tables.text(notice->text);
        if (text.phrase != Phrase::RefusingClient) return;

        const Text& reason = text.parts.back();
        onRefused(record, reason, reason.phrase == Phrase::SaslUnsupported ? m_lastCaller : SessionId{});
    }
}

void ClientMonitor::onDecided(const trace::Record& record, SessionId session) {
    // Without timers, a cause is recorded only if it is a command.
    const bool seesTimers = m_settings.coverage.timers == trace::Evidence::Recorded;
    const bool isTimeout = seesTimers ? record.cause == m_lastSessionTick[record.node] : record.cause == 0;
    m_decisions[session] = {record.at, record.node, !isTimeout && !m_processes.isInGap(record.node)};
}

void ClientMonitor::onExpired(const TracedSession& session, NodeId appliedBy) {
    const auto decided = m_decisions.find(session.id);
    const Decision decision = decided == m_decisions.end() ? Decision{session.endedAt, appliedBy} : decided->second;
    Expiry expiry{.session = session.id,
                  .client = session.client,
                  .timeout = session.timeout,
                  .leader = decision.leader,
                  .isForced = decision.isForced,
                  .ephemeralCount = session.ephemeralCount,
                  .firstEphemeral = session.firstEphemeral};

    const SessionConnection* connection = session.openConnection();
    if (!connection && !session.connections.empty()) {
        connection = &*std::ranges::max_element(session.connections, {}, &SessionConnection::closedAt);

        // A server closes a connection that has been silent for the session's timeout, about when the leader decides.
        const Phrase reason = connection->closeReason.phrase;
        const bool wasOpenUntilTimeout = decision.at - connection->closedAt < m_settings.timeLimits.tick;
        if (!wasOpenUntilTimeout) expiry.disconnectedAt = connection->closedAt;
        expiry.wasDisconnectedByServer = reason == Phrase::ServerStoppedServing || connection->closeReason.empty();
    }
    if (!connection) expiry.disconnectedAt = {};

    const VirtualTime start = decision.isForced ? decision.at : std::max(decision.at - session.timeout, VirtualTime{});
    if (m_expiries.size() == MaxAwaitedClients) m_expiries.pop_front();
    m_expiries.push_back(
        {.node = connection ? connection->server : NodeId{}, .start = start, .end = decision.at, .detail = expiry});
    m_sink.report(m_expiries.back());
}

void ClientMonitor::onReturned(SessionId session, VirtualTime at) {
    const auto isIt = [session](const Symptom& each) { return each.as<Expiry>()->session == session; };
    const auto expiry = std::ranges::find_if(m_expiries, isIt);
    if (expiry == m_expiries.end()) return;

    std::get<Expiry>(expiry->detail).returnedAt = at;
    m_sink.report(*expiry);
    m_expiries.erase(expiry);
}

void ClientMonitor::onRefused(const trace::Record& record, const Text& reason, SessionId session) {
    const std::optional<RefusalReason> refusal = refusalOf(reason, m_sessions.lastZxid());
    if (!refusal) return;

    const ClientProcess& client = m_sessions.ownerOf(session);
    Refusals& refusals = m_refusals.add({*refusal, client.key()}, record.node, record.at, record.at);
    refusals = {*refusal, client, refusals.count + 1, reason.english};
}

}  // namespace qs::analysis
