// Finds the causes of each effect. A fault counts only if it occurred at the right time, lasted long enough, and hit
// something that the effect depended on. If no fault does, the cause remains unknown.
#pragma once

#include "engine/analysis/incidents/fault_history.h"

namespace qs::analysis {

class Diagnosis {
public:
    /// Requires: `symptoms` outlives the diagnosis.
    Diagnosis(std::span<const Symptom> symptoms, const trace::EnsembleSettings& settings, VirtualTime now);

    /// Returns the effects of all symptoms. It omits those that are part of normal operation, such as the moment that
    /// each follower needs to join a new leader.
    std::vector<Effect> effects() const;
    /// Returns the faults during the first of the effects that none of them has as a cause.
    std::vector<Cause> faultsBeside(const std::vector<Effect>& effects) const;
    /// Returns how long the servers may take to react to a fault.
    VirtualTime reactionTime() const { return m_reactionTime; }

private:
    Period periodOf(const Symptom& symptom) const { return {symptom.start, std::min(symptom.certainEnd(), m_now)}; }
    /// Whether the trace has a gap in which the cause of the symptom could lie.
    bool isNearGap(const Symptom& symptom) const;
    /// Returns the outage that covers the largest part of the period, or null if none overlaps it.
    const Effect* outageDuring(Period period) const;
    /// Returns the lag of the server that covers at least half of the period, or null.
    const Effect* lagDuring(NodeId server, Period period) const;

    /// Adds why the servers did not recover although nothing was known to prevent it from `since` on. `server` is the
    /// one that is behind, or None for an outage.
    void explainDuration(Effect& effect, VirtualTime since, NodeId server) const;
    /// Removes the causes that were not needed to leave no quorum. See FaultHistory::leavesQuorum().
    void removeIncidental(std::vector<Cause>& causes, const FaultHistory::Filter& mayBeIncidental, NodeSet voters,
                          NodeId leader = {}) const;
    /// Removes the faults of servers that came well before or after the loss of the quorum, and made no difference.
    void removeUnrelated(std::vector<Cause>& causes, NodeSet voters, NodeId leader) const;

    Effect explainOutage(const Symptom& symptom) const;
    std::vector<Cause> causesOfLostLeadership(const Symptom& symptom) const;
    std::vector<Cause> failuresOfLeader(NodeId leader, VirtualTime lostAt) const;
    std::vector<Cause> obstaclesOfFollowers(NodeId leader, NodeSet voters, VirtualTime lostAt) const;

    Effect explainFailedStart(const Symptom& symptom) const;
    std::optional<Effect> explainLag(const Symptom& symptom) const;
    std::vector<Cause> causesOfLag(const Symptom& symptom, const Effect* outage) const;

    std::vector<Cause> causesOfExpiry(const Symptom& symptom) const;
    std::vector<Cause> causesOfExpiryWhileConnected(const Symptom& symptom) const;
    std::vector<Cause> causesOfExpiryWhileDisconnected(const Symptom& symptom) const;
    /// Returns the faults that kept `server` from renewing or resuming the session.
    std::vector<Cause> obstaclesOfSession(const Symptom& symptom, NodeId server) const;
    std::vector<Cause> causesOfLoggedExpiry(const Symptom& symptom) const;

    /// `expiry` is the effect for the expiry of the same session, or null.
    std::vector<Cause> causesOfDisruption(const Symptom& symptom, const Effect* expiry) const;
    std::vector<Cause> causesOfDisconnect(const Symptom& symptom) const;

    std::vector<Cause> causesOfSlowRequests(const Symptom& symptom) const;
    std::vector<Cause> faultsInStep(const PathStep& step, const FaultHistory::Filter& isRelevant) const;
    std::vector<Cause> causesOfStep(const PathStep& step, const SlowRequests& slow) const;
    std::vector<Cause> causesOfMessage(const PathStep& step, const SlowRequests& slow) const;
    std::vector<Cause> causesOfWait(const PathStep& step, const SlowRequests& slow) const;

    const std::span<const Symptom> m_symptoms;
    const trace::EnsembleSettings m_settings;
    const VirtualTime m_now;
    const VirtualTime m_reactionTime;
    const FaultHistory m_faults;
    std::vector<Period> m_gaps;
    std::vector<Effect> m_outages;
    PeriodIndex m_outageIndex;
    std::vector<Effect> m_lags;
    PeriodIndex m_lagIndex;
};

}  // namespace qs::analysis
