// Converts times and chooses round numbers for chart axes.
#pragma once

#include <cmath>

#include "engine/base/virtual_time.h"

namespace qs::views {

/// Converts virtual time to seconds for display.
inline double inSeconds(VirtualTime t) {
    return static_cast<double>(t.us) / 1e6;
}

inline VirtualTime fromSeconds(double seconds) {
    return VirtualTime{std::llround(seconds * 1e6)};
}

/// Rounds `value` up to the next of 1, 2, 3, 4, 5, 6, 8, 10, 20, 30, and so on. The result is at least 1.
double roundUpAxisValue(double value);
/// Returns the tick interval of a time axis in seconds: the smallest round interval (0.001, 0.002, 0.005, ..., 1, 2, 5,
/// 10, 15, 30, 60, ...) that divides `seconds` into at most `maxTicks` parts. Both arguments must be positive.
double timeTickInterval(double seconds, int maxTicks);
/// Returns the number of decimal places needed to label multiples of `step`, which must come from timeTickInterval().
int decimalPlacesFor(double step);

}  // namespace qs::views
