#include "app/models/expiry_ledger.h"

#include <algorithm>

#include "engine/base/phrases.h"

namespace qs::app {

namespace {

/// Longest time from a refusal to the new session of the same client, and from that session to its name.
constexpr VirtualTime SoonAfter = VirtualTime::ofMs(5000);

}  // namespace

void ExpiryLedger::observe(const trace::Batch& batch, const trace::Tables& tables, const SessionLedger& sessions,
                           const RequestLedger& requests) {
    const auto isOutside = [](const ConnectionSpan* span) { return span && span->outside; };
    for (const trace::Record& r : batch.records) {
        if (const auto* expired = trace::as<trace::SessionExpired>(r)) {
            const SessionId session = expired->session;
            if (std::ranges::count(m_awaited, session, &Event::session) == 0)
                m_awaited.push_back({r.seq, r.at, session, isOutside(sessions.connectionOf(session, r.at))});
        } else if (const auto* gone = trace::as<trace::ClientDisconnected>(r)) {
            if (!gone->session && tables.said(gone->reason).phrase == Phrase::SessionExpired)
                onRefused({r.seq, r.at, {}, isOutside(sessions.connection(gone->connection))});
        } else if (const auto* opened = trace::as<trace::SessionOpened>(r); opened && !m_awaited.empty()) {
            // A session lives on if the leader that found it silent fell before it could end it.
            std::erase_if(m_awaited, [opened](const Event& each) { return each.session == opened->session; });
            if (!opened->resumed) m_nameless.push_back({r.seq, r.at, opened->session});
        }
    }
    std::erase_if(m_nameless, [&](const Event& opened) {
        if (requests.nameOf(opened.session).empty()) return batch.upTo - opened.at > SoonAfter;
        onBack(opened, requests);
        return true;
    });
    std::erase_if(m_awaited, [&batch](const Event& each) { return batch.upTo - each.at > AwaitedFor; });
}

void ExpiryLedger::onRefused(Event refusal) {
    if (std::ranges::count(m_awaited, refusal.outside, &Event::outside) == 1) {
        refusal.session = std::ranges::find(m_awaited, refusal.outside, &Event::outside)->session;
        inform(refusal.session, {ExpiryNews::Kind::Told, refusal.at});
    }
    m_refusals.push_back(refusal);
}

/// A client that opens a new session has had the last refusal before it that belongs to nobody.
void ExpiryLedger::onBack(const Event& opened, const RequestLedger& requests) {
    const auto expired = std::ranges::find_if(m_awaited, [&](const Event& each) {
        return each.seq < opened.seq && requests.nameOf(each.session) == requests.nameOf(opened.session);
    });
    if (expired == m_awaited.end()) return;
    for (auto refusal = m_refusals.rbegin(); refusal != m_refusals.rend(); ++refusal) {
        if (refusal->seq < expired->seq || opened.at - refusal->at > SoonAfter) break;
        if (refusal->session || refusal->seq > opened.seq || refusal->outside != expired->outside) continue;
        refusal->session = expired->session;
        return inform(expired->session, {ExpiryNews::Kind::Told, refusal->at});
    }
    inform(expired->session, {ExpiryNews::Kind::Back, opened.at});
}

void ExpiryLedger::inform(SessionId session, ExpiryNews news) {
    m_news.emplace(session, news);
    std::erase_if(m_awaited, [session](const Event& each) { return each.session == session; });
}

ExpiryNews ExpiryLedger::newsOf(SessionId session, VirtualTime t) const {
    if (const auto known = m_news.find(session); known != m_news.end())
        return known->second.at <= t ? known->second : ExpiryNews{};
    const auto expired = std::ranges::find(m_awaited, session, &Event::session);
    if (expired == m_awaited.end()) return {ExpiryNews::Kind::Perhaps};
    const auto later = std::ranges::upper_bound(m_refusals, expired->seq, {}, &Event::seq);
    const bool mayBeIts = std::any_of(later, m_refusals.end(), [&](const Event& each) {
        return !each.session && each.at <= t && each.outside == expired->outside;
    });
    return {mayBeIts ? ExpiryNews::Kind::Perhaps : ExpiryNews::Kind::None};
}

SessionId ExpiryLedger::refusedBy(std::uint64_t seq) const {
    const auto refusal = std::ranges::lower_bound(m_refusals, seq, {}, &Event::seq);
    return refusal != m_refusals.end() && refusal->seq == seq ? refusal->session : SessionId{};
}

}  // namespace qs::app
