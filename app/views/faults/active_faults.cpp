#include "app/model/store/text.h"
#include "app/model/text/partition_sides.h"
#include "app/model/text/paxos_text.h"
#include "app/views/faults/active_fault_list.h"
#include "app/views/faults/network_shapes.h"
#include "app/views/messages/inbox.h"

namespace qs::app {

namespace {

/// A network is still reported as a ring or chain if at most this many links are cut beyond those that the shape
/// requires.
constexpr int MaxExtraCuts = 2;

/// Two sets of nodes such that every node in `from` is cut off from every node in `to`.
struct CutSets {
    NodeSet from;
    NodeSet to;
};

/// Groups the cut links so that each link is in exactly one group. Links cut by the same command stay together. If
/// `bothWays` is true, `links` contains both directions of each link.
std::vector<CutSets> groupCuts(std::set<std::pair<NodeId, NodeId>> links, bool bothWays) {
    std::vector<CutSets> out;
    while (!links.empty()) {
        std::map<NodeId, NodeSet> targets;
        for (const auto& [from, to] : links)
            targets[from].insert(to);
        CutSets sets{{}, targets.begin()->second};
        for (const auto& [from, to] : targets)
            if (sets.to.without(to).empty()) sets.from.insert(from);
        for (const NodeId from : sets.from.nodes())
            for (const NodeId to : sets.to.nodes()) {
                links.erase({from, to});
                if (bothWays) links.erase({to, from});
            }
        out.push_back(sets);
    }
    return out;
}

ActiveFault cutFault(const CutSets& sets, bool bothWays, const TraceIndex& index) {
    const bool isPair = sets.from.size() == 1 && sets.to.size() == 1;
    const QString text = !bothWays ? ActiveFaultList::tr("One-way cut from %1 to %2: messages are queued")
                         : isPair  ? ActiveFaultList::tr("Link between %1 and %2 is cut: messages are queued")
                         : sets.from.size() == 1 ? ActiveFaultList::tr("Node %1 is isolated from %2")
                                                 : ActiveFaultList::tr("Nodes %1 are partitioned from %2");
    return {text.arg(nodeNameListText(sets.from, index.tables()), nodeNameListText(sets.to, index.tables())),
            ActiveFaultList::tr("Heal"),
            command::Heal{toNodeSelection(sets.from.nodes()), toNodeSelection(sets.to.nodes()), bothWays}};
}

ActiveFault shapeFault(const DetectedNetworkShape& found) {
    const command::NodeSelection all{command::NodeSelector::all()};
    ActiveFault out{found.shape == NetworkShape::Ring
                        ? ActiveFaultList::tr("Ring: each node can reach only its two neighbors")
                        : ActiveFaultList::tr("Chain: each node can reach only adjacent nodes"),
                    ActiveFaultList::tr("Heal"), command::Heal{all, all, true}, networkShapeName(found.shape)};
    if (found.additionalCutLinkCount == 0) return out;
    out.label = ActiveFaultList::tr("%1 (%n more link(s) cut)", nullptr, found.additionalCutLinkCount).arg(out.label);
    return out;
}

QString diskFaultText(const trace::DiskChanged& fault) {
    switch (fault.state) {
        case trace::DiskState::Ok:
            break;
        case trace::DiskState::Full:
            return ActiveFaultList::tr("Disk on node %1 is full: the next write crashes the node");
        case trace::DiskState::Failing:
            return ActiveFaultList::tr("The next disk sync on node %1 will fail");
        case trace::DiskState::Lying:
            return ActiveFaultList::tr("Disk on node %1 reports success without syncing");
        case trace::DiskState::Slow:
            return ActiveFaultList::tr("Disk syncs on node %1 are %n× slower", nullptr, static_cast<int>(fault.factor));
        case trace::DiskState::Held:
            return ActiveFaultList::tr("Disk syncs on node %1 are held until released");
        case trace::DiskState::NoFiles:
            return ActiveFaultList::tr("Node %1 is out of file descriptors and will crash on open()");
        case trace::DiskState::Short:
            return ActiveFaultList::tr("Disk on node %1 returns short (partial) writes");
    }
    return ActiveFaultList::tr("Disk on node %1 is healthy");
}

QString holdText(const trace::HoldChanged& h, const TraceIndex& index) {
    QString what = h.anyKind ? ActiveFaultList::tr("All traffic") : fromLatin1(toString(h.kind));
    if (h.zxid != Zxid{}) what += QLatin1Char(' ') + toQString(h.zxid);
    const std::string& path = index.tables().text(h.path);
    if (!path.empty()) what += QLatin1Char(' ') + QString::fromStdString(path);
    return ActiveFaultList::tr("%1 from %2 to %3 is held")
        .arg(what, nodeDisplayName(h.from, index.tables()), nodeDisplayName(h.to, index.tables()));
}

QString durationText(VirtualTime t) {
    return QString::fromStdString(formatDuration(VirtualTime{t.us < 0 ? -t.us : t.us}));
}

QString delayText(const trace::LinkDelayed& d) {
    switch (d.distribution) {
        case trace::LatencyDistribution::None:
            return ActiveFaultList::tr("Messages from %1 to %2 are delayed by %3");
        case trace::LatencyDistribution::Exponential:
            return ActiveFaultList::tr("Messages from %1 to %2 are delayed by %3 on average (exponential)");
        case trace::LatencyDistribution::Pareto:
            return ActiveFaultList::tr("Messages from %1 to %2 are delayed by %3 on average (long tail)");
    }
    return {};
}

/// Describes the cuts that partition the ensemble into `sides` as a single fault.
ActiveFault partitionFault(const std::vector<PartitionSide>& sides, const TraceIndex& index) {
    const command::NodeSelection all{command::NodeSelector::all()};
    QStringList sizes;
    QStringList members;
    for (const PartitionSide& side : sides) {
        sizes << QString::number(side.nodes.size());
        members << nodeListText(side.nodes);
    }
    const QString brief = ActiveFaultList::tr("Partition %1").arg(sizes.join(QStringLiteral(" | ")));
    if (sides.size() == 2) {
        ActiveFault out = cutFault({sides[1].nodes, sides[0].nodes}, true, index);
        out.shortLabel = brief;
        return out;
    }
    return {ActiveFaultList::tr("%1: the sides cannot reach each other (%2)")
                .arg(brief, members.join(QStringLiteral(" | "))),
            ActiveFaultList::tr("Heal"), command::Heal{all, all, true}, brief};
}

void addCuts(const TraceIndex& index, QList<ActiveFault>& faults) {
    const std::vector<PartitionSide> sides = partitionSides(index.shownState(), index.membership());
    if (!sides.empty()) {
        faults.append(partitionFault(sides, index));
        return;
    }
    std::set<std::pair<NodeId, NodeId>> links;
    std::set<std::pair<NodeId, NodeId>> oneWayLinks;  // links that are cut in one direction only
    for (const auto& [from, to] : index.cutLinks())
        (index.isLinkCut(to, from) ? links : oneWayLinks).insert({from, to});
    const std::vector<CutSets> both = groupCuts(links, true);
    const auto shape = both.size() > 1 ? detectRingOrChain(index) : std::nullopt;
    if (shape && shape->additionalCutLinkCount <= MaxExtraCuts) return faults.append(shapeFault(*shape));
    for (const CutSets& sets : both)
        faults.append(cutFault(sets, true, index));
    for (const CutSets& sets : groupCuts(oneWayLinks, false))
        faults.append(cutFault(sets, false, index));
}

void addLinkFaults(const TraceIndex& index, bool manual, QList<ActiveFault>& faults) {
    addCuts(index, faults);
    for (const ActiveHold& h : index.shownState().messageHolds()) {
        if (h.isForPresentation || (manual && holdsAllMessages(h))) continue;
        faults.append(
            {holdText(h, index), ActiveFaultList::tr("Release"), command::Release{selectorOf(h, index.tables())}});
    }
    for (const auto& [link, d] : index.shownState().linkDelays()) {
        faults.append({delayText(d).arg(nodeDisplayName(d.from, index.tables()), nodeDisplayName(d.to, index.tables()),
                                        durationText(d.by)),
                       ActiveFaultList::tr("Clear"),
                       command::Delay{command::selectNode(d.from),
                                      command::selectNode(d.to),
                                      false,
                                      {},
                                      command::LatencyDistribution::None}});
    }
    for (const auto& [link, until] : index.shownState().linkStalls()) {
        if (until <= index.now()) continue;
        faults.append({ActiveFaultList::tr("Link from %1 to %2 is stalled: %3 left")
                           .arg(nodeDisplayName(link.first, index.tables()),
                                nodeDisplayName(link.second, index.tables()), toQString(until - index.now())),
                       ActiveFaultList::tr("Clear"),
                       command::Clog{command::selectNode(link.first), command::selectNode(link.second), false, {}}});
    }
}

void addClockFaults(const NodeState& node, const TraceIndex& index, bool manual, QList<ActiveFault>& faults) {
    if (node.hasManualTimers && !manual) {
        faults.append({ActiveFaultList::tr("Timers on node %1 are held").arg(nodeDisplayName(node.id, index.tables())),
                       ActiveFaultList::tr("Release"), command::ReleaseTimers{command::selectNode(node.id)}});
    }
    if (node.processingDelay.us != 0) {
        faults.append({ActiveFaultList::tr("Node %1 takes %2 per event")
                           .arg(nodeDisplayName(node.id, index.tables()), durationText(node.processingDelay)),
                       ActiveFaultList::tr("Clear"), command::Slow{command::selectNode(node.id), {}}});
    }
    if (node.clockOffset.us != 0) {
        const QString text = node.clockOffset.us > 0 ? ActiveFaultList::tr("Wall clock on node %1 is %2 ahead")
                                                     : ActiveFaultList::tr("Wall clock on node %1 is %2 behind");
        faults.append({text.arg(nodeDisplayName(node.id, index.tables()), durationText(node.clockOffset)),
                       ActiveFaultList::tr("Reset"), command::Skew{command::selectNode(node.id), {}}});
    }
    if (node.clockRatePerMille != 1000) {
        const double percent = node.clockRatePerMille / 10.0;
        faults.append({ActiveFaultList::tr("Clocks on node %1 run at %2% of normal speed")
                           .arg(nodeDisplayName(node.id, index.tables()), QString::number(percent, 'g', 4)),
                       ActiveFaultList::tr("Reset"), command::Drift{command::selectNode(node.id), 1000}});
    }
}

void addClientFaults(const TraceIndex& index, QList<ActiveFault>& faults) {
    for (const auto& [name, fault] : index.shownState().clientFaults()) {
        if (const NodeSet cut{fault.cutFrom}; !cut.empty()) {
            faults.append({ActiveFaultList::tr("Client %1 is cut off from %2")
                               .arg(toQString(name), nodesPhrase(cut, index.tables())),
                           ActiveFaultList::tr("Heal"), command::HealClient{name, {}}});
        }
        if (fault.delay.us == 0) continue;
        faults.append({ActiveFaultList::tr("Messages to and from client %1 are delayed by %2")
                           .arg(toQString(name), durationText(fault.delay)),
                       ActiveFaultList::tr("Clear"), command::DelayClient{name, {}}});
    }
}

}  // namespace

QList<ActiveFault> activeFaults(const TraceIndex& index) {
    QList<ActiveFault> faults;
    const bool manual = isManualDelivery(index);
    // Do not report a replica that has not started yet as crashed. A replica may not have started at the very beginning
    // of a run, or when the user views history before the replica's first record.
    const bool mayNotHaveStarted = !index.isLive() || index.shownState().seq() == 0;
    for (const auto& [id, node] : index.nodes()) {
        if (node.isAlive || (mayNotHaveStarted && !node.hasStarted)) continue;
        faults.append(
            {(node.wasShutDown ? ActiveFaultList::tr("Node %1 is stopped") : ActiveFaultList::tr("Node %1 crashed"))
                 .arg(nodeDisplayName(id, index.tables())),
             ActiveFaultList::tr("Restart"), command::Restart{command::selectNode(id)}});
    }
    for (const auto& [id, node] : index.nodes()) {
        if (!node.isAlive || !node.isFrozen) continue;
        faults.append({ActiveFaultList::tr("Node %1 is frozen").arg(nodeDisplayName(id, index.tables())),
                       ActiveFaultList::tr("Thaw"), command::Thaw{command::selectNode(id)}});
    }
    for (const auto& [name, client] : index.shownState().recipes().clients()) {
        if (client.state != trace::ClientProcessState::Frozen) continue;
        faults.append({ActiveFaultList::tr("Client %1 is frozen").arg(toQString(name)), ActiveFaultList::tr("Thaw"),
                       command::ClientAction{command::ClientAction::Kind::Thaw, name}});
    }
    addClientFaults(index, faults);
    for (const auto& [id, node] : index.nodes()) {
        QStringList disk;
        for (const trace::DiskChanged& fault : node.diskFaults.toEvents())
            disk << diskFaultText(fault).arg(nodeDisplayName(id, index.tables()));
        if (disk.isEmpty()) continue;
        faults.append({disk.join(u'\n'), ActiveFaultList::tr("Repair"),
                       command::DiskFault{command::selectNode(id), command::DiskFault::Kind::Ok, 0, {}}});
    }
    for (const auto& [id, node] : index.nodes())
        addClockFaults(node, index, manual, faults);
    if (manual) {
        faults.append({ActiveFaultList::tr("Manual delivery: all messages and timers are held"),
                       ActiveFaultList::tr("Release"), command::ReleaseAll{}});
    }
    addLinkFaults(index, manual, faults);
    return faults;
}

}  // namespace qs::app
