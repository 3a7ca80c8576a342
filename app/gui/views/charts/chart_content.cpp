#include "app/gui/views/charts/chart_content.h"

#include "app/common/strings/formatting.h"
#include "app/gui/views/charts/axis_scale.h"

namespace qs::views {

using namespace Qt::StringLiterals;

void ChartContent::addCurve(Curve curve, const model::TimeSeries& series) {
    const VirtualTime end = std::clamp(now.value_or(span.to), span.from, span.to);
    const model::Stretches stretches = series.stretches({span.from, end}, now.value_or(end));
    if (stretches.isEmpty()) return;

    if (now) {
        constexpr VirtualTime MaxAge = VirtualTime::ofMs(2000);
        const VirtualTime shown = cursor.value_or(*now);
        const model::Stretches recent = series.stretches({std::max(VirtualTime(), shown - MaxAge), shown});
        if (!recent.isEmpty()) curve.currentValue = recent.last().last().y();
    }

    for (const QList<QPointF>& stretch : stretches)
        curve.points += stretch;

    const bool hasLines = curve.points.size() >= minLinePoints && stretches.size() <= MaxLines;
    for (const QList<QPointF>& stretch : stretches) {
        if (hasLines && stretch.size() > 1) {
            curve.lines.append(stretch);
        } else {
            curve.dots += stretch;
        }
    }
    curves << curve;
}

void ChartContent::addLatencyCurves(const model::LatencySeries& latency) {
    addCurve({tr("Median"), u"p50"_s, 0}, latency.quantiles[0]);
    addCurve({tr("99th percentile"), u"p99"_s, 1}, latency.quantiles[1]);
    addCurve({tr("Maximum"), tr("max"), 2}, latency.quantiles[2]);
}

bool ChartContent::isEmpty() const {
    for (const Curve& curve : curves)
        for (const QPointF& point : curve.points)
            if (hasDurations || point.y() > 0) return false;
    return lanes.isEmpty();
}

QString ChartContent::formatValue(double value) const {
    if (hasDurations) return durationText(fromSeconds(value / 1000));

    if (value >= 100) return QString::number(qRound64(value));
    return QString::number(value, 'g', 3);
}

}  // namespace qs::views
