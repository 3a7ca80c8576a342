#include <QLocale>

#include "app/model/store/text.h"
#include "app/model/text/fault_text.h"
#include "app/views/history/charts/chart_content.h"

namespace qs::views {

using namespace Qt::StringLiterals;

ChartDescriptor ChartText::descriptor(ChartKind kind) {
    switch (kind) {
        case ChartKind::Throughput:
            return {.id = u"throughput"_s,
                    .title = tr("Throughput"),
                    .unit = tr("commits per second"),
                    .description = tr("Transactions committed by leaders per virtual second."),
                    .placeholder = tr("No commits in this time range. Write to a znode to see a commit.")};
        case ChartKind::Latency:
            return {.id = u"latency"_s,
                    .title = tr("Write latency"),
                    .unit = tr("ms"),
                    .description = tr("Virtual time that a node takes to respond to a write after receiving it. p50 is "
                                      "the median, and p99 is the 99th percentile."),
                    .placeholder = tr("No writes completed in this time range.")};
        case ChartKind::Lag:
            return {.id = u"lag"_s,
                    .title = tr("Commit lag"),
                    .unit = tr("transactions behind"),
                    .description = tr("Transactions that a leader has committed but this node has not applied. For a "
                                      "crashed node, these are the transactions missed so far. After a node starts, "
                                      "all transactions count as unapplied until it syncs with the leader."),
                    .placeholder = tr("No node lagged in this time range."),
                    .hasIntegerValues = true};
        case ChartKind::Elections:
            return {.id = u"elections"_s,
                    .title = tr("Elections"),
                    .unit = tr("leaders established"),
                    .description = tr("Number of leaders that have taken over since the run started. Each one is "
                                      "marked with a vertical line."),
                    .placeholder = tr("No leader has taken over yet."),
                    .hasIntegerValues = true};
        case ChartKind::Queues:
            return {.id = u"queues"_s,
                    .title = tr("Queues"),
                    .unit = tr("messages in flight"),
                    .description = tr("Messages in flight to each node (excluding heartbeats) and uncommitted "
                                      "proposals. Shows the maximum for each interval."),
                    .placeholder = tr("Nothing was queued in this time range."),
                    .hasIntegerValues = true};
        case ChartKind::Availability:
            break;
    }
    return {.id = u"availability"_s,
            .title = tr("Availability"),
            .unit = tr("by node"),
            .description = tr("Periods when each node was serving requests. Even while a node is serving, a write "
                              "succeeds only if enough nodes acknowledge it."),
            .placeholder = tr("The run has not started."),
            .hasLanes = true};
}

QString ChartText::serviceLabel(model::ServiceState serviceLabel) {
    switch (serviceLabel) {
        case model::ServiceState::Serving:
            return tr("serving");
        case model::ServiceState::ReadOnly:
            return tr("read-only");
        case model::ServiceState::NotServing:
            return tr("not serving");
        case model::ServiceState::Frozen:
            return tr("frozen");
        case model::ServiceState::Down:
        case model::ServiceState::Absent:
            break;
    }
    return tr("not running");
}

QString ChartText::faultBandLabel(const FaultBand& band) {
    return model::faultTableText(typeOf(band.kind).texts.band, band.fromName, band.toName);
}

QString ChartText::pendingProposalsLabel() {
    return tr("pending proposals");
}

QString ChartDescriptor::formatValue(double value) const {
    return QLocale::c().toString(value, 'f', hasIntegerValues || value >= 100 ? 0 : 1);
}

}  // namespace qs::views
