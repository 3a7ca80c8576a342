#include <QLocale>

#include "app/model/store/text.h"
#include "app/model/text/fault_text.h"
#include "app/views/history/charts/chart_content.h"

namespace qs::app {

using namespace Qt::StringLiterals;

QString idOf(ChartKind kind) {
    switch (kind) {
        case ChartKind::Throughput:
            return u"throughput"_s;
        case ChartKind::Latency:
            return u"latency"_s;
        case ChartKind::Lag:
            return u"lag"_s;
        case ChartKind::Elections:
            return u"elections"_s;
        case ChartKind::Queues:
            return u"queues"_s;
        case ChartKind::Availability:
            break;
    }
    return u"availability"_s;
}

QString ChartText::title(ChartKind kind) {
    switch (kind) {
        case ChartKind::Throughput:
            return tr("Throughput");
        case ChartKind::Latency:
            return tr("Write latency");
        case ChartKind::Lag:
            return tr("Commit lag");
        case ChartKind::Elections:
            return tr("Elections");
        case ChartKind::Queues:
            return tr("Queues");
        case ChartKind::Availability:
            break;
    }
    return tr("Availability");
}

QString ChartText::unit(ChartKind kind) {
    switch (kind) {
        case ChartKind::Throughput:
            return tr("commits per second");
        case ChartKind::Latency:
            return tr("ms");
        case ChartKind::Lag:
            return tr("transactions behind");
        case ChartKind::Elections:
            return tr("leaders established");
        case ChartKind::Queues:
            return tr("messages in flight");
        case ChartKind::Availability:
            break;
    }
    return tr("by node");
}

QString ChartText::description(ChartKind kind) {
    switch (kind) {
        case ChartKind::Throughput:
            return tr("Transactions committed by leaders per virtual second.");
        case ChartKind::Latency:
            return tr(
                "Virtual time that a node takes to respond to a write after receiving it. p50 is the median, and p99 "
                "is the 99th percentile.");
        case ChartKind::Lag:
            return tr(
                "Transactions that a leader has committed but this node has not applied. For a crashed node, these are "
                "the transactions missed so far. After a node starts, all transactions count as unapplied until it "
                "syncs with the leader.");
        case ChartKind::Elections:
            return tr(
                "Number of leaders that have taken over since the run started. Each one is marked with a vertical "
                "line.");
        case ChartKind::Queues:
            return tr(
                "Messages in flight to each node (excluding heartbeats) and uncommitted proposals. Shows the maximum "
                "for each interval.");
        case ChartKind::Availability:
            break;
    }
    return tr(
        "Periods when each node was serving client requests. A node without a leader does not serve requests. Even "
        "while a node is serving, a write commits only if a quorum acknowledges it.");
}

QString ChartText::placeholder(ChartKind kind) {
    switch (kind) {
        case ChartKind::Throughput:
            return tr("No commits in this time range. Write to a znode to see a commit.");
        case ChartKind::Latency:
            return tr("No writes completed in this time range.");
        case ChartKind::Lag:
            return tr("No node lagged in this time range.");
        case ChartKind::Elections:
            return tr("No leader has taken over yet.");
        case ChartKind::Queues:
            return tr("Only heartbeats were sent in this time range.");
        case ChartKind::Availability:
            break;
    }
    return tr("The run has not started.");
}

QString ChartText::serviceLabel(ServiceState serviceLabel) {
    switch (serviceLabel) {
        case ServiceState::Serving:
            return tr("serving");
        case ServiceState::ReadOnly:
            return tr("read-only");
        case ServiceState::NotServing:
            return tr("not serving");
        case ServiceState::Frozen:
            return tr("frozen");
        case ServiceState::Down:
        case ServiceState::Absent:
            break;
    }
    return tr("down");
}

QString ChartText::faultBandLabel(const FaultBand& band) {
    return faultTableText(typeOf(band.kind).texts.band, toQString(band.from), toQString(band.to));
}

QString ChartText::nodeName(NodeId node) {
    return tr("node %1").arg(node.value);
}

QString ChartText::pendingProposalsLabel() {
    return tr("pending proposals");
}

ChartDescriptor ChartText::descriptor(ChartKind kind) {
    const bool isInteger = kind == ChartKind::Lag || kind == ChartKind::Elections || kind == ChartKind::Queues;
    return {idOf(kind),
            title(kind),
            unit(kind),
            description(kind),
            placeholder(kind),
            isInteger,
            kind == ChartKind::Availability};
}

QString ChartDescriptor::formatValue(double value) const {
    return QLocale::c().toString(value, 'f', hasIntegerValues || value >= 100 ? 0 : 1);
}

}  // namespace qs::app
