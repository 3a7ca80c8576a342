// The world of an ensemble: the Lab, which simulates it, or server processes on this machine.
#pragma once

#include <memory>
#include <variant>

#include "app/backend/local/local_backend.h"
#include "app/backend/simulator/simulator_backend.h"

namespace qs::app {

using BackendKind = std::variant<SimulatorBackendOptions, LocalBackendOptions>;

std::unique_ptr<Backend> makeBackend(const BackendKind& kind);
Capabilities capabilitiesOf(const BackendKind& kind);
/// The members and time limits of an ensemble in this world. Checks and views need them to read its trace.
trace::EnsembleSettings settingOf(const BackendKind& kind);
/// The address of this computer at which clients connect.
QHostAddress listenAddressOf(const BackendKind& kind);

}  // namespace qs::app
