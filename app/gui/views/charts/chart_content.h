// What a TimeChart shows. It is a plain value, so any thread can build it.
#pragma once

#include <QCoreApplication>
#include <QStringList>

#include "app/common/theme/theme_colors.h"
#include "app/gui/views/charts/time_window.h"

namespace qs::views {

struct Curve {
    QString name;                ///< Empty if the chart has only this curve.
    QString shortName;           ///< Replaces the name if the legend would take too much of the chart.
    int style = 0;               ///< Selects the color, the dash pattern and the shape of the dots.
    QList<QPointF> points = {};  ///< All points, of which there is at least one. x is in seconds, and ascending.
    /// Each point is drawn either as a part of a line, or as a dot.
    model::Stretches lines = {};
    QList<QPointF> dots = {};
    std::optional<double> currentValue = {};  ///< For the legend. Unset if nothing recent was measured.

    bool operator==(const Curve&) const = default;
};

/// A kind of period, with its entry in the legend.
struct BandStyle {
    QString name;
    QColor Theme::*color = nullptr;
    Qt::BrushStyle pattern = Qt::SolidPattern;

    bool operator==(const BandStyle&) const = default;
};

/// A period that is shaded behind the curves, or drawn as a bar in a lane.
struct ChartBand {
    BandStyle style;
    TimeSpan span;
    QString label = {};  ///< Describes this period in the tooltip. Unless it is in a lane, also labels it in the plot.
    std::optional<qsizetype> lane = {};

    bool operator==(const ChartBand&) const = default;
};

struct ChartContent {
    Q_DECLARE_TR_FUNCTIONS(ChartContent)
public:
    /// A line through fewer points would suggest values that nobody has measured.
    static constexpr qsizetype MinLinePoints = 10;
    /// Each line needs a series of its own, which is expensive. A curve with more stretches is drawn as dots.
    static constexpr qsizetype MaxLines = 8;

    /// Adds a curve with the points of `series` up to `now`, unless there are none.
    void addCurve(Curve curve, const model::TimeSeries& series);
    void addLatencyCurves(const model::LatencySeries& latency);

    /// Returns whether there is nothing to see. A count that is always 0 is nothing.
    bool isEmpty() const;
    QString formatValue(double value) const;
    bool operator==(const ChartContent&) const = default;

    QString id = {};  ///< Identifies the chart in settings and object names.
    QString title;
    QString unit = {};
    QString description = {};  ///< The tooltip of the heading.
    QString placeholder = {};  ///< The text in an empty chart.
    /// The values are milliseconds. Their axis is logarithmic, so that a normal latency and one of a second are both
    /// legible.
    bool hasDurations = false;

    TimeSpan span = {};
    /// The present, if the chart follows it. The curves end there. The legend has their values at `cursor`, or else at
    /// present.
    std::optional<VirtualTime> now = {};
    std::optional<VirtualTime> cursor = {};
    QList<Curve> curves = {};
    QStringList lanes = {};  ///< The names of the rows of a chart without a value axis.
    QList<ChartBand> bands = {};
    qsizetype minLinePoints = MinLinePoints;
};

}  // namespace qs::views
