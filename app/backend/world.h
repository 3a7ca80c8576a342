// The world of an ensemble: the Lab, which simulates it, or server processes on this machine.
#pragma once

#include <memory>
#include <variant>

#include "app/backend/local/local_ensemble.h"
#include "app/backend/simulator/simulator_backend.h"

namespace qs::app {

using World = std::variant<SimulatorBackendOptions, LocalEnsembleOptions>;

std::unique_ptr<Backend> makeBackend(const World& world);
Capabilities capabilitiesOf(const World& world);
/// The members and time limits of an ensemble in this world. Checks and views need them to read its trace.
trace::EnsembleSettings settingOf(const World& world);
/// The address of this computer at which clients connect.
QHostAddress listenOf(const World& world);

}  // namespace qs::app
