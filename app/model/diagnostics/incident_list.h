// The list of incidents, as both the window and the command line show it. It opens with the worst trouble, and folds
// the repetitions of harmless incidents.
#pragma once

#include <span>

#include "app/model/diagnostics/history_text.h"
#include "engine/analysis/incidents/incident.h"

namespace qs::model {

struct ListedIncident {
    ListedIncident(analysis::Incident listed, const RunContext& run);

    analysis::Incident incident;
    QString title;
    QString summary;
    QString time;
    std::int64_t startUnixMs = 0;  ///< Orders the incidents of several runs.
    QString duration;              ///< That of the main effect and its repetitions, such as "5.79 s" or "ongoing".
    VirtualTime weight;            ///< For how long the worst of those effects lasted.
};

class IncidentList {
    Q_DECLARE_TR_FUNCTIONS(IncidentList)
public:
    using Incidents = std::span<const ListedIncident* const>;

    struct Row {
        const ListedIncident* incident = nullptr;
        QString summary;  ///< It also counts the incidents that the row stands for.
    };

    /// Returns a row for each incident, in the same order. Of similar harmless incidents, only the first has one.
    static std::vector<Row> rows(Incidents incidents);
    /// Returns the worst incident of each of the three worst kinds, the worst first. Omits the harmless ones.
    static std::vector<const ListedIncident*> worst(Incidents incidents);
    /// Returns a line for each of worst(), or nothing if the whole list can be read at a glance.
    static QStringList headlines(Incidents incidents);
};

}  // namespace qs::model
