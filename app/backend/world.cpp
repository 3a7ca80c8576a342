#include "app/backend/world.h"

#include "app/backend/daemon/daemon_backend.h"
#include "engine/base/overload.h"

namespace qs::app {

std::unique_ptr<Backend> makeBackend(const World& world) {
    using Made = std::unique_ptr<Backend>;
    return std::visit(overload{
                          [](const SimulatorBackendOptions& simulator) -> Made {
                              return std::make_unique<SimulatorBackend>(simulator);
                          },
                          [](const LocalEnsembleOptions& local) -> Made {
                              if (local.keepRunning) return std::make_unique<DaemonBackend>(local);
                              return std::make_unique<LocalEnsemble>(local);
                          },
                      },
                      world);
}

Capabilities capabilitiesOf(const World& world) {
    return std::visit([](const auto& options) { return capabilitiesOf(options); }, world);
}

trace::EnsembleSettings settingOf(const World& world) {
    return std::visit([](const auto& options) { return settingOf(options); }, world);
}

QHostAddress listenOf(const World& world) {
    return std::visit([](const auto& options) { return options.listen; }, world);
}

}  // namespace qs::app
