// The active faults of one disk. Faults can be combined, such as slow and full. The object is 8 bytes, so that threads
// can share it through an atomic.
#pragma once

#include "engine/base/fault.h"

namespace qs::trace {

class DiskFaults {
public:
    /// Adds a part of FaultKind::Disk, or clears all faults for that group itself. `factor` is the amount of DiskSlow.
    constexpr void apply(FaultKind kind, std::int64_t factor) {
        if (kind == FaultKind::Disk) *this = {};
        if (kind != FaultKind::Disk) m_faults |= bit(kind);
        if (kind == FaultKind::DiskSlow) m_factor = static_cast<std::uint32_t>(factor);
    }
    constexpr bool hasAnyFault() const { return m_faults != 0; }
    constexpr bool has(FaultKind kind) const { return (m_faults & bit(kind)) != 0; }
    /// Returns the sync slowdown factor, or 1 if the disk is not slow.
    constexpr std::uint32_t slowdownFactor() const { return m_factor; }

private:
    static constexpr std::uint32_t bit(FaultKind kind) { return 1U << static_cast<unsigned>(kind); }

    std::uint32_t m_faults = 0;  ///< One bit per fault.
    std::uint32_t m_factor = 1;
};

}  // namespace qs::trace
