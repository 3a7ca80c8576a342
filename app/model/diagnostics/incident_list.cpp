#include "app/model/diagnostics/incident_list.h"

#include <algorithm>
#include <map>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/diagnostics/incident_text.h"

namespace qs::model {

using namespace analysis;

namespace {

constexpr std::size_t MaxHeadlines = 3;
constexpr std::size_t MinFoldedIncidents = 3;

/// Returns what the repetitions of a harmless incident have in common, or an empty string if it is not harmless. An
/// incident is harmless if it was planned, or if only the client that caused it was affected.
std::string harmlessKindOf(const Incident& incident) {
    if (incident.isRollingRestart) return "restart";

    if (!incident.disruptions().empty()) return {};

    const Effect& effect = incident.mainEffect();
    if (const auto* refusals = effect.symptom.as<Refusals>())
        return refusals->reason == RefusalReason::MalformedRequest ? "probe " + refusals->client.address : "";

    const auto* expiry = effect.symptom.as<Expiry>();
    if (!expiry || std::ranges::any_of(effect.causes, [](const Cause& each) { return bool(each.node); })) return {};

    const ClientProcess& client = expiry->client;
    const std::string_view cause = effect.causes.empty() ? "" : toString(effect.causes.front().kind);
    return std::string(cause) + ' ' + (client.program.empty() ? client.key() : client.program);
}

/// The three kinds of outages are one kind of trouble.
IncidentKind troubleOf(const ListedIncident& listed) {
    return listed.incident.mainEffect().symptom.as<Outage>() ? IncidentKind::NoQuorum : listed.incident.kind();
}

}  // namespace

ListedIncident::ListedIncident(Incident listed, const RunContext& run) : incident(std::move(listed)) {
    const IncidentText text(incident, run);
    title = text.title();
    summary = text.summary();
    duration = text.duration();

    // The duration of an outage counts from its own start.
    const auto isOutage = [](const Effect& each) { return each.symptom.as<Outage>() != nullptr; };
    VirtualTime start = incident.start;
    if (isOutage(incident.mainEffect()) && !incident.isRollingRestart) {
        start = VirtualTime::never();
        for (const Effect& effect : incident.effects)
            if (isOutage(effect)) start = std::min(start, effect.symptom.start);
    }
    time = HistoryText::time(start, run.clock);
    startUnixMs = run.clock.toUnixMs(start);
    weight = text.longestEffect();
}

std::vector<IncidentList::Row> IncidentList::rows(Incidents incidents) {
    std::map<std::string, std::vector<const ListedIncident*>> harmless;
    for (const ListedIncident* each : incidents)
        harmless[harmlessKindOf(each->incident)].push_back(each);

    std::vector<Row> out;
    for (const ListedIncident* each : incidents) {
        const std::string kind = harmlessKindOf(each->incident);
        const std::vector<const ListedIncident*>& similar = harmless[kind];
        if (kind.empty() || similar.size() < MinFoldedIncidents) {
            out.push_back({.incident = each, .summary = each->summary});
        } else if (each == similar.front()) {
            const auto [first, last] = std::minmax(
                {each, similar.back()}, [](const auto* a, const auto* b) { return a->startUnixMs < b->startUnixMs; });
            const QString more = tr("There were %1 such incidents, from %2 to %3.")
                                     .arg(QString::number(similar.size()), first->time, last->time);
            out.push_back({.incident = each, .summary = joinSentences({each->summary, more})});
        }
    }
    return out;
}

std::vector<const ListedIncident*> IncidentList::worst(Incidents incidents) {
    std::map<IncidentKind, const ListedIncident*> byTrouble;
    for (const ListedIncident* each : incidents) {
        if (!harmlessKindOf(each->incident).empty()) continue;

        const ListedIncident*& known = byTrouble[troubleOf(*each)];
        if (!known || each->weight > known->weight) known = each;
    }

    std::vector<const ListedIncident*> out;
    for (const auto& [trouble, listed] : byTrouble)
        if (out.size() < MaxHeadlines) out.push_back(listed);
    return out;
}

QStringList IncidentList::headlines(Incidents incidents) {
    QStringList out;
    if (incidents.size() <= MaxHeadlines) return out;

    for (const ListedIncident* listed : worst(incidents)) {
        const auto count = std::ranges::count_if(incidents, [listed](const ListedIncident* each) {
            return troubleOf(*each) == troubleOf(*listed) && harmlessKindOf(each->incident).empty();
        });
        const QString line = tr("%1 (%2 at %3).").arg(listed->title, toQString(listed->incident.id), listed->time);
        out << (count == 1 ? line : joinSentences({line, tr("It is the worst of %1 such incidents.").arg(count)}));
    }
    return out;
}

}  // namespace qs::model
