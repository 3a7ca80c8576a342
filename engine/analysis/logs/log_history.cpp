#include "engine/analysis/logs/log_history.h"

#include <algorithm>
#include <set>

#include <ranges>
#include "engine/analysis/logs/line_symptoms.h"
#include "engine/analysis/logs/log_ensemble.h"

namespace qs::analysis {

namespace {

void findSettings(LogHistory& out) {
    constexpr std::uint64_t MaxSetting = 1'000'000;
    std::map<Meaning, int> values{{Meaning::TickTime, 2000}, {Meaning::InitLimit, 10}, {Meaning::SyncLimit, 5}};
    std::set<Meaning> logged;
    NodeSet members;
    NodeSet observers;
    for (const LogEntry& entry : out.logs.entries) {
        if (values.contains(entry.meaning) && entry.number(0) > 0 && entry.number(0) <= MaxSetting) {
            values[entry.meaning] = static_cast<int>(entry.number(0));
            logged.insert(entry.meaning);
        }
        if (entry.meaning == Meaning::Version && !entry.values[0].empty())
            out.version = entry.values[0].substr(0, entry.values[0].find('-'));

        const bool namesPeer = entry.meaning == Meaning::Vote || entry.meaning == Meaning::PeerUnreachable;
        if (namesPeer && entry.node(0)) members.insert(entry.node(0));
        const bool hasRole = entry.isAboutRole() && entry.meaning != Meaning::Started;
        const bool isNamed = hasRole && !std::ranges::contains(out.logs.anonymous, entry.server, &Citation::server);
        if (isNamed || entry.meaning == Meaning::Looking) members.insert(entry.server);
        if (entry.meaning == Meaning::Observing) observers.insert(entry.server);
    }

    out.hasLoggedLimits = logged.size() == values.size();
    out.settings.timeLimits = {VirtualTime::ofMs(values[Meaning::TickTime]), values[Meaning::InitLimit],
                               values[Meaning::SyncLimit]};
    out.settings.membership = {members.without(observers), observers, {}, {}};
    out.settings.coverage = trace::LogCoverage;
}

/// A server that looks for a leader contacts every voter in its list. If some servers keep trying to reach a peer that
/// has never run, and another one has finished an election without trying, then their lists disagree.
void findUnlistedPeers(LogHistory& out) {
    std::map<NodeId, NodeSet> callers;  // By peer.
    NodeSet seen;
    NodeSet looking;
    NodeSet elected;
    for (const LogEntry& entry : out.logs.entries) {
        seen.insert(entry.server);
        if (entry.meaning == Meaning::Vote && entry.node(0)) seen.insert(entry.node(0));
        if (entry.meaning == Meaning::PeerUnreachable && entry.node(0)) callers[entry.node(0)].insert(entry.server);
        if (entry.meaning == Meaning::Looking) looking.insert(entry.server);

        const bool hasEnded = entry.meaning == Meaning::Established || entry.meaning == Meaning::Synchronizing;
        if (hasEnded && looking.contains(entry.server)) elected.insert(entry.server);
    }

    // The election may have ended before an attempt that times out was logged.
    for (LogEntry& entry : out.logs.entries) {
        const NodeId peer = entry.node(0);
        if (entry.meaning != Meaning::PeerUnreachable || !peer || seen.contains(peer) || entry.mentions("timed out"))
            continue;

        const NodeSet unaware = elected.without(callers[peer]);
        if (unaware.empty()) continue;

        entry.meaning = Meaning::UnknownPeer;
        entry.values[1] = toString(unaware.nodes().front());
        out.settings.membership.voters.erase(peer);
    }
}

/// A server that goes on handling sessions, without a change of its role, has survived its error.
void dismissSurvivedErrors(LogHistory& out) {
    std::map<NodeId, VirtualTime> servesUntil;
    std::map<NodeId, std::size_t> listed;  // Indexes of warnings.
    auto& warnings = out.logs.skipped.unknownWarnings;
    for (LogEntry& entry : std::views::reverse(out.logs.entries)) {
        if (entry.isAboutRole() && entry.meaning != Meaning::LearnerLost) servesUntil.erase(entry.server);
        if (entry.meaning >= Meaning::Expiring) servesUntil.try_emplace(entry.server, entry.at);

        const bool isFatal = entry.meaning == Meaning::Fatal || entry.meaning == Meaning::UntimedFatal;
        if (!isFatal || !servesUntil.contains(entry.server)) continue;
        if (servesUntil[entry.server] - entry.at <= out.settings.timeLimits.syncTimeout()) continue;

        entry.meaning = Meaning::Routine;
        if (listed.try_emplace(entry.server, warnings.size()).second) warnings.emplace_back();
        warnings[listed[entry.server]] = {entry, warnings[listed[entry.server]].second + 1};
    }
}

std::vector<Period> findRollingRestarts(const LogHistory& history) {
    constexpr VirtualTime MaxPause = VirtualTime::ofMs(1'800'000);
    std::vector<Period> out;
    Period period;
    NodeSet restarted;
    for (const Symptom& symptom : history.symptoms) {
        const auto* downtime = symptom.as<Downtime>();
        if (!downtime) continue;

        const bool isRestart = downtime->exit == Downtime::Exit::Unknown && symptom.end - symptom.start < MaxPause;
        const bool continues =
            symptom.start >= period.end && symptom.start - period.end < MaxPause && !restarted.contains(symptom.node);
        if (!isRestart || !continues) restarted = {};
        if (!isRestart) continue;

        period = {restarted.empty() ? symptom.start : period.start, symptom.end};
        restarted.insert(symptom.node);
        if (restarted.size() > 1 && history.settings.membership.voters.without(restarted).empty())
            out.push_back(period);
    }
    return out;
}

void removeRollingRestarts(LogHistory& out) {
    const TimeLimits& limits = out.settings.timeLimits;
    out.rollingRestarts = findRollingRestarts(out);
    for (const Period& restart : out.rollingRestarts) {
        std::erase_if(out.symptoms, [&](const Symptom& each) {
            const bool isBriefOutage = each.as<Outage>() && each.end - each.start < limits.initTimeout();
            const bool isExpected = isBriefOutage || isOneOf<Downtime, Lag>(each.detail);
            return isExpected && restart.start - limits.tick <= each.start &&
                   each.end <= restart.end + limits.initTimeout();
        });
    }
}

/// A follower that has timed out suspects its leader. If the leader has kept its quorum, the fault was between the two.
void clearLeaders(std::vector<Symptom>& symptoms) {
    std::vector<Period> outages;
    for (const Symptom& symptom : symptoms)
        if (symptom.as<Outage>()) outages.push_back({symptom.start, symptom.end});

    for (Symptom& symptom : symptoms) {
        if (!symptom.as<Stall>() || !symptom.citations.front().text.starts_with("Exception when")) continue;

        const Citation& timeout = symptom.citations.front();
        const auto next = std::ranges::lower_bound(outages, timeout.at, {}, &Period::end);
        if (symptom.isOngoing() || (next != outages.end() && next->overlaps(symptom))) continue;

        symptom.end = timeout.at;
        symptom.detail = SlowLink{timeout.server, symptom.end - symptom.start};
    }
}

}  // namespace

std::optional<TracedSession> LogHistory::findSession(SessionId id) const {
    return sessions.contains(id) ? std::optional(sessions.at(id)) : std::nullopt;
}

SessionId LogHistory::findLastSessionAt(const std::string& address) const {
    const auto rankOf = [&address](const auto& each) {
        return std::tuple(each.second.client.address == address, each.second.end, each.second.endedAt);
    };
    const auto last = std::ranges::max_element(sessions, {}, rankOf);
    return last != sessions.end() && last->second.client.address == address ? last->first : SessionId{};
}

LogHistory examineLogs(ServerLogs logs) {
    LogHistory out{std::move(logs)};
    findSettings(out);
    findUnlistedPeers(out);
    dismissSurvivedErrors(out);

    LogEnsemble ensemble(out.logs, out.settings);
    LineSymptoms lines(out.settings);
    for (const LogEntry& entry : out.logs.entries) {
        ensemble.apply(entry);
        lines.apply(entry, ensemble.isDeposed(entry.server));
    }

    out.symptoms = ensemble.finish();
    out.unwitnessedRestarts = ensemble.unwitnessedRestarts();
    clearLeaders(out.symptoms);
    lines.finish(out.symptoms, out.sessions);
    std::ranges::stable_sort(out.symptoms, {}, &Symptom::start);
    removeRollingRestarts(out);

    for (std::uint64_t id = 0; Symptom & symptom : out.symptoms)
        symptom.id = ++id;
    return out;
}

}  // namespace qs::analysis
