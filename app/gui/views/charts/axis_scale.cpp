#include "app/gui/views/charts/axis_scale.h"

#include <initializer_list>

namespace qs::views {

double roundUpAxisValue(double value) {
    double unit = 1;
    while (true) {
        for (const double step : {1.0, 2.0, 3.0, 4.0, 5.0, 6.0, 8.0}) {
            if (value <= step * unit) return step * unit;
        }
        unit *= 10;
    }
}

double timeTickInterval(double seconds, int maxTicks) {
    const double minStep = seconds / maxTicks;
    for (const double unit : {0.001, 0.01, 0.1, 1.0}) {
        for (const double step : {1.0, 2.0, 5.0}) {
            if (step * unit >= minStep) return step * unit;
        }
    }
    for (const double step : {10.0, 15.0, 30.0, 60.0, 120.0, 300.0, 600.0, 900.0, 1800.0, 3600.0}) {
        if (step >= minStep) return step;
    }
    return roundUpAxisValue(minStep / 3600) * 3600;
}

int decimalPlacesFor(double step) {
    // Allows for floating-point error, which can make a scaled step slightly less than 1.
    constexpr double AlmostOne = 0.99;
    int decimals = 0;
    for (; step < AlmostOne; step *= 10)
        ++decimals;
    return decimals;
}

}  // namespace qs::views
