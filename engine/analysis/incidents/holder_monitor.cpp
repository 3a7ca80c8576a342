#include "engine/analysis/incidents/holder_monitor.h"

#include <algorithm>
#include <cctype>
#include <ranges>

#include "engine/base/containers.h"
#include "engine/base/phrases.h"

namespace qs::analysis {

namespace {

using Role = Holding::Role;

/// A client that gives something up after this long has not merely taken its turn.
constexpr VirtualTime LongHoldTime = VirtualTime::ofMs(10'000);
/// Events of one session within this time belong together. So does the next holder of what the session has lost.
constexpr VirtualTime MaxEpisodePause = VirtualTime::ofMs(30'000);
/// A client that has waited for a lease gets it within this time after one is free.
constexpr VirtualTime MaxWakeupTime = VirtualTime::ofMs(1000);
/// What a client does within this time after it has reconnected is its reaction to the disconnect.
constexpr VirtualTime MaxReconnectReaction = VirtualTime::ofMs(2000);
/// A process can keep running long after its session has expired.
constexpr VirtualTime MaxUnawareTime = VirtualTime::ofMs(600'000);
constexpr VirtualTime MaxDisconnectPause = VirtualTime::ofMs(1000);

/// Whether the name has one of the words that Flink, Solr, HBase, Kafka and Hadoop use for elections.
bool namesElection(std::string_view name) {
    static constexpr std::array<std::string_view, 11> Words{"leader",   "leaders",    "leadership", "elect",
                                                            "election", "elections",  "elector",    "master",
                                                            "masters",  "controller", "primary"};
    const auto isInWord = [](unsigned char left, unsigned char right) {
        return std::isalpha(left) != 0 && std::isalpha(right) != 0 &&
               (std::isupper(left) != 0 || std::islower(right) != 0);
    };
    const auto toLower = [](unsigned char letter) { return std::tolower(letter); };

    for (const auto word : name | std::views::chunk_by(isInWord))
        for (const std::string_view known : Words)
            if (std::ranges::equal(word, known, {}, toLower)) return true;
    return false;
}

/// Whether `next` has got what `lost` had, instead of something that both could have had.
bool succeeds(const Claim& next, const Holding& lost, VirtualTime now) {
    if (next.kind == Claim::Kind::Lease) return now - lost.lostAt <= MaxWakeupTime;

    const auto contender = recipes::parseContender(tree::baseName(lost.znode));
    return !next.isReader() || !contender || contender->kind != recipes::LockContender::Kind::Reader;
}

/// Adds the claim to the list unless it is there, and returns its entry. Returns null if the list is full.
Holding* holdingOf(Disruption& disruption, const Claim& claim) {
    std::vector<Holding>& holdings = disruption.holdings;
    const auto isSame = [&claim](const Holding& each) {
        return each.znode == claim.znode && each.end == Claim::End::None;
    };
    if (const auto known = std::ranges::find_if(holdings, isSame); known != holdings.end()) return &*known;

    const Role role = roleOf(claim);
    const auto place = std::ranges::upper_bound(holdings, role, {}, &Holding::role) - holdings.begin();
    if (place == Disruption::MaxHoldings) return nullptr;

    if (holdings.size() == Disruption::MaxHoldings) holdings.pop_back();
    const Holding added{.role = role,
                        .path = role == Role::Registration ? claim.znode : claim.path,
                        .znode = claim.znode,
                        .since = role == Role::Registration ? claim.createdAt : claim.acquiredAt};
    return &*holdings.insert(holdings.begin() + place, added);
}

/// Whether the claim gives its client something, as opposed to a place in a queue.
bool isHeld(const Claim& claim) {
    return !claim.acquiredAt.isNever() || roleOf(claim) == Role::Registration;
}

bool isLong(const Holding& holding) {
    return holding.lostAt - holding.since >= LongHoldTime;
}

/// Whether a holding that its client has lost makes an episode more than routine. An expiry is a symptom anyway.
bool isNotable(const Holding& holding, const Disruption& disruption) {
    const bool hasChangedHands = disruption.hasChangedHands(holding);
    switch (holding.end) {
        case Claim::End::None:
            return false;
        case Claim::End::Expired:
            return holding.role != Role::Registration || hasChangedHands;
        case Claim::End::Deleted:
            return holding.role != Role::Registration || isLong(holding);
        case Claim::End::Closed:
            if (holding.role == Role::Registration) return isLong(holding) && holding.wasWatched;
            return hasChangedHands && (holding.role == Role::Leadership || isLong(holding));
        case Claim::End::Released:
            break;
    }

    return holding.role == Role::Leadership && hasChangedHands &&
           (isLong(holding) || disruption.hasShutDownAfter(holding));
}

}  // namespace

Holding::Role roleOf(const Claim& claim) {
    const std::string_view name = tree::baseName(claim.path);
    if (claim.kind == Claim::Kind::Single) {
        if (isUsualElectionName(name) || (claim.isContended && namesElection(name))) return Role::Leadership;
        return claim.isContended ? Role::Lock : Role::Registration;
    }

    const bool isElection = namesElection(name) || tree::baseName(claim.znode).contains("-latch-");
    if (!claim.hasRecipeName() && !claim.isContended) return isElection ? Role::Leadership : Role::Registration;
    return isElection || namesElection(tree::baseName(tree::parentPath(claim.path))) ? Role::Leadership : Role::Lock;
}

HolderMonitor::HolderMonitor(const ClientDirectory& clients, SymptomSink& sink)
    : m_clients(clients), m_sink(sink), m_locks(clients, Retention::Present), m_disconnects(sink, MaxDisconnectPause) {}

void HolderMonitor::apply(const trace::Record& record, TableView tables) {
    m_locks.apply(record, tables);

    for (const ConnectionSpan& connection : m_clients.justClosed()) {
        const TracedSession& session = m_clients.session(connection.session);
        const bool hasMovedOn = session.connections.empty() || session.connections.back().id != connection.id;
        if (!hasMovedOn && session.end == SessionEnd::None && !session.isClosing) onDisconnected(connection, record.at);
    }
    if (const auto* opened = trace::as<trace::SessionOpened>(record); opened && opened->resumed)
        onResumed(opened->session, record.at);

    for (const Claim& claim : m_locks.justEnded())
        // A cluster that starts from its disks commits old transactions again, whose sessions this run does not know.
        if (isHeld(claim) && m_clients.find(claim.session)) onLost(claim, record.at);
    for (const Claim* claim : m_locks.justAcquired())
        onAcquired(*claim, record.at);
    for (const TracedSession* ended : m_clients.justEnded()) {
        Episode* episode = findValue(m_episodes, ended->id);
        if (!episode) continue;

        if (ended->end == SessionEnd::Closed) episode->detail().closedAt = record.at;
        if (episode->symptom.isOngoing()) episode->symptom.end = record.at;
        m_touched.insert(ended->id);
    }

    if (const auto* fired = trace::as<trace::WatchFired>(record); fired && !m_vacancies.empty())
        onWatchFired(fired->session, tables.text(fired->path).english, record.at);
    if (!m_touched.empty()) reportChanges();
}

HolderMonitor::Episode& HolderMonitor::episodeOf(SessionId session, VirtualTime now) {
    const auto [found, isNew] = m_episodes.try_emplace(session);
    Episode& episode = found->second;
    if (isNew) episode.symptom = {.start = now, .end = now, .detail = Disruption{.session = session}};
    episode.detail().client = m_clients.ownerOf(session);
    touch(episode, now);
    return episode;
}

void HolderMonitor::touch(Episode& episode, VirtualTime now) {
    episode.lastEventAt = now;
    episode.symptom.end = std::max(episode.symptom.end, now);
    m_touched.insert(episode.detail().session);
}

// --- Connections -----------------------------------------------------------------------------------------------------

/// The connection is still open if the client has resumed its session elsewhere before the server noticed anything.
void HolderMonitor::onDisconnected(const ConnectionSpan& connection, VirtualTime now) {
    const TracedSession& session = m_clients.session(connection.session);
    const Phrase reason = connection.closeReason.phrase;
    const bool isByClient = reason == Phrase::ClientClosed || reason == Phrase::ClientIdle;
    if (!isByClient) {
        Disconnects& all = m_disconnects.add(connection.node, connection.node, now, now);
        const bool isListed = std::ranges::contains(all.clients, session.client.handle(), &ClientProcess::handle);
        if (!isListed && all.clients.size() == Disconnects::MaxClients) all.hasMore = true;
        if (!isListed && !all.hasMore) all.clients.push_back(session.client);
    }

    std::vector<const Claim*> held = m_locks.claimsOf(session.id);
    std::erase_if(held, [](const Claim* each) { return !isHeld(*each) || roleOf(*each) == Role::Registration; });
    if (held.empty()) return;

    m_episodes.erase(session.id);
    Episode& episode = episodeOf(session.id, now);
    episode.isNotable = true;
    episode.symptom.node = connection.node;
    episode.symptom.end = VirtualTime::never();

    Disruption& disruption = episode.detail();
    disruption.disconnectedAt = now;
    disruption.timeout = session.timeout;
    disruption.wasDisconnectedByServer = !isByClient && !connection.isOpen();
    disruption.closeReason = connection.closeReason;
    for (const Claim* claim : held)
        holdingOf(disruption, *claim);
}

void HolderMonitor::onResumed(SessionId id, VirtualTime now) {
    const TracedSession& session = m_clients.session(id);
    if (session.connections.size() < 2 || session.end != SessionEnd::None) return;

    const ConnectionSpan& previous = *std::prev(session.connections.end(), 2);
    if (previous.isOpen()) onDisconnected(previous, now);

    Episode* episode = findValue(m_episodes, id);
    if (!episode || !episode->symptom.isOngoing()) return;

    episode->detail().resumedAt = now;
    episode->symptom.end = now;
    touch(*episode, now);
}

// --- Claims ----------------------------------------------------------------------------------------------------------

bool HolderMonitor::Episode::isUnrelatedTo(const Claim& lost, VirtualTime now) const {
    if (symptom.isOngoing()) return false;

    const bool hasRecovered =
        !symptom.as<Disruption>()->resumedAt.isNever() && now - lastEventAt > MaxReconnectReaction;
    // Two processes can delete each other's znodes many times per second.
    const bool isNextTerm =
        roleOf(lost) == Role::Leadership && lost.createdAt >= symptom.start && lost.end != Claim::End::Deleted;
    return hasRecovered || isNextTerm;
}

void HolderMonitor::onLost(const Claim& claim, VirtualTime now) {
    Episode* known = findValue(m_episodes, claim.session);
    if (known && known->isUnrelatedTo(claim, now)) {
        m_episodes.erase(claim.session);
        known = nullptr;
    }

    const bool isAfterTrouble = known && known->isNotable;
    if (claim.end == Claim::End::Released) {
        // A client often resigns because it was disconnected. It would have released a busy lock anyway.
        const bool wasLongHeld = now - std::min(claim.acquiredAt, now) >= LongHoldTime;
        const bool wasAffected = isAfterTrouble && claim.createdAt <= known->symptom.start;
        const bool isLeadership = roleOf(claim) == Role::Leadership;
        if (isAfterTrouble ? !wasAffected || !(isLeadership || wasLongHeld) : !isLeadership) return;
    }

    // The routine of a session is not a part of its next episode.
    if (known && !known->isNotable && now - known->lastEventAt > Disruption::MaxShutdownTime)
        m_episodes.erase(claim.session);

    Disruption& disruption = episodeOf(claim.session, now).detail();
    Holding* holding = holdingOf(disruption, claim);
    if (!holding) return;

    holding->end = claim.end;
    holding->lostAt = now;
    if (claim.end == Claim::End::Deleted) holding->deleter = m_clients.ownerOf(claim.deletedBy);

    // A lock can pass to a client that is gone.
    const ConnectionSpan* connection = m_clients.connectionOf(claim.session, now);
    holding->wasKnownToClient = !connection || connection->closedAt >= holding->since;

    m_vacancies.emplace(holding->path, claim.session);
    m_vacancies.emplace(holding->znode, claim.session);
    m_vacancies.emplace(tree::parentPath(holding->znode), claim.session);
}

void HolderMonitor::forEachVacancy(const std::string& path, VirtualTime now, auto change) {
    for (auto each = m_vacancies.lower_bound({path, SessionId{INT64_MIN}});
         each != m_vacancies.end() && each->first == path;) {
        Episode* episode = findValue(m_episodes, each->second);
        bool isVacant = false;
        for (Holding& holding : episode ? std::span(episode->detail().holdings) : std::span<Holding>()) {
            const bool isAtPath =
                holding.path == path || holding.znode == path || tree::parentPath(holding.znode) == path;
            if (!isAtPath || holding.lostAt.isNever() || now - holding.lostAt > MaxEpisodePause) continue;

            change(*episode, holding);

            // The watches on the parent of a registration matter only until one has fired.
            const bool isSettled = holding.path != path && holding.role == Role::Registration && holding.wasWatched;
            isVacant = isVacant || (!isSettled && holding.takenOverAt.isNever());
        }
        each = isVacant ? std::next(each) : m_vacancies.erase(each);
    }
}

void HolderMonitor::onAcquired(const Claim& claim, VirtualTime now) {
    forEachVacancy(claim.path, now, [&](Episode& episode, Holding& holding) {
        if (holding.path != claim.path || !holding.takenOverAt.isNever() || !succeeds(claim, holding, now)) return;

        holding.successor = m_clients.ownerOf(claim.session);
        holding.takenOverAt = now;
        touch(episode, now);
    });

    // A client that leads often starts afresh each time.
    const Episode* own = findValue(m_episodes, claim.session);
    const bool isRoutine = own && !own->isNotable && !m_touched.contains(claim.session);
    if (isRoutine && roleOf(claim) == Role::Leadership) m_episodes.erase(claim.session);
}

void HolderMonitor::onWatchFired(SessionId watcher, const std::string& path, VirtualTime now) {
    forEachVacancy(path, now, [&](Episode& episode, Holding& holding) {
        const Disruption& disruption = episode.detail();
        if (holding.wasWatched || m_clients.ownerOf(watcher).handle() == disruption.client.handle()) return;

        holding.wasWatched = true;
        m_touched.insert(disruption.session);
    });
}

// --- Reports ---------------------------------------------------------------------------------------------------------

void HolderMonitor::reportChanges() {
    for (const SessionId session : std::exchange(m_touched, {})) {
        Episode* episode = findValue(m_episodes, session);
        if (!episode) continue;

        const Disruption& disruption = episode->detail();
        if (std::ranges::any_of(disruption.holdings, [&](const Holding& each) { return isNotable(each, disruption); }))
            episode->isNotable = true;
        if (episode->isNotable) m_sink.report(episode->symptom);
    }
}

/// A watch event shows nothing, because a client can watch a lock for other purposes.
VirtualTime HolderMonitor::retryTime(SessionId session, const Holding& lost) const {
    const VirtualTime refusedAt = valueOr(m_locks.rivalsFor(lost.path), session, VirtualTime::never());
    VirtualTime out = refusedAt >= lost.lostAt ? refusedAt : VirtualTime::never();
    for (const Claim* claim : m_locks.claimsOf(session))
        if (claim->path == lost.path && claim->createdAt >= lost.lostAt) out = std::min(out, claim->createdAt);
    return out;
}

void HolderMonitor::check(VirtualTime now) {
    m_disconnects.flush(now);

    for (auto each = m_episodes.begin(); each != m_episodes.end();) {
        Episode& episode = each->second;
        Disruption& disruption = episode.detail();
        const TracedSession& session = m_clients.session(each->first);
        if (episode.isNotable && disruption.mainHolding().end == Claim::End::Deleted && disruption.awareAt.isNever()) {
            disruption.awareAt = retryTime(each->first, disruption.mainHolding());
            if (!disruption.awareAt.isNever()) m_sink.report(episode.symptom);
        }

        const bool mayBeUnaware =
            session.end == SessionEnd::Expired || (session.end == SessionEnd::None && disruption.overlap());
        const bool isUnaware =
            episode.isNotable && mayBeUnaware && disruption.awareAt.isNever() && disruption.restartedAt.isNever();
        if (isUnaware && !std::min(session.notifiedAt, session.replacedAt).isNever()) {
            disruption.awareAt = session.awareAt();
            if (session.isReplacedByRestart) disruption.restartedAt = session.replacedAt;
            m_sink.report(episode.symptom);
        }

        const VirtualTime maxPause = isUnaware ? MaxUnawareTime : MaxEpisodePause;
        const bool isOver = !episode.symptom.isOngoing() && now - episode.lastEventAt > maxPause;
        each = isOver ? m_episodes.erase(each) : std::next(each);
    }
    std::erase_if(m_vacancies, [this](const auto& each) { return !m_episodes.contains(each.second); });
}

}  // namespace qs::analysis
