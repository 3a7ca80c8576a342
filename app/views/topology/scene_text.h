// Text for the topology view: short labels for nodes and links, and tooltips.
#pragma once

#include <QCoreApplication>
#include <QString>

#include "app/model/clients/request_tracker.h"
#include "app/model/history/trace_index.h"
#include "app/model/text/partition_sides.h"
#include "app/views/topology/geometry.h"

namespace qs::app {

class SceneText {
    Q_DECLARE_TR_FUNCTIONS(SceneText)
public:
    /// Returns the second line of the node's label: its epoch, or its current phase while the epoch is being
    /// established. May be empty.
    static QString details(const NodeState& node);
    /// Describes the vote of a LOOKING node. The node must have voted.
    static QString vote(const NodeState& node);
    /// Returns a title such as "2:1 committed" or "2:1 proposed", or "close session" for a transaction that closes a
    /// session.
    static QString title(const ProposalState& proposal);
    /// Returns how many voters the leader knows to have the proposal on disk, such as "3 of 5 ACKs". Other voters may
    /// have it too, but only ACKs count toward the commit.
    static QString ackCount(const ProposalState& proposal, const Membership& membership);
    /// Describes each of the node's disk, slowdown and clock faults.
    static QStringList faults(const NodeState& node);
    /// Describes each of the link's faults, except cuts.
    static QStringList faults(DirectedLink link, const TraceIndex& index);
    static QString hold(const trace::HoldChanged& hold, const trace::Tables& tables);
    static QString delay(const trace::LinkDelayed& delay);
    static QString clog(DirectedLink link, VirtualTime left);
    /// Formats a signed duration in milliseconds, such as "+12 ms" or "-0.4 ms".
    static QString offset(VirtualTime span);
    /// Formats a duration in whole seconds, or in whole minutes from two minutes up, such as "119 s" or "2 min". Rounds
    /// down.
    static QString age(VirtualTime span);

    /// Returns a node's tooltip: a summary, followed by the votes it has received, its log, its tree digest, its
    /// faults, and the timers from timerArcs().
    static QString toolTip(const NodeState& node, const TraceIndex& index, VirtualTime now);
    static QString summary(const NodeState& node);
    /// `isManual` is true during manual delivery.
    static QString toolTip(const InFlightMessage& flight, const TraceIndex& index, VirtualTime now,
                           bool isManual = false);
    static QString toolTip(const ProposalState& proposal, const TraceIndex& index);
    static QString toolTip(const ClientConnectionState& client, const RequestTracker& requests);
    static QString toolTip(SideStatus state);
    /// Returns the tooltip for the gap between partition sides. `age` is the result of age().
    static QString partitionToolTip(const QString& age);
    static QString toolTip(DirectedLink link, const TraceIndex& index);
    /// Describes everything on the canvas except heartbeats: the time, the nodes, links with faults, proposals,
    /// messages and clients.
    static QString describeAll(const TraceIndex& index, const RequestTracker& requests);

private:
    /// Describes the node's role and data, one line per entry.
    static QStringList state(const NodeState& node, const TraceIndex& index);
    static QString log(const NodeState& node, const trace::Tables& tables);
    static QStringList votes(const NodeState& node, const Membership& membership);
    static QString disk(trace::DiskState disk);
    static QString timer(TimerKind kind);
    static QString nodes(NodeSet set);
};

}  // namespace qs::app
