// The vertical layout of the lanes of the space-time diagram, in pixels. Positions count from the top of the diagram.
#pragma once

#include <algorithm>
#include <vector>

#include "app/views/history/timeline/timeline_index.h"

namespace qs::app {

struct LaneLayout {
    static constexpr double RulerHeight = 22;
    static constexpr double MinPitch = 26;        ///< least distance from one lane to the next
    static constexpr double StripHalfHeight = 4;  ///< half the height of a replica's state strip

    /// The middle of each lane.
    std::vector<double> y;
    /// Distance from one lane to the next.
    double pitch = 0;
    double height = 0;  ///< height of the whole diagram, ruler included

    /// The layout for a diagram of the height `available`. The layout is higher than `available` if the lanes need more
    /// height than that.
    static LaneLayout compute(const std::vector<Lane>& lanes, double available) {
        constexpr double MaxPitch = 72;
        LaneLayout out;
        const auto count = static_cast<double>(lanes.size());
        out.pitch = std::clamp((available - RulerHeight) / count, MinPitch, MaxPitch);
        for (std::size_t i = 0; i < lanes.size(); ++i)
            out.y.push_back(RulerHeight + out.pitch * (static_cast<double>(i) + 0.5));
        out.height = RulerHeight + out.pitch * count;
        return out;
    }
};

}  // namespace qs::app
