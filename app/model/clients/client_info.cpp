#include "app/model/clients/client_info.h"

#include <QCoreApplication>
#include <algorithm>
#include <cmath>
#include <utility>

#include "app/common/strings/to_qstring.h"
#include "app/model/clients/gui_client.h"
#include "engine/base/containers.h"

namespace qs::model {

namespace {

struct SessionText {
    Q_DECLARE_TR_FUNCTIONS(SessionLifetime)
};

/// Returns the time at which the connection was closed or either end was frozen, or never() if it is still active.
VirtualTime inactiveSince(const analysis::ConnectionSpan& span, const TraceIndex& index,
                          const analysis::ClientDirectory& clientDirectory) {
    const VirtualTime now = index.now();
    if (!span.isOpenAt(now)) return span.closedAt;

    const bool isServerFrozen = index.node(span.node).isFrozen;
    // A frozen built-in client keeps its connection but stops sending pings.
    const RecipeClient* client = index.shownState().recipes().clientOf(span.session);
    const bool isClientFrozen = client && client->state == trace::ClientProcessState::Frozen;
    if (!isServerFrozen && !isClientFrozen) return VirtualTime::never();

    const FaultSpan* freeze = index.intervals().lastFault(FaultKind::Frozen, span.node, {}, UINT64_MAX);
    const VirtualTime frozenAt = isServerFrozen ? freeze->beginAt : client->stateSince;
    return std::max(std::min(frozenAt, now), clientDirectory.session(span.session).lastDisconnectTime(now));
}

}  // namespace

ClientInfo::ClientInfo(TraceIndex& index)
    : sessions(index.clientDirectory()),
      requests(sessions, index.tables()),
      locks(sessions, analysis::Retention::History),
      calls(index, requests),
      m_index(index) {
    index.attach(*this);
    connect(&index, &TraceIndex::aboutToRestart, this, &ClientInfo::prepareRestart);
}

void ClientInfo::prepareRestart(bool isContinuous) {
    m_isContinuous = isContinuous;
    if (isContinuous) {
        requests.forgetTables();
    } else {
        // Whoever waits for a response must not wait forever, because the response may be among the skipped records.
        for (analysis::RequestOutcome& request : requests.unansweredRequests()) {
            request.isOutcomeKnown = false;
            m_responses.push_back(std::move(request));
        }
        requests = analysis::RequestTracker(sessions, m_index.tables());
    }

    locks = analysis::LockTracker(sessions, analysis::Retention::History);
    calls = CallList(m_index, requests);
    m_reportedWatches = 0;
}

void ClientInfo::restore(const trace::Checkpoint& checkpoint) {
    if (!m_isContinuous) requests.restore(checkpoint);
    locks.restore(checkpoint, m_index.tables());
}

void ClientInfo::apply(const trace::Record& record) {
    if (m_index.isReplayed(record)) {
        requests.trackStoredData(record);
    } else {
        requests.apply(record);
    }

    if (record.seq > m_newestSeq) {
        m_newestSeq = record.seq;
        m_responses.append_range(requests.responses());
    } else {
        m_reportedWatches = sessions.watchEvents().size();
    }

    locks.apply(record, m_index.tables());
    calls.apply(record);
}

void ClientInfo::setReplaying(bool on) {
    m_newestSeq = on ? UINT64_MAX : m_index.records().lastSeq();
}

void ClientInfo::finishBatch() {
    for (const analysis::RequestOutcome& response : std::exchange(m_responses, {}))
        emit responseReceived(response);

    const std::size_t first = std::exchange(m_reportedWatches, sessions.watchEvents().size());
    if (m_reportedWatches > first) emit watchesFired(first);
}

SessionLifetime sessionLifetime(SessionId session, std::int32_t timeoutMs, const TraceIndex& index,
                                const ClientInfo& clients) {
    using enum SessionLifetime::State;
    const analysis::ClientDirectory& clientDirectory = clients.sessions;
    const VirtualTime now = index.now();
    const VirtualTime timeout = VirtualTime::ofMs(timeoutMs);
    if (clientDirectory.expiredAt(session) <= now) return {Expired, {}};
    if (!index.leader()) return {NoLeader, timeout};

    const analysis::ConnectionSpan* span = clientDirectory.connectionOf(session, now);
    SessionLifetime out{Renewed, timeout};
    VirtualTime since;
    if (span) {
        const std::string nameAtCursor =
            clients.requests.directory().nameAt(clients.requests.clientNameOf(session), index.shownState().seq());
        const VirtualTime cut = index.intervals().clientFaults().cutTime(nameAtCursor, span->node, now);
        out.isPartitioned = !cut.isNever();
        out.isExternal = span->isExternal;
        since = std::min(inactiveSince(*span, index, clientDirectory), std::max(cut, span->openedAt));
    }
    if (since.isNever()) return out;

    // A new leader restarts the timeout.
    const VirtualTime leaderSince = index.intervals().roles().lastLeaderStartTime(now);
    if (!leaderSince.isNever()) since = std::max(since, leaderSince);

    out.state = Expiring;
    out.remaining = std::max(since + timeout - now, VirtualTime{});
    return out;
}

QString lifetimeText(const SessionLifetime& lifetime) {
    const double remaining = static_cast<double>(lifetime.remaining.us) / 1e6;
    const QString seconds =
        lifetime.isExternal ? u'~' + QString::number(std::ceil(remaining)) : QString::number(remaining, 'f', 1);

    using enum SessionLifetime::State;
    switch (lifetime.state) {
        case Renewed:
            return SessionText::tr("connected");
        case Expiring:
            if (lifetime.remaining.us == 0) return SessionText::tr("about to expire");
            return (lifetime.isPartitioned ? SessionText::tr("isolated, %1 s left")
                                           : SessionText::tr("expires in %1 s"))
                .arg(seconds);
        case NoLeader:
            return SessionText::tr("paused: no leader");
        case Expired:
            return lifetime.isPartitioned ? SessionText::tr("isolated, expired") : SessionText::tr("expired");
    }
    return {};
}

QString sessionName(SessionId session, const analysis::RequestTracker& requests) {
    const QString name = shortSessionName(session, requests);
    return name == toQString(session) ? name : QStringLiteral("%1 (%2)").arg(name, toQString(session));
}

QString shortSessionName(SessionId session, const analysis::RequestTracker& requests) {
    const QString name = clientName(session, requests);
    return name.isEmpty() ? toQString(session) : name;
}

QString clientName(SessionId session, const analysis::RequestTracker& requests) {
    const std::string& client = requests.builtInClientNameOf(session);
    if (isGuiClient(client)) return SessionText::tr("client \"%1\"").arg(toQString(client));
    if (!client.empty()) return SessionText::tr("client %1").arg(toQString(client));
    return toQString(requests.externalName(session));
}

QString clientListName(SessionId session, const analysis::RequestTracker& requests) {
    // A restarted program has the name of its predecessor.
    const analysis::ClientProcess& owner = requests.directory().ownerOf(session);
    if (!owner.label.empty()) return toQString(owner.label + " · " + owner.name);

    const std::string& name = requests.clientNameOf(session);
    return name.empty() ? toQString(session) : clientListName(name);
}

QString capitalizedClientName(const std::string& client) {
    return (isGuiClient(client) ? SessionText::tr("Client \"%1\"") : SessionText::tr("Client %1"))
        .arg(toQString(client));
}

QString clientListName(const std::string& client) {
    return isGuiClient(client) ? SessionText::tr("you", "a client in a list") : toQString(client);
}

}  // namespace qs::model

#include "moc_client_info.cpp"
