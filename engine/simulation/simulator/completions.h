// The ways to fill in the omitted terms, votes and epochs of a given state of ZAB or Raft.
//
// There are too many to try. But no rule is broken by a higher value, unless that exceeds an upper bound. So if any
// completion below some limits obeys the rules, the highest one below these limits does. The search for a default and
// the answers about an election need only such completions.
#pragma once

#include <algorithm>
#include <compare>
#include <memory>

#include "engine/simulation/simulator/given_histories.h"

namespace qs::simulator {

/// A GivenDisk with only the end of its log, so that it is cheap to copy.
struct Standing {
    Zxid last;
    std::uint32_t term = 0;  ///< Raft's currentTerm, or ZAB's acceptedEpoch.
    NodeId vote;
    std::uint32_t currentEpoch = 0;

    /// The epoch in a ZAB vote. A node that starts raises its currentEpoch to that of its last zxid.
    std::uint32_t votedEpoch() const { return std::max(currentEpoch, last.epoch().value); }
};
using Standings = std::map<NodeId, Standing>;

/// An upper bound on Raft's currentTerm or ZAB's currentEpoch. Given fields and logs take precedence.
struct StandingLimit {
    std::int64_t number = 0;
    bool hasVoted = true;  ///< Whether a Raft node in that very term may have voted.
    auto operator<=>(const StandingLimit&) const = default;
};
using StandingLimits = std::map<NodeId, StandingLimit>;

class Completions {
public:
    /// `fields` and `config` must outlive the object.
    Completions(const GivenFields& fields, GivenHistory history, const SimulatorConfig& config);
    virtual ~Completions() = default;

    /// Returns the highest completion within the limits. It breaks a rule only if all others within them do.
    virtual Standings highest(StandingLimits limits) const = 0;
    /// Returns the completion with which a run starts. Requires: some completion obeys the rules.
    virtual Standings assumed() const = 0;
    /// Returns the first rule that the completion breaks, or nullopt.
    virtual std::optional<GivenProblem> findProblem(const Standings& standings, GivenRules rules) const = 0;

    /// Returns true if the voter's history is not newer than the candidate's.
    bool prefers(NodeId voter, NodeId candidate, const Standings& standings) const;
    /// Returns true if the voter also takes part in the candidate's next election.
    virtual bool grantsVote(NodeId voter, NodeId candidate, const Standings& standings) const = 0;
    /// Returns how high the voter may be to grant its vote.
    virtual StandingLimit limitToGrant(NodeId voter, NodeId candidate, const Standings& standings) const = 0;

    bool obeysRules(const Standings& standings) const { return !findProblem(standings, GivenRules::All); }
    StandingLimits limitsAt(std::int64_t number) const;
    /// Returns a number that leaves room for any order of the nodes above the given numbers.
    std::int64_t ceiling() const;
    const GivenHistory& history() const { return m_history; }
    /// Returns the given fields. The others are zero.
    const Standings& given() const { return m_given; }

protected:
    /// Returns the highest number in a log or a given field.
    std::uint32_t highestGiven() const;
    template <class Predicate>
    bool isQuorum(const Standings& standings, Predicate holds) const {
        NodeSet nodes;
        for (const auto& [node, standing] : standings)
            if (holds(standing)) nodes.insert(node);
        return m_membership.isQuorum(nodes);
    }

    const GivenFields& m_fields;
    const SimulatorConfig& m_config;
    const Membership m_membership;
    const GivenHistory m_history;
    Standings m_given;
};

/// Splits the completions into cases that each have a highest one, such as one for each history. Returns the cases that
/// can obey the rules, or else the rule that prevents it. The first case has the default. `fields` and `config` must
/// outlive the result.
std::variant<std::vector<std::unique_ptr<Completions>>, GivenProblem> completionsOf(const GivenFields& fields,
                                                                                    const SimulatorConfig& config,
                                                                                    GivenRules rules);

}  // namespace qs::simulator
