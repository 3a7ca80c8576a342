#include "app/backend/world.h"

#include "app/backend/daemon/kept_ensemble.h"

namespace qs::app {

std::unique_ptr<Backend> makeBackend(const World& world) {
    const auto* local = std::get_if<LocalEnsembleOptions>(&world);
    if (!local) return std::make_unique<LabEnsemble>(std::get<LabEnsembleOptions>(world));
    if (local->keepRunning) return std::make_unique<KeptEnsemble>(*local);
    return std::make_unique<LocalEnsemble>(*local);
}

Capabilities capabilitiesOf(const World& world) {
    return std::visit([](const auto& options) { return capabilitiesOf(options); }, world);
}

trace::Setting settingOf(const World& world) {
    return std::visit([](const auto& options) { return settingOf(options); }, world);
}

QHostAddress listenOf(const World& world) {
    return std::visit([](const auto& options) { return options.listen; }, world);
}

}  // namespace qs::app
