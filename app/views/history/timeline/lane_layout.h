// The vertical layout of the sequence diagram's lanes, in pixels from the top of the diagram.
#pragma once

#include <algorithm>
#include <vector>

#include "app/views/history/timeline/timeline_index.h"

namespace qs::app {

struct LaneLayout {
    static constexpr double RulerHeight = 22;
    static constexpr double MinLaneSpacing = 26;  ///< Minimum distance between lanes.
    static constexpr double StripHalfHeight = 4;  ///< Half the height of a replica's state strip.

    /// The vertical center of each lane.
    std::vector<double> laneCenters;
    /// Distance between adjacent lanes.
    double laneSpacing = 0;
    double height = 0;  ///< Total height, including the ruler.

    /// Computes the layout for the `available` height. The result is taller if the lanes do not fit.
    static LaneLayout compute(const std::vector<TimelineLane>& lanes, double available) {
        constexpr double MaxPitch = 72;
        LaneLayout out;
        const auto count = static_cast<double>(lanes.size());
        out.laneSpacing = std::clamp((available - RulerHeight) / count, MinLaneSpacing, MaxPitch);
        for (std::size_t i = 0; i < lanes.size(); ++i)
            out.laneCenters.push_back(RulerHeight + out.laneSpacing * (static_cast<double>(i) + 0.5));
        out.height = RulerHeight + out.laneSpacing * count;
        return out;
    }
};

}  // namespace qs::app
