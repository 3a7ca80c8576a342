// The faults that a disk has at one moment, as the DiskChanged records of its node add them up. A disk can have
// several: a slow one can be full as well. The value has 8 bytes, so that threads can share it as an atomic.
#pragma once

#include <vector>

#include "engine/trace/record/record.h"

namespace qs::trace {

class DiskFaults {
public:
    /// Adds the fault, or ends all of them: Ok. A second Slow replaces the factor of the first.
    constexpr void apply(DiskChanged event) {
        m_faults = event.state == DiskState::Ok ? 0 : m_faults | bit(event.state);
        if (event.state == DiskState::Slow) m_factor = event.factor;
        if (!has(DiskState::Slow)) m_factor = 1;
    }
    constexpr bool any() const { return m_faults != 0; }
    constexpr bool has(DiskState fault) const { return (m_faults & bit(fault)) != 0; }
    /// How many times as long a sync takes; 1: the disk is not slow.
    constexpr std::uint32_t factor() const { return m_factor; }
    /// The changes that give a disk without faults these faults.
    std::vector<DiskChanged> changes() const {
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

    std::uint32_t m_faults = 0;  ///< a bit for each fault
    std::uint32_t m_factor = 1;
};

}  // namespace qs::trace
