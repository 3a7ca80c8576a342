#include "app/model/clients/expiry_tracker.h"

#include <algorithm>

#include "engine/base/phrases.h"

namespace qs::app {

namespace {

/// Longest time from a refusal to the new session of the same client, and from that session to its name.
constexpr VirtualTime SoonAfter = VirtualTime::ofMs(5000);

bool isExternal(const ConnectionSpan* span) {
    return span && span->external;
}

}  // namespace

void ExpiryTracker::apply(const trace::Record& r) {
    if (const auto* expired = trace::as<trace::SessionExpired>(r)) {
        onExpired(r, expired->session);
    } else if (const auto* call = trace::as<trace::ClientCall>(r); call && !m_running.empty()) {
        if (verbOf(call->opcode) == command::ClientVerb::Close) onEnded(call->session, r.at);
    } else if (const auto* gone = trace::as<trace::ClientDisconnected>(r)) {
        if (!gone->session && m_index.tables().translatableText(gone->reason).phrase == Phrase::SessionExpired)
            onRefused({r.seq, r.at, {}, isExternal(m_index.clientIndex().connection(gone->connection))});
    } else if (const auto* opened = trace::as<trace::SessionOpened>(r); opened && !m_awaited.empty()) {
        // A session survives if the leader that expired it fails before it can close the session.
        std::erase_if(m_awaited, [opened](const Event& each) { return each.session == opened->session; });
        if (!opened->resumed) m_nameless.push_back({r.seq, r.at, opened->session});
    }
}

void ExpiryTracker::advance(VirtualTime now) {
    std::erase_if(m_nameless, [&](const Event& opened) {
        if (m_requests.nameOf(opened.session).empty()) return now - opened.at > SoonAfter;
        onBack(opened);
        return true;
    });
    for (std::vector<Event>* expiries : {&m_awaited, &m_running})
        std::erase_if(*expiries, [now](const Event& each) { return now - each.at > AwaitedFor; });
}

void ExpiryTracker::onExpired(const trace::Record& record, SessionId session) {
    if (std::ranges::count(m_awaited, session, &Event::session) != 0) return;
    const ConnectionSpan* last = m_index.clientIndex().connectionOf(session, record.at);
    m_awaited.push_back({record.seq, record.at, session, isExternal(last)});
    m_running.push_back(m_awaited.back());
    const bool isFaulty = m_index.intervals().clientFault(m_requests.nameOf(session), record.seq).any();
    if (last && last->isLeft && last->to <= record.at && !isFaulty) onEnded(session, last->to);
}

/// The end of a program counts for all of its sessions that have expired.
void ExpiryTracker::onEnded(SessionId session, VirtualTime at) {
    const std::string& name = m_requests.nameOf(session);
    std::erase_if(m_running, [&](const Event& each) {
        const bool isIts = each.session == session || (!name.empty() && m_requests.nameOf(each.session) == name);
        if (isIts) m_ends.emplace(each.session, at);
        return isIts;
    });
}

/// A client that was cut off is refused for each of its attempts that have waited. A program that seems to have ended
/// counts only if no other one can have asked.
void ExpiryTracker::onRefused(Event refusal) {
    std::vector<SessionId> running;
    std::vector<SessionId> ended;
    for (const Event& each : m_awaited)
        if (each.external == refusal.external)
            (m_ends.contains(each.session) ? ended : running).push_back(each.session);
    const Event* last = m_refusals.empty() ? nullptr : &m_refusals.back();
    const bool follows =
        last && last->session && last->external == refusal.external && refusal.at - last->at <= SoonAfter;
    if (running.empty() && follows) {
        refusal.session = last->session;
    } else if (const std::vector<SessionId>& askers = running.empty() ? ended : running; askers.size() == 1) {
        refusal.session = askers.front();
        inform(refusal.session, {ExpiryNews::Kind::Told, refusal.at});
    }
    m_refusals.push_back(refusal);
}

/// A client that opens a new session has had the last refusal before it that belongs to nobody.
void ExpiryTracker::onBack(const Event& opened) {
    const auto expired = std::ranges::find_if(m_awaited, [&](const Event& each) {
        return each.seq < opened.seq && m_requests.nameOf(each.session) == m_requests.nameOf(opened.session);
    });
    if (expired == m_awaited.end()) return;
    for (auto refusal = m_refusals.rbegin(); refusal != m_refusals.rend(); ++refusal) {
        if (refusal->seq < expired->seq || opened.at - refusal->at > SoonAfter) break;
        if (refusal->session || refusal->seq > opened.seq || refusal->external != expired->external) continue;
        refusal->session = expired->session;
        return inform(expired->session, {ExpiryNews::Kind::Told, refusal->at});
    }
    inform(expired->session, {ExpiryNews::Kind::Back, opened.at});
}

void ExpiryTracker::inform(SessionId session, ExpiryNews news) {
    m_news.emplace(session, news);
    if (news.kind == ExpiryNews::Kind::Told && m_ends.erase(session) != 0)  // it has asked, so it runs
        m_running.push_back(*std::ranges::find(m_awaited, session, &Event::session));
    std::erase_if(m_awaited, [session](const Event& each) { return each.session == session; });
}

ExpiryNews ExpiryTracker::newsOf(SessionId session, VirtualTime t) const {
    if (const auto known = m_news.find(session); known != m_news.end())
        return known->second.at <= t ? known->second : ExpiryNews{};
    const auto expired = std::ranges::find(m_awaited, session, &Event::session);
    if (expired == m_awaited.end()) return {ExpiryNews::Kind::Perhaps};
    const auto later = std::ranges::upper_bound(m_refusals, expired->seq, {}, &Event::seq);
    const bool mayBeIts = std::any_of(later, m_refusals.end(), [&](const Event& each) {
        return !each.session && each.at <= t && each.external == expired->external;
    });
    return {mayBeIts ? ExpiryNews::Kind::Perhaps : ExpiryNews::Kind::None};
}

VirtualTime ExpiryTracker::endOf(SessionId session) const {
    const auto end = m_ends.find(session);
    return end == m_ends.end() ? VirtualTime::never() : end->second;
}

SessionId ExpiryTracker::refusedBy(std::uint64_t seq) const {
    const auto refusal = std::ranges::lower_bound(m_refusals, seq, {}, &Event::seq);
    return refusal != m_refusals.end() && refusal->seq == seq ? refusal->session : SessionId{};
}

}  // namespace qs::app
