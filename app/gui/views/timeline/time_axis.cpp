#include "app/gui/views/timeline/time_axis.h"

#include <QCoreApplication>
#include <QFontMetricsF>
#include <QLocale>
#include <algorithm>

#include "app/gui/views/charts/axis_scale.h"

namespace qs::views {

namespace {

constexpr int PreferredTickDistance = 90;
constexpr int MinTickLabelGap = 16;
/// From this duration on, a stretch has less than a quarter of the pixels per second of a typical election.
constexpr VirtualTime MinCompressedDuration = VirtualTime::ofMs(2000);

QString tickLabel(VirtualTime time) {
    constexpr std::int64_t MinuteMs = 60'000;
    if (time.ms() > MinuteMs && time.ms() % MinuteMs == 0)
        return QCoreApplication::translate("TimeAxis", "%1 min").arg(time.ms() / MinuteMs);
    return QCoreApplication::translate("TimeAxis", "%1 s").arg(inSeconds(time), 0, 'f', QLocale::FloatingPointShortest);
}

/// Adds ticks at round times between two x coordinates of one linear stretch.
void addTicks(std::vector<TimeAxis::Tick>& ticks, const TimeBandGeometry& geometry, double left, double right) {
    const VirtualTime from = geometry.timeAt(left);
    const VirtualTime to = geometry.timeAt(right);
    const double secondsPerPixel = inSeconds(to - from) / (right - left);
    const VirtualTime step = fromSeconds(timeTickInterval(secondsPerPixel * ui::scaled(PreferredTickDistance), 1));
    const VirtualTime first{(from.us + step.us - 1) / step.us * step.us};

    for (VirtualTime time = first; time <= to; time = time + step) {
        const double x = geometry.pixelOf(time, 0);
        if (!ticks.empty() && x < ticks.back().box.right() + ui::scaled(MinTickLabelGap)) continue;

        const QString label = tickLabel(time);
        const double width = QFontMetricsF(ui::uiFont(ui::FontSize::Small)).horizontalAdvance(label) + ui::scaled(4);
        const QRectF box(x, geometry.axisY() + 1, width, ui::scaled(11));
        if (x >= 0 && box.right() <= geometry.size.width()) ticks.push_back({time, label, box});
    }
}

}  // namespace

TimeAxis timeAxisOf(const TimeBandGeometry& geometry) {
    const std::vector<TimeBandEvent>& events = geometry.band.events();
    TimeAxis out;
    for (std::size_t i = 0; i < events.size(); ++i) {
        const bool isLast = i + 1 == events.size();
        const double end = isLast ? geometry.band.totalWidth() : events[i + 1].x;
        const double left = std::max(geometry.toWidgetX(events[i].x), 0.0);
        const double right = std::min<double>(geometry.toWidgetX(end), geometry.size.width());
        if (right <= left) continue;

        addTicks(out.ticks, geometry, left, right);

        const VirtualTime duration = (isLast ? geometry.latestTime : events[i + 1].startTime) - events[i].startTime;
        if (events.size() > 1 && duration >= MinCompressedDuration)
            out.compressedSpans.push_back({left, right, duration});
    }
    return out;
}

}  // namespace qs::views
