// Exports a simulated ensemble as zoo.cfg files.
#pragma once

#include <QString>

#include "app/gui/tabs/start/ensemble_options.h"

namespace qs::tabs {

/// Writes N/zoo.cfg and N/data/myid for each server N under `folder`, which is created if necessary. The files also
/// work with Apache ZooKeeper. Simulator-only settings such as link delays are omitted. Fails if the folder is not
/// empty, the folder is not writable, or a port would exceed 65535.
Result<void> exportServerConfigs(const QString& folder, const EnsembleOptions& options);

}  // namespace qs::tabs
