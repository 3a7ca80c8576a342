#include "app/cluster/backend_factory/any_backend_options.h"

#include "engine/base/overload.h"

namespace qs::cluster {

std::unique_ptr<backend::Backend> makeBackend(const AnyBackendOptions& kind) {
    using BackendPtr = std::unique_ptr<backend::Backend>;
    return std::visit(
        overload {
            [](const backend::SimulatorBackendOptions& simulator) -> BackendPtr {
                return std::make_unique<backend::SimulatorBackend>(simulator);
            },
#if QS_LOCAL_CLUSTERS
                [](const backend::LocalBackendOptions& local) -> BackendPtr {
                    return std::make_unique<backend::LocalBackend>(local);
                },
                [](const cluster::DaemonBackendOptions& daemon) -> BackendPtr {
                    return std::make_unique<cluster::DaemonBackend>(daemon);
                },
#endif
                [](const backend::FileBackendOptions& file) -> BackendPtr {
                    return std::make_unique<backend::FileBackend>(file);
                },
        },
        kind);
}

Capabilities capabilitiesOf(const AnyBackendOptions& kind) {
    return std::visit([](const auto& options) { return capabilitiesOf(options); }, kind);
}

trace::EnsembleSettings settingsOf(const AnyBackendOptions& kind) {
    return std::visit([](const auto& options) { return settingsOf(options); }, kind);
}

QString listenAddressOf(const AnyBackendOptions& kind) {
    return std::visit(
        overload{
            [](const backend::FileBackendOptions&) { return backend::SimulatorBackendOptions().listenAddress; },
            [](const backend::SimulatorBackendOptions& options) { return options.listenAddress; },
            [](const auto& options) { return options.servers.listenAddress.toString(); },
        },
        kind);
}

}  // namespace qs::cluster
