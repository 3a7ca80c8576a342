// Recordings before format 6 have no ClusterStopping record. Their readers would take the end of every run for an
// outage.
#pragma once

#include <cstdint>
#include <optional>

#include "engine/trace/recording/recording.h"

namespace qs::trace {

/// If the recording ends because all of its real servers were shut down together, returns the sequence number of the
/// first of those exits. Otherwise, or if its last segment is unreadable, returns nullopt.
std::optional<std::uint64_t> findFinalShutdown(Recording& recording);

}  // namespace qs::trace
