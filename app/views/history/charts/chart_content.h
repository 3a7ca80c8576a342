// The content of the charts, computed from the activity of a run: curves, lanes, marks and texts. Independent of
// widgets.
#pragma once

#include <QCoreApplication>
#include <QList>
#include <QPointF>
#include <QString>

#include "app/model/history/activity.h"
#include "app/views/history/charts/time_window.h"

namespace qs::app {

enum class ChartKind { Throughput, Latency, Lag, Elections, Queues, Availability };
inline constexpr std::array ChartKinds{ChartKind::Throughput, ChartKind::Latency, ChartKind::Lag,
                                       ChartKind::Elections,  ChartKind::Queues,  ChartKind::Availability};

/// Selects the colour and the dashes of a curve. The curve of a node looks the same in every chart.
struct CurveStyle {
    enum class Kind { Commit, Request, Election, Outstanding, Node };
    Kind kind = Kind::Commit;
    int variant = 0;  ///< Request: 0 is the lowest quantile; Node: the id of the node
};

struct Curve {
    QString name;       ///< name of the curve; empty for Throughput and Elections, which have only one
    QString shortName;  ///< short form of the name, for a heading that would otherwise be too high
    CurveStyle style;
    QList<QPointF> points;     ///< points of the curve; x is in virtual seconds, ascending
    bool isContinued = false;  ///< the next curve is the same one after a gap, and stands for both in the legend
};

/// A replica's row in the chart of availability.
struct ServiceLane {
    NodeId node;
    struct Interval {
        double from = 0;
        double to = 0;
        Service service = Service::Serving;
    };
    QList<Interval> intervals;  ///< periods in virtual seconds, in order, without gaps, over the shown part of the run
};

struct ChartContent {
    QList<Curve> curves;
    QList<ServiceLane> lanes;  ///< rows of the replicas; only for ChartKind::Availability
    QList<double> marks;       ///< times at which a vertical line marks an election, in virtual seconds
    bool empty = true;         ///< no value differs from 0: the chart shows ChartText::empty()
};

/// A fault, shown as a band in every chart.
struct FaultBand {
    FaultKind kind;
    NodeId from;
    NodeId to;         ///< none: a fault of the node `from`, not of a link
    double begin = 0;  ///< beginning of the fault in virtual seconds, but not before the shown span
    double end = 0;    ///< end of the fault in virtual seconds, but not after the shown span or the newest moment
};

/// The words of one chart, and how it shows numbers.
struct ChartDescriptor {
    QString id;  ///< as idOf()
    QString title;
    QString unit;
    QString description;     ///< explains what the chart shows
    QString placeholder;     ///< stands in the chart while ChartContent::empty
    bool isInteger = false;  ///< the values are whole numbers
    bool hasLanes = false;   ///< rows of replicas in place of curves

    QString text(double value) const;
};

class ChartText {
    Q_DECLARE_TR_FUNCTIONS(ChartText)
public:
    static ChartDescriptor descriptor(ChartKind kind);
    static QString title(ChartKind kind);
    static QString unit(ChartKind kind);
    /// Explains what the chart shows.
    static QString description(ChartKind kind);
    static QString placeholder(ChartKind kind);
    static QString service(Service service);
    static QString fault(const FaultBand& band);
    /// The node in words: "node 2".
    static QString nodeName(NodeId node);
    static QString openProposals();
};
/// Name of the chart in settings and in the names of widgets; never shown to the user.
QString idOf(ChartKind kind);

/// Limit for the number of buckets that a curve shows, because Qt Charts is slow.
inline constexpr int MaxPoints = 300;

/// `now`: the newest moment that the charts show. Curves end with the last bucket that has ended by `now`.
ChartContent contentOf(ChartKind kind, const Activity& activity, const TimeSpan& span, VirtualTime now);
QList<FaultBand> faultsIn(const Activity& activity, const TimeSpan& span, VirtualTime now);

}  // namespace qs::app
