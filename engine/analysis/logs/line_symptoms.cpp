#include "engine/analysis/logs/line_symptoms.h"

#include <algorithm>

#include "engine/base/containers.h"

namespace qs::analysis {

namespace {

/// Repetitions within this time are one symptom.
constexpr VirtualTime MaxRepetitionPause = VirtualTime::ofMs(60'000);
constexpr std::uint64_t MinAbsurdLength = 0x1000'0000;

VirtualTime durationOf(const LogEntry& entry, std::size_t index) {
    return VirtualTime::ofMs(static_cast<std::int64_t>(std::min<std::uint64_t>(entry.number(index), INT32_MAX)));
}

VirtualTime before(const LogEntry& entry, VirtualTime duration) {
    return std::max(entry.at - duration, VirtualTime{});
}

}  // namespace

/// Extends the latest symptom with this meaning and key, or else adds one.
template <class Detail>
Detail& LineSymptoms::repeat(const LogEntry& entry, const std::string& key, VirtualTime start, Detail detail) {
    const auto [latest, isNew] = m_latest.try_emplace({entry.meaning, key});
    if (isNew || start - m_symptoms[latest->second].end > MaxRepetitionPause) {
        latest->second = m_symptoms.size();
        m_symptoms.push_back({0, entry.server, start, entry.at, std::move(detail), {entry}});
    }

    Symptom& symptom = m_symptoms[latest->second];
    symptom.end = std::max(symptom.end, entry.at + entry.duration);
    return std::get<Detail>(symptom.detail);
}

void LineSymptoms::apply(const LogEntry& entry, bool isDeposed) {
    using enum RefusalReason;
    switch (entry.meaning) {
        case Meaning::SlowFsync: {
            const VirtualTime duration = durationOf(entry, 0);
            SlowDisk& disk =
                repeat(entry, toString(entry.server), before(entry, duration), SlowDisk{.mayBeStall = false});
            if (duration > disk.longest)
                m_symptoms[m_latest.at({entry.meaning, toString(entry.server)})].citations = {entry};
            disk.longest = std::max(disk.longest, duration);
            return;
        }
        case Meaning::Pause:
            return m_symptoms.push_back(
                {0, entry.server, before(entry, durationOf(entry, 0)), entry.at, Stall{}, {entry}});
        case Meaning::DuplicateId:
            repeat(entry, toString(entry.server), entry.at, Misconfiguration{entry.server});
            return;
        case Meaning::UnknownPeer:
            if (!entry.node(0)) return;  // An observer without an ID calls itself -1.

            repeat(entry, entry.values[0], entry.at, Misconfiguration{entry.node(0)});
            if (entry.node(1)) m_symptoms[m_latest.at({entry.meaning, entry.values[0]})].node = entry.node(1);
            return;
        case Meaning::ConnectionLimit:
            return addRefusals(entry, {.reason = ConnectionLimit, .limit = entry.number(1)});
        case Meaning::OversizedRequest:
            // The first bytes of an HTTP request or a TLS handshake look like an enormous length.
            if (entry.number(1) == 0 || entry.number(1) >= MinAbsurdLength)
                return addRefusals(entry, {.reason = MalformedRequest});
            return addRefusals(entry, {.reason = OversizedRequest, .size = entry.number(1), .limit = entry.number(2)});
        case Meaning::NewerZxid: {
            addRefusals(entry, {.reason = ForeignZxid});

            // A follower can be a moment behind, also after an election. A standalone server has the epoch 0.
            const std::uint64_t ownEpoch = Zxid{entry.number(2)}.epoch().value;
            if (ownEpoch == 0 || Zxid{entry.number(1)}.epoch().value > ownEpoch + 1)
                m_foreignClients.insert(entry.host(0));
            return;
        }
        case Meaning::AuthenticationFailed:
            return addRefusals(entry, {.reason = Authentication});
        case Meaning::LeadershipEnded:
            // A leader that resumes after a pause finds that all sessions have timed out, and then that it is alone.
            for (const SessionId id : std::exchange(m_recentExpiries, {})) {
                Session& session = m_sessions[id];
                const bool isRecent = entry.at - session.expiry->at <= m_settings.timeLimits.tick;
                session.isExpiryVoid = session.isExpiryVoid || (isRecent && session.expiry->server == entry.server);
            }
            return;
        default:
            if (entry.meaning >= Meaning::Expiring) applyToSession(entry, isDeposed);
    }
}

void LineSymptoms::addRefusals(const LogEntry& entry, Refusals refusals) {
    refusals.client.address = entry.host(0);
    refusals.message = entry.text;
    repeat(entry, entry.subject(), entry.at, refusals).count += entry.count;
}

void LineSymptoms::applyToSession(const LogEntry& entry, bool isDeposed) {
    const SessionId id{static_cast<std::int64_t>(entry.number(0))};
    Session& session = m_sessions.try_emplace(id, Session{{id}}).first->second;
    TracedSession& traced = session.traced;
    if (!entry.values[1].empty()) traced.client.address = entry.host(1);
    if (!entry.values[2].empty()) traced.timeout = durationOf(entry, 2);

    // A leader closes the sessions that it expires.
    const bool closesExpired = session.expiry && entry.at - session.expiry->at <= m_settings.timeLimits.tick;
    if (entry.meaning == Meaning::SessionClosed && !closesExpired && traced.end == SessionEnd::None) {
        traced.end = SessionEnd::Closed;
        traced.endedAt = entry.at;
    } else if (entry.meaning == Meaning::SessionOpened) {
        traced.openedAt = std::min(traced.openedAt, entry.at);
        session.departure = nullptr;
    } else if (entry.meaning == Meaning::ClientLeft && (!session.expiry || session.isExpiryVoid)) {
        session.departure = &entry;
    } else if (entry.meaning == Meaning::ClientLate && !session.lateReturn) {
        session.lateReturn = &entry;
    } else if (entry.meaning == Meaning::Expiring && (!session.expiry || session.isExpiryVoid)) {
        session.expiry = &entry;
        session.isExpiryVoid = isDeposed;
        m_recentExpiries.push_back(id);
    }
}

Symptom LineSymptoms::expiryOf(const Session& session,
                               const std::map<NodeId, std::vector<VirtualTime>>& lagStarts) const {
    const TracedSession& traced = session.traced;
    const LogEntry& entry = *session.expiry;
    const VirtualTime tick = m_settings.timeLimits.tick;
    Expiry expiry{.session = traced.id, .client = traced.client, .timeout = traced.timeout, .leader = entry.server};
    Symptom out{.node = entry.server, .start = before(entry, traced.timeout), .end = entry.at, .citations = {entry}};

    // The highest byte of the ID is the server that has opened the session. Moves to other servers are not logged, but
    // the client must have moved if that server has been out of service.
    const NodeId opener{static_cast<std::uint16_t>(static_cast<std::uint64_t>(traced.id.value) >> 56U)};
    if (auto* starts = findValue(lagStarts, opener)) {
        const auto first =
            std::ranges::lower_bound(*starts, traced.openedAt.isNever() ? VirtualTime{} : traced.openedAt);
        if (first != starts->end() && *first >= out.start - tick - tick) out.node = opener;
    }

    // After an earlier departure, the client must have returned.
    if (session.departure && session.departure->at >= out.start - tick - tick) {
        out.node = session.departure->server;
        out.citations.push_back(*session.departure);
        expiry.disconnectedAt = session.departure->at;
    }
    if (session.lateReturn) {
        out.citations.push_back(*session.lateReturn);
        expiry.returnedAt = session.lateReturn->at;
    }
    out.detail = std::move(expiry);
    return out;
}

void LineSymptoms::finish(std::vector<Symptom>& symptoms, std::map<SessionId, TracedSession>& sessions) {
    std::map<NodeId, std::vector<VirtualTime>> lagStarts;
    for (const Symptom& symptom : symptoms)
        if (symptom.as<Lag>()) lagStarts[symptom.node].push_back(symptom.start);

    for (auto& [id, session] : m_sessions) {
        if (session.expiry && !session.isExpiryVoid) {
            session.traced.end = SessionEnd::Expired;
            session.traced.endedAt = session.expiry->at;
            symptoms.push_back(expiryOf(session, lagStarts));
        }
        sessions.emplace(id, std::move(session.traced));
    }

    // A server that merely lags behind a client has caught up after syncLimit.
    for (Symptom& symptom : m_symptoms) {
        const auto* refusals = symptom.as<Refusals>();
        const bool mayBeLag = refusals && refusals->reason == RefusalReason::ForeignZxid &&
                              !m_foreignClients.contains(refusals->client.address);
        if (!mayBeLag || symptom.end - symptom.start > m_settings.timeLimits.syncTimeout())
            symptoms.push_back(std::move(symptom));
    }
}

}  // namespace qs::analysis
