// The monotonic clock, which the servers also use for their records.
#pragma once

#include <QDateTime>
#include <chrono>

#include "engine/base/virtual_time.h"

namespace qs {

inline VirtualTime monotonicNow() {
    const auto since = std::chrono::steady_clock::now().time_since_epoch();
    return VirtualTime{std::chrono::duration_cast<std::chrono::microseconds>(since).count()};
}

/// Returns the wall-clock time at a time of the monotonic clock, in milliseconds since 1970.
inline std::int64_t unixMsAt(VirtualTime monotonicTime) {
    return QDateTime::currentMSecsSinceEpoch() - (monotonicNow() - monotonicTime).ms();
}

}  // namespace qs
