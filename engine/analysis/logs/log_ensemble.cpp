#include "engine/analysis/logs/log_ensemble.h"

#include <algorithm>

namespace qs::analysis {

namespace {

/// The servers of an ensemble start within this time of each other.
constexpr VirtualTime MaxStartupTime = VirtualTime::ofMs(60'000);
/// No JVM starts faster.
constexpr VirtualTime MinRestartTime = VirtualTime::ofMs(200);
/// What several servers log about one event is this close.
constexpr VirtualTime SameMoment = VirtualTime::ofMs(1000);

bool isRecent(const LogEntry* entry, Meaning meaning, VirtualTime now, VirtualTime maxAge = SameMoment) {
    return entry && entry->meaning == meaning && now - entry->at < maxAge;
}

}  // namespace

LogEnsemble::LogEnsemble(const ServerLogs& logs, const trace::EnsembleSettings& settings)
    : m_logs(logs), m_settings(settings) {
    for (const LogEntry& entry : logs.entries) {
        File& file = m_files[entry.file];
        const bool isLaterVersion =
            entry.meaning == Meaning::Version && (entry.values[0].empty() || entry.values[0] >= "3.5");
        file.logsUpToDate = file.logsUpToDate || isLaterVersion || entry.meaning == Meaning::UpToDate;
        file.end = entry.at;
    }
    assumeInitialRoles();
}

/// A rotated log begins while its server is serving. How that ends shows which role it had.
void LogEnsemble::assumeInitialRoles() {
    std::map<NodeId, const LogEntry*> firstRoleEntries;
    for (const LogEntry& entry : m_logs.entries)
        if (entry.isAboutRole() || entry.meaning == Meaning::Expiring)
            firstRoleEntries.try_emplace(entry.server, &entry);

    NodeSet followers;
    const LogEntry* firstLoss = nullptr;
    for (const auto& [node, first] : firstRoleEntries) {
        using enum Meaning;
        const bool isOfLeader = first->meaning == LearnerLost || first->meaning == LeadershipEnded ||
                                first->meaning == EpochExhausted ||
                                (first->meaning == Expiring && m_settings.membership.voters.size() > 1);
        const bool isNamed = !std::ranges::contains(m_logs.anonymous, node, &Citation::server);
        if (isOfLeader && isNamed && (!m_leader || first->at < firstRoleEntries[m_leader]->at)) m_leader = node;
        if (first->meaning != LeaderLost) continue;

        followers.insert(node);
        if (!firstLoss || first->at < firstLoss->at) firstLoss = first;
    }
    if (!m_leader && firstLoss) m_leader = leaderBefore(*firstLoss, followers);

    for (const auto& [node, periods] : m_logs.activity) {
        const LogEntry* first = firstRoleEntries[node];
        const bool isRestart =
            first && first->meaning == Meaning::Started && first->at - periods.front().start > MaxStartupTime;
        const bool hasRole = node == m_leader || followers.contains(node);
        if (first && !isRestart && !hasRole && first->meaning != Meaning::Expiring) continue;

        m_servers[node].wasSeen = m_servers[node].isServing = true;
        m_servers[node].leader = m_leader;
        if (hasRole)
            setHeldRole(node, periods.front().start,
                        {node == m_leader ? trace::Role::Leading : trace::Role::Following, m_leader});
    }
    if (m_leader) m_servers[m_leader].wasSeen = m_servers[m_leader].isServing = true;
}

NodeId LogEnsemble::leaderBefore(const LogEntry& loss, NodeSet followers) const {
    NodeSet closed;
    NodeSet silent = m_settings.membership.voters.without(followers);
    const auto first = std::ranges::lower_bound(m_logs.entries, loss.at - SameMoment, {}, &LogEntry::at);
    for (auto entry = first; entry != m_logs.entries.end() && entry->at <= loss.at + SameMoment; ++entry) {
        const NodeId peer = entry->node(0);
        if (entry->meaning == Meaning::PeerClosed && peer && entry->mentions("EOFException")) closed.insert(peer);
        if (entry->meaning != Meaning::Vote || !peer || !silent.contains(peer)) continue;

        if (entry->values[1] == "LEADING") return peer;
        silent.erase(peer);
    }

    // The leader has closed all its connections, or it is the only voter that takes no part in the election.
    closed = closed.without(followers);
    if (closed.size() == 1) return closed.nodes().front();
    return silent.size() == 1 && m_settings.membership.voters.size() > 2 ? silent.nodes().front() : NodeId{};
}

void LogEnsemble::begin(Ongoing& ongoing, NodeId node, VirtualTime start, Symptom::Detail detail,
                        const LogEntry& evidence) {
    if (!ongoing) {
        ongoing = m_symptoms.size();
        m_symptoms.push_back({.node = node, .start = std::max(start, VirtualTime{}), .detail = std::move(detail)});
    }
    cite(*ongoing, evidence);
}

void LogEnsemble::cite(std::size_t symptom, const LogEntry& evidence) {
    std::vector<Citation>& citations = m_symptoms[symptom].citations;
    const auto isSimilar = [&evidence](const Citation& each) { return each.text == evidence.text; };
    if (citations.size() < MaxCitations && std::ranges::none_of(citations, isSimilar)) citations.push_back(evidence);
}

void LogEnsemble::end(Ongoing& ongoing, VirtualTime time) {
    if (ongoing) m_symptoms[*ongoing].end = std::max(time, m_symptoms[*ongoing].start);
    ongoing.reset();
}

void LogEnsemble::apply(const LogEntry& entry) {
    confirmDisappearances(entry.at);
    if (entry.meaning == Meaning::DuplicateId) return;  // It may come from the second server with the ID.

    if (entry.meaning == Meaning::Started && entry.at > m_filesEnd && m_servers.size() > 1) forgetServers(entry);
    m_filesEnd = std::max(m_filesEnd, m_files.at(entry.file).end);

    Server& server = m_servers[entry.server];
    if (entry.meaning == Meaning::Started) onStarted(entry, server);
    end(server.stall, entry.at);
    server.disappearance = nullptr;
    server.wasSeen = true;

    if (entry.meaning == Meaning::Vote) onVote(entry, server);
    if (entry.meaning == Meaning::LearnerJoined && entry.node(0)) noteAlive(entry.node(0), entry.at);
    if (entry.meaning == Meaning::PeerClosed) onPeerClosed(entry);
    if (entry.meaning == Meaning::PeerUnreachable) onPeerUnreachable(entry);
    if (entry.meaning == Meaning::Fatal && isFailure(entry, server.last))
        beginDowntime(entry.server, entry.at, {Downtime::Exit::Crash}, entry);
    if (entry.meaning == Meaning::UntimedFatal) server.lastWords = &entry;
    if (entry.meaning == Meaning::SessionOpened || entry.meaning == Meaning::Expiring) onSignOfService(entry, server);
    if (!entry.isAboutRole()) return;

    applyToRole(entry, server);
    server.last = &entry;
}

void LogEnsemble::forgetServers(const LogEntry& start) {
    const VirtualTime now = start.at;
    if (m_filesEnd == VirtualTime{} || now - m_filesEnd < MaxStartupTime) return;

    m_unwitnessedRestarts.push_back(start);
    for (auto& [node, server] : std::exchange(m_servers, {})) {
        end(server.heldRole, m_filesEnd);
        for (Ongoing* each : {&server.downtime, &server.stall, &server.lag})
            end(*each, now);
    }
    end(m_outage, now);
    m_leader = {};
    m_deserters = {};
}

// --- Roles -----------------------------------------------------------------------------------------------------------

void LogEnsemble::applyToRole(const LogEntry& entry, Server& server) {
    switch (entry.meaning) {
        case Meaning::Looking:
            if (server.hasRestarted) end(server.downtime, entry.at);
            stopServing(entry.server, entry.at, entry);
            setHeldRole(entry.server, entry.at, {});
            server.candidate = server.leader = {};
            server.isCandidateLeading = false;
            return;
        case Meaning::Following:
        case Meaning::Observing:
        case Meaning::Leading:
            server.leader = entry.meaning == Meaning::Leading ? entry.server : server.candidate;
            server.electedAt = entry.at;
            return;
        case Meaning::Standalone:
            server.isServing = true;
            end(server.downtime, entry.at);
            return end(server.lag, entry.at);
        case Meaning::Established:
            return onServing(entry, entry.server);
        case Meaning::Synchronizing:
        case Meaning::UpToDate:
            if (m_files.at(entry.file).logsUpToDate == (entry.meaning == Meaning::UpToDate))
                onServing(entry, server.leader);
            return;
        case Meaning::LeaderLost:
            return onLeaderLost(entry, server);
        case Meaning::LearnerLost:
            if (entry.mentions("Read timed out")) server.learnerTimeout = &entry;
            return;
        case Meaning::EpochRejected:
            return addFailedJoin(entry, FailedJoins::Reason::Rejected);
        case Meaning::EpochExhausted:
        case Meaning::LeadershipEnded:
            if (!m_leader && !m_outage) m_leader = entry.server;
            stopServing(entry.server, entry.at, entry);
            if (!m_outage || entry.meaning != Meaning::EpochExhausted) return;

            std::get<Outage>(m_symptoms[*m_outage].detail).isEpochExhausted = true;
            return cite(*m_outage, entry);
        default:
            return;
    }
}

void LogEnsemble::setHeldRole(NodeId node, VirtualTime time, HeldRole heldRole) {
    Ongoing& current = m_servers[node].heldRole;
    if (current && *m_symptoms[*current].as<HeldRole>() == heldRole) return;

    end(current, time);
    current = m_symptoms.size();
    m_symptoms.push_back({.node = node, .start = time, .detail = heldRole});
}

void LogEnsemble::onVote(const LogEntry& entry, Server& server) {
    const NodeId sender = entry.node(0);
    if (!sender) return;

    // A server counts its elections from 1 after each start. That confirms an exit that only one peer has noticed.
    const Server& peer = m_servers[sender];
    const bool hasRestarted = entry.values[1] == "LOOKING" && entry.number(3) == 1 && !peer.witnesses.empty();
    if (peer.disappearance && hasRestarted) beginDowntime(sender, peer.disappearance->at, {}, *peer.disappearance);
    if (sender != entry.server) noteAlive(sender, entry.at);

    // A server joins a leader that already leads. Otherwise, it follows its own last vote.
    const bool isLeading = entry.values[1] == "LEADING";
    const bool isOwnChoice = sender == entry.server && !server.isCandidateLeading;
    if (isLeading || isOwnChoice || !server.candidate) server.candidate = entry.node(2);
    server.isCandidateLeading = server.isCandidateLeading || isLeading;
}

void LogEnsemble::onServing(const LogEntry& entry, NodeId leader) {
    using trace::Role;
    const bool isLeader = entry.meaning == Meaning::Established || entry.meaning == Meaning::Expiring;
    if (!isLeader && leader == entry.server) leader = {};  // The log lacks its last vote.

    // The leader's own log is the better witness, because a synchronization can begin without a quorum.
    const Server* elected = leader ? &m_servers[leader] : nullptr;
    const bool isEstablished = isLeader || !elected || elected->leader != leader || elected->isServing;
    const bool hasChanged =
        isEstablished && leader && (m_leader ? leader != m_leader : isLeader && !m_deserters.empty());
    if (hasChanged) beginOutage(desertionTime().value_or(entry.at), entry);

    const Role asLearner = m_settings.membership.observers.contains(entry.server) ? Role::Observing : Role::Following;
    setHeldRole(entry.server, entry.at, {isLeader ? Role::Leading : asLearner, leader});
    Server& server = m_servers[entry.server];
    server.isServing = true;
    server.isStarting = false;
    end(server.downtime, entry.at);
    end(server.lag, entry.at);
    m_deserters.erase(entry.server);
    if (!isEstablished) return;

    if (m_outage) {
        cite(*m_outage, entry);
        std::get<Outage>(m_symptoms[*m_outage].detail).nextLeader = leader;
        end(m_outage, entry.at);
        m_leader = leader;
    }
    if (leader) m_leader = leader;
}

/// An excerpt may lack the lines that show a recovery.
void LogEnsemble::onSignOfService(const LogEntry& entry, const Server& server) {
    const VirtualTime since =
        std::max(server.lag ? m_symptoms[*server.lag].start : entry.at, server.last ? server.last->at : VirtualTime{});
    if (entry.at - since > m_settings.timeLimits.initTimeout())
        onServing(entry, entry.meaning == Meaning::Expiring ? entry.server : NodeId{});
}

void LogEnsemble::stopServing(NodeId node, VirtualTime time, const LogEntry& evidence) {
    Server& server = m_servers[node];
    const bool isStarting = evidence.meaning == Meaning::Looking && !server.isServing;
    const bool isFirstElection = isStarting && !m_leader && !m_outage && !server.lag;
    if (node == m_leader || isFirstElection) beginOutage(time, evidence);
    if (isFirstElection) m_startupSymptoms.push_back(*m_outage);

    if (server.isServing) setHeldRole(node, time, {});
    server.isServing = false;
    if (server.lag) return;

    begin(server.lag, node, time, Lag{m_leader ? m_leader : node}, evidence);
    if (isStarting) m_startupSymptoms.push_back(*server.lag);
}

void LogEnsemble::beginOutage(VirtualTime time, const LogEntry& evidence) {
    if (m_outage) return;

    begin(m_outage, m_leader, time, Outage{.voters = m_settings.membership.voters}, evidence);
    m_deserters = {};
}

std::optional<VirtualTime> LogEnsemble::desertionTime() const {
    std::optional<VirtualTime> out;
    for (const NodeId node : m_deserters.nodes())
        if (const Ongoing& lag = m_servers.at(node).lag) out = std::max(out, std::optional(m_symptoms[*lag].start));
    return out;
}

void LogEnsemble::onLeaderLost(const LogEntry& entry, Server& server) {
    const NodeId leader = server.leader ? server.leader : m_leader;
    const bool wasServing = server.isServing || !server.last;
    server.isServing = wasServing;
    explainLostLeader(entry, server, leader);

    const bool leavesLeader = wasServing && leader == m_leader && !m_outage;
    if (leavesLeader) m_deserters.insert(entry.server);
    stopServing(entry.server, entry.at, entry);

    const Membership& members = m_settings.membership;
    if (leavesLeader && members.voters.size() > 2 && !members.isQuorum(members.voters.without(m_deserters)))
        beginOutage(entry.at, entry);
}

void LogEnsemble::explainLostLeader(const LogEntry& entry, const Server& server, NodeId leader) {
    const TimeLimits& limits = m_settings.timeLimits;
    for (const char* error : {"ConnectException", "Failed connect", "onnect timed out", "UnknownHost", "NoRouteToHost"})
        if (entry.mentions(error)) return addFailedJoin(entry, FailedJoins::Reason::Unreachable);

    const bool wasSynchronizing = !server.isServing && server.last && server.last->meaning == Meaning::Synchronizing;
    if (wasSynchronizing && entry.at - server.electedAt >= limits.initTimeout() - limits.tick)
        return addFailedJoin(entry, FailedJoins::Reason::SyncTimeout);
    if (!server.isServing || !leader || leader == entry.server) return;

    // One side has heard nothing for syncLimit. If the other side has logged nothing either, it may have been paused.
    const bool hasTimedOut = entry.mentions("Read timed out");
    const LogEntry* timeout = hasTimedOut ? &entry : std::exchange(m_servers[leader].learnerTimeout, nullptr);
    if (!timeout || timeout->at < server.electedAt) return;

    const NodeId silent = hasTimedOut ? leader : entry.server;
    const Period silence{std::max(timeout->at - limits.syncTimeout(), VirtualTime{}), entry.at};
    if (m_logs.wasActive(silent, {silence.start + limits.tick, silence.end - std::min(limits.tick, SameMoment)})) {
        if (entry.at - timeout->at > limits.syncTimeout()) return;  // The leader has given up on another learner.

        const SlowLink link{timeout->server, silence.length()};
        return m_symptoms.push_back({0, silent, silence.start, silence.end, link, {*timeout}});
    }

    Server& stalled = m_servers[silent];
    begin(stalled.stall, silent, silence.start, Stall{.mayBeCutOff = true}, *timeout);
    if (hasTimedOut) return;

    end(stalled.stall, entry.at);
    begin(stalled.lag, silent, silence.start, Lag{leader}, entry);
}

void LogEnsemble::addFailedJoin(const LogEntry& entry, FailedJoins::Reason reason) {
    const Server& server = m_servers[entry.server];
    if (!server.leader || server.leader == entry.server) return;

    const auto [latest, isNew] = m_failedJoins.try_emplace({entry.server, server.leader, reason});
    if (isNew || server.electedAt - m_symptoms[latest->second].end > MaxStartupTime) {
        latest->second = m_symptoms.size();
        const FailedJoins joins{server.leader, reason, 0, entry.text};
        m_symptoms.push_back({0, entry.server, server.electedAt, entry.at, joins, {entry}});
    }

    Symptom& symptom = m_symptoms[latest->second];
    symptom.end = entry.at;
    ++std::get<FailedJoins>(symptom.detail).count;
}

// --- Processes -------------------------------------------------------------------------------------------------------

void LogEnsemble::beginDowntime(NodeId node, VirtualTime start, Downtime downtime, const LogEntry& evidence) {
    Server& server = m_servers[node];
    const bool isFirstStart = (!server.wasSeen || server.isStarting) && !server.downtime;
    const LogEntry* reason = downtime.exit == Downtime::Exit::Crash ? &evidence : nullptr;
    if (const LogEntry* lastWords = std::exchange(server.lastWords, nullptr)) reason = lastWords;

    // An error after a restart has nothing to do with the exit before it.
    const bool hasError = server.downtime && m_symptoms[*server.downtime].as<Downtime>()->exit == Downtime::Exit::Crash;
    if (reason && server.hasRestarted && !hasError) {
        end(server.downtime, start);
        end(server.lag, start);
    }
    end(server.stall, start);
    if (!server.downtime) server.hasRestarted = false;
    begin(server.downtime, node, start, std::move(downtime), evidence);

    // The first error is the cause of later ones, and says more than what the peers have noticed.
    if (reason && !hasError) {
        m_symptoms[*server.downtime].detail = Downtime{Downtime::Exit::Crash, reason->text};
        m_symptoms[*server.downtime].citations = {*reason};
    }

    const bool hadLag = server.lag.has_value();
    stopServing(node, start, evidence);
    if (isFirstStart && !reason) m_startupSymptoms.push_back(*server.downtime);
    if (isFirstStart && !reason && !hadLag) m_startupSymptoms.push_back(*server.lag);
    if (reason) std::erase(m_startupSymptoms, *server.lag);
    if (m_symptoms[*server.downtime].as<Downtime>()->exit != Downtime::Exit::Unreachable) end(server.heldRole, start);
    server.disappearance = nullptr;
}

void LogEnsemble::noteAlive(NodeId node, VirtualTime time) {
    Server& server = m_servers[node];
    server.wasSeen = true;
    server.disappearance = nullptr;
    end(server.stall, time);

    // A server with an error of its own can still vote.
    if (server.downtime && m_symptoms[*server.downtime].as<Downtime>()->exit == Downtime::Exit::Crash) return;

    if (server.downtime && time - m_symptoms[*server.downtime].start < MinRestartTime) {
        m_startupSymptoms.push_back(*server.downtime);
        if (server.lag) m_startupSymptoms.push_back(*server.lag);
    }

    end(server.downtime, time);
    const bool hasLog = m_logs.wasActive(node, {time - SameMoment, time + SameMoment});
    if (!hasLog || server.isServing) end(server.lag, time);
}

void LogEnsemble::onStarted(const LogEntry& entry, Server& server) {
    const bool isSameStart = isRecent(server.last, Meaning::Started, entry.at) ||
                             isRecent(server.last, Meaning::Standalone, entry.at, MaxStartupTime);
    if (server.stall) {
        // A machine that loses its power or its network closes no connection.
        m_symptoms[*server.stall].detail = Downtime{};
        server.downtime = std::exchange(server.stall, std::nullopt);
        stopServing(entry.server, m_symptoms[*server.downtime].start, entry);
        end(server.heldRole, m_symptoms[*server.downtime].start);
    } else if (const LogEntry* witness = server.disappearance ? server.disappearance : server.lastWords;
               witness && !server.downtime) {
        beginDowntime(entry.server, server.disappearance ? witness->at : entry.at, {}, *witness);
    } else if (server.wasSeen && !server.downtime && !isSameStart && (server.last || server.isServing)) {
        // Nothing shows when the server went down.
        m_unwitnessedRestarts.push_back(entry);
        end(server.heldRole, entry.at);
        end(server.lag, entry.at);
        server.isServing = false;
        server.isStarting = true;
        if (m_leader == entry.server && !m_outage) m_leader = {};
    }
    server.isStarting = server.isStarting || (!server.last && !server.downtime);
    if (!server.downtime) return;

    server.hasRestarted = true;
    cite(*server.downtime, entry);
    auto& downtime = std::get<Downtime>(m_symptoms[*server.downtime].detail);
    if (downtime.exit == Downtime::Exit::Unreachable) downtime = {};
}

/// During an election, servers also close duplicate connections.
void LogEnsemble::onPeerClosed(const LogEntry& entry) {
    const NodeId node = entry.node(0);
    const bool isClosedByPeer = entry.mentions("EOFException") || entry.mentions("Connection reset");
    if (!node || node == entry.server || !isClosedByPeer) return;

    Server& peer = m_servers[node];
    if (!peer.disappearance || entry.at - peer.disappearance->at > SameMoment) {
        peer.disappearance = &entry;
        peer.witnesses = {};
    }

    const Server& witness = m_servers[entry.server];
    if (!witness.isServing && !isRecent(witness.last, Meaning::LeaderLost, entry.at)) return;

    peer.witnesses.insert(entry.server);
    peer.wasSeen = true;
}

/// A single broken connection proves nothing, but a process that exits closes all of them at once.
void LogEnsemble::confirmDisappearances(VirtualTime now) {
    for (const auto& [node, server] : m_servers) {
        const LogEntry* first = server.disappearance;
        if (!first || now - first->at < SameMoment) continue;

        const bool hasLostQuorumConnection = std::ranges::any_of(server.witnesses.nodes(), [&](NodeId witness) {
            const LogEntry* last = m_servers[witness].last;
            const bool isLoss = last && (last->meaning == Meaning::LearnerLost ||
                                         (last->meaning == Meaning::LeaderLost && node == m_leader));
            return isLoss && std::abs((last->at - first->at).us) < SameMoment.us;
        });
        if (server.witnesses.size() > 1 || hasLostQuorumConnection) beginDowntime(node, first->at, {}, *first);
    }
}

void LogEnsemble::onPeerUnreachable(const LogEntry& entry) {
    const NodeId node = entry.node(0);
    if (!node || node == entry.server) return;

    Server& peer = m_servers[node];
    if (const LogEntry* first = peer.disappearance) {
        beginDowntime(node, first->at, {}, *first);
        return cite(*peer.downtime, entry);
    }

    // A server that keeps serving can still be reached by enough others.
    const bool isActive = m_logs.wasActive(node, {entry.at, entry.at + m_settings.timeLimits.syncTimeout()});
    const bool isStillLeader = node == m_leader && !m_outage && m_deserters.empty();
    if (peer.stall || isStillLeader || (peer.isServing && isActive)) return;

    beginDowntime(node, entry.at, {Downtime::Exit::Unreachable, entry.text}, entry);
}

// --- The result ------------------------------------------------------------------------------------------------------

/// An election or a wait at the start is normal. So is a log that ends during one, unless something is in its way.
bool LogEnsemble::isNormalAtStart(const Symptom& symptom) const {
    const Period period{symptom.start, std::min(symptom.end, m_logs.end)};
    const auto concerns = [&symptom](NodeId node) { return symptom.as<Outage>() || node == symptom.node; };
    const auto isDown = [&](const auto& each) { return each.second.downtime && concerns(each.first); };
    const auto hasFailedToJoin = [&](const auto& each) {
        const Symptom& failure = m_symptoms[each.second];
        const bool isSerious = failure.as<FailedJoins>()->count > 1 ||
                               failure.as<FailedJoins>()->reason != FailedJoins::Reason::Unreachable;
        return isSerious && !symptom.as<Downtime>() && concerns(failure.node) && period.overlaps(failure);
    };

    if (period.length() >= MaxStartupTime || std::ranges::any_of(m_failedJoins, hasFailedToJoin)) return false;
    return !symptom.isOngoing() || std::ranges::none_of(m_servers, isDown);
}

std::vector<Symptom> LogEnsemble::finish() {
    confirmDisappearances(m_logs.end + SameMoment);
    for (const auto& [node, server] : m_servers)
        if (const LogEntry* lastWords = server.lastWords) beginDowntime(node, lastWords->at, {}, *lastWords);

    std::vector<bool> isNormal(m_symptoms.size());
    for (const std::size_t index : m_startupSymptoms)
        isNormal[index] = isNormalAtStart(m_symptoms[index]);

    std::vector<Symptom> out;
    for (std::size_t i = 0; i < m_symptoms.size(); ++i)
        if (!isNormal[i] && !(m_symptoms[i].as<HeldRole>() && m_symptoms[i].start == m_symptoms[i].end))
            out.push_back(std::move(m_symptoms[i]));
    return out;
}

}  // namespace qs::analysis
