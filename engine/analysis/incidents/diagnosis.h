// Finds the causes of each effect. A fault counts only if it occurred at the right time, lasted long enough, and hit
// something that the effect depended on. If no fault does, the cause remains unknown.
#pragma once

#include "engine/analysis/incidents/fault_history.h"

namespace qs::analysis {

/// Returns how long the servers may take to react to a fault.
VirtualTime reactionTimeOf(const trace::EnsembleSettings& settings);

class Diagnosis {
public:
    /// Requires: `symptoms` and `settings` outlive the diagnosis.
    Diagnosis(std::span<const Symptom> symptoms, const trace::EnsembleSettings& settings, VirtualTime now);

    /// Returns the effects of all symptoms. It omits those that are part of normal operation, such as the moment that
    /// each follower needs to join a new leader.
    std::vector<Effect> effects() const;

private:
    Period periodOf(const Symptom& symptom) const { return {symptom.start, std::min(symptom.end, m_now)}; }
    /// Whether the trace has a gap in which the cause of the symptom could lie.
    bool isNearGap(const Symptom& symptom) const;
    /// Returns the outage that covers the largest part of the period, or null if none overlaps it.
    const Effect* outageDuring(Period period) const;
    /// Returns the lag of the server that covers at least half of the period, or null.
    const Effect* lagDuring(NodeId server, Period period) const;

    Effect explainOutage(const Symptom& symptom) const;
    std::vector<Cause> causesOfLostLeadership(const Symptom& symptom) const;
    std::vector<Cause> failuresOfLeader(NodeId leader, VirtualTime lostAt) const;
    std::vector<Cause> obstaclesOfFollowers(NodeId leader, NodeSet voters, VirtualTime lostAt) const;

    std::optional<Effect> explainLag(const Symptom& symptom) const;
    std::vector<Cause> causesOfLag(const Symptom& symptom, const Effect* outage) const;

    std::vector<Cause> causesOfExpiry(const Symptom& symptom) const;
    std::vector<Cause> faultsThatExpired(const Symptom& symptom) const;

    std::vector<Cause> causesOfSlowRequests(const Symptom& symptom) const;
    std::vector<Cause> faultsInStep(const PathStep& step, const FaultHistory::Filter& isRelevant) const;
    std::vector<Cause> causesOfStep(const PathStep& step, const SlowRequests& slow) const;
    std::vector<Cause> causesOfMessage(const PathStep& step, const SlowRequests& slow) const;
    std::vector<Cause> causesOfWait(const PathStep& step, const SlowRequests& slow) const;

    const std::span<const Symptom> m_symptoms;
    const trace::EnsembleSettings& m_settings;
    const VirtualTime m_now;
    const VirtualTime m_reactionTime;
    const FaultHistory m_faults;
    std::vector<Period> m_gaps;
    std::vector<Effect> m_outages;
    std::vector<Effect> m_lags;
};

}  // namespace qs::analysis
