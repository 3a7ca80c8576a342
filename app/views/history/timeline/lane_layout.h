// The vertical layout of the sequence diagram's lanes, in pixels from the top of the diagram.
#pragma once

#include <algorithm>
#include <vector>

#include "app/views/history/timeline/timeline_index.h"

namespace qs::app {

struct LaneLayout {
    static constexpr double RulerHeight = 22;
    static constexpr double MinPitch = 26;        ///< Minimum distance between lanes.
    static constexpr double StripHalfHeight = 4;  ///< Half the height of a replica's state strip.

    /// The vertical center of each lane.
    std::vector<double> y;
    /// Distance between adjacent lanes.
    double pitch = 0;
    double height = 0;  ///< Total height, including the ruler.

    /// Computes the layout for the `available` height. The result is taller if the lanes do not fit.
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
