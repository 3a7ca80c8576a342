// Selects a backend and holds its options: the simulator or a local cluster.
#pragma once

#include <memory>
#include <variant>

#include "app/backend/local/local_backend.h"
#include "app/backend/simulator/simulator_backend.h"

namespace qs::app {

using BackendKind = std::variant<SimulatorBackendOptions, LocalBackendOptions>;

std::unique_ptr<Backend> makeBackend(const BackendKind& kind);
Capabilities capabilitiesOf(const BackendKind& kind);
/// Returns the membership and timeouts that checkers and views need to interpret the backend's trace.
trace::EnsembleSettings settingsOf(const BackendKind& kind);
/// Returns the listen address for clients.
QHostAddress listenAddressOf(const BackendKind& kind);

}  // namespace qs::app
