// Computes chart content (curves, lanes, markers and text) from the activity of a run. Does not depend on widgets.
#pragma once

#include <QCoreApplication>
#include <QList>
#include <QPointF>
#include <QString>

#include "app/model/history/trace_index.h"
#include "app/model/store/text.h"
#include "app/views/history/charts/time_window.h"

namespace qs::views {

enum class ChartKind { Throughput, Latency, Lag, Elections, Queues, Availability };
inline constexpr std::array ChartKinds{ChartKind::Throughput, ChartKind::Latency, ChartKind::Lag,
                                       ChartKind::Elections,  ChartKind::Queues,  ChartKind::Availability};

/// Returns the charts that mean something for the protocol. For example, there are no commits without a leader.
QList<ChartKind> chartKindsOf(Protocol protocol);

/// Determines the color and dash pattern of a curve. A node's curve has the same style in every chart.
struct CurveStyle {
    enum class Kind { Commit, Request, Election, Outstanding, Node };
    Kind kind = Kind::Commit;
    int variant = 0;  ///< For Request, the quantile index (0 is the lowest). For Node, the node ID.
};

struct Curve {
    QString name;       ///< Empty for Throughput and Elections, which have only one curve.
    QString shortName;  ///< An abbreviated name, used when the full names would make the chart heading too tall.
    CurveStyle style;
    QList<QPointF> points;  ///< Sorted by x, which is in virtual seconds.
    /// True if the next curve continues this one after a gap. The legend lists only the next curve.
    bool continuesInNextCurve = false;
};

/// A replica's row in the availability chart.
struct AvailabilityLane {
    QString name;  ///< Such as "node 2" or "A2".
    QString shortName;
    struct Interval {
        double from = 0;
        double to = 0;
        model::ServiceState service = model::ServiceState::Serving;
    };
    QList<Interval> intervals;  ///< Contiguous intervals, in virtual seconds, that cover the visible time range.
};

struct ChartContent {
    QList<Curve> curves;
    QList<AvailabilityLane> lanes;  ///< One row per replica. Used only by ChartKind::Availability.
    QList<double> electionTimes;    ///< Election times in virtual seconds, drawn as vertical lines.
    bool isEmpty = true;            ///< True if all values are 0. The chart then shows its placeholder.
};

/// A fault, shown as a band in every chart.
struct FaultBand {
    FaultKind kind;
    NodeId from;
    /// The destination of the faulty link. Unset if the fault affects the node `from` rather than a link.
    NodeId to;
    double begin = 0;  ///< The start time in virtual seconds, clamped to the visible range.
    double end = 0;    ///< The end time in virtual seconds, clamped to the visible range and the current time.
    QString fromName = model::toQString(from);
    QString toName = model::toQString(to);
};

/// The labels and the number format of a chart.
struct ChartDescriptor {
    QString id;  ///< The chart's identifier in settings and object names.
    QString title;
    QString unit;
    QString description;
    QString placeholder;  ///< The text shown instead of the data while ChartContent::isEmpty is true.
    bool hasIntegerValues = false;
    bool hasLanes = false;  ///< True if the chart has one row per replica instead of curves.

    QString formatValue(double value) const;
};

class ChartText {
    Q_DECLARE_TR_FUNCTIONS(ChartText)
public:
    static ChartDescriptor descriptor(ChartKind kind);
    static QString serviceLabel(model::ServiceState serviceLabel);
    static QString faultBandLabel(const FaultBand& band);
    static QString pendingProposalsLabel();
};

/// Maximum number of points per curve. The limit is needed because Qt Charts draws large series slowly.
inline constexpr int MaxCurvePoints = 300;

/// Computes the content of a chart for `span`. `now` is the latest time to show. Curves end with the last time bucket
/// that is complete at `now`.
ChartContent chartContentOf(ChartKind kind, const model::TraceIndex& index, const TimeSpan& span, VirtualTime now);
QList<FaultBand> faultBandsIn(const model::TraceIndex& index, const TimeSpan& span, VirtualTime now);

}  // namespace qs::views
