// The active faults of a disk, accumulated from its node's DiskChanged records. Faults can be combined, such as slow
// and full. The object is 8 bytes, so that threads can share it through an atomic.
#pragma once

#include <vector>

#include "engine/trace/record/record.h"

namespace qs::trace {

class DiskFaults {
public:
    /// Adds a fault, or clears all faults for DiskState::Ok. If the disk is already slow, DiskState::Slow replaces the
    /// slowdown factor.
    constexpr void apply(DiskChanged event) {
        m_faults = event.state == DiskState::Ok ? 0 : m_faults | bit(event.state);
        if (event.state == DiskState::Slow) m_factor = event.factor;
        if (!has(DiskState::Slow)) m_factor = 1;
    }
    constexpr bool hasAnyFault() const { return m_faults != 0; }
    constexpr bool has(DiskState fault) const { return (m_faults & bit(fault)) != 0; }
    /// Returns the sync slowdown factor, or 1 if the disk is not slow.
    constexpr std::uint32_t slowdownFactor() const { return m_factor; }
    /// Returns the events that reproduce these faults on a healthy disk.
    std::vector<DiskChanged> toEvents() const {
        using enum DiskState;
        std::vector<DiskChanged> out;
        for (const DiskState fault : {Full, Failing, Lying, Slow, Held, NoFiles, Short})
            if (has(fault)) out.push_back({fault, fault == Slow ? m_factor : 1});
        return out;
    }
    bool operator==(const DiskFaults&) const = default;

private:
    static constexpr std::uint32_t bit(DiskState fault) {
        return fault == DiskState::Ok ? 0 : 1U << static_cast<unsigned>(fault);
    }

    std::uint32_t m_faults = 0;  ///< One bit per fault.
    std::uint32_t m_factor = 1;
};

}  // namespace qs::trace
