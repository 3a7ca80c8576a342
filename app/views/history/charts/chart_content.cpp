#include "app/views/history/charts/chart_content.h"

#include <algorithm>
#include <functional>

#include "app/model/text/paxos_text.h"
#include "app/views/history/charts/axis_scale.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

/// Minimum bucket width for rates. In a 250 ms bucket, a single commit would appear as 4 per second.
constexpr VirtualTime RateWidth = VirtualTime::ofMs(1000);

std::vector<model::ActivityBucket> completedBuckets(const model::ActivityHistory& activity, const TimeSpan& span,
                                                    VirtualTime now, VirtualTime narrowest) {
    std::vector<model::ActivityBucket> out =
        activity.bucketsBetween(span.from, std::min(span.to, now), narrowest, MaxCurvePoints - 2);
    std::erase_if(out, [&](const model::ActivityBucket& bucket) { return bucket.end() > now; });
    return out;
}

QList<QPointF> pointsOf(const std::vector<model::ActivityBucket>& buckets,
                        const std::function<double(const model::ActivityBucket&)>& value) {
    QList<QPointF> points;
    points.reserve(static_cast<qsizetype>(buckets.size()));
    for (const model::ActivityBucket& bucket : buckets)
        points.append({inSeconds(bucket.end()), value(bucket)});
    return points;
}

bool allZero(const QList<QPointF>& points) {
    return std::all_of(points.begin(), points.end(), [](const QPointF& p) { return p.y() == 0; });
}

ChartContent throughput(const model::ActivityHistory& activity, const TimeSpan& span, VirtualTime now) {
    const auto points =
        pointsOf(completedBuckets(activity, span, now, RateWidth), [](const model::ActivityBucket& bucket) {
            return static_cast<double>(bucket.commitCount) / inSeconds(bucket.width);
        });
    ChartContent out;
    out.isEmpty = allZero(points);
    out.curves = {{{}, {}, {CurveStyle::Kind::Commit, 0}, points}};
    return out;
}

ChartContent latency(const model::ActivityHistory& activity, const TimeSpan& span, VirtualTime now) {
    std::vector<model::ActivityBucket> buckets = completedBuckets(activity, span, now, model::BucketWidth);
    std::erase_if(buckets, [](const model::ActivityBucket& bucket) { return bucket.writeLatency.count() == 0; });
    ChartContent out;
    out.isEmpty = buckets.empty();
    int variant = 0;
    for (const int percent : {50, 90, 99}) {
        const QString name = u"p%1"_s.arg(percent);
        out.curves.append({name,
                           name,
                           {CurveStyle::Kind::Request, variant++},
                           pointsOf(buckets, [percent](const model::ActivityBucket& bucket) {
                               return static_cast<double>(bucket.writeLatency.percentileUs(percent)) / 1000;
                           })});
    }
    return out;
}

/// Returns one curve per replica, plotting the given member of NodeActivity.
QList<Curve> curvesOfNodes(const model::TraceIndex& index, const std::vector<model::ActivityBucket>& buckets,
                           std::int32_t model::NodeActivity::*value) {
    const model::ActivityHistory& activity = index.activity();
    QList<Curve> out;
    for (std::size_t i = 0; i < activity.nodes().size(); ++i) {
        const NodeId node = activity.nodes()[i];
        out.append(
            {model::nodePhrase(node, index.tables()),
             model::nodeDisplayName(node, index.tables()),
             {CurveStyle::Kind::Node, node.value},
             pointsOf(buckets, [&](const model::ActivityBucket& bucket) { return double(bucket.nodes[i].*value); })});
    }
    return out;
}

bool allZero(const QList<Curve>& curves) {
    return std::all_of(curves.begin(), curves.end(), [](const Curve& curve) { return allZero(curve.points); });
}

ChartContent lag(const model::TraceIndex& index, const TimeSpan& span, VirtualTime now) {
    const model::ActivityHistory& activity = index.activity();
    ChartContent out;
    out.curves = curvesOfNodes(index, completedBuckets(activity, span, now, model::BucketWidth),
                               &model::NodeActivity::lagTxnCount);
    out.isEmpty = allZero(out.curves);
    return out;
}

