// Hybrid logical clock timestamps for the AP store. They totally order all writes without coordination. A write that
// causally follows another has the later timestamp, and concurrent writes are ordered by their servers' clocks.
// Source: Kulkarni et al., "Logical Physical Clocks" (2014). Unlike in the paper, the counter is never reset, so it
// also numbers the writes.
#pragma once

#include <algorithm>
#include <compare>
#include <cstdint>
#include <limits>

#include "engine/base/mutant.h"
#include "engine/zookeeper/tree/txn.h"

namespace qs::eventual {

struct Timestamp {
    std::int64_t timeMs = 0;    ///< milliseconds since 1970
    std::uint32_t counter = 0;  ///< logical counter, greater than every counter that the server had seen before
    NodeId node;                ///< server that accepted the write; unset if the timestamp belongs to no write
    auto operator<=>(const Timestamp&) const = default;
    /// Returns a timestamp later than all others.
    static Timestamp farFuture() { return {std::numeric_limits<std::int64_t>::max(), 0, {}}; }
};

/// Returns the timestamp of a version. The version's zxid holds the server ID in place of the epoch.
inline Timestamp timestampOf(const tree::Txn& version) {
    const NodeId server{static_cast<std::uint16_t>(version.zxid.epoch().value)};
    return {.timeMs = version.timeMs, .counter = version.zxid.counter(), .node = server};
}
/// Returns the zxid of the version with this timestamp, or 0 if the timestamp belongs to no write.
inline Zxid zxidOf(const Timestamp& stamp) {
    return stamp.node ? Zxid::of(Epoch{stamp.node.value}, stamp.counter) : Zxid{};
}

class HybridClock {
public:
    /// Advances the clock so that all future timestamps are later than `stamp`.
    void observe(const Timestamp& stamp) {
        m_timeMs = std::max(m_timeMs, stamp.timeMs);
        m_counter = std::max(m_counter, stamp.counter);
    }
    /// Returns the timestamp for the next write by `self`, whose wall clock reads `wallMs`.
    Timestamp next(std::int64_t wallMs, NodeId self) {
        // The time never goes back, or a write could lose to the version that it overwrites.
        m_timeMs = std::max(m_timeMs, wallMs);
        if (QS_MUTANT(ClockIgnoresOthers)) m_timeMs = wallMs;

        ++m_counter;
        return {.timeMs = m_timeMs, .counter = m_counter, .node = self};
    }

private:
    std::int64_t m_timeMs = 0;
    std::uint32_t m_counter = 0;
};

}  // namespace qs::eventual
