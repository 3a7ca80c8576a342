#include "app/gui/views/charts/activity_charts.h"

#include "app/model/index/activity_history.h"
#include "app/model/text/fault_text.h"
#include "app/model/text/paxos_text.h"

namespace qs::views {

using namespace Qt::StringLiterals;
using model::ServiceState;

namespace {

/// A style that no node has.
constexpr int PendingProposalsStyle = 19;

BandStyle bandStyleOf(ServiceState service) {
    switch (service) {
        case ServiceState::Serving:
            return {ActivityCharts::tr("serving"), &Theme::statusOk};
        case ServiceState::ReadOnly:
            return {ActivityCharts::tr("read-only"), &Theme::observerNode, Qt::Dense2Pattern};
        case ServiceState::NotServing:
            return {ActivityCharts::tr("not serving"), &Theme::lookingNode, Qt::Dense5Pattern};
        case ServiceState::Frozen:
            return {ActivityCharts::tr("frozen"), &Theme::frozenNode, Qt::BDiagPattern};
        case ServiceState::Down:
        case ServiceState::Absent:
            break;
    }
    return {ActivityCharts::tr("not running"), &Theme::downNode, Qt::DiagCrossPattern};
}

/// Adds a curve for each node. A node has the same style in every chart.
void addNodeCurves(ChartContent& chart, const model::TraceIndex& index,
                   model::TimeSeries model::NodeActivity::*series) {
    for (const auto& [id, node] : index.activity().nodes())
        chart.addCurve({model::nodePhrase(id, index.tables()), index.nameOf(id), id.value - 1}, node.*series);
}

void addAvailabilityLanes(ChartContent& chart, const model::TraceIndex& index, const TimeSpan& known) {
    const auto outages = index.activity().outages().bandsBetween(known.from, known.to);
    for (const auto& [id, node] : index.activity().nodes()) {
        const QString name = model::nodePhrase(id, index.tables());
        VirtualTime reached = known.from;
        const auto extend = [&](VirtualTime end, ServiceState service) {
            const TimeSpan span{reached, std::clamp(end, reached, known.to)};
            reached = span.to;
            if (span.from == span.to || service == ServiceState::Absent) return;

            const BandStyle style = bandStyleOf(service);
            chart.bands.append({style, span, ActivityCharts::tr("%1: %2").arg(name, style.name), chart.lanes.size()});
        };

        for (const auto& outage : outages) {
            if (outage.key.from != id) continue;
            extend(outage.begin, ServiceState::Serving);
            extend(outage.end, outage.key.kind);
        }
        extend(known.to, ServiceState::Serving);
        chart.lanes << index.nameOf(id);
    }
}

/// Real servers report the effects of one command at slightly different times.
bool coincide(const TimeSpan& a, const TimeSpan& b) {
    constexpr VirtualTime Tolerance = VirtualTime::ofMs(250);
    return std::abs((a.from - b.from).us) < Tolerance.us && std::abs((a.to - b.to).us) < Tolerance.us;
}

/// Faults of one kind that begin and end together, such as the cuts of a partition, become one band.
void addFaultBands(ChartContent& chart, const model::TraceIndex& index, const TimeSpan& known) {
    const BandStyle style{ActivityCharts::tr("fault"), &Theme::errorTint};

    std::optional<FaultKind> previousKind;
    NodeSet nodes;
    for (const auto& [key, begin, end] : index.activity().faults().bandsBetween(known.from, known.to)) {
        const TimeSpan span{begin, std::min(end, known.to)};
        const FaultTexts& texts = typeOf(key.kind).texts;
        const bool isSameKind = std::exchange(previousKind, key.kind) == key.kind;
        const bool continuesBand = isSameKind && coincide(chart.bands.last().span, span);
        if (!continuesBand) {
            const QString receiver = key.to ? index.nameOf(key.to) : QString();
            chart.bands.append({style, span, model::faultTableText(texts.band, index.nameOf(key.from), receiver)});
            nodes = NodeSet::of(key.from);
            continue;
        }

        nodes.insert(key.from);
        chart.bands.last().label = key.kind == FaultKind::Cut
                                       ? ActivityCharts::tr("links cut")
                                       : model::faultTableText(texts.marker, model::nodesPhrase(nodes, index.tables()));
    }
}

}  // namespace

QList<ChartKind> ActivityCharts::kindsOf(Protocol protocol) {
    using enum ChartKind;
    const ProtocolTraits& traits = traitsOf(protocol);
    if (traits.hasLeader) return {Throughput, Latency, Lag, Elections, Queues, Availability};
    if (traits.hasZnodes) return {Latency, Queues, Availability};
    return {Queues, Availability};
}

ChartContent ActivityCharts::describe(ChartKind kind) {
    switch (kind) {
        case ChartKind::Throughput:
            return {.id = u"throughput"_s,
                    .title = tr("Throughput"),
                    .unit = tr("commits per second"),
                    .description = tr("Transactions committed by leaders per virtual second."),
                    .placeholder = tr("No commits in this time range.")};
        case ChartKind::Latency:
            return {.id = u"latency"_s,
                    .title = tr("Write latency"),
                    .description = tr("Virtual time that a node takes to respond to a write after receiving it. A "
                                      "point that covers several seconds shows the slowest of them."),
                    .placeholder = tr("No writes completed in this time range."),
                    .hasDurations = true};
        case ChartKind::Lag:
            return {.id = u"lag"_s,
                    .title = tr("Commit lag"),
                    .unit = tr("transactions behind"),
                    .description = tr("Transactions that a leader has committed but this node has not applied. For a "
                                      "crashed node, these are the transactions missed so far. After a node starts, "
                                      "all transactions count as unapplied until it syncs with the leader."),
                    .placeholder = tr("No node lagged in this time range.")};
        case ChartKind::Elections:
            return {.id = u"elections"_s,
                    .title = tr("Elections"),
                    .unit = tr("leaders established"),
                    .description = tr("Number of leaders that have taken over since the run started."),
                    .placeholder = tr("No leader has taken over yet.")};
        case ChartKind::Queues:
            return {.id = u"queues"_s,
                    .title = tr("Queues"),
                    .unit = tr("messages in flight"),
                    .description = tr("Messages in flight to each node (excluding heartbeats) and uncommitted "
                                      "proposals. Shows the maximum for each interval."),
                    .placeholder = tr("Nothing was queued in this time range.")};
        case ChartKind::Availability:
            break;
    }
    return {.id = u"availability"_s,
            .title = tr("Availability"),
            .description = tr("Periods when each node was serving requests. Even while a node is serving, a write "
                              "succeeds only if enough nodes acknowledge it.")};
}

ChartContent ActivityCharts::contentOf(ChartKind kind, const model::TraceIndex& index, const TimeSpan& span,
                                       VirtualTime now) {
    const model::ActivityHistory& activity = index.activity();
    const VirtualTime from = std::max(span.from, activity.begin());
    const TimeSpan known{from, std::max(from, std::min(span.to, now))};

    ChartContent chart = describe(kind);
    chart.span = span;
    chart.now = now;
    if (!index.isLive()) chart.cursor = index.now();
    addFaultBands(chart, index, known);

    switch (kind) {
        case ChartKind::Throughput:
            chart.addCurve({}, activity.commits());
            break;
        case ChartKind::Latency:
            chart.addLatencyCurves(activity.writeLatency());
            break;
        case ChartKind::Lag:
            addNodeCurves(chart, index, &model::NodeActivity::lag);
            break;
        case ChartKind::Elections:
            chart.addCurve({}, activity.elections());
            break;
        case ChartKind::Queues:
            addNodeCurves(chart, index, &model::NodeActivity::inFlightMessages);
            if (index.traits().hasLeader)
                chart.addCurve({tr("pending proposals"), tr("proposals"), PendingProposalsStyle},
                               activity.pendingProposals());
            break;
        case ChartKind::Availability:
            addAvailabilityLanes(chart, index, known);
            break;
    }
    return chart;
}

}  // namespace qs::views
