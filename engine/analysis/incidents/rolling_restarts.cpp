#include "engine/analysis/incidents/rolling_restarts.h"

#include "engine/base/overload.h"

namespace qs::analysis {

namespace {

/// A server that is down for longer was not merely restarted. Kubernetes may have to pull an image in this time.
constexpr VirtualTime MaxRestartTime = VirtualTime::ofMs(300'000);
/// The time that an operator may let pass before restarting the next server.
constexpr VirtualTime MaxPauseBetweenRestarts = VirtualTime::ofMs(1'800'000);

bool isOrderlyRestart(const Symptom& symptom) {
    const Downtime::Exit exit = symptom.as<Downtime>()->exit;
    const bool mayBeStop = exit == Downtime::Exit::Shutdown || exit == Downtime::Exit::Unknown;
    return mayBeStop && !symptom.isOngoing() && symptom.end - symptom.start < MaxRestartTime;
}

}  // namespace

std::vector<Period> findRollingRestarts(std::span<const Symptom> symptoms, const trace::EnsembleSettings& settings) {
    std::vector<const Symptom*> downtimes;
    for (const Symptom& symptom : symptoms)
        if (symptom.as<Downtime>()) downtimes.push_back(&symptom);
    std::ranges::stable_sort(downtimes, {}, &Symptom::start);

    const NodeSet voters = settings.membership.voters;
    std::vector<Period> out;
    std::vector<const Symptom*> series;  // Consecutive restarts of different servers.
    VirtualTime downUntil;
    for (const Symptom* downtime : downtimes) {
        const bool isAlone = downtime->start >= downUntil;
        if (!isAlone || downtime->start - downUntil > MaxPauseBetweenRestarts) series.clear();
        downUntil = std::max(downUntil, downtime->end);
        if (!isAlone || !isOrderlyRestart(*downtime)) {
            series.clear();
            continue;
        }

        const auto earlier = std::ranges::find(series, downtime->node, &Symptom::node);
        if (earlier != series.end()) series.erase(series.begin(), std::next(earlier));
        series.push_back(downtime);

        const auto isRestarted = [&series](NodeId node) { return std::ranges::contains(series, node, &Symptom::node); };
        if (voters.size() < 3 || !std::ranges::all_of(voters.nodes(), isRestarted)) continue;

        out.push_back({series.front()->start, downtime->end});
        series.clear();
    }
    return out;
}

bool isPartOfRestart(const Symptom& symptom, Period restart, const TimeLimits& limits) {
    if (symptom.start < restart.start - limits.tick || symptom.end > restart.end + limits.initTimeout()) return false;

    const bool isBrief = symptom.end - symptom.start < limits.initTimeout();
    if (isOneOf<Outage, SlowRequests>(symptom.detail)) return isBrief;
    if (const auto* disruption = symptom.as<Disruption>()) return disruption->mainHolding().lostAt.isNever();
    return isOneOf<Downtime, Lag>(symptom.detail);
}

}  // namespace qs::analysis
