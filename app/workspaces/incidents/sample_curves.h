// Turns the samples of a history into the curves of a chart. Does not depend on widgets.
#pragma once

#include <QList>
#include <QPointF>

#include "app/workspaces/incidents/history_query.h"

namespace qs::workspaces {

enum class Metric { Latency, Fsync, Sessions, Watches };

struct SampleCurve {
    QString name;     ///< Empty if the chart has only this curve.
    int variant = 0;  ///< For Metric::Fsync, the server's ID. Otherwise, the number of the curve.
    /// The stretches with activity. x is in seconds of the trace, and y in milliseconds or a count.
    QList<QList<QPointF>> stretches = {};

    bool operator==(const SampleCurve&) const = default;
};

struct SampleCurves {
    Q_DECLARE_TR_FUNCTIONS(SampleCurves)
public:
    /// Qt Charts draws large series slowly. A point that stands for several samples has their highest value.
    static constexpr int MaxPoints = 150;

    SampleCurves(Metric shown, const HistorySummary& history, const Period& span);

    QString title() const;
    /// Returns the text that replaces a chart without curves.
    QString placeholder() const;
    bool hasDurations() const { return metric == Metric::Latency || metric == Metric::Fsync; }
    bool operator==(const SampleCurves&) const = default;

    Metric metric;
    Period period;
    QList<SampleCurve> curves;
    std::optional<Period> incident;  ///< The part to highlight.
    QList<Period> gaps;              ///< The parts for which records are missing.
};

}  // namespace qs::workspaces
