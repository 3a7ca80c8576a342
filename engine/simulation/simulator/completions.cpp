#include "engine/simulation/simulator/completions.h"

#include "engine/simulation/simulator/process.h"
#include "engine/simulation/simulator/raft_completions.h"
#include "engine/simulation/simulator/zab_completions.h"

namespace qs::simulator {

Completions::Completions(const GivenFields& fields, GivenHistory history, const SimulatorConfig& config)
    : m_fields(fields), m_config(config), m_membership(config.membership()), m_history(std::move(history)) {
    for (const auto& [node, disk] : fields.disks)
        m_given[node] = {
            .last = disk.lastZxid(), .term = disk.term, .vote = disk.vote, .currentEpoch = disk.currentEpoch};
}

bool Completions::prefers(NodeId voter, NodeId candidate, const Standings& standings) const {
    return wouldVoteFor(voter, candidate, standings, m_config.protocol);
}

StandingLimits Completions::limitsAt(std::int64_t number) const {
    StandingLimits out;
    for (const auto& [node, standing] : m_given)
        out[node] = {.number = number};
    return out;
}

/// A chain of given votes can force each node above the previous one, and a denial needs two more terms.
std::int64_t Completions::ceiling() const {
    return highestGiven() + 2 * std::ssize(m_given) + 2;
}

std::uint32_t Completions::highestGiven() const {
    std::uint32_t out = 0;
    for (const auto& [node, standing] : m_given)
        out = std::max({out, standing.term, standing.votedEpoch()});
    return out;
}

std::variant<std::vector<std::unique_ptr<Completions>>, GivenProblem> completionsOf(const GivenFields& fields,
                                                                                    const SimulatorConfig& config,
                                                                                    GivenRules rules) {
    const auto histories = historiesOf(fields, config);
    if (const auto* problem = std::get_if<GivenProblem>(&histories)) return *problem;

    std::vector<std::unique_ptr<Completions>> cases;
    for (const GivenHistory& history : std::get<std::vector<GivenHistory>>(histories)) {
        if (traitsOf(config.protocol).hasRequestLog) {
            for (const NodeSet& followers : RaftCompletions::followerChoices(fields))
                cases.push_back(std::make_unique<RaftCompletions>(fields, history, config, followers));
        } else {
            cases.push_back(std::make_unique<ZabCompletions>(fields, history, config));
        }
    }

    std::vector<std::unique_ptr<Completions>> out;
    std::optional<GivenProblem> firstProblem;
    for (std::unique_ptr<Completions>& each : cases) {
        const std::optional<GivenProblem> problem =
            each->findProblem(each->highest(each->limitsAt(each->ceiling())), rules);
        if (!problem) out.push_back(std::move(each));
        if (!firstProblem) firstProblem = problem;
    }

    if (out.empty()) return *firstProblem;
    return out;
}

}  // namespace qs::simulator
