// Describes the causes of one effect of an incident, both in brief and with the evidence for them.
#pragma once

#include <vector>

#include "app/model/diagnostics/incident_formatter.h"
#include "engine/analysis/incidents/incident.h"

namespace qs::model {

class CauseText : IncidentFormatter {
    Q_DECLARE_TR_FUNCTIONS(CauseText)
public:
    /// Requires: both arguments outlive this object.
    CauseText(const analysis::Effect& effect, const RunContext& run) : IncidentFormatter(run), m_effect(effect) {}

    /// Returns short sentences, such as "Servers 2 and 3 had slow disks." Similar causes share a sentence.
    QStringList summary() const;
    /// Returns what the recording shows about each cause, and any other explanation. Some strings may be empty.
    QStringList evidence() const;

private:
    QString inBrief(const analysis::Cause& cause) const;
    QString ofServerInBrief(const analysis::Cause& cause) const;
    static QString slowLinksInBrief(const std::vector<analysis::Cause>& links);
    QString linksInBrief(const std::vector<analysis::Cause>& links) const;

    QString evidenceOf(const analysis::Cause& cause) const;
    QString evidenceOfDisks(const std::vector<analysis::Cause>& disks) const;
    QString evidenceOfClient(const analysis::Cause& cause) const;
    QString doubtOf(const analysis::Cause& cause) const;

    const analysis::Effect& m_effect;
};

}  // namespace qs::model
