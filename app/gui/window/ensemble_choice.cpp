#include "app/gui/window/ensemble_choice.h"

#include <algorithm>

#include "app/model/run/branch_state.h"
#include "engine/base/platform/platform.h"
#include "engine/simulation/scenario/ensemble_line.h"
#include "engine/simulation/scenario/scenario.h"
#include "engine/simulation/simulator/simulator_bounds.h"

namespace qs::window {

namespace {

void setVoterCount(simulator::SimulatorConfig& config, int count) {
    if (config.voterCount != count) {
        config.weights.clear();
        config.groups.clear();
    }
    config.voterCount = count;

    PaxosRules& roles = config.paxosSettings.rules;
    roles = roles.proposers == roles.acceptors
                ? PaxosRules::withCombinedRoles(count)
                : PaxosRules::withSeparateRoles(roles.proposers.size(), count, roles.learners.size());

    StoreRules& store = config.eventualSettings.rules;
    store.readQuorum = std::min(store.readQuorum, count);
    store.writeQuorum = std::min(store.writeQuorum, count);
}

}  // namespace

EnsembleChoice EnsembleChoice::withProtocol(RivalProtocol other) const {
    EnsembleChoice out = *this;
    out.protocol = other;
    if (usesApache()) out.nodes = Nodes::Processes;
    if (!traitsOf(other.protocol).hasLeader) out.observerCount = 0;
    return out;
}

EnsembleChoice EnsembleChoice::withMoreVoters(int count) const {
    EnsembleChoice out = *this;
    out.voterCount += count;
    return out;
}

EnsembleChoice EnsembleChoice::withNodes(Nodes other) const {
    EnsembleChoice out = *this;
    out.nodes = other;
    return out;
}

QString EnsembleChoice::unavailableReason() const {
    constexpr auto Range = simulator::bounds::VoterCountRange;
    if (!Range.contains(voterCount)) return tr("An ensemble has %1 to %2 voters.").arg(Range.min).arg(Range.max);
    if (protocol.variant.isOff(Rule::PaxosMajority) && voterCount % 2 != 0)
        return tr("Half of the acceptors can be a quorum only if their number is even.");
    if (isSimulated()) return {};

    if (!platform::HasLocalClusters) return tr("Real processes require the desktop application for Linux.");
    const bool hasServer = traitsOf(protocol.protocol).hasLeader && protocol.variant.isComplete();
    return hasServer ? QString() : tr("%1 runs only in the simulator.").arg(model::BranchState::nameOf(protocol));
}

simulator::SimulatorConfig EnsembleChoice::simulatorConfig(const simulator::SimulatorConfig& previous) const {
    simulator::SimulatorConfig config = previous;
    setVoterCount(config, voterCount);
    config.observerCount = std::min(observerCount, simulator::bounds::ObserverCountRange.max);
    if (protocol.protocol != previous.protocol) {
        const simulator::SimulatorConfig defaults;
        config.zxidCounterAtEpochStart = defaults.zxidCounterAtEpochStart;
        config.finalizeWait = defaults.finalizeWait;
        config.isReconfigEnabled = defaults.isReconfigEnabled;
    }

    // The text form leaves out the remaining settings of other protocols, as a saved run would.
    return scenario::parseEnsembleLine(scenario::formatEnsembleLine(scenario::withProtocol(config, protocol))).value();
}

}  // namespace qs::window
