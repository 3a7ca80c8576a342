#include "engine/analysis/incidents/incident.h"

#include <algorithm>
#include <numeric>

#include "engine/analysis/incidents/diagnosis.h"
#include "engine/analysis/incidents/rolling_restarts.h"
#include "engine/base/enum_names.h"
#include "engine/base/format.h"
#include "engine/trace/command/command.h"
#include "engine/trace/stream/encoding.h"

namespace qs::analysis {

namespace {

/// The same cause within this time is a repetition.
constexpr VirtualTime MaxRepetitionPause = VirtualTime::ofMs(30'000);

/// Tells apart the symptoms of one type that begin at the same time on the same node.
std::string distinctionOf(const Symptom& symptom) {
    if (const auto* expiry = symptom.as<Expiry>()) return toString(expiry->session);
    if (const auto* disruption = symptom.as<Disruption>()) return toString(disruption->session);
    if (const auto* herd = symptom.as<Herd>()) return std::string(tree::toString(herd->event));
    if (const auto* growth = symptom.as<Growth>())
        return fmt::format("{} {}", growth->client.key(), static_cast<int>(growth->resource));
    return {};
}

std::string idOf(const Symptom& symptom, std::int64_t startUnixMs) {
    const std::string identity = fmt::format("{} {} {} {} {}", startUnixMs, symptom.start.us, symptom.detail.index(),
                                             symptom.node, distinctionOf(symptom));
    constexpr std::uint32_t SixDigits = 0xFFFFFF;
    return fmt::format("i{:06x}", trace::sectionChecksum(identity) & SixDigits);
}

/// Effects with the same subject at about the same time belong to the same incident.
struct Subject {
    std::string name;
    Period period;
};

std::string subjectOf(const Cause& cause, const Effect& effect) {
    if (cause.kind == CauseKind::Distance) return "distance";
    if (cause.peer)
        return fmt::format("link {} {}", std::min(cause.node, cause.peer), std::max(cause.node, cause.peer));
    if (cause.kind == CauseKind::Election) return fmt::format("outage {}", cause.start.us);

    const auto* expiry = effect.symptom.as<Expiry>();
    const auto* disruption = effect.symptom.as<Disruption>();
    if ((!expiry && !disruption) || cause.node) return fmt::format("{} {}", cause.kind, cause.node);

    // Whether a client returns is known only later, and must not change the groups.
    const CauseKind kind = cause.kind == CauseKind::ClientLate ? CauseKind::ClientLeft : cause.kind;
    return fmt::format("{} {}", kind, (expiry ? expiry->client : disruption->client).key());
}

std::vector<Subject> subjectsOf(const Effect& effect, VirtualTime reactionTime) {
    const Symptom& symptom = effect.symptom;
    const Period period{symptom.start, symptom.end};
    std::vector<Subject> out;
    if (isOneOf<DataLoss, Downtime, Misconfiguration, Herd, Growth, Refusals, FailedRequests>(symptom.detail))
        return out;

    if (symptom.as<Outage>())
        out.push_back({subjectOf({.kind = CauseKind::Election, .start = symptom.start}, effect), period});
    if (const auto* expiry = symptom.as<Expiry>()) out.push_back({toString(expiry->session), period});
    const auto* disruption = symptom.as<Disruption>();
    if (disruption && std::ranges::contains(disruption->holdings, Claim::End::Expired, &Holding::end))
        out.push_back({toString(disruption->session), period});

    if (effect.causes.empty()) {
        out.push_back({fmt::format("unexplained {}", symptom.detail.index()), period});
        return out;
    }

    // A fault that was there long before has contributed, but is an incident of its own.
    const VirtualTime latest = std::min(std::ranges::max(effect.causes, {}, &Cause::start).start, symptom.start);
    for (const Cause& cause : effect.causes)
        if (cause.start >= latest - reactionTime) out.push_back({subjectOf(cause, effect), {cause.start, cause.end}});
    return out;
}

/// Returns, for each effect, the index of the rolling restart to which it belongs, if there is one.
std::vector<std::optional<std::size_t>> restartsOf(const std::vector<Effect>& effects,
                                                   const std::vector<Period>& restarts, const TimeLimits& limits) {
    const auto isStop = [](const Cause& each) {
        return each.kind == CauseKind::Stopped || each.kind == CauseKind::Election;
    };

    std::vector<std::optional<std::size_t>> out;
    for (const Effect& effect : effects) {
        const auto next = std::ranges::upper_bound(restarts, effect.symptom.start + limits.tick, {}, &Period::start);
        const bool belongs = next != restarts.begin() && isPartOfRestart(effect.symptom, *std::prev(next), limits) &&
                             !effect.causes.empty() && std::ranges::all_of(effect.causes, isStop);
        out.push_back(belongs ? std::optional<std::size_t>(next - restarts.begin() - 1) : std::nullopt);
    }
    return out;
}

/// Returns, for each effect, the index of the first effect of its incident.
std::vector<std::size_t> groupsOf(const std::vector<Effect>& effects, VirtualTime reactionTime,
                                  const std::vector<std::optional<std::size_t>>& restartOfEffect) {
    std::vector<std::size_t> groups(effects.size());
    std::iota(groups.begin(), groups.end(), 0);
    const auto groupOf = [&groups](std::size_t effect) {
        while (groups[effect] != effect)
            effect = groups[effect] = groups[groups[effect]];
        return effect;
    };

    std::map<std::string, std::pair<std::size_t, VirtualTime>> lastSeen;  // An effect, and the end of the subject.
    for (std::size_t i = 0; i < effects.size(); ++i) {
        const std::optional<std::size_t> restart = restartOfEffect[i];
        const Period always{{}, VirtualTime::never()};
        for (const Subject& subject : restart ? std::vector{Subject{fmt::format("restart {}", *restart), always}}
                                              : subjectsOf(effects[i], reactionTime)) {
            auto& [other, end] = lastSeen.try_emplace(subject.name, i, subject.period.end).first->second;
            if (subject.period.start - MaxRepetitionPause <= end) {
                const auto [first, second] = std::minmax({groupOf(other), groupOf(i)});
                groups[second] = first;
            }
            other = i;
            end = std::max(end, subject.period.end);
        }
    }

    // A client can keep using a znode that was deleted with its session.
    std::map<std::pair<std::string, std::string_view>, std::size_t> expiries;  // By client and znode.
    for (std::size_t i = 0; i < effects.size(); ++i) {
        const Symptom& symptom = effects[i].symptom;
        if (const auto* expiry = symptom.as<Expiry>())
            for (const std::string& znode : expiry->ephemerals)
                expiries[{expiry->client.key(), znode}] = i;

        const auto* failed = symptom.as<FailedRequests>();
        const bool isMissing = failed && failed->error == tree::ErrorCode::NoNode;
        const auto found = isMissing ? expiries.find({failed->client.key(), failed->path}) : expiries.end();
        if (found != expiries.end() && symptom.start - MaxRepetitionPause <= effects[found->second].symptom.end)
            groups[i] = groupOf(found->second);
    }

    for (std::size_t i = 0; i < effects.size(); ++i)
        groups[i] = groupOf(i);
    return groups;
}

/// Moves the most severe effect to the front. Of those of the same kind, the worst one counts.
void chooseMainEffect(Incident& incident, VirtualTime now) {
    const auto rankOf = [now](const Effect& effect) {
        const auto* slow = effect.symptom.as<SlowRequests>();
        const VirtualTime duration = std::min(effect.symptom.certainEnd(), now) - effect.symptom.start;
        return std::pair(kindOf(effect), -(slow ? slow->slowest.latency : duration).us);
    };
    const auto main = std::ranges::min_element(incident.effects, {}, rankOf);
    std::rotate(incident.effects.begin(), main, std::next(main));
}

/// Whether the command names a client, and no effect is that of a client with this name or without one.
bool hitsOtherClient(const FaultCommand& fault, const Incident& incident) {
    const auto parsed = command::parse(fault.command);
    const std::string* name = parsed ? command::clientFieldOf(*parsed) : nullptr;
    if (!name || name->empty()) return false;

    return std::ranges::none_of(incident.effects, [name](const Effect& each) {
        const auto* expiry = each.symptom.as<Expiry>();
        const auto* disruption = each.symptom.as<Disruption>();
        if (!expiry && !disruption) return false;

        const ClientProcess& client = expiry ? expiry->client : disruption->client;
        return client.name.empty() || client.name == *name;
    });
}

void addInjectedFaults(Incident& incident, const std::vector<const Symptom*>& injected, VirtualTime tick,
                       VirtualTime reactionTime) {
    Period period{incident.start, incident.end};
    const std::vector<Cause>& causes = incident.mainEffect().causes;
    for (const Cause& cause : causes)
        if (cause.kind != CauseKind::Distance) period.start = std::min(period.start, cause.start);

    // A cause shows within a tick of its command. Without one, there is no telling which command it was.
    period.start = period.start - (causes.empty() ? reactionTime : tick);

    const auto isOfClient = [](const Effect& each) { return isOneOf<Expiry, Disruption>(each.symptom.detail); };
    const bool concernsClient = std::ranges::any_of(incident.effects, isOfClient);
    const bool blamesOnlyClient = isOfClient(incident.mainEffect()) && causes.size() == 1 && !causes.front().node;
    for (const Symptom* fault : injected) {
        const bool targetsClient = fault->as<FaultCommand>()->targetsClient;
        if (targetsClient ? !concernsClient || hitsOtherClient(*fault->as<FaultCommand>(), incident) : blamesOnlyClient)
            continue;

        // A command has one symptom for each node or link.
        const auto isSame = [fault](const Symptom& each) {
            return each.as<FaultCommand>()->command == fault->as<FaultCommand>()->command &&
                   fault->start - each.start < VirtualTime::ofMs(100);
        };
        if (period.overlaps(*fault) && std::ranges::none_of(incident.injectedFaults, isSame))
            incident.injectedFaults.push_back(*fault);
    }
}

void addDisconnectedClients(Incident& incident, const std::vector<const Symptom*>& disconnects) {
    Disconnects& all = incident.disconnected;
    for (const Symptom* each : disconnects) {
        const auto explains = [each](const Effect& effect) {
            const Symptom& symptom = effect.symptom;
            const bool isAtServer = symptom.as<Outage>() || (symptom.as<Lag>() && symptom.node == each->node);
            return isAtServer && Period{symptom.start - ExitReportDelay, symptom.end}.overlaps(*each);
        };
        if (std::ranges::none_of(incident.effects, explains)) continue;

        all.hasMore = all.hasMore || each->as<Disconnects>()->hasMore;
        for (const ClientProcess& client : each->as<Disconnects>()->clients)
            if (!std::ranges::contains(all.clients, client.handle(), &ClientProcess::handle))
                all.clients.push_back(client);
    }
}

IncidentKind kindOf(const Disruption& disruption) {
    const Holding& holding = disruption.mainHolding();
    if (holding.lostAt.isNever()) return IncidentKind::HolderDisconnected;

    const bool isHandover = holding.role != Holding::Role::Registration && disruption.hasChangedHands(holding);
    return isHandover ? IncidentKind::Handover : IncidentKind::ZnodeLost;
}

}  // namespace

IncidentKind kindOf(const Effect& effect) {
    const Symptom& symptom = effect.symptom;
    if (const auto* outage = symptom.as<Outage>()) {
        if (outage->lacksQuorum) return IncidentKind::NoQuorum;

        const bool hasChanged = symptom.node && outage->nextLeader && outage->nextLeader != symptom.node;
        return hasChanged ? IncidentKind::LeaderChanged : IncidentKind::NoLeader;
    }

    if (symptom.as<DataLoss>()) return IncidentKind::DataLoss;
    if (symptom.as<Downtime>()) return IncidentKind::FailedStart;
    if (symptom.as<Expiry>()) return IncidentKind::SessionExpired;
    if (const auto* disruption = symptom.as<Disruption>()) return kindOf(*disruption);
    if (symptom.as<SlowRequests>()) return IncidentKind::SlowRequests;
    if (symptom.as<Lag>()) return IncidentKind::ServerBehind;
    if (symptom.as<Misconfiguration>()) return IncidentKind::Misconfiguration;
    if (symptom.as<Herd>()) return IncidentKind::Herd;
    if (symptom.as<Growth>()) return IncidentKind::Growth;
    if (symptom.as<FailedRequests>()) return IncidentKind::FailedRequests;
    return symptom.as<Refusals>() ? IncidentKind::Refusals : IncidentKind::Gap;
}

std::string_view toString(IncidentKind kind) {
    return enumName(kind, {"data-loss", "no-quorum", "leader-changed", "no-leader", "failed-start", "misconfiguration",
                           "session-expired", "handover", "znode-lost", "holder-disconnected", "slow-requests",
                           "server-behind", "herd", "growth", "refusals", "failed-requests", "gap"});
}

std::string_view toString(CauseKind kind) {
    return enumName(kind,
                    {"crashed",         "stopped",           "not-running",      "disk-full",        "out-of-memory",
                     "damaged-data",    "bad-configuration", "peer-unreachable", "stalled",          "slow-disk",
                     "epoch-exhausted", "slow-link",         "failed-link",      "connection-reset", "distance",
                     "unreachable",     "sync-timeout",      "join-rejected",    "members-changed",  "election",
                     "queue",           "large-writes",      "client-silent",    "client-left",      "client-late",
                     "forced-expiry",   "connection-closed", "session-closed",   "resigned",         "znode-deleted"});
}

const Effect* Incident::expiryOf(SessionId session) const {
    const auto found = std::ranges::find_if(effects, [session](const Effect& each) {
        return each.symptom.as<Expiry>() && each.symptom.as<Expiry>()->session == session;
    });
    return found == effects.end() ? nullptr : &*found;
}

std::vector<const Effect*> Incident::disruptions() const {
    std::vector<const Effect*> out;
    for (const Effect& effect : effects)
        if (effect.symptom.as<Disruption>()) out.push_back(&effect);

    std::ranges::stable_sort(out, {}, [](const Effect* each) {
        const Holding& holding = each->symptom.as<Disruption>()->mainHolding();
        return std::tuple(holding.lostAt.isNever(), holding.role, kindOf(*each));
    });
    return out;
}

std::vector<std::string_view> Incident::paths() const {
    std::vector<std::string_view> out;
    for (const Effect& effect : effects) {
        const Symptom& symptom = effect.symptom;
        if (const auto* expiry = symptom.as<Expiry>()) out.append_range(expiry->ephemerals);
        if (const auto* herd = symptom.as<Herd>()) out.push_back(herd->path);
        if (const auto* slow = symptom.as<SlowRequests>()) out.push_back(slow->slowest.path);
        if (const auto* failed = symptom.as<FailedRequests>()) out.push_back(failed->path);
        if (const auto* disruption = symptom.as<Disruption>())
            for (const Holding& holding : disruption->holdings)
                out.push_back(holding.znode);
    }
    std::erase(out, std::string_view());
    return out;
}

std::vector<const ClientProcess*> Incident::clients() const {
    std::vector<const ClientProcess*> out;
    for (const ClientProcess& client : disconnected.clients)
        out.push_back(&client);

    for (const Effect& effect : effects) {
        const auto addClient = [&out](const auto& detail) {
            if constexpr (requires { detail.client; }) out.push_back(&detail.client);
        };
        std::visit(addClient, effect.symptom.detail);
        if (const auto* disruption = effect.symptom.as<Disruption>())
            for (const Holding& holding : disruption->holdings)
                out.append_range(std::array{&holding.successor, &holding.deleter});
    }
    return out;
}

bool hasIncidents(Protocol protocol) {
    return traitsOf(protocol).hasLeader;
}

std::vector<Incident> findIncidents(std::span<const Symptom> symptoms, const trace::EnsembleSettings& settings,
                                    Period covered, std::int64_t startUnixMs) {
    const Diagnosis diagnosis(symptoms, settings, covered.end);
    std::vector<Effect> effects = diagnosis.effects();
    std::erase_if(effects, [&covered](const Effect& each) { return each.symptom.end < covered.start; });
    std::ranges::stable_sort(effects, {}, [](const Effect& each) { return each.symptom.start; });

    const auto restarts = restartsOf(effects, findRollingRestarts(symptoms, settings), settings.timeLimits);
    const std::vector<std::size_t> groups = groupsOf(effects, diagnosis.reactionTime(), restarts);
    std::map<std::size_t, Incident> byGroup;
    for (std::size_t i = 0; i < effects.size(); ++i) {
        Effect& effect = effects[i];
        effect.id = idOf(effect.symptom, startUnixMs);

        const Symptom& symptom = effect.symptom;
        Incident& incident =
            byGroup.try_emplace(groups[i], Incident{effect.id, symptom.start, symptom.end, {}}).first->second;
        incident.end = std::max(incident.end, symptom.end);
        incident.isRollingRestart = restarts[i].has_value();
        incident.effects.push_back(std::move(effect));
    }

    std::vector<const Symptom*> injected;
    std::vector<const Symptom*> disconnects;
    for (const Symptom& symptom : symptoms) {
        if (symptom.as<FaultCommand>()) injected.push_back(&symptom);
        if (symptom.as<Disconnects>()) disconnects.push_back(&symptom);
    }

    std::vector<Incident> out;
    for (auto& [group, incident] : byGroup) {
        chooseMainEffect(incident, covered.end);
        incident.alsoPresent = diagnosis.faultsBeside(incident.effects);
        addInjectedFaults(incident, injected, settings.timeLimits.tick, diagnosis.reactionTime());
        addDisconnectedClients(incident, disconnects);
        out.push_back(std::move(incident));
    }
    return out;
}

}  // namespace qs::analysis
