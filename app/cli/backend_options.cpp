#include "app/cli/backend_options.h"

#include "app/backend/local/own_lines.h"

namespace qs::app {

SimulatorBackendOptions simulatorOptions(const Options& options, quint16 clientPort) {
    SimulatorBackendOptions simulator;
    simulator.simulator.protocol = options.protocol;
    simulator.simulator.voters = options.replicas;
    simulator.simulator.observers = options.observers;
    simulator.simulator.seed = options.seed;
    simulator.clientPort = clientPort;
    simulator.listen = options.listen;
    if (options.headless) simulator.whenBusy = WhenBusy::Refuse;
    simulator.speed = Speed{options.paused, !options.headless && !options.speed, options.speed.value_or(1.0)};
    return simulator;
}

Result<std::optional<LocalEnsembleOptions>> localOptions(const Options& options, quint16 clientPort) {
    using Out = std::optional<LocalEnsembleOptions>;
    if (!options.dataDir.isEmpty()) {
        const auto held = ServerFiles::heldIn(options.dataDir);
        if (!held) return held.error();
        OwnServers out{options.replicas, options.observers, clientPort, options.dataDir, options.ownLines.join(u'\n')};
        if (*held && !options.ensembleChosen) {
            out.voters = (*held)->membership.voters.size();
            out.observers = (*held)->membership.observers.size();
        }
        if (*held && !options.clientPort && (*held)->clientPort != 0) out.clientPort = (*held)->clientPort;
        if (*held && options.ownLines.isEmpty()) out.ownLines = (*held)->ownLines;
        if (options.productionTimes) out.ownLines = withProductionTimes(out.ownLines, true);
        return Out(LocalEnsembleOptions{out, replicaProgram(), options.keepRunning, options.listen});
    }
    if (options.configs.isEmpty()) return Out();
    const auto set = openServerSet(options.configs);
    if (!set) return set.error();
    return Out(LocalEnsembleOptions{*set, replicaProgram(), options.keepRunning});
}

}  // namespace qs::app
