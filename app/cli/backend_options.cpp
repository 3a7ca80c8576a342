#include "app/cli/backend_options.h"

#include "app/backend/local/extra_config.h"

namespace qs::app {

SimulatorBackendOptions simulatorOptions(const CommandLineOptions& options, quint16 clientPort) {
    SimulatorBackendOptions simulator;
    simulator.config.protocol = options.protocol.value_or(Protocol::Zab);
    simulator.config.voterCount = options.voterCount;
    simulator.config.observerCount = options.observerCount;
    simulator.config.seed = options.seed;
    simulator.clientPort = clientPort;
    simulator.listenAddress = options.listenAddress;
    if (options.headless) simulator.busyPortPolicy = BusyPortPolicy::Fail;
    simulator.speed =
        SpeedSettings{options.startPaused, !options.headless && !options.speed, options.speed.value_or(1.0)};
    return simulator;
}

Result<std::optional<LocalBackendOptions>> localOptions(const CommandLineOptions& options, quint16 clientPort) {
    using Out = std::optional<LocalBackendOptions>;
    if (!options.dataDir.isEmpty()) {
        const auto existing = ServerFiles::readClusterInfo(options.dataDir);
        if (!existing) return existing.error();
        ManagedClusterOptions out{options.voterCount, options.observerCount, clientPort, options.dataDir,
                                  options.extraConfig.join(u'\n')};
        if (*existing && !options.hasEnsembleOptions) {
            out.voters = (*existing)->membership.voters.size();
            out.observers = (*existing)->membership.observers.size();
        }
        if (*existing && !options.clientPort && (*existing)->clientPort != 0) out.clientPort = (*existing)->clientPort;
        if (*existing && options.extraConfig.isEmpty()) out.extraConfig = (*existing)->extraConfig;
        if (*existing && protocolOf(out.extraConfig) == Protocol::Zab)
            out.extraConfig = withProtocol(out.extraConfig, protocolOf((*existing)->extraConfig));
        if (options.protocol) out.extraConfig = withProtocol(out.extraConfig, *options.protocol);
        if (options.useProductionTimeouts) out.extraConfig = withProductionTimeouts(out.extraConfig, true);
        return Out(LocalBackendOptions{out, replicaProgramPath(), options.detach, options.listenAddress});
    }
    if (options.configsDir.isEmpty()) return Out();
    const auto set = openServerSet(options.configsDir);
    if (!set) return set.error();
    return Out(LocalBackendOptions{*set, replicaProgramPath(), options.detach});
}

}  // namespace qs::app
