// The incidents and the activity of a run at one moment. A summary never changes, so threads can share it.
#pragma once

#include <memory>

#include "app/model/diagnostics/history_text.h"
#include "engine/analysis/incidents/incident_log.h"

namespace qs::tabs {

struct ListedIncident {
    analysis::Incident incident;
    QString title;
    QString summary;
};

struct HistorySummary {
    model::RunContext run;
    VirtualTime startTime;                  ///< Nothing is known about earlier times. The history ends at `run.now`.
    std::vector<ListedIncident> incidents;  ///< Oldest first.
    std::vector<analysis::Sample> samples;
    std::optional<Error> problem;  ///< Why the history could not be read beyond `run.now`.

    QString timeText(VirtualTime time) const { return model::HistoryText::time(time, run.clock); }
    /// Returns null if there is no such incident.
    const ListedIncident* find(const std::string& id) const;
    const ListedIncident* findExpiry(SessionId session) const;
    /// Returns the latest incident that lasts until `time`, or else one that follows from an event at that time.
    const ListedIncident* findAt(VirtualTime time) const;
};
using HistorySummaryPtr = std::shared_ptr<const HistorySummary>;

HistorySummaryPtr summarize(const analysis::IncidentLog& log, const trace::EnsembleSettings& settings,
                            std::optional<Error> problem);

}  // namespace qs::tabs
