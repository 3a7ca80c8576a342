// The options of the simulator, servers that this process runs, a named cluster or a file. The active alternative
// selects the backend.
#pragma once

#include <memory>
#include <variant>

#include "app/backend/recording_files/file_backend.h"
#include "app/backend/simulator/simulator_backend.h"

#if QS_LOCAL_CLUSTERS
#include "app/backend/local/local_backend.h"
#include "app/cluster/daemon/daemon_backend.h"
#endif

namespace qs::cluster {

#if QS_LOCAL_CLUSTERS
using AnyBackendOptions = std::variant<backend::SimulatorBackendOptions, backend::LocalBackendOptions,
                                       DaemonBackendOptions, backend::FileBackendOptions>;
#else
using AnyBackendOptions = std::variant<backend::SimulatorBackendOptions, backend::FileBackendOptions>;
#endif

std::unique_ptr<backend::Backend> makeBackend(const AnyBackendOptions& options);
Capabilities capabilitiesOf(const AnyBackendOptions& options);
/// Returns the membership and timeouts that checkers and views need to interpret the backend's trace.
trace::EnsembleSettings settingsOf(const AnyBackendOptions& options);
/// Returns the listen address for clients.
QString listenAddressOf(const AnyBackendOptions& options);

}  // namespace qs::cluster
