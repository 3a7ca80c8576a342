// A late message and a late fsync look the same as a server that has stalled briefly while it waited for them. This
// class decides when the records rule that out.
#pragma once

#include "engine/analysis/incidents/symptom.h"

namespace qs::analysis {

/// The delays of one disk, or of one direction of a link.
class DelaySeries {
public:
    void addShortDelay() { m_count = 0; }

    /// Adds an operation that has taken at least SlowStepTime. Returns true if it is the third in a row, of which each
    /// ended separately and took about as long. Stalls do not hit every operation in that way.
    bool addLongDelay(VirtualTime delay, VirtualTime now) {
        constexpr int MinCount = 3;
        constexpr VirtualTime MinSeparation = VirtualTime::ofMs(20);
        constexpr std::int64_t MaxDeviationDivisor = 2;

        if (m_count == 0 || now - m_lastEnd >= MinSeparation) {
            const bool isSimilar = std::abs(delay.us - m_lastDelay.us) < m_lastDelay.us / MaxDeviationDivisor;
            m_count = isSimilar ? m_count + 1 : 1;
            m_lastDelay = delay;
        }
        m_lastEnd = now;
        return m_count >= MinCount;
    }

    /// Returns true if a stall of the length `silence` could account for the delay.
    static bool explains(VirtualTime silence, VirtualTime delay) {
        const VirtualTime remainder = delay - silence;
        return remainder < SlowStepTime && remainder < silence;
    }

private:
    int m_count = 0;
    VirtualTime m_lastDelay;
    VirtualTime m_lastEnd;
};

}  // namespace qs::analysis
