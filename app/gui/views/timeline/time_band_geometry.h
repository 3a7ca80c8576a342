// Places the marks and the bars of the time band. What would overlap its predecessor moves a little to the right, so
// nothing moves when the run grows.
#pragma once

#include <QRectF>
#include <QStringList>
#include <span>
#include <vector>

#include "app/gui/ui/widgets/time_strip.h"
#include "app/gui/views/timeline/time_axis.h"
#include "app/gui/views/timeline/time_band_index.h"

namespace qs::views {

/// A row of the band, in pixels at the default font size.
struct BandRow {
    int top = 0;
    int height = 0;

    QRectF between(double left, double right) const;
};

inline constexpr BandRow MarkRow{1, 16};  ///< Its height is the diameter of a symbol.
inline constexpr BandRow LeaderRow{19, 15};
/// The rows of ballots and of lock holders, which may overlap in time.
inline constexpr BandRow LaneRows[] = {{16, 12}, {28, 12}};
inline constexpr BandRow LeaderStripRow{35, 2};  ///< The row of the leaders while lock holders have taken theirs.
inline constexpr BandRow WriteRow{33, 5};
inline constexpr BandRow TickRow{40, 12};

inline constexpr int MinBarWidth = 7;

struct BandBar {
    VirtualTime from;
    VirtualTime to;
    BandRow row;
    ui::BarStyle style;
    QStringList labels;  ///< From the longest to the shortest. There is at least one.
    int minWidth = MinBarWidth;
    QRectF box = {};  ///< Set by placeBars().
};

/// Sets the box of each bar. Requires: the bars of each row are in the order of time.
void placeBars(std::vector<BandBar>& bars, const TimeAxis& axis);

/// The symbol of one mark, or the count of several marks that have no room for their own symbols.
struct MarkSymbol {
    double x = 0;
    std::span<const TimeBandEvent> marks;
};

/// Returns the symbols that are within the axis, from left to right.
std::vector<MarkSymbol> placeMarks(const TimeBandIndex& band, const TimeAxis& axis);
/// Returns the marks of the symbol at `x`, or else the nearest write. The result is empty if there is neither.
std::span<const TimeBandEvent> marksAt(double x, const TimeBandIndex& band, const TimeAxis& axis);

}  // namespace qs::views
