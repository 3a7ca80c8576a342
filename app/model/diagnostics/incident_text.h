// Describes an incident for the window, the shell and the exported page.
#pragma once

#include "app/model/diagnostics/history_text.h"
#include "engine/analysis/incidents/incident.h"

namespace qs::model {

class IncidentText {
    Q_DECLARE_TR_FUNCTIONS(IncidentText)
public:
    /// Requires: both arguments outlive this object.
    IncidentText(const analysis::Incident& incident, const RunContext& run) : m_incident(incident), m_run(run) {}

    /// Returns the name of the kind, such as "Leader changed".
    static QString label(analysis::IncidentKind kind);
    /// Returns the effect without a period, such as "14 writes took up to 1.05 s".
    QString title() const;
    /// Returns false for an election of which the recording shows only the end.
    bool hasKnownDuration() const;
    /// Returns the cause in one to three short sentences, such as "Servers 2 and 3 had slow disks."
    QString summary() const;
    /// Returns the whole explanation as paragraphs: the evidence for the cause, the effects, any injected faults, and
    /// what the recording cannot show.
    QStringList paragraphs() const;
    /// Like paragraphs(), for one effect of the incident, such as one of many expired sessions.
    QStringList paragraphs(const analysis::Effect& effect) const;
    /// Returns the slowest request of the incident, or null if it has no slow requests.
    const analysis::TracedRequest* slowestRequest() const;

private:
    QString time(VirtualTime time) const { return HistoryText::time(time, m_run.clock); }
    /// Returns the beginning of a sentence, such as "From 14:09:12 to 14:09:19".
    QString periodOf(VirtualTime start, VirtualTime end) const;
    QString durationOf(VirtualTime start, VirtualTime end) const;
    /// Returns the effects that have the same type of symptom as `effect`.
    std::vector<const analysis::Effect*> effectsLike(const analysis::Effect& effect) const;

    QString titleOfExpiries() const;
    QString titleOfSlowRequests() const;
    QString titleOfLags() const;
    QString titleOfGrowth() const;

    QStringList causesInBrief(const analysis::Effect& effect) const;
    QString inBrief(const analysis::Cause& cause, const analysis::Effect& effect) const;
    QString ofServerInBrief(const analysis::Cause& cause, const analysis::Effect& effect) const;
    static QString slowLinksInBrief(const std::vector<analysis::Cause>& links);
    QString linksInBrief(const std::vector<analysis::Cause>& links) const;
    QString evidenceOf(const analysis::Cause& cause, const analysis::Effect& effect) const;
    QString evidenceOfDisks(const std::vector<analysis::Cause>& disks) const;
    QString evidenceOfClient(const analysis::Cause& cause, const analysis::Effect& effect) const;
    QString doubtOf(const analysis::Cause& cause) const;

    QString describe(const analysis::Effect& effect) const;
    QString describeOutage(const analysis::Effect& effect) const;
    QString describeExpiry(const analysis::Effect& effect) const;
    QString describeLag(const analysis::Effect& effect) const;
    QString describeGrowth(const analysis::Symptom& symptom) const;
    static QString describeSlowRequests(const analysis::SlowRequests& slow, const QString& period);
    static QString describeHerd(const analysis::Herd& herd);
    static QString describeRefusals(const analysis::Refusals& refusals);
    static QString catchUpOf(const analysis::Lag& lag);
    QString injectedFaults() const;

    const analysis::Incident& m_incident;
    const RunContext& m_run;
};

}  // namespace qs::model
