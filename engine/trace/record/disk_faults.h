// The active faults of one disk. Faults can be combined, such as slow and full. The object is 8 bytes, so that threads
// can share it through an atomic.
#pragma once

#include "engine/base/fault.h"

namespace qs::trace {

class DiskFaults {
public:
    /// Adds a part of FaultKind::Disk, or clears all faults for that group itself. `syncDelay` is the amount of
    /// DiskSlow, which is at most one hour.
    constexpr void apply(FaultKind kind, VirtualTime syncDelay) {
        if (kind == FaultKind::Disk) *this = {};
        if (kind != FaultKind::Disk) m_faults |= bit(kind);
        if (kind == FaultKind::DiskSlow) m_syncDelayUs = static_cast<std::uint32_t>(syncDelay.us);
    }
    constexpr bool hasAnyFault() const { return m_faults != 0; }
    constexpr bool has(FaultKind kind) const { return (m_faults & bit(kind)) != 0; }
    /// Returns the time that is added to each fsync, or 0 if the disk is not slow.
    constexpr VirtualTime syncDelay() const { return VirtualTime{m_syncDelayUs}; }

private:
    static constexpr std::uint32_t bit(FaultKind kind) { return 1U << static_cast<unsigned>(kind); }

    std::uint32_t m_faults = 0;  ///< One bit per fault.
    std::uint32_t m_syncDelayUs = 0;
};

}  // namespace qs::trace
