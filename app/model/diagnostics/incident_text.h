// Describes an incident for the window, the command line and the exported page. CauseText describes its causes.
#pragma once

#include "app/model/diagnostics/incident_formatter.h"
#include "engine/analysis/incidents/incident.h"

namespace qs::model {

/// The explanation of an incident, which the window, the command line and the exported page all show.
struct IncidentReport {
    /// The evidence for the cause, the effects, any injected faults, and what the recording cannot show.
    QStringList paragraphs = {};
    /// The lines of logs to which the paragraphs refer as [1], [2] and so on.
    std::vector<analysis::Citation> citations = {};
};

class IncidentText : IncidentFormatter {
    Q_DECLARE_TR_FUNCTIONS(IncidentText)
public:
    /// Requires: both arguments outlive this object.
    IncidentText(const analysis::Incident& incident, const RunContext& run)
        : IncidentFormatter(run), m_incident(incident) {}

    /// Returns the name of the kind, such as "Leader changed".
    static QString label(analysis::IncidentKind kind);
    /// Returns the effect without a period, such as "14 writes took up to 1.05 s".
    QString title() const;
    /// Returns a cell for a table, such as "5.79 s", ">12 s", "ongoing" or "-".
    QString duration() const;
    /// Returns how long the worst of the main effect and its repetitions took.
    VirtualTime longestEffect() const;
    /// Returns the cause in one to three short sentences, such as "Servers 2 and 3 had slow disks."
    QString summary() const;
    /// Explains the whole incident, or one of its effects, such as one of many expired sessions.
    IncidentReport report(const analysis::Effect* effect = nullptr) const;
    /// Returns the slowest request of the incident, or null if it has no slow requests.
    const analysis::TracedRequest* slowestRequest() const;

private:
    /// Returns the effects that have the same type of symptom as the main effect.
    std::vector<const analysis::Effect*> effectsOfMainType() const;
    const analysis::Symptom& longestOfMainType() const;
    /// Whether logs show too little of the symptom for a duration.
    bool isOnlyGlimpsed(const analysis::Symptom& symptom) const;

    /// Returns the effects after the main one that report() describes, with the expiries first.
    std::vector<const analysis::Effect*> describedConsequences() const;
    QStringList paragraphs(const analysis::Effect& effect, const std::vector<analysis::Citation>& cited) const;
    QStringList paragraphsOfAll(const std::vector<analysis::Citation>& cited) const;
    std::vector<analysis::Citation> citations(const analysis::Effect* effect) const;
    QStringList aftermath() const;
    /// Returns the Disruption that the incident is named after, or null. A lost lock says more than the expiry does.
    const analysis::Effect* titleDisruption() const;
    QString summaryOfDisruption(const analysis::Effect& effect) const;
    QString disconnectedClients() const;
    QString unknownCause(const analysis::Effect& effect) const;
    QString limitsOfEvidence(const analysis::Effect& effect) const;

    QString titleOfOutages() const;
    QString titleOfExpiries() const;
    QString titleOfSlowRequests() const;
    QString titleOfLags() const;
    QString titleOfGrowth() const;

    QString describe(const analysis::Effect& effect) const;
    QString describeOutage(const analysis::Effect& effect) const;
    QString describeExpiry(const analysis::Effect& effect) const;
    QString describeLag(const analysis::Effect& effect) const;
    QString describeGrowth(const analysis::Symptom& symptom) const;
    QString describeSlowRequests(const analysis::Symptom& symptom) const;
    static QString describeMisconfiguration(const analysis::Symptom& symptom);
    static QString describeHerd(const analysis::Herd& herd);
    static QString describeFailedStart(const analysis::Downtime& start);
    QString describeRefusals(const analysis::Refusals& refusals) const;
    static QString describeFailures(const analysis::FailedRequests& failed);
    static QString catchUpOf(const analysis::Lag& lag);
    QString injectedFaults() const;

    const analysis::Incident& m_incident;
};

}  // namespace qs::model
