#include "app/cluster/backend_factory/any_backend_options.h"

#include "engine/base/overload.h"

namespace qs::cluster {

std::unique_ptr<backend::Backend> makeBackend(const AnyBackendOptions& options) {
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
                [](const DaemonBackendOptions& daemon) -> BackendPtr {
                    return std::make_unique<DaemonBackend>(daemon);
                },
#endif
                [](const backend::FileBackendOptions& file) -> BackendPtr {
                    return std::make_unique<backend::FileBackend>(file);
                },
        },
        options);
}

Capabilities capabilitiesOf(const AnyBackendOptions& options) {
    return std::visit([](const auto& each) { return capabilitiesOf(each); }, options);
}

trace::EnsembleSettings settingsOf(const AnyBackendOptions& options) {
    return std::visit([](const auto& each) { return settingsOf(each); }, options);
}

QString listenAddressOf(const AnyBackendOptions& options) {
    return std::visit(
        overload{
            [](const backend::FileBackendOptions&) { return backend::SimulatorBackendOptions().listenAddress; },
            [](const backend::SimulatorBackendOptions& simulator) { return simulator.listenAddress; },
            [](const auto& each) { return each.servers.listenAddress.toString(); },
        },
        options);
}

}  // namespace qs::cluster
