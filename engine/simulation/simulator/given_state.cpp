#include "engine/simulation/simulator/given_state.h"

#include "engine/simulation/simulator/completions.h"
#include "engine/simulation/simulator/given_ballots.h"

namespace qs::simulator {

std::vector<std::string> givenFieldsOf(const SimulatorConfig& config, NodeId node) {
    const ProtocolTraits& traits = traitsOf(config.protocol);
    if (traits.hasZooKeeperFormats) return {"log", "currentEpoch", "acceptedEpoch", "down"};
    if (config.variant.isBasic()) return {"log", "term", "vote", "down"};
    if (!traits.hasRoles) return {};

    std::vector<std::string> out;
    if (config.paxosSettings.rules.acceptors.contains(node)) out = {"promised", "accepted", "value", "down"};
    if (config.paxosSettings.rules.proposers.contains(node)) out.insert(out.end(), {"round", "sent"});
    return out;
}

std::variant<GivenDisks, GivenProblem> resolveGivenState(const SimulatorConfig& config, GivenRules rules) {
    const auto read = readGivenFields(config);
    if (const auto* problem = std::get_if<GivenProblem>(&read)) return *problem;

    const auto& fields = std::get<GivenFields>(read);
    if (traitsOf(config.protocol).hasRoles) return resolveGivenBallots(fields, config);

    const bool isIncomplete = hasOmissions(fields, config);
    const auto histories = completionsOf(fields, config, isIncomplete ? GivenRules::All : rules);
    if (const auto* problem = std::get_if<GivenProblem>(&histories)) return *problem;
    if (!isIncomplete) return fields.disks;

    const Completions& completions = *std::get<std::vector<std::unique_ptr<Completions>>>(histories).front();
    GivenDisks out = fields.disks;
    for (const auto& [node, standing] : completions.assumed()) {
        GivenDisk& disk = out.at(node);
        disk.term = standing.term;
        disk.vote = standing.vote;
        disk.currentEpoch = standing.currentEpoch;
        if (fields.withOnlyLastZxid.contains(node))
            disk.log = completions.history().logUpTo(standing.last, config.zxidCounterAtEpochStart);
    }
    return out;
}

}  // namespace qs::simulator
