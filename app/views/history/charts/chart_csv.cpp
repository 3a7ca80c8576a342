#include "app/views/history/charts/chart_csv.h"

#include <QByteArrayList>
#include <limits>

#include "app/views/history/charts/axis_scale.h"

namespace qs::views {

namespace {

using Outage = model::Band<model::ServiceState>;

QByteArray number(double value) {
    return QByteArray::number(value, 'f', 3);
}

QByteArray secondsCell(VirtualTime t) {
    return number(inSeconds(t));
}

QByteArray faultsCell(const model::ActivityHistory& activity, const model::ActivityBucket& bucket) {
    QByteArrayList out;
    for (const auto& fault : activity.faults().bandsBetween(bucket.begin, bucket.end())) {
        QByteArray text = QByteArray::fromStdString(std::string(toString(fault.key.kind))) + ' ' +
                          QByteArray::number(fault.key.from.value);
        if (fault.key.to) text += "->" + QByteArray::number(fault.key.to.value);
        if (!out.contains(text)) out << text;
    }
    return out.join("; ");
}

double servingFraction(const std::vector<Outage>& outages, NodeId node, const model::ActivityBucket& bucket) {
    std::int64_t lost = 0;
    for (const Outage& outage : outages) {
        if (outage.key.from != node) continue;
        lost += (std::min(outage.end, bucket.end()) - std::max(outage.begin, bucket.begin)).us;
    }
    return 1 - static_cast<double>(lost) / static_cast<double>(bucket.width.us);
}

QByteArray header(const model::ActivityHistory& activity) {
    QByteArray out =
        "begin_s,width_s,committed,elections,writes,write_p50_ms,write_p90_ms,write_p99_ms,write_max_ms,"
        "open_proposals";
    for (const NodeId node : activity.nodes()) {
        const QByteArray sid = QByteArray::number(node.value);
        out += ",lag_" + sid + ",in_flight_" + sid + ",served_" + sid;
    }
    return out + ",faults\r\n";
}

QByteArrayList latencies(const model::LatencyHistogram& writes) {
    if (writes.count() == 0) return {{}, {}, {}, {}};
    QByteArrayList out;
    for (const int percent : {50, 90, 99})
        out << number(static_cast<double>(writes.percentileUs(percent)) / 1000);
    return out << number(static_cast<double>(writes.maxUs()) / 1000);
}

}  // namespace

QByteArray activityToCsv(const model::ActivityHistory& activity, VirtualTime now) {
    QByteArray out = header(activity);
    for (const model::ActivityBucket& bucket :
         activity.bucketsBetween({}, now, model::BucketWidth, std::numeric_limits<int>::max())) {
        if (bucket.end() > now) continue;
        QByteArrayList cells{secondsCell(bucket.begin), secondsCell(bucket.width),
                             QByteArray::number(bucket.commitCount), QByteArray::number(bucket.electionCount),
                             QByteArray::number(bucket.writeLatency.count())};
        cells << latencies(bucket.writeLatency) << QByteArray::number(bucket.outstandingProposalCount);
        const auto outages = activity.outages().bandsBetween(bucket.begin, bucket.end());
        for (std::size_t i = 0; i < activity.nodes().size(); ++i) {
            cells << QByteArray::number(bucket.nodes[i].lagTxnCount)
                  << QByteArray::number(bucket.nodes[i].inFlightMessageCount)
                  << number(servingFraction(outages, activity.nodes()[i], bucket));
        }
        // The names of faults contain no comma and no quote, so the cell needs no escaping.
        cells << faultsCell(activity, bucket);
        out += cells.join(',') + "\r\n";
    }
    return out;
}

}  // namespace qs::views
