#include "engine/analysis/expiry_tracker.h"

#include <algorithm>

#include "engine/base/containers.h"
#include "engine/base/phrases.h"

namespace qs::analysis {

namespace {

/// The maximum delay between the start of a session and the assignment of its client name.
constexpr VirtualTime MaxMatchDelay = VirtualTime::ofMs(5000);

}  // namespace

void ExpiryTracker::apply(const trace::Record& r) {
    if (const auto* expired = trace::as<trace::SessionExpired>(r)) {
        onExpired(r, expired->session);
    } else if (const auto* call = trace::as<trace::ClientCall>(r); call && !m_running.empty()) {
        if (verbForOpcode(call->opcode) == command::ClientVerb::Close) onClientExited(call->session, r.at);
    } else if (const auto* disconnected = trace::as<trace::ClientDisconnected>(r)) {
        // A partitioned client can be rejected several times, once for each queued connection attempt.
        const bool isFirstNotice = m_tables->translatableText(disconnected->reason).phrase == Phrase::SessionExpired &&
                                   std::ranges::contains(m_unnotifiedExpiries, disconnected->session, &Event::session);
        if (isFirstNotice) recordNotice(disconnected->session, {ExpiryNotice::Kind::Notified, r.at});
    } else if (const auto* opened = trace::as<trace::SessionOpened>(r); opened && !m_unnotifiedExpiries.empty()) {
        // A session survives if the leader that expired it fails before it can close the session.
        std::erase_if(m_unnotifiedExpiries, [opened](const Event& each) { return each.session == opened->session; });
        if (!opened->resumed) m_unnamedSessions.push_back({r.seq, r.at, opened->session});
    }
}

void ExpiryTracker::advance(VirtualTime now) {
    std::erase_if(m_unnamedSessions, [&](const Event& opened) {
        if (m_requests->clientNameOf(opened.session).empty()) return now - opened.at > MaxMatchDelay;
        onNewSession(opened);
        return true;
    });
    for (std::vector<Event>* expiries : {&m_unnotifiedExpiries, &m_running})
        std::erase_if(*expiries, [now](const Event& each) { return now - each.at > ReconnectTimeout; });
}

void ExpiryTracker::onExpired(const trace::Record& record, SessionId session) {
    if (std::ranges::contains(m_unnotifiedExpiries, session, &Event::session)) return;

    const ConnectionSpan* last = m_clients->connectionOf(session, record.at);
    m_unnotifiedExpiries.push_back({record.seq, record.at, session});
    m_running.push_back(m_unnotifiedExpiries.back());

    const bool hasDisconnected = last && last->isClosedByClient && last->closedAt <= record.at;
    const bool isFaulty = m_faults->faultAt(m_requests->clientNameOf(session), record.seq).isActive();
    if (hasDisconnected && !isFaulty) onClientExited(session, last->closedAt);
}

/// Records the exit time for all of the client's expired sessions.
void ExpiryTracker::onClientExited(SessionId session, VirtualTime at) {
    const std::string& name = m_requests->clientNameOf(session);
    std::erase_if(m_running, [&](const Event& each) {
        const bool isSameClient =
            each.session == session || (!name.empty() && m_requests->clientNameOf(each.session) == name);
        if (isSameClient) m_exitTimes.emplace(each.session, at);
        return isSameClient;
    });
}

void ExpiryTracker::onNewSession(const Event& opened) {
    const auto expired = std::ranges::find_if(m_unnotifiedExpiries, [&](const Event& each) {
        return each.seq < opened.seq &&
               m_requests->clientNameOf(each.session) == m_requests->clientNameOf(opened.session);
    });
    if (expired != m_unnotifiedExpiries.end())
        recordNotice(expired->session, {ExpiryNotice::Kind::NewSession, opened.at});
}

void ExpiryTracker::recordNotice(SessionId session, ExpiryNotice notice) {
    m_notices.emplace(session, notice);

    // A client that has reconnected is running, even if it appeared to have exited.
    if (notice.kind == ExpiryNotice::Kind::Notified && m_exitTimes.contains(session)) {
        m_exitTimes.erase(session);
        m_running.push_back(*std::ranges::find(m_unnotifiedExpiries, session, &Event::session));
    }
    std::erase_if(m_unnotifiedExpiries, [session](const Event& each) { return each.session == session; });
}

ExpiryNotice ExpiryTracker::noticeFor(SessionId session, VirtualTime t) const {
    if (auto* known = findValue(m_notices, session)) return known->noticeTime <= t ? *known : ExpiryNotice{};

    const bool isAwaited = std::ranges::contains(m_unnotifiedExpiries, session, &Event::session);
    return {isAwaited ? ExpiryNotice::Kind::None : ExpiryNotice::Kind::Unknown};
}

VirtualTime ExpiryTracker::exitTime(SessionId session) const {
    return valueOr(m_exitTimes, session, VirtualTime::never());
}

}  // namespace qs::analysis
