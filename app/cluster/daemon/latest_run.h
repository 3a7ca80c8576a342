// Reads the history of a cluster's latest run.
#pragma once

#include <memory>

#include "app/cluster/files/cluster.h"
#include "engine/trace/recording/recorder.h"

namespace qs::cluster {

/// A running cluster's history comes from its daemon, because the files lag behind. Blocks until it has arrived, and
/// requires that no event loop is running.
Result<std::shared_ptr<trace::Recording>> readLatestRun(const Cluster& cluster);

}  // namespace qs::cluster
