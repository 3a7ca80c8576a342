// Texts of the topology canvas: short labels beside nodes and links, and the tool tips that explain the item under the
// mouse.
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
    /// The second line of the node's label: its epoch, or its step on the way there; may be empty.
    static QString details(const NodeState& node);
    /// The node for which a looking node votes. Requires: it votes for one.
    static QString vote(const NodeState& node);
    /// "2:1 committed" or "2:1 proposed"; for the transaction that closes a session, "session ends".
    static QString title(const ProposalState& proposal);
    /// Number of the voters that have the proposal on disk, as the leader knows: "3 of 5 acks". At the commit others
    /// may have it, too; but the quorum of acks is the reason for the commit.
    static QString ackCount(const ProposalState& proposal, const Membership& membership);
    /// Descriptions of the faults of the node's disk, speed and clocks; empty if there are none.
    static QStringList faults(const NodeState& node);
    /// Descriptions of the faults of the link, except cuts.
    static QStringList faults(DirectedLink link, const TraceIndex& index);
    static QString hold(const trace::HoldChanged& hold, const trace::Tables& tables);
    static QString delay(const trace::LinkDelayed& delay);
    static QString clog(DirectedLink link, VirtualTime left);
    /// The time span in milliseconds with its sign: "+12 ms", "-0.4 ms".
    static QString offset(VirtualTime span);
    /// The time span in whole seconds, from two minutes on in whole minutes, rounded down: "119 s", "2 min".
    static QString age(VirtualTime span);

    /// A sentence about the node, then lines for the votes that it knows, its log, its tree, its faults, and each timer
    /// that timerArcs() returns.
    static QString toolTip(const NodeState& node, const TraceIndex& index, VirtualTime now);
    static QString summary(const NodeState& node);
    /// `manualDelivery`: each message waits for the user.
    static QString toolTip(const InFlightMessage& flight, const TraceIndex& index, VirtualTime now,
                           bool isManual = false);
    static QString toolTip(const ProposalState& proposal, const TraceIndex& index);
    static QString toolTip(const ClientConnectionState& client, const RequestTracker& requests);
    static QString toolTip(SideStatus state);
    /// `age`: text of age().
    static QString partitionToolTip(const QString& age);
    static QString toolTip(DirectedLink link, const TraceIndex& index);
    /// Describes everything on the canvas except heartbeats: the time, the nodes, links with faults, proposals,
    /// messages and clients.
    static QString describeAll(const TraceIndex& index, const RequestTracker& requests);

private:
    /// The acts of the node and the facts that it holds, a line each.
    static QStringList state(const NodeState& node, const TraceIndex& index);
    static QString log(const NodeState& node, const trace::Tables& tables);
    static QStringList votes(const NodeState& node, const Membership& membership);
    static QString disk(trace::DiskState disk);
    static QString timer(TimerKind kind);
    static QString nodes(NodeSet set);
};

}  // namespace qs::app
