// Time stamps of the AP store. They put all writes into one order, although no server asks another: a write that was
// made with the knowledge of another one has the later stamp, and concurrent writes follow their servers' clocks.
// Source: Kulkarni et al., "Logical Physical Clocks" (2014). Departs: the counter never begins again at 0, so it also
// numbers the writes.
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
    std::uint32_t counter = 0;  ///< greater than in each stamp that the server knew
    NodeId node;                ///< server that took the write from a client; none: no write has this stamp
    auto operator<=>(const Timestamp&) const = default;
    /// A stamp after all others.
    static Timestamp last() { return {std::numeric_limits<std::int64_t>::max(), 0, {}}; }
};

/// The stamp of a version. Its zxid names the server, in place of an epoch, and the counter.
inline Timestamp timestampOf(const tree::Txn& version) {
    return {version.timeMs, version.zxid.counter(), NodeId{static_cast<std::uint16_t>(version.zxid.epoch().value)}};
}
inline Zxid zxidOf(const Timestamp& stamp) {
    return stamp.node ? Zxid::of(Epoch{stamp.node.value}, stamp.counter) : Zxid{};
}

class HybridClock {
public:
    /// No later stamp of this clock will be before `stamp`.
    void observe(const Timestamp& stamp) {
        m_timeMs = std::max(m_timeMs, stamp.timeMs);
        m_counter = std::max(m_counter, stamp.counter);
    }
    /// A stamp for the next write of `self`. `wallMs`: time of its wall clock.
    Timestamp next(std::int64_t wallMs, NodeId self) {
        m_timeMs = QS_MUTANT(ClockIgnoresOthers) ? wallMs : std::max(m_timeMs, wallMs);
        return {m_timeMs, ++m_counter, self};
    }

private:
    std::int64_t m_timeMs = 0;
    std::uint32_t m_counter = 0;
};

}  // namespace qs::eventual
