// The rules that the epochs on the disks of ZAB obey in every run.
// Source: Junqueira, Reed and Serafini, "Zab: High-performance broadcast for primary-backup systems", phases 1 and 2.
#pragma once

#include "engine/simulation/simulator/completions.h"

namespace qs::simulator {

class ZabCompletions final : public Completions {
public:
    ZabCompletions(const GivenFields& fields, GivenHistory history, const SimulatorConfig& config);

    Standings highest(StandingLimits limits) const override;
    Standings assumed() const override;
    std::optional<GivenProblem> findProblem(const Standings& standings, GivenRules rules) const override;

    bool grantsVote(NodeId voter, NodeId candidate, const Standings& standings) const override;
    StandingLimit limitToGrant(NodeId voter, NodeId candidate, const Standings& standings) const override;

private:
    std::optional<GivenProblem> findProblemWithHistories(const Standings& standings) const;
    bool needsLaterPromises(const Standings& standings) const;

    /// The first epoch of the logs whose initial history differs from the node's log before it. Has no entry for a node
    /// that fits all epochs.
    std::map<NodeId, Epoch> m_firstMissed;
};

}  // namespace qs::simulator
