#include "app/backend_factory/any_backend_options.h"

#include "engine/base/overload.h"

namespace qs::app {

std::unique_ptr<Backend> makeBackend(const AnyBackendOptions& kind) {
    using BackendPtr = std::unique_ptr<Backend>;
    return std::visit(
        overload {
            [](const SimulatorBackendOptions& simulator) -> BackendPtr {
                return std::make_unique<SimulatorBackend>(simulator);
            },
#if QS_LOCAL_CLUSTERS
                [](const LocalBackendOptions& local) -> BackendPtr { return std::make_unique<LocalBackend>(local); },
                [](const DaemonBackendOptions& daemon) -> BackendPtr {
                    return std::make_unique<DaemonBackend>(daemon);
                },
#endif
                [](const FileBackendOptions& file) -> BackendPtr { return std::make_unique<FileBackend>(file); },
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
    return std::visit(overload{
                          [](const FileBackendOptions&) { return SimulatorBackendOptions().listenAddress; },
                          [](const SimulatorBackendOptions& options) { return options.listenAddress; },
                          [](const auto& options) { return options.servers.listenAddress.toString(); },
                      },
                      kind);
}

}  // namespace qs::app