ChartContent queues(const model::TraceIndex& index, const TimeSpan& span, VirtualTime now) {
    const model::ActivityHistory& activity = index.activity();
    const std::vector<model::ActivityBucket> buckets = completedBuckets(activity, span, now, model::BucketWidth);
    ChartContent out;
    out.curves = curvesOfNodes(index, buckets, &model::NodeActivity::inFlightMessageCount);
    if (traitsOf(index.settings().protocol).hasLeader)
        out.curves.append({ChartText::pendingProposalsLabel(),
                           ChartText::pendingProposalsLabel(),
                           {CurveStyle::Kind::Outstanding, 0},
                           pointsOf(buckets, [](const model::ActivityBucket& bucket) {
                               return double(bucket.outstandingProposalCount);
                           })});
    out.isEmpty = allZero(out.curves);
    return out;
}

ChartContent elections(const model::ActivityHistory& activity, const TimeSpan& span, VirtualTime now) {
    ChartContent out;
    QList<QPointF> points;
    const auto buckets = completedBuckets(activity, span, now, model::BucketWidth);
    double count = buckets.empty() ? 0 : double(activity.electionCountBefore(buckets.front().begin));
    if (!buckets.empty()) points.append({inSeconds(buckets.front().begin), count});
    for (const model::ActivityBucket& bucket : buckets) {
        const double at = inSeconds(bucket.end());
        if (bucket.electionCount > 0) {
            points.append({at, count});
            out.electionTimes.append(at);
            count += bucket.electionCount;
            points.append({at, count});
        }
    }
    if (!buckets.empty()) points.append({inSeconds(buckets.back().end()), count});
    out.isEmpty = allZero(points);
    out.curves = {{{}, {}, {CurveStyle::Kind::Election, 0}, points}};
    return out;
}

ChartContent availability(const model::TraceIndex& index, const TimeSpan& span, VirtualTime now) {
    const model::ActivityHistory& activity = index.activity();
    ChartContent out;
    const VirtualTime to = std::min(span.to, now);
    if (to <= span.from) return out;
    const auto outages = activity.outages().bandsBetween(span.from, to);
    for (const NodeId node : activity.nodes()) {
        AvailabilityLane lane{
            model::nodePhrase(node, index.tables()), model::nodeDisplayName(node, index.tables()), {}};
        VirtualTime reached = span.from;
        const auto add = [&](VirtualTime end, model::ServiceState service) {
            end = std::min(end, to);
            if (end > reached && service != model::ServiceState::Absent)
                lane.intervals.append({inSeconds(reached), inSeconds(end), service});
            reached = std::max(reached, end);
        };
        for (const auto& outage : outages) {
            if (outage.key.from != node) continue;
            add(outage.begin, model::ServiceState::Serving);
            add(outage.end, outage.key.kind);
        }
        add(to, model::ServiceState::Serving);
        out.lanes.append(lane);
    }
    out.isEmpty = false;
    return out;
}

}  // namespace

QList<ChartKind> chartKindsOf(Protocol protocol) {
    const ProtocolTraits& traits = traitsOf(protocol);
    if (traits.hasLeader) return {ChartKinds.begin(), ChartKinds.end()};
    if (traits.hasZnodes) return {ChartKind::Latency, ChartKind::Queues, ChartKind::Availability};
    return {ChartKind::Queues, ChartKind::Availability};
}

ChartContent chartContentOf(ChartKind kind, const model::TraceIndex& index, const TimeSpan& span, VirtualTime now) {
    const model::ActivityHistory& activity = index.activity();
    switch (kind) {
        case ChartKind::Throughput:
            return throughput(activity, span, now);
        case ChartKind::Latency:
            return latency(activity, span, now);
        case ChartKind::Lag:
            return lag(index, span, now);
        case ChartKind::Elections:
            return elections(activity, span, now);
        case ChartKind::Queues:
            return queues(index, span, now);
        case ChartKind::Availability:
            break;
    }
    return availability(index, span, now);
}

QList<FaultBand> faultBandsIn(const model::TraceIndex& index, const TimeSpan& span, VirtualTime now) {
    const model::ActivityHistory& activity = index.activity();
    QList<FaultBand> out;
    const VirtualTime to = std::min(span.to, now);
    for (const auto& band : activity.faults().bandsBetween(span.from, to)) {
        out.append({band.key.kind, band.key.from, band.key.to, inSeconds(std::max(band.begin, span.from)),
                    inSeconds(std::min(band.end, to)), model::nodeDisplayName(band.key.from, index.tables()),
                    band.key.to ? model::nodeDisplayName(band.key.to, index.tables()) : QString()});
    }
    return out;
}

}  // namespace qs::views
