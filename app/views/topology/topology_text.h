// Text for the topology view: short labels for nodes and links, and tooltips.
#pragma once

#include <QCoreApplication>
#include <QString>

#include "app/model/clients/request_tracker.h"
#include "app/model/history/trace_index.h"
#include "app/model/text/partition_sides.h"
#include "app/views/topology/geometry.h"

namespace qs::app {

class TopologyText {
    Q_DECLARE_TR_FUNCTIONS(TopologyText)
public:
    /// Returns the second line of the node's label: its ballot or epoch, or its current phase while the epoch is being
    /// established. May be empty.
    static QString nodeDetailText(const NodeState& node);
    /// Describes the vote of a LOOKING node. The node must have voted.
    static QString voteLabel(const NodeState& node);
    /// Returns a title such as "2:1 committed" or "2:1 proposed", or "close session" for a transaction that closes a
    /// session.
    static QString proposalTitle(const ProposalState& proposal);
    /// Returns the number of ACKs that the leader has counted, such as "2 of 5 ACKs, 3 required". More voters may have
    /// the proposal on disk, but only ACKs count toward the commit.
    static QString ackCountLabel(const ProposalState& proposal, const Membership& membership);
    /// The counterparts of proposalTitle() and ackCountLabel() for Multi-Paxos.
    static QString slotTitle(std::uint64_t slot, bool isChosen);
    static QString voteCountLabel(int votes, const Membership& membership);
    /// Formats a signed duration in milliseconds, such as "+12 ms" or "-0.4 ms".
    static QString formatOffset(VirtualTime span);
    /// Formats a duration in whole seconds, such as "119 s". Durations of two minutes or more use whole minutes, such
    /// as "2 min". Rounds down.
    static QString formatAge(VirtualTime span);

    /// Returns a node's tooltip: a summary, followed by the votes it has received, its log, its tree digest, its
    /// faults, and the timers from timerArcs().
    static QString toolTip(const NodeState& node, const TraceIndex& index, VirtualTime now);
    static QString summarizeNode(const NodeState& node);
    /// Returns a message's tooltip. `isManual` is true during manual delivery.
    static QString toolTip(const InFlightMessage& flight, const TraceIndex& index, VirtualTime now,
                           bool isManual = false);
    static QString toolTip(const ProposalState& proposal, const TraceIndex& index);
    static QString toolTip(const ClientConnectionState& client, const RequestTracker& requests);
    static QString toolTip(SideStatus state);
    /// Returns the tooltip for the gap between partition sides. `age` is the formatted duration of the partition.
    static QString partitionToolTip(const QString& age);
    static QString toolTip(DirectedLink link, const TraceIndex& index);
    /// Describes everything on the canvas except heartbeats: the time, the nodes, links with faults, proposals,
    /// messages and clients.
    static QString describeTopology(const TraceIndex& index, const RequestTracker& requests);

private:
    /// Describes the node's role and data, one line per entry.
    static QStringList describeState(const NodeState& node, const TraceIndex& index);
    static QString describeLog(const NodeState& node, const trace::Tables& tables);
    static QStringList describeVotes(const NodeState& node, const Membership& membership);
    static QString describeTimer(TimerKind kind);
    static QString formatNodes(NodeSet set);
};

}  // namespace qs::app
