#include "app/gui/views/timeline/time_axis.h"

#include <QCoreApplication>
#include <QLocale>
#include <algorithm>

#include "app/common/strings/formatting.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/views/charts/axis_scale.h"

namespace qs::views {

namespace {

constexpr int MinTickDistance = 110;
constexpr double MaxOverhang = 1000;  ///< How far pixelOf() goes beyond the ends of the axis.

QString tickLabel(VirtualTime time, VirtualTime step, std::int64_t startUnixMs) {
    if (startUnixMs != 0) return timeText(time, startUnixMs).section(u'.', 0, step.ms() < 1000 ? 1 : 0);

    constexpr std::int64_t MinuteMs = 60'000;
    if (step.ms() >= MinuteMs && step.ms() % MinuteMs == 0)
        return QCoreApplication::translate("TimeAxis", "%1 min").arg(time.ms() / MinuteMs);
    return QCoreApplication::translate("TimeAxis", "%1 s").arg(inSeconds(time), 0, 'f', QLocale::FloatingPointShortest);
}

}  // namespace

VirtualTime axisSpanFor(VirtualTime length, VirtualTime firstSpan) {
    VirtualTime span = firstSpan;
    while (span < length) {
        // A short span is soon outgrown, so it takes larger steps.
        const VirtualTime doubled = span + span;
        span = std::clamp(DefaultAxisSpan, doubled, doubled + doubled);
    }
    return span;
}

double TimeAxis::pixelOf(VirtualTime time) const {
    const double x = left + (right - left) * inSeconds(time - from) / inSeconds(to - from);
    return std::clamp(x, left - MaxOverhang, right + MaxOverhang);
}

VirtualTime TimeAxis::timeAt(double x) const {
    return from + fromSeconds(inSeconds(to - from) * (x - left) / std::max(right - left, 1.0));
}

std::vector<TimeAxis::Tick> TimeAxis::ticks() const {
    const VirtualTime minStep = timeAt(left + ui::scaled(MinTickDistance)) - from;
    const VirtualTime step = fromSeconds(timeTickInterval(inSeconds(minStep), 1));
    const std::int64_t offset = VirtualTime::ofMs(startUnixMs).us % step.us;
    const VirtualTime first{(from.us + offset + step.us - 1) / step.us * step.us - offset};

    std::vector<Tick> out;
    for (VirtualTime time = first; time <= to; time = time + step)
        out.push_back({pixelOf(time), tickLabel(time, step, startUnixMs)});
    return out;
}

}  // namespace qs::views
