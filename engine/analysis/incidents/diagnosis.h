// Finds the causes of an effect among the symptoms of the servers and links at the same time.
#pragma once

#include "engine/analysis/incidents/incident.h"

namespace qs::analysis {

/// A closed range of time.
struct Period {
    VirtualTime start;
    VirtualTime end;

    bool overlaps(const auto& other) const { return other.start <= end && start <= other.end; }
    /// Returns the length of the common part, or 0. Requires: this period has an end.
    VirtualTime overlapWith(const auto& other) const {
        return std::max(std::min(end, other.end) - std::max(start, other.start), VirtualTime{});
    }
};

class Diagnosis {
public:
    /// Requires: `settings` outlives the diagnosis.
    Diagnosis(std::span<const Symptom> symptoms, const trace::EnsembleSettings& settings, VirtualTime now);

    /// Returns the effects of all symptoms. It omits those that are part of normal operation, such as the moment that
    /// each follower needs to join a new leader.
    std::vector<Effect> effects() const;

private:
    using CauseFilter = std::function<bool(const Cause&)>;

    void addFault(const Symptom& symptom);
    void joinStalls();
    void markSlowProcesses();
    void removeExplainedFaults();
    /// Returns the faults during the period that `isRelevant` accepts.
    std::vector<Cause> faultsDuring(Period period, const CauseFilter& isRelevant) const;
    /// Returns the faults during the period that can keep `node` from working, or from reaching `peer`.
    std::vector<Cause> obstaclesOf(NodeId node, NodeId peer, Period period) const;
    bool isSevere(const Cause& fault) const;
    /// Returns true if some voter can still reach a quorum.
    bool leavesQuorum(const std::vector<Cause>& faults, NodeSet voters, NodeId leader = {}) const;
    /// Returns the outage that covers most of the period, or null if none overlaps it.
    const Effect* outageDuring(Period period) const;
    /// Returns the lag of the server that covers at least half of the period, or null.
    const Effect* lagDuring(NodeId server, Period period) const;
    Period periodOf(const Symptom& symptom) const { return {symptom.start, std::min(symptom.end, m_now)}; }

    Effect explainOutage(const Symptom& symptom) const;
    std::vector<Cause> causesOfLostLeadership(const Symptom& symptom) const;
    std::vector<Cause> causesOfExpiry(const Symptom& symptom) const;
    std::vector<Cause> causesOfSlowRequests(const Symptom& symptom) const;
    std::vector<Cause> causesOfStep(const PathStep& step, NodeId server, NodeId leader) const;
    std::optional<Effect> explainLag(const Symptom& symptom) const;

    const std::span<const Symptom> m_symptoms;
    const trace::EnsembleSettings& m_settings;
    const VirtualTime m_now;
    /// How long the servers may take to react to a fault.
    const VirtualTime m_reactionTime;
    /// What went wrong with the servers and links, whether or not it had an effect, in the order of the start.
    std::vector<Cause> m_faults;
    std::vector<Effect> m_outages;
    std::vector<Effect> m_lags;
};

}  // namespace qs::analysis
