// Text for the topology view: short labels for nodes and links, and tooltips.
#pragma once

#include <QCoreApplication>
#include <QString>

#include "app/gui/views/topology/geometry.h"
#include "app/model/index/trace_index.h"
#include "app/model/text/partition_sides.h"
#include "engine/analysis/request_tracker.h"

namespace qs::views {

class TopologyText {
    Q_DECLARE_TR_FUNCTIONS(TopologyText)
public:
    /// Returns a node's tooltip: a summary, followed by the votes it has received, its log, its tree digest, its
    /// faults, and the timers from timerBars().
    static QString toolTip(const model::NodeState& node, const model::TraceIndex& index, VirtualTime now);
    /// Returns a message's tooltip. `isManual` is true during manual delivery.
    static QString toolTip(const model::InFlightMessage& flight, const model::TraceIndex& index, VirtualTime now,
                           bool isManual = false);
    static QString toolTip(const model::ProposalState& proposal, const model::TraceIndex& index);
    static QString toolTip(const model::ClientConnectionState& client, const analysis::RequestTracker& requests);
    static QString toolTip(model::SideStatus state);
    /// Returns the tooltip for the gap between partition sides. `age` is the formatted duration of the partition.
    static QString partitionToolTip(const QString& age);
    static QString toolTip(DirectedLink link, const model::TraceIndex& index);
    /// Describes everything on the canvas except heartbeats: the time, the nodes, links with faults, proposals,
    /// messages and clients.
    static QString describeTopology(const model::TraceIndex& index, const analysis::RequestTracker& requests);

private:
    /// Describes the node's role and data, one line per entry.
    static QStringList describeState(const model::NodeState& node, const model::TraceIndex& index);
    static QString describeTimer(TimerKind kind);
    static QString formatNodes(NodeSet set);
};

}  // namespace qs::views
