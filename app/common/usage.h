// The processor time and memory that server processes use, as plain values.
#pragma once

#include <QtGlobal>

#include "engine/base/ids.h"

namespace qs::app {

struct ProcessUsage {
    double cores = 0;  ///< processor seconds per second: 0.5 is half of a core
    qint64 bytes = 0;  ///< resident memory
    bool operator==(const ProcessUsage&) const = default;
};

/// The usage of the process of one replica.
struct ReplicaUsage {
    NodeId node;
    ProcessUsage usage;
    bool operator==(const ReplicaUsage&) const = default;
};

}  // namespace qs::app
