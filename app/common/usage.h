// Value types for the CPU and memory usage of server processes.
#pragma once

#include <QtGlobal>

#include "engine/base/ids.h"

namespace qs {

struct ProcessUsage {
    double cpuCores = 0;       ///< CPU seconds per second; 0.5 is half a core
    qint64 residentBytes = 0;  ///< resident memory
    bool operator==(const ProcessUsage&) const = default;
};

/// The resource usage of one replica's process.
struct ReplicaUsage {
    NodeId node;
    ProcessUsage usage;
    bool operator==(const ReplicaUsage&) const = default;
};

}  // namespace qs
