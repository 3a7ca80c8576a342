// The rules that the terms and votes on the disks of Raft obey in every run.
// Source: Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", sections 5.1, 5.2 and 5.4.1.
#pragma once

#include "engine/simulation/simulator/completions.h"

namespace qs::simulator {

class RaftCompletions final : public Completions {
public:
    /// `followers` is an element of followerChoices().
    RaftCompletions(const GivenFields& fields, GivenHistory history, const SimulatorConfig& config,
                    NodeSet followers = {});

    /// Raising the term of a given vote can make its receiver a rival of the last leader, which may need that node's
    /// vote. No completion is then the highest, unless it is settled which of these nodes were no rivals. Returns each
    /// such set, the empty one first.
    static std::vector<NodeSet> followerChoices(const GivenFields& fields);

    Standings highest(StandingLimits limits) const override;
    Standings assumed() const override;
    std::optional<GivenProblem> findProblem(const Standings& standings, GivenRules rules) const override;

    bool grantsVote(NodeId voter, NodeId candidate, const Standings& standings) const override;
    StandingLimit limitToGrant(NodeId voter, NodeId candidate, const Standings& standings) const override;

private:
    struct Election {
        std::uint32_t term = 0;
        NodeId winner;
    };

    bool canLead(NodeId node) const;
    bool mayVoteForItself(NodeId node) const;
    StandingLimit fitted(NodeId node, StandingLimit limit) const;
    StandingLimits lowered(StandingLimits limits) const;
    Standings withVotesFor(const Election& election, const StandingLimits& limits) const;

    std::optional<GivenProblem> findProblemWithVote(NodeId node, const Standings& standings, GivenRules rules) const;
    std::optional<GivenProblem> findProblemWithLastTerm(const Standings& standings, GivenRules rules) const;
    bool hasVotesFor(const Election& election, const Standings& standings) const;
    bool mayHaveWon(const Election& election, const Standings& standings) const;
    bool wouldHaveDenied(const Standing& voter) const;

    const std::uint32_t m_lastTerm;  ///< The last term in the logs, or 0.
    const NodeSet m_followers;       ///< They have received no given vote in the terms of m_elections.
    /// One of these explains the entries of m_lastTerm. The more plausible ones come first.
    std::vector<Election> m_elections;
};

}  // namespace qs::simulator
