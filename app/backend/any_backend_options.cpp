#include "app/backend/any_backend_options.h"

#include "app/backend/daemon/daemon_backend.h"
#include "engine/base/overload.h"

namespace qs::app {

std::unique_ptr<Backend> makeBackend(const AnyBackendOptions& kind) {
    using BackendPtr = std::unique_ptr<Backend>;
    return std::visit(
        overload{
            [](const SimulatorBackendOptions& simulator) -> BackendPtr {
                return std::make_unique<SimulatorBackend>(simulator);
            },
            [](const LocalBackendOptions& local) -> BackendPtr {
                if (local.detach) return std::make_unique<DaemonBackend>(local);
                return std::make_unique<LocalBackend>(local);
            },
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

QHostAddress listenAddressOf(const AnyBackendOptions& kind) {
    return std::visit(overload{
                          [](const FileBackendOptions&) { return QHostAddress(QHostAddress::LocalHost); },
                          [](const auto& options) { return options.listenAddress; },
                      },
                      kind);
}

}  // namespace qs::app
