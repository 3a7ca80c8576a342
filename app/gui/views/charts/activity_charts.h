// Turns the activity of a run into the contents of the Charts panel. Does not depend on widgets.
#pragma once

#include "app/gui/views/charts/chart_content.h"
#include "app/model/index/trace_index.h"

namespace qs::views {

enum class ChartKind { Throughput, Latency, Lag, Elections, Queues, Availability };

class ActivityCharts {
    Q_DECLARE_TR_FUNCTIONS(ActivityCharts)
public:
    /// Returns the charts that mean something for the protocol. For example, there are no commits without a leader.
    static QList<ChartKind> kindsOf(Protocol protocol);
    /// Returns a chart that has only its texts.
    static ChartContent describe(ChartKind kind);
    /// Returns the chart of `span`, with the faults as bands. Nothing after `now` is shown.
    static ChartContent contentOf(ChartKind kind, const model::TraceIndex& index, const TimeSpan& span,
                                  VirtualTime now);
};

}  // namespace qs::views
