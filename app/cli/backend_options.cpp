#include "app/cli/backend_options.h"

#include "app/backend/local/extra_config.h"

namespace qs::app {

SimulatorBackendOptions simulatorOptions(const Options& options, quint16 clientPort) {
    SimulatorBackendOptions simulator;
    simulator.simulator.protocol = options.protocol;
    simulator.simulator.voters = options.replicas;
    simulator.simulator.observers = options.observers;
    simulator.simulator.seed = options.seed;
    simulator.clientPort = clientPort;
    simulator.listen = options.listen;
    if (options.headless) simulator.busyPortPolicy = BusyPortPolicy::Fail;
    simulator.speed = Speed{options.paused, !options.headless && !options.speed, options.speed.value_or(1.0)};
    return simulator;
}

Result<std::optional<LocalBackendOptions>> localOptions(const Options& options, quint16 clientPort) {
    using Out = std::optional<LocalBackendOptions>;
    if (!options.dataDir.isEmpty()) {
        const auto existing = ServerFiles::readClusterInfo(options.dataDir);
        if (!existing) return existing.error();
        ManagedServers out{options.replicas, options.observers, clientPort, options.dataDir,
                           options.extraConfig.join(u'\n')};
        if (*existing && !options.ensembleChosen) {
            out.voters = (*existing)->membership.voters.size();
            out.observers = (*existing)->membership.observers.size();
        }
        if (*existing && !options.clientPort && (*existing)->clientPort != 0) out.clientPort = (*existing)->clientPort;
        if (*existing && options.extraConfig.isEmpty()) out.extraConfig = (*existing)->extraConfig;
        if (options.productionTimeouts) out.extraConfig = withProductionTimeouts(out.extraConfig, true);
        return Out(LocalBackendOptions{out, replicaProgram(), options.detach, options.listen});
    }
    if (options.configs.isEmpty()) return Out();
    const auto set = openServerSet(options.configs);
    if (!set) return set.error();
    return Out(LocalBackendOptions{*set, replicaProgram(), options.detach});
}

}  // namespace qs::app
